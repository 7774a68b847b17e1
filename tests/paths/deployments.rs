//! Tests that a repeated request never creates a second mail, even if a deployment changed the settings in between.
//!
//! For example, the app "shop" submits a mail, its token is renamed to "store", and it repeats the request. It must get
//! the first mail's id. Most tests have this shape, and assign `world.config` to stand for the deployment.
//!
//! Apps share their idempotency keys, unless the rule `mails=own` isolates an app. The rules `families=` and `senders=`
//! restrict its kinds of mail and its sender domains.
//!
//! A higher `revision` of the same key asks for a new version, such as a reminder or a correction. The letterbox is a
//! table into which apps write intents.
//!
//! `notice_with_key` builds a plain intent of the family "notice". It is unrelated to `renewal_notice(revision, day)`,
//! which announces that a subscription renews on that day of January.

use sealpost::config::Config;
use sealpost_testkit::{
    DAY, Request, Response, TestWorld, config_with, config_without_family, file, notice_with_key, policy_with,
    report_intent, status_and_code, tokens_of,
};
use serde_json::{Value as Json, json};

use crate::emails::email;
use crate::flows::FORM_ORIGIN;
use crate::flows::renewals::notice as renewal_notice;

pub const SHOP: &str = "Bearer shop";
pub const BLOG: &str = "Bearer blog";
const PERMISSIVE: [(&str, &str); 2] = [("idempotency-key", "k"), ("x-batch-validation", "permissive")];

/// Returns settings in which the shop's token has this name (or none) and these rules. A second app, the blog, has no
/// rules.
pub fn config_with_shop(name: Option<&str>, rules: &str) -> Config {
    // `tokens_of` returns `shop:HASH,`.
    let hash = tokens_of(&["shop"]).replace("shop:", "").replace(',', "");
    let token = name.map_or(hash.clone(), |name| format!("{name}:{hash}"));
    // Rules refer to an unnamed token by the first 8 digits of its hash.
    let app = name.unwrap_or(&hash[..8]);
    let rules = if rules.is_empty() {
        String::new()
    } else {
        format!("{app}: {rules}")
    };
    config_with(&[
        ("PRODUCER_TOKENS", &format!("{token},{}", tokens_of(&["blog"]))),
        ("PRODUCER_RULES", &rules),
        ("FORM_ORIGINS", FORM_ORIGIN),
    ])
}

pub fn pledge() -> Json {
    json!({ "id": "form-0001-0001", "name": "Ada", "email": "ada@example.com", "amount": "5", "currency": "EUR", "beneficiary": "Zoo" })
}

pub fn invitation(revision: u32) -> Json {
    json!({
        "programmeId": "programme-1", "programme": "Mentoring", "inviterName": "Bo", "revision": revision,
        "acceptUrl": "https://example.com/{invitation}", "colleagues": ["ada@example.com", "cy@example.com"],
    })
}

/// Returns a path and a body for each way to submit mails. Together, the requests create 12 mails.
pub fn requests() -> Vec<(&'static str, Json)> {
    let mut with_two_reply_addresses = email("ada");
    with_two_reply_addresses["reply_to"] = json!(["a@example.com", "b@example.com"]);
    let with_files = report_intent("run", json!([file("a.txt", 3)]));
    vec![
        ("/v1/intents", json!({ "intents": [notice_with_key("k"), with_files] })),
        (
            "/v1/replays",
            json!({ "batch": "b", "intents": [notice_with_key("replayed")] }),
        ),
        ("/emails", with_two_reply_addresses),
        ("/emails/batch", json!([email("bo"), email("cy")])),
        ("/v1/flows/pledges", pledge()),
        (
            "/v1/flows/demo-requests",
            json!({ "id": "form-0002-0002", "name": "Ada", "email": "ada@example.com" }),
        ),
        ("/v1/flows/invitations", invitation(0)),
        (
            "/v1/flows/renewal-notices",
            json!({ "notices": [renewal_notice(0, 9)] }),
        ),
    ]
}

/// Where the invitation is in `requests()`.
const INVITATION_POSITION: usize = 6;

