//! The circuit breaker, as one claim sees it. It does no IO.
//!
//! It turns responses into pauses, and `mail/route/` says whom those hold. Three scopes guard a request: everything, its family and
//! its provider. The statements see to it that only one claim probes a pause, unless that is partial.

use core::time::Duration;
use std::collections::BTreeMap;

use crate::config::{Config, Timing};
use crate::mail::codes::Cause;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::mail::facts::{Conditions, Mail, Pause};
use crate::mail::findings::{Findings, NewPause, Streak};
use crate::mail::providers::pause_scope;
use crate::mail::route::{Route, grown};
use crate::mail::time::Millis;
use crate::mail::wait::Wait;

/// Unexplained refusals may be the account's once new mails to this many people have met them in a row.
const STREAK_PEOPLE: usize = 3;
/// The same for any mails. Retries alone need so many, because those of a few junk addresses often come together.
const STREAK_MAILS: u32 = 20;
/// The ticks in which a health check may show a fault of the account, before a mail has to.
const HEALTH_CHECK_TICKS: u32 = 2;

/// What a response says about its provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Signal {
    Nothing,
    Accepted,
    /// It has judged the mail, so key and account work.
    Works,
    /// A refusal that is this failure if other mails get it too. Only the first of each mail `is_new`.
    Unexplained {
        failure: Failure,
        is_new: bool,
        /// Set if it leaves its mail in doubt. Then even first attempts are a risk, and a long streak is this outage.
        outage: Option<Failure>,
    },
    Fails(Failure),
    /// An error that begins no pause, and renews one whose probe meets it.
    StillFails(Failure),
    /// The same, and this claim makes no call for that long.
    SlowDown(Failure),
}

/// Why a provider is paused, and for how long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Failure {
    pub(super) reason: &'static str,
    /// The first pause. It doubles with each probe that fails, up to `max`.
    pub(super) first: Duration,
    pub(super) max: Duration,
    /// Set if a health check may not show the fault: after this time a mail has to probe.
    pub(super) hidden_for: Option<Duration>,
}

impl Failure {
    /// A clear refusal of all mails. A mail that probes for it risks only a second's delay.
    pub(super) fn of_account(reason: &'static str, first: Duration, max: Duration, timing: &Timing) -> Self {
        let hidden_for = Some(first.saturating_add(timing.tick.saturating_mul(HEALTH_CHECK_TICKS)));
        Self {
            reason,
            first,
            max,
            hidden_for,
        }
    }

    /// The pause that it asks for.
    pub(super) fn pause(self, scopes: Vec<String>, mail: Option<&Mail>, mail_probes_at: Option<i64>) -> NewPause {
        let (reason, first, max) = (self.reason, self.first, self.max);
        NewPause {
            scopes,
            reason,
            first,
            max,
            mail: mail.map(|mail| mail.id.clone()),
            mail_probes_at,
        }
    }
}

pub(super) struct Breaker<'a> {
    config: &'a Config,
    /// The pauses as the claim has read them.
    conditions: &'a Conditions<'a>,
    streaks: Vec<Streak>,
    /// The scopes for which the claim has chosen a probe.
    probes: Vec<String>,
    /// The scopes that its responses have paused, and until when.
    stopped: BTreeMap<String, (Wait, Millis)>,
    /// Until when each provider has asked for no further call.
    pub(super) cooldowns: BTreeMap<&'static str, Millis>,
    /// What is not written yet.
    pub(super) findings: Findings,
}

impl<'a> Breaker<'a> {
    pub(super) fn new(config: &'a Config, conditions: &'a Conditions<'a>, streaks: Vec<Streak>) -> Self {
        let (probes, stopped, cooldowns, findings) = Default::default();
        Self {
            config,
            conditions,
            streaks,
            probes,
            stopped,
            cooldowns,
            findings,
        }
    }

