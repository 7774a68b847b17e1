//! The table of the dashboard's actions. An action presents an operation that changes something, such as `cancel`, with
//! a title, an introduction and form fields. `forms.rs` renders and runs it.
//!
//! In the texts, a *dead letter* is a mail that is stuck until an operator retries or cancels it. An *unknown* mail may
//! or may not have been sent. *Input* (`parked` in URLs) is a message or event that Sealpost could not read and has
//! quarantined.

use super::attention::SOURCES;
use super::form_field::{FAMILY, FormField, Input, optional, required};
use super::operation_page::{OperationPage, page};
use crate::operate::wording::outcomes::AFTER_LIFTING;
use crate::operate::wording::outcomes::{BEFORE_RETRY_OF_BOUNCED, BEFORE_RETRY_OF_FAILED};

// A `Reference` normally comes with the link to the page, and is asked for only if the URL lacks it.
const MAIL: FormField = required("id", "Id of the email", Input::Reference);
const INPUT: FormField = required("hash", "Hash of the input", Input::Reference);
// This is plain text, because an input of the type `email` would refuse addresses with letters outside ASCII.
const ADDRESS: FormField = required("address", "Email address", Input::Text);
// `Family` is a drop-down list of these (value, label) pairs, followed by all families.
const SCOPE: FormField = required(
    "scope",
    "Family",
    Input::Family(&[("", "Choose"), ("*", "All families")]),
);
const APP: FormField = optional("app", "App", Input::Text);
const FROM: FormField = optional("recordedFrom", "Recorded from", Input::Time);
const UNTIL: FormField = optional("recordedUntil", "Recorded until", Input::Time);
// `End` is a drop-down list of durations. Its text labels the empty first choice.
const SUPPRESSION_END: FormField = optional("until", "Duration", Input::End("Until it is lifted"));
const SUPPRESSION_REASON: FormField = optional(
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

const CANCEL_WAITING: FormField = optional(
    "cancelWaiting",
    "Also cancel and erase the emails that wait for them",
    Input::Checkbox,
);
const ERASE_ELSEWHERE: FormField = optional(
    "eraseElsewhere",
    "Also erase other people's emails that mention their address",
    Input::Checkbox,
);

const FORGET: &str = "This erases their emails' content and what they entered in forms, and takes them out of cc and bcc in other people's emails. It cannot be undone. The states of the emails and any suppression stay, without the address. Sealpost cannot reach rows in an app's own table sealpost_outbox.";
const PURGE: &str = "A canceled email is not sent, unless an admin brings it back. Emails that are being sent, or that may have gone out, are left alone.";
const SUPPRESS: &str = "Sealpost stops every email to a suppressed recipient, including those that are waiting.";

/// Every action. An entry has up to three parts:
///
/// - `page` takes the operation, the menu tab to highlight, the title and the introduction.
/// - `when` restricts the entry to requests in which a parameter has this value, or any value for `*`. For example, a
///   link to `retry_dead` with `ids` opens "Retry the mail", and one without opens "Retry dead letters". The first
///   match wins, so an operation's entry without `when` comes last.
/// - `form` lists the fields that the operator fills in.
#[rustfmt::skip]
pub(super) const ACTIONS: [OperationPage; 36] = [
    page("send_again", "mails", "Send the email to another address",
        "Sealpost records a new email with the same content. It goes to this address only.")
        .when("elsewhere", "*").form(&[MAIL, required("to", "Corrected email address", Input::Text)]),
    page("send_again", "mails", "Send the email again",
        "Sealpost records a new email with the same content.")
        .form(&[MAIL]),
    page("cancel", "mails", "Cancel the email", "Sealpost makes no further attempt.")
        .form(&[MAIL]),
    page("try_now", "mails", "Try the email now",
        "Use this when the cause of its failure is over.")
        .when("ids", "*"),
    page("try_now", "mails", "Try failed emails now",
        "Emails that failed wait longer before each new attempt. Use this when an outage is over.")
        .form(&[FAMILY]),
    page("purge", "dead_letters", "Cancel dead letters", PURGE)
        .when("scope", "dead").form(&[FAMILY, APP, FROM, UNTIL]),
    page("purge", "mails", "Cancel waiting emails and dead letters", PURGE)
        .when("scope", "all").form(&[FAMILY, APP, FROM, UNTIL]),
    page("purge", "mails", "Cancel waiting emails", PURGE)
        .form(&[FAMILY, APP, FROM, UNTIL]),
    page("retry_dead", "mails", "Bring the emails back",
        "The canceled emails go out after all, under their own ids. Scheduled ones keep their time.")
        .when("scope", "purged"),
    page("retry_dead", "mails", "Retry refused emails", BEFORE_RETRY_OF_FAILED)
        .when("scope", "failed").form(&[required("endedFrom", "Refused from", Input::Time), FAMILY]),
    page("retry_dead", "mails", "Send bounced emails again", BEFORE_RETRY_OF_BOUNCED)
        .when("bouncedFrom", "*"),
    page("retry_dead", "mails", "Send bounced emails again", BEFORE_RETRY_OF_BOUNCED)
        .when("scope", "bounced").form(&[required("endedFrom", "Sent from", Input::Time), FAMILY]),
    page("retry_dead", "dead_letters", "Retry the email",
        "Its attempts start over. Fix its cause first, or it ends as a dead letter again.")
        .when("ids", "*"),
    page("retry_dead", "dead_letters", "Retry dead letters",
        "Their attempts start over. Fix their cause first, or they end as dead letters again.")
        .form(&[FAMILY]),
    page("look_up", "unknown", "Ask the provider",
        "If the provider has the email, Sealpost marks it as sent. If not, that proves nothing, and the email stays unknown.")
        .form(&[MAIL]),
    page("resolve", "unknown", "Mark the email as sent",
        "Use this if you have found the email in the provider's dashboard.")
        .when("verdict", "sent").form(&[MAIL, required("messageId", "The provider's id of the email", Input::Text)]),
    page("resolve", "unknown", "Mark the email as not sent",
        "Use this if you are sure that it did not go out, and it need not go out any more.")
        .when("verdict", "not_sent").form(&[MAIL]),
    page("resolve", "unknown", "Send the email again",
        "If the first email did go out, the recipient gets it twice.")
        .when("verdict", "send_again").form(&[MAIL]),
    page("resolve", "unknown", "Decide about an unknown email", "Record what you have found out.")
        .form(&[MAIL, required("verdict", "Decision", Input::Choice(&VERDICTS))]),
    page("suppress", "suppressions", "Suppress the recipient", SUPPRESS)
        .when("recipientHash", "*").form(&[FAMILY, SUPPRESSION_REASON, SUPPRESSION_END]),
    page("suppress", "suppressions", "Suppress the address", SUPPRESS)
        .form(&[ADDRESS, FAMILY, SUPPRESSION_REASON, SUPPRESSION_END]),
    page("import_suppressions", "suppressions", "Import suppressions",
        "Paste a few addresses from a former provider's list. For a whole export, use the command sealpost suppress --file.")
        .form(&[required("addresses", "Email addresses, separated by commas or spaces", Input::Text), SUPPRESSION_REASON]),
    page("lift_suppression", "suppressions", "Lift the suppression", AFTER_LIFTING)
        .when("recipientHash", "*"),
    page("lift_suppression", "suppressions", "Lift the suppression", AFTER_LIFTING)
        .form(&[ADDRESS, FAMILY]),
    page("lift_bounces", "suppressions", "Undo bounces",
        "Use this if a mail server has bounced good addresses. Remove them from the provider's own suppression list too. This sends nothing; the result offers to send their emails again.")
        .form(&[required("bouncedFrom", "Bounced from", Input::Time), optional("bouncedUntil", "Bounced until", Input::Time), optional("domain", "Only this domain", Input::Text)]),
    page("forget", "mails", "Erase the person's data", FORGET)
        .when("recipientHash", "*").form(&[CANCEL_WAITING, ERASE_ELSEWHERE]),
    page("forget", "suppressions", "Erase the person's data", FORGET)
        .form(&[ADDRESS, CANCEL_WAITING, ERASE_ELSEWHERE]),
    page("replay_parked", "parking", "Read the input again",
        "This helps once the input is corrected, or a version runs that understands it.")
        .form(&[INPUT]),
    page("discard_parked", "parking", "Discard the input", "This cannot be undone.")
        .form(&[INPUT]),
    page("discard_many", "parking", "Discard unreadable input",
        "This cannot be undone. Discarding a dead letter cancels its email.")
        .form(&[required("source", "Kind of input", Input::Choice(&SOURCES))]),
    page("pause", "pauses", "Pause sending",
        "Emails are still recorded, and wait until the pause ends or is lifted.")
        .form(&[SCOPE, required("until", "Duration", Input::End("Choose")), required("reason", "Cause", Input::Choice(&PAUSE_REASONS))]),
    page("lift_pause", "pauses", "Lift the pause",
        "If Sealpost set the pause and its cause is still there, it pauses again.")
        .form(&[SCOPE]),
    page("retry_events", "undelivered_events", "Retry events for the app",
        "Use this when the app's endpoint works again. Each event is tried for another day."),
    page("tick", "", "Run the relay once",
        "Use this while the cron trigger has stopped. Emails that become due later need another run."),
    page("dismiss", "", "Dismiss the alarm",
        "Use this when you have fixed the cause, and no email has shown that yet. It returns if emails go on failing.")
        .form(&[required("alarm", "Code of the alarm", Input::Reference)]),
    page("accept_missing", "reconciliation", "Accept the loss",
        "This ends the alarm about missing emails. It restores nothing.")
        .form(&[required("day", "Day", Input::Reference)]),
];
