//! Upgrade tests: the current version must migrate and use the database of every earlier release without losing
//! anything.
//!
//! Each release has an SQL dump and a *record*: a JSON file with its settings, the requests that it received, and its
//! responses (`answer`). A record lists its mails by *stage*, a name for the mail's situation, such as
//! `waiting_for_later`. README.md explains how they were recorded.
//!
//! A `Program` is the current Worker on such a database, with a fake queue and provider. The checks return *faults*:
//! messages that name the mail, list or table that differs.
#![allow(
    unreachable_pub,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::string_slice,
    reason = "a test stops where something is not as expected, in its helpers too"
)]

mod apps;
mod arrival;
mod corrected;
mod final_states;
mod limits;
mod notes;
mod program;

use std::time::Duration;

use program::Program;
use serde_json::{Map, Value as Json, json};

/// The SQL dump and the record of each release.
const RELEASES: [(&str, &str); 11] = [
    (include_str!("schema-5.sql"), include_str!("schema-5.json")),
    (include_str!("schema-7.sql"), include_str!("schema-7.json")),
    (include_str!("schema-11.sql"), include_str!("schema-11.json")),
    (include_str!("schema-15.sql"), include_str!("schema-15.json")),
    (include_str!("schema-21.sql"), include_str!("schema-21.json")),
    (include_str!("schema-27.sql"), include_str!("schema-27.json")),
    (include_str!("schema-31.sql"), include_str!("schema-31.json")),
    (include_str!("schema-32.sql"), include_str!("schema-32.json")),
    (
        include_str!("schema-32-0.9.0.sql"),
        include_str!("schema-32-0.9.0.json"),
    ),
    (
        include_str!("schema-35-0.10.0.sql"),
        include_str!("schema-35-0.10.0.json"),
    ),
    (
        include_str!("schema-35-0.11.0.sql"),
        include_str!("schema-35-0.11.0.json"),
    ),
];
const HOUR: Duration = Duration::from_secs(3_600);

/// Data losses that a careless migration could cause, each with the start of the fault that must be reported.
const LOSSES: &[(&str, &str)] = &[
    ("UPDATE outbox SET last_error = NULL", "dead_recipient/lastError"),
    ("UPDATE outbox SET not_before = NULL", "waiting_for_later/notBefore"),
    ("UPDATE attempts SET http_status = NULL", "failed/attempts/0/httpStatus"),
    ("UPDATE receipts SET detail = NULL", "sent_bounced/receipts/0/detail"),
    ("DELETE FROM events WHERE cause = 'published'", "published/events"),
    (
        "DELETE FROM intent_keys",
        "waiting: the same request makes another mail",
    ),
    (
        "UPDATE suppressions SET until = NULL",
        "/v1/suppressions?all=true/items",
    ),
    ("DELETE FROM pauses_behind", "/v1/pauses/items"),
    ("UPDATE parking SET origin = NULL", "/v1/parking/items"),
    ("UPDATE leads SET phone = NULL", "leads/0/phone"),
];

/// Each release's record, with its tables as the member `tables`.
fn records() -> impl Iterator<Item = Json> {
    RELEASES.into_iter().map(|(tables, record)| {
        let mut record: Json = serde_json::from_str(record).expect("the record is JSON");
        println!("the release {}", record["commit"]);
        record["tables"] = tables.into();
        corrected::correct(&mut record);
        record
    })
}

fn members(value: &Json) -> &Map<String, Json> {
    value.as_object().unwrap_or_else(|| panic!("no object: {value}"))
}

fn list(value: &Json) -> &[Json] {
    value.as_array().unwrap_or_else(|| panic!("no list: {value}"))
}

fn text(value: &Json) -> &str {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}"))
}

/// Like `members`, but empty for a section that older records lack.
fn members_if_any(value: &Json) -> impl Iterator<Item = (&String, &Json)> {
    value.as_object().into_iter().flatten()
}

/// Loads a release's database and files, runs the SQL in `change`, and migrates. `settings` override the recorded ones.
async fn open(record: &Json, change: &str, settings: &[(&str, &str)]) -> Program {
    let mut settings = settings.to_vec();
    // The first entry with a name wins, so the overrides come first.
    settings.extend(
        members(&record["settings"])
            .iter()
            .map(|(name, value)| (name.as_str(), text(value))),
    );
    let tables = format!("{}{change};", text(&record["tables"]));
    let mut program = Program::open(&tables, &record["recordedAt"], &settings).await;
    program.set_families(&record["urgent"], &Json::Null);
    for (key, content) in members_if_any(&record["files"]) {
        program.store_file(key, text(content));
    }
    program
}

async fn open_unchanged(record: &Json) -> Program {
    open(record, "", &[]).await
}

