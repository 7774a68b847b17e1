//! Configuration helpers for tests that change a mail family's limits, or check rate limits and the order of sends.

use sealpost::config::policy::Policy;
use sealpost::mail::family::Family;

/// Returns the built-in families, with `change` applied to each.
pub fn policy_with(change: impl Fn(&mut Family)) -> &'static Policy {
    let mut kinds = Policy::installed_families();
    for kind in &mut kinds {
        change(&mut kind.family);
    }
    Box::leak(Box::new(Policy::of(kinds)))
}

/// Returns the built-in families of a project that has opened `emails` to operators.
pub fn readable_policy() -> &'static Policy {
    policy_with(|family| family.sensitive = Some(false))
}

/// Settings for one provider call at a time, so that calls happen in the order of their rate limit slots. The other
/// values leave enough time and subrequests for a whole queue batch.
pub const ONE_CALL_AT_A_TIME: &[(&str, &str)] = &[
    ("CALLS_AT_ONCE", "1"),
    ("PROVIDER_TIMEOUT_MS", "5000"),
    ("LEASE_MS", "840000"),
    ("SUBREQUEST_BUDGET", "108"),
];
