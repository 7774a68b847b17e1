//! Fuzzes how the database client reads responses in Hrana, Turso's HTTP protocol. A damaged response must never be
//! mistaken for a commit, nor for a certain rollback.
//!
//! A transaction of `count` statements has `count + 3` steps. The response lists a result and an error for each step,
//! and both are null if the step was skipped. With one statement:
//!
//! ```text
//!                    BEGIN    statement   COMMIT    ROLLBACK
//! committed          result   result      result    skipped
//! statement failed   result   error       skipped   result
//! ```
//!
//! If a response proves neither outcome, the client must report `Ambiguous`: the transaction may have committed.

use libsql::Value as Sql;
use proptest::prelude::*;
use sealpost::db::hrana::{Hrana, Reply, TransportError, WireError, read_response};
use sealpost::ports::database::{Database as _, DatabaseError, Statement, Transaction, TransactionKind};
use sealpost_testkit::{CannedTransport, TestClock};
use serde_json::{Value, json};

use crate::document::{apply_mutations, mutations};
use crate::hostile::{self, MARK};
use crate::world::block_on;

/// The member names that mutations may insert.
const NAMES: &[&str] = &[
    "baton",
    "base_url",
    "results",
    "type",
    "response",
    "result",
    "step_results",
    "step_errors",
    "cols",
    "rows",
    "affected_row_count",
    "last_insert_rowid",
    "name",
    "value",
    "base64",
    "code",
    "message",
    "error",
];

const CODES: &[&str] = &[
    "SQLITE_BUSY",
    "SQLITE_BUSY_SNAPSHOT",
    "SQLITE_LOCKED",
    "SQLITE_CONSTRAINT",
    "SQLITE_CONSTRAINT_UNIQUE",
    "TRANSACTION_TIMEOUT",
    "TRANSACTION_BUSY",
    "STREAM_EXPIRED",
    "SQL_PARSE_ERROR",
    "RESPONSE_TOO_LARGE",
    "BLOCKED",
    "",
];

fn cell() -> impl Strategy<Value = Value> {
    prop_oneof![
        Just(json!({ "type": "null" })),
        any::<i64>().prop_map(|number| json!({ "type": "integer", "value": number.to_string() })),
        any::<i64>().prop_map(|number| json!({ "type": "integer", "value": number })),
        (-1e9..1e9_f64).prop_map(|number| json!({ "type": "float", "value": number })),
        Just(json!({ "type": "float", "value": null })),
        hostile::text().prop_map(|text| json!({ "type": "text", "value": text })),
        Just(json!({ "type": "blob", "base64": "AAH/" })),
        Just(json!({ "type": "blob", "base64": "AAE" })),
    ]
}

fn step_result() -> impl Strategy<Value = Value> {
    (0_usize..3)
        .prop_flat_map(|columns| {
            prop::collection::vec(prop::collection::vec(cell(), columns), 0..3).prop_map(move |rows| (columns, rows))
        })
        .prop_map(|(columns, rows)| {
            let cols: Vec<Value> = (0..columns)
                .map(|number| json!({ "name": format!("c{number}"), "decltype": null }))
                .collect();
            json!({ "cols": cols, "rows": rows, "affected_row_count": 1, "last_insert_rowid": "1" })
        })
}

/// Generates a server error whose message has `MARK`. The `hides_input` checks fail if the client repeats that marker.
fn error() -> impl Strategy<Value = Value> {
    prop::sample::select(CODES).prop_map(|code| json!({ "message": format!("SQLite error: {MARK}"), "code": code }))
}

/// The response to a transaction of `count` statements: committed, or with a failed step, or as one error.
fn response_of(count: usize) -> impl Strategy<Value = Value> {
    let steps = count + 3;
    let committed = prop::collection::vec(step_result(), steps - 1).prop_map(move |mut results| {
        results.push(Value::Null);
        (results, vec![Value::Null; steps])
    });
    let failed =
        (prop::collection::vec(step_result(), steps), 0..steps, error()).prop_map(move |(mut results, at, error)| {
            let mut errors = vec![Value::Null; steps];
            errors[at] = error;
            // The failed step and all later ones have no result, except the final `ROLLBACK`.
            for result in results.iter_mut().take(steps - 1).skip(at) {
                *result = Value::Null;
            }
            (results, errors)
        });
    let batch = prop_oneof![3 => committed, 1 => failed].prop_map(|(results, errors)| {
        json!({ "type": "ok", "response": { "type": "batch", "result": { "step_results": results, "step_errors": errors } } })
    });
    let first = prop_oneof![8 => batch, 1 => error().prop_map(|error| json!({ "type": "error", "error": error }))];
    // A baton is Hrana's handle for a stream that the server has left open.
    let baton = prop::option::of(hostile::text());
    (first, baton).prop_map(|(first, baton)| {
        json!({ "baton": baton, "base_url": null, "results": [first, { "type": "ok", "response": { "type": "close" } }] })
    })
}

