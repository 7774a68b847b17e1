//! Tests of `PRODUCER_RULES`, which restricts an app to certain families and senders, or isolates it (`mails=own`), so
//! that it sees only its own mails and has its own idempotency keys.
//!
//! The app `admin` never has a rule.

use sealpost::config::Config;
use sealpost_testkit::{Response, TestWorld, config_with, notice_with_key, status_and_code, tokens_of};
use serde_json::{Value as Json, json};

use crate::emails::email;

const SHOP: &str = "Bearer shop";
const BLOG: &str = "Bearer blog";
const ADMIN: &str = "Bearer admin";
const ISOLATED: &str = "shop: mails=own; blog: mails=own";

fn config(rules: &str) -> Config {
    config_with(&[
        ("PRODUCER_TOKENS", &tokens_of(&["shop", "blog", "admin"])),
        ("PRODUCER_RULES", rules),
    ])
}

async fn post(world: &TestWorld, token: &str, intent: Json) -> Response {
    world.submit(token, &[intent]).await
}

/// Submits one intent, and returns its mail's id.
async fn record(world: &TestWorld, token: &str, intent: Json) -> String {
    let response = post(world, token, intent).await;
    response.body["intents"][0]["id"]
        .as_str()
        .unwrap_or_else(|| panic!("{}", response.body))
        .to_owned()
}

#[tokio::test]
async fn a_key_finds_only_the_mail_that_the_app_may_see() {
    let mut world = TestWorld::with(config("")).await;
    let shared = record(&world, SHOP, notice_with_key("shared")).await;
    world.config = config(ISOLATED);
    let of_shop = record(&world, SHOP, notice_with_key("k")).await;
    let of_blog = record(&world, BLOG, notice_with_key("k")).await;
    for (token, key, revision, expected) in [
        (SHOP, "k", 0, Some(&*of_shop)),
        (BLOG, "k", 0, Some(&*of_blog)),
        (ADMIN, "k", 0, None),
        (SHOP, "k", 1, None),
        (SHOP, "shared", 0, Some(&*shared)),
        (BLOG, "shared", 0, None),
    ] {
        let key = json!({ "family": "notice", "idempotencyKey": key, "revision": revision });
        let found = world.post("/v1/keys/status", token, &key).await;
        let id = found.body["intents"][0]["id"].as_str();
        assert_eq!((found.status, id), (200, expected), "{token} {key}");
    }
    world.config = config("blog: families=invitation");
    for (family, expected) in [("notice", (403, "not_allowed")), ("notise", (422, "intents_invalid"))] {
        let key = json!({ "family": family, "idempotencyKey": "shared" });
        assert_eq!(
            status_and_code(&world.post("/v1/keys/status", BLOG, &key).await),
            expected
        );
    }
}

#[tokio::test]
async fn an_isolated_app_can_access_only_its_own_mails() {
    let world = TestWorld::with(config(ISOLATED)).await;
    let id = record(&world, SHOP, notice_with_key("k")).await;
    let mail_path = format!("/v1/intents/{id}");
    let cancel = format!("/v1/intents/{id}/cancel");
    let count_listed = async |token| {
        world.get(&format!("/v1/intents?ids={id}"), token).await.body["intents"]
            .as_array()
            .unwrap()
            .len()
    };
    assert_eq!(
        status_and_code(&world.get(&mail_path, BLOG).await),
        (404, "no_such_intent")
    );
    assert_eq!(
        status_and_code(&world.post(&cancel, BLOG, &json!({})).await),
        (404, "no_such_intent")
    );
    assert_eq!(
        status_and_code(&world.post("/v1/wake", BLOG, &json!({ "ids": [id] })).await),
        (403, "not_allowed")
    );
    assert_eq!(
        [
            count_listed(BLOG).await,
            count_listed(SHOP).await,
            count_listed(ADMIN).await
        ],
        [0, 1, 1]
    );
    assert_eq!(world.get(&mail_path, ADMIN).await.body["app"], "shop");
    assert_eq!(world.post(&cancel, SHOP, &json!({})).await.body["canceled"], true);
}

