//! Tests whose an app's outbox is by its mark, and that an app which is shut out is posted.

use sealpost::config::Config;
use sealpost::http::Response;
use sealpost::ports::World as _;
use sealpost_testkit::{HOUR, MINUTE, TestWorld, config_with, ok, status_and_code, tokens_of};
use serde_json::json;

use crate::silence::{ALARM_URL, assert_says, mail, posts_within};

const NO_MARK: &str = "none";
const SHUT_OUT: &[&str] = &["cannot hand over any email", "the app blog", "table_taken"];
const OVER: &[&str] = &["sweep_stopped is over"];
const BOTH_ISOLATED: (&str, &str) = ("PRODUCER_RULES", "shop: mails=own; blog: mails=own");

/// A production with the apps `shop` and `blog`, unless these settings say otherwise.
fn production_with(changes: &[(&str, &str)]) -> Config {
    let tokens = tokens_of(&["shop", "blog"]);
    let usual = [ALARM_URL, ("ENVIRONMENT", "production"), ("PRODUCER_TOKENS", &tokens)];
    config_with(&[changes, &usual].concat())
}

async fn hand_over(world: &TestWorld, token: &str, mark: &str) -> Response {
    let row = json!({ "committedAt": world.now().get(), "intent": mail(0, &json!({})).to_string() });
    let (token, body) = (format!("Bearer {token}"), json!({ "rows": [row] }));
    let headers = [("sealpost-mark", mark)];
    world.call("POST", "/v1/outbox", &token, &headers, &body).await
}

async fn report(world: &TestWorld, mark: &str) -> Response {
    let (headers, body) = (
        [("sealpost-mark", mark), ("sealpost-sweep", "done")],
        json!({ "rows": [] }),
    );
    world.call("POST", "/v1/outbox", "Bearer blog", &headers, &body).await
}

async fn sent(world: &TestWorld) -> usize {
    world.run_with_redelivery_for(MINUTE, MINUTE).await;
    world.mailer.accepted_count()
}

/// The mark that Sealpost asks this token to store in place of the one that it has found.
async fn new_mark(world: &TestWorld, token: &str, found: &str) -> String {
    let response = hand_over(world, token, found).await;
    assert_eq!(status_and_code(&response), (409, "table_unmarked"));
    response.body["mark"].as_str().unwrap().to_owned()
}

pub(crate) async fn shut_out(world: &TestWorld) {
    let response = hand_over(world, "producer", "another's").await;
    assert_eq!(status_and_code(&response), (409, "table_taken"));
}

#[tokio::test]
async fn only_a_production_has_a_table_marked_and_takes_no_row_before() {
    for changes in [&[][..], &[("ENVIRONMENT", "main"), ("ALLOWED_RECIPIENTS", "*")]] {
        let world = TestWorld::with(production_with(changes)).await;
        let mark = new_mark(&world, "shop", NO_MARK).await;
        assert_eq!(sent(&world).await, 0);
        ok(hand_over(&world, "shop", &mark).await);
        assert_eq!(sent(&world).await, 1);
    }
    for environment in ["staging", "local"] {
        let world = TestWorld::with(production_with(&[("ENVIRONMENT", environment)])).await;
        ok(hand_over(&world, "shop", NO_MARK).await);
    }
}

#[tokio::test]
async fn others_leave_a_marked_table_alone_and_learn_how_to_take_it_over() {
    let mark = new_mark(&TestWorld::with(production_with(&[])).await, "shop", NO_MARK).await;
    for (change, token, reason) in [
        (("ENVIRONMENT", "staging"), "shop", "is no production"),
        (("ENVIRONMENT", "local"), "shop", "is no production"),
        (
            ("RECIPIENT_SECRET", "YW5vdGhlciBwcm9kdWN0aW9u"),
            "shop",
            "RECIPIENT_SECRET",
        ),
        (("PRODUCER_RULES", "shop: mails=own"), "blog", "other keys"),
        (("PRODUCER_RULES", "blog: mails=own"), "blog", "other keys"),
        (BOTH_ISOLATED, "blog", "other keys"),
    ] {
        let world = TestWorld::with(production_with(&[change])).await;
        let response = hand_over(&world, token, &mark).await;
        assert_eq!(status_and_code(&response), (409, "table_taken"), "{change:?}");
        let detail = response.body["detail"].as_str().unwrap();
        assert!(detail.contains(reason) && detail.contains("DELETE FROM sealpost_outbox"));
        // Without the mark, staging or the local stack would swallow production's waiting mails.
        assert_eq!(detail.contains("WHERE id = 'sealpost-mark'"), change.0 != "ENVIRONMENT");
        assert_eq!(sent(&world).await, 0);
    }
}