/// Every id in a response.
pub fn ids(body: &Json) -> Vec<String> {
    match body {
        Json::Array(items) => items.iter().flat_map(ids).collect(),
        Json::Object(members) => {
            let direct_ids = ["id", "invitationId"].map(|name| members.get(name).and_then(Json::as_str));
            direct_ids
                .into_iter()
                .flatten()
                .map(str::to_owned)
                .chain(members.values().flat_map(ids))
                .collect()
        }
        Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) => Vec::new(),
    }
}

/// Posts a request that must succeed, with its path as the idempotency key. Returns the ids in the response.
pub async fn submit_for_ids(world: &TestWorld, token: &str, path: &str, body: &Json) -> Vec<String> {
    let response = world
        .call("POST", path, token, &[("idempotency-key", path)], body)
        .await;
    assert!(response.status < 300, "{path}: {}", response.body);
    ids(&response.body)
}

/// Posts all of `requests()` as the shop, and returns the ids in each response.
pub async fn submit_all(world: &TestWorld) -> Vec<Vec<String>> {
    let mut responses = Vec::new();
    for (path, body) in requests() {
        responses.push(submit_for_ids(world, SHOP, path, &body).await);
    }
    responses
}

async fn record(world: &TestWorld, token: &str, intent: &Json) -> String {
    submit_for_ids(world, token, "/v1/intents", &json!({ "intents": [intent] }))
        .await
        .remove(0)
}

pub async fn mail_count(world: &TestWorld) -> usize {
    world.sql("SELECT id FROM outbox", Vec::new()).await.len()
}

/// Runs `test` for each change of the shop's name or rule, with the world before, the settings after, and a label.
///
/// Each case gets a new database, because a repeated request stores keys that would help the next case pass.
async fn for_each_change_of_name_or_isolation(test: impl AsyncFn(TestWorld, Config, String)) {
    let shop = Some("shop");
    let store = Some("store");
    let isolated = "mails=own";
    for change in [
        [(shop, ""), (shop, isolated)],
        [(shop, isolated), (shop, "")],
        [(None, ""), (shop, isolated)],
        [(None, isolated), (shop, isolated)],
        [(shop, ""), (store, isolated)],
        [(shop, isolated), (store, "")],
        [(shop, isolated), (None, isolated)],
    ] {
        let [before, after] = change.map(|(name, rules)| config_with_shop(name, rules));
        test(TestWorld::with(before).await, after, format!("{change:?}")).await;
    }
}

#[tokio::test]
async fn a_repetition_gets_the_first_ids_whatever_name_and_rule_its_token_has() {
    for_each_change_of_name_or_isolation(async |mut world, after, case| {
        let first = submit_all(&world).await;
        world.config = after;
        assert_eq!(submit_all(&world).await, first, "{case}");
        let reminded = submit_for_ids(&world, SHOP, "/v1/flows/invitations", &invitation(1)).await;
        let invited = &first[INVITATION_POSITION];
        // Each colleague has a mail id followed by an `invitationId`, which goes into the link.
        assert_eq!(reminded[1], invited[1], "a reminder has the same link, {case}");
        // The reminder adds one mail for each of the two colleagues.
        assert_eq!(mail_count(&world).await, 12 + 2, "{case}");
    })
    .await;
}

#[tokio::test]
async fn a_correction_replaces_the_notice_and_repeats_its_secret_under_any_owner() {
    for_each_change_of_name_or_isolation(async |mut world, after, case| {
        // Revision 0 has a secret cancellation link, which a correction without one must repeat.
        let submit_notice = async |world: &TestWorld, revision, day| {
            let mut body = json!({ "notices": [renewal_notice(revision, day)] });
            if revision > 0 {
                body["notices"][0]["cancelUrl"].take();
            }
            world.post("/v1/flows/renewal-notices", SHOP, &body).await.body["notices"][0].take()
        };
        submit_notice(&world, 0, 3).await;
        world.run_without_redelivery_for(2 * DAY, DAY / 2).await;
        // A correction looks up the keys of revision 0 and of the 16 revisions below its own. Revision 40 must cancel
        // this waiting revision 1 although it is outside that range.
        let waiting = submit_notice(&world, 1, 20).await;
        world.config = after;
        assert_eq!(submit_notice(&world, 40, 21).await["secret"], "reused", "{case}");
        assert_eq!(
            world.status(waiting["id"].as_str().unwrap()).await,
            "canceled",
            "{case}"
        );
    })
    .await;
}