/// Adds a fault for each expected value that is missing or different. New members and list entries are allowed.
fn compare(path: &str, recorded: &Json, current: &Json, faults: &mut Vec<String>) {
    match (recorded, current) {
        (Json::Object(recorded), Json::Object(current)) => {
            for (name, recorded) in recorded {
                compare(
                    &format!("{path}/{name}"),
                    recorded,
                    current.get(name).unwrap_or(&json!("gone")),
                    faults,
                );
            }
        }
        (Json::Array(recorded), Json::Array(current)) if recorded.len() == current.len() => {
            for (at, (recorded, current)) in recorded.iter().zip(current).enumerate() {
                compare(&format!("{path}/{at}"), recorded, current, faults);
            }
        }
        // If the lengths differ, the recorded entries must still appear in the same order.
        (Json::Array(recorded), Json::Array(current)) => {
            let mut rest = current.iter();
            let is_preserved = |recorded: &Json, current: &Json| {
                let mut faults = Vec::new();
                compare(path, recorded, current, &mut faults);
                faults.is_empty()
            };
            if !recorded
                .iter()
                .all(|recorded| rest.any(|current| is_preserved(recorded, current)))
            {
                faults.push(format!(
                    "{path}: of {} entries, some are not among the {} now",
                    recorded.len(),
                    current.len()
                ));
            }
        }
        // 0.3.0 gave these mails a `Message-ID`, but returned null for it.
        (Json::Null, Json::String(current))
            if path.ends_with("/message_id") && current.ends_with(".stored@example.org>") => {}
        (Json::String(recorded), Json::String(current))
            if path.starts_with("/v1/alarms/")
                && path.ends_with("/text")
                && corrected::names_the_same(recorded, current) => {}
        // An alarm links to any one of its mails.
        (Json::String(recorded), Json::String(current))
            if path.starts_with("/v1/alarms/")
                && [recorded, current].iter().all(|link| link.contains("/dashboard/mail/"))
                && path.ends_with("/link") => {}
        // The record has `0` where the Worker wrote `0.0`.
        (Json::Number(recorded), Json::Number(current)) if recorded.as_f64() == current.as_f64() => {}
        _ if recorded == current => {}
        _ => faults.push(format!("{path}: {recorded}, now {current}")),
    }
}

/// Repeats each mail's original request, which must return the same mail and record no new one.
async fn repeat_all(program: &Program, record: &Json) -> Vec<String> {
    let count = async || program.query_json("SELECT count(*) || '' FROM outbox".to_owned()).await;
    let mut faults = Vec::new();
    for (stage, mail) in members(&record["mails"])
        .iter()
        .filter(|(_, mail)| !mail["request"].is_null())
    {
        let (request, before) = (&mail["request"], count().await);
        let (status, response) = program.request(request).await;
        if status >= 300 || !response.to_string().contains(text(&mail["id"])) || count().await != before {
            faults.push(format!(
                "{stage}: the same request makes another mail: {status} {response}"
            ));
        } else if !request["answer"].is_null() {
            compare(&format!("{stage}/request"), &request["answer"], &response, &mut faults);
        }
    }
    faults
}

/// Returns every difference between this version's responses and the recorded ones.
async fn faults(program: &Program, record: &Json) -> Vec<String> {
    let mut faults = Vec::new();
    for (path, recorded) in members(&record["lists"]) {
        let mut current = program.get(path).await;
        // Releases up to 0.5.0 ordered suppressions by hash, so sort both lists before comparing.
        let mut recorded = recorded.clone();
        if path.starts_with("/v1/suppressions") {
            for page in [&mut recorded, &mut current] {
                let items = page["items"].as_array_mut().expect("a list");
                items.sort_by_key(|one| format!("{}{}", one["recipientHash"], one["family"]));
            }
        }
        compare(path, &recorded, &current, &mut faults);
    }
    // Business tables, such as `leads`, are compared directly, in the columns that the release had.
    for (table, recorded) in members(&record["business"]) {
        let columns: Vec<String> = members(&recorded[0])
            .keys()
            .map(|name| format!("'{name}', {name}"))
            .collect();
        let rows = program
            .query_json(format!("SELECT json_object({}) FROM {table}", columns.join(", ")))
            .await;
        compare(table, recorded, &rows.into(), &mut faults);
    }
    for (stage, mail) in members(&record["mails"]) {
        let response = program.get(&format!("/v1/intents/{}", text(&mail["id"]))).await;
        compare(stage, &mail["answer"], &response, &mut faults);
    }
    faults.extend(apps::faults(program, record).await);
    faults.extend(repeat_all(program, record).await);
    faults
}

#[tokio::test]
async fn responses_about_stored_data_are_unchanged() {
    for record in records() {
        assert_eq!(
            faults(&open_unchanged(&record).await, &record).await,
            Vec::<String>::new()
        );
    }
}

