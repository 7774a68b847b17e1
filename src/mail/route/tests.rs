//! Table tests for choosing the provider of a mail whose primary provider is Resend and whose fallback is SMTP.
//!
//! Each case is a list of `subject:fact` words, which `routed` applies in order. For example, `resend:paused
//! smtp:refused` means that Resend is paused and SMTP has refused this mail once. The expected value is a provider, or
//! the cause and length of a wait. A *probe* is the one mail that tests an expired pause.

use super::*;
use crate::mail::attempt::Refusal;
use crate::mail::next_step::tests::{self as facts, conditions, mail};

const NOW: Millis = Millis::new(facts::NOW);

/// Routes the case that `words` describe. Returns the provider or the wait, and the seconds until the fallback is
/// available.
fn routed(words: &str) -> (String, Option<u64>) {
    let pause = |scope: &str, ends_in| facts::pause(scope, NOW.get() + ends_in);
    let (mut mail, mut pauses) = (mail(), Vec::new());
    mail.claim_count = 1;
    for (provider, fact) in words.split_whitespace().filter_map(|word| word.split_once(':')) {
        let ran_out = pause(&pause_scope(provider), 0);
        match fact {
            "paused" => pauses.push(pause(&ran_out.scope, if provider == "smtp" { 7_000 } else { 9_000 })),
            "ran_out" => pauses.push(ran_out),
            "probing" => pauses.push(Pause {
                probing: true,
                ..pause(&ran_out.scope, 9_000)
            }),
            // Health checks cannot detect the fault, so a real mail has to probe.
            "needs_mail" => pauses.push(Pause {
                mail_probes_at: Some(NOW.get()),
                ..ran_out
            }),
            "needs_mail_soon" => pauses.push(Pause {
                mail_probes_at: Some(NOW.get() + 4_000),
                ..ran_out
            }),
            "family_ran_out" => pauses.push(pause("news", 0)),
            "refused" => mail.refusals = mail.refusals_with(Refusal::ForNow, provider, NOW),
            "never" => mail.refusals = mail.refusals_with(Refusal::ForGood, provider, NOW),
            "slow" => mail.refusals = mail.refusals_with(Refusal::RateLimit, provider, NOW),
            "first_copy" => mail.first_copy_provider = Some(provider.to_owned()),
            // The last pause was for a timeout, after which nobody can tell whether a mail was sent.
            "unclear" => "timed_out".clone_into(&mut pauses.last_mut().unwrap().reason),
            "partial" => "refusal_unexplained".clone_into(&mut pauses.last_mut().unwrap().reason),
            // Only health checks have tested the last pause for 45 minutes.
            "for_long" => pauses.last_mut().unwrap().mail_failed_at = NOW.get() - 45 * 60_000,
            "in_doubt" => mail = facts::maybe_accepted(mail),
            "renewed" => pauses.last_mut().unwrap().until += 7_000,
            "lifted" => pauses.last_mut().unwrap().mail_probes_at = Some(0),
            "deferred" => mail.refusals = mail.refusals_with(Refusal::Deferral, provider, NOW),
            // The mail was refused without a reason, so its address may be bad.
            "junk" => mail.last_error = Some("refusal_unexplained".to_owned()),
            "urgent" => "code".clone_into(&mut mail.family),
            "bulk" => mail.bulk = true,
            "waited_long" => mail.claim_count = 5,
            "waited_very_long" => mail.claim_count = 121,
            "waited" => mail.claim_count = 2,
            _ => panic!("{fact}"),
        }
    }
    let mut conditions = Conditions { pauses, ..conditions() };
    let mut providers = conditions.program.providers.clone();
    (providers.accounts[1].provider, providers.fallback) = ("smtp", Some("smtp"));
    conditions.program.providers = &providers;
    // The word `behind` means that another mail has already been chosen as the probe.
    let probes = Vec::from_iter(
        ["news", "provider:resend"]
            .into_iter()
            .filter(|_| words.contains("behind"))
            .map(str::to_owned),
    );
    let route = Route {
        mail: &mail,
        conditions: &conditions,
        probes: &probes,
        now: NOW,
    };
    let chosen = if probes.is_empty() {
        super::route(&mail, &conditions, NOW)
    } else {
        route.choose(true)
    };
    let chosen = match chosen {
        Ok(provider) => provider.to_owned(),
        Err(Waiting { wait, until, .. }) => format!("{} {:?}", wait.entry().cause, until.unwrap().since(NOW)),
    };
    let other = route.other_provider_in("resend");
    (chosen, other.map(|time| time.as_secs()))
}

