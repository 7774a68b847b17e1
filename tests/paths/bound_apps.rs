//! Tests of bound apps: Workers that call Sealpost through the service binding `SealpostBinding` instead of using a
//! token, and receive their events through the binding `APP_EVENTS`.

use sealpost::api::{Access, ROUTES};
use sealpost::operate::catalogue::OPERATIONS;
use sealpost::ports::webhook::PostError;
use sealpost_testkit::{
    MINUTE, OPERATOR, Request, Response, TestWorld, config_with, list_items, notice_with_key, operator_get,
    status_and_code, tokens_of,
};
use serde_json::{Value as Json, json};

use crate::deployments::{config_with_shop, ids, mail_count, requests, submit_all};

/// Sends a request through the binding as `app`. The request also has an admin's token, which must be ignored.
async fn call_through_binding(world: &TestWorld, app: &str, method: &str, path: &str, body: &Json) -> Response {
    let body = body.to_string();
    let request = Request {
        method,
        path,
        bound_app: Some(app),
        authorization: Some(OPERATOR),
        content_type: Some("application/json"),
        headers: &[("idempotency-key", path)],
        body: Some(body.as_bytes()),
        ..Request::default()
    };
    world.handle(&request).await
}

async fn send(world: &TestWorld, app: &str, key: &str) -> Response {
    call_through_binding(
        world,
        app,
        "POST",
        "/v1/intents",
        &json!({ "intents": [notice_with_key(key)] }),
    )
    .await
}

#[tokio::test]
async fn only_a_listed_name_is_admitted_and_its_rules_hold() {
    let world = TestWorld::with(config_with(&[
        ("BINDING_APPS", "shop, desk"),
        ("PRODUCER_TOKENS", &tokens_of(&["blog"])),
        ("PRODUCER_RULES", "desk: families=report"),
    ]))
    .await;
    // `door_closed` is the code for an app that `BINDING_APPS` does not list.
    for name in ["", "blog", "Shop", " shop", "shop, desk"] {
        assert_eq!(
            status_and_code(&send(&world, name, "k").await),
            (403, "door_closed"),
            "{name}"
        );
    }
    assert_eq!(status_and_code(&send(&world, "desk", "k").await), (403, "not_allowed"));
    assert_eq!(send(&world, "shop", "k").await.status, 202);
    assert_eq!(world.get("/v1/events", "Bearer shop").await.status, 401);
    assert_eq!(
        operator_get(&world, "/v1/tokens").await.body["bound"][1],
        json!({ "name": "desk", "rules": "families=report" })
    );
}

#[tokio::test]
async fn a_bound_app_can_call_only_the_endpoints_for_apps() {
    let settings = [
        ("BINDING_APPS", "shop"),
        ("PRODUCER_TOKENS", ""),
        ("PRODUCER_RULES", "shop: per_day=5"),
    ];
    let world = TestWorld::with(config_with(&settings)).await;
    world.tick().await;
    // A bound app gets the same `/health` response as an anonymous caller.
    let health = call_through_binding(&world, "shop", "GET", "/health", &Json::Null).await;
    assert_eq!(
        (health.status, health.body),
        (200, world.get("/health", None).await.body)
    );
    let routes = ROUTES.iter().filter(|entry| entry.path != "/health");
    let routes = routes.map(|entry| {
        (
            entry.method,
            entry.path,
            matches!(entry.access, Access::Producer | Access::Form),
        )
    });
    let operations = OPERATIONS
        .iter()
        .map(|entry| (entry.method, entry.path, entry.for_apps));
    for (method, path, is_for_apps) in routes.chain(operations) {
        let path = path.replace("{provider}", "resend");
        let response = call_through_binding(&world, "shop", method.as_str(), &path, &json!({})).await;
        assert_eq!(response.status != 403, is_for_apps, "{path}: {}", response.body);
    }
}

