//! The table of the dashboard's actions. An action presents an operation that changes something, such as `cancel`, with
//! a title, an introduction and form fields. `forms.rs` renders and runs it.
//!
//! In the texts, a *family* is a kind of mail, and a *dead letter* is a mail that is stuck until an operator retries or
//! cancels it. An *unknown* mail may or may not have been sent. *Input* (`parked` in URLs) is a message or event that
//! Sealpost could not read and has quarantined.

use super::attention::SOURCES;
use super::fields::Fields;
use crate::operate::catalogue::Need;

/// The page of one action. One operation can have several, such as "Retry the mail" and "Retry dead letters".
pub(super) struct Action {
    /// The operation, whose name is the page's path.
    pub(super) name: &'static str,
    /// A field, and the value that selects this action among those of the operation. `*` stands for any value.
    pub(super) selector: Option<(&'static str, &'static str)>,
    /// The path of the menu tab under which the page appears.
    pub(super) tab: &'static str,
    /// The heading, and the text of the button that carries it out.
    pub(super) title: &'static str,
    /// The introduction above the form.
    pub(super) about: &'static str,
    pub(super) fields: &'static [Field],
}

/// A field of an action's form.
pub(super) struct Field {
    pub(super) name: &'static str,
    pub(super) label: &'static str,
    pub(super) input: Input,
    pub(super) need: Need,
}

