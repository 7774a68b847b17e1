//! A redacted view of a stored mail, for app events, `GET /emails` and operators.
//!
//! It shows the sender, the actual recipients and the content, with the mail's *secrets* (one-time codes and links)
//! masked. If the content is hidden from the reader, it is *withheld* entirely, and only sender and recipients
//! remain. A body is either `Ready` (the app's HTML and text) or `Data` for a template.
//!
//! `mask_exact` hides only the stored secrets in a text. `mask` may also hide what merely looks like one.

mod masking;
mod report;

use std::borrow::Cow;
use std::collections::BTreeMap;

use serde_json::Value;

use crate::config::Config;
use crate::db::stored_mail::StoredMail;
use crate::mail::family::HiddenFrom;
use crate::mail::message::address::{Address, without_needless_quotes};
use crate::mail::message::content::{Body, MailContent};
use crate::mail::message::given_key::GivenKey;
use crate::mail::message::head::Head;
use crate::mail::message::headers::MESSAGE_ID;
use crate::mail::message::recipients::Role;
use crate::mail::message::secrets::Secrets;
use crate::mail::search::SearchText;
use crate::mail::sorting::Gather;
use crate::provider;
use crate::render::message::message_id;
use crate::render::template::{Rendered, fill};
use crate::render::{Context, Parts};

/// A mail with more secrets is withheld as a whole, because each costs a pass over every text.
const SECRETS_MAX: usize = 64;

/// Stands for a recipient whom an erasure has taken out, where recipients are listed by position.
pub(crate) const ERASED_MAILBOX: &str = "(erased)";

/// A mail whose content is still stored. It has no `Debug`, because it holds personal data.
pub(crate) struct MailView<'a> {
    mail: &'a StoredMail,
    config: &'a Config,
    /// What may be shown once it is masked. For a withheld mail, that is only the sender and the recipients.
    content: Cow<'a, MailContent>,
    /// The complete content if the mail is withheld, and otherwise `None`. It is never shown, but is needed to check
    /// texts from the provider.
    withheld_content: Option<Cow<'a, MailContent>>,
    secrets: Secrets,
    /// Why the reader may not see the content, unless it only has too many secrets.
    hidden_from: Option<HiddenFrom>,
}

/// A mail's sender, reply addresses and headers, with secrets masked.
#[derive(Default)]
pub(crate) struct ShownHead {
    pub(crate) from: String,
    pub(crate) reply_to: Vec<String>,
    /// The headers that the app supplied, as name and value.
    pub(crate) headers: Vec<(String, String)>,
}

/// A mail's subject and parts.
#[derive(Default)]
pub(crate) struct Wording {
    /// `None` if it comes from a template that this version cannot render.
    pub(crate) subject: Option<String>,
    /// Both parts are `None` if this version cannot render them.
    pub(crate) html: Option<String>,
    pub(crate) text: Option<String>,
}

impl<'a> MailView<'a> {
    /// An operator's view. Returns `None` if the content is deleted or unreadable. Its secrets cannot be masked then, so
    /// no text about the mail may be shown.
    pub(crate) fn of(mail: &'a StoredMail, config: &'a Config) -> Option<Self> {
        Self::read(mail, config, HiddenFrom::Operators)
    }

    /// The same for the app, which also sees what is hidden only from operators.
    pub(crate) fn for_app(mail: &'a StoredMail, config: &'a Config) -> Option<Self> {
        Self::read(mail, config, HiddenFrom::Everybody)
    }

    fn read(mail: &'a StoredMail, config: &'a Config, withheld_from: HiddenFrom) -> Option<Self> {
        let content = MailContent::from_json(mail.content.as_deref()?).ok()?;
        Some(Self::new(mail, Cow::Owned(content), config, withheld_from))
    }

    /// Builds an operator's view from content that is already parsed.
    pub(crate) fn of_content(mail: &'a StoredMail, content: &'a MailContent, config: &'a Config) -> Self {
        Self::new(mail, Cow::Borrowed(content), config, HiddenFrom::Operators)
    }

    /// `withheld_from` is the least value that includes the reader.
    fn new(mail: &'a StoredMail, content: Cow<'a, MailContent>, config: &'a Config, withheld_from: HiddenFrom) -> Self {
        let secrets = content.secrets();
        let hidden_from = config.policy.hidden_from(&mail.family, mail.hidden_from);
        let hidden_from = hidden_from.filter(|hidden_from| *hidden_from >= withheld_from);
        let is_withheld = hidden_from.is_some() || secrets.len() > SECRETS_MAX;
        let (content, withheld_content) = if is_withheld {
            (Cow::Owned(content.without_content()), Some(content))
        } else {
            (content, None)
        };
        Self {
            secrets: Secrets::of(secrets.iter().map(String::as_str)),
            withheld_content,
            hidden_from,
            mail,
            config,
            content,
        }
    }