#[tokio::test]
async fn isolated_apps_share_neither_keys_nor_send_ids() {
    let world = TestWorld::with(config(ISOLATED)).await;
    let mut intent = notice_with_key("k");
    // An intent's `id` normally makes other intents with that `id` duplicates while its mail waits.
    intent["id"] = json!("digest");
    let shop_id = record(&world, SHOP, intent.clone()).await;
    assert_ne!(record(&world, BLOG, intent.clone()).await, shop_id);
    // A backfill marks mails as sent by another system. The blog's backfill must not end the shop's mail.
    let backfill = json!({ "batch": "b", "mode": "backfill", "intents": [intent] });
    world.post("/v1/replays", BLOG, &backfill).await;
    assert_eq!(record(&world, SHOP, intent).await, shop_id);
    assert_eq!(world.status(&shop_id).await, "enqueued");
}

#[tokio::test]
async fn a_mail_recorded_before_the_app_was_isolated_is_still_a_duplicate() {
    let mut world = TestWorld::with(config("")).await;
    let owned_id = record(&world, SHOP, notice_with_key("own")).await;
    let ownerless_id = record(&world, SHOP, notice_with_key("old")).await;
    // Make the second mail one that is stored without its app.
    world
        .sql(
            "UPDATE outbox SET app = NULL WHERE id = ?1",
            vec![ownerless_id.clone().into()],
        )
        .await;
    world.config = config(ISOLATED);
    // A dry run of a replay (a resubmission of intents) must recognise both keys.
    let replay = json!({ "batch": "b", "dryRun": true, "intents": [notice_with_key("own"), notice_with_key("old")] });
    assert_eq!(
        world.post("/v1/replays", SHOP, &replay).await.body["forecast"]["known"]["count"],
        2
    );
    let changed = |key| {
        let mut intent = notice_with_key(key);
        intent["content"]["text"] = json!("Other news.");
        intent
    };
    assert_eq!(
        status_and_code(&post(&world, SHOP, changed("own")).await),
        (409, "key_known_with_other_meaning")
    );
    assert_eq!(record(&world, SHOP, notice_with_key("own")).await, owned_id);
    assert_eq!(record(&world, SHOP, notice_with_key("old")).await, ownerless_id);
    // The blog gets a new mail for the shop's key, and for the ownerless key if the content differs.
    assert_ne!(record(&world, BLOG, notice_with_key("own")).await, owned_id);
    assert_ne!(record(&world, BLOG, changed("old")).await, ownerless_id);
}

#[tokio::test]
async fn an_isolated_app_sees_only_its_own_invitations_and_no_applications() {
    let world = TestWorld::with(config(ISOLATED)).await;
    let invite = async |token, inviter: &str| {
        let body = json!({
            "programmeId": "programme-1", "programme": "Mentoring", "inviterName": inviter, "acceptUrl": "https://example.com/{invitation}",
            "colleagues": ["ada@example.com"],
        });
        let response = world.post("/v1/flows/invitations", token, &body).await.body;
        assert_eq!(response["invited"], 1, "{response}");
        format!(
            "/v1/flows/invitations/{}",
            response["colleagues"][0]["invitationId"].as_str().unwrap()
        )
    };
    let shop_invitation_path = invite(SHOP, "Shop").await;
    invite(BLOG, "Blog").await;
    assert_eq!(
        (
            world.get(&shop_invitation_path, SHOP).await.status,
            world.get(&shop_invitation_path, BLOG).await.status
        ),
        (200, 404)
    );
    let items = world
        .get("/v1/flows/invitations?programmeId=programme-1", BLOG)
        .await
        .body["items"]
        .take();
    assert_eq!(
        (items.as_array().unwrap().len(), &items[0]["inviterName"]),
        (1, &json!("Blog"))
    );
    assert_eq!(
        status_and_code(&world.get("/v1/flows/applications", BLOG).await),
        (403, "not_allowed")
    );
    assert_eq!(world.get("/v1/flows/applications", ADMIN).await.status, 200);
}

