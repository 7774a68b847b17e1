//! Tests that a stored note about a late cancellation, and the apps' stored sweeps, go on counting after an upgrade.
//! `notes.ts` makes these stages.

use serde_json::{Value as Json, json};

use crate::{list, open_unchanged, records, text};

fn records_with_notes() -> impl Iterator<Item = Json> {
    records().filter(|record| !record["mails"]["bounced_then_canceled"].is_null())
}

#[tokio::test]
async fn a_bounced_mail_that_was_canceled_too_late_is_not_sent_again() {
    for record in records_with_notes() {
        let program = open_unchanged(&record).await;
        let bounced = json!({ "scope": "bounced" });
        let (_, response) = program.operation("/v1/queues/main/retry-dead", &bounced).await;
        let id = &record["mails"]["bounced_then_canceled"]["id"];
        let item = list(&response["items"]).iter().find(|item| item["id"] == *id);
        assert_eq!(item.map(|item| text(&item["why"])), Some("called_off"), "{response}");
    }
}

#[tokio::test]
async fn the_sweeps_of_apps_are_still_watched() {
    for record in records_with_notes() {
        let program = open_unchanged(&record).await;
        let health = program.get("/health").await;
        let sweeps = list(&health["sweeps"]).iter();
        let sweeps = sweeps.map(|sweep| json!([sweep["app"], sweep["sweptAt"].is_string(), sweep["isOverdue"]]));
        assert_eq!(
            Json::from_iter(sweeps),
            json!([["blog", false, true], ["store", true, false]])
        );
    }
}
