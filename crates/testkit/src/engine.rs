//! The database of the Rust tests: the embedded engine of libSQL in memory, behind the requests that the program's own
//! client sends (`src/db/hrana/request.rs`). It answers as a real server does, as far as the client reads the answer.
//! A request of another form stops the test.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD_NO_PAD;
use rusqlite::config::DbConfig;
use rusqlite::limits::Limit;
use rusqlite::types::{ToSqlOutput, ValueRef};
use rusqlite::{Connection, ErrorCode, StatementStatus};
use serde_json::{Value, json};

/// Statements that a connection keeps compiled: more than the program has.
const KEPT_STATEMENTS_MAX: usize = 500;

/// The longest row or value that a real server takes.
const ROW_BYTES_MAX: i32 = 5_000_000;

/// The texts and blobs that a real server gives in one answer.
const ANSWER_BYTES_MAX: usize = 10_000_000;

/// What the statements of one request cost.
#[derive(Default)]
struct Cost {
    rows_read: u64,
    bytes_given: usize,
}

/// An empty database.
pub fn open() -> Connection {
    let connection = Connection::open_in_memory().expect("the engine opens");
    connection.set_prepared_statement_cache_capacity(KEPT_STATEMENTS_MAX);
    connection.set_limit(Limit::SQLITE_LIMIT_LENGTH, ROW_BYTES_MAX);
    // Plans do not depend on the values that are bound: otherwise every new value would compile the text again.
    connection
        .set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true)
        .and_then(|_| connection.execute_batch("PRAGMA page_size = 4096; PRAGMA foreign_keys = ON"))
        .expect("the engine has these settings");
    connection
}

/// Answers the body of one request to `/v3/pipeline`; beside it, how many rows its statements visited.
pub fn answer(connection: &Connection, request: &str) -> (String, u64) {
    let request: Value = serde_json::from_str(request).expect("a request is JSON");
    let [work, close] = request["requests"].as_array().expect("requests").as_slice() else {
        panic!("neither a transaction nor a script: {request}");
    };
    assert_eq!(close["type"], "close", "the last request");
    let mut cost = Cost::default();
    let done = match work["type"].as_str() {
        Some("batch") => Ok(json!({ "type": "batch", "result": batch(connection, &work["batch"], &mut cost) })),
        Some("sequence") => connection
            .execute_batch(text(&work["sql"]))
            .map(|()| json!({ "type": "sequence" })),
        _ => panic!("neither a transaction nor a script: {request}"),
    };
    if !connection.is_autocommit() {
        connection
            .execute_batch("ROLLBACK")
            .expect("an open transaction ends with its request");
    }
    let result = match done {
        Ok(response) => json!({ "type": "ok", "response": response }),
        Err(error) => json!({ "type": "error", "error": error_of(&error) }),
    };
    let closed = json!({ "type": "ok", "response": { "type": "close" } });
    let answer = json!({ "baton": null, "base_url": null, "results": [result, closed] });
    (answer.to_string(), cost.rows_read)
}

/// Runs each step whose condition holds. A step that was skipped has neither a result nor an error.
fn batch(connection: &Connection, batch: &Value, cost: &mut Cost) -> Value {
    let (mut results, mut errors) = (Vec::new(), Vec::new());
    for step in batch["steps"].as_array().expect("steps") {
        let condition = &step["condition"];
        let (result, error) = if !condition.is_null() && !holds(condition, &results, connection.is_autocommit()) {
            (Value::Null, Value::Null)
        } else {
            match run(connection, &step["stmt"], cost) {
                Ok(result) => (result, Value::Null),
                Err(error) => (Value::Null, error_of(&error)),
            }
        };
        results.push(result);
        errors.push(error);
    }
    json!({ "step_results": results, "step_errors": errors })
}

fn holds(condition: &Value, results: &[Value], autocommit: bool) -> bool {
    match text(&condition["type"]) {
        "ok" => {
            let step = condition["step"].as_u64().expect("the number of a step");
            !results[usize::try_from(step).expect("an index")].is_null()
        }
        "not" => !holds(&condition["cond"], results, autocommit),
        "and" => {
            let mut all = condition["conds"].as_array().expect("conditions").iter();
            all.all(|one| holds(one, results, autocommit))
        }
        "is_autocommit" => autocommit,
        other => panic!("a condition that the client does not have: {other}"),
    }
}

