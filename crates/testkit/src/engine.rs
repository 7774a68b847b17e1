//! The database server of the Rust tests: an in-memory libSQL engine that speaks Hrana, Turso's HTTP protocol.
//!
//! It supports only the requests that Sealpost's client sends (`src/db/hrana/request.rs`), and panics on any other. Its
//! responses match a real server's in every field that the client reads.
//!
//! For speed, JSON is read with `parse` and mostly written as text. The generic code of `from_str` and `json!` would be
//! compiled in this unoptimised crate, and take a third of the tests' time.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD_NO_PAD;
use libsql::Value as SqlValue;
use rusqlite::config::DbConfig;
use rusqlite::limits::Limit;
use rusqlite::types::{ToSqlOutput, ValueRef};
use rusqlite::{Connection, ErrorCode, Statement, StatementStatus};
use serde_json::{Value, json};

/// The size of the prepared statement cache, which is large enough for all of Sealpost's statements.
const CACHED_STATEMENTS_MAX: usize = 500;

/// The longest row or value that a real server accepts.
const ROW_BYTES_MAX: i32 = 5_000_000;

/// The longest argument that Sealpost's other database, a Durable Object, accepts. It is enforced here so that
/// statements work on both. The parameter `:long_text` is exempt, because the object stores its value in parts.
const ARGUMENT_BYTES_MAX: usize = 2_000_000;

/// The maximum total size of the texts and blobs in one response of a real server.
const RESPONSE_BYTES_MAX: usize = 10_000_000;

/// The rows read and the bytes returned by the statements of one request.
#[derive(Default)]
struct Cost {
    rows_read: u64,
    bytes_returned: usize,
}

/// Opens an empty database.
pub fn open() -> Connection {
    let connection = Connection::open_in_memory().expect("the engine opens");
    connection.set_prepared_statement_cache_capacity(CACHED_STATEMENTS_MAX);
    connection.set_limit(Limit::SQLITE_LIMIT_LENGTH, ROW_BYTES_MAX);
    // QPSG makes query plans independent of bound values. Otherwise each new value would recompile the statement.
    connection
        .set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true)
        .and_then(|_| connection.execute_batch("PRAGMA page_size = 4096; PRAGMA foreign_keys = ON"))
        .expect("the engine has these settings");
    connection
}

/// Returns the parameter index for each of `count` arguments: by name, or by position if `names` is empty.
pub fn parameter_indexes(statement: &Statement<'_>, sql: &str, names: &[&str], count: usize) -> Vec<usize> {
    assert_eq!(count, statement.parameter_count(), "every parameter has a value: {sql}");
    let mut indexes: Vec<usize> = (1..=count).collect();
    for (index, name) in indexes.iter_mut().zip(names) {
        let named = statement.parameter_index(&format!(":{name}")).ok().flatten();
        *index = named.unwrap_or_else(|| panic!("no parameter {name}: {sql}"));
    }
    indexes
}

/// Binds each argument to the parameter index at the same position of `indexes`, runs the statement, and returns its
/// rows.
pub fn bind_and_run(
    statement: &mut Statement<'_>,
    indexes: &[usize],
    args: &[SqlValue],
) -> rusqlite::Result<Vec<Vec<SqlValue>>> {
    for (index, value) in indexes.iter().zip(args) {
        statement.raw_bind_parameter(*index, ToSqlOutput::Borrowed(borrowed(value)))?;
    }
    let (mut found, mut rows) = (statement.raw_query(), Vec::new());
    while let Some(row) = found.next()? {
        let columns = 0..row.as_ref().column_count();
        rows.push(columns.map(|at| owned(row.get_ref_unwrap(at))).collect());
    }
    Ok(rows)
}

