//! Upgrade tests for the data that releases since commit 1770e08 store per app: keys, visible mails, events and files.
//!
//! Each test opens a release's database, and compares the result with the *record* of that release's requests and
//! responses. A *stage* names one mail in the record, and a *fault* describes a difference.

use serde_json::{Value as Json, json};

use crate::program::{Mail, Program, sha256};
use crate::{HOUR, compare, list, members, members_if_any, open, open_unchanged, records, repeat_all, text};

/// Data losses that a careless migration could cause, each with the start of the fault that must be reported.
pub const LOSSES: &[(&str, &str)] = &[
    ("UPDATE outbox SET app = NULL WHERE app = 'shop'", "shop_intent/app"),
    ("UPDATE outbox SET via_emails = 0", "bare: /emails?limit=100/data"),
    ("UPDATE outbox SET left_out = NULL", "several/recipientsLeftOut"),
    ("UPDATE outbox SET copy_of = NULL", "copy/resendOf"),
    ("UPDATE receipts SET details = NULL", "producer: evt_"),
    ("DELETE FROM outbox_deliveries", "/v1/webhook/undelivered"),
    ("DELETE FROM outbox_rates", "/v1/rates"),
];

/// Whether the record has `views`: the responses that each app got with its own token.
pub fn has_apps(record: &Json) -> bool {
    !record["views"].is_null()
}

fn records_with_apps() -> impl Iterator<Item = Json> {
    records().filter(has_apps)
}

/// All events that an app finds in the feed, by their ids.
async fn feed(program: &Program, token: &str) -> Json {
    let (mut events, mut path) = (json!({}), "/v1/events".to_owned());
    loop {
        let page = program.get_as(token, &path).await;
        for event in list(&page["items"]) {
            events[text(&event["id"])] = event.clone();
        }
        if page["hasMore"] == false {
            return events;
        }
        path = format!("/v1/events?after={}", text(&page["next"]));
    }
}

/// Returns every difference between the responses and events that each app gets, and the recorded ones.
pub async fn faults(program: &Program, record: &Json) -> Vec<String> {
    let mut faults = Vec::new();
    for (token, view) in members_if_any(&record["views"]) {
        for (path, recorded) in members(view) {
            let current = program.get_as(token, path).await;
            compare(&format!("{token}: {path}"), recorded, &current, &mut faults);
        }
    }
    for (token, recorded) in members_if_any(&record["feeds"]) {
        let current = feed(program, token).await;
        for (id, event) in members(recorded) {
            compare(&format!("{token}: {id}"), event, &current[id], &mut faults);
        }
        let new = members(&current).keys().filter(|id| recorded[id].is_null());
        faults.extend(new.map(|id| format!("{token}: {id} was not in its feed")));
    }
    faults
}

/// Checks the recipients and files with which the provider received two mails that were waiting at the upgrade.
pub fn faults_at_provider(at_provider: &[Mail], record: &Json) -> Vec<String> {
    let mail = |stage: &str| {
        let id = text(&record["mails"][stage]["id"]);
        at_provider.iter().find(|sent| sent.message_id.contains(id))
    };
    let large = members(&record["files"]).values().next().expect("a file in the store");
    let expected = json!({
        "waiting_for_several": [
            "waiting-for-several@example.com",
            "waiting-for-several-cc@example.com,waiting-for-several-bcc@example.com",
        ],
        // These are the contents of the mail's two attachments.
        "large_file": [sha256(text(large)), sha256("no picture")],
    });
    let found = json!({
        "waiting_for_several": mail("waiting_for_several").map(|sent| [sent.to.clone(), sent.copies.join(",")]),
        "large_file": mail("large_file").map(|sent| &sent.file_hashes),
    });
    let mut faults = Vec::new();
    compare("at the provider", &expected, &found, &mut faults);
    faults
}

/// Submits a new revision of two renewal notices for each app. The revision of the sent notice must reuse its secret
/// link, and the revision of the waiting notice must cancel it.
async fn correct_renewals(program: &Program, record: &Json) -> Vec<String> {
    let mut faults = Vec::new();
    // `bare` is the app whose token has no name.
    for app in ["bare", "shop", "blog"] {
        let own_link = Json::from("https://www.example.org/cancel/corrected");
        for (name, link, secret, status) in [
            ("renewal", Json::Null, "reused", "sent"),
            ("renewal_waiting", own_link, "stored", "canceled"),
        ] {
            let stage = format!("{app}_{name}");
            let mail = &record["mails"][&stage];
            let mut request = mail["request"].clone();
            request["body"]["notices"][0]["revision"] = 1.into();
            request["body"]["notices"][0]["cancelUrl"] = link;
            let (_, response) = program.request(&request).await;
            let original = program.get(&format!("/v1/explain/{}", text(&mail["id"]))).await;
            let found = json!({ "secret": response["notices"][0]["secret"], "status": original["status"] });
            compare(
                &stage,
                &json!({ "secret": secret, "status": status }),
                &found,
                &mut faults,
            );
        }
    }
    faults
}

