//! A *finding* is an entry of the list of troubles, and its *subject* is the mails that it is about.

use super::results::Tally;
use super::{Health, Level, Rules, Trouble, Unsent};
use crate::mail::blame::Blame;
use crate::mail::mailbox_providers::is_mailbox_provider;
use crate::mail::providers::{PAUSE_PREFIX, pause_scope};

const SENDER_PREFIX: &str = "sender:";
const DOUBT_PREFIX: &str = "doubt:";
const DOMAIN_PREFIX: &str = "domain:";

/// Some mails that have a trouble together. All but `Requests` are recorded mails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// All mail.
    AllMail,
    /// The mail of all families that have this provider.
    Provider(String),
    /// The mails that this provider may have accepted, so that its fallback cannot take them.
    InDoubtAt(String),
    /// A family's mail.
    Family(String),
    /// The mails that are refused for the sender with this hash.
    Sender(String),
    /// An app's mail.
    App(String),
    /// The mail to a large mailbox provider or to a sender's own domain, by that name, or else to the domain with this
    /// hash.
    Domain(String),
    /// The mails of a family for which an app has asked in vain.
    #[allow(missing_docs, reason = "the fields are names")]
    Requests { app: String, family: String },
}

impl Subject {
    /// Reads the two columns that [`Self::stored`] has written. The scope of a pause is such a `scope` too.
    pub fn of(scope: &str, app: &str) -> Self {
        let after = |prefix, subject: fn(String) -> Self| scope.strip_prefix(prefix).map(str::to_owned).map(subject);
        match (scope, app) {
            ("*", "") => Self::AllMail,
            ("*", _) => Self::App(app.to_owned()),
            (_, "") => after(PAUSE_PREFIX, Self::Provider)
                .or_else(|| after(DOUBT_PREFIX, Self::InDoubtAt))
                .or_else(|| after(SENDER_PREFIX, Self::Sender))
                .or_else(|| after(DOMAIN_PREFIX, Self::Domain))
                .unwrap_or_else(|| Self::Family(scope.to_owned())),
            _ => Self::Requests {
                app: app.to_owned(),
                family: scope.to_owned(),
            },
        }
    }

    /// Its columns `scope` and `app`.
    pub fn stored(&self) -> (String, &str) {
        match self {
            Self::AllMail => ("*".to_owned(), ""),
            Self::Provider(provider) => (pause_scope(provider), ""),
            Self::InDoubtAt(provider) => (format!("{DOUBT_PREFIX}{provider}"), ""),
            Self::Family(family) => (family.clone(), ""),
            Self::Sender(hash) => (format!("{SENDER_PREFIX}{hash}"), ""),
            Self::App(app) => ("*".to_owned(), app),
            Self::Domain(name) => (format!("{DOMAIN_PREFIX}{name}"), ""),
            Self::Requests { app, family } => (family.clone(), app),
        }
    }

    /// Whether it has all recorded mails of this family.
    pub(super) fn has_family(&self, family: &str, rules: &Rules<'_>) -> bool {
        *self == Self::AllMail
            || *self == rules.provider_of(family)
            || matches!(self, Self::Family(own) if own == family)
    }

    /// Whether this mail is one of it.
    pub(super) fn has(&self, mail: &Unsent, rules: &Rules<'_>) -> bool {
        match self {
            Self::Requests { app, family } => !mail.is_recorded() && mail.app == *app && mail.family == *family,
            Self::InDoubtAt(provider) => mail.doubted_at.as_ref() == Some(provider),
            Self::Sender(hash) => mail.sender.as_ref() == Some(hash),
            Self::App(app) => mail.is_recorded() && mail.app == *app,
            Self::AllMail | Self::Provider(_) | Self::Family(_) | Self::Domain(_) => {
                mail.is_recorded() && self.has_family(&mail.family, rules)
            }
        }
    }

    /// Whether it has all mails of the other.
    pub(super) fn includes(&self, other: &Self, rules: &Rules<'_>) -> bool {
        let mut families = rules
            .families
            .iter()
            .filter(|family| other.has_family(family.name, rules))
            .peekable();
        self == other || (families.peek().is_some() && families.all(|family| self.has_family(family.name, rules)))
    }
}

/// Such as `the app shop`. A project's first app is named `app`.
pub fn the_app(name: &str) -> String {
    if name == "app" {
        "the app".to_owned()
    } else {
        format!("the app {name}")
    }
}