#[derive(Clone, Copy)]
pub(super) enum Input {
    /// An id that the link to the page normally supplies. The field is shown only if the URL lacks it.
    Reference,
    /// An HTML input with this `type`.
    Typed(&'static str),
    Checkbox,
    /// A drop-down list of these (value, label) pairs.
    Choice(&'static [(&'static str, &'static str)]),
    /// The same, followed by all families.
    Family(&'static [(&'static str, &'static str)]),
    /// A drop-down list of durations, each submitted as an end time. The string labels the empty first choice.
    End(&'static str),
}

const fn required(name: &'static str, label: &'static str, input: Input) -> Field {
    Field {
        name,
        label,
        input,
        need: Need::Required,
    }
}

const fn optional(name: &'static str, label: &'static str, input: Input) -> Field {
    Field {
        need: Need::Optional,
        ..required(name, label, input)
    }
}

const MAIL: Field = required("id", "Id of the mail", Input::Reference);
const INPUT: Field = required("hash", "Hash of the input", Input::Reference);
// The type `email` would refuse addresses with letters outside ASCII.
const ADDRESS: Field = required("address", "Email address", Input::Typed("text"));
const FAMILY: Field = optional("family", "Family", Input::Family(&[("", "All families")]));
const SCOPE: Field = required(
    "scope",
    "Family",
    Input::Family(&[("", "Choose"), ("*", "All families")]),
);
const APP: Field = optional("app", "App", Input::Typed("text"));
const FROM: Field = optional("recordedFrom", "Recorded from (UTC)", Input::Typed("datetime-local"));
const UNTIL: Field = optional("recordedUntil", "Recorded until (UTC)", Input::Typed("datetime-local"));
const SUPPRESSION_END: Field = optional("until", "Duration", Input::End("Until it is lifted"));
const SUPPRESSION_REASON: Field = optional(
    "reason",
    "Kind",
    Input::Choice(&[
        ("manual", "Set by an operator"),
        ("unsubscribed", "Unsubscribed"),
        ("bounced", "Bounced"),
        ("complained", "Marked as spam"),
    ]),
);
const PAUSE_REASONS: [(&str, &str); 7] = [
    ("", "Choose"),
    ("wrong_content", "Wrong content"),
    ("wrong_recipients", "Wrong recipients"),
    ("provider_trouble", "Trouble at the provider"),
    ("reputation", "Sender reputation"),
    ("maintenance", "Maintenance"),
    ("manual", "Something else"),
];
const VERDICTS: [(&str, &str); 4] = [
    ("", "Choose"),
    ("sent", "It was sent"),
    ("not_sent", "It was not sent"),
    ("send_again", "Send it again"),
];

const CANCEL_WAITING: Field = optional(
    "cancelWaiting",
    "Also cancel and erase the mails that wait for them",
    Input::Checkbox,
);
const ERASE_ELSEWHERE: Field = optional(
    "eraseElsewhere",
    "Also erase other people's mails that have their address",
    Input::Checkbox,
);

const FORGET: &str = "This erases their mails' content, and what they entered in forms. It cannot be undone. The states of the mails and any suppression stay, without the address.";
const PURGE: &str = "A canceled mail is not sent, unless an admin brings it back. Mails that are being sent, or that may have gone out, are left alone.";
const SUPPRESS: &str = "Sealpost stops every mail to a suppressed recipient, including those that are waiting.";
const LIFT: &str = "New mails to this recipient go out again. Mails that were suppressed meanwhile are not sent. The provider may keep a suppression list of its own.";

const fn action(
    (name, selector): (&'static str, Option<(&'static str, &'static str)>),
    tab: &'static str,
    title: &'static str,
    about: &'static str,
    fields: &'static [Field],
) -> Action {
    Action {
        name,
        selector,
        tab,
        title,
        about,
        fields,
    }
}

/// Each entry is: (operation, selecting field and value), menu tab, title, introduction, form fields. The first match
/// wins, so an operation's entry without a selector comes last.
#[rustfmt::skip]
const ACTIONS: [Action; 29] = [
    action(("send_again", Some(("elsewhere", "*"))), "/mails", "Send the mail to another address",
        "Sealpost records a new mail with the same content. It goes to this address only.",
        &[MAIL, required("to", "Corrected email address", Input::Typed("text"))]),
    action(("send_again", None), "/mails", "Send the mail again",
        "Sealpost records a new mail with the same content.", &[MAIL]),
    action(("cancel", None), "/mails", "Cancel the mail", "Sealpost makes no further attempt.", &[MAIL]),
    action(("try_now", Some(("ids", "*"))), "/mails", "Try the mail now",
        "Use this when the cause of its failure is over.", &[]),
    action(("try_now", None), "/mails", "Try failed mails now",
        "Mails that failed wait longer before each new attempt. Use this when an outage is over.", &[FAMILY]),
    action(("purge", Some(("scope", "dead"))), "/dead_letters", "Cancel dead letters", PURGE,
        &[FAMILY, APP, FROM, UNTIL]),
    action(("purge", Some(("scope", "all"))), "/mails", "Cancel waiting mails and dead letters", PURGE,
        &[FAMILY, APP, FROM, UNTIL]),
    action(("purge", None), "/mails", "Cancel waiting mails", PURGE, &[FAMILY, APP, FROM, UNTIL]),
    action(("retry_dead", Some(("ids", "*"))), "/dead_letters", "Retry the mail",
        "Its attempts start over. Fix its cause first, or it ends as a dead letter again.", &[]),
    action(("retry_dead", None), "/dead_letters", "Retry dead letters",
        "Their attempts start over. Fix their cause first, or they end as dead letters again.", &[FAMILY]),
    action(("look_up", None), "/unknown", "Ask the provider",
        "If the provider has the mail, Sealpost marks it as sent. If not, that proves nothing, and the mail stays unknown.",
        &[MAIL]),
    action(("resolve", Some(("verdict", "sent"))), "/unknown", "Mark the mail as sent",
        "Use this if you have found the mail in the provider's dashboard.",
        &[MAIL, required("messageId", "The provider's id of the mail", Input::Typed("text"))]),
    action(("resolve", Some(("verdict", "not_sent"))), "/unknown", "Mark the mail as not sent",
        "Use this if you are sure that it did not go out, and it need not go out any more.", &[MAIL]),
    action(("resolve", Some(("verdict", "send_again"))), "/unknown", "Send the mail again",
        "If the first mail did go out, the recipient gets it twice.", &[MAIL]),
    action(("resolve", None), "/unknown", "Decide about an unknown mail", "Record what you have found out.",
        &[MAIL, required("verdict", "Decision", Input::Choice(&VERDICTS))]),
    action(("suppress", Some(("recipientHash", "*"))), "/suppressions", "Suppress the recipient", SUPPRESS,
        &[FAMILY, SUPPRESSION_REASON, SUPPRESSION_END]),
    action(("suppress", None), "/suppressions", "Suppress the address", SUPPRESS,
        &[ADDRESS, FAMILY, SUPPRESSION_REASON, SUPPRESSION_END]),
    action(("import_suppressions", None), "/suppressions", "Import suppressions",
        "Paste a few addresses from a former provider's list. For a whole export, use the command sealpost suppress --file.",
        &[required("addresses", "Email addresses, separated by commas or spaces", Input::Typed("text")), SUPPRESSION_REASON]),
    action(("lift_suppression", Some(("recipientHash", "*"))), "/suppressions", "Lift the suppression", LIFT, &[]),
    action(("lift_suppression", None), "/suppressions", "Lift the suppression", LIFT, &[ADDRESS, FAMILY]),
    action(("forget", Some(("recipientHash", "*"))), "/mails", "Erase the person's data", FORGET, &[CANCEL_WAITING, ERASE_ELSEWHERE]),
    action(("forget", None), "/suppressions", "Erase the person's data", FORGET, &[ADDRESS, CANCEL_WAITING, ERASE_ELSEWHERE]),
    action(("replay_parked", None), "/parking", "Read the input again",
        "This helps once the input is corrected, or a version runs that understands it.", &[INPUT]),
    action(("discard_parked", None), "/parking", "Discard the input", "This cannot be undone.", &[INPUT]),
    action(("discard_many", None), "/parking", "Discard unreadable input",
        "This cannot be undone. Discarding a dead letter cancels its mail.",
        &[required("source", "Kind of input", Input::Choice(&SOURCES))]),
    action(("pause", None), "/pauses", "Pause sending",
        "Mails are still recorded, and wait until the pause ends or is lifted.",
        &[SCOPE, required("until", "Duration", Input::End("Choose")), required("reason", "Cause", Input::Choice(&PAUSE_REASONS))]),
    action(("lift_pause", None), "/pauses", "Lift the pause",
        "If Sealpost set the pause and its cause is still there, it pauses again.", &[SCOPE]),
    action(("retry_events", None), "/undelivered_events", "Retry events for the app",
        "Use this when the app's endpoint works again. Each event is tried for another day.", &[]),
    action(("accept_missing", None), "/reconciliation", "Accept the loss",
        "This ends the alarm about missing mails. It restores nothing.", &[required("day", "Day", Input::Reference)]),
];

impl Action {
    /// Returns the first action of this operation that matches the request's fields.
    pub(super) fn of(name: &str, given: &Fields) -> Option<&'static Self> {
        let is_match = |action: &&Self| {
            let is_given = |(field, value)| given.get(field) == value || (value == "*" && given.has(field));
            action.selector.is_none_or(is_given)
        };
        ACTIONS.iter().filter(|action| action.name == name).find(is_match)
    }
}
