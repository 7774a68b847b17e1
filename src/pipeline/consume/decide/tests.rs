//! A table test of `decide`: for each provider response and situation, the mail's next state and the signal to the
//! circuit breaker, which pauses sending while a provider fails.
//!
//! Each row is `(situation, expected)`. The situation is a list of keywords, explained in `decide_in`. Without
//! any, it is the first attempt of a single mail at Resend, with no fallback provider.
//!
//! The expected text is `attempt's outcome: next state, cause and flags; signal`. For example,
//! `("batch", "refused: Waits(1s) bad_request discard=Refused; MailRefused")` says that a mail of a refused batch is
//! retried after 1 s, with the cause `bad_request`. Its batch is split up, and the provider counts as healthy.
//!
//! The flags are:
//!
//! - `counted`: the attempt counts towards the retry limit.
//! - `discard=`: why the retry gets a new request, instead of repeating the stored one.
//!   - `Outdated`: the provider, account, sender or recipients may be different next time.
//!   - `Refused`: some mail of the batch was refused, so each goes out by itself.
//!   - `Copies`: the provider blocks a recipient without saying which, so `cc` and `bcc` are left out.
//!   - `FirstCopy`: the mail may have gone out, but is sent anew because a duplicate is preferred to a loss.
//! - `refusal=`: the kind of refusal that is stored with the mail.
//! - `proven_unsent`: the response proves that no earlier call was accepted.
//!
//! The signals are:
//!
//! - `MailRefused` or `Accepted`: the provider is healthy. `NoEvidence` is no evidence either way.
//! - `Fails 60s..900s`: sending pauses for 60 s, growing to 900 s. With `mail_probe=180s`, health checks might miss the
//!   fault, so a real mail tests the provider after 180 s.
//! - `StillFails` only renews a pause, and `SlowDown` is a short rate limit.
//! - `Unexplained`: a single mail's first refusal with no clear cause. A series of these pauses sending.
//!   `UnexplainedAgain` is any other such refusal: a later one, or that of a batch.
//!
//! The jitter is zero, so back-offs start at 5 s (30 s for a fault of the account) and double with each attempt.

use super::super::breaker::tests::config;
use super::*;
use crate::mail::time::Millis;

const fn seconds(seconds: u64) -> Duration {
    Duration::from_secs(seconds)
}

/// Runs `decide` for the situation that the keywords describe.
fn decide_in(words: &str, response: &ProviderResponse) -> (Decision, Signal) {
    let (mut case, mut provider) = (Case::default(), "resend");
    for word in words.split_whitespace() {
        match word {
            // The provider has no idempotency keys.
            "no_idempotency" => provider = "smtp",
            // The call went to the primary of two providers, to the fallback, or to one that is no longer configured.
            "primary" => (case.role, case.may_fall_back) = (Role::Primary, true),
            "fallback" => case.role = Role::Fallback,
            "former_provider" => case.role = Role::Former,
            // The mail specifies its own sender address, or one in another domain, or the configured one has changed.
            "custom_address" => case.sender = Sender::CustomAddress,
            "custom_domain" => case.sender = Sender::CustomDomain,
            "family_sender" => case.sender = Sender::OfFamily,
            "former_sender" => case.sender = Sender::Former,
            // The mail has several `to` recipients, or some in `cc` or `bcc`.
            "several" => case.recipients = Recipients::Several,
            "copies" => case.recipients = Recipients::WithCcOrBcc,
            "urgent" => case.history.is_urgent = true,
            // This is the last attempt that the retry limit allows.
            "last_attempt" => case.is_last_attempt = true,
            // The provider has refused this mail before. With `others_accepted`, it has accepted other mail since.
            "refused_before" => case.was_refused = true,
            "others_accepted" => (case.was_refused, case.others_accepted_since) = (true, true),
            // The mail's other provider is available now, in 3 s, or in a minute.
            "other_free" => case.other_provider_in = Some(Duration::ZERO),
            "other_paused" => case.other_provider_in = Some(seconds(3)),
            "other_paused_long" => case.other_provider_in = Some(seconds(60)),
            // The setting `at_least_once` allows a second copy.
            "at_least_once" => case.may_go_twice = true,
            // An earlier call may have been accepted. With `shows_acceptance`, there is evidence that it was.
            "in_doubt" => case.history.is_in_doubt = true,
            "shows_acceptance" => case.history.shows_acceptance = true,
            "batch" => case.history.is_a_batch = true,
            // Earlier attempts lengthen the back-off, whether or not they counted towards the retry limit.
            "1_counted" => case.history.attempt_count = 1,
            "2_counted" => case.history.attempt_count = 2,
            "2_uncounted" => case.history.uncounted_attempts = 2,
            "8_counted" => case.history.attempt_count = 8,
            "8_uncounted" => case.history.uncounted_attempts = 8,
            // Short rate limits of this provider have held the mail back before.
            "3_rate_limits" => case.history.rate_limits = 3,
            "10_rate_limits" => case.history.rate_limits = 10,
            "8_rate_limits" => case.history.rate_limits = 8,
            // The mail expires in 40 s.
            "expiring" => case.history.not_after = Some(Millis::new(40_000)),
            // Its first call was made 800 s ago.
            "old" => case.history.now = Millis::new(800_000),
            // The idempotency key, which is relied on for 23 hours, expires in 3 s.
            "key_ending" => case.history.now = Millis::new(23 * 3_600_000 - 3_000),
            _ => panic!("{word}"),
        }
    }
    decide(response, case, config("").timing_of(provider))
}

