//! Tests that what releases since 0.10.0 store about bounces and late mails goes on counting after an upgrade: blames,
//! blocks, copies and alarms. `arrival.ts` makes these stages.

use serde_json::{Value as Json, json};

use crate::program::Program;
use crate::{HOUR, list, open_unchanged, records, text};

fn records_with_bounces() -> impl Iterator<Item = Json> {
    records().filter(|record| !record["mails"]["copy_of_bounced"].is_null())
}

/// Submits a new mail to a stage's recipient, and returns its id.
async fn submit(program: &Program, stage: &str, round: usize) -> String {
    let intent = json!({
        "family": "notice",
        "idempotencyKey": format!("{stage}-{round}"),
        "to": format!("{}@example.com", stage.replace('_', "-")),
        "content": { "subject": "Hello", "text": "Good news." },
    });
    let request = json!({ "path": "/v1/intents", "body": { "intents": [intent] } });
    text(&program.request(&request).await.1["intents"][0]["id"]).to_owned()
}

#[tokio::test]
async fn a_weeks_block_ends_and_a_block_for_good_stays() {
    // Columns: the stage, and what becomes of a mail to its recipient after half a day and a week later.
    let expected = [
        ("bounced_no_address", ["suppressed", "suppressed"]),
        ("full_twice", ["suppressed", "suppressed"]),
        ("bounced_full", ["suppressed", "sent"]),
        ("bounced_unclear", ["suppressed", "sent"]),
        ("full_once", ["sent", "sent"]),
        ("bounced_authentication", ["sent", "sent"]),
        ("bounced_listed", ["sent", "sent"]),
    ];
    for record in records_with_bounces() {
        let program = open_unchanged(&record).await;
        for (round, wait) in [12 * HOUR, 7 * 24 * HOUR].into_iter().enumerate() {
            program.run_for(wait, wait / 3).await;
            let mut ids = Vec::new();
            for (stage, _) in expected {
                ids.push(submit(&program, stage, round).await);
            }
            program.run_for(2 * HOUR, HOUR).await;
            for ((stage, states), id) in expected.iter().zip(ids) {
                let mail = program.get(&format!("/v1/intents/{id}")).await;
                assert_eq!(mail["status"], states[round], "{stage}, round {round}");
            }
        }
    }
}

#[tokio::test]
async fn only_bounces_for_the_set_up_without_a_copy_are_sent_again() {
    for record in records_with_bounces() {
        let program = open_unchanged(&record).await;
        let bounced = json!({ "scope": "bounced" });
        let (_, response) = program.operation("/v1/queues/main/retry-dead", &bounced).await;
        let why = |stage: &str| {
            let mut items = list(&response["items"]).iter();
            let found = items.find(|item| item["id"] == record["mails"][stage]["id"]);
            found.map(|item| text(&item["why"]))
        };
        for (stage, expected) in [
            ("bounced_authentication", Some("sent_again")),
            ("bounced_reputation", Some("sent_again")),
            ("bounced_content", Some("sent_again")),
            ("bounced_then_copied", Some("already_sent_again")),
            ("bounced_no_address", None),
            ("bounced_full", None),
        ] {
            assert_eq!(why(stage), expected, "{stage}: {response}");
        }
    }
}

#[tokio::test]
async fn the_alarms_of_mails_that_do_not_arrive_go_on() {
    for record in records_with_bounces() {
        let program = open_unchanged(&record).await;
        program.run_for(3 * HOUR, HOUR).await;
        let alarms = program.get("/v1/alarms").await;
        for code in ["mails_bounced", "mails_deferred", "results_missing", "hand_over_late"] {
            let since = |alarms: &Json| {
                let found = list(&alarms["items"]).iter().find(|alarm| alarm["alarm"] == code);
                found.unwrap_or_else(|| panic!("no {code} in {alarms}"))["since"].clone()
            };
            assert_eq!(since(&alarms), since(&record["lists"]["/v1/alarms"]), "{code}");
        }
    }
}