#[tokio::test]
async fn the_rates_count_the_mails_that_a_release_has_sent() {
    for record in records() {
        let program = open_unchanged(&record).await;
        let sent = program.get("/v1/mails?which=sent&limit=100").await;
        let count = |words: &[&str]| {
            let mails = list(&sent["items"]).iter();
            mails
                .filter(|mail| words.iter().any(|word| mail["delivery"] == *word))
                .count()
        };
        let (delivered, bounced) = (count(&["delivered", "complained"]), count(&["bounced"]));
        let total = program.get("/v1/rates?days=366").await["total"].clone();
        assert!(
            delivered > 0 && bounced > 0 && total["acceptMeanMs"].is_i64(),
            "{total}"
        );
        assert_eq!(
            json!([total["sent"], total["delivered"], total["bounced"], total["complained"]]),
            json!([list(&sent["items"]).len(), delivered, bounced, count(&["complained"])])
        );
    }
}

#[tokio::test]
async fn the_comparison_detects_a_migration_that_loses_data() {
    for record in records() {
        let losses = [LOSSES, if apps::has_apps(&record) { apps::LOSSES } else { &[] }].concat();
        let mut changes: Vec<&str> = losses.iter().map(|(change, _)| *change).collect();
        // From schema 16 on, the time of queueing is stored in the mail's row rather than in `events`.
        if text(&record["tables"]).contains("outbox_first_events") {
            changes.push("UPDATE outbox SET published_at = 0 WHERE published_at > 0");
        }
        let program = open(&record, &changes.join(";\n"), &[]).await;
        let reported = faults(&program, &record).await;
        for (change, fault) in losses {
            assert!(
                reported.iter().any(|reported| reported.starts_with(fault)),
                "{change}: {reported:#?}"
            );
        }
    }
}

#[tokio::test]
async fn the_newer_key_secret_finds_every_mail_recorded_since_the_rotation() {
    for record in records() {
        let (newer_secret, _) = text(&record["settings"]["KEY_SECRETS"])
            .split_once(',')
            .expect("two secrets");
        let faults = repeat_all(&open(&record, "", &[("KEY_SECRETS", newer_secret)]).await, &record).await;
        // Only the mail `past_retention` was recorded before the newer secret was added.
        assert!(
            faults.len() == 1 && faults[0].starts_with("past_retention:"),
            "{faults:#?}"
        );
    }
}

#[tokio::test]
async fn stored_quarantine_entries_and_dead_letters_can_be_retried() {
    for record in records() {
        let program = open_unchanged(&record).await;
        program.run_for(12 * HOUR, 4 * HOUR).await;
        // The letterbox is the table into which apps write mail requests. This row was quarantined for its address.
        let fix = "UPDATE letterbox SET intent = json_set(intent, '$.to', 'mended@example.com') WHERE id = 'letter-refused' RETURNING '0'";
        program.query_json(fix.to_owned()).await;
        // Replay the quarantine. Only two entries can succeed: the letterbox row that was just fixed, and an event
        // whose time lay in the future.
        let mut replayed = Vec::new();
        for entry in list(&record["lists"]["/v1/parking"]["items"])
            .iter()
            .filter(|entry| entry["source"] != "outbox")
        {
            let path = format!("/v1/parking/{}/replay", text(&entry["hash"]));
            if program.operation(&path, &json!({})).await.0 == 200 {
                replayed.push(text(&entry["reason"]));
            }
        }
        assert_eq!(replayed, ["address_at_missing", "receipt_time_invalid"]);
        // From 0.8.0 on, the record has a learnt quota, in whose backlog the dead letter would wait for its turn.
        program.operation("/v1/pauses/*/lift", &json!({})).await;
        let dead = json!({ "ids": [record["mails"]["dead_recipient"]["id"]] });
        let (_, retried) = program.operation("/v1/queues/main/retry-dead", &dead).await;
        assert_eq!(retried["items"][0]["result"], "retried", "{retried}");
        program.run_for(2 * HOUR, HOUR).await;
        let at_provider = program.mails();
        let files_to = |address: &str| {
            at_provider
                .iter()
                .find(|sent| sent.to == address)
                .map(|sent| sent.files.len())
        };
        assert_eq!(
            (files_to("dead-recipient@example.com"), files_to("mended@example.com")),
            (Some(1), Some(0))
        );
        let lines = list(&record["lists"]["/v1/audit?first=oldest&limit=100"]["items"]).len();
        assert!(
            program.verify_log().await.is_ok_and(|found| found > lines),
            "the audit log's hash chain continues"
        );
    }
}