/// Formats a result as in the table, and asserts the reason of its pause.
fn check_and_describe((decision, signal): (Decision, Signal)) -> String {
    let Decision {
        next,
        outcome,
        cause,
        error,
        counts_as_attempt,
        discards_request,
        refusal,
        proves_unsent,
    } = decision;
    let format_plan = |name: &str, plan| {
        let PausePlan {
            reason,
            initial_length,
            max_length,
            mail_probes_after,
        } = plan;
        // The table omits the reason of the pause, so check it here. It is the mail's error, except that most
        // unexplained refusals share one reason.
        let has_shared_reason = matches!(signal, Signal::Unexplained(_)) && error != Some("testing_recipient");
        assert_eq!(
            Some(reason),
            if has_shared_reason {
                Some("refusal_unexplained")
            } else {
                error
            }
        );
        format!(
            "{name} {initial_length:?}..{max_length:?}{}",
            mail_probes_after
                .map(|time| format!(" mail_probe={time:?}"))
                .unwrap_or_default()
        )
    };
    let signal = match signal {
        Signal::NoEvidence | Signal::Accepted | Signal::MailRefused => format!("{signal:?}"),
        Signal::Unexplained(UnexplainedRefusal {
            partial_pause: plan,
            is_first_refusal,
            ..
        }) => format_plan(
            if is_first_refusal {
                "Unexplained"
            } else {
                "UnexplainedAgain"
            },
            plan,
        ),
        Signal::Fails(plan) => format_plan("Fails", plan),
        Signal::StillFails(plan) => format_plan("StillFails", plan),
        Signal::SlowDown(plan) => format_plan("SlowDown", plan),
    };
    let parts = [
        Some(format!("{}: {next:?} {cause}", outcome.as_str())),
        counts_as_attempt.then(|| "counted".to_owned()),
        discards_request.map(|why| format!("discard={why:?}")),
        refusal.map(|how| format!("refusal={how:?}")),
        proves_unsent.then(|| "proven_unsent".to_owned()),
    ];
    format!("{}; {signal}", Vec::from_iter(parts.into_iter().flatten()).join(" "))
}

