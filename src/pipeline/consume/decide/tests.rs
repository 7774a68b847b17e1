//! A table test of `decide`: for each provider response and situation, the mail's next state and the signal to the
//! circuit breaker.
//!
//! Each row is `(situation, expected)`. The situation is a list of keywords, explained in `describe_decision`. Without
//! any, it is the first attempt of a single mail at Resend, with no fallback provider.
//!
//! For example, `refused: Waits(5s) security_error try Outdated ForNow; Works` consists of:
//!
//! - `refused`: the outcome that is recorded for the attempt.
//! - `Waits(5s) security_error`: the mail's next state, and its cause.
//! - `try`, if the attempt counts towards the retry limit.
//! - `Outdated`, if the stored request is discarded and rendered again. Other reasons for that are `Refused` (a batch
//!   is split up), `Copies` (`cc` and `bcc` are dropped) and `FirstCopy` (a second copy follows).
//! - `ForNow`, if a temporary refusal is stored with the mail. Other kinds are `ForGood`, `Deferral` and `RateLimit`.
//! - `rules_out` (absent here), if the response proves that no earlier call was accepted.
//! - `Works`: the signal, here that the provider is healthy.
//!
//! The signal `Fails 5s..300s` pauses sending for 5 s, growing to 300 s. `StillFails` only renews a pause, and
//! `SlowDown` is a short rate limit. `New` and `Known` are a mail's first and a later unexplained refusal. `hidden
//! 180s` means that health checks might miss the fault, so a real mail tests the provider after 180 s.
//!
//! The signal `Nothing` is no evidence about the provider. `Ends` gives the state in which attempts stop: an `Unknown`
//! mail may have been sent, and a `DeadLetter` waits for an operator. The cause `frozen_anew` means that the stored
//! request is built again.
//!
//! The jitter is zero, so back-offs start at 5 s (30 s for a fault of the account) and double with each attempt.

use super::super::breaker::tests::config;
use super::*;
use crate::mail::time::Millis;

const fn seconds(seconds: u64) -> Duration {
    Duration::from_secs(seconds)
}