#[tokio::test]
async fn a_repetition_gets_the_first_ids_though_todays_settings_would_refuse_it() {
    let shop = || config_with_shop(Some("shop"), "");
    let families = [
        "notice",
        "report",
        "pledge_receipt",
        "demo_request_team",
        "invitation",
        "renewal_notice",
    ];
    // Change every family so that the requests become invalid. `xor` removes a template, or adds one where there is
    // none.
    let changed = policy_with(|family| {
        family.template = family.template.xor(Some("invitation"));
        family.attachments = false;
        family.unsubscribe = true;
        family.window_hours = Some((0, 1));
        family.key_fields = &["other"];
    });
    let tokens = tokens_of(&["shop"]);
    let mut world = TestWorld::with(shop()).await;
    let first = submit_all(&world).await;
    for after in [
        config_with_shop(Some("shop"), "families=announcement"),
        config_with_shop(Some("shop"), "mails=own senders=other.example"),
        config_with(&[
            ("PRODUCER_TOKENS", &tokens),
            ("PROVIDER", "cloudflare"),
            ("EMAIL", "a binding"),
        ]),
        families
            .iter()
            .fold(shop(), |config, family| config_without_family(family, &config)),
        Config {
            policy: changed,
            ..shop()
        },
    ] {
        world.config = after;
        assert_eq!(submit_all(&world).await, first);
    }
    assert_eq!(mail_count(&world).await, 12);
}

#[tokio::test]
async fn a_forbidden_family_is_still_refused_for_a_new_key_or_another_apps_key() {
    let mut world = TestWorld::with(config_with_shop(Some("shop"), "")).await;
    record(&world, SHOP, &notice_with_key("own")).await;
    record(&world, BLOG, &notice_with_key("blogs")).await;
    world.config = config_with_shop(Some("shop"), "families=report");
    // The shop tries the blog's key. It must get the same refusal as for a new key, and learn nothing of that mail.
    let mut guess = notice_with_key("blogs");
    guess["content"]["text"] = json!("A guess.");
    for other in [notice_with_key("new"), guess] {
        let response = world
            .post(
                "/v1/intents",
                SHOP,
                &json!({ "intents": [notice_with_key("own"), other] }),
            )
            .await;
        assert_eq!(status_and_code(&response), (403, "not_allowed"));
        assert_eq!(response.body["errors"][0]["path"], "/intents/1/family");
    }
    assert_eq!(mail_count(&world).await, 2);
}

#[tokio::test]
async fn an_app_still_reaches_its_mails_when_its_token_gets_a_name() {
    let mut world = TestWorld::with(config_with_shop(None, "")).await;
    let mut later = email("ada");
    later["scheduled_at"] = json!("in 1 hour");
    let id = submit_for_ids(&world, SHOP, "/emails", &later).await.remove(0);
    world.config = config_with_shop(Some("shop"), "mails=own");
    for path in [format!("/emails/{id}"), format!("/v1/intents/{id}")] {
        assert_eq!(world.get(&path, SHOP).await.status, 200, "{path}");
    }
    world.post(&format!("/emails/{id}/cancel"), SHOP, &Json::Null).await;
    assert_eq!(world.status(&id).await, "canceled");
    for (token, events) in [(SHOP, 1), (BLOG, 0)] {
        let feed = world.get("/v1/events", token).await.body;
        assert_eq!(feed["items"].as_array().unwrap().len(), events);
    }
}

#[tokio::test]
async fn events_of_a_renamed_isolated_app_reach_no_other_app() {
    // `events` is how many of the shop's events the blog and the common webhook get.
    for (rules, events) in [("mails=own", 0), ("", 1)] {
        let mut world = TestWorld::with(config_with_shop(Some("shop"), rules)).await;
        let id = record(&world, SHOP, &notice_with_key("k")).await;
        world.config = config_with_shop(Some("store"), rules);
        world.config.app_endpoints = crate::webhook::config().app_endpoints;
        world.consume_all_once().await;
        let feed = world.get("/v1/events", BLOG).await.body;
        assert_eq!(feed["items"].as_array().unwrap().len(), events);
        assert_eq!(world.run_webhook().await.len(), events);
        let timeline = crate::message::message(&world, &id).await["timeline"].to_string();
        assert_eq!(timeline.matches("endpoint accepted").count(), events);
    }
}

