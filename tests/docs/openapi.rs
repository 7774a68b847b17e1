//! Generates `docs/openapi.json` from `OPERATIONS` (the operators' endpoints), `ROUTES` (all others) and the Rust types
//! of their bodies. The contract tests compare the document with the responses of the running Worker.

use sealpost::api::schemas::schemars::generate::SchemaSettings;
use sealpost::api::schemas::schemars::transform::{RecursiveTransform, Transform as _};
use sealpost::api::schemas::schemars::{Schema, SchemaGenerator};
use sealpost::api::schemas::{Bodies, HTML, PROBLEM, RESEND_ERROR, bodies};
use sealpost::api::{Access, ROUTES, Route};
use sealpost::operate::catalogue::{DRY_RUN, Effect, Method, Need, OPERATIONS, ORDER_ID, Operation};
use serde_json::{Map, Value, json};

use crate::text::assert_generated;

const DOCUMENT: &str = "docs/openapi.json";
const RENEW: &str = "SEALPOST_RENEW=1 cargo test --test docs openapi::";
const JSON: &str = "application/json";
const FORM: &str = "application/x-www-form-urlencoded";

/// The optional arguments that may be left out but not be null, as (operation, argument).
const NEVER_NULL: [(&str, &str); 4] = [
    ("suppress", "reason"),
    ("forget", "keepPledges"),
    ("forget", "eraseElsewhere"),
    ("forget", "cancelWaiting"),
];

#[test]
fn the_openapi_document_is_up_to_date() {
    let mut wanted = serde_json::to_string_pretty(&document()).unwrap();
    wanted.push('\n');
    assert_generated(DOCUMENT, &wanted, RENEW);
}

pub(crate) fn document() -> Value {
    let settings =
        SchemaSettings::draft2020_12().with(|settings| settings.definitions_path = "/components/schemas".into());
    let mut types = Types {
        requests: settings.clone().for_deserialize().into_generator(),
        responses: settings.for_serialize().into_generator(),
    };
    let mut paths: Map<String, Value> = Map::new();
    let mut add = |path: &str, method: Method, operation: Value| {
        let method = method.as_str().to_ascii_lowercase();
        let members = paths.entry(path).or_insert_with(|| json!({}));
        let previous = members.as_object_mut().unwrap().insert(method.clone(), operation);
        assert!(previous.is_none(), "{method} {path} is described twice");
    };
    for operation in OPERATIONS {
        add(
            operation.path,
            operation.method,
            describe_operation(operation, &mut types),
        );
    }
    // A route without a description is left out of the document.
    for route in ROUTES.iter().filter(|route| !route.about.is_empty()) {
        // Resend is the only provider that posts signed events.
        add(
            &route.path.replace("{provider}", "resend"),
            route.method,
            describe_route(route, &mut types),
        );
    }
    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "Sealpost",
            "version": env!("CARGO_PKG_VERSION"),
            "description": "An email outbox. docs/api.md says what each field means.",
            "license": { "name": "MIT OR Apache-2.0", "identifier": "MIT OR Apache-2.0" },
        },
        "servers": [{ "url": "http://127.0.0.1:8787", "description": "The local stack" }],
        "paths": paths,
        "components": {
            "securitySchemes": {
                "producer": { "type": "http", "scheme": "bearer" },
                "operator": { "type": "http", "scheme": "bearer" },
            },
            "schemas": types.into_schemas(),
        },
    })
}

/// Collects the schemas of named types. An `Option` may be left out of a request, and is null in a response.
struct Types {
    requests: SchemaGenerator,
    responses: SchemaGenerator,
}

impl Types {
    fn into_schemas(mut self) -> Map<String, Value> {
        let mut schemas = Map::new();
        for (name, schema) in self
            .requests
            .take_definitions(false)
            .into_iter()
            .chain(self.responses.take_definitions(false))
        {
            let mut schema = Schema::try_from(schema).unwrap();
            RecursiveTransform(simplify).transform(&mut schema);
            // The generator numbers the types that share a name.
            let is_taken = schemas.insert(name.clone(), schema.into()).is_some() || name.ends_with(char::is_numeric);
            assert!(!is_taken, "two types share the name of {name}: rename one");
        }
        schemas
    }
}

