//! The HTTP client with which the `sealpost` command calls the Worker's operator API.

use anyhow::Context as _;
use serde_json::Value;

use super::exit::{DONE, REFUSED};
use super::host::{Host, Request};
use super::members::text;
use super::settings::Settings;
use sealpost::db::hrana::Reply;
use sealpost::operate::catalogue::{Call, Method};

/// The timeout of one request, including its body. It allows for `look-up`, which may spend 90 seconds querying the
/// provider.
const TIMEOUT_MS: u32 = 120_000;
/// The size limit for a response. A full page of a hundred entries is far smaller.
pub(super) const RESPONSE_BYTES_MAX: u32 = 4 * 1024 * 1024;

pub(super) struct Client<'a, H> {
    pub(super) host: &'a H,
    pub(super) settings: Settings,
}

/// The Worker's JSON response, with a status below 500.
pub(super) struct Response {
    status: u16,
    pub(super) body: Value,
}

impl Response {
    /// Whether the Worker refuses with this code.
    pub(super) fn has_code(&self, code: &str) -> bool {
        self.is_refused() && text(&self.body, "code") == code
    }

    /// Whether the Worker refused a valid request because of its target's current state.
    pub(super) const fn is_conflict(&self) -> bool {
        self.status == 409
    }

    /// Whether the Worker refused the request, so that nothing was changed.
    pub(super) fn is_refused(&self) -> bool {
        (400..500).contains(&self.status)
    }

    pub(super) fn exit_code(&self) -> u8 {
        if self.is_refused() { REFUSED } else { DONE }
    }

    /// The value to send as `after` for a list's next page; `None` on the last page.
    pub(super) fn next_cursor(&self) -> Option<Value> {
        self.body.get("next").filter(|next| !next.is_null()).cloned()
    }
}

impl<H: Host> Client<'_, H> {
    /// Sends one request with this `Accept` header, and returns the raw reply.
    pub(super) async fn exchange(
        &self,
        call: &Call,
        accept: &'static str,
        response_bytes_max: u32,
    ) -> anyhow::Result<Reply> {
        let url = &self.settings.url;
        let separator = if call.query.is_empty() { "" } else { "?" };
        let (method, body) = match call.method {
            Method::Get => ("GET", None),
            // No operator endpoint uses `Patch`, which exists only for the Resend-compatible API.
            Method::Post | Method::Patch => ("POST", Some(call.body.clone().unwrap_or_else(|| "{}".to_owned()))),
        };
        let request = Request {
            method,
            url: format!("{url}{}{separator}{}", call.path, call.query),
            token: Some(self.settings.token.clone()),
            body,
            timeout_ms: TIMEOUT_MS,
            accept,
            response_bytes_max,
        };
        let sent = self.host.exchange(request).await;
        sent.with_context(|| format!("the Worker at {url} did not respond"))
    }

    /// Sends one request and parses the JSON response. A 5xx status is an error, whereas a 4xx response is returned.
    pub(super) async fn request(&self, call: &Call) -> anyhow::Result<Response> {
        let url = &self.settings.url;
        let reply = self.exchange(call, "application/json", RESPONSE_BYTES_MAX).await?;
        let status = reply.status;
        let body = serde_json::from_slice::<Value>(&reply.body)
            .ok()
            .filter(Value::is_object)
            .with_context(|| format!("{url} responded with {status}, and not as Sealpost does"))?;
        if status >= 500 {
            let code = body.get("code").and_then(Value::as_str).unwrap_or("unknown");
            let detail = super::show::printable(text(&body, "detail"));
            let error = anyhow::anyhow!("the Worker failed with {status} ({code}). {detail}");
            // The Worker uses this code if the database has the wrong schema, or accepts no writes during a restore.
            return Err(if code == "schema_mismatch" {
                error.context(NothingWritten)
            } else {
                error
            });
        }
        Ok(Response { status, body })
    }
}

/// Attached to an error when the database certainly wrote nothing, for example because it is closed for a restore.
#[derive(Debug, thiserror::Error)]
#[error("the database cannot be used now")]
pub(super) struct NothingWritten;
