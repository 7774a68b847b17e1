//! The words in a list of mails: states, reasons, recipients, and what an empty list means.

use crate::mail::facts::WITH_UNSUBSCRIBE;
use crate::mail::message::address::unquote;
use crate::mail::phrase::phrase;

/// Each state with its label, in the order in which the state filter lists them.
pub const STATES: [(&str, &str); 14] = [
    ("waiting", "Waiting"),
    ("sent", "Sent"),
    ("delayed", "Delayed"),
    ("delivered", "Delivered"),
    ("bounced", "Bounced"),
    ("complained", "Marked as spam"),
    ("failed", "Failed"),
    ("suppressed", "Suppressed"),
    ("expired", "Expired"),
    ("canceled", "Canceled"),
    ("dead_letter", "Dead letter"),
    ("unknown", "Unknown"),
    ("external", "Sent elsewhere"),
    ("shadowed", "Only counted"),
];

/// The label of a state.
pub fn state_name(state: &str) -> &str {
    let entry = STATES.iter().find(|(other, _)| *other == state);
    entry.map_or(state, |(_, name)| name)
}

/// The choices of the filter by bounce type, whose labels the lists show too.
pub const BOUNCE_TYPES: [(&str, &str); 5] = [
    ("", "Any or none"),
    ("permanent", "Dead address"),
    ("mailbox_full", "Mailbox full"),
    ("transient", "Other temporary failure"),
    ("undetermined", "Other reason"),
];

/// The label of a bounce type.
pub fn bounce_name(bounce_type: Option<&str>) -> Option<&'static str> {
    BOUNCE_TYPES
        .iter()
        .find(|(other, _)| Some(*other) == bounce_type)
        .map(|(_, name)| *name)
}

/// Shown if a mail has several recipients, and the provider's report does not name the one that it concerns.
pub const UNCLEAR: &str = "A bounce, complaint or suppression was reported. It is not known for which recipient.";

/// The most recipients shown in a row. The mail's own page lists all of them.
pub const RECIPIENTS_SHOWN: usize = 2;

/// For an empty list.
pub const NO_SUCH_MAILS: &str = "There are no such emails.";
/// For an empty page that has a next one.
pub const NONE_SO_FAR: &str = "None of the emails that were looked through matches. The next page looks further back.";
/// For a search by words that has found nothing.
pub const NO_MAIL_WITH_WORDS: &str = "No email has all these words in its recipients' addresses and names, or in its subject. Try fewer words. An id or a key has to be whole. Tags and texts are not searched. For an email with a one-time code or link, search for its recipient.";
/// For a recipient without mails.
pub const NO_MAIL_TO_ADDRESS: &str = "No email went to exactly this address. It may have been mistyped when the email was sent, so search for the name, or for the part before the @.";
/// The heading of a recipient's refused mails.
pub const REFUSED_TITLE: &str = "Emails to this recipient were refused";
/// What to do about them.
pub const REFUSED_ADVICE: &str = "The app may have sent the same email in another request, so look for it in the list. If it is missing, give the code to the app's developers: only the app can send it. In a batch, the fault may lie in another email.";

/// Says why a mail has not gone out; `None` if that needs no words. If it `waits` for a time to come, the text ends
/// where that time belongs.
pub fn reason(status: &str, cause: &str, waits: bool) -> Option<String> {
    match cause {
        // These need no reason: the mail was sent, sent by another system, or deliberately only counted.
        _ if matches!(status, "sent" | "external" | "shadowed") => None,
        // The cause `recorded` means that nothing has happened to the mail yet.
        "recorded" if waits => Some("Scheduled: ".to_owned()),
        "recorded" | "recipient_suppressed" | "" => None,
        cause => Some(phrase(cause) + if waits { ", next try " } else { "" }),
    }
}

/// Says that a recipient is suppressed for this family, or for all.
pub fn suppressed(family: &str) -> String {
    match family {
        "*" => "This recipient is suppressed.".to_owned(),
        WITH_UNSUBSCRIBE => "This recipient gets no emails that have an unsubscribe link.".to_owned(),
        family => format!("This recipient gets no emails of the family {family}."),
    }
}

/// Returns a mailbox's name, which may be empty, without a header's quotes and backslashes, and its address.
pub fn split_mailbox(mailbox: &str) -> (String, &str) {
    let parts = mailbox.strip_suffix('>').and_then(|rest| rest.rsplit_once(" <"));
    let (name, address) = parts.unwrap_or(("", mailbox));
    let quoted = name
        .strip_prefix('"')
        .and_then(unquote)
        .filter(|(_, rest)| rest.is_empty());
    (quoted.map_or_else(|| name.to_owned(), |(name, _)| name), address)
}
