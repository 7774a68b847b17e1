//! Tests that personal data stays in the few columns meant for it, and never leaks into logs or other responses.
//!
//! The tests put a marker word into every personal field and then search for it. They also check that the retention and
//! `forget` remove the data, while duplicates are still recognised.
//!
//! `forget` is the operation that erases one person's data. The table `letters` holds mails' content, `parking` holds
//! quarantined (unreadable) input, `receipts` holds provider events, and apps write mail requests into `letterbox`.

use serde_json::{Value as Json, json};

use sealpost_testkit::{
    APP, DAY, DatabaseFault, MINUTE, TestWorld, copy_rows, event, forget_address, message_ids, notice_with_key,
    operator_get, operator_post, post_event, post_provider_event, status_and_code, text,
};

/// The marker in each test mail's address, international domain, name, subject, text and one-time link.
const NEEDLE: &str = "needle";
/// "Needle" as the content of an attachment.
const NEEDLE_IN_BASE64: &str = "TmVlZGxl";
/// The only columns that may contain personal data.
const ALLOWED_COLUMNS: [&str; 7] = [
    "attachments.body",
    "attempts.reply",
    "letters.body",
    "outbox.search_text",
    "parking.body",
    "provider_requests.body",
    "receipts.details",
];

/// Provider faults that affect a single mail.
const SINGLE_MAIL_FAULTS: [&str; 12] = [
    "slow",
    "refuse",
    "testing_address",
    "security_error",
    "conflict",
    "in_progress",
    "ok_html",
    "ok_null_id",
    "truncated_json",
    "bad_gateway_html",
    "accept_then_drop",
    "stall_body_accepted",
];
/// Provider faults that can pause all mail.
const PAUSING_FAULTS: [&str; 4] = ["unverified_domain", "invalid_key", "rate_limit", "monthly_quota"];

fn marked_mail(key: &str) -> Json {
    json!({
        "family": "report",
        "idempotencyKey": key,
        "to": { "email": format!("{key}.needle@b\u{fc}cher.needle.example"), "name": "Ada Needle" },
        "content": { "subject": "The Needle in the stack", "text": "Dear Needle, good news." },
        "tags": { "subject": "needle@example.com" },
        "attachments": [
            { "filename": "needle.pdf", "contentType": "application/x-needle", "content": "QQ==" },
            { "filename": "b.txt", "content": NEEDLE_IN_BASE64 },
        ],
    })
}

fn with_link() -> Json {
    json!({
        "family": "renewal_notice",
        "key": { "subscriptionId": "s1", "periodStart": "2026-01-03", "kind": "t72" },
        "businessAt": "2026-01-03T12:00:00Z",
        "to": "needle@example.com",
        "data": { "company": "Northwind", "customerName": "Needle", "plan": "Tea", "renewsOn": "soon",
            "amount": "EUR 19.00", "manageUrl": "https://needle.example" },
        "secret": { "cancelUrl": "https://needle.example/cancel" },
    })
}

/// Returns each `table.column` that contains the marker.
async fn columns_with_marker(world: &TestWorld) -> Vec<String> {
    let columns = "SELECT t.name, c.name FROM sqlite_schema t, pragma_table_info(t.name) c
      WHERE t.type = 'table' AND c.type = 'TEXT' ORDER BY 1, 2";
    let selects: Vec<String> = world
        .sql(columns, vec![])
        .await
        .iter()
        .map(|column| {
            let table = text(&column[0]);
            let name = text(&column[1]);
            format!(
                "SELECT '{table}.{name}' WHERE EXISTS (SELECT 1 FROM {table}
                   WHERE lower({name}) LIKE '%{NEEDLE}%' OR instr({name}, '{NEEDLE_IN_BASE64}'))"
            )
        })
        .collect();
    assert!(selects.len() > 30, "{} text columns", selects.len());
    let found = world.sql(selects.join(" UNION ALL ").leak(), vec![]).await;
    found.iter().map(|row| text(&row[0])).collect()
}

