//! Table tests for choosing the provider of a mail whose primary provider is Resend and whose fallback is SMTP.
//!
//! A *pause* blocks a provider after failures. Once it has expired, a *probe* tests the provider: preferably a health
//! check, or else one real mail, which risks an unknown outcome.
//!
//! Each case is a list of `subject:condition` words, which `route_case` explains and applies in order. For example,
//! `resend:paused smtp:refused` means that Resend is paused and SMTP has refused this mail once. The expected value is
//! a provider, or the reason and length of a wait. The lengths come from:
//!
//! - 9 s and 7 s: the rest of Resend's and of SMTP's pause.
//! - 2 s and 15 s: the intervals of polling for the result of a probe and of a health check.
//! - 60 s and 120 s: the time for which a mail that was refused once, or more often, lets others probe first.

use super::*;
use crate::mail::attempt::Refusal;
use crate::mail::next_step::tests::{self as facts, conditions, mail};

const NOW: Millis = Millis::new(facts::NOW);

/// Routes the case that `words` describe. Returns the provider or the wait, and the seconds until the fallback is
/// available.
fn route_case(words: &str) -> (String, Option<u64>) {
    let pause = |scope: &str, ends_in| facts::pause(scope, NOW.get() + ends_in);
    let (mut mail, mut pauses) = (mail(), Vec::new());
    // The number of times that a queue consumer has picked the mail up.
    mail.claim_count = 1;
    for (provider, condition) in words.split_whitespace().filter_map(|word| word.split_once(':')) {
        let expired_pause = pause(&pause_scope(provider), 0);
        // Below, "the last pause" is the one that the preceding words added most recently.
        match condition {
            "paused" => pauses.push(pause(
                &expired_pause.scope,
                if provider == "smtp" { 7_000 } else { 9_000 },
            )),
            "expired" => pauses.push(expired_pause),
            "probing" => pauses.push(Pause {
                probing: true,
                ..pause(&expired_pause.scope, 9_000)
            }),
            // Health checks cannot detect the fault, so a real mail has to probe.
            "needs_mail" => pauses.push(Pause {
                mail_probes_at: Some(NOW.get()),
                ..expired_pause
            }),
            "needs_mail_soon" => pauses.push(Pause {
                mail_probes_at: Some(NOW.get() + 4_000),
                ..expired_pause
            }),
            // The pause of this kind of mail, `news`, has expired.
            "pause_expired" => pauses.push(pause("news", 0)),
            "refused" => mail.refusals = mail.refusals_with(Refusal::ForNow, provider, NOW),
            "refused_for_good" => mail.refusals = mail.refusals_with(Refusal::ForGood, provider, NOW),
            "rate_limited" => mail.refusals = mail.refusals_with(Refusal::RateLimit, provider, NOW),
            // The provider may have accepted an earlier copy of the mail.
            "first_copy" => mail.first_copy_provider = Some(provider.to_owned()),
            // The last pause was for a timeout, after which nobody can tell whether a mail was sent.
            "timed_out" => "timed_out".clone_into(&mut pauses.last_mut().unwrap().reason),
            // The last pause followed refusals that bad addresses could explain, so it blocks only some mails.
            "partial" => "refusal_unexplained".clone_into(&mut pauses.last_mut().unwrap().reason),
            // Only health checks have tested the last pause for 45 minutes.
            "down_for_long" => pauses.last_mut().unwrap().mail_failed_at = NOW.get() - 45 * 60_000,
            "maybe_accepted" => mail = facts::maybe_accepted(mail),
            // The last pause is extended by 7 s.
            "renewed" => pauses.last_mut().unwrap().until += 7_000,
            // An operator has lifted the last pause.
            "lifted" => pauses.last_mut().unwrap().mail_probes_at = Some(0),
            // The provider asked to retry this recipient later, as in greylisting.
            "deferred" => mail.refusals = mail.refusals_with(Refusal::Deferral, provider, NOW),
            // The mail was refused without a reason, so its address may be bad.
            "suspect_address" => mail.last_error = Some("refusal_unexplained".to_owned()),
            // In the fixtures, `code` is the urgent kind of mail.
            "urgent" => "code".clone_into(&mut mail.family),
            "bulk" => mail.bulk = true,
            "waited_long" => mail.claim_count = 5,
            "waited_very_long" => mail.claim_count = 121,
            "waited" => mail.claim_count = 2,
            _ => panic!("{condition}"),
        }
    }
    let mut conditions = Conditions { pauses, ..conditions() };
    let mut providers = conditions.settings.providers.clone();
    // Turn the fixture's second provider into the SMTP fallback.
    (providers.accounts[1].provider, providers.fallback) = ("smtp", Some("smtp"));
    conditions.settings.providers = &providers;
    // The word `probe_taken` means that another mail has already been chosen as the probe.
    let probes = Vec::from_iter(
        ["news", "provider:resend"]
            .into_iter()
            .filter(|_| words.contains("probe_taken"))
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
        // `true` allows the mail to switch providers.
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
        // Three rate-limit responses count as one refusal.
        ("resend:rate_limited resend:rate_limited", "resend"),
        ("resend:rate_limited resend:rate_limited resend:rate_limited", "smtp"),
        // If both have refused, the one that did so less recently is next.
        ("resend:refused smtp:refused", "resend"),
        ("resend:refused resend:refused resend:refused smtp:refused", "resend"),
        ("resend:refused smtp:refused resend:rate_limited", "smtp"),
        (
            "resend:refused resend:rate_limited resend:rate_limited resend:rate_limited smtp:refused",
            "resend",
        ),
        ("resend:refused smtp:paused", "resend"),
        ("resend:paused smtp:refused", "smtp"),
        // A permanent refusal rules out the fallback, but not the primary provider.
        ("resend:paused smtp:refused_for_good", "provider_down 9s"),
        ("resend:refused_for_good smtp:paused", "resend"),
        ("resend:paused smtp:paused", "provider_down 7s"),
        ("resend:probing smtp:paused", "provider_down 2s"),
    ] {
        assert_eq!(route_case(words).0, expected, "{words}");
    }
}