#[tokio::test]
async fn every_endpoint_restricts_a_token_to_its_families_and_senders() {
    struct Case {
        intent: Json,
        error_path: &'static str,
        error_code: &'static str,
    }
    let world = TestWorld::with(config("shop: families=notice, emails senders=Shop.example.com")).await;
    let from = |from: Option<&str>, family: &str| {
        let mut intent = notice_with_key("k");
        intent["from"] = json!(from);
        intent["family"] = json!(family);
        intent
    };
    let cases = [
        Case {
            intent: from(Some("a@shop.example.com"), "report"),
            error_path: "/intents/0/family",
            error_code: "family_not_allowed",
        },
        Case {
            intent: from(Some("\"a@shop.example.com\" <a@bank.example.com>"), "notice"),
            error_path: "/intents/0/from",
            error_code: "sender_not_allowed",
        },
        Case {
            intent: from(Some("a@x.shop.example.com"), "notice"),
            error_path: "/intents/0/from",
            error_code: "sender_not_allowed",
        },
        Case {
            intent: from(None, "notice"),
            error_path: "/intents/0/from",
            error_code: "sender_not_allowed",
        },
    ];
    for Case {
        intent,
        error_path,
        error_code,
    } in cases
    {
        let replay = world
            .post("/v1/replays", SHOP, &json!({ "batch": "b", "intents": [intent] }))
            .await;
        for response in [post(&world, SHOP, intent).await, replay] {
            assert_eq!(status_and_code(&response), (403, "not_allowed"));
            assert_eq!(
                (&response.body["errors"][0]["path"], &response.body["errors"][0]["code"]),
                (&json!(error_path), &json!(error_code))
            );
        }
    }
    // The other endpoints refuse too, because their family or sender is not the shop's.
    let demo = json!({ "id": "form-0001-0001-0001", "name": "Ada", "email": "ada@example.com" });
    for response in [
        world.post("/emails", SHOP, &email("ada")).await,
        world.post("/v1/flows/demo-requests", SHOP, &demo).await,
        world
            .post(
                "/v1/resubscribe",
                SHOP,
                &json!({ "to": "a@example.com", "family": "announcement" }),
            )
            .await,
        world.get("/v1/flows/invitations?programmeId=programme-1", SHOP).await,
    ] {
        assert_eq!(status_and_code(&response), (403, "not_allowed"), "{}", response.body);
    }
    record(&world, SHOP, from(Some("Shop <a@SHOP.example.com>"), "notice")).await;
    assert_eq!(world.count_in_state("enqueued").await, 1);
}

#[tokio::test]
async fn the_resend_api_shows_an_app_only_the_mails_that_it_submitted_through_that_api() {
    let world = TestWorld::with(config("")).await;
    let send = async |token| {
        world
            .call("POST", "/emails", token, &[("idempotency-key", "k")], &email("ada"))
            .await
            .body["id"]
            .take()
    };
    let shop_id = send(SHOP).await;
    let blog_id = send(BLOG).await;
    let intent = json!(record(&world, BLOG, notice_with_key("k")).await);
    for id in [shop_id, intent] {
        let path = format!("/emails/{}", id.as_str().unwrap());
        assert_eq!(world.get(&path, BLOG).await.status, 404);
        assert_eq!(
            world.post(&format!("{path}/cancel"), BLOG, &Json::Null).await.status,
            404
        );
        assert_eq!(
            world
                .call("PATCH", &path, BLOG, &[], &json!({ "scheduled_at": "in 1 day" }))
                .await
                .status,
            404
        );
    }
    let listed = world.get("/emails", BLOG).await.body["data"].take();
    assert_eq!((listed.as_array().unwrap().len(), &listed[0]["id"]), (1, &blog_id));
}
