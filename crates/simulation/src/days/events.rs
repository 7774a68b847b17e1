//! Resend's webhook in an ordinary week: what it reports about each accepted mail, and when.

use std::rc::Rc;

use sealpost::http::Request;
use sealpost::ports::Clock as _;
use sealpost_provider_model::webhook::sign;
use serde_json::{Map, Value as Json, json};

use super::address::{Address, GREYLISTED_MS};
use super::day::{HOUR_MS, SECOND_MS};
use super::outbox::Outbox;

pub const SECRET: &str = "whsec_c2lnbnMgdGhlIHdlZWsncyBldmVudHM=";

const RESULT_AFTER_MS: i64 = 3 * SECOND_MS;
/// Resend sends through SES, which tries a mail for this long.
const GIVEN_UP_AFTER_MS: i64 = 14 * HOUR_MS;
/// The events of one mail in so many come twice.
const MAILS_PER_REPETITION: usize = 100;
/// Resend's first retry of a webhook.
const REPEATED_AFTER_MS: i64 = 5 * SECOND_MS;

/// Each event's time after the acceptance, its type, and its `bounce`.
fn events_of(address: Address) -> Vec<(i64, &'static str, Option<Json>)> {
    let bounced = |after_ms, kind: &str, subtype: &str, reply: &str| {
        let bounce = json!({
            "type": kind, "subType": subtype, "diagnosticCode": [format!("smtp; {reply}")],
            "message": "The recipient's email provider sent a bounce message.",
        });
        (after_ms, "email.bounced", Some(bounce))
    };
    let given_up = |subtype, reply: &str| {
        let reply = format!("554 4.4.7 Message expired: unable to deliver in 840 minutes.<{reply}>");
        bounced(GIVEN_UP_AFTER_MS, "Transient", subtype, &reply)
    };
    let delayed = (RESULT_AFTER_MS, "email.delivery_delayed", None);
    match address {
        Address::Good => vec![(RESULT_AFTER_MS, "email.delivered", None)],
        Address::Invalid => unreachable!("no provider accepts it"),
        Address::NoDomain => vec![bounced(
            RESULT_AFTER_MS,
            "Transient",
            "General",
            "550 5.4.4 Invalid domain",
        )],
        Address::DeadDomain => vec![delayed, given_up("General", "421 4.4.0 Unable to lookup DNS")],
        Address::NoUser => vec![bounced(
            RESULT_AFTER_MS,
            "Permanent",
            "General",
            "550-5.1.1 The email account that you tried to reach does not exist.",
        )],
        Address::Full => vec![
            delayed,
            given_up(
                "MailboxFull",
                "452-4.2.2 The recipient's inbox is out of storage space.",
            ),
        ],
        // A sender does not come back the moment that it may.
        Address::Greylisted => vec![delayed, (3 * GREYLISTED_MS, "email.delivered", None)],
    }
}

/// Schedules the events of a mail that Resend has just accepted. `sent` is what it was given.
pub fn schedule(outbox: &Rc<Outbox>, number: usize, sent: &Json) {
    let text = |value: &Json| value.as_str().expect("a text").to_owned();
    let tags = sent["tags"].as_array().into_iter().flatten();
    let data = json!({
        "email_id": format!("resend-{number}"), "created_at": outbox.clock.now().to_string(),
        "from": sent["from"], "to": [outbox.day.address_of(number)], "subject": sent["subject"],
        "tags": Map::from_iter(tags.map(|tag| (text(&tag["name"]), tag["value"].clone()))),
    });
    for (after_ms, kind, bounce) in events_of(outbox.day.mails[number].address) {
        let mut data = data.clone();
        if let Some(bounce) = bounce {
            data["bounce"] = bounce;
        }
        outbox.spawn_at(outbox.clock.kernel.now() + after_ms, async move |outbox| {
            let id = format!("msg_{number}_{after_ms}");
            let body = json!({ "type": kind, "created_at": outbox.clock.now().to_string(), "data": data }).to_string();
            post(&outbox, &id, &body).await;
            if number.is_multiple_of(MAILS_PER_REPETITION) {
                outbox.clock.kernel.sleep(REPEATED_AFTER_MS).await;
                post(&outbox, &id, &body).await;
            }
        });
    }
}

async fn post(outbox: &Rc<Outbox>, id: &str, body: &str) {
    let now_s = outbox.clock.now().get() / SECOND_MS;
    let signature = sign(SECRET, id, now_s, body).expect("a good secret and id");
    let request = Request {
        method: "POST",
        path: "/v1/receipts/resend",
        content_type: Some("application/json"),
        headers: &[
            ("svix-id", id),
            ("svix-timestamp", &now_s.to_string()),
            ("svix-signature", &signature),
        ],
        body: Some(body.as_bytes()),
        ..Request::default()
    };
    let (status, response) = outbox.handle(&request).await;
    outbox.clock.note(|| format!("event {id}: {response}"));
    assert_eq!(status, 200, "the webhook refused an event: {response}");
}
