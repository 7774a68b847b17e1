//! Tests that one key is one mail however it is spelt, that another secret is other content, and whom an `id` merges.

use std::time::Duration;

use serde_json::{Value as Json, json};

use sealpost::mail::proof::identity::{Identity, KeyValue};
use sealpost::mail::proof::keys::{business_key, send_id_hash};
use sealpost_testkit::{APP, HOUR, MINUTE, TestWorld, config_with, notice_to, ok, policy_with, status_and_code};

use crate::app_outbox::hand_over;
use crate::flows::renewals;

const CONFLICT: (u16, &str) = (409, "key_known_with_other_meaning");

fn notice(key: &Json) -> Json {
    let mut intent = notice_to("unused", "ada@example.com");
    intent.as_object_mut().unwrap().remove("idempotencyKey");
    with(intent, key)
}

fn with(mut intent: Json, more: &Json) -> Json {
    intent
        .as_object_mut()
        .unwrap()
        .extend(more.as_object().unwrap().clone());
    intent
}

fn spellings_of_seven() -> [Json; 5] {
    [
        json!({ "key": { "reference": 7 } }),
        json!({ "key": { "reference": "7" } }),
        json!({ "key": { "reference": " 7" } }),
        json!({ "idempotencyKey": "7" }),
        json!({ "idempotencyKey": 7 }),
    ]
}

async fn found(world: &TestWorld, key: &Json) -> Json {
    let key = with(json!({ "family": "notice" }), key);
    ok(world.post("/v1/keys/status", APP, &key).await)["intents"][0].clone()
}

async fn accepted(world: &TestWorld, intents: &[Json]) -> Json {
    let response = world.submit(APP, intents).await;
    assert_eq!(response.status, 202, "{}", response.body);
    response.body["intents"].clone()
}

#[tokio::test]
async fn each_spelling_finds_the_mail_of_each_other_by_every_way_in() {
    let all = spellings_of_seven().map(|key| notice(&key));
    for first in &all {
        let world = TestWorld::new().await;
        let id = accepted(&world, std::slice::from_ref(first)).await[0]["id"].take();
        for key in spellings_of_seven() {
            assert_eq!(found(&world, &key).await["id"], id, "{key}");
            let other = with(notice(&key), &json!({ "to": "bo@example.com" }));
            assert_eq!(status_and_code(&world.submit(APP, &[other]).await), CONFLICT, "{key}");
        }
        for (at, intent) in all.iter().enumerate() {
            assert_eq!(accepted(&world, std::slice::from_ref(intent)).await[0]["id"], id);
            world
                .put_in_letterbox(&format!("row-number-{at}"), &intent.to_string())
                .await;
        }
        hand_over(&world, MINUTE, &all).await;
        world
            .post("/v1/replays", APP, &json!({ "batch": "b", "intents": all }))
            .await;
        world.run_without_redelivery_for(10 * MINUTE, MINUTE).await;
        assert_eq!(world.mailer.accepted_count(), 1, "{first}");
        assert!(found(&world, &json!({ "idempotencyKey": "007" })).await.is_null());
    }
}

