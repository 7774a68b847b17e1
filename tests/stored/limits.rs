//! Tests that the counters behind `max_per_recipient` and `per_day` survive an upgrade. It opens the recorded database
//! of each release since 0.5.0, in which both limits were reached, and submits one more mail.

use crate::{HOUR, open_unchanged, records, text};

#[tokio::test]
async fn a_limit_that_was_reached_still_holds() {
    for record in records().filter(|record| !record["limits"].is_null()) {
        let mut program = open_unchanged(&record).await;
        // The limit for each recipient is not among the recorded settings, so apply it separately.
        program.set_families(&record["urgent"], &record["limits"]);
        // After three hours the recorded pauses of all mail have ended, but the daily counters still apply.
        program.run_for(3 * HOUR, 3 * HOUR).await;
        // Each pair names a recorded mail that a limit stopped, and the cause. A new mail like it must be stopped too.
        for (stage, cause) in [("over_limit", "recipient_limit"), ("capped_intent", "app_limit")] {
            let mail = &record["mails"][stage];
            let stored = program.get(&format!("/v1/intents/{}", text(&mail["id"]))).await;
            assert_eq!(stored["cause"], cause, "{stage}");
            let mut request = mail["request"].clone();
            request["body"]["intents"][0]["idempotencyKey"] = "one more".into();
            let (_, response) = program.request(&request).await;
            assert_eq!(response["intents"][0]["cause"], cause, "{stage}: {response}");
        }
    }
}
