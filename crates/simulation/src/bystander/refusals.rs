//! The refusals of simulated providers in *bystander* runs, which check that refused mails do not delay other mail.
//!
//! A provider refuses either one undeliverable (*junk*) address, or every mail because the account's hourly quota is
//! exhausted. The quota errors use wording that the Worker does not recognise, so that it cannot tell the two apart by
//! their text.

use std::cell::Cell;

use sealpost::ports::CallResult;
use serde_json::json;

use super::STREAM;
use crate::choices::Choices;
use crate::plan::MARKER;

/// The domain of all junk addresses.
pub(super) const JUNK_DOMAIN: &str = "@junk.example.org";
/// The only reply after which the Worker may block further mail to the address.
pub const USER_UNKNOWN: &str = "550 5.1.1 User unknown";
/// Resend's message for a request that it will never accept.
pub const MALFORMED: &str = "Invalid `to` field.";

/// `(provider, status, error name, message)`. In the message, `TO` stands for the refused address. SMTP has no error
/// names, and its message is the whole reply to the RCPT command.
type ErrorReply = (&'static str, u16, &'static str, &'static str);

#[rustfmt::skip]
const JUNK_REPLIES: [ErrorReply; 15] = [
    ("smtp", 550, "", "550 no route to that domain"),
    ("smtp", 550, "", USER_UNKNOWN),
    ("smtp", 552, "", "552 5.2.2 Mailbox full"),
    ("smtp", 450, "", "450 4.1.2 Recipient address rejected: Domain not found"),
    ("smtp", 554, "", "554 5.7.1 Relay access denied"),
    ("ses", 403, "AccessDeniedException",
        "User `arn:aws:iam::1:user/app' is not authorized to perform `ses:SendEmail' on resource `arn:aws:ses:eu-west-1:1:identity/TO'"),
    ("ses", 400, "MessageRejected", "Email address is not verified. The following identities failed the check in region EU-WEST-1: TO"),
    ("ses", 400, "BadRequestException", "Illegal address"),
    ("cloudflare", 500, "E_DELIVERY_FAILED", ""),
    ("cloudflare", 400, "E_RECIPIENT_NOT_ALLOWED", ""),
    ("cloudflare", 400, "E_RECIPIENT_SUPPRESSED", ""),
    ("cloudflare", 400, "E_VALIDATION_ERROR", ""),
    ("resend", 403, "validation_error", "You can only send testing emails to your own email address."),
    ("resend", 422, "validation_error", MALFORMED),
    ("resend", 400, "undeliverable", "Nobody is there."),
];

#[rustfmt::skip]
const QUOTA_REPLIES: [ErrorReply; 4] = [
    ("smtp", 550, "", "550 Kontingent aufgebraucht"),
    ("ses", 400, "AllowanceException", "None is left."),
    ("cloudflare", 400, "E_VALIDATION_ERROR", "This account has had its share."),
    ("resend", 400, "allowance", "None is left."),
];

/// What the providers of one run refuse.
#[derive(Clone, Debug, Default)]
pub struct Refusals {
    /// How the primary provider and the fallback refuse junk. With `None`, that provider accepts it.
    replies: Cell<[Option<ErrorReply>; 2]>,
    /// The provider whose quota is exhausted.
    exhausted: Cell<Option<&'static str>>,
}

/// One refusal.
pub struct Refusal {
    reply: ErrorReply,
    /// The refused address, or `None` if the account's quota is exhausted.
    pub junk: Option<String>,
}

impl Refusals {
    /// Picks one reply to junk addresses for the primary provider and one for the fallback, where they are given.
    pub(super) fn draw(choices: &Choices, providers: [Option<&str>; 2]) -> Self {
        let replies_of = |provider| Vec::from_iter(JUNK_REPLIES.into_iter().filter(|(name, ..)| *name == provider));
        Self {
            replies: Cell::new(providers.map(|provider| Some(choices.one(STREAM, &replies_of(provider?))))),
            exhausted: Cell::new(None),
        }
    }

    pub(super) fn exhaust_quota(&self, provider: &'static str) {
        self.exhausted.set(Some(provider));
    }

    pub(super) fn restore_quota(&self) {
        self.exhausted.set(None);
    }

    pub(super) fn accept_junk(&self) {
        self.replies.set([None, None]);
    }

    /// Returns the provider's refusal, if any, of this request body or SMTP recipient.
    pub fn refusal_for(&self, provider: &str, text: &str) -> Option<Refusal> {
        if self.exhausted.get() == Some(provider) {
            let reply = QUOTA_REPLIES.into_iter().find(|(name, ..)| *name == provider)?;
            return Some(Refusal { reply, junk: None });
        }
        let reply = self
            .replies
            .get()
            .into_iter()
            .flatten()
            .find(|(name, ..)| *name == provider)?;
        let junk = Some(junk_address_in(text)?);
        Some(Refusal { reply, junk })
    }
}

/// Finds the first junk address. Every simulated address begins with `MARKER`.
fn junk_address_in(text: &str) -> Option<String> {
    let (before_domain, _) = text.split_once(JUNK_DOMAIN)?;
    let (_, name) = before_domain.rsplit_once(MARKER)?;
    Some(format!("{MARKER}{name}{JUNK_DOMAIN}"))
}

impl Refusal {
    /// The error message or SMTP reply.
    pub const fn words(&self) -> &'static str {
        let (.., message) = self.reply;
        message
    }

    /// Formats the refusal as the response of the provider's API.
    pub fn respond(&self) -> CallResult {
        let (provider, status, name, template) = self.reply;
        let message = template.replace("TO", self.junk.as_deref().unwrap_or_default());
        let body = match provider {
            "ses" => json!({ "__type": name, "message": message }),
            "cloudflare" => json!({ "code": name, "message": message }),
            _ => json!({ "statusCode": status, "name": name, "message": message }),
        };
        CallResult::Response {
            status,
            headers: Vec::new(),
            body: Some(body.to_string().into_bytes()),
        }
    }
}
