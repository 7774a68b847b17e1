//! Tests of `POST /v1/mails/search`, which finds mails by an exact address, id or key, and of `POST /v1/mails/reveal`,
//! which shows their recipients and subjects and logs that access.

use std::time::Duration;

use serde_json::{Value as Json, json};

use sealpost_testkit::{
    APP, SECOND, TestWorld, config_with, copy_rows, message_ids, notice_to, notice_with_key, ok, operator_get,
    operator_post, post_provider_event, readable_policy, report_intent, status_and_code, tokens_of,
    world_with_sent_mail,
};

const SEARCH: &str = "/v1/mails/search";

async fn search(world: &TestWorld, arguments: Json) -> Json {
    ok(operator_post(world, SEARCH, &arguments).await)
}

fn ids_of(page: &Json) -> Vec<&str> {
    let items = page["items"].as_array().unwrap().iter();
    items.map(|item| item["id"].as_str().unwrap()).collect()
}

#[tokio::test]
async fn a_mail_is_found_by_an_address_an_id_or_a_key() {
    let (mut world, sent, message_id) = world_with_sent_mail().await;
    world.config.policy = readable_policy();
    // A key can be an object of fields, and each revision of it is a separate mail. The report below has three fields.
    let numbered = |revision: u32| {
        json!({ "family": "notice", "key": { "reference": 4711 }, "revision": revision, "to": "eve@example.com",
            "cc": "ada@example.com", "content": { "subject": "Invoice", "text": "Pay." } })
    };
    let ids = world
        .record(&[numbered(0), numbered(2), report_intent("w1", json!(null))])
        .await;
    let key = [("idempotency-key", "order 7")];
    let email = world
        .call("POST", "/emails", APP, &key, &crate::emails::email("bob"))
        .await;
    let email = email.body["id"].as_str().unwrap().to_owned();
    let hash = search(&world, json!({ "q": "ada@example.com" })).await["recipientHash"].clone();
    // Each query, with the mails that it finds, newest first. `n0` is the sent mail's key. Part of a key finds nothing.
    for (query, expected) in [
        (sent.as_str(), vec![&sent]),
        (&message_id, vec![&sent]),
        (" N0@Example.com ", vec![&sent]),
        ("n0", vec![&sent]),
        ("Ada <ada@example.com>", vec![&ids[2], &ids[1], &ids[0]]),
        (hash.as_str().unwrap(), vec![&ids[2], &ids[1], &ids[0]]),
        ("4711", vec![&ids[1], &ids[0]]),
        ("weekly, w1 ada", vec![&ids[2]]),
        (r#"{"readerId":"ada","period":"w1","reportId":"weekly"}"#, vec![&ids[2]]),
        ("order 7", vec![&email]),
        ("weekly", vec![]),
        ("%' OR 1 --", vec![]),
    ] {
        assert_eq!(
            ids_of(&search(&world, json!({ "q": query })).await),
            expected,
            "{query}"
        );
    }
}

/// An isolated app (`mails=own`) has keys of its own, so the same key makes two mails.
#[tokio::test]
async fn the_key_of_an_isolated_app_is_found_too() {
    let tokens = tokens_of(&["shop", "blog"]);
    let settings = [
        ("PRODUCER_TOKENS", tokens.as_str()),
        ("PRODUCER_RULES", "shop: mails=own"),
    ];
    let world = TestWorld::with(config_with(&settings)).await;
    for token in ["Bearer shop", "Bearer blog"] {
        let intents = json!({ "intents": [notice_with_key("same")] });
        assert_eq!(world.post("/v1/intents", token, &intents).await.status, 202);
    }
    assert_eq!(ids_of(&search(&world, json!({ "q": "same" })).await).len(), 2);
}

#[tokio::test]
async fn filters_and_paging_work_with_and_without_a_query() {
    let world = TestWorld::new().await;
    let mut ids = world
        .record(&["a", "b"].map(|run| report_intent(run, json!(null))))
        .await;
    world.deliver_ids(&[&ids[0]]).await;
    world.deliver_ids(&[&ids[1]]).await;
    post_provider_event(&world, "e1", &message_ids(&world)[0], "email.delivered", json!({})).await;
    world.clock.advance(SECOND);
    let notice = notice_to("c", "ada@example.com");
    ids.extend(world.record(&[notice]).await);
    let now = world.clock.now();
    for query in [json!(null), json!("ada@example.com")] {
        for (name, value, expected) in [
            ("state", "delivered", vec![&ids[0]]),
            ("state", "sent", vec![&ids[1]]),
            ("state", "waiting", vec![&ids[2]]),
            ("family", "report", vec![&ids[1], &ids[0]]),
            ("recordedFrom", &now.to_string(), vec![&ids[2]]),
            (
                "recordedUntil",
                &now.minus(Duration::from_millis(1)).to_string(),
                vec![&ids[1], &ids[0]],
            ),
        ] {
            assert_eq!(
                ids_of(&search(&world, json!({ "q": query, name: value })).await),
                expected
            );
        }
        let first = search(&world, json!({ "q": query, "limit": 2 })).await;
        let second = search(&world, json!({ "q": query, "limit": 2, "after": first["next"] })).await;
        assert_eq!([ids_of(&first), ids_of(&second)].concat(), [&ids[2], &ids[1], &ids[0]]);
        assert_eq!(second["next"], Json::Null);
    }
    for wrong in [
        json!({ "state": "lost" }),
        json!({ "limit": 101 }),
        json!({ "after": "x" }),
        json!({ "recordedFrom": "7d" }),
        json!({ "q": "x".repeat(2_049) }),
    ] {
        assert_eq!(
            status_and_code(&operator_post(&world, SEARCH, &wrong).await),
            (422, "query_invalid")
        );
    }
}

#[tokio::test]
async fn a_filtered_search_continues_on_the_next_page_after_its_scan_limit() {
    let (world, sent, _) = world_with_sent_mail().await;
    // Leave a gap in the sequence numbers that is wider than one page searches.
    world.skip_sequence_numbers(150_000).await;
    world.record(&[notice_with_key("later")]).await;
    let first = search(&world, json!({ "state": "sent" })).await;
    let second = search(&world, json!({ "state": "sent", "after": first["next"] })).await;
    assert_eq!((ids_of(&first), ids_of(&second)), (vec![], vec![sent.as_str()]));
    assert_eq!(second["next"], Json::Null);
}

#[tokio::test]
async fn a_search_among_many_mails_costs_no_more_than_among_few() {
    let mut costs = Vec::new();
    for copies in [100, 5_000] {
        let (world, sent, message_id) = world_with_sent_mail().await;
        copy_rows(
            &world,
            "outbox",
            "'id', 'idempotency_key', 'provider_message_id'",
            copies,
        )
        .await;
        let before = world.transport.rows_read();
        for query in ["", "n0@example.com", "n0", &sent, &message_id] {
            assert!(!ids_of(&search(&world, json!({ "q": query })).await).is_empty());
        }
        costs.push(world.transport.rows_read() - before);
    }
    // Fifty times the mails may read at most 10% more rows.
    assert!(costs[1] * 10 <= costs[0] * 11, "{costs:?}");
}

#[tokio::test]
async fn recipients_and_subjects_of_a_page_cost_one_round_trip_and_one_line_of_the_log() {
    let world = TestWorld::new().await;
    let ids = world.record_notices(3).await;
    // Delete the second mail's content.
    world.lose_content(&ids[1]).await;
    let selection = json!({ "ids": [ids[2], "ntc_nobody123", ids[1], ids[0]], "note": "ticket 7" });
    world.transport.reset_round_trips();
    let revealed = operator_post(&world, "/v1/mails/reveal", &selection).await.body;
    assert_eq!(world.transport.take_round_trips(), 1);
    let expected = json!([
        { "id": ids[2], "to": ["Ada <n2@example.com>"], "subject": "Subject of n2" },
        { "id": ids[1], "to": [], "subject": null },
        { "id": ids[0], "to": ["Ada <n0@example.com>"], "subject": "Subject of n0" },
    ]);
    assert_eq!(revealed["items"], expected);
    let log = operator_get(&world, "/v1/audit").await.body["items"].clone();
    let log_entry = ["action", "selection", "note"].map(|name| log[0][name].as_str().unwrap());
    // The log has the sequence numbers of the two mails whose data was shown.
    assert_eq!(log_entry, ["mails_revealed", r#"{"seqs":[3,1]}"#, "ticket 7"]);
    assert_eq!(log.as_array().unwrap().len(), 1);
    for wrong in [json!([]), json!(["ada@example.com"]), json!(vec![&ids[0]; 101])] {
        let response = operator_post(&world, "/v1/mails/reveal", &json!({ "ids": wrong })).await;
        assert_eq!(status_and_code(&response), (422, "ids_invalid"));
    }
}
