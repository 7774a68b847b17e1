//! Adjusts the recorded responses of earlier releases before the upgrade tests compare against them: `correct` removes
//! a known bug, and `reworded` updates the texts of alarms.
//!
//! When an operator sends a mail again, the original id should report the state of the replacement. Earlier releases
//! reported a wrong state. Mails are identified by *stage*, their name in the recording.

use serde_json::Value as Json;

/// Pairs of stages: an original mail, and the replacement whose state its id reports.
pub const REPLACEMENTS: [(&str, &str); 8] = [
    ("unknown_then_sent_again", "sent_again"),
    ("dead_recipient_copied", "copy_of_dead"),
    ("dead_recipient_chain", "copy_of_copy"),
    ("copy_dead", "copy_of_copy"),
    ("copy_failed", "copy_of_copy"),
    ("resend_unknown", "resend_of_resend"),
    ("chain", "resend_of_resend"),
    ("dead_recipient_to_waiting", "copy_waiting"),
];
/// The response fields that are taken from the replacement.
const STATE_FIELDS: &str = "status cause deadLetterClass delivery deliveryAt deliveryDetail nextAttemptAt provider \
    providerMessageId lastError updatedAt settledAt";

/// Corrects each original's status response (`answer`), its entries in lists, and the ids in the event feed.
pub fn correct(record: &mut Json) {
    for (original, replacement) in REPLACEMENTS {
        let (id, replacement_response) = (
            record["mails"][original]["id"].clone(),
            record["mails"][replacement]["answer"].clone(),
        );
        // This release's recording lacks the stage.
        if id.is_null() {
            continue;
        }
        let mail = &mut record["mails"][original];
        // Note the original's own outcome before it is overwritten. The test of final states needs it.
        mail["wasReplaced"] = (mail["answer"]["cause"] == "replaced_by_copy").into();
        for name in STATE_FIELDS
            .split(' ')
            .filter(|name| replacement_response.get(name).is_some())
        {
            mail["answer"][name] = replacement_response[name].clone();
        }
        let lists = record["lists"].as_object_mut().expect("lists").values_mut();
        let polled = lists
            .filter_map(|list| list.get_mut("intents")?.as_array_mut())
            .flatten();
        for mail in polled.filter(|mail| mail["id"] == id) {
            for name in ["status", "cause", "updatedAt"] {
                mail[name] = replacement_response[name].clone();
            }
        }
        // `producer` is the default app. Its events about the replacement get the original's id.
        let feed = record
            .pointer_mut("/feeds/producer")
            .and_then(Json::as_object_mut)
            .into_iter()
            .flatten();
        for (_, event) in feed.filter(|(_, event)| event["data"]["email_id"] == replacement_response["id"]) {
            event["data"]["email_id"] = id.clone();
        }
    }
    // These two resends left the original id `unknown`, so the current version has no events for them in the feed.
    for stage in ["resend_unknown", "resend_failed"] {
        if let Json::String(id) = record["mails"][stage]["id"].clone() {
            let feed = record["feeds"]["producer"].as_object_mut().expect("a feed");
            feed.retain(|event, _| !event.contains(&id));
        }
    }
}

/// Pieces of alarm texts as earlier releases worded them, each with its current wording.
const REWORDED: &[(&str, &str)] = &[
    (
        "At the limit its mails wait, urgent ones too.",
        "Its bulk mails wait from now on, and at the limit urgent ones do too.",
    ),
    ("the room of the next days", "the quota of the next days"),
    ("in the parking,", "in the quarantine (sealpost parked),"),
    ("what to mend", "what to fix"),
    ("For the provider's answer", "For the provider's response"),
    (
        "Mails have been owed for more than ten minutes. Explain says of one why: the relay, the queue, its consumer or the provider.",
        "Mails have been due for more than ten minutes. Run sealpost explain on one to see why: relay, queue, consumer or provider.",
    ),
    (
        "Input arrived that nobody understood.",
        "Sealpost could not read some input.",
    ),
    (
        "Explain says of each why, and whether to retry it or to cancel it.",
        "Run sealpost explain on each to see whether to retry or cancel it.",
    ),
    (
        "The provider took these mails within the last day, and then did not send them: a quota, a domain, a key. Its events say why.",
        "The provider accepted these mails within the last day, but did not send them. Its events give the reason, such as a quota.",
    ),
];

/// Returns a recorded text in its current wording.
pub fn reworded(text: &str) -> String {
    REWORDED
        .iter()
        .fold(text.to_owned(), |text, (old, new)| text.replace(old, new))
}
