//! Tests of `POST /v1/mails/find`, which searches mails by part of an address, a name or a subject. It uses each mail's
//! `search_text` column, and fills that in where it is missing.

use sealpost_testkit::{
    DAY, TestWorld, copy_rows, list_items, notice_to, ok, operator_get, operator_post, status_and_code,
};
use serde_json::{Value as Json, json};

pub async fn find(world: &TestWorld, arguments: Json) -> Json {
    ok(operator_post(world, "/v1/mails/find", &arguments).await)
}

/// Returns the ids on the first page of results for `query`.
pub async fn found_ids(world: &TestWorld, query: &str) -> Vec<String> {
    let page = find(world, json!({ "q": query })).await;
    let items = page["items"].as_array().unwrap().iter();
    items.map(|item| item["id"].as_str().unwrap().to_owned()).collect()
}

fn mail(to: &str, subject: &str) -> Json {
    let mut intent = notice_to(&hex::encode(subject), to);
    intent["content"]["subject"] = subject.into();
    intent
}

#[tokio::test]
async fn search_matches_substrings_in_any_case_and_script_with_or_without_stored_search_text() {
    let world = TestWorld::new().await;
    let mut copied = mail("team@corp.example", "100% of_it");
    copied["bcc"] = json!("Grace O'Neil <grace@b\u{fc}cher.example>");
    let ids = world
        .record(&[
            mail("Ada Lovelace <ada@example.com>", "Your invoice #4711"),
            mail("J\u{fc}rgen Gro\u{df} <j@example.org>", "Invoice 4712"),
            mail("Иван Петров <ivan@example.net>", "ΟΔΟΣ ご注文 ＡＢＣ"),
            copied,
        ])
        .await;
    // Each query, with the indexes in `ids` of the mails that it must find.
    let cases: [(&str, &[usize]); 19] = [
        ("lovelace", &[0]),
        ("VELA", &[0]),
        ("@example.com", &[0]),
        ("\"Lovelace, Ada\"", &[0]),
        ("invoice 4711", &[0]),
        ("invoice", &[1, 0]),
        ("invoice lovelace 4712", &[]),
        ("JU\u{308}RGEN", &[1]),
        ("jurgen gross", &[1]),
        ("пЕТР", &[2]),
        ("οδος", &[2]),
        ("注文 abc", &[2]),
        ("こ注文", &[]),
        ("b\u{fc}cher", &[3]),
        ("o\u{2019}neil", &[3]),
        ("%", &[3]),
        ("of_it", &[3]),
        ("inv_ice", &[]),
        ("' OR 1=1 --", &[]),
    ];
    for is_stored in [true, false] {
        for (query, expected) in cases {
            if !is_stored {
                world.sql("UPDATE outbox SET search_text = NULL", vec![]).await;
            }
            assert_eq!(
                found_ids(&world, query).await,
                Vec::from_iter(expected.iter().map(|at| ids[*at].clone())),
                "{query}"
            );
        }
    }
    assert!(
        world
            .sql("SELECT 1 FROM outbox WHERE search_text IS NULL", vec![])
            .await
            .is_empty()
    );
}

#[tokio::test]
async fn a_templates_subject_is_searchable_but_a_secret_is_not() {
    let world = TestWorld::new().await;
    // This template's subject names the plan "Tea", and the mail's secret link contains "s3cr3t".
    let mut custom_subject = crate::message::mail_with_secret_link();
    custom_subject["subject"] = json!("Your code is S3CR3T");
    custom_subject["idempotencyKey"] = json!("own");
    let ids = world
        .record(&[crate::message::mail_with_secret_link(), custom_subject])
        .await;
    assert_eq!(found_ids(&world, "TEA").await, ids[..1]);
    assert_eq!(found_ids(&world, "your code").await, ids[1..]);
    assert_eq!(found_ids(&world, "s3c").await, [] as [String; 0]);

    // Without the template, the subject cannot be rendered for the search.
    world
        .sql("UPDATE outbox SET search_text = NULL, template = 'gone'", vec![])
        .await;
    assert_eq!(found_ids(&world, "TEA").await, [] as [String; 0]);
    world.sql("UPDATE outbox SET template = 'renewal_notice'", vec![]).await;
    assert_eq!(
        found_ids(&world, "TEA").await,
        ids[..1],
        "the incomplete search text must not have been stored"
    );
}

#[tokio::test]
async fn a_search_is_logged_without_its_words_and_ends_with_the_retention() {
    let world = TestWorld::new().await;
    let ids = world.record(&[mail("ada@example.com", "Hello")]).await;
    world.consume_all_once().await;
    assert_eq!(found_ids(&world, "hell").await, ids);
    let log = operator_get(&world, "/v1/audit").await.body;
    assert_eq!(log["items"][0]["action"], "mails_searched");
    assert!(!log.to_string().contains("hell"));
    for query in [" ", "\u{200b}", &"a".repeat(2_049)] {
        assert_eq!(
            status_and_code(&operator_post(&world, "/v1/mails/find", &json!({ "q": query })).await).1,
            "query_invalid"
        );
    }
    assert_eq!(list_items(&world, "/v1/audit").await.len(), 1);
    world.clock.advance(400 * DAY);
    world.tick().await;
    assert_eq!(found_ids(&world, "hell").await, [] as [String; 0]);
}

#[tokio::test]
async fn each_page_is_bounded_says_how_far_it_looked_and_the_pages_miss_nothing() {
    let world = TestWorld::new().await;
    let oldest = world.record_one(mail("ada@example.com", "Hello")).await;
    // Add 1,200 newer mails with another subject and no search text, which is more than one page fills in.
    copy_rows(&world, "outbox", "'id', 'idempotency_key'", 1_200).await;
    copy_rows(&world, "letters", "'outbox_id'", 1_200).await;
    world.sql("UPDATE outbox SET search_text = NULL", vec![]).await;
    world
        .sql(
            "UPDATE letters SET body = replace(body, 'Hello', 'Other') WHERE outbox_id <> ?1",
            vec![oldest.clone().into()],
        )
        .await;
    let first = find(&world, json!({ "q": "hello" })).await;
    assert_eq!((&first["items"], first["lookedBackTo"].is_string()), (&json!([]), true));
    let second = find(&world, json!({ "q": "hello", "after": first["next"] })).await;
    assert_eq!(
        (&second["items"][0]["id"], &second["next"]),
        (&json!(oldest), &Json::Null)
    );
    assert_eq!(
        found_ids(&world, "hello").await,
        [oldest.as_str()],
        "the texts are stored now"
    );

    // Page through all 1,201 mails, newest first.
    let mut seqs = Vec::new();
    let mut after = Json::Null;
    while seqs.is_empty() || !after.is_null() {
        let page = find(&world, json!({ "q": "ada", "limit": 100, "after": after })).await;
        seqs.extend(
            page["items"]
                .as_array()
                .unwrap()
                .iter()
                .map(|item| item["seq"].as_i64().unwrap()),
        );
        after = page["next"].clone();
    }
    assert_eq!(seqs, Vec::from_iter((1..=1_201).rev()));

    // Leave a gap in the sequence numbers that is wider than one page searches.
    world.skip_sequence_numbers(150_000).await;
    world.record(&[mail("bo@example.com", "Later")]).await;
    let first = find(&world, json!({ "q": "hello" })).await;
    let second = find(&world, json!({ "q": "hello", "after": first["next"] })).await;
    assert_eq!(
        (&first["items"], &second["items"][0]["id"]),
        (&json!([]), &json!(oldest))
    );
}
