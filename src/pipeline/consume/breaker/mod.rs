//! The circuit breaker: pauses sending when responses show that the provider or our account is failing. One `Breaker`
//! sees the responses for the mails of one claim. It does no IO: the consumer stores its `pause_changes`.
//!
//! A clear fault, such as a wrong API key, starts a full pause at once. Its `scope` is all mail (`*`), one family, or
//! one provider. When its time is up, a single mail is sent as a *probe*. Success ends the pause, and failure renews
//! it. A *health check*, which is a request without a recipient, can test a provider too, but does not reveal every
//! fault.
//!
//! Other refusals leave open who is at fault, so they are counted in a *streak*. Refused mails to Ada and Bob pause
//! nothing, since both addresses may be mistyped. A third, to Eve, starts a *partial* pause. It holds back bulk mails,
//! and mails that the provider has refused before unless they are urgent and new. All other mails are *exempt*, and go
//! out. If one in its scope is accepted, the account evidently works, and both the streak and the pause end.
//! An urgent mail counts as new for its first four attempts. One of the mails that a partial pause holds tests the
//! provider at each tick, unless `PAUSE_MS` is longer.

pub(super) mod check;
mod holds;

use core::time::Duration;
use std::collections::BTreeMap;

pub(super) use self::holds::wait_under;
use crate::config::{Config, Timing};
use crate::mail::codes::Cause;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::mail::facts::{Conditions, Mail, Pause};
use crate::mail::pause_changes::{NewPause, PauseChanges, Streak};
use crate::mail::providers::{PAUSE_PREFIX, pause_scope, scopes_of};
use crate::mail::route::scope::may_be_of_one_family;
use crate::mail::route::{Route, probe_interval};
use crate::mail::time::Millis;
use crate::mail::wait::Wait;

/// A streak starts a pause once first attempts to this many different recipients have been refused.
const STREAK_RECIPIENTS: usize = 3;
/// A streak also starts a pause at this many mails, retries included. The number is high because the retries of a few
/// invalid addresses often come together.
const STREAK_MAILS: u32 = 20;
/// For how many ticks (minutes) health checks may try to detect an account fault, before a real mail has to probe.
const HEALTH_CHECK_TICKS: u32 = 2;
/// For how long after a throttled mail's wait the lower ranks give way: enough for its retry to be under way. Much
/// longer would starve a mailing on a key that is throttled all day.
const GIVES_WAY_FOR: Duration = Duration::from_millis(1_500);
/// The cause with which a mail waits under a partial pause. It also identifies such a pause in `newly_paused`.
const PARTIAL_PAUSE: Wait = Wait::ProviderRefuses;

/// The evidence that one response gives about the provider's health.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Signal {
    /// The response is no evidence either way.
    NoEvidence,
    Accepted,
    /// The provider refused this particular mail, which shows that the API key and account work.
    MailRefused,
    /// A refusal with no clear cause, which adds to the streak.
    Unexplained(UnexplainedRefusal),
    /// A failure of the provider or account, which starts a pause.
    Fails(PausePlan),
    /// An error that starts no pause, but renews an existing one if the call was its probe.
    StillFails(PausePlan),
    /// A short rate limit. Like `StillFails`, and this claim also stops calling the provider for the plan's
    /// `initial_length`.
    SlowDown(PausePlan),
}

/// A refusal for which either the recipient or our account may be at fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct UnexplainedRefusal {
    /// The partial pause that a long enough streak starts.
    pub(super) partial_pause: PausePlan,
    /// Whether this is the provider's first refusal of the mail. It is false for a batch, and if the words blame the
    /// address.
    pub(super) is_first_refusal: bool,
    /// Set if the mail may have been delivered despite the error. Then even first attempts are risky, so a long streak
    /// starts this full pause.
    pub(super) full_pause: Option<PausePlan>,
}

/// Why a provider is paused, and for how long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PausePlan {
    pub(super) reason: &'static str,
    /// The length doubles with each failed probe, up to `max_length`.
    pub(super) initial_length: Duration,
    pub(super) max_length: Duration,
    /// Set if health checks might miss the fault. After this time a real mail has to probe.
    pub(super) mail_probes_after: Option<Duration>,
}

impl PausePlan {
    /// Plans the pause for a fault of the account, such as a wrong API key. Real mails may probe it early: a refused
    /// probe has certainly not gone out, so it can safely be sent again.
    pub(super) fn of_account(
        reason: &'static str,
        initial_length: Duration,
        max_length: Duration,
        timing: &Timing,
    ) -> Self {
        let mail_probes_after = Some(initial_length.saturating_add(timing.tick.saturating_mul(HEALTH_CHECK_TICKS)));
        Self {
            reason,
            initial_length,
            max_length,
            mail_probes_after,
        }
    }

