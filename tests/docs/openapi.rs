//! `docs/openapi.json` describes every endpoint: the operators' from the catalogue itself, the producers' beside it. It
//! is written from here, and a test of the running Worker holds it against what is answered.

use std::collections::BTreeSet;

use sealpost::operate::catalogue::{Effect, Method, Need, OPERATIONS, Operation};
use serde_json::{Map, Value, json};

use crate::text::{between, renewed, source};

const DOCUMENT: &str = "docs/openapi.json";
const RENEW: &str = "SEALPOST_RENEW=1 cargo test --test docs openapi::";

/// Endpoints that are no operations: method, path, who may enter, what it is for, and the status of a success.
const OTHERS: [(&str, &str, &str, &str, u16); 24] = [
    (
        "post",
        "/v1/intents",
        "producer",
        "Records 1 to 100 intents, all or none.",
        202,
    ),
    (
        "get",
        "/v1/intents",
        "producer",
        "Tells where up to 100 intents or letters stand.",
        200,
    ),
    (
        "post",
        "/v1/replays",
        "producer",
        "Brings a backlog once more, or counts first what is new.",
        202,
    ),
    ("post", "/v1/wake", "producer", "Adopts letters at once.", 200),
    (
        "post",
        "/v1/resubscribe",
        "producer",
        "Subscribes somebody again who had unsubscribed.",
        200,
    ),
    (
        "post",
        "/v1/flows/demo-requests",
        "form",
        "Records a demo request.",
        202,
    ),
    ("post", "/v1/flows/applications", "form", "Records an application.", 202),
    ("get", "/v1/flows/applications", "producer", "Lists applications.", 200),
    (
        "get",
        "/v1/flows/applications/{id}",
        "producer",
        "Shows an application.",
        200,
    ),
    (
        "post",
        "/v1/flows/applications/{id}/decision",
        "producer",
        "Decides about an application.",
        202,
    ),
    (
        "post",
        "/v1/flows/invitations",
        "producer",
        "Invites up to 100 colleagues.",
        202,
    ),
    (
        "get",
        "/v1/flows/invitations",
        "producer",
        "Lists the invitations of a programme.",
        200,
    ),
    (
        "get",
        "/v1/flows/invitations/{id}",
        "producer",
        "Shows an invitation.",
        200,
    ),
    (
        "post",
        "/v1/flows/pledges",
        "form",
        "Records a pledge and owes its receipt.",
        202,
    ),
    (
        "post",
        "/v1/flows/renewal-notices",
        "producer",
        "Owes renewal notices.",
        202,
    ),
    (
        "post",
        "/v1/receipts/resend",
        "signature",
        "Takes an event of the provider.",
        200,
    ),
    (
        "get",
        "/v1/unsubscribe/{token}",
        "nobody",
        "Asks a recipient whether they want no more of these mails.",
        200,
    ),
    (
        "post",
        "/v1/unsubscribe/{token}",
        "nobody",
        "Ends these mails for the recipient.",
        200,
    ),
    ("get", "/health", "nobody", "Tells whether the pipeline moves.", 200),
    (
        "get",
        "/metrics",
        "operator",
        "Gives the figures in Prometheus' text format.",
        200,
    ),
    (
        "post",
        "/mcp",
        "operator",
        "Takes one message of the Model Context Protocol.",
        200,
    ),
    (
        "get",
        "/dashboard",
        "nobody",
        "Shows the overview, or asks for a token.",
        200,
    ),
    (
        "get",
        "/dashboard/{page}",
        "nobody",
        "Shows a page of the dashboard.",
        200,
    ),
    (
        "post",
        "/dashboard/{page}",
        "nobody",
        "Takes a form of the dashboard.",
        200,
    ),
];

/// What those take in the address's query: method and path, each name, and whether it must be there.
const QUERIES: [(&str, &[(&str, bool)]); 3] = [
    ("get /v1/intents", &[("ids", true)]),
    (
        "get /v1/flows/applications",
        &[("state", false), ("limit", false), ("after", false)],
    ),
    (
        "get /v1/flows/invitations",
        &[("programmeId", true), ("limit", false), ("after", false)],
    ),
];

#[test]
fn the_document_says_what_the_endpoints_are() {
    let mut wanted = serde_json::to_string_pretty(&document()).unwrap();
    wanted.push('\n');
    renewed(DOCUMENT, &wanted, RENEW);
}

/// Whatever is no operation stands in the document with its methods, however its places are called.
#[test]
fn no_endpoint_is_left_out() {
    let shape = |path: &str| -> String {
        let parts = path
            .split('/')
            .map(|part| if part.starts_with('{') { "*" } else { part });
        parts.collect::<Vec<_>>().join("/")
    };
    let described: BTreeSet<String> = OTHERS
        .iter()
        .map(|(method, path, ..)| format!("{} {}", method.to_uppercase(), shape(path)))
        .collect();
    let router = source("src/api/endpoints.rs");
    let routes = between(&router, "        (\"", "]) =>");
    assert!(routes.len() > 10, "the routes were found");
    for route in routes.iter().filter(|route| !route.contains("..")) {
        let (methods, parts) = route.split_once("\", [").expect("methods and a path");
        let path: String = parts
            .split(", ")
            .map(
                |part| match part.strip_prefix('"').and_then(|part| part.strip_suffix('"')) {
                    Some(word) => format!("/{word}"),
                    None => "/*".to_owned(),
                },
            )
            .collect();
        // The only provider that sends signed requests.
        let path = path.replace("/v1/receipts/*", "/v1/receipts/resend");
        for method in methods.split("\" | \"") {
            assert!(
                described.contains(&format!("{method} {path}")),
                "{method} {path} is not described"
            );
        }
    }
}

fn document() -> Value {
    let mut paths: Map<String, Value> = Map::new();
    let mut add = |path: &str, method: &str, operation: Value| {
        let members = paths.entry(path).or_insert_with(|| json!({}));
        let known = members.as_object_mut().unwrap().insert(method.to_owned(), operation);
        assert!(known.is_none(), "{method} {path} is described twice");
    };
    for operation in OPERATIONS {
        add(
            operation.path,
            &operation.method.as_str().to_ascii_lowercase(),
            described(operation),
        );
    }
    for (method, path, who, about, status) in OTHERS {
        let places = path.split('{').skip(1).map(|rest| rest.split('}').next().unwrap());
        let place = |name: &str, place: &str, required: bool| json!({ "name": name, "in": place, "required": required, "schema": { "type": "string" } });
        let route = format!("{method} {path}");
        let query = QUERIES
            .iter()
            .find(|(known, _)| *known == route)
            .map_or(&[][..], |(_, query)| query);
        let parameters: Vec<Value> = places
            .map(|name| place(name, "path", true))
            .chain(query.iter().map(|(name, required)| place(name, "query", *required)))
            .collect();
        let security = match who {
            "producer" | "operator" => json!([{ who: [] }]),
            _ => json!([]),
        };
        add(
            path,
            method,
            json!({ "summary": about, "parameters": parameters, "security": security, "responses": responses(status) }),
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
                    "code": { "type": "string" }, "detail": { "type": "string" },
                    "errors": { "type": "array", "items": { "type": "object" } },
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
