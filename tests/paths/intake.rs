//! Tests of the intake, `POST /v1/intents`. Each business event, identified by the intent's key, gets one
//! mail, however often the app repeats its request and however the database fails.
//!
//! A known key with the same content is a duplicate. With other content it is a conflict
//! (`key_known_with_other_meaning`), which is detected by a fingerprint: a keyed hash of the content.

use serde_json::{Value as Json, json};

use sealpost::mail::proof::identity::{Identity, KeyValue};
use sealpost::mail::proof::keys::business_key;
use sealpost_testkit::{
    APP, DatabaseFault, Response, SECOND, TestWorld, config_with, file, notice_with_key, report_intent,
};

/// A response's status, its error code, and the `duplicate` flag of its first intent.
type Outcome<'a> = (u16, Option<&'a str>, Option<bool>);

const RECORDED: Outcome<'static> = (202, None, Some(false));
const ALREADY_RECORDED: Outcome<'static> = (202, None, Some(true));

fn outcome(response: &Response) -> Outcome<'_> {
    let duplicate = response.body["intents"][0]["duplicate"].as_bool();
    (response.status, response.body["code"].as_str(), duplicate)
}

#[tokio::test]
async fn a_lost_response_and_a_repetition_make_one_mail_under_one_id() {
    let world = TestWorld::new().await;
    // Each of these faults loses the database's response after the commit.
    let faults = [
        DatabaseFault::LoseResponse,
        DatabaseFault::GatewayAfterCommit,
        DatabaseFault::Truncate,
    ];
    for (number, fault) in faults.into_iter().enumerate() {
        let original = [notice_with_key(&format!("n{number}"))];
        world.transport.fault_next(fault.clone());
        let first = world.submit(APP, &original).await;
        assert_eq!(
            outcome(&first),
            RECORDED,
            "{fault:?}: the retried transaction must not report its own mail as a duplicate"
        );
        let second = world.submit(APP, &original).await;
        assert_eq!(outcome(&second), ALREADY_RECORDED, "{fault:?}");
        assert_eq!(
            first.body["intents"][0]["id"], second.body["intents"][0]["id"],
            "{fault:?}"
        );
    }
    assert_eq!(world.broker.len(), 3, "only the first request publishes");
    world.consume_all_once().await;
    assert_eq!(world.mailer.accepted_count(), 3);
}

#[tokio::test]
async fn keys_that_differ_only_in_whitespace_or_unicode_form_are_duplicates() {
    let world = TestWorld::new().await;
    let intent_with = |name: &str| {
        json!({ "family": "invitation", "key": { "invitationId": name }, "to": "ada@example.com",
            "data": { "inviterName": "Grace", "programme": "Tea", "acceptUrl": "https://example.com/" } })
    };
    for (first, again) in [("A-1 ", "A-1"), ("B-1", " B-1"), ("K\u{f6}ln", "Ko\u{308}ln")] {
        let [one, other] = [
            world.submit(APP, &[intent_with(first)]).await,
            world.submit(APP, &[intent_with(again)]).await,
        ];
        assert_eq!((outcome(&one), outcome(&other)), (RECORDED, ALREADY_RECORDED));
        assert_eq!(one.body["intents"][0]["id"], other.body["intents"][0]["id"]);
    }
    // In one request, too.
    let both = world.submit(APP, &[intent_with("C-1"), intent_with("C-1 ")]).await;
    assert_eq!(both.body["intents"][0]["id"], both.body["intents"][1]["id"]);
    // A mail may be stored under the caller's spelling alone.
    let old = world.submit(APP, &[intent_with("D-1 ")]).await;
    let id = old.body["intents"][0]["id"].as_str().unwrap();
    let as_spelt = Identity::Tuple(vec![("invitationId".to_owned(), KeyValue::Text("D-1 ".to_owned()))]);
    let key = business_key(world.config.keys.primary(), "invitation", &as_spelt, 0);
    let rekey = "UPDATE intent_keys SET key = ?1 WHERE outbox_id = ?2";
    world.sql(rekey, vec![key.into(), id.into()]).await;
    let again = world.submit(APP, &[intent_with("D-1 ")]).await;
    assert_eq!(
        (outcome(&again), &again.body["intents"][0]["id"]),
        (ALREADY_RECORDED, &json!(id))
    );
    world.consume_all_once().await;
    assert_eq!(world.mailer.accepted_count(), 5);
}

