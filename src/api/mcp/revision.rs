//! Determines which revision of the Model Context Protocol a request to `/mcp` uses, and checks that its headers match
//! its body.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value, json};

use crate::http::message::Request;

/// The revision in which each request names its version.
pub(super) const MODERN: &str = "2026-07-28";
/// Revisions that begin with a handshake, the newest first. Older ones need message batches or another transport.
pub(super) const WITH_HANDSHAKE: [&str; 2] = ["2025-11-25", "2025-06-18"];

const VERSION_KEY: &str = "io.modelcontextprotocol/protocolVersion";
const CAPABILITIES_KEY: &str = "io.modelcontextprotocol/clientCapabilities";

/// The headers that repeat parts of the body, for proxies that route requests without parsing them.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct McpHeaders<'a> {
    version: Option<&'a str>,
    method: Option<&'a str>,
    name: Option<&'a str>,
}

impl<'a> McpHeaders<'a> {
    pub(super) fn of(request: &Request<'a>) -> Self {
        Self {
            version: request.header("mcp-protocol-version"),
            method: request.header("mcp-method"),
            name: request.header("mcp-name"),
        }
    }
}

/// A JSON-RPC error, with the HTTP status to send it under.
pub(super) struct Refusal {
    pub(super) status: u16,
    pub(super) code: i32,
    pub(super) message: &'static str,
    pub(super) data: Option<Value>,
}

/// Makes an error without data.
pub(super) const fn refusal(status: u16, code: i32, message: &'static str) -> Refusal {
    Refusal {
        status,
        code,
        message,
        data: None,
    }
}

/// Whether the request uses the modern revision. Refuses one whose headers do not match its body.
///
/// The error codes are -32020 for such a mismatch, -32022 for an unsupported revision, and -32602 for invalid
/// parameters.
pub(super) fn is_modern(headers: &McpHeaders<'_>, method: &str, params: &Map<String, Value>) -> Result<bool, Refusal> {
    let meta = params.get("_meta").and_then(Value::as_object);
    let in_body = meta.and_then(|meta| meta.get(VERSION_KEY)).and_then(Value::as_str);
    let unsupported = |version: &str| {
        let mut supported = vec![MODERN];
        supported.extend(WITH_HANDSHAKE);
        Refusal {
            data: Some(json!({ "supported": supported, "requested": version })),
            ..refusal(400, -32022, "Unsupported protocol version")
        }
    };
    let Some(version) = in_body else {
        return match headers.version {
            Some(MODERN) => Err(refusal(400, -32602, "Put the protocol version in _meta, too.")),
            Some(version) if !WITH_HANDSHAKE.contains(&version) => Err(unsupported(version)),
            _ => Ok(false),
        };
    };
    if headers.version != Some(version) {
        return Err(refusal(400, -32020, "MCP-Protocol-Version does not match _meta."));
    }
    if version != MODERN {
        return Err(unsupported(version));
    }
    if !meta.is_some_and(|meta| meta.get(CAPABILITIES_KEY).is_some_and(Value::is_object)) {
        return Err(refusal(400, -32602, "Put the client's capabilities in _meta."));
    }
    if headers.method != Some(method) {
        return Err(refusal(400, -32020, "Mcp-Method is not the method of the body."));
    }
    let name = params.get("name").and_then(Value::as_str);
    if method == "tools/call" && headers.name.and_then(decode_header).as_deref() != name {
        return Err(refusal(400, -32020, "Mcp-Name is not the name of the body."));
    }
    Ok(true)
}

/// Decodes a header's value. Text that a header cannot hold is sent as `=?base64?…?=`.
fn decode_header(value: &str) -> Option<String> {
    match value.strip_prefix("=?base64?").and_then(|rest| rest.strip_suffix("?=")) {
        Some(encoded) => String::from_utf8(STANDARD.decode(encoded).ok()?).ok(),
        None => Some(value.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn params(value: Value) -> Map<String, Value> {
        value.as_object().expect("an object").clone()
    }

    /// Returns `Ok(true)` for the modern revision, `Ok(false)` for one with a handshake, or the error code.
    fn outcome(headers: &McpHeaders<'_>, method: &str, value: Value) -> Result<bool, i32> {
        is_modern(headers, method, &params(value)).map_err(|refusal| refusal.code)
    }

    #[test]
    fn headers_must_match_the_body() {
        let meta = json!({ VERSION_KEY: MODERN, CAPABILITIES_KEY: {} });
        let call = json!({ "name": "stats", "_meta": meta });
        let right = McpHeaders {
            version: Some(MODERN),
            method: Some("tools/call"),
            name: Some("stats"),
        };
        assert_eq!(outcome(&right, "tools/call", call.clone()), Ok(true));
        let encoded = McpHeaders {
            name: Some("=?base64?c3RhdHM=?="),
            ..right
        };
        assert_eq!(outcome(&encoded, "tools/call", call.clone()), Ok(true));
        for wrong in [
            McpHeaders { name: None, ..right },
            McpHeaders {
                name: Some("purge"),
                ..right
            },
            McpHeaders {
                method: Some("tools/list"),
                ..right
            },
            McpHeaders {
                version: Some("2025-11-25"),
                ..right
            },
            McpHeaders { version: None, ..right },
        ] {
            assert_eq!(outcome(&wrong, "tools/call", call.clone()), Err(-32020), "{wrong:?}");
        }
        let without_capabilities = json!({ "name": "stats", "_meta": { VERSION_KEY: MODERN } });
        assert_eq!(outcome(&right, "tools/call", without_capabilities), Err(-32602));
    }

    #[test]
    fn handshake_revisions_are_accepted_and_unknown_ones_refused() {
        let with_version = |version| McpHeaders {
            version,
            ..McpHeaders::default()
        };
        assert_eq!(outcome(&with_version(None), "ping", json!({})), Ok(false));
        assert_eq!(outcome(&with_version(Some("2025-06-18")), "ping", json!({})), Ok(false));
        assert_eq!(
            outcome(&with_version(Some("1900-01-01")), "ping", json!({})),
            Err(-32022)
        );
    }
}