    /// The question where a mail goes, beside the probes of this claim.
    pub(super) fn route<'m>(&'m self, mail: &'m Mail, now: Millis) -> Route<'m, 'a> {
        Route {
            mail,
            conditions: self.conditions,
            probes: &self.probes,
            now,
        }
    }

    /// The pauses that a call of this mail probes.
    pub(super) fn probed_by(&self, mail: &Mail, provider: &str) -> impl Iterator<Item = &'a Pause> + use<'a> {
        let (guards, passes) = (
            guards(mail, provider),
            self.conditions.program.passes_partial_pause(mail, provider),
        );
        let pauses = self.conditions.pauses.iter();
        pauses.filter(move |pause| guards.contains(&pause.scope) && !(passes && pause.is_partial()))
    }

    /// Lets a mail go to this provider. If it is a probe, the others in its scopes wait.
    pub(super) fn admit(&mut self, mail: &Mail, provider: &str) {
        self.probes
            .extend(self.probed_by(mail, provider).map(|pause| pause.scope.clone()));
    }

    /// Why and until when a response to this claim keeps a mail from this provider.
    pub(super) fn stops(&self, mail: &Mail, provider: &str) -> Option<(Wait, Millis)> {
        let passes = self.conditions.program.passes_partial_pause(mail, provider);
        let stops = guards(mail, provider).map(|scope| self.stopped.get(&scope).copied());
        stops
            .into_iter()
            .flatten()
            .find(|(wait, _)| !(passes && *wait == Wait::ProviderRefuses))
    }

    /// The provider's unexplained refusals since it last accepted a mail.
    fn streak(&self, provider: &str) -> Option<&Streak> {
        self.streaks.iter().find(|streak| streak.provider == provider)
    }

    /// Whether the provider has refused this mail, and has accepted another since.
    pub(super) fn has_overtaken(&self, mail: &Mail, provider: &str) -> bool {
        let refused_at = mail.refusals_by(provider).and_then(|refusals| refusals.last_at);
        refused_at.is_some_and(|at| self.streak(provider).is_none_or(|streak| at < streak.since))
    }

    /// Takes in what the response to this mail says.
    pub(super) fn observe(&mut self, signal: Signal, mail: &Mail, provider: &'static str, now: Millis) {
        let probed = self.probed_by(mail, provider);
        match signal {
            Signal::Nothing => {}
            Signal::Works => self.findings.ended.extend(probed.map(|pause| pause.scope.clone())),
            Signal::Accepted => self.accepted(mail, provider),
            Signal::Unexplained {
                failure,
                is_new,
                outage,
            } => {
                // The retries of urgent mails pass the pause, so junk among them would renew it before any other mail could probe.
                let counts = is_new || !self.conditions.program.passes_partial_pause(mail, provider);
                let is_overtaken = counts && self.has_overtaken(mail, provider);
                let streak = self.lengthen_streak(provider, is_new.then_some(&mail.recipient_hash), is_overtaken, now);
                match (
                    streak.recipients.len() >= STREAK_PEOPLE,
                    streak.mails >= STREAK_MAILS,
                    outage,
                ) {
                    _ if !counts => {}
                    (true, true, Some(outage)) => self.observe(Signal::Fails(outage), mail, provider, now),
                    (true, ..) => self.pause(failure, mail, provider, now),
                    (_, true, _) => {
                        let reason = Cause::ProviderRefuses.as_str();
                        self.pause(Failure { reason, ..failure }, mail, provider, now);
                    }
                    // The provider has accepted other mail, so this probe is refused for its own sake.
                    _ => self.findings.ended.extend(
                        probed
                            .filter(|pause| is_overtaken && pause.is_partial())
                            .map(|pause| pause.scope.clone()),
                    ),
                }
            }
            Signal::Fails(mut failure) => {
                let own = self.conditions.pause(&pause_scope(provider));
                if let Some(pause) = own.filter(|pause| self.config.providers.is_unclear(pause)) {
                    failure.hidden_for = failure
                        .hidden_for
                        .map(|time| grown(time, now.since(Millis::new(pause.created_at))));
                }
                self.pause(failure, mail, provider, now);
            }
            Signal::StillFails(failure) => {
                let renewed =
                    |pause: &Pause| failure.pause(vec![pause.scope.clone()], Some(mail), pause.mail_probes_at);
                // A pause of everything covers the family, whose own strikes would outlast a lift of that pause.
                let is_covered = |pause: &Pause| pause.scope == mail.family && self.conditions.pause("*").is_some();
                let probed = probed.filter(|pause| !pause.is_partial() && !is_covered(pause));
                self.findings.pauses.extend(probed.map(renewed));
            }
            Signal::SlowDown(failure) => {
                let until = self.cooldowns.entry(provider).or_insert(now);
                *until = now.plus(failure.first).max(*until);
                self.observe(Signal::StillFails(failure), mail, provider, now);
            }
        }
    }

    /// Adds a refusal to the provider's streak: of a new mail to this `person`, or of a retry, which counts only once in each streak.
    fn lengthen_streak(
        &mut self,
        provider: &'static str,
        person: Option<&String>,
        is_overtaken: bool,
        now: Millis,
    ) -> Streak {
        let begun = || Streak {
            provider: provider.to_owned(),
            since: now.get(),
            mails: 0,
            recipients: Vec::new(),
        };
        let mut streak = self.streak(provider).cloned().unwrap_or_else(begun);
        streak.mails = streak.mails.saturating_add((person.is_some() || is_overtaken).into());
        let another = person.filter(|person| !streak.recipients.contains(person));
        streak.recipients.extend(another.cloned());
        streak.recipients.truncate(STREAK_PEOPLE);
        self.set_streak(provider, Some(streak.clone()));
        streak
    }

    fn set_streak(&mut self, provider: &'static str, streak: Option<Streak>) {
        self.streaks.retain(|other| other.provider != provider);
        self.streaks.extend(streak.clone());
        self.findings.streaks.insert(provider, streak);
    }

    /// An acceptance ends the streak and the pauses that the mail has probed or passed, also a partial one that this claim has begun.
    fn accepted(&mut self, mail: &Mail, provider: &'static str) {
        if self.streak(provider).is_some() {
            self.set_streak(provider, None);
        }
        for scope in guards(mail, provider) {
            let has_begun = matches!(self.stopped.get(&scope), Some((Wait::ProviderRefuses, _)));
            if has_begun {
                self.stopped.remove(&scope);
                self.findings.pauses.retain(|pause| !pause.scopes.contains(&scope));
            }
            if has_begun || self.conditions.pause(&scope).is_some() {
                self.findings.ended.insert(scope);
            }
        }
    }

    /// Pauses what the failure is evidence against. Answers come in any order, so the strictest pause of the same scopes counts.
    fn pause(&mut self, failure: Failure, mail: &Mail, provider: &str, now: Millis) {
        let is_partial = Code::pauses_in_part(failure.reason);
        let has_own_sender = self
            .config
            .policy
            .family(&mail.family)
            .is_some_and(|family| family.from.is_some());
        let (scopes, wait) = if self.config.providers.fallback.is_some() {
            (vec![pause_scope(provider)], Wait::ProviderDown)
        } else if is_partial
            || Code::UnclearDelivery == failure.reason
            || (has_own_sender && Code::DomainNotVerified == failure.reason)
        {
            // The fault may be in what one family sends. Each other family is paused by its own first refusal.
            (vec![mail.family.clone()], Wait::Paused)
        } else {
            (self.config.paused_with(provider), Wait::Paused)
        };
        // The next claim sees where a mail goes that a partial pause has stopped.
        let stop = if is_partial {
            (Wait::ProviderRefuses, now)
        } else {
            (wait, now.plus(failure.first))
        };
        let new = failure.pause(scopes, Some(mail), failure.hidden_for.map(|time| now.plus(time).get()));
        let rank = |pause: &NewPause| (!Code::pauses_in_part(pause.reason), pause.first, pause.mail_probes_at);
        let pauses = &mut self.findings.pauses;
        pauses.retain(|other| other.scopes != new.scopes || rank(other) >= rank(&new));
        if pauses
            .iter()
            .all(|other| !new.scopes.iter().all(|scope| other.scopes.contains(scope)))
        {
            self.stopped
                .extend(new.scopes.iter().map(|scope| (scope.clone(), stop)));
            pauses.push(new);
        }
    }
}

/// The scopes that guard a call.
fn guards(mail: &Mail, provider: &str) -> [String; 3] {
    ["*".to_owned(), mail.family.clone(), pause_scope(provider)]
}

#[cfg(test)]
pub(super) mod tests;
