//! Decides whether a pause is trouble.

use super::{ALL_MAIL, Figures, Finding, LATE_MAX, Rules, Trouble, all_mail_through};
use crate::mail::codes::Cause;
use crate::mail::codes::provider::{ProviderCode, alarms_at_once, is_outage};
use crate::mail::flow::STALL_MS;
use crate::mail::providers::{PAUSE_PREFIX, pause_scope};
use crate::mail::time::whole_ms;

/// After a pause has run out, a probe renews or ends it within this many ticks, if any mail waits.
const PROBE_TICKS: i64 = 3;
/// How long a fallback may stand in without a post. The pause after a single refusal ends sooner.
const DOWN_FOR_MS: i64 = 30_000;

/// A row of `troubles/pauses.sql`.
#[derive(Clone, Debug, Default)]
#[allow(missing_docs, reason = "the fields are columns, documented in the statement")]
pub struct MeasuredPause {
    pub scope: String,
    pub reason: String,
    pub is_by_operator: bool,
    pub strikes: i64,
    pub created_at: i64,
    pub until: i64,
    pub has_provider_accepted_since: bool,
    pub outbox_id: Option<String>,
    pub family: Option<String>,
    pub app: Option<String>,
}

impl MeasuredPause {
    /// Whether mails of this family may have to wait for it.
    pub(super) fn concerns(&self, family: &str, rules: &Rules<'_>) -> bool {
        ["*", family].contains(&self.scope.as_str())
            || rules
                .providers
                .candidates_for(family)
                .any(|provider| self.scope == pause_scope(provider))
    }

    /// A family's pause stays until its own next mail, which may take long, so its provider's other mails count too.
    /// But those may have another sender.
    fn is_refuted(&self) -> bool {
        let reason = self.reason.as_str();
        let is_for_its_sender = (ProviderCode::DomainNotVerified == reason || ProviderCode::SendingNotReady == reason)
            && self.family.as_ref() == Some(&self.scope);
        self.has_provider_accepted_since && self.scope != "*" && !is_for_its_sender
    }

    fn has_lasted(&self, now: i64) -> bool {
        now.saturating_sub(self.created_at) > whole_ms(LATE_MAX)
    }

    fn finding(&self, trouble: Trouble) -> Finding {
        let is_partial = ProviderCode::is_partial_pause(&self.reason);
        // One fault sets partial pauses for family after family, and the reason of a transient one varies.
        let mails = match self.scope.strip_prefix(PAUSE_PREFIX) {
            Some(provider) => all_mail_through(provider),
            None if is_partial || self.scope == "*" => ALL_MAIL.to_owned(),
            None => self.scope.clone(),
        };
        let reason = if alarms_at_once(&self.reason) && !is_partial {
            &self.reason
        } else {
            ""
        };
        Finding {
            scope: self.scope.clone(),
            family: self.family.clone(),
            app: self.app.clone(),
            reason: self.reason.clone(),
            outbox_id: self.outbox_id.clone(),
            ..Finding::new(trouble, 1, self.created_at).about(&mails, "", reason)
        }
    }
}

pub(super) fn find(figures: &Figures, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let mut found = Vec::new();
    for pause in &figures.pauses {
        found.extend(trouble_of(pause, figures, rules, now).map(|trouble| pause.finding(trouble)));
        if (alarms_at_once(&pause.reason) || pause.has_lasted(now)) && leaves_no_provider(pause, figures, rules) {
            found.push(pause.finding(Trouble::NoProviderLeft));
        }
    }
    found
}

fn trouble_of(pause: &MeasuredPause, figures: &Figures, rules: &Rules<'_>, now: i64) -> Option<Trouble> {
    let (reason, age_ms) = (pause.reason.as_str(), now.saturating_sub(pause.created_at));
    if pause.is_by_operator {
        let is_wide = pause.scope == "*" || Cause::Restored == reason;
        return (is_wide && now < pause.until).then_some(Trouble::PausedByOperator);
    }
    if pause.scope.starts_with(PAUSE_PREFIX) {
        // The pause of a single error stays until the next mail. Without a fallback, the next tick deletes it.
        let has_lasted = match is_outage(reason) {
            true => pause.strikes > 1 && age_ms >= STALL_MS,
            false => age_ms >= DOWN_FOR_MS,
        };
        return (has_lasted && rules.providers.fallback.is_some()).then_some(Trouble::ProviderDown);
    }
    let is_in_force = now < pause.until.saturating_add(rules.tick_ms.saturating_mul(PROBE_TICKS));
    let counts = if alarms_at_once(reason) {
        (is_in_force || !pause.is_refuted()) && !comes_from_stall(pause, figures, rules, now)
    } else {
        // The row of an outage that is over stays until the next mail.
        let mut stalls = figures.stalls.iter().filter(|stall| rules.covers(stall, &pause.scope));
        let has_stall = stalls.any(|stall| {
            stall
                .ended_at
                .is_none_or(|at| is_outage(reason) && at > pause.created_at)
        });
        is_in_force && pause.has_lasted(now) && !has_stall
    };
    counts.then_some(Trouble::SendingPaused)
}

/// Whether it is a partial pause that a recent stall has reported first. A mail server that fails after it has the
/// message causes both, and so does a sandbox.
fn comes_from_stall(pause: &MeasuredPause, figures: &Figures, rules: &Rules<'_>, now: i64) -> bool {
    ProviderCode::is_partial_pause(&pause.reason)
        && figures.alarm(Trouble::SendingPaused).is_none()
        && figures.stalls.iter().any(|stall| {
            (stall.code == Trouble::ProviderFails || ProviderCode::TestingRecipient == stall.reason.as_str())
                && rules.covers(stall, &pause.scope)
                && now.saturating_sub(stall.ended_at.unwrap_or(now)) < whole_ms(LATE_MAX)
        })
}

/// Whether it pauses a provider of a family whose other provider is paused too. A partial pause lets new mail pass.
fn leaves_no_provider(pause: &MeasuredPause, figures: &Figures, rules: &Rules<'_>) -> bool {
    let is_full = |pause: &MeasuredPause| !ProviderCode::is_partial_pause(&pause.reason);
    let is_paused = |provider| {
        let mut pauses = figures.pauses.iter();
        pauses.any(|other| other.scope == pause_scope(provider) && is_full(other))
    };
    let has_none = |family| pause.concerns(family, rules) && rules.providers.candidates_for(family).all(is_paused);
    pause.scope.starts_with(PAUSE_PREFIX)
        && rules.providers.fallback.is_some()
        && rules.families.iter().any(|family| has_none(family.name))
}