/// A minimal, independent parser to check the client against. It skips all other members, because they may hold JSON
/// that `Value` refuses, such as deep nesting or a lone surrogate.
#[derive(serde::Deserialize)]
struct ReferenceBody {
    results: Vec<ReferenceResult>,
}

#[derive(serde::Deserialize)]
struct ReferenceResult {
    #[serde(rename = "type")]
    kind: String,
    /// serde also reads a list such as `["ok"]` as a struct, and then needs the default.
    #[serde(default)]
    response: Option<ReferenceResponse>,
}

#[derive(serde::Deserialize)]
struct ReferenceResponse {
    #[serde(rename = "type")]
    kind: String,
    #[serde(default)]
    result: Option<ReferenceBatch>,
}

#[derive(serde::Deserialize)]
struct ReferenceBatch {
    step_results: Vec<Option<serde::de::IgnoredAny>>,
    step_errors: Vec<Option<serde::de::IgnoredAny>>,
}

/// The kind of the first result, and its response.
fn first_result(body: &[u8]) -> Option<(String, ReferenceResponse)> {
    let first = serde_json::from_slice::<ReferenceBody>(body)
        .ok()?
        .results
        .into_iter()
        .next()?;
    Some((first.kind, first.response?))
}

/// Whether the independent parser finds a result for every statement and for `COMMIT`.
fn proves_commit(body: &[u8], count: usize) -> bool {
    let Some((kind, Some(batch))) = first_result(body).map(|(kind, response)| (kind, response.result)) else {
        return false;
    };
    kind == "ok"
        && batch.step_results.len() == count + 3
        && batch.step_errors.len() == count + 3
        && batch.step_results[1..=count + 1].iter().all(Option::is_some)
}

/// A transport that returns this response once, and then fails as disconnected.
fn transport_replying_once(status: u16, body: Vec<u8>) -> CannedTransport {
    // Spare replies, for a client that retries or closes the stream.
    let disconnections = vec![Err(TransportError::Disconnected); 2];
    CannedTransport::of([vec![Ok(Reply { status, body })], disconnections].concat())
}

/// Generates a number of statements, and a mutated response to such a transaction.
pub fn count_and_response() -> impl Strategy<Value = (usize, Vec<u8>)> {
    (0_usize..4).prop_flat_map(|count| {
        // Sometimes the response has the wrong number of steps.
        let count_in_response = prop_oneof![6 => Just(count), 1 => 0_usize..5];
        (
            Just(count),
            count_in_response.prop_flat_map(response_of),
            mutations(NAMES),
        )
            .prop_map(|(count, response, mutations)| (count, apply_mutations(&response, &mutations)))
    })
}

proptest! {
    #[test]
    fn success_needs_the_result_of_commit_and_of_every_statement((count, body) in count_and_response()) {
        let response = read_response(&body, count);
        match &response.outcome {
            Ok(results) => {
                prop_assert!(proves_commit(&body, count));
                prop_assert_eq!(results.len(), count);
                for rows in results {
                    prop_assert!(rows.rows.iter().all(|row| row.len() == rows.columns.len()));
                }
            }
            Err(error) => {
                prop_assert!(hostile::debug_hides_input(&error));
                // If `COMMIT` has a result, the error must not claim that the transaction was rolled back.
                if proves_commit(&body, count) {
                    prop_assert_eq!(error, &WireError::Database(DatabaseError::Ambiguous));
                }
            }
        }
        if let Err(WireError::Constraint(statement) | WireError::Failed(statement)) = response.outcome {
            prop_assert!(statement < count, "{statement} of {count}");
        }
    }

    // A script is several statements in one string, which Hrana calls a "sequence".
    #[test]
    fn a_script_succeeds_only_with_a_sequence_response(mutations in mutations(NAMES), status in prop_oneof![6 => Just(200_u16), 1 => any::<u16>()]) {
        let good = json!({ "baton": null, "base_url": null, "results": [
            { "type": "ok", "response": { "type": "sequence" } }, { "type": "ok", "response": { "type": "close" } },
        ]});
        let body = apply_mutations(&good, &mutations);
        let transport = transport_replying_once(status, body.clone());
        let database = Hrana::new(&transport, TestClock::new());
        let outcome = block_on(database.run_script("BEGIN; COMMIT;", TransactionKind::Migration));
        if outcome.is_ok() {
            let (kind, response) = first_result(&body).unwrap();
            prop_assert_eq!(status, 200);
            prop_assert_eq!(kind, "ok");
            prop_assert_eq!(response.kind, "sequence");
        }
    }

    #[test]
    fn a_write_that_may_not_be_repeated_is_sent_once_whatever_comes_back((count, body) in count_and_response(), status in prop_oneof![4 => Just(200_u16), 1 => any::<u16>()]) {
        let transport = transport_replying_once(status, body.clone());
        let statements = (0..count).map(|_| Statement::new("SELECT 1", vec![Sql::Null])).collect();
        let database = Hrana::new(&transport, TestClock::new());
        let outcome = block_on(database.run(Transaction::write(statements)));
        // Further requests are allowed only to close a stream that was left open, or if the database was busy.
        let closes_stream = read_response(&body, count).leaked.is_some() && status == 200;
        let busy = status == 429 || (status == 200 && read_response(&body, count).outcome == Err(WireError::BeginBusy));
        match outcome {
            Ok(results) => prop_assert!(status == 200 && results.len() == count),
            // 408 and 5xx may come from a gateway after the commit.
            Err(DatabaseError::Refused { status: refused }) => prop_assert!(refused == status && refused != 408 && refused / 100 != 5),
            Err(error) => prop_assert!(hostile::hides_input(&error)),
        }
        if !busy {
            prop_assert_eq!(transport.requests(), 1 + usize::from(closes_stream));
        }
    }
}

