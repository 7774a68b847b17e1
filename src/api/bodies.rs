//! How long a body may be: judged before it is read, by the endpoint and by who asks. A stranger's upload takes no
//! memory from those who share the instance.

use super::endpoints::{Endpoint, endpoint};
use crate::config::Config;
use crate::http::auth;
use crate::http::message::Request;
use crate::mail::intent::BODY_BYTES_MAX;

/// Bytes of a form, an order or an event of the provider (256 KiB): far more than any of them needs.
const SMALL_BYTES_MAX: usize = 256 * 1024;

/// Bytes that are read of this request's body at most. `request` has none yet; 0 where nobody would look at it.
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
        // Forms of pages, events by their signature, sessions by their cookie.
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
