//! Writes `docs/openapi.json` from the catalogue of operations, the table of the other routes, and the enums of codes. A test of the
//! running Worker compares the document with its answers.

use sealpost::api::{Access, ROUTES, Route};
use sealpost::mail::codes::{FieldCode, RefusalCode};
use sealpost::operate::catalogue::{Effect, Method, Need, OPERATIONS, Operation};
use serde_json::{Map, Value, json};

use crate::text::renewed;

const DOCUMENT: &str = "docs/openapi.json";
const RENEW: &str = "SEALPOST_RENEW=1 cargo test --test docs openapi::";

#[test]
fn the_document_says_what_the_endpoints_are() {
    let mut wanted = serde_json::to_string_pretty(&document()).unwrap();
    wanted.push('\n');
    renewed(DOCUMENT, &wanted, RENEW);
}

fn document() -> Value {
    let mut paths: Map<String, Value> = Map::new();
    let mut add = |path: &str, method: Method, operation: Value| {
        let method = method.as_str().to_ascii_lowercase();
        let members = paths.entry(path).or_insert_with(|| json!({}));
        let known = members.as_object_mut().unwrap().insert(method.clone(), operation);
        assert!(known.is_none(), "{method} {path} is described twice");
    };
    for operation in OPERATIONS {
        add(operation.path, operation.method, described(operation));
    }
    for route in ROUTES.iter().filter(|route| !route.about.is_empty()) {
        // Resend is the only provider that posts signed events.
        add(
            &route.path.replace("{provider}", "resend"),
            route.method,
            described_route(route),
        );
    }
    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "Sealpost",
            "version": env!("CARGO_PKG_VERSION"),
            "description": "A mail outbox. docs/api.md says what each field means.",
            "license": { "name": "MIT OR Apache-2.0", "identifier": "MIT OR Apache-2.0" },
        },
        "servers": [{ "url": "http://127.0.0.1:8787", "description": "The local stack" }],
        "paths": paths,
        "components": {
            "securitySchemes": {
                "producer": { "type": "http", "scheme": "bearer" },
                "operator": { "type": "http", "scheme": "bearer" },
            },
            "schemas": { "Problem": {
                "type": "object",
                "description": "RFC 9457; docs/errors.md lists the codes.",
                "required": ["type", "title", "status", "code", "detail"],
                "properties": {
                    "type": { "type": "string" }, "title": { "type": "string" }, "status": { "type": "integer" },
                    "code": { "type": "string", "enum": RefusalCode::ALL }, "detail": { "type": "string" },
                    "errors": { "type": "array", "items": {
                        "type": "object",
                        "required": ["path", "code", "detail"],
                        "properties": {
                            "path": { "type": "string" },
                            "code": { "type": "string", "enum": FieldCode::ALL },
                            "detail": { "type": "string" },
                        },
                    } },
                },
            } },
        },
    })
}

fn responses(status: u16) -> Value {
    let problem = json!({ "application/problem+json": { "schema": { "$ref": "#/components/schemas/Problem" } } });
    json!({
        status.to_string(): { "description": "Done" },
        "default": { "description": "Refused or failed", "content": problem },
    })
}

fn described_route(route: &Route) -> Value {
    let placeholder = route.path.split(['{', '}']).nth(1).filter(|name| *name != "provider");
    let in_path = placeholder.map(|name| (name, "path", true));
    let in_query = route.query.iter().map(|&(name, required)| (name, "query", required));
    let parameter = |(name, place, required)| json!({ "name": name, "in": place, "required": required, "schema": { "type": "string" } });
    let parameters: Vec<Value> = in_path.into_iter().chain(in_query).map(parameter).collect();
    let security = match route.access {
        Access::Producer => json!([{ "producer": [] }]),
        Access::Operator => json!([{ "operator": [] }]),
        Access::Form | Access::ByHandler => json!([]),
    };
    json!({ "summary": route.about, "parameters": parameters, "security": security, "responses": responses(route.status) })
}

fn described(operation: &Operation) -> Value {
    let mut parameters = Vec::new();
    let mut schema = operation.schema();
    for argument in operation.arguments {
        let in_path = argument.is_in(operation.path);
        if !in_path && operation.method == Method::Post {
            continue;
        }
        parameters.push(json!({
            "name": argument.name,
            "in": if in_path { "path" } else { "query" },
            "required": in_path || argument.need == Need::Required,
            "schema": argument.schema(),
        }));
        // What stands in the address does not stand in the body.
        schema["properties"].as_object_mut().unwrap().remove(argument.name);
        schema["required"]
            .as_array_mut()
            .unwrap()
            .retain(|name| name != argument.name);
    }
    let mut described = json!({
        "operationId": operation.name,
        "summary": operation.about,
        "parameters": parameters,
        "security": if operation.for_producers {
            json!([{ "operator": [] }, { "producer": [] }])
        } else {
            json!([{ "operator": [] }])
        },
        "responses": responses(200),
        "x-effect": match operation.effect {
            Effect::Reads => "reads",
            Effect::Reveals => "reveals",
            Effect::Changes => "changes",
        },
    });
    if operation.method == Method::Post {
        described["requestBody"] = json!({ "required": true, "content": { "application/json": { "schema": schema } } });
    }
    described
}