fn borrowed(value: &SqlValue) -> ValueRef<'_> {
    match value {
        SqlValue::Null => ValueRef::Null,
        SqlValue::Integer(number) => ValueRef::Integer(*number),
        SqlValue::Real(number) => ValueRef::Real(*number),
        SqlValue::Text(text) => ValueRef::Text(text.as_bytes()),
        SqlValue::Blob(bytes) => ValueRef::Blob(bytes),
    }
}

fn owned(value: ValueRef<'_>) -> SqlValue {
    match value {
        ValueRef::Null => SqlValue::Null,
        ValueRef::Integer(number) => SqlValue::Integer(number),
        ValueRef::Real(number) => SqlValue::Real(number),
        ValueRef::Text(bytes) => SqlValue::Text(str::from_utf8(bytes).expect("UTF-8").to_owned()),
        ValueRef::Blob(bytes) => SqlValue::Blob(bytes.to_vec()),
    }
}

/// Executes one request to `/v3/pipeline`. Returns the response body, and the number of rows that were read.
pub fn respond(connection: &Connection, request: &str) -> (String, u64) {
    let request: Value = request.parse().expect("a request is JSON");
    let [command, close] = request["requests"].as_array().expect("requests").as_slice() else {
        panic!("neither a transaction nor a script: {request}");
    };
    assert_eq!(close["type"], "close", "the last request");
    let mut cost = Cost::default();
    let outcome = match command["type"].as_str() {
        Some("batch") => Ok(batch(connection, &command["batch"], &mut cost)),
        Some("sequence") => connection
            .execute_batch(text(&command["sql"]))
            .map(|()| r#"{"type":"sequence"}"#.to_owned()),
        _ => panic!("neither a transaction nor a script: {request}"),
    };
    if !connection.is_autocommit() {
        connection
            .execute_batch("ROLLBACK")
            .expect("an open transaction ends with its request");
    }
    let result = match outcome {
        Ok(response) => format!(r#"{{"type":"ok","response":{response}}}"#),
        Err(error) => json!({ "type": "error", "error": hrana_error(&error) }).to_string(),
    };
    let closed = r#"{"type":"ok","response":{"type":"close"}}"#;
    let response = format!(r#"{{"baton":null,"base_url":null,"results":[{result},{closed}]}}"#);
    (response, cost.rows_read)
}

/// Runs each step whose condition holds. A step that was skipped has neither a result nor an error.
fn batch(connection: &Connection, batch: &Value, cost: &mut Cost) -> String {
    let (mut results, mut errors) = (Vec::new(), Vec::new());
    for step in batch["steps"].as_array().expect("steps") {
        let condition = &step["condition"];
        let runs = condition.is_null() || condition_holds(condition, &results, connection.is_autocommit());
        let (result, error) = if runs {
            match run(connection, &step["stmt"], cost) {
                Ok(result) => (Some(result), Value::Null),
                Err(error) => (None, hrana_error(&error)),
            }
        } else {
            (None, Value::Null)
        };
        results.push(result);
        errors.push(error);
    }
    let results = json_array(results.into_iter().map(|result| result.unwrap_or("null".into())));
    let errors = Value::Array(errors);
    format!(r#"{{"type":"batch","result":{{"step_results":{results},"step_errors":{errors}}}}}"#)
}

fn json_array(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", items.collect::<Vec<_>>().join(","))
}

fn condition_holds(condition: &Value, results: &[Option<String>], autocommit: bool) -> bool {
    match text(&condition["type"]) {
        "ok" => {
            let step = condition["step"].as_u64().expect("the number of a step");
            results[usize::try_from(step).expect("an index")].is_some()
        }
        "not" => !condition_holds(&condition["cond"], results, autocommit),
        "and" => {
            let mut all = condition["conds"].as_array().expect("conditions").iter();
            all.all(|item| condition_holds(item, results, autocommit))
        }
        "is_autocommit" => autocommit,
        other => panic!("a condition that the client does not have: {other}"),
    }
}

fn run(connection: &Connection, step: &Value, cost: &mut Cost) -> rusqlite::Result<String> {
    let sql = text(&step["sql"]);
    // The engine would silently ignore a second statement. Only a trigger's body may contain semicolons.
    assert!(
        !sql.contains(';') || sql.starts_with("CREATE TRIGGER"),
        "a step is one statement: {sql}"
    );
    let mut statement = connection.prepare_cached(sql)?;
    let (names, args) = decode_arguments(step);
    assert_argument_sizes(sql, &names, &args);
    let indexes = parameter_indexes(&statement, sql, &names, args.len());
    let rows = bind_and_run(&mut statement, &indexes, &args)?.into_iter();
    let rows = json_array(rows.map(|row| json_array(row.into_iter().map(|item| encode_cell(item, cost)))));
    assert!(
        cost.bytes_returned <= RESPONSE_BYTES_MAX,
        "a real server refuses so long an answer: {sql}"
    );
    cost.rows_read += u64::from(statement.reset_status(StatementStatus::RowsRead).cast_unsigned());
    // Read the column names after execution, because a schema change recompiles a cached statement at its first row.
    let columns = statement.column_names().into_iter();
    let columns = json_array(columns.map(|name| format!(r#"{{"name":{}}}"#, Value::from(name))));
    let affected = if statement.readonly() { 0 } else { connection.changes() };
    Ok(format!(
        r#"{{"cols":{columns},"rows":{rows},"affected_row_count":{affected}}}"#
    ))
}

/// Returns the names and the values of a step's arguments. Positional arguments have no names.
fn decode_arguments(step: &Value) -> (Vec<&str>, Vec<SqlValue>) {
    let array_member = |name: &str| step[name].as_array().map_or(&[][..], Vec::as_slice);
    let names: Vec<&str> = array_member("named_args")
        .iter()
        .map(|item| text(&item["name"]))
        .collect();
    let values = array_member("named_args").iter().map(|item| &item["value"]);
    let args: Vec<SqlValue> = array_member("args").iter().chain(values).map(decode_argument).collect();
    (names, args)
}

fn assert_argument_sizes(sql: &str, names: &[&str], args: &[SqlValue]) {
    for (name, value) in names.iter().zip(args).filter(|(name, _)| **name != "long_text") {
        let bytes = borrowed(value).as_bytes().map_or(0, <[u8]>::len);
        assert!(
            bytes <= ARGUMENT_BYTES_MAX,
            "a Durable Object refuses so long a :{name}: {sql}"
        );
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}"))
}

fn decode_argument(value: &Value) -> SqlValue {
    let inner = &value["value"];
    match text(&value["type"]) {
        "null" => SqlValue::Null,
        "integer" => SqlValue::Integer(text(inner).parse().expect("an integer")),
        "float" => SqlValue::Real(inner.as_f64().expect("a number")),
        "text" => SqlValue::Text(text(inner).to_owned()),
        "blob" => SqlValue::Blob(BASE64_STANDARD_NO_PAD.decode(text(&value["base64"])).expect("base64")),
        other => panic!("a value that the client does not send: {other}"),
    }
}

fn encode_cell(value: SqlValue, cost: &mut Cost) -> String {
    cost.bytes_returned += borrowed(&value).as_bytes().map_or(0, <[u8]>::len);
    match value {
        SqlValue::Null => r#"{"type":"null"}"#.to_owned(),
        SqlValue::Integer(number) => format!(r#"{{"type":"integer","value":"{number}"}}"#),
        SqlValue::Real(number) => json!({ "type": "float", "value": number }).to_string(),
        SqlValue::Text(text) => format!(r#"{{"type":"text","value":{}}}"#, Value::String(text)),
        SqlValue::Blob(bytes) => json!({ "type": "blob", "base64": BASE64_STANDARD_NO_PAD.encode(bytes) }).to_string(),
    }
}

/// Converts an engine error to Hrana's format. Lock errors need no code, because there is only one connection.
fn hrana_error(error: &rusqlite::Error) -> Value {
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
