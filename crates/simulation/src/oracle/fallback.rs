//! What a version with a fallback promises. The fallback's refusal ends no mail (F1). Repetitions aside, the fallback gets a mail only
//! while its own provider is paused, and a paused provider gets one call of a claim, as a probe that keeps later claims away (F2).
//!
//! A worker reads the pauses with its claim, which it may repeat. So a call is wrong only if it is wrong by every state of the pauses
//! since the claim. That a mail in doubt stays with its provider is part of I2, I5 and I6.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use sealpost::mail::providers::pause_scope;

use super::{Oracle, State, Who};
use crate::report::Invariant::{F1, F2};
use crate::store::{OutboxRow, PauseRow};

#[derive(Default)]
pub(super) struct Account {
    /// The invocations that have a fallback and have called.
    pub(super) workers: BTreeSet<u64>,
    /// The pauses as they stood, from which transaction on.
    pub(super) history: BTreeMap<u64, Rc<BTreeMap<String, PauseRow>>>,
    /// When each claim began on its worker's clock, by its token.
    claimed_at: BTreeMap<String, i64>,
    /// The rows that went to the fallback, by the token of their claim and their id.
    moved: BTreeSet<(String, String)>,
    /// The claims that have probed a provider.
    probes: BTreeSet<(String, &'static str)>,
}

impl Oracle {
    /// A worker that has a fallback is about to call a provider. `own` is that of its families.
    pub fn routed(&self, who: Who, now: i64, key: &str, provider: &'static str, own: &str) {
        let state = &mut *self.inner.borrow_mut();
        let rows = state.rows_under(key);
        let account = &mut state.pauses.fallback;
        account.workers.insert(who.invocation);
        // A call without a claim is the business of I6.
        let Some(token) = rows.iter().find_map(|row| row.token.clone()) else {
            return;
        };
        let claims = Vec::from_iter(rows.iter().map(|row| (token.clone(), row.id.clone())));
        if provider != own {
            account.moved.extend(claims.iter().cloned());
        }
        let is_in_doubt = claims.iter().any(|claim| state.claimed_in_doubt.contains(claim));
        if is_in_doubt || rows.iter().any(|row| row.token.is_none()) {
            return state.report.event("fallback: a mail in doubt stayed");
        }
        let history = &account.history;
        let first = history.range(..=state.tokens[&token].1).next_back();
        let since = history.range(first.map_or(0, |(at, _)| *at)..);
        let ends_of = |provider| {
            let ends = since
                .clone()
                .map(|(_, stood)| Some(stood.get(&pause_scope(provider))?.until));
            Vec::from_iter(ends)
        };
        let mut wrong = Vec::new();
        if provider != own {
            state.report.event(match provider {
                "cloudflare" => "fallback: Cloudflare for Resend",
                _ => "fallback: Resend for Cloudflare",
            });
            if ends_of(own).iter().all(Option::is_none) {
                wrong.push("although its own provider is not paused");
            }
        }
        if let Some(ends) = ends_of(provider).into_iter().collect::<Option<Vec<_>>>() {
            state.report.event("fallback: a provider was probed");
            if ends.iter().all(|end| *end > now + who.skew) {
                wrong.push("while that is paused");
            }
            if ends.iter().all(|end| *end <= account.claimed_at[&token]) {
                wrong.push("as a probe that keeps nobody away");
            }
            if !account.probes.insert((token, provider)) {
                wrong.push("as the second probe of its claim");
            }
        }
        state.report.checked(F2);
        for what in wrong {
            state.broken(F2, format!("{} goes to {provider} {what}", rows[0].id));
        }
    }
}

impl State {
    /// A row has changed. The claim under which it went to the fallback must not fail it.
    pub(super) fn survives_the_fallback(&mut self, old: &OutboxRow, row: &OutboxRow) {
        let account = &mut self.pauses.fallback;
        if let Some(token) = &row.token {
            account.claimed_at.entry(token.clone()).or_insert(row.updated_at);
        }
        let claim = old.token.clone().map(|token| (token, row.id.clone()));
        if !claim.is_some_and(|claim| account.moved.contains(&claim)) {
            return;
        }
        self.report.checked(F1);
        if row.cause == "fallback_refused" {
            self.report.event("fallback: it refused a mail");
        }
        if ["failed", "dead_letter"].contains(&row.status.as_str()) {
            let what = format!("{} is {} ({}) by the fallback's answer", row.id, row.status, row.cause);
            self.broken(F1, what);
        }
    }
}
