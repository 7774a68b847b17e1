//! The circuit breaker, as one claim sees it. It does no IO.
//!
//! Three scopes guard a request: everything, its family and its provider. A scope with a pause takes no call until that has run out,
//! and then one, the *probe*, whose answer ends or renews the pause. The statements see to it that only one claim probes.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use crate::config::{Config, Timing};
use crate::mail::codes::Cause;
use crate::mail::facts::{Mail, Pause};
use crate::mail::findings::{Findings, NewPause, Streak};
use crate::mail::order::Gather;
use crate::mail::providers::pause_scope;
use crate::mail::time::Millis;
use crate::provider::code::{ProviderCode as Code, ends_by_itself};
use crate::provider::{self, Provider};

/// How often a mail that waits for a probe is looked at. The queue keeps its message for so short a wait.
pub(super) const PROBE_POLL: Duration = Duration::from_secs(2);
/// Unexplained refusals are the account's once they have met this many people in a row.
const STREAK_PEOPLE: usize = 3;
/// The same for mails, whoever they are for.
const STREAK_MAILS: usize = 6;
/// The ticks in which a health check may show a fault of the account, before a mail has to.
const HEALTH_CHECK_TICKS: u32 = 2;
/// The time between two mails that probe for an unclear fault grows by this factor at most.
const HIDDEN_GROWTH_MAX: u32 = 8;

/// What an answer says about its provider.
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

/// Whether a scope takes a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scope {
    Free,
    PausedUntil(Millis),
    /// It takes a probe. This is its pause's `mail_probes_at`.
    RanOut(Option<Millis>),
}

pub(super) struct Breaker<'a> {
    config: &'a Config,
    /// The pauses as the claim has read them.
    pauses: &'a [Pause],
    streaks: Vec<Streak>,
    /// The scopes for which the claim has chosen a probe.
    probes: BTreeSet<String>,
    /// The scopes that its answers have paused, and until when.
    stopped: BTreeMap<String, Millis>,
    /// Until when each provider has asked for no further call.
    pub(super) cooldowns: BTreeMap<&'static str, Millis>,
    /// What is not written yet.
    pub(super) findings: Findings,
}

impl<'a> Breaker<'a> {
    pub(super) fn new(config: &'a Config, pauses: &'a [Pause], streaks: Vec<Streak>) -> Self {
        let (probes, stopped, cooldowns, findings) = Default::default();
        Self {
            config,
            pauses,
            streaks,
            probes,
            stopped,
            cooldowns,
            findings,
        }
    }

    pub(super) fn scope(&self, scope: &str, now: Millis) -> Scope {
        let Some(pause) = self.pause_of(scope) else {
            return Scope::Free;
        };
        match (pause.until > now.get(), pause.probing, self.probes.contains(scope)) {
            (true, false, _) => Scope::PausedUntil(Millis::new(pause.until)),
            (false, _, false) => Scope::RanOut(pause.mail_probes_at.map(Millis::new)),
            _ => Scope::PausedUntil(now.plus(PROBE_POLL)),
        }
    }

    /// Whether a provider is paused for an answer that left a mail in doubt, or would have.
    pub(super) fn is_unclear(&self, provider: &str) -> bool {
        // A mail server says these before it has the mail.
        let has_dialogue = provider::named(provider).is_some_and(Provider::has_dialogue);
        let is_clear = |reason: &str| {
            Cause::ProviderRateLimited == reason
                || (has_dialogue
                    && [Code::Unreachable, Code::ServiceUnavailable]
                        .iter()
                        .any(|code| code.as_str() == reason))
        };
        self.pause_of(&pause_scope(provider))
            .is_some_and(|pause| ends_by_itself(&pause.reason) && !is_clear(&pause.reason))
    }