    /// Returns the sender, reply addresses and headers. Addresses that the content omits come from the current
    /// settings.
    pub(crate) fn head(&self) -> ShownHead {
        // Every field is listed, so that adding one does not compile until somebody decides whether it may be shown.
        let MailContent {
            head:
                head @ Head {
                    from: _,
                    reply_to: _,
                    headers,
                },
            // Other methods show these.
            recipients: _,
            subject: _,
            body: _,
            tags: _,
            secret: _,
            key: _,
            // These are not shown.
            tag_spelling: _,
            time_zone: _,
            locale: _,
            attachments: _,
        } = &*self.content;
        let family = self.config.policy.family(&self.mail.family);
        let (from, reply_to) = self.config.sender.mailboxes(family, head);
        let shown = |mailbox| self.mask_exact(&without_needless_quotes(mailbox));
        ShownHead {
            from: shown(from),
            reply_to: if self.is_withheld() {
                Vec::new()
            } else {
                reply_to.into_iter().map(shown).collect()
            },
            headers: Vec::from_iter(
                headers
                    .iter()
                    .map(|(name, value)| (self.mask_exact(name), self.mask(value))),
            ),
        }
    }

    /// The `Message-ID` that the provider gets for the mail `id` under today's settings: the app's own, or else ours.
    pub(crate) fn message_id(&self, id: &str) -> Option<String> {
        if !provider::named(self.config.providers.of_family(&self.mail.family))?.takes_message_id() {
            return None;
        }
        let (head, sender) = (&self.unmasked_content().head, &self.config.sender);
        if let Some((_, app_message_id)) = head
            .headers
            .iter()
            .find(|(name, _)| name.eq_ignore_ascii_case(MESSAGE_ID))
        {
            return Some(self.mask(app_message_id));
        }
        let (from, _) = sender.mailboxes(self.config.policy.family(&self.mail.family), head);
        sender.message_id.then(|| message_id(id, &sender.environment, &from))
    }

    /// All recipients that the app specified, in order, including those that were left out or erased later.
    pub(crate) fn specified_recipients(&self) -> impl Iterator<Item = (Role, &Address)> {
        self.content.recipients.iter()
    }

    /// The recipients to whom the mail actually goes. Each one that the app specified is:
    ///
    /// - Kept, if it is not erased, and was not left out when the mail was sent.
    /// - Replaced by `REDIRECT_TO`, if that is set and `ALLOWED_RECIPIENTS` excludes it, as on a staging system. That
    ///   address is listed once, however many it replaces.
    /// - Dropped otherwise.
    ///
    /// The mail stores who was left out, but not why, so the current settings decide between the last two cases.
    pub(crate) fn recipients(&self) -> Vec<(Role, Address)> {
        let allowed = self.config.allowed_recipients.as_ref();
        let redirect_to = allowed.and_then(|allowed| allowed.redirect_to.as_ref());
        let is_redirect =
            |address: &Address| redirect_to.is_some_and(|to| to.email.eq_ignore_ascii_case(&address.email));
        let mut recipients = Vec::new();
        for (position, (role, mut address)) in self.specified_recipients().enumerate() {
            if address.is_erased() {
                continue;
            }
            if self.mail.left_out.contains(&position) {
                let is_excluded = allowed.is_some_and(|allowed| !allowed.admits(&address.email));
                match redirect_to {
                    Some(redirect_to) if is_excluded => address = redirect_to,
                    _ => continue,
                }
            }
            let repeats_redirect = is_redirect(address) && recipients.iter().any(|(_, other)| is_redirect(other));
            if !repeats_redirect {
                recipients.push((role, address.clone()));
            }
        }
        recipients
    }

    /// The mailboxes in `to`, `cc` and `bcc` to which the mail went or is to go.
    pub(crate) fn mailboxes(&self) -> [Vec<String>; 3] {
        let all = self.recipients();
        [Role::To, Role::Cc, Role::Bcc].map(|role| {
            let with_role = all.iter().filter(|(other, _)| *other == role);
            with_role.map(|(_, address)| mailbox(address)).collect()
        })
    }

    /// The recipients that the app specified but the request to the provider leaves out.
    pub(crate) fn left_out(&self) -> Vec<String> {
        let addresses = self
            .mail
            .left_out
            .iter()
            .filter_map(|at| self.specified_recipients().nth(*at))
            .filter(|(_, address)| !address.is_erased());
        addresses.map(|(_, address)| mailbox(address)).collect()
    }