/// Runs `decide` for the situation that the keywords describe, and formats the result as in the table.
fn describe_decision(response: &ProviderResponse, words: &str) -> String {
    let (mut case, mut provider) = (Case::default(), "resend");
    for word in words.split_whitespace() {
        match word {
            // The provider has no idempotency keys.
            "keyless" => provider = "smtp",
            // The call went to the primary of two providers, to the fallback, or to one that is no longer configured.
            "own" => (case.role, case.may_fall_back) = (Role::Own, true),
            "fallback" => case.role = Role::Fallback,
            "former" => case.role = Role::Former,
            // The mail specifies its own sender address, or one in another domain, or the configured one has changed.
            "own_sender" => case.sender = Sender::Own,
            "foreign_sender" => case.sender = Sender::Foreign,
            "former_sender" => case.sender = Sender::Former,
            // The mail has several `to` recipients, or some in `cc` or `bcc`.
            "several" => case.recipients = Recipients::Several,
            "copies" => case.recipients = Recipients::WithCopies,
            // The call tested whether a pause can end.
            "probe" => case.is_probe = true,
            // This is the last attempt that the retry limit allows.
            "last_try" => case.is_last_try = true,
            // The provider has refused this mail before. With `overtaken`, it has accepted other mail since.
            "refused" => case.was_refused = true,
            "overtaken" => (case.was_refused, case.others_accepted_since) = (true, true),
            // The mail's other provider is available now, or in 3 s.
            "other_free" => case.other_provider_in = Some(Duration::ZERO),
            "other_paused" => case.other_provider_in = Some(seconds(3)),
            // The setting `at_least_once` allows a second copy.
            "twice" => case.may_go_twice = true,
            // An earlier call may have been accepted. With `sign`, there is evidence that it was.
            "doubt" => case.history.is_in_doubt = true,
            "sign" => case.history.shows_acceptance = true,
            "batch" => case.history.is_a_batch = true,
            // Earlier retries lengthen the back-off. Only those of `tried` counted towards the retry limit.
            "tried" => case.history.attempt_count = 8,
            "idle" => case.history.idle_claims = 8,
            "slowed_thrice" => case.history.idle_claims = 3,
            // The mail expires in 40 s.
            "expiring" => case.history.not_after = Some(Millis::new(40_000)),
            // The idempotency key, which is relied on for 23 hours, expires in 3 s.
            "key_ending" => case.history.now = Millis::new(23 * 3_600_000 - 3_000),
            _ => panic!("{word}"),
        }
    }
    let (decision, signal) = decide(response, case, config("").timing_of(provider));
    let Decision {
        next,
        outcome,
        cause,
        error,
        counts_as_try,
        discards_request,
        refusal,
        rules_out,
    } = decision;
    let format_failure = |name,
                          Failure {
                              reason,
                              first,
                              max,
                              mail_probes_after,
                          }| {
        // The table omits the reason of the pause, so check it here. It is the mail's error, except that most
        // unexplained refusals share one reason.
        let is_partial = matches!(name, "New" | "Known") && error != Some("testing_recipient");
        assert_eq!(
            Some(reason),
            if is_partial { Some("refusal_unexplained") } else { error }
        );
        format!(
            "{name} {first:?}..{max:?}{}",
            mail_probes_after
                .map(|time| format!(" hidden {time:?}"))
                .unwrap_or_default()
        )
    };
    let signal = match signal {
        Signal::Nothing | Signal::Accepted | Signal::Works => format!("{signal:?}"),
        Signal::Unexplained { failure, is_new, .. } => format_failure(if is_new { "New" } else { "Known" }, failure),
        Signal::Fails(failure) => format_failure("Fails", failure),
        Signal::StillFails(failure) => format_failure("StillFails", failure),
        Signal::SlowDown(failure) => format_failure("SlowDown", failure),
    };
    let parts = [
        Some(format!("{}: {next:?} {cause}", outcome.as_str())),
        counts_as_try.then(|| "try".to_owned()),
        discards_request.map(|why| format!("{why:?}")),
        refusal.map(|how| format!("{how:?}")),
        rules_out.then(|| "rules_out".to_owned()),
    ];
    format!("{}; {signal}", Vec::from_iter(parts.into_iter().flatten()).join(" "))
}

