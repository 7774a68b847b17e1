//! A `Case` holds the inputs from which `decide` determines a mail's next state after a provider call: the `History` of
//! its attempts, its sender and recipients, and the providers that its family can use. This file also computes the
//! waits between attempts from the `History`.

use core::time::Duration;

use super::{Next, SHORT_WAIT};
use crate::config::Timing;
use crate::mail::attempt::RATE_LIMITS_PER_REFUSAL;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::time::backoff::{BACKOFF_CAP, backoff, doubled, spread};
use crate::mail::time::window::Repetition;

/// The longest back-off of a throttled mail: rate limits last seconds, and their end should be noticed soon.
const THROTTLED_WAIT_MAX: Duration = Duration::from_secs(120);

/// The back-off of a mail in doubt grows to this many times its base, and beyond that only with the time since its
/// first call, divided by `DOUBT_WAIT_DIVISOR`. A provider that fails most calls but not all has no lasting pause whose
/// end would wake the mail.
const DOUBT_WAIT_BASES: u32 = 4;
const DOUBT_WAIT_DIVISOR: u32 = 8;
/// After this many rate limits, an urgent mail's wait begins to double.
const URGENT_RATE_LIMITS: u32 = 4;

/// The retry history of a provider request. All mails in a batch share it, so that they get the same wait.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct History {
    /// The number of earlier attempts that counted towards the retry limit.
    pub(crate) attempt_count: u32,
    /// How often a consumer has rescheduled the mail without counting an attempt, other than for a pause. The back-off
    /// grows with it.
    pub(crate) uncounted_attempts: u32,
    /// How often a short rate limit of this provider has held the mail back before.
    pub(crate) rate_limits: u32,
    /// Whether the provider may have accepted an earlier call with this request.
    pub(crate) is_in_doubt: bool,
    /// Whether an earlier response or a provider event suggests that the request was accepted.
    pub(crate) shows_acceptance: bool,
    /// When the provider may first have seen the idempotency key, this attempt included.
    pub(crate) key_first_seen_at: Millis,
    /// The earliest deadline among the request's mails.
    pub(crate) not_after: Option<Millis>,
    pub(crate) is_a_batch: bool,
    pub(crate) is_urgent: bool,
    pub(crate) now: Millis,
    /// A random number for the jitter of the back-off.
    pub(crate) random: u64,
}

/// All that the decision about one mail depends on, beside the response and the settings.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Case {
    pub(crate) history: History,
    pub(crate) role: Role,
    pub(crate) sender: Sender,
    pub(crate) recipients: Recipients,
    /// Whether this is the last attempt that the family's retry limit allows.
    pub(crate) is_last_attempt: bool,
    /// Whether the response's words blame the address.
    pub(crate) has_bad_address: bool,
    /// Whether this provider has refused the mail before.
    pub(crate) was_refused: bool,
    /// Whether the provider has accepted other mail since that refusal, which suggests that this mail is at fault.
    pub(crate) others_accepted_since: bool,
    /// Whether the mail can still switch to a fallback provider that has not refused it permanently.
    pub(crate) may_fall_back: bool,
    /// The time until the mail's other provider is available: zero if it is not paused. `None` if there is no other
    /// provider, or it has refused the mail.
    pub(crate) other_provider_in: Option<Duration>,
    /// Whether the mail may be sent again after an unclear result. The setting `at_least_once` allows that once.
    pub(crate) may_go_twice: bool,
}

/// The role that the called provider has for the mail's family.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Role {
    /// Its family's provider, in a deployment without a fallback.
    #[default]
    Only,
    /// Its family's provider, in a deployment with a fallback.
    Primary,
    /// The provider that takes over when the primary one fails.
    Fallback,
    /// One that its family used earlier. Its failures pause nothing.
    Former,
}

/// The sender of the request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Sender {
    /// `MAIL_FROM`, or an address that the provider treats as the same.
    #[default]
    Usual,
    /// Its family's own sender.
    OfFamily,
    /// A sender that the mail specifies, at a provider that verifies each address. A refusal may still concern the
    /// whole account.
    CustomAddress,
    /// A sender in another domain that the mail specifies, at a provider that verifies only domains.
    CustomDomain,
    /// The sender that was configured when the request was stored, and has been changed since.
    Former,
}