#[tokio::test]
async fn a_request_made_with_a_token_is_a_duplicate_when_repeated_through_the_binding() {
    // The token has a name or none, and the app's rule changes from `before` to `after` when it moves to the binding.
    for name in [Some("app"), None] {
        for (before, after) in [
            ("", "per_day=99"),
            ("", "mails=own"),
            ("mails=own", "mails=own"),
            ("mails=own", "per_day=99"),
        ] {
            let mut world = TestWorld::with(config_with_shop(name, before)).await;
            // Submit mails through every endpoint with the token, and note their ids and their number.
            let first = submit_all(&world).await;
            let count = mail_count(&world).await;
            let app = world.config.app_tokens.all()[0].name.clone();
            let rules = format!("{app}: {after}");
            world.config = config_with(&[
                ("BINDING_APPS", &app),
                ("PRODUCER_TOKENS", ""),
                ("PRODUCER_RULES", &rules),
            ]);
            for ((path, body), first) in requests().iter().zip(first) {
                let repeated = call_through_binding(&world, &app, "POST", path, body).await;
                assert_eq!(ids(&repeated.body), first, "{path}, {before} to {rules}");
            }
            assert_eq!(mail_count(&world).await, count);
        }
    }
}

#[tokio::test]
async fn held_mails_go_out_when_the_daily_limit_is_lifted_but_not_when_the_app_is_removed() {
    struct Case {
        apps: &'static str,
        rules: &'static str,
        total_sent: usize,
    }
    // A placeholder keeps an app's name in `PRODUCER_TOKENS`, but matches no token.
    let placeholder = format!("shop:abcdef12{}", "0".repeat(56));
    for tokens in ["", &placeholder] {
        let config = |apps, rules| {
            config_with(&[
                ("BINDING_APPS", apps),
                ("PRODUCER_TOKENS", tokens),
                ("PRODUCER_RULES", rules),
            ])
        };
        let mut world = TestWorld::with(config("shop", "shop: per_day=1")).await;
        send(&world, "shop", "a").await;
        send(&world, "shop", "b").await;
        // The cases are successive deployments. The second mail is over the daily limit.
        let cases = [
            Case {
                apps: "shop",
                rules: "shop: per_day=1",
                total_sent: 1,
            },
            Case {
                apps: "",
                rules: "shop: per_day=9",
                total_sent: 1,
            },
            Case {
                apps: "",
                rules: "",
                total_sent: 1,
            },
            Case {
                apps: "shop",
                rules: "",
                total_sent: 2,
            },
        ];
        for Case {
            apps,
            rules,
            total_sent,
        } in cases
        {
            world.config = config(apps, rules);
            world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
            assert_eq!(world.mailer.accepted_count(), total_sent, "{apps}; {rules}");
        }
    }
}

#[tokio::test]
async fn events_that_wait_for_a_webhook_go_to_the_handler_that_replaces_it() {
    for url in ["https://app.example", "shop:https://app.example"] {
        let mut world = TestWorld::with(config_with(&[("BINDING_APPS", "shop"), ("APP_WEBHOOK_URL", url)])).await;
        send(&world, "shop", "k").await;
        world.consume_all_once().await;
        // The URL has no signing secret, so the event stays undelivered.
        world.run_webhook().await;
        world.config = config_with(&[("BINDING_APPS", "shop"), ("APP_EVENTS", "a binding")]);
        // The handler fails once and then succeeds. `waiting` is the number of undelivered events afterwards.
        for (response, waiting) in [(Err(PostError::HandlerFailed), 1), (Ok(200), 0)] {
            world.app.responds(move |_| response);
            world.clock.advance(MINUTE);
            let posted = world.run_webhook().await;
            assert_eq!(
                Vec::from_iter(posted.iter().map(|entry| entry.binding.as_deref())),
                [Some("APP_EVENTS")]
            );
            assert_eq!(list_items(&world, "/v1/webhook/undelivered").await.len(), waiting);
        }
    }
}
