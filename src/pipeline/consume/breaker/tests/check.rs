//! Tests which pauses get a health check, and what follows from it. Resend is the provider, and SMTP any fallback.

use super::super::check::{Finding, is_checked_by_tick, judge};
use super::*;

// The values of `Pause::mail_probes_at`.
const CHECKS_SEE_IT: Option<i64> = None;
const MAIL_NOW: Option<i64> = Some(NOW.get());
const MAIL_LATER: Option<i64> = Some(NOW.get() + 1);
const LIFTED: Option<i64> = Some(0);

const RESEND: &str = "provider:resend";
const SMTP: &str = "provider:smtp";

/// An expired pause, during which this many mails have timed out.
fn outage(scope: &str, errors: i64, mail_probes_at: Option<i64>) -> Pause {
    Pause {
        reason: "timed_out".to_owned(),
        mail_failed_at: errors - 1,
        mail_probes_at,
        ..pause(scope, 0)
    }
}

#[test]
fn a_tick_checks_a_provider_unless_a_mail_is_about_to_test_it() {
    let providers = config("smtp").providers;
    for (scope, mail_probes_at, expected) in [
        (RESEND, CHECKS_SEE_IT, true),
        (RESEND, MAIL_LATER, true),
        (RESEND, MAIL_NOW, false),
        // No mail goes to the fallback.
        (SMTP, MAIL_NOW, true),
        (SMTP, LIFTED, false),
        ("provider:ses", CHECKS_SEE_IT, false),
    ] {
        let pause = outage(scope, 2, mail_probes_at);
        assert_eq!(
            is_checked_by_tick(&pause, &providers, false, NOW),
            expected,
            "{pause:?}"
        );
    }
}

#[test]
fn without_a_fallback_a_tick_checks_only_where_mails_would_be_risked() {
    let mut providers = config("").providers;
    for (provider, errors, mail_probes_at, do_mails_wait, expected) in [
        ("smtp", 2, MAIL_LATER, true, true),
        ("resend", 2, MAIL_LATER, true, false),
        ("smtp", 1, MAIL_LATER, true, false),
        ("smtp", 2, CHECKS_SEE_IT, true, false),
        ("smtp", 2, MAIL_NOW, true, false),
        ("smtp", 2, MAIL_LATER, false, false),
    ] {
        providers.usual = provider;
        let pause = outage("*", errors, mail_probes_at);
        assert_eq!(
            is_checked_by_tick(&pause, &providers, do_mails_wait, NOW),
            expected,
            "{provider} {pause:?}"
        );
    }
}

#[test]
fn a_check_ends_only_a_pause_whose_fault_it_can_see() {
    use Finding::{AllowsProbe, Ends, Nothing};
    let passes = Signal::MailRefused;
    let fails = |reason| Signal::Fails(PausePlan { reason, ..PLAN });
    let renews = |scope: &str, reason| {
        Finding::Renews(NewPause {
            scopes: vec![scope.to_owned()],
            reason,
            first: PLAN.initial_length,
            max: PLAN.max_length,
            mail: None,
            mail_probes_at: None,
        })
    };
    for (pause, signal, is_confirmed, expected) in [
        (outage(RESEND, 2, CHECKS_SEE_IT), passes, true, Ends),
        (outage(RESEND, 2, CHECKS_SEE_IT), passes, false, AllowsProbe),
        (outage(RESEND, 2, CHECKS_SEE_IT), Signal::NoEvidence, true, Nothing),
        (outage(RESEND, 1, MAIL_LATER), passes, true, AllowsProbe),
        (outage(RESEND, 2, MAIL_LATER), passes, true, Nothing),
        (outage(RESEND, 1, MAIL_NOW), passes, true, Nothing),
        (outage(SMTP, 2, MAIL_NOW), passes, true, Ends),
        (outage(SMTP, 2, MAIL_LATER), passes, true, Nothing),
        (
            outage(RESEND, 2, MAIL_LATER),
            fails("other"),
            true,
            renews(RESEND, "other"),
        ),
        // Without a fallback, an error that may be the check's own is no failure.
        (
            outage("*", 2, MAIL_LATER),
            fails("timed_out"),
            true,
            renews("*", "timed_out"),
        ),
        (
            outage("*", 1, MAIL_LATER),
            fails("server_error"),
            true,
            renews("*", "server_error"),
        ),
        (outage("*", 1, MAIL_LATER), fails("disconnected"), true, AllowsProbe),
        (
            outage("*", 1, MAIL_LATER),
            fails("status_unexpected"),
            true,
            AllowsProbe,
        ),
        (
            outage("*", 1, CHECKS_SEE_IT),
            fails("disconnected"),
            true,
            renews("*", "disconnected"),
        ),
        (
            Pause {
                reason: "disconnected".to_owned(),
                ..outage("*", 1, MAIL_LATER)
            },
            fails("disconnected"),
            true,
            renews("*", "disconnected"),
        ),
        (outage("*", 2, CHECKS_SEE_IT), fails("other"), true, AllowsProbe),
        (outage("*", 2, MAIL_LATER), fails("other"), true, Nothing),
    ] {
        let providers = config(if pause.scope == "*" { "" } else { "smtp" }).providers;
        assert_eq!(
            judge(signal, is_confirmed, &pause, &providers, NOW),
            expected,
            "{pause:?} {signal:?}"
        );
    }
}