/// The number and kind of the request's recipients.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Recipients {
    #[default]
    One,
    /// Several, all in `to`.
    Several,
    /// Several, some of them in `cc` or `bcc`.
    WithCcOrBcc,
}

impl History {
    /// A wait that doubles with each of the `earlier` attempts.
    pub(crate) fn backoff(&self, base: Duration, earlier: u32) -> Duration {
        backoff(base, earlier.saturating_add(1), self.random)
    }

    /// Shortens the back-off of an urgent mail to that of an app that retries by itself: 1, 2, 4 seconds and so on.
    pub(super) fn shortened_if_urgent(&self, wait: Duration) -> Duration {
        match self.is_urgent {
            true => doubled(
                SHORT_WAIT,
                self.attempt_count.saturating_add(self.uncounted_attempts),
                wait,
            ),
            false => wait,
        }
    }

    /// Schedules the retry of a request that the provider may have accepted, for example after a timeout. That is safe
    /// while the provider remembers the idempotency key, so the retry limit does not apply. Afterwards a retry could
    /// send the mail twice, so the mail ends as `Unknown`.
    ///
    /// The provider's `requested_wait` is capped, since waiting a day would let the key expire without any retry.
    pub(super) fn retry_while_key_is_valid(&self, requested_wait: Duration, timing: &Timing) -> Next {
        let Repetition::OpenUntil(end) = timing.key_lifetime.repetition(self.key_first_seen_at, self.now) else {
            return Next::Ends(Status::Unknown);
        };
        let longest =
            (self.now.since(self.key_first_seen_at) / DOUBT_WAIT_DIVISOR).max(timing.backoff_base * DOUBT_WAIT_BASES);
        let usual_wait = self.backoff(doubled(timing.backoff_base, self.attempt_count, longest), 0);
        let backoff_wait = self.shortened_if_urgent(usual_wait);
        Next::Waits(
            backoff_wait
                .max(requested_wait.min(BACKOFF_CAP))
                .min(end.since(self.now)),
        )
    }

    /// The wait after a short rate limit of the provider, in response to this mail or to another one.
    ///
    /// The mail waits as long as the provider asks. If the limit persists, the mail goes to its other provider or backs
    /// off, an urgent one more slowly. Its other waits do not lengthen this one, since they say nothing about the
    /// provider.
    pub(crate) fn wait_after_rate_limit(&self, requested_wait: Duration, timing: &Timing) -> Duration {
        if self.is_urgent {
            let doublings = self.rate_limits.saturating_sub(URGENT_RATE_LIMITS);
            requested_wait.max(doubled(SHORT_WAIT, doublings, timing.tick / 2))
        } else if self.rate_limits < RATE_LIMITS_PER_REFUSAL {
            requested_wait.max(SHORT_WAIT)
        } else {
            self.throttled_wait(requested_wait, self.rate_limits - RATE_LIMITS_PER_REFUSAL, timing)
        }
    }

    /// The wait after hitting the provider's rate limit or our own.
    ///
    /// It is `requested_wait` plus jitter, or a back-off if that is longer. The back-off doubles with each of the
    /// `earlier` waits, so that the mail does not return every second. It is at most half of the time until the mail's
    /// deadline, which leaves time to send it.
    pub(crate) fn throttled_wait(&self, requested_wait: Duration, earlier: u32, timing: &Timing) -> Duration {
        let backoff_wait = self.backoff(timing.backoff_base, earlier).min(THROTTLED_WAIT_MAX);
        let backoff_wait = backoff_wait.min(self.not_after.map_or(backoff_wait, |end| end.since(self.now) / 2));
        spread(requested_wait, timing.backoff_base, self.random).max(backoff_wait)
    }
}

impl Case {
    pub(super) fn is_other_provider_available(&self) -> bool {
        self.other_provider_in == Some(Duration::ZERO)
    }
}

impl Role {
    /// Whether the called provider is one of a pair of primary and fallback, on either side.
    pub(super) const fn has_fallback(self) -> bool {
        matches!(self, Self::Primary | Self::Fallback)
    }
}
