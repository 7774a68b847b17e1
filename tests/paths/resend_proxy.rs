//! Tests of the proxy for the parts of Resend's API that Sealpost does not implement, such as contacts and domains. A
//! request is passed on to Resend only if the app's `resend=` rule allows it. Refusals are counted in `/v1/causes`.

use futures_util::future::{join, join_all};
use sealpost::config::Config;
use sealpost::ports::proxy::ProxyResponse;
use sealpost_testkit::{
    DAY, Response, SECOND, TestWorld, config_with, list_items, most_within, notice_with_key, status_and_code, tokens_of,
};
use serde_json::{Value as Json, json};

use crate::emails::email;

const SHOP: &str = "Bearer shop";

pub fn config(overrides: &[(&str, &str)]) -> Config {
    let tokens = tokens_of(&["shop", "blog"]);
    let defaults = [
        ("PRODUCER_TOKENS", tokens.as_str()),
        ("PRODUCER_RULES", "shop: resend=contacts,broadcasts"),
        ("RESEND_ACCOUNT_KEY", "re_account"),
    ];
    config_with(&[overrides, &defaults].concat())
}

/// Sends a request such as `GET /contacts`. Its method override header must not reach Resend.
async fn call(world: &TestWorld, token: &str, line: &str) -> Response {
    let (method, path) = line.split_once(' ').unwrap();
    let headers = [("content-type", "application/json"), ("x-http-method-override", "PUT")];
    world.call(method, path, token, &headers, &json!({ "a": 1 })).await
}

/// Returns the refusals in `/v1/causes` as sorted rows of app, code, number of mails and number of requests.
async fn causes(world: &TestWorld) -> Json {
    let all = list_items(world, "/v1/causes").await.into_iter();
    let refused = all.filter(|cause| cause["class"] == "refused");
    let mut lines =
        Vec::from_iter(refused.map(|cause| json!(["app", "cause", "mails", "requests"].map(|name| &cause[name]))));
    lines.sort_by_key(Json::to_string);
    lines.into()
}

#[tokio::test]
async fn a_request_goes_to_resend_with_the_accounts_key_and_gets_its_response() {
    let world = TestWorld::with(config(&[])).await;
    // Script Resend's response. Its cookie, its HTML content type and the key in its body must not reach the app.
    let headers = [
        ("content-type", "text/html"),
        ("retry-after", "2"),
        ("set-cookie", "a=b"),
    ];
    *world.account.response.borrow_mut() = Some(ProxyResponse {
        status: 404,
        headers: headers
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .to_vec(),
        body: b"<p>No such contact for re_account".to_vec(),
    });
    let response = call(&world, SHOP, "DELETE //contacts/ada+1@example.org").await;
    assert_eq!(
        (response.status, response.bytes()),
        (404, b"<p>No such contact for ******".to_vec())
    );
    let passed_back = [
        ("retry-after", "2".to_owned()),
        ("cache-control", "no-store".to_owned()),
    ];
    assert_eq!(
        (response.content_type, &*response.headers),
        ("text/plain; charset=utf-8", &passed_back[..])
    );
    // From here on, Resend does not respond.
    world.account.response.take();
    assert_eq!(
        status_and_code(&world.get("/contacts?limit=2", SHOP).await),
        (503, "resend_unreachable")
    );

    let calls = world.account.calls.take();
    let lines = [
        r#"DELETE http://127.0.0.1:2/contacts/ada+1@example.org {"a":1}"#,
        "GET http://127.0.0.1:2/contacts?limit=2 ",
    ];
    assert_eq!(Vec::from_iter(calls.iter().map(|call| &call.line)), lines);
    let headers = [
        ("content-type", "application/json"),
        ("authorization", "Bearer re_account"),
    ];
    assert_eq!(calls[0].headers, headers.map(|(name, value)| (name, value.to_owned())));
    assert_eq!(
        world.transport.take_round_trips(),
        0,
        "without a rate limit, the database is not used"
    );
}