#[tokio::test]
async fn invalid_template_data_is_refused_with_the_path_of_the_value() {
    let world = TestWorld::new().await;
    let intent_with = |data: Json| {
        let mut all = json!({ "donorName": "Ada", "amount": "EUR 5", "beneficiary": "The museum", "pledgedOn": "1 May", "reference": "r" });
        all.as_object_mut().unwrap().extend(data.as_object().unwrap().clone());
        json!({ "family": "pledge_receipt", "key": { "pledgeId": "p" }, "to": "p@example.com", "data": all })
    };
    for (data, path, code) in [
        (
            json!({ "amount": null }),
            "/intents/1/data/amount",
            "template_data_incomplete",
        ),
        (
            json!({ "reference": ["r"] }),
            "/intents/1/data/reference",
            "template_data_invalid",
        ),
    ] {
        let response = world.submit(APP, &[notice_with_key("good"), intent_with(data)]).await;
        let error = &response.body["errors"][0];
        assert_eq!(
            (response.status, &error["path"], &error["code"]),
            (422, &json!(path), &json!(code))
        );
        assert_eq!(response.body["errors"].as_array().unwrap().len(), 1);
    }
    assert_eq!(world.count_in_state("pending").await, 0, "nothing was written");

    // A known key outranks a validation error, because the template may have changed since the mail was recorded.
    let original = intent_with(json!({}));
    assert_eq!(outcome(&world.submit(APP, &[original]).await), RECORDED);
    let incomplete = intent_with(json!({ "amount": null }));
    let known = (409, Some("key_known_with_other_meaning"), None);
    assert_eq!(outcome(&world.submit(APP, &[incomplete]).await), known);
}

#[tokio::test]
async fn a_database_error_reports_whether_anything_was_written_and_is_safe_to_retry() {
    struct Case {
        key: &'static str,
        fault: DatabaseFault,
        code: &'static str,
        expected_detail: &'static str,
        was_written: bool,
    }
    let world = TestWorld::new().await;
    let busy = DatabaseFault::RespondWith(429, "too many".to_owned());
    let cases = [
        Case {
            key: "n0",
            fault: DatabaseFault::LoseResponse,
            code: "database_ambiguous",
            expected_detail: "Repeat the very same request",
            was_written: true,
        },
        Case {
            key: "n1",
            fault: busy,
            code: "database_busy",
            expected_detail: "Nothing was written",
            was_written: false,
        },
    ];
    for Case {
        key,
        fault,
        code,
        expected_detail,
        was_written,
    } in cases
    {
        world.transport.fault_always(fault);
        let response = world.submit(APP, &[notice_with_key(key)]).await;
        world.transport.clear_lasting_fault();
        assert_eq!(outcome(&response), (503, Some(code), None));
        assert!(
            response.body["detail"].as_str().unwrap().contains(expected_detail),
            "{}",
            response.body
        );
        assert!(response.headers.iter().any(|(name, _)| *name == "retry-after"));
        assert_eq!(
            outcome(&world.submit(APP, &[notice_with_key(key)]).await),
            (202, None, Some(was_written))
        );
    }
    // The first mail was recorded but never queued. The cron job (`tick`) queues it half a minute later.
    assert_eq!(world.broker.len(), 1);
    world.clock.advance(31 * SECOND);
    assert_eq!(world.tick().await.published, 1);
    world.consume_all_once().await;
    assert_eq!(world.mailer.accepted_count(), 2);
}

#[tokio::test]
async fn rotating_the_key_secret_makes_no_second_mail_in_any_order() {
    const K1: &str = "k1:MDEyMzQ1Njc4OWFiY2RlZg==";
    const K2: &str = "k2:YWJjZGVmMDEyMzQ1Njc4OQ==";
    let both = format!("{K2},{K1}");
    let old_first = format!("{K1},{K2}");
    // Each row has the values of `KEY_SECRETS` in successive deployments. The first secret of a list hashes new mails.
    let orders: [&[&str]; 4] = [
        &[K1, &both, K2],
        &[K2, &both, K1, &both],
        &[K1, &old_first, &both, K2],
        &[&both, K2, K1],
    ];
    let mut world = TestWorld::new().await;
    for (number, order) in orders.into_iter().enumerate() {
        let original = notice_with_key(&format!("n{number}"));
        let mut other = original.clone();
        other["content"]["text"] = json!("Bad news.");
        for (step, secrets) in order.iter().enumerate() {
            world.config = config_with(&[("KEY_SECRETS", secrets)]);
            let response = world.submit(APP, std::slice::from_ref(&original)).await;
            assert_eq!(
                outcome(&response),
                (202, None, Some(step > 0)),
                "{order:?}, step {step}"
            );
            // A changed content is detected only while the secret that made its fingerprint is still configured.
            let recorded_by = order[0].split(',').next().expect("a secret");
            if !secrets.contains(recorded_by) {
                continue;
            }
            let code = Some("key_known_with_other_meaning");
            assert_eq!(
                outcome(&world.submit(APP, std::slice::from_ref(&other)).await),
                (409, code, None)
            );
        }
    }
    world.consume_all_once().await;
    assert_eq!(world.mailer.accepted_count(), orders.len());
}

