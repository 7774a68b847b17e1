//! Tests of the catalogue of operators' operations: its consistency, routing, and how arguments become HTTP requests.

use super::*;

fn call(name: &str, arguments: Value) -> Result<Call, ArgumentError> {
    let Value::Object(arguments) = arguments else {
        panic!("arguments are an object");
    };
    Operation::named(name).expect(name).call(&arguments)
}

#[test]
fn names_are_unique_and_arguments_of_the_path_are_declared() {
    for (at, operation) in OPERATIONS.iter().enumerate() {
        assert!(OPERATIONS[..at].iter().all(|other| other.name != operation.name));
        assert!(operation.about.ends_with('.'), "{}", operation.name);
        let placeholders = operation.path.matches('{').count();
        assert!(
            placeholders <= 1,
            "{}: a handler is given one value of the path",
            operation.name
        );
        // `take_while` also checks that path parameters are listed first.
        let in_path = operation
            .arguments
            .iter()
            .take_while(|argument| argument.is_in(operation.path));
        assert_eq!(in_path.count(), placeholders, "{}", operation.name);
        let changes = operation.effect == Effect::Changes;
        assert!(!changes || operation.method == Method::Post, "{}", operation.name);
    }
}

#[test]
fn every_operation_is_found_at_its_path_and_a_fixed_segment_wins() {
    for operation in OPERATIONS {
        // Use the placeholder's name as its value: `/v1/explain/{id}` is requested as `/v1/explain/id`.
        let path = operation.path.replace(['{', '}'], "");
        let value = operation.path.split(['{', '}']).nth(1).unwrap_or_default();
        let (found, given) = Operation::at(operation.method.as_str(), &path).expect(operation.name);
        assert_eq!((found.name, given), (operation.name, value));
    }
    let name = |method, path| Operation::at(method, path).map(|(operation, _)| operation.name);
    // The fixed path `/v1/parking/discard` (POST) competes with `/v1/parking/{hash}` (GET, the operation `parked`).
    assert_eq!(name("POST", "/v1/parking/discard"), Some("discard_many"));
    assert_eq!(name("GET", "/v1/parking/discard"), None, "no entry has this hash");
    // An empty value still matches. Refusing it is the handler's job.
    assert_eq!(name("GET", "/v1/parking/"), Some("parked"));
    for unmatched_path in [
        "/v1/parking/a/b",
        "/v1/parking/a/replay/",
        "/v1/queues/stats",
        "v1/pauses",
    ] {
        assert_eq!(name("GET", unmatched_path), None, "{unmatched_path}");
    }
}

#[test]
fn arguments_go_where_the_endpoint_looks_for_them() {
    assert_eq!(
        call(
            "dead_letters",
            json!({ "limit": 5, "class": "pipeline", "family": null })
        ),
        Ok(Call {
            method: Method::Get,
            path: "/v1/queues/main/dead-letters".to_owned(),
            query: "class=pipeline&limit=5".to_owned(),
            body: None,
        })
    );
    assert_eq!(
        call("lift_pause", json!({ "scope": "*", "dryRun": true })),
        Ok(Call {
            method: Method::Post,
            path: "/v1/pauses/%2A/lift".to_owned(),
            query: String::new(),
            body: Some(r#"{"dryRun":true}"#.to_owned()),
        })
    );
}

#[test]
fn invalid_arguments_build_no_request() {
    assert_eq!(call("explain", json!({})), Err(ArgumentError::Missing("id")));
    assert_eq!(
        call("explain", json!({ "id": ["a"] })),
        Err(ArgumentError::NotPlain("id"))
    );
    assert_eq!(
        call("explain", json!({ "id": "a", "x": 1 })),
        Err(ArgumentError::Unknown)
    );
    // Only an operation that changes something has a dry run.
    assert_eq!(
        call("explain", json!({ "id": "a", "dryRun": true })),
        Err(ArgumentError::Unknown)
    );
}

#[test]
fn no_argument_leads_to_another_endpoint() {
    for (id, wanted) in [
        ("a/../../health", "/v1/explain/a%2F..%2F..%2Fhealth"),
        ("..", "/v1/explain/%2E%2E"),
        (".", "/v1/explain/%2E"),
        ("?x=1#y", "/v1/explain/%3Fx%3D1%23y"),
        ("\u{e9}", "/v1/explain/%C3%A9"),
    ] {
        assert_eq!(
            call("explain", json!({ "id": id })).map(|call| call.path),
            Ok(wanted.to_owned())
        );
    }
}

#[test]
fn the_schema_names_what_is_required_and_offers_a_dry_run_where_there_is_one() {
    let schema = Operation::named("resolve").expect("there").schema();
    assert_eq!(schema["required"], json!(["id", "verdict", "note"]));
    assert_eq!(schema["properties"]["verdict"]["enum"][1], "not_sent");
    assert_eq!(schema["properties"]["dryRun"]["type"], "boolean");
    let schema = Operation::named("stats").expect("there").schema();
    assert_eq!(schema["properties"]["queue"]["default"], "main");
    assert!(schema["properties"]["dryRun"].is_null());
}