    fn pause_of(&self, scope: &str) -> Option<&'a Pause> {
        self.pauses.iter().find(|pause| pause.scope == scope)
    }

    /// The pauses that a call of this mail probes.
    pub(super) fn probed_by(&self, mail: &Mail, provider: &str) -> impl Iterator<Item = &'a Pause> + use<'a> {
        let guards = guards(mail, provider);
        self.pauses
            .iter()
            .filter(move |pause| guards.iter().any(|(scope, _)| *scope == pause.scope))
    }

    /// Lets a mail go to this provider. If it is a probe, the others in its scopes wait.
    pub(super) fn admit(&mut self, mail: &Mail, provider: &str) {
        self.probes
            .extend(self.probed_by(mail, provider).map(|pause| pause.scope.clone()));
    }

    /// Why and until when an answer to this claim keeps a mail from this provider.
    pub(super) fn stops(&self, mail: &Mail, provider: &str) -> Option<(Cause, Millis)> {
        let mut guards = guards(mail, provider).into_iter();
        guards.find_map(|(scope, cause)| Some((cause, *self.stopped.get(&scope)?)))
    }

    /// The provider's unexplained refusals since it last accepted a mail.
    pub(super) fn streak(&self, provider: &str) -> Option<&Streak> {
        self.streaks.iter().find(|streak| streak.provider == provider)
    }

    /// Whether those are so many that the account is at fault.
    pub(super) fn refuses_all(&self, provider: &str) -> bool {
        self.streak(provider).is_some_and(|streak| {
            let people: BTreeSet<&String> = streak.recipients.iter().gather();
            people.len() >= STREAK_PEOPLE || streak.recipients.len() >= STREAK_MAILS
        })
    }

    /// Takes in what the answer to this mail says.
    pub(super) fn hear(&mut self, signal: Signal, mail: &Mail, provider: &'static str, now: Millis) {
        let probed = self.probed_by(mail, provider);
        let own_scope = self.config.providers.fallback.map(|_| vec![pause_scope(provider)]);
        match signal {
            Signal::Nothing => {}
            Signal::Works => self.findings.ended.extend(probed.map(|pause| pause.scope.clone())),
            Signal::Accepted => {
                if self.streak(provider).is_some() {
                    self.set_streak(provider, None);
                }
                self.hear(Signal::Works, mail, provider, now);
            }
            Signal::Unexplained { failure, is_new } => {
                let begun = || Streak {
                    provider: provider.to_owned(),
                    since: now.get(),
                    recipients: Vec::new(),
                };
                let mut streak = self.streak(provider).cloned().unwrap_or_else(begun);
                streak.recipients.extend(is_new.then(|| mail.recipient_hash.clone()));
                streak.recipients.truncate(STREAK_MAILS);
                self.set_streak(provider, Some(streak));
                if self.refuses_all(provider) {
                    // The fault may be in what one family sends. Each other family is paused by its own first refusal.
                    self.pause(
                        own_scope.unwrap_or_else(|| vec![mail.family.clone()]),
                        failure,
                        mail,
                        now,
                    );
                }
            }
            Signal::Fails(mut failure) => {
                // Each probe of such a pause costs a mail, so the time to the next grows with the pause's age.
                if let Some(pause) = self
                    .pause_of(&pause_scope(provider))
                    .filter(|_| self.is_unclear(provider))
                {
                    let age = now.since(Millis::new(pause.created_at));
                    failure.hidden_for = failure
                        .hidden_for
                        .map(|time| age.clamp(time, time.saturating_mul(HIDDEN_GROWTH_MAX)));
                }
                self.pause(
                    own_scope.unwrap_or_else(|| self.config.paused_with(provider)),
                    failure,
                    mail,
                    now,
                );
            }
            Signal::StillFails(failure) => {
                let renewed =
                    |pause: &Pause| failure.pause(vec![pause.scope.clone()], Some(mail), pause.mail_probes_at);
                self.findings.pauses.extend(probed.map(renewed));
            }
            Signal::SlowDown(failure) => {
                let until = self.cooldowns.entry(provider).or_insert(now);
                *until = now.plus(failure.first).max(*until);
                self.hear(Signal::StillFails(failure), mail, provider, now);
            }
        }
    }

    fn set_streak(&mut self, provider: &'static str, streak: Option<Streak>) {
        self.streaks.retain(|other| other.provider != provider);
        self.streaks.extend(streak.clone());
        self.findings.streaks.insert(provider, streak);
    }

    /// Answers come in any order, so the longest pause of the same scopes counts.
    fn pause(&mut self, scopes: Vec<String>, failure: Failure, mail: &Mail, now: Millis) {
        let new = failure.pause(scopes, Some(mail), failure.hidden_for.map(|time| now.plus(time).get()));
        let length = |pause: &NewPause| (pause.first, pause.mail_probes_at);
        let pauses = &mut self.findings.pauses;
        pauses.retain(|other| other.scopes != new.scopes || length(other) >= length(&new));
        if pauses.iter().all(|other| other.scopes != new.scopes) {
            self.stopped
                .extend(new.scopes.iter().map(|scope| (scope.clone(), now.plus(new.first))));
            pauses.push(new);
        }
    }
}

/// The scopes that guard a call, each with the cause of a mail that waits for it.
pub(super) fn guards(mail: &Mail, provider: &str) -> [(String, Cause); 3] {
    [
        ("*".to_owned(), Cause::Paused),
        (mail.family.clone(), Cause::Paused),
        (pause_scope(provider), Cause::ProviderDown),
    ]
}

#[cfg(test)]
pub(super) mod tests;
