//! Tests that the lists and a mail's page agree on the blame for a refusal, also if a migration has judged it.

use sealpost_testkit::{TestWorld, config_with, list_items, notice_to, operator_post};
use serde_json::json;

use crate::migrations::run_part_again;
use crate::smtp::SETTINGS;
use crate::stalls::attempt;

/// Drops the stored blames, and has the migration that added them judge the replies.
async fn migrate_blames(world: &TestWorld) {
    for table in ["outbox", "attempts", "receipts"] {
        world
            .sql(format!("UPDATE {table} SET fault = NULL").leak(), vec![])
            .await;
    }
    run_part_again(
        world,
        33,
        "CREATE VIEW outbox_former_blames",
        "UPDATE outbox_refused_mails",
    )
    .await;
}

#[tokio::test]
async fn a_refused_mail_has_the_same_list_and_explanation_if_it_was_stored_without_a_blame() {
    for (reply, list, explanation) in [
        (("Recipient", 550, "5.1.1 User unknown"), "address", "does not exist"),
        (("Recipient", 452, "4.2.2 Mailbox full"), "address", "is full"),
        (("Recipient", 450, "4.2.0 Greylisted"), "address", ""),
        (("Recipient", 550, "Unrouteable address"), "address", ""),
        (("End", 554, "5.7.1 Message rejected as spam"), "set_up", "content"),
        (("End", 554, "Transaction failed: Illegal header"), "set_up", "content"),
    ] {
        let world = TestWorld::with(config_with(SETTINGS)).await;
        let (step, code, text) = reply;
        let said = json!({ "code": code, "text": text });
        let refused = Vec::from_iter((step == "Recipient").then(|| json!(["ada@example.com", said])));
        let report = json!({ "id": "m", "step": step, "reply": said, "refused": refused });
        world.mailer.script_response(code, &report);
        let id = attempt(&world, notice_to("k", "ada@example.com")).await;
        for is_migrated in [false, true] {
            let listed = list_items(&world, &format!("/v1/mails?which=unreached&fault={list}")).await;
            assert_eq!(listed.len(), 1, "{reply:?} {is_migrated}");
            let page = operator_post(&world, &format!("/v1/intents/{id}/message"), &json!({})).await;
            let report = &page.body["reports"][0];
            assert_eq!(report["fault"] == "address", list == "address", "{reply:?} {report}");
            // The migration knows a policy only by its status.
            let explanation = if is_migrated && text.contains("Illegal") {
                ""
            } else {
                explanation
            };
            let shown = report["explanation"].as_str().unwrap_or_default();
            assert!(
                shown.contains(explanation) && shown.is_empty() == explanation.is_empty(),
                "{reply:?} {is_migrated} {report}"
            );
            migrate_blames(&world).await;
        }
    }
}