    /// The cause and the end of the wait of the mails that this pause blocks in a scope.
    fn wait_in(self, scope: &str, now: Millis) -> (Wait, Millis) {
        let wait = wait_under(scope, Code::is_partial_pause(self.reason));
        // The mail is due again at once, so that the next claim can choose its other provider.
        let may_switch = wait == PARTIAL_PAUSE && scope.starts_with(PAUSE_PREFIX);
        (wait, if may_switch { now } else { now.plus(self.initial_length) })
    }

    /// Builds the pause to store. `mail` is the mail whose call failed.
    fn pause(self, scopes: Vec<String>, mail: &Mail, mail_probes_at: Option<i64>) -> NewPause {
        NewPause {
            scopes,
            reason: self.reason,
            first: self.initial_length,
            max: self.max_length,
            mail: Some(mail.id.clone()),
            mail_probes_at,
        }
    }
}

pub(super) struct Breaker<'a> {
    pub(super) config: &'a Config,
    /// The pauses, suppressions and settings, as the claim has read them.
    pub(super) conditions: &'a Conditions<'a>,
    streaks: Vec<Streak>,
    /// The scopes for which the claim has chosen a probe.
    probes: Vec<String>,
    /// The scopes that this claim has paused, each with the cause and the end of the wait.
    newly_paused: BTreeMap<String, (Wait, Millis)>,
    /// The results of `pauses_holding` for the mails that come back by themselves. Those that were held before the
    /// latest failure do not count, since they come too early.
    pub(super) watched: Vec<BTreeMap<String, bool>>,
    /// Whether a health check was made for this claim.
    pub(super) has_checked: bool,
    /// Until when each provider has asked for no further call.
    pub(super) cooldowns: BTreeMap<&'static str, Millis>,
    /// The changes to pauses and streaks that are not stored yet.
    pub(super) pause_changes: PauseChanges,
}

impl<'a> Breaker<'a> {
    pub(super) fn new(config: &'a Config, conditions: &'a Conditions<'a>, streaks: Vec<Streak>) -> Self {
        Self {
            config,
            conditions,
            streaks,
            probes: Vec::new(),
            newly_paused: BTreeMap::new(),
            watched: Vec::new(),
            has_checked: false,
            cooldowns: BTreeMap::new(),
            pause_changes: PauseChanges::default(),
        }
    }