#[tokio::test]
async fn a_mark_outlasts_the_database_names_and_rotations_and_serves_apps_that_share_keys() {
    let mark = new_mark(&TestWorld::with(production_with(&[])).await, "shop", NO_MARK).await;
    let rotated = tokens_of(&["second"]).replace("second:", "shop:");
    for (changes, token) in [
        (&[][..], "blog"),
        (&[("ENVIRONMENT", "live")], "shop"),
        (&[("KEY_SECRETS", "k2:YW5vdGhlciBwcm9kdWN0aW9u")], "shop"),
        (&[BOTH_ISOLATED], "shop"),
        (&[BOTH_ISOLATED, ("PRODUCER_TOKENS", &rotated)], "second"),
    ] {
        ok(hand_over(&TestWorld::with(production_with(changes)).await, token, &mark).await);
    }
}

#[tokio::test]
async fn a_renamed_app_marks_its_table_anew_and_keeps_others_out() {
    let mark = new_mark(&TestWorld::with(production_with(&[])).await, "shop", NO_MARK).await;
    let tokens = tokens_of(&["store", "blog"]);
    let renamed = [("PRODUCER_TOKENS", &*tokens), ("PRODUCER_RULES", "store: mails=own")];
    let world = TestWorld::with(production_with(&renamed)).await;
    let mark = new_mark(&world, "store", &mark).await;
    ok(hand_over(&world, "store", &mark).await);
    assert_eq!(
        status_and_code(&hand_over(&world, "blog", &mark).await).1,
        "table_taken"
    );
}

#[tokio::test]
async fn a_token_that_gets_a_name_keeps_its_table() {
    let unnamed = tokens_of(&["shop"]).replace("shop:", "");
    let before = TestWorld::with(production_with(&[("PRODUCER_TOKENS", &unnamed)])).await;
    let mark = new_mark(&before, "shop", NO_MARK).await;
    let world = TestWorld::with(production_with(&[BOTH_ISOLATED])).await;
    assert_eq!(
        status_and_code(&hand_over(&world, "blog", &mark).await).1,
        "table_taken"
    );
    assert_ne!(new_mark(&world, "shop", &mark).await, mark);
}

#[tokio::test]
async fn an_app_that_is_shut_out_is_posted_at_once_also_without_a_watch_or_productions_name() {
    for change in [BOTH_ISOLATED, ("ENVIRONMENT", "main")] {
        let mark = new_mark(&TestWorld::with(production_with(&[])).await, "shop", NO_MARK).await;
        let world = TestWorld::with(production_with(&[change])).await;
        hand_over(&world, "blog", &mark).await;
        assert_says(&posts_within(&world, MINUTE).await, SHUT_OUT);
        for _ in 0..6 {
            assert_says(&posts_within(&world, 5 * MINUTE).await, &[]);
            hand_over(&world, "blog", &mark).await;
        }
        assert_says(&posts_within(&world, 16 * MINUTE).await, OVER);
    }
}

#[tokio::test]
async fn a_watched_app_stays_shut_out_until_its_next_report_and_is_not_called_silent() {
    let world = TestWorld::with(production_with(&[BOTH_ISOLATED])).await;
    let own = new_mark(&world, "blog", NO_MARK).await;
    let others = new_mark(&world, "shop", NO_MARK).await;
    ok(report(&world, &own).await);
    world.clock.advance(MINUTE);
    assert_eq!(status_and_code(&report(&world, &others).await).1, "table_taken");
    assert_says(&posts_within(&world, MINUTE).await, SHUT_OUT);
    assert_says(&posts_within(&world, HOUR).await, &[]);
    ok(report(&world, &own).await);
    assert_says(&posts_within(&world, MINUTE).await, OVER);
}
