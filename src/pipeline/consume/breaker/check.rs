//! Decides which pauses get a health check, and what its result does to the pause.

use super::Signal;
use crate::mail::codes::provider::{ProviderCode as Code, is_outage};
use crate::mail::facts::Pause;
use crate::mail::pause_changes::NewPause;
use crate::mail::providers::{PAUSE_PREFIX, Providers};
use crate::mail::time::Millis;

/// What a health check leads to.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Finding {
    /// It has met a fault, so checks will also show its end.
    Renews(NewPause),
    /// It has not met the fault, which it may be unable to see. The next mail tests the provider.
    AllowsProbe,
    Ends,
    /// It shows nothing, and the pause stays as it was.
    Nothing,
}

/// Whether a tick checks this pause once it has run out. `do_mails_wait` is whether the tick has woken a probe.
///
/// - A provider's pause is checked while its mails take the fallback, unless a mail is about to test it.
/// - Without a fallback, the mails ask for the checks that they wait for. The tick adds one while checks have been
///   missing the fault, since no further mail is risked once they meet it.
pub(crate) fn is_checked_by_tick(pause: &Pause, providers: &Providers, do_mails_wait: bool, now: Millis) -> bool {
    let awaits_mail = pause.mail_probes_at.is_some_and(|at| at <= now.get());
    if pause.scope.starts_with(PAUSE_PREFIX) {
        providers.pause_scopes().contains(&pause.scope)
            && !pause.is_lifted()
            && (!awaits_mail || is_of_standby(pause, providers))
    } else {
        do_mails_wait && providers.leaves_probe_unknown(pause) && !pause.awaits_check(now) && !awaits_mail
    }
}

/// Whether the paused provider is only the fallback. It gets no mail while the others work, so only checks can end its
/// pause.
fn is_of_standby(pause: &Pause, providers: &Providers) -> bool {
    providers.standby() == Some(providers.of_pause(pause))
}

/// Judges the response to a check. `is_confirmed` means that several checks in a row were made.
pub(in super::super) fn judge(
    signal: Signal,
    is_confirmed: bool,
    pause: &Pause,
    providers: &Providers,
    now: Millis,
) -> Finding {
    let has_fallback = providers.fallback.is_some();
    // A request without a recipient is expected to be refused.
    let passes = matches!(signal, Signal::Accepted | Signal::MailRefused | Signal::Unexplained(_));
    let is_enough = pause
        .mail_probes_at
        .is_none_or(|at| at <= now.get() && is_of_standby(pause, providers));
    // Without a fallback, a check that is itself broken would stop all mail. So it does not count if it meets a fault
    // of the account that the mail did not, or if from the start it gets an error that an invalid request could cause.
    let is_believed = |reason: &str| {
        let may_be_its_own =
            pause.mail_probes_at.is_some() && (Code::Disconnected == reason || Code::StatusUnexpected == reason);
        has_fallback || reason == pause.reason || (is_outage(reason) && !may_be_its_own)
    };
    if let Signal::Fails(plan) = signal
        && is_believed(plan.reason)
    {
        Finding::Renews(NewPause {
            scopes: vec![pause.scope.clone()],
            reason: plan.reason,
            first: plan.initial_length,
            max: plan.max_length,
            mail: None,
            mail_probes_at: None,
        })
    } else if passes && is_confirmed && is_enough {
        Finding::Ends
    } else if (passes || !has_fallback) && pause.awaits_check(now) {
        Finding::AllowsProbe
    } else {
        Finding::Nothing
    }
}