#[tokio::test]
async fn a_refused_request_gets_a_reason_and_is_listed_in_the_causes() {
    let mut world = TestWorld::with(config(&[("ALLOWED_RECIPIENTS", "@example.com")])).await;
    // `resend_closed` is a path that no rule can allow. `resend_would_send` could bypass `ALLOWED_RECIPIENTS`.
    for (token, line, expected) in [
        ("Bearer blog", "GET /contacts", (401, "resend_rule_missing")),
        (SHOP, "GET /domains", (401, "resend_rule_missing")),
        (SHOP, "POST /api-keys", (401, "resend_closed")),
        (SHOP, "GET /contacts/%2e%2e/webhooks", (401, "resend_closed")),
        (SHOP, "POST /broadcasts/1/send", (401, "resend_would_send")),
        ("Bearer re_account", "GET /contacts", (403, "token_required")),
    ] {
        assert_eq!(status_and_code(&call(&world, token, line).await), expected, "{line}");
    }
    let error_body = call(&world, SHOP, "GET /domains").await.body;
    assert_eq!(error_body["name"], "restricted_api_key");
    assert!(
        error_body["message"]
            .as_str()
            .unwrap()
            .contains("`shop: resend=domains`"),
        "{error_body}"
    );
    world.config = config(&[("RESEND_ACCOUNT_KEY", "")]);
    assert_eq!(
        status_and_code(&call(&world, SHOP, "GET /contacts").await),
        (401, "resend_key_missing")
    );
    assert!(world.account.calls.take().is_empty());
    let expected = json!([
        ["blog", "resend_rule_missing", 0, 1],
        ["shop", "resend_closed", 0, 2],
        ["shop", "resend_key_missing", 0, 1],
        ["shop", "resend_rule_missing", 0, 2],
        ["shop", "resend_would_send", 0, 1],
    ]);
    assert_eq!(causes(&world).await, expected);
}

#[tokio::test]
async fn proxied_requests_share_the_rate_limit_with_mails_and_cannot_starve_them() {
    let rate_limit = [("PACE_PER_SECOND", "4")];
    let world = TestWorld::with(config(&rate_limit)).await;
    world.clock.wake_in_order();
    let began = world.clock.now();
    let notices = Vec::from_iter((0..40).map(|number| notice_with_key(&number.to_string())));
    world.submit(SHOP, &notices).await;
    // Thirty proxied requests compete with forty mails. Six of the requests would wait too long, and get a 429.
    let flood = join_all((0..30).map(|_| call(&world, SHOP, "GET /contacts")));
    let (responses, _) = join(flood, world.consume_all_once()).await;
    let passed = responses.iter().filter(|response| response.status == 200).count();
    let last = responses.last().unwrap();
    assert_eq!(
        (passed, last.status, &last.body["name"]),
        (24, 429, &json!("rate_limit_exceeded"))
    );
    assert_eq!(world.count_in_state("sent").await, 40);
    let mut times = Vec::from_iter(world.account.calls.take().iter().map(|call| call.at.get()));
    times.extend(world.mailer.send_requests().iter().map(|call| call.at.get()));
    assert_eq!(most_within(&mut times, 1_000), 4, "{times:?}");
    // The 64 calls need about 16 s at four a second.
    assert!(world.clock.now().since(began) < 18 * SECOND);
    assert_eq!(causes(&world).await, json!([["shop", "resend_pace_full", 0, 6]]));
    for _ in 0..60 {
        assert_eq!(
            call(&world, SHOP, "GET /contacts").await.status,
            200,
            "one after the other"
        );
    }
    world.clock.advance(5 * SECOND);

    // Behind a backlog, a request waits and is not refused.
    world.exhaust_rate_limit_for(30 * SECOND).await;
    let requested_at = world.clock.now();
    assert_eq!(call(&world, SHOP, "GET /contacts").await.status, 200);
    assert_eq!(world.clock.now().since(requested_at), 30 * SECOND);
}

#[tokio::test]
async fn refused_mails_are_counted_by_app_and_code_for_three_days() {
    let world = TestWorld::with(config(&[])).await;
    let invalid_mail = json!({ "to": "nobody", "subject": "Very secret", "text": "t" });
    let batch = json!([email("ada"), invalid_mail, email("eve")]);
    let permissive = [("x-batch-validation", "permissive")];
    world.post("/emails", "Bearer blog", &invalid_mail).await;
    world.post("/emails/batch", SHOP, &batch).await;
    world.call("POST", "/emails/batch", SHOP, &permissive, &batch).await;
    for to in ["ada", "ada", "eve"] {
        world
            .call("POST", "/emails", SHOP, &[("idempotency-key", "k")], &email(to))
            .await;
    }
    world.post("/emails", "Bearer stranger", &invalid_mail).await;
    // The shop's four are the whole first batch, and the one invalid mail of the permissive batch.
    let expected = json!([
        ["blog", "address_at_missing", 1, null],
        ["shop", "address_at_missing", 4, null],
        ["shop", "key_known_with_other_meaning", 1, null],
    ]);
    assert_eq!(causes(&world).await, expected);
    let written = format!("{:?}{}", world.dump_database().await, world.logs.text());
    assert!(!written.contains("nobody") && !written.contains("Very secret"));

    world.clock.advance(3 * DAY);
    assert_eq!(causes(&world).await, json!([]));
    // The count starts again. An error for Resend's PHP SDK has no `code`.
    let php = [("user-agent", "resend-php/1.0")];
    let error_body = world.call("POST", "/emails", SHOP, &php, &invalid_mail).await.body;
    assert_eq!((&error_body["statusCode"], error_body.get("code")), (&json!(422), None));
    assert_eq!(causes(&world).await, json!([["shop", "address_at_missing", 1, null]]));
}