#[tokio::test]
async fn a_stored_purge_and_a_stored_import_can_be_taken_back() {
    // The records have both from 0.6.0 on.
    for record in records().filter(|record| !record["mails"]["purged"].is_null()) {
        let program = open_unchanged(&record).await;
        let purged = json!({ "scope": "purged", "note": "a mistake" });
        let (_, response) = program.operation("/v1/queues/main/retry-dead", &purged).await;
        assert_eq!(response["items"][0]["result"], "retried", "{response}");
        let addresses = ["imported@example.com"];
        let undo = json!({ "addresses": addresses, "reason": "bounced", "importId": "former-provider", "undo": true });
        let (_, response) = program.operation("/v1/suppressions/import", &undo).await;
        assert_eq!(response["undone"], 1, "{response}");
    }
}

#[tokio::test]
async fn a_refusal_keeps_its_field_and_an_expired_unknown_mail_is_listed() {
    // The records have both from 0.7.0 on. That release did not list the mail.
    for record in records().filter(|record| !record["mails"]["unknown_expired"].is_null()) {
        let program = open_unchanged(&record).await;
        let person = json!({ "address": "refused-field@example.com" });
        let (_, response) = program.operation("/v1/suppressions/look-up", &person).await;
        assert_eq!(response["refused"][0]["field"], "notBefore", "{response}");
        let unknown = program.get("/v1/unknown").await;
        let id = &record["mails"]["unknown_expired"]["id"];
        assert!(list(&unknown["items"]).iter().any(|mail| mail["id"] == *id));
    }
}

#[tokio::test]
async fn a_learnt_quota_and_a_stall_survive() {
    // The records have both from 0.8.0 on.
    for record in records().filter(|record| !record["mails"]["quota_refused"].is_null()) {
        let program = open_unchanged(&record).await;
        let quotas = "SELECT json_quote(provider) FROM outbox_quotas WHERE known_until > refused_at";
        assert_eq!(program.query_json(quotas.to_owned()).await, ["resend"]);
        program.run_for(3 * HOUR, 3 * HOUR).await;
        let alarms = program.get("/v1/alarms").await;
        let is_raised = |code: &str| list(&alarms["items"]).iter().any(|alarm| alarm["alarm"] == code);
        // An operator has dismissed the second.
        assert!(
            is_raised("requests_refused") && !is_raised("sender_refused"),
            "{alarms}"
        );
    }
}

#[tokio::test]
async fn the_alarms_of_lost_mails_go_on_and_a_dismissed_loss_stays_dismissed() {
    // The records have them from 0.9.0 on.
    for record in records().filter(|record| !record["mails"]["dismissed_one"].is_null()) {
        let program = open_unchanged(&record).await;
        program.run_for(3 * HOUR, HOUR).await;
        let alarms = program.get("/v1/alarms").await;
        let find = |alarms: &Json, code: &str| {
            let found = list(&alarms["items"]).iter().find(|alarm| alarm["alarm"] == code);
            found.unwrap_or_else(|| panic!("no {code} in {alarms}")).clone()
        };
        for code in ["mails_expired", "mails_failing", "requests_refused"] {
            let recorded = find(&record["lists"]["/v1/alarms"], code);
            assert_eq!(find(&alarms, code)["since"], recorded["since"], "{code}");
        }
        // The dismissed mails are of the family `report_test`.
        let expired = find(&alarms, "mails_expired");
        let words = text(&expired["text"]);
        assert!(words.contains("report") && !words.contains("report_test"), "{words}");
    }
}

#[tokio::test]
async fn operation_ids_suppression_history_and_counters_survive() {
    for record in records() {
        let program = open_unchanged(&record).await;
        let mut pauses = list(&record["lists"]["/v1/pauses"]["items"]).iter();
        let until = &pauses.find(|pause| pause["scope"] == "invitation").expect("its pause")["until"];
        // Repeat an operation that the release has run. Its `orderId` (idempotency key) must still be known.
        let operation = json!({ "scope": "invitation", "until": until, "reason": "wrong_content", "note": "a wrong link", "orderId": "pause-invitations" });
        let (_, response) = program.operation("/v1/pauses", &operation).await;
        assert_eq!(response["code"], "order_known", "{response}");
        let recipient = json!({ "address": "lifted@example.com" });
        let (_, response) = program.operation("/v1/suppressions/look-up", &recipient).await;
        let history: Vec<&str> = list(&response["history"])
            .iter()
            .map(|change| text(&change["change"]))
            .collect();
        assert_eq!(history, ["suppressed", "lifted"]);
        // One duplicate was submitted in a replay, and one by the app `club`.
        let duplicates = if apps::has_apps(&record) { 2.0 } else { 1.0 };
        for (metric, count) in [
            (r#"sealpost_expired_total{family="notice"}"#, 1.0),
            (r#"sealpost_suppressed_total{family="announcement"}"#, 1.0),
            (
                r#"sealpost_duplicates_suppressed_total{family="notice",by="key"}"#,
                duplicates,
            ),
        ] {
            assert_eq!(program.metric(metric).await, Some(count), "{metric}");
        }
    }
}
