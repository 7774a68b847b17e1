//! Limits the size of a request's body by endpoint and caller, before the body is read. An upload without a token then cannot
//! take memory from other requests in the same instance.

use super::endpoints::{Endpoint, endpoint};
use crate::config::Config;
use crate::http::auth;
use crate::http::message::Request;
use crate::mail::intent::BODY_BYTES_MAX;

/// The limit for a form, an operation or a provider's event (256 KiB), far more than any of them needs.
const SMALL_BYTES_MAX: usize = 256 * 1024;

/// Returns how many bytes of this request's body may be read; 0 where no handler would use the body. `request` has no body yet.
pub fn body_bytes_max(config: &Config, request: &Request<'_>) -> usize {
    let Some((endpoint, _)) = endpoint(request.method, request.path).filter(|_| request.method == "POST") else {
        return 0;
    };
    let is_producer = auth::require(&config.producers, request).is_ok();
    let is_operator = auth::require(&config.operators, request).is_ok();
    match endpoint {
        Endpoint::RecordIntents | Endpoint::RecordReplay | Endpoint::Wake | Endpoint::Flow(_) if is_producer => {
            BODY_BYTES_MAX
        }
        // These callers have no token: forms are checked by origin, events by signature, and the dashboard by its cookie.
        Endpoint::Flow(_) | Endpoint::Receipts(_) | Endpoint::Unsubscribe(_) | Endpoint::Dashboard(_) => {
            SMALL_BYTES_MAX
        }
        Endpoint::Operation(operation, _) if is_operator || (is_producer && operation.for_producers) => SMALL_BYTES_MAX,
        Endpoint::Resubscribe if is_producer => SMALL_BYTES_MAX,
        Endpoint::Mcp if is_operator => SMALL_BYTES_MAX,
        Endpoint::Health
        | Endpoint::Mcp
        | Endpoint::Metrics
        | Endpoint::Operation(..)
        | Endpoint::Preflight
        | Endpoint::RecordIntents
        | Endpoint::RecordReplay
        | Endpoint::Resubscribe
        | Endpoint::Statuses
        | Endpoint::Wake => 0,
    }
}
