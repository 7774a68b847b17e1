//! The list of all operations that operators can run. The HTTP routes, the command, the dashboard, `/mcp` and OpenAPI
//! are generated from it. Each entry has, in this order:
//!
//! - `shows` for a read (GET), or `changes` for a write (POST, in one transaction);
//! - the lowest role that may run it;
//! - its name, and its path with at most one placeholder;
//! - its handler, and after `=>` its variant of [`OperationResponse`] with the response type;
//! - a one-sentence description;
//! - its arguments, path parameters first.
//!
//! For example, the first entry lets a viewer call `GET /v1/alarms` or run `sealpost alarms`, and `alarms::list`
//! handles both.
//!
//! `parts.rs` defines the shared arguments in capitals, such as `MAIL_ID`, and `choice`, whose first value is the
//! default. These modifiers can follow an entry:
//!
//! - `by_post`: a read that uses POST, which keeps its arguments out of request logs;
//! - `reveals`: it shows personal data, so each use is logged;
//! - `in_steps`: it writes in several transactions;
//! - `for_apps`: apps may call it too.

use super::ArgumentType::{Flag, Number, Text, Texts, Time, Word};
use super::parts::{
    ADDRESS, AFTER, APP, BOUNCE_TYPE, DAY, DEAD_CLASS, FAMILY, HASH, IDS, LIMIT, MAIL_ID, NOTE, QUEUE, RECIPIENT,
    RECORDED_FROM, RECORDED_UNTIL, REQUIRED_NOTE, STATE, changes, choice, operations, optional, required, shown, shows,
};
use super::{Operation, Shown};
use crate::config::Role;
use crate::db::operate::try_now::Woken;
use crate::http::message::Response;
use crate::http::responses::{Items, Paged};
use crate::operate::handler::{Context, Done, Failure};
use crate::operate::{
    alarms, audit, cancel, causes, explain, file, find, forget, mail_record, mails, message, pauses, purge, quarantine,
    queues, rates, reconciliation, replays, retry_dead, reveal, search, send_again, suppressions, timeline, tokens,
    try_now, unknown, webhook,
};
use crate::ports::World;

