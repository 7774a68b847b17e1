//! What the releases from f319be2 on have counted for their limits.

use crate::{HOUR, open_whole, records, text};

#[tokio::test]
async fn a_limit_that_was_reached_still_holds() {
    for record in records().filter(|record| !record["limits"].is_null()) {
        let mut program = open_whole(&record).await;
        program.limit(&record["limits"]);
        // The pauses of everything are over, and the day is not.
        program.run_for(3 * HOUR, 3 * HOUR).await;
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