#[test]
#[rustfmt::skip]
fn each_response_has_one_decision() {
    let throttled = |kind, wait| ProviderResponse::Throttled { kind, wait: seconds(wait) };
    let table: &[(ProviderResponse, &[(&str, &str)])] = &[
        (ProviderResponse::Accepted { message_id: "a".to_owned() }, &[
            ("", "accepted: Ends(Sent) accepted counted; Accepted"),
            // A provider that is no longer configured neither starts nor ends pauses.
            ("former_provider", "accepted: Ends(Sent) accepted counted; NoEvidence"),
        ]),
        // `Refused` is permanent: the same request would be refused again.
        (ProviderResponse::Refused { code: Code::BadRequest }, &[
            ("primary other_free copies", "refused: Ends(Failed) bad_request counted; MailRefused"),
            // Another mail of the batch may be at fault, or the primary provider may still accept this one.
            ("batch", "refused: Waits(1s) bad_request discard=Refused; MailRefused"),
            ("fallback", "refused: Waits(1s) fallback_refused discard=Outdated refusal=ForGood; MailRefused"),
            // A request in doubt cannot be changed. The database stores this `Failed` as `unknown`.
            ("fallback batch in_doubt", "refused: Ends(Failed) bad_request counted; MailRefused"),
        ]),
        (ProviderResponse::Refused { code: Code::RecipientUnknown }, &[
            ("fallback", "refused: Ends(Failed) recipient_unknown counted; MailRefused"),
        ]),
        (ProviderResponse::Refused { code: Code::SuppressedByProvider }, &[
            ("", "refused: Ends(Failed) suppressed_by_provider counted; MailRefused"),
            // The provider does not say which recipient it suppresses.
            ("copies", "refused: Waits(1s) copies_left_out discard=Copies; MailRefused"),
            ("several", "refused: Ends(DeadLetter) suppressed_recipient_unclear counted discard=Outdated; MailRefused"),
        ]),
        // `Malformed` is permanent too, and says that the request itself is invalid.
        (ProviderResponse::Malformed { code: Code::BadRequest }, &[
            ("", "refused: Ends(Failed) bad_request counted; MailRefused"),
            // Earlier calls sent the same malformed bytes, which removes the doubt.
            ("batch in_doubt", "refused: Waits(1s) bad_request discard=Refused proven_unsent; MailRefused"),
            // The provider that has replaced this one may accept the mail, so a new request is stored ("frozen anew").
            ("former_provider in_doubt", "refused: Waits(1s) frozen_anew discard=Outdated proven_unsent; NoEvidence"),
            // Evidence of an acceptance keeps the doubt, so the batch cannot be split.
            ("batch in_doubt shows_acceptance", "refused: Ends(Failed) bad_request counted; MailRefused"),
        ]),
        // `Declined` may be temporary, and concerns only this mail.
        (ProviderResponse::Declined { code: Code::SecurityError }, &[
            ("", "refused: Waits(5s) security_error counted refusal=ForNow; MailRefused"),
            ("8_counted", "refused: Waits(1280s) security_error counted refusal=ForNow; MailRefused"),
            ("last_attempt", "refused: Ends(DeadLetter) security_error counted refusal=ForNow; MailRefused"),
            // An urgent mail's retries count only once their wait has grown to the usual one.
            ("urgent last_attempt", "refused: Waits(1s) security_error refusal=ForNow; MailRefused"),
            ("urgent 2_uncounted", "refused: Waits(4s) security_error refusal=ForNow; MailRefused"),
            ("urgent 8_uncounted", "refused: Waits(5s) security_error counted refusal=ForNow; MailRefused"),
            // The retry limit ends no mail that is in doubt, or that its other provider may still accept.
            ("last_attempt in_doubt", "refused: Waits(5s) security_error counted; MailRefused"),
            ("last_attempt primary other_free",
             "refused: Waits(1s) security_error counted discard=Outdated refusal=ForNow; MailRefused"),
            ("last_attempt fallback", "refused: Waits(5s) security_error discard=Outdated refusal=ForNow; MailRefused"),
            // After a refusal, a mail goes to its other provider if it can. This one went to the primary again although
            // the other is free, so it cannot switch. It gets the usual 5 s instead of the 1 s for a switch.
            ("refused_before primary other_free",
             "refused: Waits(5s) security_error counted discard=Outdated refusal=ForNow; MailRefused"),
            // Here a pause kept the mail from switching, and the end of that pause wakes it.
            ("refused_before fallback other_paused",
             "refused: Waits(5s) security_error discard=Outdated refusal=ForNow; MailRefused"),
        ]),
        (ProviderResponse::Declined { code: Code::DeferredByServer }, &[
            // The usual 5 s pass before the other provider is available, so this retry counts.
            ("refused_before primary other_paused_long",
             "refused: Waits(5s) deferred_by_server counted discard=Outdated refusal=Deferral; MailRefused"),
            // A retry that is brought forward for the other provider does not count.
            ("refused_before primary other_paused",
             "refused: Waits(3s) deferred_by_server discard=Outdated refusal=Deferral; MailRefused"),
        ]),
        // `Unexplained` leaves open whether the mail or our account is at fault.
        (ProviderResponse::Unexplained { code: Code::RefusalUnexplained }, &[
            // The mail is blamed only once other mails have been accepted.
            ("last_attempt",
             "refused: Waits(5s) refusal_unexplained discard=Outdated refusal=ForNow; Unexplained 60s..60s mail_probe=180s"),
            ("primary other_free",
             "refused: Waits(1s) refusal_unexplained discard=Outdated refusal=ForNow; Unexplained 60s..60s mail_probe=180s"),
            // One bad mail can get a whole batch refused, so this does not count as a first refusal of each of them.
            ("batch",
             "refused: Waits(1s) refusal_unexplained discard=Refused; UnexplainedAgain 60s..60s mail_probe=180s"),
            ("refused_before 8_uncounted",
             "refused: Waits(300s) refusal_unexplained discard=Outdated refusal=ForNow; UnexplainedAgain 60s..60s mail_probe=180s"),
            ("others_accepted last_attempt",
             "refused: Ends(DeadLetter) refusal_unexplained counted refusal=ForNow; UnexplainedAgain 60s..60s mail_probe=180s"),
        ]),
        (ProviderResponse::Unexplained { code: Code::Forbidden }, &[
            // A fault of the account never counts against the mail.
            ("others_accepted last_attempt",
             "refused: Waits(30s) forbidden discard=Outdated refusal=ForNow; UnexplainedAgain 60s..60s mail_probe=180s"),
        ]),
        (ProviderResponse::Misconfigured { code: Code::DomainNotVerified }, &[
            // The configured sender is refused, which pauses sending.
            ("", "not_sent: Waits(60s) paused; Fails 60s..900s mail_probe=180s"),
            ("primary", "not_sent: Waits(1s) provider_down discard=Outdated; Fails 60s..900s mail_probe=180s"),
            ("primary in_doubt", "not_sent: Waits(60s) provider_down; Fails 60s..900s mail_probe=180s"),
            ("former_provider", "not_sent: Waits(60s) domain_not_verified; NoEvidence"),
            // The refusal of any other sender pauses nothing.
            ("former_sender", "not_sent: Waits(1s) sender_changed discard=Outdated; NoEvidence"),
            ("former_sender in_doubt", "refused: Waits(5s) domain_not_verified counted; NoEvidence"),
            ("custom_domain", "refused: Ends(Failed) domain_not_verified counted; MailRefused"),
            ("custom_domain primary other_free",
             "refused: Waits(1s) domain_not_verified discard=Outdated refusal=ForNow; NoEvidence"),
            ("custom_domain primary",
             "refused: Waits(5s) domain_not_verified discard=Outdated refusal=ForNow; NoEvidence"),
            ("family_sender primary other_free",
             "refused: Waits(1s) domain_not_verified discard=Outdated refusal=ForNow; NoEvidence"),
            ("family_sender fallback",
             "refused: Waits(5s) domain_not_verified discard=Outdated refusal=ForNow; NoEvidence"),
            ("family_sender fallback refused_before",
             "refused: Waits(30s) domain_not_verified discard=Outdated refusal=ForNow; NoEvidence"),
            ("custom_address last_attempt",
             "refused: Waits(30s) domain_not_verified discard=Outdated refusal=ForNow; NoEvidence"),
            ("custom_address primary other_free",
             "refused: Waits(1s) domain_not_verified discard=Outdated refusal=ForNow; NoEvidence"),
        ]),
        (ProviderResponse::Misconfigured { code: Code::TestingRecipient }, &[
            // A fault of the account gets the longer back-off only if there is no second provider.
            ("8_uncounted",
             "refused: Waits(900s) testing_recipient discard=Outdated refusal=ForNow; Unexplained 60s..60s mail_probe=180s"),
            ("8_uncounted fallback",
             "refused: Waits(300s) testing_recipient discard=Outdated refusal=ForNow; Unexplained 60s..60s mail_probe=180s"),
            ("",
             "refused: Waits(30s) testing_recipient discard=Outdated refusal=ForNow; Unexplained 60s..60s mail_probe=180s"),
            ("fallback other_paused",
             "refused: Waits(3s) testing_recipient discard=Outdated refusal=ForNow; Unexplained 60s..60s mail_probe=180s"),
        ]),
        (ProviderResponse::Unavailable { code: Code::Unreachable }, &[
            ("", "not_sent: Waits(2s) paused; Fails 2s..2s"),
            ("fallback", "not_sent: Waits(1s) provider_down discard=Outdated; Fails 2s..2s"),
        ]),
        (throttled(ThrottleKind::Rate, 9), &[
            // With a fallback, a rate limit under 10 s starts no pause.
            ("primary", "throttled: Waits(9s) provider_rate_limited refusal=RateLimit; SlowDown 9s..9s"),
            // Only this provider's rate limits lengthen the wait.
            ("primary 8_uncounted", "throttled: Waits(9s) provider_rate_limited refusal=RateLimit; SlowDown 9s..9s"),
            ("primary 8_rate_limits", "throttled: Waits(120s) provider_rate_limited refusal=RateLimit; SlowDown 9s..9s"),
            ("primary 8_rate_limits expiring",
             "throttled: Waits(20s) provider_rate_limited refusal=RateLimit; SlowDown 9s..9s"),
        ]),
        (throttled(ThrottleKind::Rate, 2), &[
            // An urgent mail waits as asked. From its fifth rate limit on, one second doubles up to half a tick.
            ("urgent 3_rate_limits", "throttled: Waits(2s) provider_rate_limited refusal=RateLimit; SlowDown 2s..2s"),
            ("urgent 8_rate_limits", "throttled: Waits(16s) provider_rate_limited refusal=RateLimit; SlowDown 2s..2s"),
            ("urgent 10_rate_limits", "throttled: Waits(30s) provider_rate_limited refusal=RateLimit; SlowDown 2s..2s"),
            // Other mails back off after three.
            ("", "throttled: Waits(2s) provider_rate_limited refusal=RateLimit; SlowDown 2s..2s"),
            ("8_uncounted", "throttled: Waits(2s) provider_rate_limited refusal=RateLimit; SlowDown 2s..2s"),
            ("3_rate_limits", "throttled: Waits(5s) provider_rate_limited refusal=RateLimit; SlowDown 2s..2s"),
        ]),
        (throttled(ThrottleKind::Rate, 3), &[("", "throttled: Waits(3s) paused; Fails 3s..3s mail_probe=123s")]),
        (throttled(ThrottleKind::Rate, 10), &[
            ("primary", "throttled: Waits(1s) provider_down discard=Outdated; Fails 10s..10s mail_probe=130s"),
        ]),
        (throttled(ThrottleKind::Rate, 7_200), &[
            ("", "throttled: Waits(7200s) paused; Fails 7200s..7200s mail_probe=7320s"),
            // With a fallback, probes delay no mail, so the pause is capped.
            ("primary", "throttled: Waits(1s) provider_down discard=Outdated; Fails 900s..900s mail_probe=1020s"),
        ]),
        (ProviderResponse::InProgress { wait: seconds(86_400) }, &[
            ("", "in_progress: Waits(3600s) provider_in_progress; NoEvidence"),
        ]),
        // `Ambiguous` leaves open whether the provider has accepted the mail.
        (ProviderResponse::Ambiguous { code: Code::UnclearDelivery, wait: None }, &[
            // One recipient may be the cause, so only a series of these starts a pause.
            ("no_idempotency", "ambiguous: Ends(Unknown) unclear_delivery counted; Unexplained 60s..60s mail_probe=1800s"),
        ]),
        (ProviderResponse::PayloadConflict, &[
            ("", "payload_conflict: Ends(Unknown) payload_conflict counted; MailRefused"),
        ]),
        (ProviderResponse::Ambiguous { code: Code::TimedOut, wait: None }, &[
            // The idempotency key makes a retry safe, so no pause starts.
            ("last_attempt", "ambiguous: Waits(5s) timed_out counted; StillFails 2s..2s"),
            ("urgent", "ambiguous: Waits(1s) timed_out counted; StillFails 2s..2s"),
            ("key_ending", "ambiguous: Waits(3s) timed_out counted; StillFails 2s..2s"),
            // Without a fallback, the failure of the first retry starts one, and no other.
            ("urgent in_doubt 1_counted", "ambiguous: Waits(2s) timed_out counted; Fails 2s..2s"),
            ("urgent in_doubt 2_counted", "ambiguous: Waits(4s) timed_out counted; StillFails 2s..2s"),
            ("1_counted", "ambiguous: Waits(10s) timed_out counted; StillFails 2s..2s"),
            ("in_doubt 8_counted", "ambiguous: Waits(20s) timed_out counted; StillFails 2s..2s"),
            ("in_doubt 8_counted old", "ambiguous: Waits(50s) timed_out counted; StillFails 2s..2s"),
            ("primary in_doubt 1_counted", "ambiguous: Waits(10s) timed_out counted; StillFails 2s..2s"),
            // A pause starts if further mails would become unknown, or lose their fallback.
            ("no_idempotency", "ambiguous: Ends(Unknown) timed_out counted; Fails 2s..2s mail_probe=1800s"),
            ("primary other_free", "ambiguous: Waits(5s) timed_out counted; Fails 2s..2s mail_probe=1800s"),
            ("primary in_doubt", "ambiguous: Waits(5s) timed_out counted; StillFails 2s..2s"),
            // A second copy goes out if the other provider is free, or if no safe retry is possible.
            ("primary at_least_once other_free",
             "ambiguous: Waits(1s) second_copy counted discard=FirstCopy; Fails 2s..2s mail_probe=1800s"),
            ("primary at_least_once other_paused",
             "ambiguous: Waits(5s) timed_out counted; Fails 2s..2s mail_probe=1800s"),
            ("primary at_least_once other_paused no_idempotency",
             "ambiguous: Waits(1s) second_copy counted discard=FirstCopy; Fails 2s..2s mail_probe=1800s"),
        ]),
    ];
    for (response, rows) in table {
        for (case, expected) in *rows {
            assert_eq!(check_and_describe(decide_in(case, response)), *expected, "{response:?}, {case}");
        }
    }
}

#[test]
fn a_daily_quota_splits_a_batch_without_a_pause_unless_that_is_in_doubt() {
    for (kind, is_a_batch, is_in_doubt, expected) in [
        (ThrottleKind::Day, true, false, Some(DiscardReason::Refused)),
        (ThrottleKind::Day, true, true, None),
        (ThrottleKind::Day, false, false, None),
        (ThrottleKind::Month, true, false, None),
    ] {
        let case = Case {
            history: History {
                is_in_doubt,
                is_a_batch,
                ..History::default()
            },
            ..Case::default()
        };
        let (decision, signal) = after_throttling(kind, PAUSE_MAX, &case, &config("").timing);
        assert_eq!(decision.discards_request, expected);
        assert_eq!(signal == Signal::NoEvidence, expected.is_some());
    }
}
