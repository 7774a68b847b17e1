//! The part of the simulation's oracle (its checker of invariants) that checks the choice between a mail's own provider
//! and `FALLBACK_PROVIDER`.
//!
//! A failing provider is paused until a probe succeeds. The probe is normally a health check, and sometimes a real
//! mail. The invariants are:
//!
//! - F1: A refusal by the fallback does not fail the mail.
//! - F2: The fallback gets a mail only if the mail's own provider is paused or has already been tried. While one
//!   provider works, a mail probes the other only if health checks cannot be relied on.
//!
//! A Worker reads the pauses when it claims (leases) a mail, and they may change before its call. So a call is a
//! violation only if it is wrong under every state of the pauses since the claim. A mail in doubt (one that a provider
//! may have accepted) must stay with that provider, which `calls.rs` checks.

use std::collections::btree_map::Range;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use sealpost::mail::providers::pause_scope;

use super::{Oracle, State, Who};
use crate::deploys::has_two_reply_addresses;
use crate::report::Invariant::{F1, F2};
use crate::store::{OutboxRow, PauseRow};

/// The shortest time for which only health checks probe a pause, counted from the last failure of a real mail.
///
/// A health check may keep failing although mails would succeed, so a real mail eventually probes instead. The wait
/// equals the pause's age at that failure, but is at least this time and at most eight times as long.
const TRUSTED_MS: i64 = 45 * 60_000;

#[derive(Default)]
pub(super) struct Tracker {
    /// The invocations that have a fallback.
    pub(super) workers: BTreeSet<u64>,
    /// Every state of the pauses, by the number of the transaction that produced it.
    pub(super) history: BTreeMap<u64, Rc<BTreeMap<String, PauseRow>>>,
    /// The rows that abandoned a request in doubt to try the other provider, which the option `at_least_once` allows.
    pub(super) second_copies: BTreeSet<String>,
    /// The rows that went to the fallback, by the token of their claim and their id.
    sent_to_fallback: BTreeSet<(String, String)>,
}

impl Tracker {
    /// Every state of the pauses from this transaction on.
    pub(super) fn since(&self, transaction: u64) -> Range<'_, u64, Rc<BTreeMap<String, PauseRow>>> {
        let first = self.history.range(..=transaction).next_back();
        self.history.range(first.map_or(0, |(at, _)| *at)..)
    }
}

/// Returns the time from which a real mail may probe this pause instead of a health check. The pause sets that time
/// itself (`mail_probes_at`) if a health check may miss its fault.
fn mail_probe_allowed_at(pause: &PauseRow) -> i64 {
    let trusted_ms = (pause.mail_failed_at - pause.created_at).clamp(TRUSTED_MS, 8 * TRUSTED_MS);
    pause.mail_probes_at.unwrap_or(pause.mail_failed_at + trusted_ms)
}

impl Oracle {
    /// Records that an invocation runs with `FALLBACK_PROVIDER`.
    pub fn record_fallback(&self, who: Who) {
        self.inner.borrow_mut().pauses.fallback.workers.insert(who.invocation);
    }

    /// Checks that a Worker with a fallback is right to call `provider` (F2). `primary` is the mails' own provider, and
    /// `key` is the call's idempotency key.
    pub fn check_provider_choice(
        &self,
        who: Who,
        now: i64,
        key: &str,
        body: &str,
        provider: &'static str,
        [primary, fallback]: [&str; 2],
    ) {
        let state = &mut *self.inner.borrow_mut();
        let rows = state.rows_for_key(key);
        let tracker = &mut state.pauses.fallback;
        // `calls.rs` reports a call without a claim.
        let Some(token) = rows.iter().find_map(|row| row.token.clone()) else {
            return;
        };
        let claims = Vec::from_iter(rows.iter().map(|row| (token.clone(), row.id.clone())));
        if provider != primary {
            tracker.sent_to_fallback.extend(claims.iter().cloned());
        }
        let is_in_doubt = claims.iter().any(|claim| state.claimed_in_doubt.contains(claim));
        if is_in_doubt || rows.iter().any(|row| row.token.is_none()) {
            return state.report.event("fallback: a mail in doubt stayed");
        }
        let snapshots = tracker.since(state.claims[&token].transaction);
        let pauses_of = |provider| {
            snapshots
                .clone()
                .map(move |(_, snapshot)| snapshot.get(&pause_scope(provider)))
        };
        let earlier_calls = state
            .calls
            .iter()
            .filter(|call| rows.iter().any(|row| call.rows.contains(&row.id)));
        let other = if provider == primary { fallback } else { primary };
        // After a crash, a mail can be in doubt and change its provider although the first one was never called.
        let is_a_copy = rows.iter().any(|row| tracker.second_copies.contains(&row.id));
        let other_works = pauses_of(other).all(|pause| pause.is_none())
            && earlier_calls.clone().all(|call| call.provider != other)
            && !is_a_copy
            // Cloudflare cannot send a mail with two reply addresses.
            && !(other == "cloudflare" && has_two_reply_addresses(body));
        let mut problems = Vec::new();
        if provider != primary {
            state.report.event(match provider {
                "cloudflare" => "fallback: to Cloudflare",
                "resend" => "fallback: to Resend",
                "ses" => "fallback: to SES",
                _ => "fallback: to a mail server",
            });
            problems.extend(other_works.then_some("although its own provider works"));
        }
        // A call to a provider that was paused throughout is a probe. While the other provider works, only a mail that
        // has never been tried may probe. In addition, either the pause was lifted and no call has failed since
        // (`strikes` is 0), or the time for a real mail has come by the Worker's own clock.
        if other_works && pauses_of(provider).all(|pause| pause.is_some()) {
            state.report.event("fallback: a mail probed in a check's place");
            let allows_mail_probe =
                |pause: &PauseRow| pause.strikes == 0 || mail_probe_allowed_at(pause) <= now + who.skew;
            if !pauses_of(provider).flatten().any(allows_mail_probe) || earlier_calls.count() > 0 {
                problems.push("as a probe, although its other provider works");
            }
        }
        state.report.checked(F2);
        for what in problems {
            state.add_violation(F2, format!("{} goes to {provider} {what}", rows[0].id));
        }
    }
}

impl State {
    /// Checks a changed row (F1). The claim that sent it to the fallback must not fail it, unless the recipient does
    /// not exist.
    pub(super) fn check_fallback_outcome(&mut self, old: &OutboxRow, row: &OutboxRow) {
        let tracker = &self.pauses.fallback;
        let claim = old.token.clone().map(|token| (token, row.id.clone()));
        if !claim.is_some_and(|claim| tracker.sent_to_fallback.contains(&claim)) {
            return;
        }
        self.report.checked(F1);
        if row.cause == "fallback_refused" {
            self.report.event("fallback: it refused a mail");
        }
        let is_nonexistent =
            row.cause == "recipient_unknown" && self.responses.unknown_users.contains(&row.recipient_hash);
        if ["failed", "dead_letter"].contains(&row.status.as_str()) && !is_nonexistent {
            let what = format!("{} is {} ({}) by the fallback's answer", row.id, row.status, row.cause);
            self.add_violation(F1, what);
        }
    }
}