#[tokio::test]
async fn spellings_in_one_request_are_one_mail_or_a_conflict() {
    let all = spellings_of_seven().map(|key| notice(&key));
    let world = TestWorld::new().await;
    let other = with(all[3].clone(), &json!({ "to": "bo@example.com" }));
    let refusal = world.submit(APP, &[all[0].clone(), other]).await;
    assert_eq!(status_and_code(&refusal), CONFLICT);
    assert_eq!(refusal.body["errors"][0]["path"], "/intents/1");

    let mails = accepted(&world, &all).await;
    assert!((1..all.len()).all(|at| mails[at]["id"] == mails[0]["id"] && mails[at]["duplicateOf"] == "key"));
    let world = TestWorld::new().await;
    for (at, intent) in all.iter().enumerate() {
        world
            .put_in_letterbox(&format!("row-number-{at}"), &intent.to_string())
            .await;
    }
    world.run_without_redelivery_for(10 * MINUTE, MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn if_two_spellings_are_stored_as_two_mails_each_finds_its_own() {
    let world = TestWorld::new().await;
    let [number, text, ..] = spellings_of_seven().map(|key| notice(&key));
    let text = with(text, &json!({ "to": "bo@example.com" }));
    let other_key = with(text.clone(), &json!({ "key": { "reference": "other" } }));
    let ids = world.record(&[number.clone(), other_key]).await;
    let identity = Identity::Tuple(vec![("reference".to_owned(), KeyValue::Text("7".to_owned()))]);
    let key = business_key(world.config.keys.primary(), "notice", &identity, 0);
    let rekey = "UPDATE intent_keys SET key = ?1 WHERE outbox_id = ?2";
    world.sql(rekey, vec![key.into(), ids[1].clone().into()]).await;
    assert_eq!(world.record(&[number, text]).await, ids);
}

#[tokio::test]
async fn a_deployment_may_reorder_any_number_of_key_fields() {
    const FIELDS: [&str; 5] = ["e", "b", "d", "a", "c"];
    const REVERSED: [&str; 5] = ["c", "a", "d", "b", "e"];
    for count in 2..=FIELDS.len() {
        let key = |value: fn(usize) -> Json| Json::from_iter((0..count).map(|at| (FIELDS[at], value(at))));
        let mut world = TestWorld::new().await;
        world.config.policy = policy_with(|family| family.key_fields = &FIELDS[..count]);
        let id = world.record_one(notice(&json!({ "key": key(|at| at.into()) }))).await;
        assert_eq!(world.sql("SELECT key FROM intent_keys", vec![]).await.len(), 1);
        world.config.policy = policy_with(|family| family.key_fields = &REVERSED[FIELDS.len() - count..]);
        let as_texts = json!({ "key": key(|at| at.to_string().into()) });
        assert_eq!(found(&world, &as_texts).await["id"], id, "{count}");
        assert_eq!(world.record_one(notice(&as_texts)).await, id, "{count}");
    }
}

#[tokio::test]
async fn another_secret_is_a_conflict_unless_the_stored_mail_was_hashed_without_it() {
    let coded = |code: &str| {
        with(
            notice_to("user-1", "ada@example.com"),
            &json!({ "secret": { "code": code } }),
        )
    };
    let world = TestWorld::new().await;
    let id = world.record_one(coded("111111")).await;
    assert_eq!(world.record_one(coded("111111")).await, id);
    for other in [coded("222222"), notice_to("user-1", "ada@example.com")] {
        assert_eq!(status_and_code(&world.submit(APP, &[other]).await), CONFLICT);
    }

    let world = TestWorld::new().await;
    let id = world.record_one(notice_to("user-1", "ada@example.com")).await;
    assert_eq!(status_and_code(&world.submit(APP, &[coded("111111")]).await), CONFLICT);
    // Version 1 has hashed every secret as none.
    world.sql("UPDATE outbox SET fingerprint_version = 1", vec![]).await;
    assert_eq!(world.record_one(coded("111111")).await, id);
    let to_other = with(coded("111111"), &json!({ "to": "bo@example.com" }));
    assert_eq!(status_and_code(&world.submit(APP, &[to_other]).await), CONFLICT);
}

fn labelled(key: &str, people: &Json) -> Json {
    let intent = with(
        notice_to(key, "ada@example.com"),
        &json!({ "id": "order-7", "delay": 300_000 }),
    );
    with(intent, people)
}

#[tokio::test]
async fn an_id_merges_only_mails_to_the_same_people() {
    let people = [
        json!({}),
        json!({ "to": "seller@example.com" }),
        json!({ "cc": "seller@example.com" }),
        // These two are the people of the first and of the third.
        json!({ "to": "Ada Lovelace <ADA@example.com>" }),
        json!({ "to": ["seller@example.com", "ada@example.com"] }),
    ];
    let intents = Vec::from_iter(
        people
            .iter()
            .enumerate()
            .map(|(at, people)| labelled(&format!("k{at}"), people)),
    );
    for (is_one_request, is_hashed_without_people) in [(true, false), (false, false), (false, true)] {
        let world = TestWorld::new().await;
        let mut ids = Vec::new();
        for request in intents.chunks(if is_one_request { intents.len() } else { 1 }) {
            ids.extend(Vec::from_iter(
                accepted(&world, request)
                    .await
                    .as_array()
                    .unwrap()
                    .iter()
                    .map(|mail| mail["id"].clone()),
            ));
            if is_hashed_without_people {
                let hash = send_id_hash(&world.config.recipient_secret, "notice", "order-7", &[]);
                world.sql("UPDATE outbox SET send_id = ?1", vec![hash.into()]).await;
            }
        }
        assert_eq!((&ids[3], &ids[4]), (&ids[0], &ids[2]));
        world.run_without_redelivery_for(HOUR, 5 * MINUTE).await;
        assert_eq!(world.mailer.accepted_count(), 3);
    }
}

#[tokio::test]
async fn a_merged_request_is_remembered_after_its_mail_has_left() {
    let world = TestWorld::new().await;
    let [first, merged] = ["41", "42"].map(|key| labelled(key, &json!({})));
    let id = world.record_one(first).await;
    for _ in 0..2 {
        let mail = accepted(&world, std::slice::from_ref(&merged)).await[0].take();
        assert_eq!((&mail["id"], &mail["duplicateOf"]), (&json!(id), &json!("id")));
        let rows = hand_over(&world, Duration::ZERO, std::slice::from_ref(&merged)).await;
        assert_eq!(rows["rows"][0]["id"], id);
        world.run_without_redelivery_for(HOUR, 5 * MINUTE).await;
    }
    assert_eq!(world.mailer.accepted_count(), 1);
    let state = found(&world, &json!({ "key": { "reference": 42 } })).await;
    assert_eq!((&state["status"], &state["merged"]), (&json!("sent"), &json!(true)));
    assert!(found(&world, &json!({ "idempotencyKey": 41 })).await["merged"].is_null());
    let changed = with(merged, &json!({ "to": "bo@example.com" }));
    assert_eq!(status_and_code(&world.submit(APP, &[changed]).await), CONFLICT);
}

#[tokio::test]
async fn an_idempotency_key_takes_what_a_key_field_takes() {
    let world = TestWorld::new().await;
    let first = accepted(
        &world,
        &[notice(&json!({ "idempotencyKey": "welcome-mu\u{308}ller " }))],
    )
    .await;
    for key in [
        json!({ "key": { "reference": "welcome-müller" } }),
        json!({ "idempotencyKey": "welcome-müller" }),
    ] {
        assert_eq!(accepted(&world, &[notice(&key)]).await[0]["id"], first[0]["id"]);
    }
}

#[tokio::test]
async fn a_correction_is_not_merged_into_the_mail_that_it_corrects() {
    let world = TestWorld::new().await;
    let reminder = |revision| notice(&json!({ "idempotencyKey": "a", "id": "reminder", "revision": revision }));
    accepted(&world, &[reminder(0)]).await;
    assert_eq!(accepted(&world, &[reminder(1)]).await[0]["duplicate"], false);
}

/// A Durable Object takes no text of more than 2 MB as an argument.
#[tokio::test]
async fn the_hashes_of_a_full_request_fit_into_an_argument() {
    fn longest_text(value: &Json) -> usize {
        match value {
            Json::Array(items) => items.iter().map(longest_text).max().unwrap_or(0),
            Json::Object(members) => members.values().map(longest_text).max().unwrap_or(0),
            Json::String(text) => text.len(),
            Json::Null | Json::Bool(_) | Json::Number(_) => 0,
        }
    }
    let secrets = "b:BBBBBBBBBBBBBBBBBBBBBBBB,a:AAAAAAAAAAAAAAAAAAAAAAAA";
    let world = TestWorld::with(config_with(&[("KEY_SECRETS", secrets)])).await;
    let report = |id| {
        notice(&json!({ "family": "report", "key": { "reportId": id, "period": 2, "readerId": 3 }, "revision": 20 }))
    };
    accepted(&world, &Vec::from_iter((0..100).map(report))).await;
    let renewal = |id: u32| with(renewals::notice(20, 10), &json!({ "subscriptionId": id.to_string() }));
    renewals::submit_notices(&world, &Vec::from_iter((0..100).map(renewal))).await;
    for body in world.transport.bodies() {
        let bytes = longest_text(&serde_json::from_str(&body).unwrap());
        assert!(bytes < 2_000_000, "{bytes}");
    }
}

#[tokio::test]
async fn the_status_of_a_key_names_the_only_key_field() {
    let world = TestWorld::new().await;
    for (family, field) in [("notice", json!("reference")), ("report", Json::Null)] {
        let key = json!({ "family": family, "idempotencyKey": 7 });
        assert_eq!(ok(world.post("/v1/keys/status", APP, &key).await)["keyField"], field);
    }
}

#[tokio::test]
async fn a_correction_replaces_a_renewal_notice_whose_id_was_a_number() {
    for revision in [0, 1] {
        let world = TestWorld::new().await;
        let earlier = json!({ "family": "renewal_notice", "to": "ada@example.com", "revision": revision,
            "key": { "subscriptionId": 7, "periodStart": "2026-01-01", "kind": "renewal" }, "businessAt": "2026-01-08T12:00:00Z",
            "data": { "customerName": "Ada", "plan": "Box", "renewsOn": "soon", "amount": "EUR 1", "manageUrl": "https://example.com" } });
        let id = world.record_one(earlier).await;
        renewals::submit_notices(
            &world,
            &[with(renewals::notice(2, 10), &json!({ "subscriptionId": "7" }))],
        )
        .await;
        assert_eq!(world.status(&id).await, "canceled");
    }
}

#[tokio::test]
async fn a_merged_request_is_no_conflict_under_any_of_its_hashing_secrets() {
    let (old, new) = ("a:AAAAAAAAAAAAAAAAAAAAAAAA", "b:BBBBBBBBBBBBBBBBBBBBBBBB");
    let mut world = TestWorld::with(config_with(&[("KEY_SECRETS", old)])).await;
    let first = accepted(&world, &[notice(&json!({ "idempotencyKey": "a", "id": "digest" }))]).await;
    let merged = notice(
        &json!({ "idempotencyKey": "b", "id": "digest", "content": { "subject": "More", "text": "Another comment." } }),
    );
    for secrets in [&format!("{new},{old}"), old, new] {
        world.config = config_with(&[("KEY_SECRETS", secrets)]);
        let response = accepted(&world, std::slice::from_ref(&merged)).await;
        assert_eq!(response[0]["id"], first[0]["id"], "{secrets}");
    }
}