operations! {
    shows(Viewer, "alarms", "/v1/alarms", alarms::list => Alarms(Items<alarms::RaisedAlarm>),
        "Lists the alarms that need an operator's attention now.",
        []),
    changes(Admin, "dismiss", "/v1/alarms/{alarm}/dismiss", alarms::dismiss => Dismiss(alarms::DismissedAlarm),
        "Ends the alarm of a stall without waiting for a mail to succeed. It returns if mails go on failing.",
        [required("alarm", Text, "Its code, such as provider_fails"), NOTE]),
    shows(Viewer, "causes", "/v1/causes", causes::respond => Causes(Items<causes::Holdup>),
        "Groups held-up mails by cause, with their number and since when they have waited.",
        []),
    shows(Viewer, "queues", "/v1/queues", queues::list => Queues(Items<queues::Queue>),
        "Lists the queues with their settings.",
        []),
    shows(Viewer, "stats", "/v1/queues/{queue}/stats", queues::stats => Stats(queues::QueueStats),
        "Counts the mails that are ready, in flight, delayed, dead or unknown, and the quarantined inputs.",
        [QUEUE]),
    shows(Viewer, "mails", "/v1/mails", mails::respond => Mails(Paged<mails::Mail>),
        "Lists waiting mails, those due first; sent mails; or mails that were refused, bounced, suppressed or too late.",
        [
            choice("which", &["waiting", "sent", "unreached"],
                "Not sent yet; accepted by the provider; or failed for at least one recipient, which a fault or a bounce type implies"),
            optional("cause", Text, "Only mails that wait for this cause"),
            optional("fault", Word(mails::FAULTS), "Only unreached mails whose cure lies there"),
            BOUNCE_TYPE,
            FAMILY,
            optional("settledFrom", Time, "Sent, or ended, at or after this time"),
            optional("settledUntil", Time, "Sent, or ended, at or before this time"),
            LIMIT, AFTER,
        ]),
    // A key is the value by which an app's repeated requests are deduplicated.
    shows(Support, "search", "/v1/mails/search", search::respond => Search(search::FoundMails),
        "Finds mails by an exact address, id, provider's id or key, or lists all mails, newest first; it shows no address or subject.",
        [
            optional("q", Text,
                "An address or its hash, an id, an idempotency key, or the values of a family's key in their order"),
            FAMILY, APP, STATE, BOUNCE_TYPE, RECORDED_FROM, RECORDED_UNTIL, LIMIT, AFTER,
        ]).by_post(),
    shows(Support, "find", "/v1/mails/find", find::respond => Find(find::WordSearchResults),
        "Finds mails by any part of an address, name or subject, or by an id or key, newest first, and logs who asked.",
        [
            required("q", Text, "What you know of the mail, typed or pasted; all its words must occur, in any case and with any accents"),
            FAMILY, APP, STATE, BOUNCE_TYPE, RECORDED_FROM, RECORDED_UNTIL, LIMIT, AFTER, NOTE,
        ]).by_post().reveals(),
    shows(Support, "reveal_mails", "/v1/mails/reveal", reveal::list => RevealMails(Items<reveal::RevealedMail>),
        "Shows the recipients and subjects of up to 100 mails, and logs who asked.",
        [required("ids", Texts(100), "These mails"), NOTE]).by_post().reveals(),
    shows(Viewer, "rates", "/v1/rates", rates::respond => Rates(rates::Rates),
        "Counts the mails that were sent, delivered, bounced and complained about, by family and day.",
        [
            optional("days", Number(1, rates::DAYS_MAX), "The number of days, today included; 7 by default"),
            FAMILY,
        ]),
    shows(Viewer, "dead_letters", "/v1/queues/{queue}/dead-letters", queues::dead_letters => DeadLetters(Paged<queues::DeadMail>),
        "Lists the dead letters, which are mails that are no longer retried, oldest first.",
        [QUEUE, DEAD_CLASS, FAMILY, LIMIT, AFTER]),
    changes(Support, "retry_dead", "/v1/queues/{queue}/retry-dead", retry_dead::respond => RetryDead(retry_dead::RetriedMails),
        "Checks dead letters, or purged or failed mails, again, and gives those that may still be sent a new set of attempts.",
        [
            QUEUE,
            optional("seq", Number(1, i64::MAX), "The one with this number"),
            IDS, DEAD_CLASS, FAMILY, LIMIT,
            optional("scope", Word(&["dead", "purged", "failed"]),
                "Dead letters by default; the other two need an admin, and take an app and times"),
            APP,
            RECORDED_FROM, RECORDED_UNTIL,
            optional("endedFrom", Time, "Purged or failed at or after this time"),
            optional("endedUntil", Time, "Purged or failed at or before this time"),
            optional("after", Number(0, i64::MAX), "The cursor that the previous response returned as next"),
            NOTE,
        ]),
    changes(Support, "try_now", "/v1/queues/{queue}/try-now", try_now::respond => TryNow(Woken),
        "Makes up to 1000 mails that wait for a retry due at once, such as after an outage.",
        [QUEUE, FAMILY, IDS, NOTE]),
    changes(Admin, "purge", "/v1/queues/{queue}/purge", purge::respond => Purge(purge::Purged),
        "Cancels waiting mails or dead letters in bulk; never one that may be in flight or may have been sent.",
        [
            QUEUE,
            choice("scope", &["pending", "dead", "all"], "What waits, dead letters, or both"),
            FAMILY, DEAD_CLASS,
            optional("app", Text, "Only mails of this app, even if its token is removed"),
            RECORDED_FROM, RECORDED_UNTIL,
            optional("limit", Number(1, 1_000), "The maximum number of mails, oldest first; 1000 by default"),
            REQUIRED_NOTE,
        ]),
    shows(Viewer, "explain", "/v1/explain/{id}", explain::respond => Explain(explain::Explained),
        "Tells a mail's state, why it has not been sent, what happens next, and what you can do now.",
        [MAIL_ID]),
    shows(Viewer, "intent", "/v1/intents/{id}", mail_record::respond => Intent(mail_record::MailRecord),
        "Shows a mail's full record: its times, attempts, changes of state and the provider's events.",
        [MAIL_ID]).for_apps(),
    changes(Admin, "cancel", "/v1/intents/{id}/cancel", cancel::respond => Cancel(cancel::Canceled),
        "Cancels one mail, unless it is being sent or has been sent.",
        [MAIL_ID, NOTE]).for_apps(),
    shows(Support, "reveal", "/v1/intents/{id}/reveal", reveal::respond => Reveal(reveal::Revealed),
        "Shows a mail's recipients, and logs who asked.",
        [MAIL_ID, NOTE]).by_post().reveals(),
    shows(Viewer, "timeline", "/v1/intents/{id}/timeline", timeline::respond => Timeline(timeline::Timeline),
        "Tells in plain words what happened to a mail, and what the app was told.",
        [MAIL_ID]),
    shows(Support, "message", "/v1/intents/{id}/message", message::respond => Message(message::ShownMessage),
        "Shows a mail's content, attachments and timeline with its one-time codes hidden, and logs who asked.",
        [MAIL_ID, NOTE]).by_post().reveals(),
    shows(Support, "file", "/v1/intents/{id}/file", file::respond => File(file::MailFile),
        "Downloads one attachment of a mail, and logs who asked.",
        [MAIL_ID, required("position", Number(0, 19), "The attachment's position, as message lists it"), NOTE]).by_post().reveals(),
    changes(Support, "send_again", "/v1/intents/{id}/send-again", send_again::respond => SendAgain(send_again::NewCopy),
        "Sends a finished mail again as a new one, to its recipients or to a corrected address, and says who is left out.",
        [
            MAIL_ID,
            optional("to", Text, "A corrected address; the mail then goes to it alone"),
            optional("recipientHash", Text, "In place of to: the one of its recipients who alone gets it"),
            NOTE,
        ]),
    shows(Viewer, "unknown", "/v1/unknown", unknown::list => Unknown(Paged<unknown::UnknownMail>),
        "Lists the mails whose outcome is unknown: they may or may not have been sent.",
        [LIMIT, AFTER]),
    changes(Admin, "resolve", "/v1/unknown/{id}/resolve", unknown::resolve => Resolve(unknown::Resolved),
        "Resolves an unknown outcome with an operator's verdict.",
        [
            MAIL_ID,
            required("verdict", Word(&["sent", "not_sent", "send_again"]),
                "What a person found out; send_again may make a second mail"),
            optional("messageId", Text, "The provider's id, for the verdict sent"),
            REQUIRED_NOTE,
        ]),
    changes(Support, "look_up", "/v1/unknown/{id}/look-up", unknown::look_up => LookUp(unknown::LookedUp),
        "Asks the provider about a mail; this can prove that it was sent, but never that it was not.",
        [MAIL_ID]).in_steps(),
    shows(Support, "suppressions", "/v1/suppressions", suppressions::list => Suppressions(Paged<suppressions::Suppression>),
        "Lists the suppressed recipients as hashes, the newest first.",
        [optional("all", Flag, "Those that are lifted or over, too"), LIMIT, AFTER]),
    changes(Admin, "suppress", "/v1/suppressions", suppressions::suppress => Suppress(suppressions::Suppression),
        "Stops mail to a recipient.",
        [
            ADDRESS, RECIPIENT,
            optional("family", Text, "Only for this family"),
            optional("reason", Word(&["bounced", "complained", "unsubscribed", "manual"]),
                "Why the recipient must not be written to"),
            optional("until", Time, "When it ends by itself"),
            NOTE,
        ]),
    // A requested family is one that people ask for themselves, such as a password reset.
    changes(Admin, "import_suppressions", "/v1/suppressions/import", suppressions::import => ImportSuppressions(suppressions::ImportedSuppressions),
        "Imports a former provider's suppressions, except those that were lifted here.",
        [
            required("addresses", Texts(suppressions::ADDRESSES_MAX), "The recipients' addresses"),
            required("reason", Word(&["bounced", "complained", "unsubscribed", "manual"]),
                "A complaint spares requested families, and an unsubscription stops only families with an unsubscribe link"),
            optional("family", Text, "Only for this family"),
            optional("importId", Text, "Your name for the import, by which it can be taken back"),
            optional("undo", Flag, "Take back what the import importId did to these addresses, whatever its reason and family"),
            NOTE,
        ]),
    changes(Support, "lift_suppression", "/v1/suppressions/lift", suppressions::lift => LiftSuppression(suppressions::Suppression),
        "Allows mail to a suppressed recipient again.",
        [
            ADDRESS, RECIPIENT,
            optional("family", Text, "The one for this family"),
            optional("createdAt", Time, "The suppression's creation time, so that no newer one is lifted"),
            NOTE,
        ]),
    shows(Support, "recipient", "/v1/suppressions/look-up", suppressions::look_up => Recipient(suppressions::Recipient),
        "Shows what one recipient was sent lately, their refused mails, and their suppressions with the history.",
        [ADDRESS, RECIPIENT]).by_post(),
    // A pledge is a donation promised through a form.
    changes(Admin, "forget", "/v1/recipients/forget", forget::respond => Forget(forget::Forgotten),
        "Removes one person's personal data, and says what it removed.",
        [
            optional("address", Text, "The person's address, or else recipientHash"),
            optional("recipientHash", Text, "The person's hash, while a mail to them is stored"),
            optional("cancelWaiting", Flag, "Mails that wait for this person alone are canceled, and erased too"),
            optional("eraseElsewhere", Flag, "Other people's finished mails that have the address are erased too"),
            optional("keepPledges", Flag, "Their pledges stay, with the forms that they came by"),
            NOTE,
        ]),
    // `parking` and `parked` are the API's names for the quarantine of unreadable input.
    shows(Viewer, "parking", "/v1/parking", quarantine::list => Quarantine(Paged<quarantine::Quarantined>),
        "Lists the input that was quarantined because it could not be read.",
        [choice("state", &["parked", "replayed", "discarded"], "What became of it"), LIMIT, AFTER]),
    shows(Support, "parked", "/v1/parking/{hash}", quarantine::show => Quarantined(quarantine::QuarantinedWithBody),
        "Shows one quarantined input with its body, which may hold personal data.",
        [HASH]).reveals(),
    changes(Admin, "replay_parked", "/v1/parking/{hash}/replay", quarantine::replay => ReplayQuarantined(quarantine::ReplayedInput),
        "Processes one quarantined input again with the version that runs now.",
        [HASH, NOTE]).in_steps(),
    changes(Admin, "discard_parked", "/v1/parking/{hash}/discard", quarantine::discard => DiscardQuarantined(quarantine::Quarantined),
        "Discards one quarantined input for good.",
        [HASH, REQUIRED_NOTE]),
    changes(Admin, "discard_many", "/v1/parking/discard", quarantine::discard_many => DiscardMany(quarantine::Discarded),
        "Discards the oldest quarantined inputs of one source or reason.",
        [
            optional("source", Text, "Where it came from"),
            optional("reason", Text, "Why it could not be read"),
            LIMIT, REQUIRED_NOTE,
        ]),
    shows(Viewer, "pauses", "/v1/pauses", pauses::list => Pauses(Items<pauses::ShownPause>),
        "Lists the current pauses and their reasons.",
        []),
    changes(Admin, "pause", "/v1/pauses", pauses::set => Pause(pauses::PauseSet),
        "Pauses one family, or all sending, until a given time.",
        [
            required("scope", Text, "A family, or * for everything"),
            required("until", Time, "When it ends; at most 90 days from now"),
            required("reason", Word(&[
                "provider_trouble", "maintenance", "wrong_content", "wrong_recipients", "reputation", "manual",
            ]), "Why"),
            NOTE,
        ]),
    changes(Admin, "lift_pause", "/v1/pauses/{scope}/lift", pauses::lift => LiftPause(pauses::PauseLifted),
        "Ends a pause, and releases the mails that waited for it.",
        [required("scope", Text, "A family, or * for the pause of everything"), NOTE]),
    shows(Viewer, "undelivered", "/v1/undelivered", reconciliation::undelivered => Undelivered(Paged<reconciliation::UndeliveredMail>),
        "Lists the mails that the provider accepted and for which it has sent no final event.",
        [
            optional("hours", Number(1, 168), "Accepted at least this many hours ago; 24 by default"),
            LIMIT, AFTER,
        ]),
    shows(Viewer, "undelivered_events", "/v1/webhook/undelivered", webhook::undelivered => UndeliveredEvents(Paged<webhook::UndeliveredEvent>),
        "Lists the events that the app's endpoint has not accepted, oldest first.",
        [LIMIT, AFTER]),
    changes(Admin, "retry_events", "/v1/webhook/retry", webhook::retry => RetryEvents(webhook::RetriedEvents),
        "Sends up to 10000 events again that the app's endpoint has not accepted, and retries them for another day.",
        [optional("event", Text, "The one with this id"), NOTE]),
    shows(Viewer, "reconciliation", "/v1/reconciliation", reconciliation::list => Reconciliation(Items<reconciliation::ReconciledDay>),
        "Shows for each day whether every recorded mail is still stored, and every sent mail has an event.",
        [LIMIT]),
    shows(Viewer, "differences", "/v1/reconciliation/{day}", reconciliation::differences => Differences(reconciliation::Differences),
        "Lists what a day's reconciliation found: missing rows, mails still waiting, mails without events and events without a mail.",
        [DAY, LIMIT]),
    changes(Admin, "accept_missing", "/v1/reconciliation/{day}/accept", reconciliation::accept => AcceptMissing(reconciliation::MissingAccepted),
        "Ends the alarm about missing rows once somebody has found out what became of them.",
        [DAY, REQUIRED_NOTE]),
    shows(Admin, "audit", "/v1/audit", audit::list => Audit(Paged<audit::LogEntry>),
        "Lists what operators have changed, each entry with its link to the one before.",
        [
            choice("first", &["newest", "oldest"], "Where the list begins"),
            choice("which", &["all", "changes"], "With changes, searches and views of personal data are left out"),
            LIMIT, AFTER,
        ]),
    shows(Admin, "tokens", "/v1/tokens", tokens::list => Tokens(tokens::Tokens),
        "Lists the tokens of apps and operators by name and hash, with their rules.",
        []),
    shows(Viewer, "replays", "/v1/replays", replays::list => Replays(Items<replays::ListedReplay>),
        "Lists the latest replays of backlogs, with their results.",
        []),
    shows(Viewer, "replay", "/v1/replays/{batch}", replays::show => Replay(replays::ReplaySummary),
        "Shows the result of one replay of a backlog; it sends nothing.",
        [required("batch", Text, "The name that the replay was given")]),
}
