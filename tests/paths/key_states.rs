//! Tests how an app follows its mails by their keys: in a list of states, and in events.

use std::time::Duration;

use sealpost::ports::World as _;
use serde_json::{Value as Json, json};

use sealpost_testkit::{
    APP, MINUTE, TestWorld, config_with, forget_address, notice_to, ok, operator_post, policy_with, status_and_code,
};

use crate::app_outbox::hand_over;

fn key(value: impl Into<Json>) -> Json {
    json!({ "family": "notice", "idempotencyKey": value.into() })
}

/// A notice under the key `a`, with these members changed.
fn notice(more: Json) -> Json {
    let mut intent = notice_to("a", "ada@example.com");
    (intent.as_object_mut().unwrap()).extend(more.as_object().unwrap().clone());
    intent
}

async fn answers(world: &TestWorld, keys: &[Json]) -> Vec<Json> {
    let response = ok(world.post("/v1/keys/status", APP, &json!({ "keys": keys })).await);
    response["keys"].as_array().unwrap().clone()
}

async fn commit(world: &TestWorld, intent: Json) -> i64 {
    world.clock.advance(Duration::from_millis(1));
    let at = world.now().get();
    hand_over(world, Duration::ZERO, &[intent]).await;
    at
}

/// What the events of this mail say of its key, after what is due has gone out.
async fn key_in_events(world: &TestWorld, id: &str) -> Json {
    world.run_without_redelivery_for(3 * MINUTE, MINUTE).await;
    let feed = ok(world.get("/v1/events?limit=100", APP).await);
    let mut events = feed["items"].as_array().unwrap().iter();
    let mut own = events.rfind(|event| event["data"]["email_id"] == id).unwrap()["data"]["sealpost"].clone();
    (own.as_object_mut().unwrap()).retain(|name, _| name != "family" && name != "cause");
    own
}

#[tokio::test]
async fn two_hundred_keys_take_two_round_trips_and_a_bad_one_costs_only_its_own_answer() {
    let world = TestWorld::new().await;
    let mails = Vec::from_iter((0..100).map(|number| notice(key(number))));
    let ids = world.record(&mails).await;
    let mut keys = Vec::from_iter((0..197).rev().map(key));
    keys.extend([json!({ "family": "notise", "idempotencyKey": 0 }), json!(7), key("0")]);
    world.transport.reset_round_trips();
    let found = answers(&world, &keys).await;
    assert_eq!(world.transport.take_round_trips(), 2);
    for (number, answer) in found[..197].iter().rev().enumerate() {
        assert_eq!(answer["state"]["id"], json!(ids.get(number)));
        assert_eq!(
            (&answer["keyField"], answer.get("refusal")),
            (&json!("reference"), None)
        );
    }
    assert_eq!(found[197]["refusal"]["errors"][0]["code"], "family_unknown");
    assert_eq!(found[198]["refusal"]["code"], "intents_invalid");
    assert_eq!(found[199]["state"]["id"], ids[0]);

    keys.push(key(0));
    for keys in [json!(keys), json!([]), json!("a")] {
        let response = world.post("/v1/keys/status", APP, &json!({ "keys": keys })).await;
        assert_eq!(status_and_code(&response), (422, "intents_invalid"));
    }
}

#[tokio::test]
async fn keys_with_many_hashes_keep_their_order_across_statements() {
    let secrets = Vec::from_iter((0..8).map(|at| format!("k{at}:{}", at.to_string().repeat(44))));
    let world = TestWorld::with(config_with(&[("KEY_SECRETS", &secrets.join(","))])).await;
    let ids = world.record(&[0, 100, 199].map(|number| notice(key(number)))).await;
    world.transport.reset_round_trips();
    let found = answers(&world, &Vec::from_iter((0..200).map(key))).await;
    assert_eq!(world.transport.take_round_trips(), 2);
    assert_eq!(json!([0, 100, 199].map(|at| &found[at]["state"]["id"])), json!(ids));
}

#[tokio::test]
async fn a_key_names_its_last_change_and_whether_that_stands_refused() {
    let world = TestWorld::new().await;
    let last = async || answers(&world, &[key("a")]).await.remove(0);
    let change = |at, refused| json!({ "committedAt": at, "seq": 0, "refused": refused });
    let at = commit(&world, notice(json!({ "cancel": true }))).await;
    assert_eq!(
        last().await,
        json!({ "keyField": "reference", "lastChange": change(at, false) })
    );
    let at = commit(&world, notice(json!({ "replace": true, "to": "ada" }))).await;
    assert_eq!(last().await["lastChange"], change(at, true));
    commit(&world, notice(json!({}))).await;
    assert_eq!(last().await["lastChange"], change(at, false));
    let at = commit(&world, notice(json!({ "replace": true, "to": "ada" }))).await;
    assert_eq!(last().await["lastChange"], change(at, true));
    commit(&world, notice(json!({ "replace": true, "delay": 3_600_000 }))).await;
    assert_eq!(last().await["state"]["status"], "pending");
}

#[tokio::test]
async fn events_carry_the_key_as_it_was_given_until_it_is_erased() {
    let world = TestWorld::new().await;
    let mut id = String::new();
    for given in [
        json!({ "idempotencyKey": " a ", "revision": 0 }),
        json!({ "idempotencyKey": 9_007_199_254_740_993_i64, "revision": 0 }),
        json!({ "key": { "reference": 7 }, "revision": 2 }),
    ] {
        let mut intent = notice(given.clone());
        intent["idempotencyKey"] = given["idempotencyKey"].clone();
        id = world.record_one(intent).await;
        assert_eq!(key_in_events(&world, &id).await, given);
    }
    let copy = operator_post(&world, &format!("/v1/intents/{id}/send-again"), &json!({})).await;
    assert_eq!(
        key_in_events(&world, copy.body["id"].as_str().unwrap()).await,
        json!({})
    );
    forget_address(&world, "ada@example.com").await;
    assert_eq!(key_in_events(&world, &id).await, json!({}));
}

#[tokio::test]
async fn no_event_has_the_key_of_a_mail_with_a_secret_or_of_a_sensitive_one() {
    let mut world = TestWorld::new().await;
    let content = json!({ "subject": "Your code", "text": "481516" });
    let with_secret = notice(json!({ "secret": { "code": "481516" }, "content": content }));
    let id = world.record_one(with_secret).await;
    assert_eq!(key_in_events(&world, &id).await, json!({}));

    let id = world.record_one(notice(key("b"))).await;
    world.config.policy = policy_with(|family| family.sensitive = Some(true));
    assert_eq!(key_in_events(&world, &id).await, json!({}));
}

#[tokio::test]
async fn the_events_of_a_replaced_mail_say_so_while_another_mail_has_its_key() {
    let world = TestWorld::new().await;
    let id_after = async |more| {
        commit(&world, notice(more)).await;
        answers(&world, &[key("a")]).await[0]["state"]["id"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let is_replaced = async |id| key_in_events(&world, id).await["replaced"] == true;
    let sent = id_after(json!({ "replace": true })).await;
    assert!(!is_replaced(&sent).await);
    let moved = id_after(json!({ "replace": true, "delay": 3_600_000 })).await;
    assert!(is_replaced(&sent).await);
    id_after(json!({ "cancel": true })).await;
    assert!(!is_replaced(&moved).await);
    assert_eq!(id_after(json!({ "replace": true })).await, sent);
    assert_eq!((is_replaced(&sent).await, is_replaced(&moved).await), (false, true));
}