/// Removes details that only matter in Rust: integer widths, a separate schema for each enum variant, and the line
/// breaks of doc comments.
fn simplify(schema: &mut Schema) {
    if schema.get("format").is_some_and(|format| format != "date-time") {
        schema.remove("format");
    }
    let variants = schema.get("oneOf").and_then(Value::as_array);
    let words: Option<Vec<Value>> = variants.and_then(|all| all.iter().map(|one| one.get("const").cloned()).collect());
    if let Some(words) = words {
        schema.remove("oneOf");
        schema.insert("type".to_owned(), "string".into());
        schema.insert("enum".to_owned(), words.into());
    }
    // Client generators ignore `properties` next to a `$ref`, so move the reference into `allOf`.
    if schema.get("properties").is_some()
        && let Some(reference) = schema.remove("$ref")
    {
        schema.insert("allOf".to_owned(), json!([{ "$ref": reference }]));
    }
    if let Some(Value::String(text)) = schema.get_mut("description") {
        *text = text.replace('\n', " ");
    }
}

fn bodies_of(method: Method, path: &str) -> Bodies {
    let name = format!("{} {path}", method.as_str());
    bodies(&name).unwrap_or_else(|| panic!("name the type that {name} returns in src/api/schemas.rs"))
}

/// Builds a route's `responses`: `schema` for `status` and the route's other statuses, and a problem document by
/// default.
fn responses(status: u16, bodies: &Bodies, schema: &Value, types: &mut Types) -> Value {
    let problem = json!({ "application/problem+json": { "schema": PROBLEM(&mut types.responses) } });
    let mut responses = json!({ "default": { "description": "Refused or failed", "content": problem } });
    for &status in bodies.other_statuses.iter().chain([&status]) {
        let mut response = match status {
            ..300 => json!({ "description": "Done", "content": {} }),
            300.. => responses["default"].clone(),
        };
        response["content"][bodies.media_type] = json!({ "schema": schema });
        responses[status.to_string()] = response;
    }
    responses
}

/// Describes a route that is not an operator's operation, such as `/v1/intents` or a dashboard page.
fn describe_route(route: &Route, types: &mut Types) -> Value {
    // `producer` is an app's token. A public form also works without one (`{}`). With `ByHandler`, the route needs no
    // bearer token, and makes any check itself.
    let security = match route.access {
        Access::Producer => json!([{ "producer": [] }]),
        Access::Operator => json!([{ "operator": [] }]),
        Access::Form => json!([{ "producer": [] }, {}]),
        Access::ByHandler => json!([]),
    };
    let bodies = bodies_of(route.method, route.path);
    let responses = route_responses(route, &bodies, types);
    let request = request_content(route, &bodies, types);
    let parameters = route_parameters(route, request.is_some());
    let mut entry =
        json!({ "summary": route.about, "parameters": parameters, "security": security, "responses": responses });
    if let Some(content) = request {
        entry["requestBody"] = json!({ "required": bodies.request.is_some(), "content": content });
    }
    entry
}

fn imitates_resend(route: &Route) -> bool {
    route.path.starts_with("/emails")
}

/// Lists a route's parameters in the path, the query string and the headers.
fn route_parameters(route: &Route, has_body: bool) -> Vec<Value> {
    // A path has at most one placeholder. `document` replaces `{provider}`, so that one is no parameter.
    let placeholder = route.path.split(['{', '}']).nth(1).filter(|name| *name != "provider");
    let in_path = placeholder.map(|name| (name, "path", true));
    let in_query = route.query.iter().map(|&(name, required)| (name, "query", required));
    let parameter = |(name, place, required)| json!({ "name": name, "in": place, "required": required, "schema": { "type": "string" } });
    let mut parameters: Vec<Value> = in_path.into_iter().chain(in_query).map(parameter).collect();
    if imitates_resend(route) && route.method == Method::Post && has_body {
        let key = json!({ "type": "string", "minLength": 1, "maxLength": 256 });
        parameters.push(json!({ "name": "Idempotency-Key", "in": "header", "schema": key }));
    }
    if route.path == "/emails/batch" {
        let modes = json!({ "type": "string", "enum": ["strict", "permissive"] });
        parameters.push(json!({ "name": "x-batch-validation", "in": "header", "schema": modes }));
    }
    if route.path == "/v1/outbox" {
        let values = json!({ "type": "string", "examples": ["expected", "done"] });
        parameters.push(json!({ "name": "Sealpost-Sweep", "in": "header", "schema": values }));
        let mark = json!({ "type": "string", "examples": ["none"] });
        parameters.push(json!({ "name": "Sealpost-Mark", "in": "header", "schema": mark }));
    }
    parameters
}