#[tokio::test]
async fn a_request_with_large_files_is_still_a_duplicate_after_the_file_store_is_removed() {
    let mut world = TestWorld::with(config_with_shop(Some("shop"), ""))
        .await
        .with_file_store();
    let intents: Json = ["a", "b"]
        .map(|run| report_intent(run, json!([file("a.txt", 1_600_000)])))
        .into();
    let body = json!({ "intents": intents });
    let first = submit_for_ids(&world, SHOP, "/v1/intents", &body).await;
    world.files = None;
    assert_eq!(submit_for_ids(&world, SHOP, "/v1/intents", &body).await, first);
}

#[tokio::test]
async fn a_letterbox_row_that_repeats_a_mail_is_adopted_though_its_family_is_gone() {
    let mut world = TestWorld::with(config_with_shop(Some("shop"), "")).await;
    let id = record(&world, SHOP, &notice_with_key("k")).await;
    world.config = config_without_family("notice", &world.config);
    for key in ["k", "new"] {
        world
            .put_in_letterbox(&format!("letter-{key}"), &notice_with_key(key).to_string())
            .await;
    }
    world.tick().await;
    let letterbox_rows = world
        .sql(
            "SELECT coalesce(outbox_id, refused) FROM letterbox ORDER BY seq",
            Vec::new(),
        )
        .await;
    assert_eq!(letterbox_rows, [[id.into()], ["family_unknown".into()]]);
}

#[tokio::test]
async fn a_form_creates_one_mail_whoever_posts_it() {
    let body = pledge().to_string();
    let request = Request {
        method: "POST",
        path: "/v1/flows/pledges",
        origin: Some(FORM_ORIGIN),
        content_type: Some("application/json"),
        body: Some(body.as_bytes()),
        ..Request::default()
    };
    // `None` is a visitor's browser, which has no token.
    for senders in [[None, Some(SHOP), Some(BLOG)], [Some(SHOP), None, Some(BLOG)]] {
        let world = TestWorld::with(config_with_shop(Some("shop"), "mails=own")).await;
        for authorization in senders {
            assert!(
                world
                    .handle(&Request {
                        authorization,
                        ..request
                    })
                    .await
                    .status
                    < 300
            );
        }
        assert_eq!(mail_count(&world).await, 1);
    }
}

#[tokio::test]
async fn an_app_gets_the_same_ids_after_isolation_is_turned_on_or_off() {
    let mut world = TestWorld::with(config_with_shop(Some("shop"), "")).await;
    let shared = record(&world, BLOG, &notice_with_key("shared")).await;
    assert_eq!(record(&world, SHOP, &notice_with_key("shared")).await, shared);
    // While this mail waits, its `id` makes an intent with another key a duplicate.
    let mut with_id = notice_with_key("first");
    with_id["id"] = json!("digest");
    let digest = record(&world, SHOP, &with_id).await;

    world.config = config_with_shop(Some("shop"), "mails=own");
    assert_eq!(record(&world, SHOP, &notice_with_key("shared")).await, shared);
    with_id["idempotencyKey"] = json!("second");
    assert_eq!(record(&world, SHOP, &with_id).await, digest);
    let shop_id = record(&world, SHOP, &notice_with_key("both")).await;
    let mut other = notice_with_key("both");
    other["content"]["text"] = json!("The blog's news.");
    let blog_id = record(&world, BLOG, &other).await;

    world.config = config_with_shop(Some("shop"), "");
    assert_eq!(record(&world, SHOP, &notice_with_key("both")).await, shop_id);
    assert_eq!(record(&world, BLOG, &other).await, blog_id);
    assert_eq!(mail_count(&world).await, 4);
}

#[tokio::test]
async fn an_isolated_apps_correction_does_not_cancel_another_apps_notice() {
    let world = TestWorld::with(config_with_shop(Some("shop"), "mails=own")).await;
    let submit_notice = async |token, revision| {
        submit_for_ids(
            &world,
            token,
            "/v1/flows/renewal-notices",
            &json!({ "notices": [renewal_notice(revision, 20)] }),
        )
        .await
        .remove(0)
    };
    let ids = [submit_notice(BLOG, 0).await, submit_notice(SHOP, 1).await];
    assert_eq!(world.statuses(&ids).await, ["pending", "pending"]);
}