/// An entry of the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Its kind.
    pub trouble: Trouble,
    /// The mails that it is about.
    pub subject: Subject,
    /// That subject for people, such as `receipt from the app shop`. Empty if it is the whole deployment.
    pub name: String,
    /// The code of their error or their wait. Empty if there is none.
    pub reason: String,
    /// Its size, in the trouble's unit.
    pub figure: i64,
    /// Of how many mails that figure is a share, or 0.
    pub out_of: i64,
    /// How many mails it is known to affect.
    pub mails: i64,
    /// How many mails have expired under it, if it is a stop.
    pub expired: i64,
    /// When it began (Unix ms).
    pub since: i64,
    /// When the last mail came to it (Unix ms).
    pub last_at: i64,
    /// Its rank within an incident.
    pub level: Level,
    /// Whether `/health` reports it now.
    pub fails_health: bool,
    /// Whether it may raise an alarm, or add to one.
    pub is_news: bool,
    /// Whether posts have spoken of most of its mails already, so that it needs none of its own.
    pub is_known: bool,
    /// Whether it is part of an alarm that is reported: it is news, or that stands already.
    pub is_posted: bool,
    /// The scope of its pause, if it has one.
    pub pause: Option<String>,
    /// The family of its mails, or of one of them.
    pub family: Option<String>,
    /// Whom their refusal blames.
    pub fault: Option<Blame>,
    /// The wrong fields of refused mails.
    pub fields: Vec<String>,
    /// A mail whose page shows what has happened.
    pub outbox_id: Option<String>,
    /// Its figures, if the rule about results has found it.
    pub tally: Option<Tally>,
}

impl Finding {
    pub(crate) fn new(trouble: Trouble, figure: impl Into<i64>, since: i64) -> Self {
        let entry = trouble.entry();
        Self {
            trouble,
            subject: Subject::AllMail,
            name: String::new(),
            reason: String::new(),
            figure: figure.into(),
            out_of: 0,
            mails: 0,
            expired: 0,
            since,
            last_at: since,
            level: entry.level,
            fails_health: entry.health == Health::Fails,
            is_news: trouble.is_posted(),
            is_known: false,
            is_posted: trouble.is_posted(),
            pause: None,
            family: None,
            fault: None,
            fields: Vec::new(),
            outbox_id: None,
            tally: None,
        }
    }

    /// The same finding, about this subject. A sender goes by the name of its `family`.
    pub(super) fn about(self, subject: Subject, reason: &str, rules: &Rules<'_>) -> Self {
        let name = match &subject {
            Subject::Provider(provider) | Subject::InDoubtAt(provider) if rules.providers.are_several() => {
                format!("all email through {provider}")
            }
            Subject::AllMail | Subject::Provider(_) | Subject::InDoubtAt(_) => "all email".to_owned(),
            Subject::Family(name) | Subject::App(name) => name.clone(),
            Subject::Domain(name) if is_mailbox_provider(name) || name.contains('.') => format!("email to {name}"),
            Subject::Domain(hash) => format!("email to one domain [{}]", hash.get(..4).unwrap_or(hash)),
            Subject::Sender(_) => self.family.clone().unwrap_or_default(),
            Subject::Requests { app, family } if family.is_empty() => {
                format!("an invalid family name from {}", the_app(app))
            }
            Subject::Requests { app, family } => format!("{family} from {}", the_app(app)),
        };
        Self {
            subject,
            name,
            reason: reason.to_owned(),
            ..self
        }
    }

    /// A finding about one mail, as one of its family or of its app's requests.
    pub(super) fn of_mail(trouble: Trouble, mail: &Unsent, reason: &str, since: i64, rules: &Rules<'_>) -> Self {
        let subject = Subject::of(&mail.family, if mail.is_recorded() { "" } else { &mail.app });
        Self {
            mails: 1,
            family: Some(mail.family.clone()),
            fault: mail.fault,
            fields: Vec::from_iter(mail.field.clone().filter(|field| !field.is_empty())),
            outbox_id: mail.id.clone(),
            ..Self::new(trouble, 1, since).about(subject, reason, rules)
        }
    }

    /// Whether it has the same trouble, subject and reason.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        (other.trouble, &other.subject, &other.reason) == (self.trouble, &self.subject, &self.reason)
    }

    /// Adds it to a list, as a part of the finding that is like it.
    pub(super) fn add_to(self, found: &mut Vec<Self>) {
        let Some(group) = found.iter_mut().find(|other| other.is_like(&self)) else {
            return found.push(self);
        };
        group.mails += self.mails;
        group.since = group.since.min(self.since);
        group.last_at = group.last_at.max(self.last_at);
        group.figure = self.trouble.entry().unit.add(group.figure, self.figure);
        group.add_fields(self.fields.into_iter());
    }

    pub(super) fn add_fields(&mut self, fields: impl Iterator<Item = String>) {
        for field in fields {
            if !field.is_empty() && !self.fields.contains(&field) {
                self.fields.push(field);
            }
        }
    }

    /// What it concerns, such as `receipt (refused_by_server)`. A new one is posted although its alarm stands.
    pub fn cause(&self) -> Option<String> {
        match (&*self.name, &*self.reason) {
            ("", _) => None,
            (name, "") => Some(name.to_owned()),
            (name, reason) => Some(format!("{name} ({reason})")),
        }
    }

    /// Its place in the list: what fails `/health` comes first, and otherwise the catalogue's order holds.
    pub const fn rank(&self) -> (bool, Trouble) {
        (!self.fails_health, self.trouble)
    }
}
