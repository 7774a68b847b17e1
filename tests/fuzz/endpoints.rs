//! Fuzzes the endpoints for apps and recipients with arbitrary methods, paths, headers, bodies and database results.
//!
//! Inputs contain the marker `MARK`. If it appears in a response or the log, the Worker has echoed its input.

use libsql::Value as Sql;
use proptest::prelude::*;
use sealpost::api::not_configured;
use sealpost::api::respond;
use sealpost::config::Config;
use sealpost::db::guard::SCHEMA;
use sealpost::http::Request;
use sealpost::http::Response;
use sealpost::mail::message::unsubscribe;
use sealpost::ports::database::{DatabaseError, Guard, Rows};
use serde_json::json;

use crate::document::{apply_mutations, mutations};
use crate::hostile::{self, MARK};
use crate::world::{StubDatabase, block_on, with_database};

/// The member names that mutations of the body may insert.
const NAMES: &[&str] = &[
    "intents",
    "family",
    "idempotencyKey",
    "to",
    "content",
    "subject",
    "text",
];

pub const SETTINGS: &[(&str, &str)] = &[
    ("ENVIRONMENT", "test"),
    ("DATABASE_URL", "http://127.0.0.1:1"),
    ("PROVIDER_URL", "http://127.0.0.1:2"),
    ("PUBLIC_URL", "https://mail.example.com"),
    ("MAIL_FROM", "Sealpost <mail@example.com>"),
    ("QUEUE_NAME", "outbox"),
    ("DEAD_LETTER_QUEUE_NAME", "outbox-dead"),
    ("KEY_SECRETS", "k1:MDEyMzQ1Njc4OWFiY2RlZg=="),
    ("RECIPIENT_SECRET", "ZmVkY2JhOTg3NjU0MzIxMA=="),
    ("RESEND_API_KEY", "re_test"),
    // sha256("producer")
    (
        "PRODUCER_TOKENS",
        "d1990f97a1f4fe7b8e86da8c03c9dd3f7d536c14aa4a6f9eedab07f34cd961b0",
    ),
    ("WEBHOOK_SECRETS", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"),
];

pub fn config() -> Config {
    let lookup = |name: &str| {
        SETTINGS
            .iter()
            .find(|(other, _)| *other == name)
            .map(|(_, value)| (*value).to_owned())
    };
    Config::read(&lookup).expect("the settings are right")
}

fn method() -> impl Strategy<Value = String> {
    prop_oneof![
        4 => prop::sample::select(vec!["GET", "POST", "HEAD", "OPTIONS", "DELETE", "post", ""]).prop_map(str::to_owned),
        1 => hostile::text(),
    ]
}

fn path() -> impl Strategy<Value = String> {
    prop_oneof![
        3 => Just("/v1/intents".to_owned()),
        3 => prop_oneof![hostile::text(), "[a-z]{3}_[0-9a-z]{5,70}"].prop_map(|id| format!("/v1/intents/{id}")),
        1 => Just("/health".to_owned()),
        1 => Just(format!("/v1/{MARK}")),
        1 => prop::sample::select(vec!["/v1/intents/", "/v1//intents", "//v1/intents", "/V1/INTENTS", "/health/", "/v1/intents/a/b", "", "/", "*"]).prop_map(str::to_owned),
        1 => hostile::text(),
    ]
}

fn authorization() -> impl Strategy<Value = Option<String>> {
    prop_oneof![
        4 => Just(Some("Bearer producer".to_owned())),
        1 => Just(Some("bearer  producer ".to_owned())),
        1 => Just(Some(format!("Bearer {MARK}"))),
        1 => "(Bearer|Basic|bearer|)[ \t]{0,2}(producer|Producer|)[ ,]{0,2}".prop_map(Some),
        1 => hostile::text().prop_map(Some),
        1 => Just(None),
    ]
}

fn content_type() -> impl Strategy<Value = Option<String>> {
    prop_oneof![
        4 => Just(Some("application/json".to_owned())),
        1 => Just(Some(" Application/JSON ; charset=utf-8; x=\"".to_owned())),
        1 => Just(Some(format!("text/{MARK}"))),
        1 => hostile::text().prop_map(Some),
        1 => Just(None),
    ]
}

fn body() -> impl Strategy<Value = Option<Vec<u8>>> {
    let good = json!({ "intents": [{
        "family": "notice", "idempotencyKey": "n0", "to": { "email": "a@b.example" }, "content": { "subject": "s", "text": "t" },
    }]});
    prop_oneof![
        4 => mutations(NAMES).prop_map(move |mutations| Some(apply_mutations(&good, &mutations))),
        1 => hostile::text().prop_map(|text| Some(text.into_bytes())),
        1 => Just(None),
    ]
}

/// Generates a stub database that returns rows of an arbitrary shape, or an error.
pub fn stub_database() -> impl Strategy<Value = StubDatabase> {
    let cell = prop_oneof![
        Just(Sql::Null),
        any::<i64>().prop_map(Sql::Integer),
        any::<f64>().prop_map(Sql::Real),
        hostile::text().prop_map(Sql::Text),
        prop::sample::select(vec!["sent", "pending", "true", "invitation"]).prop_map(|text| Sql::Text(text.to_owned())),
        Just(Sql::Blob(vec![0, 255])),
    ];
    let names = prop::sample::select(vec![
        "id",
        "seq",
        "position",
        "status",
        "family",
        "revision",
        "cause",
        "at",
        "attempt_count",
        "created_at",
        "updated_at",
        "schema_version",
        "schema_serves_from",
        "last_tick_at",
        "oldest_due_at",
        "broker_error",
        "pause_reason",
        "parked",
    ]);
    let rows = (prop::collection::vec(names, 0..8), prop::collection::vec(cell, 0..16)).prop_map(|(columns, cells)| {
        let rows = cells
            .chunks_exact(columns.len().max(1))
            .map(<[Sql]>::to_vec)
            .take(3)
            .collect();
        Rows {
            columns: columns.into_iter().map(str::to_owned).collect(),
            rows,
            affected: 1,
        }
    });
    let errors = prop::sample::select(vec![
        DatabaseError::Busy,
        DatabaseError::Refused { status: 401 },
        DatabaseError::SchemaMismatch,
        DatabaseError::Constraint { guard: Some(SCHEMA) },
        DatabaseError::Constraint {
            guard: Some(Guard("other_meaning")),
        },
        DatabaseError::Failed { guard: None },
        DatabaseError::Ambiguous,
        DatabaseError::Shape,
    ]);
    prop_oneof![
        3 => prop::collection::vec(rows, 0..8).prop_map(|rows| StubDatabase(Ok(rows))),
        2 => errors.prop_map(|error| StubDatabase(Err(error))),
    ]
}

/// Returns a response as text, without the paths of invalid fields, which are allowed to echo field names.
fn text_without_paths(response: &Response) -> String {
    let mut body = response.body.clone();
    for error in body
        .get_mut("errors")
        .and_then(|errors| errors.as_array_mut())
        .into_iter()
        .flatten()
    {
        error["path"] = json!("");
    }
    format!("{body} {:?} {}", response.headers, response.content_type)
}

proptest! {
    #[test]
    fn error_responses_never_echo_the_request(
        method in method(), path in path(), authorization in authorization(), content_type in content_type(), body in body(),
        error in prop::sample::select(vec![DatabaseError::Busy, DatabaseError::Ambiguous, DatabaseError::Failed { guard: Some(SCHEMA) }, DatabaseError::Shape]),
    ) {
        let world = with_database(StubDatabase(Err(error)));
        let request = Request {
            method: &method, path: &path, authorization: authorization.as_deref(), content_type: content_type.as_deref(), body: body.as_deref(),
            ..Request::default()
        };
        let response = block_on(respond(&world, &config(), &request));
        prop_assert!([400, 401, 404, 405, 413, 415, 422, 500, 503].contains(&response.status), "{}", response.status);
        prop_assert!(!text_without_paths(&response).contains(MARK) && !world.logs.take().contains(MARK));
        // No mail is handed to the queue.
        prop_assert!(response.to_publish.is_empty());
        if path != "/health" {
            prop_assert_eq!(response.content_type, "application/problem+json");
            if method == "HEAD" {
                prop_assert!(response.bytes().is_empty());
            } else {
                prop_assert_eq!(&response.body["status"], response.status);
            }
        }
        // A caller without a valid token learns only whether the endpoint exists.
        let has_valid_token = authorization.as_deref().and_then(|header| header.split_once(' '))
            .is_some_and(|(scheme, token)| scheme.eq_ignore_ascii_case("bearer") && token.trim() == "producer");
        if !has_valid_token && path != "/health" {
            prop_assert!([401, 404, 405].contains(&response.status), "{}", response.status);
        }
    }

    #[test]
    fn the_unsubscribe_page_echoes_nothing_and_refuses_invalid_tokens(
        method in method(), token in prop_oneof![hostile::text(), "[a-z]{3}_[0-9a-z]{5,70}\\.[A-Za-z0-9_=-]{0,30}", Just(format!("{MARK}.{MARK}"))],
        content_type in content_type(), body in body(), stub_database in stub_database(),
    ) {
        let (world, config) = (with_database(stub_database), config());
        let invalid_link = format!("/v1/unsubscribe/{token}");
        let valid_link = format!("/v1/unsubscribe/{}", unsubscribe::token(&config.recipient_secret, "ann_0123456789"));
        for path in [&invalid_link, &valid_link] {
            let request = Request {
                method: &method, path, content_type: content_type.as_deref(), body: body.as_deref(),
                ..Request::default()
            };
            let response = block_on(respond(&world, &config, &request));
            let page = &String::from_utf8(response.bytes()).unwrap();
            prop_assert!(!page.contains(MARK) && !text_without_paths(&response).contains(MARK) && !world.logs.take().contains(MARK));
            if token.contains('/') && path == &invalid_link {
                prop_assert_eq!(response.status, 404);
            } else if !["GET", "HEAD", "POST"].contains(&method.as_str()) {
                prop_assert_eq!(response.status, 405);
            } else {
                prop_assert_eq!(response.content_type, "text/html; charset=utf-8");
                // With a valid token, `GET` only shows a form. `POST` unsubscribes, so its status depends on the
                // database.
                let expected: &[u16] = match (path == &valid_link, method.as_str()) {
                    (false, _) => &[404],
                    (true, "GET" | "HEAD") => &[200],
                    (true, _) => &[200, 404, 503],
                };
                prop_assert!(expected.contains(&response.status), "{} {}", method, response.status);
            }
        }
    }

    #[test]
    fn any_database_result_yields_a_response(stub_database in stub_database(), path in path(), body in body()) {
        let world = with_database(stub_database);
        for method in ["GET", "POST"] {
            let request = Request {
                method, path: &path, authorization: Some("Bearer producer"), content_type: Some("application/json"), body: body.as_deref(),
                ..Request::default()
            };
            let response = block_on(respond(&world, &config(), &request));
            prop_assert!((200..600).contains(&response.status));
            // A failing database must never lead to a 202.
            if response.status == 202 {
                prop_assert!(world.database().0.is_ok());
            }
        }
    }

    #[test]
    fn a_misconfigured_worker_does_not_reveal_the_invalid_value(path in path(), name in prop::sample::select(SETTINGS), value in hostile::text()) {
        let lookup = |asked: &str| {
            let found = SETTINGS.iter().find(|(other, _)| *other == asked).map(|(_, value)| (*value).to_owned());
            // The control character makes the value invalid for most settings.
            if asked == name.0 { Some(format!("{MARK}\u{1}{value}")) } else { found }
        };
        if let Err(error) = Config::read(&lookup) {
            let request = Request { method: "GET", path: &path, authorization: None, content_type: None, body: None, ..Request::default() };
            let response = not_configured(&error, &lookup, &request);
            prop_assert_eq!(response.status, 503);
            prop_assert!(!text_without_paths(&response).contains(MARK));
        }
    }
}