/// Describes the request body by media type. An HTML page takes form fields, the API JSON, and a public form both.
fn request_content(route: &Route, bodies: &Bodies, types: &mut Types) -> Option<Value> {
    let schema = bodies.request.map(|schema| schema(&mut types.requests));
    let mut content = if bodies.media_type == HTML && route.method == Method::Post {
        json!({ FORM: { "schema": { "type": "object", "additionalProperties": { "type": "string" } } } })
    } else {
        json!({ JSON: { "schema": schema? } })
    };
    if route.access == Access::Form {
        content[FORM] = content[JSON].clone();
    }
    Some(content)
}

/// Extends the usual `responses` with the pages, redirects and error formats that only some routes have.
fn route_responses(route: &Route, bodies: &Bodies, types: &mut Types) -> Value {
    let schema = (bodies.response)(&mut types.responses).into();
    let mut responses = responses(route.status, bodies, &schema, types);
    let is_public_form = route.access == Access::Form;
    let is_dashboard = route.path == "/dashboard/{page}";
    let text = json!({ "schema": { "type": "string" } });
    if is_public_form || bodies.media_type == HTML {
        responses["default"]["content"][HTML] = text.clone();
    }
    if is_public_form || is_dashboard {
        responses["303"] = json!({ "description": "Go on at the address in Location" });
    }
    if is_public_form && bodies.request.is_some() {
        responses["200"] =
            json!({ "description": "Done, for a browser that sent the form itself", "content": { HTML: text } });
    }
    if is_dashboard && route.method == Method::Get {
        for asset in ["text/css", "text/javascript"] {
            responses["200"]["content"][asset] = text.clone();
        }
    }
    if imitates_resend(route) {
        responses["default"]["content"] = json!({ JSON: { "schema": RESEND_ERROR(&mut types.responses) } });
    }
    if route.path == "/mcp" {
        responses["202"] = json!({ "description": "A notification is taken; there is no body" });
    }
    responses
}

/// Describes an operator's operation from its entry in the catalogue.
fn describe_operation(operation: &Operation, types: &mut Types) -> Value {
    let mut parameters = Vec::new();
    let mut schema = operation.schema();
    for argument in operation.arguments {
        let in_path = argument.is_in(operation.path);
        if !in_path && operation.method == Method::Post {
            if argument.need == Need::Optional && !NEVER_NULL.contains(&(operation.name, argument.name)) {
                allow_null(&mut schema["properties"][argument.name]);
            }
            continue;
        }
        parameters.push(json!({
            "name": argument.name,
            "in": if in_path { "path" } else { "query" },
            "required": in_path || argument.need == Need::Required,
            "schema": argument.schema(),
        }));
        // An argument in the path or the query string is not part of the body.
        schema["properties"].as_object_mut().unwrap().remove(argument.name);
        schema["required"]
            .as_array_mut()
            .unwrap()
            .retain(|name| name != argument.name);
    }
    let bodies = bodies_of(operation.method, operation.path);
    let mut response: Value = (bodies.response)(&mut types.responses).into();
    // Every operation that writes accepts an optional idempotency id (`ORDER_ID`), and supports a dry run.
    if operation.effect == Effect::Changes {
        allow_null(&mut schema["properties"][ORDER_ID]);
        let mark = json!({ "const": true, "description": "Only in the response to a dry run." });
        response = json!({ "allOf": [response, { "type": "object", "properties": { DRY_RUN: mark } }] });
    }
    // `x-role` is the lowest role that may run the operation. The effect "reveals" is a read of personal data.
    let mut entry = json!({
        "operationId": operation.name,
        "summary": operation.about,
        "parameters": parameters,
        "security": if operation.for_apps {
            json!([{ "operator": [] }, { "producer": [] }])
        } else {
            json!([{ "operator": [] }])
        },
        "responses": responses(200, &bodies, &response, types),
        "x-role": operation.role.as_str(),
        "x-effect": match operation.effect {
            Effect::Reads => "reads",
            Effect::Reveals => "reveals",
            Effect::Changes => "changes",
        },
    });
    if operation.method == Method::Post {
        entry["requestBody"] = json!({ "required": true, "content": { JSON: { "schema": schema } } });
    }
    entry
}

fn allow_null(schema: &mut Value) {
    schema["type"] = json!([schema["type"], "null"]);
    if let Some(Value::Array(words)) = schema.get_mut("enum") {
        words.push(Value::Null);
    }
}