#[test]
#[rustfmt::skip]
fn each_response_has_one_decision() {
    let throttled = |kind, wait| ProviderResponse::Throttled { kind, wait: seconds(wait) };
    let table: &[(ProviderResponse, &[(&str, &str)])] = &[
        (ProviderResponse::Accepted { message_id: "a".to_owned() }, &[
            ("", "accepted: Ends(Sent) accepted try; Accepted"),
            ("former", "accepted: Ends(Sent) accepted try; Nothing"),
        ]),
        (ProviderResponse::Refused { code: Code::BadRequest }, &[
            ("own other_free copies", "refused: Ends(Failed) bad_request try; Works"),
            ("batch", "refused: Waits(1s) bad_request Refused; Works"),
            ("fallback", "refused: Waits(1s) fallback_refused Outdated ForGood; Works"),
            ("fallback batch doubt", "refused: Ends(Failed) bad_request try; Works"),
        ]),
        (ProviderResponse::Refused { code: Code::RecipientUnknown }, &[
            ("fallback", "refused: Ends(Failed) recipient_unknown try; Works"),
        ]),
        (ProviderResponse::Refused { code: Code::SuppressedByProvider }, &[
            ("", "refused: Ends(Failed) suppressed_by_provider try; Works"),
            ("copies", "refused: Waits(1s) copies_left_out Copies; Works"),
            ("several", "refused: Ends(DeadLetter) suppressed_recipient_unclear try Outdated; Works"),
        ]),
        (ProviderResponse::Malformed { code: Code::BadRequest }, &[
            ("", "refused: Ends(Failed) bad_request try; Works"),
            ("batch doubt", "refused: Waits(1s) bad_request Refused rules_out; Works"),
            ("former doubt", "refused: Waits(1s) frozen_anew Outdated rules_out; Nothing"),
            ("batch doubt sign", "refused: Ends(Failed) bad_request try; Works"),
        ]),
        (ProviderResponse::Declined { code: Code::SecurityError }, &[
            ("", "refused: Waits(5s) security_error try ForNow; Works"),
            ("tried", "refused: Waits(1280s) security_error try ForNow; Works"),
            ("last_try", "refused: Ends(DeadLetter) security_error try ForNow; Works"),
            ("last_try doubt", "refused: Waits(5s) security_error try; Works"),
            ("last_try own other_free", "refused: Waits(1s) security_error try Outdated ForNow; Works"),
            ("last_try fallback", "refused: Waits(5s) security_error Outdated ForNow; Works"),
            ("refused own other_free", "refused: Waits(5s) security_error try Outdated ForNow; Works"),
            ("refused fallback other_paused", "refused: Waits(3s) security_error Outdated ForNow; Works"),
        ]),
        (ProviderResponse::Declined { code: Code::DeferredByServer }, &[
            ("refused own other_paused", "refused: Waits(3s) deferred_by_server Outdated Deferral; Works"),
        ]),
        (ProviderResponse::Unexplained { code: Code::RefusalUnexplained }, &[
            ("last_try", "refused: Waits(5s) refusal_unexplained Outdated ForNow; New 60s..60s hidden 180s"),
            ("own other_free", "refused: Waits(1s) refusal_unexplained Outdated ForNow; New 60s..60s hidden 180s"),
            ("batch", "refused: Waits(1s) refusal_unexplained Refused; Known 60s..60s hidden 180s"),
            ("refused idle", "refused: Waits(300s) refusal_unexplained Outdated ForNow; Known 60s..60s hidden 180s"),
            ("overtaken last_try", "refused: Ends(DeadLetter) refusal_unexplained try ForNow; Known 60s..60s hidden 180s"),
        ]),
        (ProviderResponse::Unexplained { code: Code::Forbidden }, &[
            ("overtaken last_try", "refused: Waits(30s) forbidden Outdated ForNow; Known 60s..60s hidden 180s"),
        ]),
        (ProviderResponse::Misconfigured { code: Code::DomainNotVerified }, &[
            ("", "not_sent: Waits(60s) paused; Fails 60s..900s hidden 180s"),
            ("own", "not_sent: Waits(1s) provider_down Outdated; Fails 60s..900s hidden 180s"),
            ("own doubt", "not_sent: Waits(60s) provider_down; Fails 60s..900s hidden 180s"),
            ("former", "not_sent: Waits(60s) domain_not_verified; Nothing"),
            ("former_sender", "not_sent: Waits(1s) sender_changed Outdated; Nothing"),
            ("former_sender doubt", "refused: Waits(5s) domain_not_verified try; Nothing"),
            ("foreign_sender", "refused: Ends(Failed) domain_not_verified try; Works"),
            ("foreign_sender own other_free", "refused: Waits(1s) domain_not_verified Outdated ForNow; Nothing"),
            ("foreign_sender own", "refused: Waits(5s) domain_not_verified Outdated ForNow; Nothing"),
            ("own_sender last_try", "refused: Waits(30s) domain_not_verified Outdated ForNow; Nothing"),
            ("own_sender own other_free", "refused: Waits(1s) domain_not_verified Outdated ForNow; Nothing"),
        ]),
        (ProviderResponse::Misconfigured { code: Code::TestingRecipient }, &[
            ("idle", "refused: Waits(900s) testing_recipient Outdated ForNow; New 60s..60s hidden 180s"),
            ("idle fallback", "refused: Waits(300s) testing_recipient Outdated ForNow; New 60s..60s hidden 180s"),
            ("", "refused: Waits(30s) testing_recipient Outdated ForNow; New 60s..60s hidden 180s"),
            ("fallback other_paused", "refused: Waits(3s) testing_recipient Outdated ForNow; New 60s..60s hidden 180s"),
        ]),
        (ProviderResponse::Unavailable { code: Code::Unreachable }, &[
            ("", "not_sent: Waits(5s) paused; Fails 5s..300s"),
            ("fallback", "not_sent: Waits(1s) provider_down Outdated; Fails 5s..300s"),
        ]),
        (throttled(ThrottleKind::Rate, 9), &[
            ("own", "throttled: Waits(9s) provider_rate_limited RateLimit; SlowDown 9s..300s"),
            ("idle", "throttled: Waits(120s) provider_rate_limited RateLimit; SlowDown 9s..300s"),
            ("idle expiring", "throttled: Waits(20s) provider_rate_limited RateLimit; SlowDown 9s..300s"),
        ]),
        (throttled(ThrottleKind::Rate, 2), &[
            ("own other_free", "throttled: Waits(2s) provider_rate_limited RateLimit; SlowDown 2s..300s"),
            ("own other_paused", "throttled: Waits(5s) provider_rate_limited RateLimit; SlowDown 2s..300s"),
            ("own other_free slowed_thrice", "throttled: Waits(40s) provider_rate_limited RateLimit; SlowDown 2s..300s"),
        ]),
        (throttled(ThrottleKind::Rate, 10), &[("", "throttled: Waits(10s) paused; Fails 10s..10s hidden 130s")]),
        (throttled(ThrottleKind::Rate, 7_200), &[
            ("", "throttled: Waits(7200s) paused; Fails 7200s..7200s hidden 7320s"),
            ("own", "throttled: Waits(1s) provider_down Outdated; Fails 900s..900s hidden 1020s"),
        ]),
        (ProviderResponse::InProgress { wait: seconds(86_400) }, &[("", "in_progress: Waits(3600s) provider_in_progress; Nothing")]),
        (ProviderResponse::Ambiguous { code: Code::UnclearDelivery, wait: None }, &[
            ("keyless", "ambiguous: Ends(Unknown) unclear_delivery try; New 60s..60s"),
            ("keyless own", "ambiguous: Ends(Unknown) unclear_delivery try; New 60s..60s hidden 1800s"),
        ]),
        (ProviderResponse::PayloadConflict, &[("", "payload_conflict: Ends(Unknown) payload_conflict try; Works")]),
        (ProviderResponse::Ambiguous { code: Code::TimedOut, wait: None }, &[
            ("last_try", "ambiguous: Waits(5s) timed_out try; StillFails 2s..45s"),
            ("probe", "ambiguous: Waits(2s) timed_out try; StillFails 2s..45s"),
            ("key_ending", "ambiguous: Waits(3s) timed_out try; StillFails 2s..45s"),
            ("keyless", "ambiguous: Ends(Unknown) timed_out try; Fails 5s..900s"),
            ("own other_free", "ambiguous: Waits(5s) timed_out try; Fails 5s..300s hidden 1800s"),
            ("own doubt", "ambiguous: Waits(5s) timed_out try; StillFails 2s..45s"),
            ("own twice other_free", "ambiguous: Waits(1s) second_copy try FirstCopy; Fails 5s..300s hidden 1800s"),
            ("own twice other_paused", "ambiguous: Waits(5s) timed_out try; Fails 5s..300s hidden 1800s"),
            ("own twice other_paused keyless", "ambiguous: Waits(1s) second_copy try FirstCopy; Fails 5s..300s hidden 1800s"),
        ]),
    ];
    for (response, rows) in table {
        for (case, expected) in *rows {
            assert_eq!(describe_decision(response, case), *expected, "{response:?}, {case}");
        }
    }
}
