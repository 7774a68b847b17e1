//! Decides whether a pause is trouble. One that ends by itself is not, but the mails that it holds may stall.

use az::SaturatingAs as _;

use super::{Facts, Fate, Finding, Level, Rules, STALL_MS, Stop, StoredPause, Subject, Trouble};
use crate::mail::codes::Cause;
use crate::mail::codes::provider::{ProviderCode, alarms_at_once, ends_by_itself, is_outage};
use crate::mail::providers::{PAUSE_PREFIX, pause_scope};
use crate::mail::route::scope::{scope_of_fault, shown_scope};
use crate::mail::sorting::StableSort;

/// After a pause has run out, a probe renews or ends it within this many ticks, if any mail waits.
const PROBE_TICKS: i64 = 3;
/// How long a fallback may stand in without a post. The pause after a single refusal ends sooner.
const DOWN_FOR_MS: i64 = 30_000;

impl StoredPause {
    /// Its reason. An error does not show that an earlier fault is over, such as a used-up quota.
    pub(super) fn reason(&self) -> &str {
        let earlier = self.earlier_reason.as_deref().filter(|earlier| alarms_at_once(earlier));
        earlier
            .filter(|_| ends_by_itself(&self.pause.reason))
            .unwrap_or(&self.pause.reason)
    }

    /// Whether it is more than the pause of a single error, which stays until the next mail.
    fn has_lasted(&self, now: i64) -> bool {
        let age_ms = now.saturating_sub(self.pause.created_at);
        if is_outage(self.reason()) {
            self.strikes > 1 && age_ms >= STALL_MS
        } else {
            age_ms >= DOWN_FOR_MS || self.earlier_reason.is_some()
        }
    }

    /// A family's pause stays until its own next mail, which may take long, so its provider's other mails count too.
    /// But those may have another sender.
    fn is_refuted(&self, facts: &Facts, rules: &Rules<'_>, now: i64) -> bool {
        let (scope, until, reason) = (&self.pause.scope, self.pause.until, self.reason());
        let is_for_its_sender = (ProviderCode::DomainNotVerified == reason || ProviderCode::SendingNotReady == reason)
            && self.family.as_ref() == Some(scope);
        now >= until.saturating_add(rules.tick_ms.saturating_mul(PROBE_TICKS))
            && scope != "*"
            && !is_for_its_sender
            && facts.accepted_at(&rules.provider_of(scope), rules) > until
    }

    fn scope_of_fault(&self, rules: &Rules<'_>) -> String {
        let refused = self.family.as_deref().and_then(|family| rules.family(family));
        scope_of_fault(&self.pause.scope, self.reason(), refused, rules.providers)
    }

    /// The scope under which people see it.
    pub fn shown_scope(&self, facts: &Facts, rules: &Rules<'_>) -> String {
        let all = facts
            .pauses
            .iter()
            .map(|stored| (&*stored.pause.scope, stored.scope_of_fault(rules)));
        shown_scope(&self.pause.scope, &Vec::from_iter(all))
    }

    fn finding(&self, trouble: Trouble, facts: &Facts, rules: &Rules<'_>) -> Finding {
        let scope = &self.shown_scope(facts, rules);
        let mut finding = Finding {
            pause: Some(scope.clone()),
            family: self.family.clone(),
            outbox_id: self.outbox_id.clone(),
            ..Finding::new(trouble, 1, self.pause.created_at)
        };
        let subject = match self.pause.scope.strip_prefix(PAUSE_PREFIX) {
            Some(provider) => Subject::InDoubtAt(provider.to_owned()),
            // The refusals behind a partial pause are counted for the whole provider, like those of a stall.
            None if ProviderCode::is_partial_pause(self.reason()) => {
                finding.level = Level::Stall;
                rules.provider_of(&self.pause.scope)
            }
            None => Subject::of(scope, ""),
        };
        // The error of an outage varies, and a new one is no news.
        let reason = Some(self.reason()).filter(|reason| !ends_by_itself(reason));
        finding.about(subject, reason.unwrap_or_default(), rules)
    }
}