    /// The app's tags. Their names get `mask_exact`, because `mask` could make two of them equal.
    pub(crate) fn tags(&self) -> BTreeMap<String, String> {
        let tags = self.content.tags.iter();
        tags.map(|(name, value)| (self.mask_exact(name), self.mask(value)))
            .gather()
    }

    /// The app's key. A withheld mail has none, and a revision may have inherited a secret.
    pub(crate) fn key(&self) -> Option<&GivenKey> {
        self.content.key.as_deref().filter(|_| !self.has_secrets())
    }

    /// The names of the secrets, which an app can pass in `secret` or in `data.secret`.
    pub(crate) fn secret_names(&self) -> Vec<String> {
        let in_data = self
            .content
            .secret_in_data()
            .and_then(Value::as_object)
            .into_iter()
            .flat_map(serde_json::Map::keys);
        self.content.secret.keys().chain(in_data).cloned().collect()
    }

    /// Whether the whole content is hidden.
    pub(crate) const fn is_withheld(&self) -> bool {
        self.withheld_content.is_some()
    }

    /// From whom the content is hidden, if the reader is among them.
    pub(crate) const fn hidden_from(&self) -> Option<HiddenFrom> {
        self.hidden_from
    }

    /// The complete content with its secrets, whether or not the mail is withheld.
    fn unmasked_content(&self) -> &MailContent {
        self.withheld_content.as_ref().unwrap_or(&self.content)
    }

    /// Whether the mail may contain a secret. If so, its attachments are not shown, and it cannot be resent to another
    /// address.
    pub(crate) fn has_secrets(&self) -> bool {
        self.is_withheld() || !self.content.secrets().is_empty()
    }

    /// Whether the mail went out with another template than today's.
    pub(crate) fn has_template_changed(&self) -> bool {
        let sent_with = self.mail.template.as_deref().zip(self.mail.template_version.as_deref());
        sent_with.is_some_and(|(name, version)| self.config.policy.version_of(name) != Some(version))
    }

    /// The masked subject: the app's own, or else the template's.
    pub(crate) fn subject(&self) -> Option<String> {
        self.app_subject()
            .or_else(|| Some(self.render_masked(Parts::Subject)?.subject))
    }

    /// The masked subject that the app gave, if it gave one.
    pub(crate) fn app_subject(&self) -> Option<String> {
        let subject = match &self.content.body {
            Body::Ready(content) => &content.subject,
            Body::Data(_) => self.content.subject.as_ref()?,
        };
        Some(self.mask(subject))
    }

    /// The unmasked subject as it was sent, only for comparison with a provider's record. `None` if it cannot be
    /// reproduced.
    pub(crate) fn sent_subject(&self) -> Option<String> {
        let content = self.unmasked_content();
        match (&content.body, &content.subject) {
            (Body::Ready(ready), _) => Some(ready.subject.clone()),
            (Body::Data(_), Some(subject)) => Some(subject.clone()),
            (Body::Data(_), None) if self.has_template_changed() => None,
            (Body::Data(_), None) => Some(self.render(content, Parts::Subject)?.subject),
        }
    }

    /// The text that operators' substring searches match. It contains no secret, so searches cannot be used to guess
    /// one.
    pub(crate) fn search_text(&self) -> SearchText {
        let recipients = self.specified_recipients().map(|(_, address)| address);
        if self.hidden_from.is_some() {
            return SearchText::of_withheld(recipients);
        }
        SearchText::of(recipients, self.subject().as_deref())
    }

    /// The subject, HTML and text, with secrets masked.
    pub(crate) fn wording(&self) -> Wording {
        let subject = self.app_subject();
        if let Body::Ready(content) = &self.content.body {
            let [html, text] = [&content.html, &content.text].map(|part| Some(self.mask_part(part.as_ref()?)));
            return Wording { subject, html, text };
        }
        match self.render_masked(Parts::All) {
            Some(rendered) => Wording {
                subject: subject.or(Some(rendered.subject)),
                html: Some(rendered.html).filter(|html| !html.is_empty()),
                text: Some(rendered.text),
            },
            None => Wording {
                subject,
                ..Wording::default()
            },
        }
    }

    fn render(&self, content: &MailContent, parts: Parts) -> Option<Rendered> {
        let Body::Data(data) = &content.body else {
            return None;
        };
        let family = self.config.policy.family(&self.mail.family);
        let context = Context {
            parts,
            ..Context::of(content, family, &self.config.sender.company)
        };
        fill(self.mail.template.as_deref()?, &content.template_data(data), &context).ok()
    }
}

/// An address as people write it.
pub(crate) fn mailbox(address: &Address) -> String {
    if address.is_erased() {
        return ERASED_MAILBOX.to_owned();
    }
    without_needless_quotes(address.mailbox())
}