/// The response to a transaction whose only statement ran, and whose `COMMIT` has `error` instead of a result.
/// `rolled_back` is the result of `ROLLBACK`.
fn failed_commit_response(error: Value, rolled_back: Value) -> Vec<u8> {
    let empty_result = json!({ "cols": [], "rows": [], "affected_row_count": 0 });
    let response = json!({ "results": [{ "type": "ok", "response": { "type": "batch", "result": {
        "step_results": [empty_result, empty_result, null, rolled_back], "step_errors": [null, null, error, null],
    }}}]});
    response.to_string().into_bytes()
}

#[test]
fn a_failed_commit_is_undone_for_certain_only_by_a_constraint_or_a_rollback() {
    let empty_result = json!({ "cols": [], "rows": [], "affected_row_count": 0 });
    let code = |code: &str| json!({ "message": "no", "code": code });
    let database_error = |error| Err(WireError::Database(error));
    // Each case is the error of `COMMIT`, the result of `ROLLBACK` (null if it did not run), and the expected outcome.
    // `guard` would name the statement that failed, and `COMMIT` has no name.
    for (error, rolled_back, outcome) in [
        (
            code("SQLITE_CONSTRAINT_FOREIGNKEY"),
            json!(null),
            database_error(DatabaseError::Constraint { guard: None }),
        ),
        (
            code("SQLITE_CONSTRAINT"),
            empty_result.clone(),
            database_error(DatabaseError::Constraint { guard: None }),
        ),
        (
            code("SQLITE_IOERR"),
            empty_result.clone(),
            database_error(DatabaseError::Failed { guard: None }),
        ),
        (
            code("SQLITE_IOERR"),
            json!(null),
            database_error(DatabaseError::Ambiguous),
        ),
        (
            code("PROXY_ERROR"),
            json!(null),
            database_error(DatabaseError::Ambiguous),
        ),
        (
            json!({ "message": "no" }),
            json!(null),
            database_error(DatabaseError::Ambiguous),
        ),
        (json!(null), empty_result, database_error(DatabaseError::Ambiguous)),
    ] {
        assert_eq!(
            read_response(&failed_commit_response(error, rolled_back), 1).outcome,
            outcome
        );
    }
}

#[test]
fn a_rollback_error_is_not_mistaken_for_a_commit_error() {
    let empty_result = json!({ "cols": [], "rows": [], "affected_row_count": 0 });
    let response = json!({ "results": [{ "type": "ok", "response": { "type": "batch", "result": {
        "step_results": [empty_result, empty_result, null, null], "step_errors": [null, null, null, { "message": "no", "code": "SQLITE_CONSTRAINT" }],
    }}}]});
    let outcome = read_response(response.to_string().as_bytes(), 1).outcome;
    assert_eq!(outcome, Err(WireError::Database(DatabaseError::Ambiguous)));
}

#[test]
fn a_response_of_another_type_leaves_a_script_ambiguous() {
    for response in [
        json!({ "type": "close" }),
        json!({ "type": "batch" }),
        json!({}),
        json!(null),
        json!([]),
    ] {
        let body = json!({ "results": [{ "type": "ok", "response": response }] })
            .to_string()
            .into_bytes();
        let transport = transport_replying_once(200, body);
        let database = Hrana::new(&transport, TestClock::new());
        let outcome = block_on(database.run_script("BEGIN; COMMIT;", TransactionKind::Migration));
        assert_eq!(outcome, Err(DatabaseError::Ambiguous), "{response}");
    }
}
