//! The span of time, and the domain, by which an operator names the blocks that an incident's bounces have set. The
//! lift and the retry that follows it take the same one.

use super::handler::{Failure, optional_time};
use crate::config::Config;
use crate::db::operate::lift_bounces::BounceSpan;
use crate::http::lists::is_sha256;
use crate::mail::message::address;
use crate::mail::proof::keys::domain_hash;
use crate::mail::time::Millis;

/// Reads `bouncedFrom`, `bouncedUntil` and `domain`, which is a name or its hash.
pub(super) fn read(
    [from, until, domain]: [Option<&str>; 3],
    config: &Config,
    now: Millis,
) -> Result<BounceSpan, Failure> {
    let invalid = || {
        Failure::invalid_selection(
            "Send bouncedFrom as an RFC 3339 time with an offset that has passed, and any bouncedUntil as a later one.",
        )
    };
    // A request that reaches the database late must not lift a block that was set meanwhile.
    let until = optional_time(until, invalid)?.map_or(now, |at| at.min(now));
    let from = optional_time(from, invalid)?
        .filter(|from| *from <= until)
        .ok_or_else(invalid)?;
    let domain = domain.map(|name| {
        if is_sha256(name) {
            return Ok(name.to_ascii_lowercase());
        }
        let address = address::parse(&format!("a@{}", name.strip_prefix('@').unwrap_or(name)));
        address
            .map(|address| domain_hash(&config.recipient_secret, &address))
            .map_err(|_| Failure::invalid_selection("Send domain as one name such as gmail.com, or leave it out."))
    });
    Ok(BounceSpan {
        from,
        until,
        domain: domain.transpose()?,
    })
}