#[tokio::test]
async fn the_marker_is_detected_in_a_column_where_it_does_not_belong() {
    let world = TestWorld::new().await;
    world.record(&[marked_mail("a")]).await;
    assert_eq!(
        columns_with_marker(&world).await,
        ["attachments.body", "letters.body", "outbox.search_text"]
    );
    let wrong = "UPDATE outbox SET last_error = 'refused: A.NEEDLE@example.com'";
    world.sql(wrong, vec![]).await;
    assert_eq!(
        columns_with_marker(&world).await,
        [
            "attachments.body",
            "letters.body",
            "outbox.last_error",
            "outbox.search_text"
        ]
    );
}

/// Delivers the queued messages and adds them to `outputs`. Runs the cron job twenty minutes later.
async fn deliver_and_tick(world: &TestWorld, outputs: &mut Vec<String>) {
    let bodies: Vec<String> = world.broker.take().into_iter().map(|message| message.body).collect();
    outputs.extend(bodies.iter().cloned());
    world.deliver_bodies(&bodies).await;
    world.clock.advance(20 * MINUTE);
    world.tick().await;
}

/// Sends mails that each meet another fault of the provider.
async fn provoke_provider_faults(world: &TestWorld, outputs: &mut Vec<String>) {
    let mut intents = vec![with_link(), marked_mail("good")];
    for (number, kind) in SINGLE_MAIL_FAULTS.iter().enumerate() {
        world.mailer.fault_always_for(&format!("f{number}."), kind);
        intents.push(marked_mail(&format!("f{number}")));
    }
    outputs.push(world.submit(APP, &intents).await.body.to_string());
    for _ in 0..3 {
        deliver_and_tick(world, outputs).await;
    }
}

/// Fails each database request of a mail in turn, with errors that quote personal data.
async fn provoke_database_faults(world: &TestWorld, outputs: &mut Vec<String>) {
    let error_with_values = json!({ "baton": null, "results": [{ "type": "error", "error": {
        "message": "near needle@example.com: UNIQUE failed for 'Ada Needle'", "code": "SQLITE_ERROR" } }] });
    for (number, fault) in [
        DatabaseFault::RespondWith(200, error_with_values.to_string()),
        DatabaseFault::RespondWith(500, "panicked at needle@example.com".to_owned()),
        DatabaseFault::RespondWith(400, "Cannot read 'Ada Needle'".to_owned()),
    ]
    .into_iter()
    .enumerate()
    {
        let submit = async |step: usize| {
            let intents = json!({ "intents": [marked_mail(&format!("d{number}-{step}"))] });
            world.post("/v1/intents", APP, &intents).await.body.to_string()
        };
        // Fail each of the consumer's three round trips.
        for round_trip in 0..3 {
            outputs.push(submit(round_trip).await);
            for _ in 0..round_trip {
                world.transport.fault_next(DatabaseFault::Pass);
            }
            world.transport.fault_next(fault.clone());
            deliver_and_tick(world, outputs).await;
        }
        // Fail the app's request.
        world.transport.fault_next(fault);
        outputs.push(submit(3).await);
        deliver_and_tick(world, outputs).await;
    }
}

async fn provoke_pauses(world: &TestWorld, outputs: &mut Vec<String>) {
    for kind in PAUSING_FAULTS {
        world.mailer.fault_once(kind);
        world.record(&[marked_mail(kind)]).await;
        deliver_and_tick(world, outputs).await;
        world.clock.advance(2 * DAY);
        world.tick().await;
    }
}