    /// Prepares the choice of a mail's provider, taking into account the probes that this claim has already chosen.
    pub(super) fn route<'m>(&'m self, mail: &'m Mail, now: Millis) -> Route<'m, 'a> {
        Route {
            mail,
            conditions: self.conditions,
            probes: &self.probes,
            now,
        }
    }

    /// The stored pauses for which sending this mail is a probe. A mail that a pause holds back goes out only as its
    /// probe, so these are all the pauses in its scopes, except partial ones from which it is exempt.
    pub(super) fn probed_by(&self, mail: &Mail, provider: &str) -> impl Iterator<Item = &'a Pause> + use<'a> {
        let is_exempt = self.conditions.settings.passes_partial_pause(mail, provider);
        let pauses = self.conditions.pauses_of(mail, provider);
        pauses.filter(move |pause| !(is_exempt && pause.is_partial()))
    }

    /// Registers that a mail will be sent to this provider. If it is a probe, other mails under the same pauses must
    /// wait.
    pub(super) fn register_call(&mut self, mail: &Mail, provider: &str) {
        self.probes
            .extend(self.probed_by(mail, provider).map(|pause| pause.scope.clone()));
    }

    /// If a pause that this claim has started blocks the mail at this provider, returns the cause and the end of the
    /// wait.
    pub(super) fn new_pause_for(&self, mail: &Mail, provider: &str) -> Option<(Wait, Millis)> {
        let is_exempt = self.conditions.settings.passes_partial_pause(mail, provider);
        let waits = scopes_of(mail, provider).map(|scope| self.newly_paused.get(&scope).copied());
        waits
            .into_iter()
            .flatten()
            .find(|(wait, _)| !(is_exempt && *wait == PARTIAL_PAUSE))
    }

    /// The provider's unexplained refusals since it last accepted a mail.
    fn streak(&self, provider: &str) -> Option<&Streak> {
        self.streaks.iter().find(|streak| streak.provider == provider)
    }

    /// Whether the provider has refused this mail and accepted another since, which suggests that the mail itself is at
    /// fault. Only an acceptance ends a streak, so that is the case if there is no streak now, or if the present one
    /// began after the refusal.
    pub(super) fn has_accepted_others_since(&self, mail: &Mail, provider: &str) -> bool {
        let refused_at = mail.refusals_by(provider).and_then(|refusals| refusals.last_at);
        refused_at.is_some_and(|at| self.streak(provider).is_none_or(|streak| at < streak.since))
    }

    /// Updates pauses, streaks and cooldowns with the signal from one call.
    pub(super) fn observe(&mut self, signal: Signal, mail: &Mail, provider: &'static str, now: Millis) {
        match signal {
            Signal::NoEvidence => {}
            Signal::MailRefused => {
                let probed = self.probed_by(mail, provider);
                self.pause_changes.ended.extend(probed.map(|pause| pause.scope.clone()));
            }
            Signal::Accepted => self.observe_acceptance(mail, provider),
            Signal::Unexplained(refusal) => self.observe_unexplained(refusal, mail, provider, now),
            Signal::Fails(plan) => self.observe_failure(plan, mail, provider, now),
            Signal::StillFails(plan) => self.renew_probed_pauses(plan, mail, provider, now),
            Signal::SlowDown(plan) => {
                let until = now.plus(plan.initial_length);
                self.cool_down(provider, until);
                for bucket in self.conditions.settings.rank_of(mail).buckets_below(provider) {
                    self.pause_changes
                        .gives_way
                        .insert(bucket, until.plus(GIVES_WAY_FOR).get());
                }
                self.renew_probed_pauses(plan, mail, provider, now);
            }
        }
    }

    /// Stops this claim's calls to the provider until the given time.
    pub(super) fn cool_down(&mut self, provider: &'static str, until: Millis) {
        let end = self.cooldowns.entry(provider).or_insert(until);
        *end = until.max(*end);
    }

    /// Counts the refusal in the provider's streak, and acts on the first case that applies:
    ///
    /// 1. The mail is exempt, and this is no first refusal: nothing is counted or paused. Otherwise the retries of an
    ///    urgent mail to an invalid address would keep renewing the partial pause before others could probe it.
    /// 2. The streak has 3 recipients and 20 mails, and the refusal has a `full_pause`: that pause starts.
    /// 3. The streak has 3 recipients: a partial pause starts.
    /// 4. The streak has 20 mails: a partial pause starts, but raises no alarm.
    /// 5. Others were accepted since this mail's last refusal: the partial pauses that it has probed end.
    /// 6. Otherwise no pause changes.
    fn observe_unexplained(&mut self, refusal: UnexplainedRefusal, mail: &Mail, provider: &'static str, now: Millis) {
        let has_accepted_others_since = self.has_accepted_others_since(mail, provider);
        let mut streak = self.streak(provider).cloned().unwrap_or_else(|| Streak {
            provider: provider.to_owned(),
            since: now.get(),
            mails: 0,
            recipients: Vec::new(),
        });
        if refusal.is_first_refusal && !streak.recipients.contains(&mail.recipient_hash) {
            streak.recipients.push(mail.recipient_hash.clone());
        }
        streak.recipients.truncate(STREAK_RECIPIENTS);

        let is_exempt_retry =
            !refusal.is_first_refusal && self.conditions.settings.passes_partial_pause(mail, provider);
        if is_exempt_retry {
            return self.set_streak(provider, Some(streak));
        }

        // Each mail counts once in a streak. A retry is new to it if an acceptance has ended the mail's last streak.
        if refusal.is_first_refusal || has_accepted_others_since {
            streak.mails = streak.mails.saturating_add(1);
        }
        let has_several_recipients = streak.recipients.len() >= STREAK_RECIPIENTS;
        let has_many_mails = streak.mails >= STREAK_MAILS;
        self.set_streak(provider, Some(streak));

        let mut partial_pause = refusal.partial_pause;
        if has_several_recipients
            && has_many_mails
            && let Some(full_pause) = refusal.full_pause
        {
            self.observe_failure(full_pause, mail, provider, now);
        } else if has_several_recipients {
            self.start_pause(partial_pause, mail, provider, now);
        } else if has_many_mails {
            // A few invalid addresses could explain this, so the pause gets a reason that raises no alarm.
            partial_pause.reason = Cause::ProviderRefuses.as_str();
            self.start_pause(partial_pause, mail, provider, now);
        } else if has_accepted_others_since {
            // The mail itself is at fault, so a partial pause that it has probed can end.
            let partial = self.probed_by(mail, provider).filter(|pause| pause.is_partial());
            self.pause_changes
                .ended
                .extend(partial.map(|pause| pause.scope.clone()));
        }
    }

    /// Starts a full pause. If the provider is already paused for an ambiguous failure, such as a timeout, each failed
    /// probe leaves one more mail that may or may not have gone out. So probes get rarer as that pause gets older.
    fn observe_failure(&mut self, mut plan: PausePlan, mail: &Mail, provider: &str, now: Millis) {
        if let Some(pause) = self.conditions.pause(&pause_scope(provider))
            && self.config.providers.is_for_ambiguous_failure(pause)
            && let Some(interval) = &mut plan.mail_probes_after
        {
            *interval = probe_interval(*interval, now.since(Millis::new(pause.created_at)));
        }
        self.start_pause(plan, mail, provider, now);
    }

    /// Renews the full pauses that this call has probed.
    fn renew_probed_pauses(&mut self, plan: PausePlan, mail: &Mail, provider: &str, now: Millis) {
        for pause in self.probed_by(mail, provider) {
            // While all mail is paused, the family's pause is not renewed. Its back-off would grow, and would still
            // block the family after the global pause is lifted.
            let is_covered = pause.scope == mail.family && self.conditions.pause("*").is_some();
            if !pause.is_partial() && !is_covered {
                let renewed = plan.pause(vec![pause.scope.clone()], mail, pause.mail_probes_at);
                self.pause_changes.pauses.push(renewed);
                self.watched.clear();
                self.newly_paused
                    .insert(pause.scope.clone(), plan.wait_in(&pause.scope, now));
            }
        }
    }

    fn set_streak(&mut self, provider: &'static str, streak: Option<Streak>) {
        self.streaks.retain(|other| other.provider != provider);
        self.streaks.extend(streak.clone());
        self.pause_changes.streaks.insert(provider, streak);
    }

    /// Handles an accepted mail: ends the streak, the earlier pauses in the mail's scopes, and any partial pause that
    /// this claim has started there.
    fn observe_acceptance(&mut self, mail: &Mail, provider: &'static str) {
        if self.streak(provider).is_some() {
            self.set_streak(provider, None);
        }
        for scope in scopes_of(mail, provider) {
            let has_new_partial_pause = matches!(self.newly_paused.get(&scope), Some((PARTIAL_PAUSE, _)));
            if has_new_partial_pause {
                self.newly_paused.remove(&scope);
                self.pause_changes.pauses.retain(|pause| !pause.scopes.contains(&scope));
            }
            if has_new_partial_pause || self.conditions.pause(&scope).is_some() {
                self.pause_changes.ended.insert(scope);
            }
        }
    }

    /// Pauses the scopes that the failure affects. Responses arrive in any order, so among pauses of the same scopes
    /// the strictest wins.
    fn start_pause(&mut self, plan: PausePlan, mail: &Mail, provider: &str, now: Millis) {
        let scopes = self.scopes_to_pause(plan.reason, mail, provider);
        let mail_probes_at = plan.mail_probes_after.map(|time| now.plus(time).get());
        let new = plan.pause(scopes, mail, mail_probes_at);
        // Drop the weaker pauses, and add the new one unless a remaining pause covers all its scopes.
        let pauses = &mut self.pause_changes.pauses;
        pauses.retain(|other| other.scopes != new.scopes || strictness(other) >= strictness(&new));
        let covers_new = |other: &NewPause| new.scopes.iter().all(|scope| other.scopes.contains(scope));
        if pauses.iter().any(covers_new) {
            return;
        }

        self.watched.clear();
        self.newly_paused
            .extend(new.scopes.iter().map(|scope| (scope.clone(), plan.wait_in(scope, now))));
        self.pause_changes.pauses.push(new);
        self.pause_changes.credentials_hash = Some(self.conditions.settings.credentials_hash.to_owned());
    }

    fn scopes_to_pause(&self, reason: &'static str, mail: &Mail, provider: &str) -> Vec<String> {
        if self.config.providers.fallback.is_some() {
            // Pause only the provider, so that its mails can switch to the other one.
            return vec![pause_scope(provider)];
        }
        if may_be_of_one_family(reason, self.config.policy.family(&mail.family)) {
            // Each other family is paused by its own first refusal.
            return vec![mail.family.clone()];
        }
        // Pause all the families that use this provider.
        self.config.scopes_to_pause_for(provider)
    }
}

/// A full pause outranks a partial one, then a longer pause a shorter one, then a later probe an earlier one.
fn strictness(pause: &NewPause) -> impl Ord {
    (!Code::is_partial_pause(pause.reason), pause.first, pause.mail_probes_at)
}

#[cfg(test)]
pub(super) mod tests;
