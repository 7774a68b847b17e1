//! `FALLBACK_PROVIDER`: chooses the provider of each request, and decides what an answer means for that choice. It does no IO.
//!
//! Only a mail that certainly was not accepted changes its provider, and it does so as any mail gets a new request: the frozen one is
//! given up first, which the database refuses after an ambiguous attempt.

use core::time::Duration;
use std::collections::BTreeMap;

use super::blame::has_waited;
use super::next_state::{MailContext, NotCalled, PROBE_POLL, choose_anew, via_former_provider};
use super::request::ProviderRequest;
use crate::config::Timing;
use crate::db::consume::change::Change;
use crate::mail::attempt::Outcome;
use crate::mail::codes::Cause;
use crate::mail::facts::Pause;
use crate::mail::providers::{Providers, pause_scope};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::provider::code::ProviderCode;

/// The longest wait of an urgent mail for a provider. A pause can end early, and nothing wakes the mail then.
const URGENT_WAIT_MAX: Duration = Duration::from_secs(10);

/// Chooses the providers of one claim's requests.
pub(super) struct Router<'a> {
    providers: &'a Providers,
    pauses: &'a [Pause],
    /// Whether the claim has one request only.
    is_alone: bool,
    now: Millis,
    /// The providers that a request of this claim probes, each with the time when its pause ran out.
    pub(super) probed: BTreeMap<&'static str, Millis>,
}

impl<'a> Router<'a> {
    pub(super) const fn new(providers: &'a Providers, pauses: &'a [Pause], is_alone: bool, now: Millis) -> Self {
        Self {
            providers,
            pauses,
            is_alone,
            now,
            probed: BTreeMap::new(),
        }
    }

    /// Whether a provider has a pause of its own, so that only probes and repetitions go there.
    pub(super) fn is_paused(&self, provider: &str) -> bool {
        self.providers.fallback.is_some() && self.pauses.iter().any(|pause| pause.scope == pause_scope(provider))
    }

    /// The provider through which a request goes now: its family's, or else the fallback if that `can_carry` it.
    ///
    /// # Errors
    /// Its wait, if each of them is paused.
    pub(super) fn choose(&mut self, request: &ProviderRequest, can_carry: bool) -> Result<&'static str, NotCalled> {
        let family = request.mails.first().and_then(|claimed| claimed.family);
        let (Some(family), Some(_), 0) = (family, self.providers.fallback, request.ambiguous_attempts()) else {
            return Ok(request.provider);
        };
        let mut errors = request
            .mails
            .iter()
            .filter_map(|claimed| claimed.mail.last_error.as_deref());
        let may_move = can_carry && !errors.any(|error| Cause::FallbackRefused == error);
        let paused_until = |provider| {
            let pause = self.pauses.iter().find(|pause| pause.scope == pause_scope(provider));
            (provider, pause.map(|pause| Millis::new(pause.until)))
        };
        let ways = self.providers.ways_of(family.name).take(if may_move { 2 } else { 1 });
        let ways = Vec::from_iter(ways.map(paused_until));
        // A probe that gets no clear answer cannot move any more, so an urgent mail is one only if it has no other way.
        // A probe also gets its slot last, so a mail that has waited before could be overtaken again and again.
        let is_fit = !family.urgent && (self.is_alone || !has_waited(request));
        let may_probe = is_fit || ways.iter().all(|(_, until)| until.is_some());
        for &(provider, until) in &ways {
            match until {
                None => return Ok(provider),
                Some(until) if may_probe && until <= self.now && !self.probed.contains_key(provider) => {
                    self.probed.insert(provider, until);
                    return Ok(provider);
                }
                Some(_) => {}
            }
        }
        let until = ways.iter().filter_map(|(_, until)| *until).min().unwrap_or(self.now);
        let until = if family.urgent {
            until.min(self.now.plus(URGENT_WAIT_MAX))
        } else {
            until
        };
        Err(NotCalled::Waits(
            Cause::ProviderDown,
            until.max(self.now.plus(PROBE_POLL)),
        ))
    }
}

/// Whether a request cannot move on: it is at the fallback, or the fallback has refused it.
pub(super) fn is_last_way(request: &ProviderRequest, providers: &Providers) -> bool {
    request.mails.iter().any(|claimed| {
        let was_refused = claimed
            .mail
            .last_error
            .as_deref()
            .is_some_and(|error| Cause::FallbackRefused == error);
        was_refused || providers.is_fallback_of(&claimed.mail.family, request.provider)
    })
}

/// Adjusts the change of a mail whose answer has paused its provider alone.
pub(super) fn after_outage(change: Change, context: &MailContext<'_>, timing: &Timing) -> Change {
    let was_not_taken = matches!(
        change.outcome,
        Some(Outcome::NotSent | Outcome::Throttled | Outcome::Refused)
    );
    if was_not_taken && context.ambiguous_attempts == 0 {
        let cause = Cause::ProviderDown.as_str();
        choose_anew(Change { cause, ..change }, context, timing)
    } else {
        via_former_provider(change)
    }
}

/// Adjusts the change of a mail that went to the fallback. A refusal there fails no mail, because its own provider may take it.
pub(super) fn after_fallback(change: Change, context: &MailContext<'_>, timing: &Timing) -> Change {
    let is_final = change.cause == ProviderCode::RecipientUnknown.as_str();
    let is_in_doubt = context.ambiguous_attempts > 0 && !change.rules_out;
    if !matches!(change.status, Status::Failed | Status::DeadLetter) || is_final || is_in_doubt {
        return change;
    }
    let context = &MailContext {
        ambiguous_attempts: 0,
        ..*context
    };
    let cause = Cause::FallbackRefused.as_str();
    let change = Change {
        cause,
        error: Some(cause),
        ..change
    };
    choose_anew(change, context, timing)
}