async fn deliver_unreadable_input(world: &TestWorld, outputs: &mut Vec<String>) {
    let unreadable = [r#"{"to":"needle@example.com"}"#.to_owned(), "needle".to_owned()];
    world.deliver_bodies(&unreadable).await;
    world.deliver_from_dead_letter_queue(&unreadable).await;
    let corrupt_id = world.record_one(marked_mail("spoilt")).await;
    world.corrupt_content(&corrupt_id, r#"{"v":1,"to":"needle"#).await;
    deliver_and_tick(world, outputs).await;
}

async fn run_operations_with_an_address(world: &TestWorld, outputs: &mut Vec<String>) {
    let recipient = json!({ "address": "Ada Needle <needle@example.com>" });
    for path in ["/v1/suppressions", "/v1/suppressions/look-up", "/v1/suppressions/lift"] {
        outputs.push(operator_post(world, path, &recipient).await.body.to_string());
    }
    for q in ["", "needle@example.com"] {
        let found = operator_post(world, "/v1/mails/search", &json!({ "q": q })).await.body;
        assert!(found["items"][0].is_object(), "{found}");
        outputs.push(found.to_string());
    }
}

async fn inspect_every_mail(world: &TestWorld, outputs: &mut Vec<String>) {
    for mail in world.sql("SELECT id FROM outbox", vec![]).await {
        let id = text(&mail[0]);
        outputs.push(world.mail_details(&id).await.to_string());
        outputs.push(operator_get(world, &format!("/v1/explain/{id}")).await.body.to_string());
        let again = json!({ "to": "other.needle@example.com", "whose": "1" });
        outputs.push(
            operator_post(world, &format!("/v1/intents/{id}/send-again"), &again)
                .await
                .body
                .to_string(),
        );
        outputs.push(
            operator_get(world, &format!("/v1/intents/{id}/timeline"))
                .await
                .body
                .to_string(),
        );
        // These two operations reveal personal data on purpose, but must not store or log it.
        crate::message::message(world, &id).await;
        assert_eq!(
            operator_post(world, "/v1/mails/reveal", &json!({ "ids": [id] }))
                .await
                .status,
            200
        );
    }
}

async fn read_operator_lists(world: &TestWorld, outputs: &mut Vec<String>) {
    for path in [
        "/health",
        "/metrics",
        "/v1/alarms",
        "/v1/audit",
        "/v1/mails",
        "/v1/mails?which=unreached",
        "/v1/parking",
        "/v1/queues/main/stats",
        "/v1/queues/main/dead-letters",
        "/v1/rates",
        "/v1/suppressions?all=true",
        "/v1/unknown",
    ] {
        let response = operator_get(world, path).await;
        assert!([200, 503].contains(&response.status), "{path}");
        outputs.push(String::from_utf8(response.bytes()).expect("text"));
    }
}

#[tokio::test]
async fn no_fault_leaks_personal_data_into_responses_logs_or_other_columns() {
    let world = TestWorld::new().await;
    // Collects every response, queue message and log line, to be searched at the end.
    let mut outputs = Vec::new();
    provoke_provider_faults(&world, &mut outputs).await;
    provoke_database_faults(&world, &mut outputs).await;
    provoke_pauses(&world, &mut outputs).await;
    deliver_unreadable_input(&world, &mut outputs).await;
    run_operations_with_an_address(&world, &mut outputs).await;
    inspect_every_mail(&world, &mut outputs).await;
    read_operator_lists(&world, &mut outputs).await;
    outputs.push(world.logs.text());
    let leaks = |line: &&str| line.to_lowercase().contains(NEEDLE) || line.contains(NEEDLE_IN_BASE64);
    assert_eq!(outputs.iter().flat_map(|text| text.lines()).find(leaks), None);
    for place in columns_with_marker(&world).await {
        assert!(ALLOWED_COLUMNS.contains(&place.as_str()), "{place}");
    }
}

/// The person appears everywhere possible: in mails, forms, an invitation, quarantined input and a refused letterbox
/// row.
#[tokio::test]
async fn forget_removes_all_data_of_a_person_and_still_prevents_a_second_mail() {
    let world = crate::flows::world_with_forms().await;
    let ada = "Ada.Needle@example.com";
    let mail = json!({ "family": "report", "idempotencyKey": "r1", "to": ada,
        "content": { "subject": "A needle", "text": "Found." },
        "attachments": [{ "filename": "b.txt", "content": NEEDLE_IN_BASE64 }] });
    let sent = world.record(std::slice::from_ref(&mail)).await;
    for (path, extra_fields) in [
        ("demo-requests", json!({ "message": "I lost a needle" })),
        (
            "applications",
            json!({ "programme": "Needlework", "message": "Needles" }),
        ),
        (
            "pledges",
            json!({ "amount": "5", "currency": "EUR", "beneficiary": "The Needle" }),
        ),
    ] {
        let mut form = json!({ "id": format!("form-{path}"), "name": "Ada Needle", "email": ada });
        for (name, value) in extra_fields.as_object().expect("an object") {
            form[name] = value.clone();
        }
        let response = world.post(&format!("/v1/flows/{path}"), APP, &form).await;
        assert_eq!(response.status, 202, "{path}: {}", response.body);
    }
    let invitation = json!({ "programmeId": "mentoring-2027", "programme": "M", "inviterName": "Grace",
        "acceptUrl": "https://www.example.com/i/{invitation}", "colleagues": [ada] });
    let response = world.post("/v1/flows/invitations", APP, &invitation).await;
    assert_eq!(response.status, 202, "{}", response.body);
    world
        .put_in_letterbox("letter-0001", &format!(r#"{{"family":"none","to":"{ada}"}}"#))
        .await;
    world.deliver_bodies(&[format!(r#"{{"to":"{ada}"}}"#)]).await;
    let forget = async |extra_fields: Json| {
        let mut arguments = json!({ "address": "ada.needle@example.com" });
        for (name, value) in extra_fields.as_object().expect("an object") {
            arguments[name] = value.clone();
        }
        operator_post(&world, "/v1/recipients/forget", &arguments).await.body
    };
    // The four mails to Ada are still waiting (`open`), so their content cannot be removed yet.
    let preview = forget(json!({ "dryRun": true })).await;
    assert_eq!(
        (&preview["removed"]["letters"], preview["open"].as_i64()),
        (&json!(0), Some(4)),
        "{preview}"
    );
    assert_eq!(preview["mentions"], 2, "the team's mail, and the letterbox row");
    world.run_without_redelivery_for(10 * MINUTE, MINUTE).await;

    // Once everything is sent, five contents go: Ada's four, and the team's mail about her.
    let first_erasure = forget(json!({ "keepPledges": true })).await;
    let expected = json!({ "letters": 5, "attachments": 1, "parked": 1, "letterbox": 1, "leads": 1, "applications": 1,
        "invitations": 1, "pledges": 0, "formSubmissions": 2 });
    assert_eq!(
        (&first_erasure["removed"], &first_erasure["open"]),
        (&expected, &json!(0)),
        "{first_erasure}"
    );
    let all = forget(json!({})).await;
    assert_eq!(
        (&all["removed"]["pledges"], &all["removed"]["formSubmissions"]),
        (&json!(1), &json!(1))
    );
    assert_eq!(columns_with_marker(&world).await, Vec::<String>::new());

    // The repeated request still finds the first mail.
    let calls = world.mailer.call_count();
    assert_eq!(world.record(&[mail]).await, sent);
    world.deliver_ids(&[&sent[0]]).await;
    assert_eq!(world.mailer.call_count(), calls);
}

#[tokio::test]
async fn after_the_retention_the_content_is_gone_and_a_second_mail_is_still_prevented() {
    let world = TestWorld::new().await;
    let [sent, waiting] = [notice_with_key("sent"), notice_with_key("waits")];
    let ids = world.record(&[sent.clone(), waiting]).await;
    world.deliver_ids(&[&ids[0]]).await;
    world.broker.take();
    let message_id = message_ids(&world).remove(0);
    // An event of an unknown type is quarantined. The retention, seven days, removes its body too.
    let unreadable = event(&world, &message_id, "email.delivered", &json!({})).replace("delivered", "teleported");
    assert_eq!(post_event(&world, "evt_1", &unreadable).await.body["result"], "parked");
    world.clock.advance(8 * DAY);
    world.tick().await;
    let reveal = async |id: &str| {
        operator_post(&world, &format!("/v1/intents/{id}/reveal"), &json!({}))
            .await
            .status
    };
    assert_eq!((reveal(&ids[0]).await, reveal(&ids[1]).await), (404, 200));
    let entry = operator_get(&world, "/v1/parking").await.body["items"][0].clone();
    assert_eq!(entry["bodyGone"], true);
    let replay = format!("/v1/parking/{}/replay", entry["hash"].as_str().expect("a hash"));
    assert_eq!(
        status_and_code(&operator_post(&world, &replay, &json!({})).await),
        (409, "body_gone")
    );
    post_event(&world, "evt_1", &unreadable).await;
    assert_eq!(
        operator_get(&world, "/v1/parking").await.body["items"][0]["bodyGone"],
        false,
        "the provider sent it again"
    );

    world.deliver_ids(&[&ids[0]]).await;
    assert_eq!(world.record(&[sent]).await, ids[..1]);
    assert_eq!(world.mailer.accepted_count(), 1);
    // A late provider event is still recorded for the mail, which the response calls "heard".
    assert_eq!(
        post_provider_event(&world, "evt_2", &message_id, "email.complained", json!({})).await,
        "heard"
    );
    assert_eq!(world.mail_details(&ids[0]).await["delivery"], "complained");
}

#[tokio::test]
async fn a_tick_removes_as_many_old_contents_as_its_requests_allow() {
    let mut world = TestWorld::new().await;
    world.record_notices(1).await;
    world.consume_all_once().await;
    // Copy the sent mail and its content, to make 1,050. The quoted columns get a unique value in each copy.
    copy_rows(
        &world,
        "outbox",
        "'id', 'idempotency_key', 'provider_message_id'",
        1_049,
    )
    .await;
    copy_rows(&world, "letters", "'outbox_id'", 1_049).await;
    world.clock.advance(8 * DAY);
    let contents = async |world: &TestWorld| world.sql("SELECT outbox_id FROM letters", vec![]).await.len();

    // Large contents are pruned in the smallest batches.
    world.sql("UPDATE outbox SET letter_bytes = 1000000", vec![]).await;
    world.config.timing.subrequest_budget = 10;
    world.tick().await;
    assert_eq!(
        contents(&world).await,
        750,
        "the budget allows three batches of 100 of the 1,050 contents"
    );
    world.config.timing.subrequest_budget = 50;
    world.tick().await;
    assert_eq!(contents(&world).await, 0);
}

#[tokio::test]
async fn only_texts_with_the_whole_address_are_forgotten() {
    let mut world = crate::flows::world_with_forms().await;
    let ann_spellings = [
        "ann@b\u{fc}cher.example",
        "Ann <ANN@XN--BCHER-KVA.example>",
        r"\u0061nn\u0040B\u00dccher.example",
        "\u{ff41}nn@b\u{fc}cher.example",
    ];
    let others = ["joann@xn--bcher-kva.example", "ann@xn--bcher-kva.example.uk"];
    for (number, to) in ann_spellings.iter().chain(&others).enumerate() {
        // The first letterbox row is large enough to fill a page of the search.
        let filling = "x".repeat(if number == 0 { 2_100_000 } else { 0 });
        let content = format!(r#"{{"family":"none","to":"{to}","text":"{filling}"}}"#);
        world.put_in_letterbox(&format!("letter-000{number}"), &content).await;
        world.deliver_bodies(&[format!(r#"{{"to":"{to}"#)]).await;
    }
    for (number, email) in [ann_spellings[0], others[0]].into_iter().enumerate() {
        let form = json!({ "id": format!("form-000{number}"), "name": "Ann", "email": email });
        assert_eq!(world.post("/v1/flows/demo-requests", APP, &form).await.status, 202);
    }
    world.run_without_redelivery_for(3 * MINUTE, MINUTE).await;
    // The team's mail about Ann must be found although the team's address has changed.
    world.config.forms.team = "new-team@example.com".to_owned();

    let result = forget_address(&world, ann_spellings[0]).await.body;
    let expected = json!({ "letters": 2, "attachments": 0, "parked": 4, "letterbox": 4, "leads": 1, "applications": 0,
        "invitations": 0, "pledges": 0, "formSubmissions": 1 });
    assert_eq!((&result["removed"], &result["warning"]), (&expected, &Json::Null));
    let remaining =
        "SELECT intent FROM letterbox WHERE intent <> '' UNION ALL SELECT body FROM parking WHERE body <> ''
      UNION ALL SELECT body FROM letters";
    let remaining = world.sql(remaining, vec![]).await;
    let count_containing = |address: &str| remaining.iter().filter(|row| text(&row[0]).contains(address)).count();
    // Each similar address keeps its letterbox row and quarantine entry, and the first also its form's two mails.
    assert_eq!((others.map(count_containing), remaining.len()), ([4, 2], 6));
}