#[tokio::test]
async fn a_correction_finds_the_notice_that_was_stored() {
    for record in records_with_apps() {
        let faults = correct_renewals(&open_unchanged(&record).await, &record).await;
        assert_eq!(faults, Vec::<String>::new());
    }
}

#[tokio::test]
async fn a_repeated_send_again_returns_the_same_copy() {
    for record in records_with_apps() {
        let (program, mails) = (open_unchanged(&record).await, &record["mails"]);
        let to_another = json!({ "to": "copy@example.com", "orderId": "copy-of-a-sent-mail" });
        let to_the_same = json!({ "orderId": "copy-of-a-dead-letter" });
        // Columns: the original's stage, the request that the release received, and the stage of the copy that it made.
        for (original, operation, copy) in [
            ("shop_intent", to_another, "copy"),
            ("dead_recipient_copied", to_the_same, "copy_of_dead"),
        ] {
            let path = format!("/v1/intents/{}/send-again", text(&mails[original]["id"]));
            let (status, response) = program.operation(&path, &operation).await;
            assert_eq!(
                (status, &response["id"]),
                (200, &mails[copy]["id"]),
                "{copy}: {response}"
            );
        }
    }
}

#[tokio::test]
async fn every_event_that_no_endpoint_has_accepted_is_posted() {
    for record in records_with_apps() {
        let program = open_unchanged(&record).await;
        program.run_for(HOUR, HOUR).await;
        let posted = program.post_events().await;
        let events = members(&record["feeds"]).values().flat_map(|feed| members(feed).keys());
        let undelivered: Vec<&String> = events
            .filter(|id| !list(&record["posted"]).contains(&json!(id)))
            .collect();
        // Make sure that there is something to check: at least one event, and as many as the release listed as
        // undelivered.
        assert!(
            undelivered.len()
                >= list(&record["lists"]["/v1/webhook/undelivered?limit=100"]["items"])
                    .len()
                    .max(1)
        );
        let lost = undelivered
            .iter()
            .filter(|id| posted.iter().all(|event| event["id"] != ***id));
        assert_eq!(lost.count(), 0, "{undelivered:#?}");
    }
}

/// Opens a record after a deployment that names every token, isolates the apps, drops the rule about senders and
/// changes the provider. The app `producer` is unchanged, because an app with `mails=own` cannot use the flow that
/// decides applications.
async fn open_with_other_settings(record: &Json) -> Program {
    let apps = ["bare", "shop", "blog", "club", "store", "capped"];
    let tokens = apps.map(|app| format!("{app}:{}", sha256(app))).join(",");
    let tokens = format!("{},{tokens}", sha256("producer"));
    let rules = apps.map(|app| format!("{app}: mails=own")).join("; ");
    let settings = [
        ("PRODUCER_TOKENS", tokens.as_str()),
        ("PRODUCER_RULES", rules.as_str()),
        ("PROVIDER", "cloudflare"),
    ];
    open(record, "", &settings).await
}

#[tokio::test]
async fn after_a_change_of_settings_a_repeated_request_finds_the_same_mail() {
    for record in records_with_apps() {
        let program = open_with_other_settings(&record).await;
        let mut faults = repeat_all(&program, &record).await;
        // These two stages are the second and third mail of a batch whose first mail the release refused for its
        // sender. The new settings allow that sender, so repeating the batch may add one mail. Drop the general check's
        // faults for the two, and check instead that each still exists only once.
        for stage in ["after_refused", "last_after_refused"] {
            faults.retain(|fault| !fault.starts_with(stage));
            let (mail, address) = (
                &record["mails"][stage],
                format!("{}@example.com", stage.replace('_', "-")),
            );
            let (_, response) = program.request(&mail["request"]).await;
            let (_, found) = program.operation("/v1/mails/search", &json!({ "q": address })).await;
            if list(&found["items"]).len() != 1 || !response.to_string().contains(text(&mail["id"])) {
                faults.push(format!("{stage}: the same request makes another mail: {response}"));
            }
        }
        faults.extend(correct_renewals(&program, &record).await);
        assert_eq!(faults, Vec::<String>::new());
    }
}

#[tokio::test]
async fn a_dead_letter_that_was_sent_again_is_not_retried() {
    for record in records_with_apps() {
        let program = open_unchanged(&record).await;
        let dead = json!({ "ids": [record["mails"]["dead_recipient_copied"]["id"]] });
        let (_, response) = program.operation("/v1/queues/main/retry-dead", &dead).await;
        assert_ne!(response["items"][0]["result"], "retried");
        assert_eq!(response["items"][0]["id"], dead["ids"][0], "{response}");
    }
}

#[tokio::test]
async fn stored_events_contain_no_secret_and_no_omitted_recipient() {
    for record in records_with_apps() {
        let events = feed(&open_unchanged(&record).await, "producer").await;
        assert!(!events.to_string().contains("/cancel/shop_renewal"));
        let id = &record["mails"]["several"]["id"];
        let sent = members(&events).values().find(|event| event["data"]["email_id"] == *id);
        assert_eq!(sent.expect("its event")["data"]["to"], json!(["several@example.com"]));
    }
}