impl Facts {
    /// The scope under which people see the pause that is stored under this one. `None` if it is only what is left of
    /// the pause of a provider that works again.
    pub fn shown_scope(&self, scope: &str, rules: &Rules<'_>, now: i64) -> Option<String> {
        let Some(stored) = self.pauses.iter().find(|stored| stored.pause.scope == scope) else {
            return Some(scope.to_owned());
        };
        let is_left = stored.scope_of_fault(rules) != scope && stored.is_refuted(self, rules, now);
        (!is_left).then(|| stored.shown_scope(self, rules))
    }
}

pub(super) fn find(facts: &Facts, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let mut found = Vec::<Finding>::new();
    let mut pauses = Vec::from_iter(facts.pauses.iter().filter(|stored| stored.strikes > 0));
    // Of the pauses that are shown as one, that which was tested last has the present reason.
    pauses.order_by_key(|stored| (stored.scope_of_fault(rules), -stored.pause.until));
    for stored in pauses {
        let (pause, reason) = (&stored.pause, stored.reason());
        if stored.is_by_operator {
            let is_total = (pause.scope == "*" || Cause::Restored == reason) && now < pause.until;
            found.extend(is_total.then(|| stored.finding(Trouble::PausedByOperator, facts, rules)));
        } else if !pause.scope.starts_with(PAUSE_PREFIX) {
            let is_first = found
                .last()
                .is_none_or(|last| last.pause != Some(stored.shown_scope(facts, rules)));
            let needs_a_person = is_first && alarms_at_once(reason) && !stored.is_refuted(facts, rules, now);
            found.extend(needs_a_person.then(|| stored.finding(Trouble::SendingPaused, facts, rules)));
        } else if rules.providers.fallback.is_some() && stored.has_lasted(now) {
            found.push(Finding {
                last_at: facts.accepted_at(&Subject::AllMail, rules),
                ..stored.finding(Trouble::ProviderDown, facts, rules)
            });
            let family = family_without_provider(stored, facts, rules, now).filter(|_| alarms_at_once(reason));
            found.extend(family.map(|family| Finding {
                subject: rules.provider_of(family),
                ..stored.finding(Trouble::NoProviderLeft, facts, rules)
            }));
        }
    }
    found
}

/// What is left of a partial pause that one accepted mail has ended. Its alarm stands while it covers a refused mail that
/// still waits, so that it ends only when that has left or is posted as late.
pub(super) fn find_remainder(stops: &[Stop], facts: &Facts, rules: &Rules<'_>, now: i64) -> Option<Finding> {
    let posted = &facts.alarm(Trouble::SendingPaused)?.stops;
    let mut ended = stops.iter().filter(|stop| {
        let is_its = |own: &Stop| (&own.subject, own.level, own.since) == (&stop.subject, Level::Stall, stop.since);
        stop.until.is_some() && posted.iter().any(is_its)
    });
    ended.find_map(|stop| {
        let waiting = Vec::from_iter(facts.mails.iter().filter(|mail| {
            let was_refused = mail.failing_since.is_some() && !mail.blames_address();
            mail.fate == Fate::Waits && was_refused && stop.covers(mail, rules, now)
        }));
        let finding = Finding {
            mails: waiting.len().saturating_as(),
            is_news: false,
            outbox_id: waiting.first()?.id.clone(),
            ..Finding::new(Trouble::RefusedBeforePause, 1, stop.since)
        };
        Some(finding.about(stop.subject.clone(), "", rules))
    })
}

/// A family whose providers are all paused, this one among them. A partial pause lets new mail pass.
fn family_without_provider<'a>(own: &StoredPause, facts: &Facts, rules: &Rules<'a>, now: i64) -> Option<&'a str> {
    rules.families.iter().map(|family| family.name).find(|family| {
        let is_paused = |scope: &str| {
            let mut pauses = facts.pauses_of(family, rules);
            pauses.any(|stored| stored.pause.scope == scope && !stored.pause.is_partial() && stored.has_lasted(now))
        };
        let mut providers = rules.providers.candidates_for(family);
        is_paused(&own.pause.scope) && providers.all(|provider| is_paused(&pause_scope(provider)))
    })
}
