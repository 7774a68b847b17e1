//! Determines which revision of the Model Context Protocol a request to `/mcp` uses, and checks that its headers match
//! its body.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use crate::http::message::Request;

/// The revision in which each request names its version.
pub(super) const MODERN: &str = "2026-07-28";
/// Revisions that begin with a handshake, the newest first. Older ones need message batches or another transport.
pub(super) const WITH_HANDSHAKE: [&str; 2] = ["2025-11-25", "2025-06-18"];
pub(super) const SUPPORTED: [&str; 3] = [MODERN, WITH_HANDSHAKE[0], WITH_HANDSHAKE[1]];

// The error codes of JSON-RPC, and the two that this protocol adds.
pub(super) const PARSE_ERROR: i32 = -32700;
pub(super) const INVALID_REQUEST: i32 = -32600;
pub(super) const METHOD_NOT_FOUND: i32 = -32601;
pub(super) const INVALID_PARAMS: i32 = -32602;
const HEADER_MISMATCH: i32 = -32020;
const UNSUPPORTED_REVISION: i32 = -32022;

const VERSION_KEY: &str = "io.modelcontextprotocol/protocolVersion";
const CAPABILITIES_KEY: &str = "io.modelcontextprotocol/clientCapabilities";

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

/// Whether the request uses the modern revision, and not one with a handshake.
///
/// - A modern request has its version and the client's capabilities in `params._meta`. It repeats the version, the
///   method and a called tool's name in headers, for proxies that do not parse bodies. They must match, or a proxy
///   would see a different call from the one that runs.
/// - A request of a handshake revision has no version in `_meta`. Its header names that revision, or is absent, as in
///   the handshake itself.
///
/// Every other request is refused.
pub(super) fn is_modern(request: &Request<'_>, method: &str, params: &Value) -> Result<bool, Refusal> {
    let in_header = request.header("mcp-protocol-version");
    let meta = params.get("_meta").unwrap_or_default();
    let in_body = meta.get(VERSION_KEY).and_then(Value::as_str);
    let unsupported = |version: &str| Refusal {
        data: Some(json!({ "supported": SUPPORTED, "requested": version })),
        ..refusal(400, UNSUPPORTED_REVISION, "Unsupported protocol version")
    };
    let Some(version) = in_body else {
        return match in_header {
            Some(MODERN) => Err(refusal(400, INVALID_PARAMS, "Put the protocol version in _meta, too.")),
            Some(version) if !WITH_HANDSHAKE.contains(&version) => Err(unsupported(version)),
            _ => Ok(false),
        };
    };
    if in_header != Some(version) {
        return Err(refusal(
            400,
            HEADER_MISMATCH,
            "MCP-Protocol-Version does not match _meta.",
        ));
    }
    if version != MODERN {
        return Err(unsupported(version));
    }
    if !meta.get(CAPABILITIES_KEY).is_some_and(Value::is_object) {
        return Err(refusal(400, INVALID_PARAMS, "Put the client's capabilities in _meta."));
    }
    if request.header("mcp-method") != Some(method) {
        return Err(refusal(
            400,
            HEADER_MISMATCH,
            "Mcp-Method is not the method of the body.",
        ));
    }
    let name = params.get("name").and_then(Value::as_str);
    if method == "tools/call" && request.header("mcp-name").and_then(decode_header).as_deref() != name {
        return Err(refusal(400, HEADER_MISMATCH, "Mcp-Name is not the name of the body."));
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

    #[derive(Clone, Copy, Debug, Default)]
    struct McpHeaders<'a> {
        version: Option<&'a str>,
        method: Option<&'a str>,
        name: Option<&'a str>,
    }

    /// Returns `Ok(true)` for the modern revision, `Ok(false)` for one with a handshake, or the error code.
    fn outcome(headers: &McpHeaders<'_>, method: &str, value: Value) -> Result<bool, i32> {
        let headers = [
            ("mcp-protocol-version", headers.version),
            ("mcp-method", headers.method),
            ("mcp-name", headers.name),
        ];
        let headers = Vec::from_iter(headers.into_iter().filter_map(|(name, value)| Some((name, value?))));
        let request = Request {
            headers: &headers,
            ..Request::default()
        };
        is_modern(&request, method, &value).map_err(|refusal| refusal.code)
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
