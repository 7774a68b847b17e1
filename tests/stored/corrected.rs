//! The releases told a wrong state for an id whose mail was sent again. This puts the right one into their records.

use serde_json::Value as Json;

/// The stages whose id has the state of a mail that was sent in its place, each with the stage of that mail.
pub const IN_ITS_PLACE: [(&str, &str); 8] = [
    ("unknown_then_sent_again", "sent_again"),
    ("dead_recipient_copied", "copy_of_dead"),
    ("dead_recipient_chain", "copy_of_copy"),
    ("copy_dead", "copy_of_copy"),
    ("copy_failed", "copy_of_copy"),
    ("resend_unknown", "resend_of_resend"),
    ("chain", "resend_of_resend"),
    ("dead_recipient_to_waiting", "copy_waiting"),
];
const STATE: &str = "status cause deadLetterClass delivery deliveryAt deliveryDetail nextAttemptAt provider \
    providerMessageId lastError updatedAt settledAt";

pub fn correct(record: &mut Json) {
    for (first, later) in IN_ITS_PLACE {
        let (id, told) = (
            record["mails"][first]["id"].clone(),
            record["mails"][later]["answer"].clone(),
        );
        if id.is_null() {
            continue;
        }
        let mail = &mut record["mails"][first];
        mail["wasReplaced"] = (mail["answer"]["cause"] == "replaced_by_copy").into();
        for name in STATE.split(' ').filter(|name| told.get(name).is_some()) {
            mail["answer"][name] = told[name].clone();
        }
        let lists = record["lists"].as_object_mut().expect("lists").values_mut();
        let polled = lists
            .filter_map(|list| list.get_mut("intents")?.as_array_mut())
            .flatten();
        for mail in polled.filter(|mail| mail["id"] == id) {
            for name in ["status", "cause", "updatedAt"] {
                mail[name] = told[name].clone();
            }
        }
        let feed = record
            .pointer_mut("/feeds/producer")
            .and_then(Json::as_object_mut)
            .into_iter()
            .flatten();
        for (_, event) in feed.filter(|(_, event)| event["data"]["email_id"] == told["id"]) {
            event["data"]["email_id"] = id.clone();
        }
    }
    // The ends of these resends left their ids unknown.
    for stage in ["resend_unknown", "resend_failed"] {
        if let Json::String(id) = record["mails"][stage]["id"].clone() {
            let feed = record["feeds"]["producer"].as_object_mut().expect("a feed");
            feed.retain(|event, _| !event.contains(&id));
        }
    }
}