fn run(connection: &Connection, statement: &Value, cost: &mut Cost) -> rusqlite::Result<Value> {
    let (args, named) = (&statement["args"], &statement["named_args"]);
    let sql = text(&statement["sql"]);
    // The engine would pass over what follows the first; a trigger has statements inside.
    assert!(
        !sql.contains(';') || sql.starts_with("CREATE TRIGGER"),
        "a step is one statement: {sql}"
    );
    let mut statement = connection.prepare_cached(sql)?;
    let in_order = args.as_array().into_iter().flatten().enumerate();
    let mut places: Vec<_> = in_order.map(|(at, value)| (at + 1, value)).collect();
    for one in named.as_array().into_iter().flatten() {
        let name = format!(":{}", text(&one["name"]));
        let at = statement.parameter_index(&name)?;
        places.push((
            at.unwrap_or_else(|| panic!("no parameter {name}: {sql}")),
            &one["value"],
        ));
    }
    assert_eq!(
        places.len(),
        statement.parameter_count(),
        "every parameter has a value: {sql}"
    );
    for (at, value) in places {
        statement.raw_bind_parameter(at, argument(value))?;
    }
    let mut found = statement.raw_query();
    let mut rows = Vec::new();
    while let Some(row) = found.next()? {
        let mut values = Vec::new();
        for at in 0..row.as_ref().column_count() {
            let value = row.get_ref_unwrap(at);
            cost.bytes_given += value.as_bytes().map_or(0, <[u8]>::len);
            values.push(cell(value));
        }
        assert!(
            cost.bytes_given <= ANSWER_BYTES_MAX,
            "a real server refuses so long an answer: {sql}"
        );
        rows.push(values);
    }
    drop(found);
    cost.rows_read += u64::from(statement.reset_status(StatementStatus::RowsRead).cast_unsigned());
    // Only now are they certain: where the schema has changed, the first row compiles a kept statement anew.
    let columns = statement.column_names().into_iter();
    Ok(json!({
        "cols": columns.map(|name| json!({ "name": name })).collect::<Value>(),
        "rows": rows,
        "affected_row_count": if statement.readonly() { 0 } else { connection.changes() },
    }))
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}"))
}

fn argument(value: &Value) -> ToSqlOutput<'_> {
    let inner = &value["value"];
    match text(&value["type"]) {
        "null" => ToSqlOutput::Borrowed(ValueRef::Null),
        "integer" => ToSqlOutput::from(text(inner).parse::<i64>().expect("an integer")),
        "float" => ToSqlOutput::from(inner.as_f64().expect("a number")),
        "text" => ToSqlOutput::from(text(inner)),
        "blob" => {
            let bytes = BASE64_STANDARD_NO_PAD.decode(text(&value["base64"]));
            ToSqlOutput::from(bytes.expect("bytes in base64"))
        }
        other => panic!("a value that the client does not send: {other}"),
    }
}

fn cell(value: ValueRef<'_>) -> Value {
    match value {
        ValueRef::Null => json!({ "type": "null" }),
        ValueRef::Integer(number) => json!({ "type": "integer", "value": number.to_string() }),
        ValueRef::Real(number) => json!({ "type": "float", "value": number }),
        ValueRef::Text(bytes) => json!({ "type": "text", "value": str::from_utf8(bytes).expect("UTF-8") }),
        ValueRef::Blob(bytes) => json!({ "type": "blob", "base64": BASE64_STANDARD_NO_PAD.encode(bytes) }),
    }
}

/// An error of a statement, by the codes that can come from a database that nobody else uses.
fn error_of(error: &rusqlite::Error) -> Value {
    let code = match error.sqlite_error_code() {
        Some(ErrorCode::ConstraintViolation) => "SQLITE_CONSTRAINT",
        Some(ErrorCode::TooBig) => "SQLITE_TOOBIG",
        _ => "SQLITE_UNKNOWN",
    };
    if code == "SQLITE_UNKNOWN" {
        // Shown only where the test fails.
        println!("database: {error}");
    }
    json!({ "message": format!("SQLite error: {error}"), "code": code })
}