#[tokio::test]
async fn an_isolated_app_shares_no_mail_with_the_letterbox_or_a_form() {
    let world = TestWorld::with(config_with_shop(Some("shop"), "mails=own")).await;
    // All three requests below are about the same pledge, but each must get its own mail.
    let receipt = |revision: u32, name: &str| {
        json!({
            "family": "pledge_receipt", "key": { "pledgeId": "form-0001-0001" }, "revision": revision, "id": "digest",
            "to": "bo@example.com",
            "data": { "donorName": name, "amount": "5", "beneficiary": "Zoo", "reference": "r", "pledgedOn": "today" },
            "delay": 3_600_000,
        })
    };
    world.put_in_letterbox("letter-1", &receipt(1, "Bo").to_string()).await;
    world.tick().await;
    record(&world, SHOP, &receipt(0, "Bob")).await;
    submit_for_ids(&world, BLOG, "/v1/flows/pledges", &pledge()).await;
    assert_eq!(mail_count(&world).await, 3);
}

#[tokio::test]
async fn renaming_an_app_does_not_expose_its_keys_to_another_app() {
    let mut world = TestWorld::with(config_with_shop(Some("shop"), "")).await;
    let submit_as = async |world: &TestWorld, token| {
        submit_for_ids(world, token, "/v1/flows/invitations", &invitation(0)).await;
        record(world, token, &notice_with_key("k")).await;
    };
    submit_as(&world, SHOP).await;
    let tokens = tokens_of(&["shop", "blog"]).replace("shop:", "store:");
    world.config = config_with(&[("PRODUCER_TOKENS", &tokens), ("PRODUCER_RULES", "blog: mails=own")]);
    submit_as(&world, BLOG).await;
    // Each app has its own two invitations and one notice.
    assert_eq!(mail_count(&world).await, 6);
}

/// Three mails to one person, from these domains.
fn from_three_domains() -> Json {
    let from = |domain| {
        let mut mail = email("ada");
        mail["from"] = json!(format!("shop@{domain}.example"));
        mail
    };
    json!(["a", "b", "c"].map(from))
}

fn refused_indexes(response: &Response) -> Vec<u64> {
    let errors = response.body["errors"]
        .as_array()
        .unwrap_or_else(|| panic!("{}", response.body));
    errors.iter().map(|error| error["index"].as_u64().unwrap()).collect()
}

#[tokio::test]
async fn a_permissive_batch_gets_its_first_response_whichever_senders_are_allowed_later() {
    let senders = |domains: &str| {
        let domains: Vec<_> = domains.chars().map(|domain| format!("{domain}.example")).collect();
        config_with_shop(Some("shop"), &format!("senders={}", domains.join(",")))
    };
    // A permissive batch accepts its valid mails and lists the others. "bc" allows `b.example` and `c.example`, so the
    // mail at index 0, from `a.example`, is refused.
    for (before, refused) in [("bc", vec![0]), ("b", vec![0, 2]), ("ab", vec![2]), ("abc", vec![])] {
        let mut world = TestWorld::with(senders(before)).await;
        let first = world
            .call("POST", "/emails/batch", SHOP, &PERMISSIVE, &from_three_domains())
            .await;
        for after in ["abc", "a", "ac", "bc", "x"] {
            world.config = senders(after);
            let again = world
                .call("POST", "/emails/batch", SHOP, &PERMISSIVE, &from_three_domains())
                .await;
            assert_eq!(
                (refused_indexes(&again), &again.body["data"]),
                (refused.clone(), &first.body["data"]),
                "{before}, {after}"
            );
        }
        // Each letter of `before` allowed one mail, and the repetitions have added none.
        assert_eq!(mail_count(&world).await, before.len());
        // A different batch under the same idempotency key is a conflict.
        world.config = senders("abc");
        let other = json!([from_three_domains()[0]]);
        assert_eq!(
            world
                .call("POST", "/emails/batch", SHOP, &PERMISSIVE, &other)
                .await
                .status,
            409
        );
    }
}