#[test]
fn a_mail_takes_the_provider_that_is_not_paused_and_whose_turn_it_is() {
    for (words, expected) in [
        ("", "resend"),
        ("resend:paused", "smtp"),
        ("resend:refused", "smtp"),
        ("resend:first_copy", "smtp"),
        ("resend:slow resend:slow", "resend"),
        ("resend:slow resend:slow resend:slow", "smtp"),
        ("resend:refused smtp:refused", "resend"),
        ("resend:refused resend:refused resend:refused smtp:refused", "resend"),
        ("resend:refused smtp:refused resend:slow", "smtp"),
        (
            "resend:refused resend:slow resend:slow resend:slow smtp:refused",
            "resend",
        ),
        ("resend:refused smtp:paused", "resend"),
        ("resend:paused smtp:refused", "smtp"),
        ("resend:paused smtp:never", "provider_down 9s"),
        ("resend:never smtp:paused", "resend"),
        ("resend:paused smtp:paused", "provider_down 7s"),
        ("resend:probing smtp:paused", "provider_down 2s"),
    ] {
        assert_eq!(routed(words).0, expected, "{words}");
    }
}

#[test]
fn a_mail_probes_only_if_there_is_no_safer_option() {
    for (words, expected) in [
        ("resend:ran_out", "smtp"),
        ("resend:needs_mail_soon", "smtp"),
        ("resend:needs_mail", "resend"),
        ("resend:ran_out resend:for_long", "resend"),
        ("resend:paused smtp:ran_out smtp:unclear smtp:for_long", "smtp"),
        ("resend:needs_mail mail:waited", "smtp"),
        ("resend:paused mail:in_doubt", "provider_down 9s"),
        ("resend:ran_out smtp:needs_mail smtp:renewed", "resend"),
        ("resend:needs_mail behind", "smtp"),
        ("resend:ran_out smtp:refused", "resend"),
        ("resend:ran_out smtp:ran_out", "resend"),
        ("resend:ran_out smtp:needs_mail_soon", "smtp"),
        ("resend:needs_mail_soon smtp:needs_mail", "smtp"),
        ("resend:ran_out smtp:paused behind", "provider_down 2s"),
        ("resend:ran_out resend:unclear smtp:refused mail:waited_long", "smtp"),
        (
            "resend:ran_out resend:unclear smtp:ran_out smtp:unclear",
            "provider_down 15s",
        ),
        ("resend:ran_out resend:unclear smtp:never", "resend"),
        ("resend:needs_mail_soon resend:unclear smtp:paused", "provider_down 7s"),
        (
            "resend:needs_mail_soon resend:unclear smtp:paused mail:waited_long",
            "resend",
        ),
        (
            "resend:needs_mail resend:unclear smtp:paused mail:family_ran_out",
            "resend",
        ),
        (
            "resend:ran_out resend:unclear smtp:refused mail:waited_very_long",
            "smtp",
        ),
        ("mail:family_ran_out", "resend"),
        ("mail:family_ran_out behind", "paused 2s"),
        ("resend:needs_mail_soon smtp:never resend:refused", "resend"),
        (
            "mail:family_ran_out resend:refused smtp:never mail:junk",
            "provider_refuses 60s",
        ),
    ] {
        assert_eq!(routed(words).0, expected, "{words}");
    }
}

#[test]
#[rustfmt::skip]
fn a_partial_pause_holds_only_bulk_mail_and_retries_that_are_not_urgent() {
    let often = format!("resend:ran_out resend:partial smtp:never{}", " resend:refused".repeat(9));
    for (words, expected) in [
        ("resend:paused resend:partial", "smtp"),
        ("resend:paused resend:partial smtp:refused", "resend"),
        ("resend:paused resend:partial smtp:paused smtp:partial", "resend"),
        ("resend:paused resend:partial smtp:needs_mail_soon", "resend"),
        ("resend:paused resend:partial smtp:never resend:deferred", "resend"),
        ("resend:paused resend:partial smtp:never resend:refused mail:urgent", "resend"),
        ("resend:paused resend:partial smtp:never resend:refused", "provider_refuses 9s"),
        ("resend:paused resend:partial smtp:never mail:bulk", "provider_refuses 9s"),
        ("resend:ran_out resend:partial smtp:never mail:bulk", "resend"),
        ("resend:ran_out resend:partial smtp:never mail:bulk behind", "provider_refuses 2s"),
        ("resend:ran_out resend:partial smtp:never resend:refused", "provider_refuses 60s"),
        ("resend:ran_out resend:partial resend:lifted smtp:never resend:refused", "resend"),
        ("resend:paused resend:partial smtp:ran_out smtp:lifted", "resend"),
        (&often, "provider_refuses 120s"),
    ] {
        assert_eq!(routed(words).0, expected, "{words}");
    }
}

#[test]
fn the_other_provider_counts_until_it_has_refused_the_mail() {
    let times = [
        "",
        "smtp:ran_out",
        "smtp:ran_out smtp:unclear",
        "smtp:paused",
        "smtp:refused",
    ]
    .map(|words| routed(words).1);
    assert_eq!(times, [Some(0), Some(0), Some(15), Some(7), None]);
}