#[test]
fn a_mail_probes_only_if_there_is_no_safer_option() {
    for (words, expected) in [
        // While SMTP works, only a new mail probes Resend, and only when a real mail is needed.
        ("resend:expired", "smtp"),
        ("resend:needs_mail_soon", "smtp"),
        ("resend:needs_mail", "resend"),
        ("resend:expired resend:down_for_long", "resend"),
        ("resend:paused smtp:expired smtp:timed_out smtp:down_for_long", "smtp"),
        ("resend:needs_mail mail:waited", "smtp"),
        ("resend:paused mail:maybe_accepted", "provider_down 9s"),
        ("resend:expired smtp:needs_mail smtp:renewed", "resend"),
        ("resend:needs_mail probe_taken", "smtp"),
        // SMTP is not healthy either, so the mail takes the less risky provider.
        ("resend:expired smtp:refused", "resend"),
        ("resend:expired smtp:expired", "resend"),
        ("resend:expired smtp:needs_mail_soon", "smtp"),
        ("resend:needs_mail_soon smtp:needs_mail", "smtp"),
        ("resend:expired smtp:paused probe_taken", "provider_down 2s"),
        // After a timeout, a mail that has another provider leaves the probing to health checks.
        ("resend:expired resend:timed_out smtp:refused mail:waited_long", "smtp"),
        (
            "resend:expired resend:timed_out smtp:expired smtp:timed_out",
            "provider_down 15s",
        ),
        ("resend:expired resend:timed_out smtp:refused_for_good", "resend"),
        // If health checks cannot detect the fault, it avoids probing only for its first three pick-ups.
        (
            "resend:needs_mail_soon resend:timed_out smtp:paused",
            "provider_down 7s",
        ),
        (
            "resend:needs_mail_soon resend:timed_out smtp:paused mail:waited_long",
            "resend",
        ),
        (
            "resend:needs_mail resend:timed_out smtp:paused mail:pause_expired",
            "resend",
        ),
        (
            "resend:expired resend:timed_out smtp:refused mail:waited_very_long",
            "smtp",
        ),
        ("mail:pause_expired", "resend"),
        ("mail:pause_expired probe_taken", "paused 2s"),
        ("resend:needs_mail_soon smtp:refused_for_good resend:refused", "resend"),
        (
            "mail:pause_expired resend:refused smtp:refused_for_good mail:suspect_address",
            "provider_refuses 60s",
        ),
    ] {
        assert_eq!(route_case(words).0, expected, "{words}");
    }
}

#[test]
#[rustfmt::skip]
fn a_partial_pause_holds_only_bulk_mail_and_retries_that_are_not_urgent() {
    let refused_nine_times = format!("resend:expired resend:partial smtp:refused_for_good{}", " resend:refused".repeat(9));
    for (words, expected) in [
        ("resend:paused resend:partial", "smtp"),
        ("resend:paused resend:partial smtp:refused", "resend"),
        ("resend:paused resend:partial smtp:paused smtp:partial", "resend"),
        ("resend:paused resend:partial smtp:needs_mail_soon", "resend"),
        ("resend:paused resend:partial smtp:refused_for_good resend:deferred", "resend"),
        ("resend:paused resend:partial smtp:refused_for_good resend:refused mail:urgent", "resend"),
        ("resend:paused resend:partial smtp:refused_for_good resend:refused", "provider_refuses 9s"),
        ("resend:paused resend:partial smtp:refused_for_good mail:bulk", "provider_refuses 9s"),
        ("resend:expired resend:partial smtp:refused_for_good mail:bulk", "resend"),
        ("resend:expired resend:partial smtp:refused_for_good mail:bulk probe_taken", "provider_refuses 2s"),
        ("resend:expired resend:partial smtp:refused_for_good resend:refused", "provider_refuses 60s"),
        ("resend:expired resend:partial resend:lifted smtp:refused_for_good resend:refused", "resend"),
        ("resend:paused resend:partial smtp:expired smtp:lifted", "resend"),
        (&refused_nine_times, "provider_refuses 120s"),
    ] {
        assert_eq!(route_case(words).0, expected, "{words}");
    }
}

#[test]
fn the_other_provider_counts_until_it_has_refused_the_mail() {
    let times = [
        "",
        "smtp:expired",
        "smtp:expired smtp:timed_out",
        "smtp:paused",
        "smtp:refused",
    ]
    .map(|words| route_case(words).1);
    // The seconds until the mail could switch to SMTP.
    assert_eq!(times, [Some(0), Some(0), Some(15), Some(7), None]);
}
