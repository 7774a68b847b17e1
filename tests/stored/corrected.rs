//! Adjusts the recorded responses of earlier releases before the upgrade tests compare against them: `correct` removes
//! known bugs, and `names_the_same` compares the texts of alarms.
//!
//! One bug concerns mails that an operator sent again. If mail A could not go out and its replacement B was sent, a
//! request for A's id must report `sent`, because the app knows only that id. Earlier releases reported a wrong state,
//! so B's recorded state is copied over A's.
//!
//! A record lists its mails by *stage*, a descriptive name. Each has its `id` and its status response (`answer`).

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
    // A mail on hold has no next attempt. Releases up to 0.6.0 showed when they would read the setting again.
    for mail in record["mails"].as_object_mut().expect("mails").values_mut() {
        if mail["answer"]["cause"] == "held" {
            mail["answer"]["nextAttemptAt"] = Json::Null;
        }
    }
    // From 0.6.0 on, a release reports the replacement's state itself, and names that mail in `stateOf`.
    if record["mails"]["unknown_then_sent_again"]["answer"]["stateOf"].is_string() {
        return;
    }
    for (original, replacement) in REPLACEMENTS {
        let id = record["mails"][original]["id"].clone();
        // This release's recording lacks the stage.
        if id.is_null() {
            continue;
        }
        let replacement = record["mails"][replacement]["answer"].clone();
        correct_status_response(&mut record["mails"][original], &replacement);
        correct_lists(&mut record["lists"], &id, &replacement);
        // `producer` is the default app. Its events about the replacement get the original's id.
        if let Some(Json::Object(feed)) = record.pointer_mut("/feeds/producer") {
            for event in feed.values_mut() {
                if event["data"]["email_id"] == replacement["id"] {
                    event["data"]["email_id"] = id.clone();
                }
            }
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

fn correct_status_response(original: &mut Json, replacement: &Json) {
    for name in STATE_FIELDS.split(' ') {
        if let Some(value) = replacement.get(name) {
            original["answer"][name] = value.clone();
        }
    }
}

/// Corrects the original's entry in each recorded response that lists mails (`intents`).
fn correct_lists(lists: &mut Json, original_id: &Json, replacement: &Json) {
    for response in lists.as_object_mut().expect("lists").values_mut() {
        let Some(Json::Array(mails)) = response.get_mut("intents") else {
            continue;
        };
        for mail in mails.iter_mut().filter(|mail| mail["id"] == *original_id) {
            for name in ["status", "cause", "updatedAt"] {
                mail[name] = replacement[name].clone();
            }
        }
    }
}

/// Whether an alarm's text names each family or app that the recorded one did. Its other words are not promised.
pub fn names_the_same(recorded: &str, current: &str) -> bool {
    let names = recorded.split_once("This concerns: ").map_or("", |(_, names)| names);
    let names = names.split('.').next().unwrap_or_default().split(", ");
    !current.is_empty()
        && names
            .filter_map(|name| name.split(' ').next())
            .all(|name| current.contains(name))
}
