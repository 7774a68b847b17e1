//! Tests that the commands in the Worker's advice reach the Sealpost that gives it.

use sealpost_testkit::{TestWorld, config_with, notice_with_key, ok, operator_post};
use serde_json::json;

#[tokio::test]
async fn a_refusal_and_an_undo_name_the_environment() {
    for (setting, flag) in [
        (("DEPLOY_TARGET", "--env staging"), "--env staging"),
        (("ENVIRONMENT", "local"), "--env local"),
    ] {
        let world = TestWorld::with(config_with(&[setting])).await;
        let refused = operator_post(
            &world,
            "/v1/suppressions/lift",
            &json!({ "address": "ada@example.com" }),
        )
        .await;
        let detail = refused.body["detail"].as_str().unwrap();
        assert!(
            detail.contains(&format!("`npx sealpost explain ADDRESS {flag}`")),
            "{detail}"
        );

        world.record_one(notice_with_key("ada")).await;
        let arguments = json!({ "family": "notice", "note": "wrong content" });
        let purged = ok(operator_post(&world, "/v1/queues/main/purge", &arguments).await);
        assert!(purged["undo"].as_str().unwrap().ends_with(flag), "{purged}");
    }
}
