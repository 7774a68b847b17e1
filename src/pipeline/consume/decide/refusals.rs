//! Decides a mail's next state after its provider has refused it, permanently or for now.
//!
//! A request is *in doubt* if the provider may have accepted an earlier call. It may then only be retried unchanged.
//! Any other request can be discarded, so that the mail is rendered again, possibly for its other provider.

use core::time::Duration;

use super::{
    Case, Cause, Code, Decision, DiscardReason, Next, OUTAGE_WAIT_MAX, Outcome, PAUSE_MAX, Recipients, Refusal, Role,
    SHORT_WAIT, Status, Timing,
};

/// Who is at fault for a temporary refusal.
#[derive(PartialEq)]
pub(super) enum Blame {
    Mail,
    /// The fault may as well be the provider's or our account's.
    Unproven,
}

/// Decides after a permanent refusal: the provider will never accept this request.
pub(super) fn after_permanent_refusal(code: Code, case: &Case) -> Decision {
    let render_again = |reason, cause: Cause| Decision::with_new_request(reason, Outcome::Refused, cause.as_str());
    let failed = Decision::new(Next::Ends(Status::Failed), Outcome::Refused, code.as_str()).counting_as_attempt();
    if case.history.is_in_doubt {
        // The database stores this as `unknown` (see `Next::Ends`).
        return failed;
    }
    if case.history.is_a_batch {
        // Any mail of the batch may be the cause, so each is retried alone.
        return Decision::with_new_request(DiscardReason::Refused, Outcome::Refused, code.as_str());
    }
    match (code, case.role, case.recipients) {
        (Code::RecipientUnknown, ..) => failed,
        // The primary provider may still accept the mail.
        (_, Role::Fallback, _) => {
            render_again(DiscardReason::Outdated, Cause::FallbackRefused).with_refusal(Refusal::ForGood)
        }
        // The family's current provider may accept the mail. `FrozenAnew` means that a new request is stored for it.
        (_, Role::Former, _) => render_again(DiscardReason::Outdated, Cause::FrozenAnew),
        // The provider does not report which recipient it suppresses. Retry without `cc` and `bcc`; if several `to`
        // recipients remain, an operator has to find out.
        (Code::SuppressedByProvider, _, Recipients::WithCcOrBcc) => {
            render_again(DiscardReason::Copies, Cause::CopiesLeftOut)
        }
        (Code::SuppressedByProvider, _, Recipients::Several) => Decision {
            next: Next::Ends(Status::DeadLetter),
            ..render_again(DiscardReason::Outdated, Cause::SuppressedRecipientUnclear).counting_as_attempt()
        },
        _ => failed,
    }
}

/// Decides after a refusal that may be temporary, or specific to this provider. It counts towards the retry limit only
/// if the mail itself is at fault.
pub(super) fn after_temporary_refusal(code: Code, blame: Blame, case: &Case, timing: &Timing) -> Decision {
    let history = &case.history;
    if history.is_in_doubt {
        return Decision::new(
            history.retry_while_key_is_valid(Duration::ZERO, timing),
            Outcome::Refused,
            code.as_str(),
        )
        .counting_as_attempt();
    }
    if history.is_a_batch {
        return Decision::with_new_request(DiscardReason::Refused, Outcome::Refused, code.as_str());
    }
    let counts_against_mail = blame == Blame::Mail && !code.is_account_fault() && case.role != Role::Fallback;
    let usual_wait = if counts_against_mail {
        history.backoff(timing.backoff_base, history.attempt_count)
    } else if code.is_account_fault() && !case.role.has_fallback() {
        // A configuration error gets a long wait, unless a second provider may become available much sooner.
        history.backoff(timing.pause, history.uncounted_attempts).min(PAUSE_MAX)
    } else {
        history
            .backoff(timing.backoff_base, history.uncounted_attempts)
            .min(OUTAGE_WAIT_MAX)
    };

    // A refused mail prefers its other provider. If it is back here although that one is available, then that one does
    // not support it, and is not worth waiting for.
    let came_back_anyway = case.was_refused && case.is_other_provider_available();
    let (next, counts_as_attempt) = match case.other_provider_in {
        Some(available_in) if !came_back_anyway => {
            let wait = usual_wait.min(available_in).max(SHORT_WAIT);
            // Retries that are brought forward do not count, or they would exhaust the limit within minutes.
            let is_early_retry = case.was_refused && wait < usual_wait;
            (Next::Waits(wait), counts_against_mail && !is_early_retry)
        }
        _ if counts_against_mail && case.is_last_attempt => (Next::Ends(Status::DeadLetter), true),
        _ => (Next::Waits(usual_wait), counts_against_mail),
    };

    // The next attempt may use another provider, or the fix may be to configure another sender.
    let renders_again = case.role.has_fallback() || !counts_against_mail;
    let refusal = if code == Code::DeferredByServer {
        Refusal::Deferral
    } else {
        Refusal::ForNow
    };
    Decision {
        counts_as_attempt,
        discards_request: renders_again.then_some(DiscardReason::Outdated),
        ..Decision::new(next, Outcome::Refused, code.as_str()).with_refusal(refusal)
    }
}