/// A label, a change to an intent, and the status and `duplicate` flag expected when the changed intent follows the
/// original.
type Variation = (&'static str, fn(&mut Json), (u16, Option<bool>));

const DUPLICATE: (u16, Option<bool>) = (202, Some(true));
/// The key is the same but the content differs, which is a conflict.
const CONFLICT: (u16, Option<bool>) = (409, None);
const NEW_MAIL: (u16, Option<bool>) = (202, Some(false));

#[tokio::test]
async fn a_changed_intent_is_a_duplicate_a_conflict_or_a_new_mail() {
    let notice: &[Variation] = &[
        ("the same", |_| {}, DUPLICATE),
        (
            "address in another case",
            |intent| intent["to"]["email"] = json!(" N0@EXAMPLE.com "),
            DUPLICATE,
        ),
        (
            "recipient",
            |intent| intent["to"]["email"] = json!("other@example.com"),
            CONFLICT,
        ),
        ("name", |intent| intent["to"]["name"] = json!("Bob"), CONFLICT),
        (
            "subject",
            |intent| intent["content"]["subject"] = json!("Another"),
            CONFLICT,
        ),
        (
            "html",
            |intent| intent["content"]["html"] = json!("<p>Good news.</p>"),
            CONFLICT,
        ),
        ("tags", |intent| intent["tags"] = json!({ "a": "b" }), CONFLICT),
        (
            "window",
            |intent| intent["notAfter"] = json!("2027-01-01T00:00:00Z"),
            CONFLICT,
        ),
        ("revision", |intent| intent["revision"] = json!(1), NEW_MAIL),
        ("family", |intent| intent["family"] = json!("announcement"), NEW_MAIL),
        (
            "a key of fields",
            |intent| {
                intent.as_object_mut().unwrap().remove("idempotencyKey");
                intent["key"] = json!({ "reference": "n0" });
            },
            DUPLICATE,
        ),
    ];
    let with_files: &[Variation] = &[
        ("the same", |_| {}, DUPLICATE),
        (
            "file name",
            |intent| intent["attachments"][0]["filename"] = json!("month.pdf"),
            CONFLICT,
        ),
        (
            "content type",
            |intent| intent["attachments"][1]["contentType"] = json!("text/csv"),
            CONFLICT,
        ),
        (
            "content",
            |intent| intent["attachments"][1]["content"] = json!("QUJE"),
            CONFLICT,
        ),
        (
            "order of files",
            |intent| intent["attachments"].as_array_mut().unwrap().reverse(),
            CONFLICT,
        ),
        (
            "no files",
            |intent| drop(intent.as_object_mut().unwrap().remove("attachments")),
            CONFLICT,
        ),
        (
            "a number in the key",
            |intent| intent["key"]["period"] = json!(7),
            NEW_MAIL,
        ),
        (
            "its digits as text",
            |intent| intent["key"]["period"] = json!("7"),
            DUPLICATE,
        ),
    ];
    let files = json!([file("week.pdf", 100), file("notes.pdf", 10)]);
    let world = TestWorld::new().await;
    for (base, cases) in [
        (notice_with_key("n0"), notice),
        (report_intent("w1", files), with_files),
    ] {
        world.record(std::slice::from_ref(&base)).await;
        for (label, change, expected) in cases {
            let mut other = base.clone();
            change(&mut other);
            let response = world.submit(APP, &[other]).await;
            let (status, _, duplicate) = outcome(&response);
            assert_eq!((status, duplicate), *expected, "{label}: {}", response.body);
        }
    }
}

#[tokio::test]
async fn a_request_is_recorded_atomically_and_deduplicates_its_own_intents() {
    let world = TestWorld::new().await;
    world.record(&[notice_with_key("n41")]).await;
    let mut intents: Vec<Json> = (0..100).map(|n| notice_with_key(&format!("n{n}"))).collect();
    intents[41]["content"]["text"] = json!("Bad news.");
    intents[99] = intents[41].clone();
    let refused = world.submit(APP, &intents).await;
    assert_eq!(outcome(&refused), (409, Some("key_known_with_other_meaning"), None));
    let errors = refused.body["errors"].as_array().unwrap().iter();
    let paths: Vec<&Json> = errors.map(|error| &error["path"]).collect();
    assert_eq!(paths, ["/intents/41", "/intents/99"]);
    assert_eq!(world.broker.take().len(), 1, "only the earlier mail is queued");

    let twice = [notice_with_key("n0"), notice_with_key("n1"), notice_with_key("n0")];
    let response = world.submit(APP, &twice).await;
    let entries = response.body["intents"].as_array().unwrap();
    let duplicates: Vec<&Json> = entries.iter().map(|one| &one["duplicate"]).collect();
    assert_eq!(duplicates, [false, false, true], "the refused request recorded nothing");
    assert_eq!(entries[0]["id"], entries[2]["id"]);
    world.consume_all_once().await;
    assert_eq!(world.mailer.accepted_count(), 2);
}
