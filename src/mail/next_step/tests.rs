//! Tests the decision to send, delay or stop a mail: example cases for each result, and a property test of the safety
//! rules. The tests of `route` and `explain` share the fixtures.
//!
//! A mail's provider request is frozen before the first attempt. `Payload::Frozen` repeats that request, which the
//! provider deduplicates, and `Payload::New` builds another. A pause or suppression for `*` covers all families.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::LazyLock;

use proptest::option;
use proptest::prelude::*;

use super::super::family::families;
use super::super::family::{Family, Mode};
use super::*;
use crate::mail::facts::{Pause, SendSettings, Suppression};
use crate::mail::family::FamilyVersion;
use crate::mail::providers::Account;
use crate::mail::providers::Providers;
use crate::mail::time::window::ProviderWindow;

pub(crate) const NOW: i64 = 1_000_000;
/// A time equal to now counts as passed.
const PAST: Option<i64> = Some(NOW);
const SOON: Option<i64> = Some(NOW + 5);
/// How long the provider remembers an idempotency key.
const WINDOW: Duration = Duration::from_millis(1_000);

/// The configured families: `news` is live (being sent), `code` is live and urgent, and `held` is on hold. The tests
/// use `gone` for a family that is not configured.
static FAMILIES: LazyLock<[FamilyVersion; 3]> = LazyLock::new(|| {
    [("news", Mode::Live), ("code", Mode::Live), ("held", Mode::Hold)].map(|(name, mode)| FamilyVersion {
        family: Family {
            name,
            mode,
            urgent: name == "code",
            template: Some("letter"),
            // The remaining fields do not matter, so take them from any built-in family.
            ..families()[0]
        },
        version: Some("1"),
    })
});

/// One provider that recognises repeated requests, and one that does not; the first sends everything.
static PROVIDERS: LazyLock<Providers> = LazyLock::new(|| {
    let account = |provider, length| Account {
        provider,
        is_configured: true,
        key_lifetime: ProviderWindow {
            length,
            margin: Duration::ZERO,
        },
        takes_batches: false,
        reports_delivery: true,
        uses_smtp: false,
        calls_per_second: None,
    };
    Providers {
        accounts: vec![account("resend", WINDOW), account("keyless", Duration::ZERO)],
        usual: "resend",
        of_families: BTreeMap::new(),
        fallback: None,
    }
});

/// Nothing is paused, and nobody suppressed.
pub(crate) fn conditions() -> Conditions<'static> {
    Conditions {
        pauses: Vec::new(),
        suppressions: Vec::new(),
        settings: SendSettings {
            families: &*FAMILIES,
            providers: &PROVIDERS,
            provider_scope: "main",
            credentials_hash: "",
            isolated_crashes_max: 3,
            pause: Duration::from_secs(60),
        },
        is_dequeued: false,
    }
}

pub(crate) fn pause(scope: &str, until: i64) -> Pause {
    Pause {
        scope: scope.to_owned(),
        reason: "manual".to_owned(),
        until,
        created_at: 0,
        mail_failed_at: 0,
        probing: false,
        mail_probes_at: None,
    }
}

pub(crate) fn suppression(recipient: &str, family: &str) -> Suppression {
    Suppression {
        recipient_hash: recipient.to_owned(),
        family: family.to_owned(),
        until: None,
        lifted_at: None,
        spares_from: None,
        is_unsubscription: false,
        complained_about: None,
    }
}

/// A mail of the family `news` that was just recorded.
pub(crate) fn mail() -> Mail {
    Mail {
        id: "nws_1".to_owned(),
        seq: 1,
        family: "news".to_owned(),
        template: Some("letter".to_owned()),
        recipient_hash: "ada".to_owned(),
        domain_hash: None,
        idempotency_key: "a key".to_owned(),
        status: Status::Pending,
        cause: "recorded".to_owned(),
        ..Mail::default()
    }
}

/// Gives the mail a frozen provider request for the configured account.
pub(crate) fn frozen(mail: Mail) -> Mail {
    Mail {
        request_id: Some("a key".to_owned()),
        request_position: Some(0),
        request_sha256: Some("5ea1".to_owned()),
        provider: Some("resend".to_owned()),
        provider_scope: Some("main".to_owned()),
        ..mail
    }
}

/// Gives the mail a recent attempt that the provider may have accepted.
pub(crate) fn maybe_accepted(mail: Mail) -> Mail {
    Mail {
        ambiguous_attempts: 1,
        // The lifetime of the provider's idempotency key (`WINDOW`) is counted from this time.
        key_first_seen_at: PAST,
        ..frozen(mail)
    }
}

fn of_family(family: &str, mail: Mail) -> Mail {
    Mail {
        family: family.to_owned(),
        ..mail
    }
}

fn for_another_account(mail: Mail) -> Mail {
    Mail {
        provider_scope: Some("other".to_owned()),
        ..mail
    }
}

fn awaiting_retry(cause: &str, next_attempt_at: Option<i64>) -> Mail {
    Mail {
        status: Status::Retry,
        cause: cause.to_owned(),
        next_attempt_at,
        ..mail()
    }
}

/// A mail that a consumer has claimed until this time.
fn claimed(claim_expires_at: Option<i64>) -> Mail {
    Mail {
        status: Status::Processing,
        claim_expires_at,
        ..mail()
    }
}

/// Checks cases of a description, a mail and its expected next step.
fn check(conditions: &Conditions<'_>, cases: Vec<(&str, Mail, NextStep<'_>)>) {
    for (what, mail, wanted) in cases {
        assert_eq!(next_step(&mail, conditions, Millis::new(NOW)), wanted, "{what}");
    }
}

#[test]
#[rustfmt::skip]
fn a_mail_that_is_due_is_sent() {
    use NextStep::Send;
    check(
        &conditions(),
        vec![
            ("a new one", mail(), Send(Payload::New)),
            ("a frozen one", frozen(mail()), Send(Payload::Frozen)),
            ("a retry that is due", frozen(awaiting_retry("timed_out", PAST)), Send(Payload::Frozen)),
            ("its Worker crashed", claimed(PAST), Send(Payload::New)),
            ("frozen for another account", for_another_account(frozen(mail())), Send(Payload::New)),
            ("repeated, of an unknown family", of_family("gone", maybe_accepted(mail())), Send(Payload::Frozen)),
        ],
    );
}

#[test]
#[rustfmt::skip]
fn a_mail_waits_until_it_is_due_and_unblocked() {
    use NextStep::NotDue;
    let held = |wait| NextStep::Wait(Waiting::open_ended(wait));
    let soon = SOON.map(Millis::new);
    let opens_soon = Mail {
        not_before: SOON,
        ..mail()
    };
    let accepted_elsewhere = for_another_account(maybe_accepted(mail()));
    let bulk = Mail { bulk: true, ..mail() };
    check(
        &conditions(),
        vec![
            ("a worker has it", claimed(SOON), NotDue(Why::BeingSent, soon)),
            ("its window opens soon", opens_soon, NotDue(Why::TooEarly, soon)),
            ("its retry is soon", awaiting_retry("timed_out", SOON), NotDue(Why::WaitsForTry, soon)),
            ("it is night", awaiting_retry("outside_hours", SOON), NotDue(Why::WaitsForTry, soon)),
            ("its family is on hold", of_family("held", mail()), held(Wait::OnHold)),
            ("unknown family", of_family("gone", frozen(mail())), held(Wait::OnHold)),
            ("another account may have it", accepted_elsewhere, held(Wait::OtherAccount)),
            ("bulk email", bulk.clone(), NotDue(Why::WaitsForRateLimit, None)),
        ],
    );
    // A bulk mail that arrives from the queue has already had its turn under the rate limit.
    let admitted = Conditions {
        is_dequeued: true,
        ..conditions()
    };
    check(&admitted, vec![("admitted", bulk, NextStep::Send(Payload::New))]);
}

#[test]
fn a_mail_waits_for_the_longest_pause_that_covers_it() {
    let paused = Conditions {
        pauses: vec![pause("*", NOW + 5), pause("news", NOW + 9), pause("held", NOW + 99)],
        ..conditions()
    };
    let wanted = NextStep::Wait(Waiting::for_pause(
        Wait::Paused,
        &paused.pauses[1],
        Millis::new(NOW + 9),
    ));
    check(&paused, vec![("paused", mail(), wanted)]);
    let over = Conditions {
        pauses: vec![pause("*", NOW)],
        ..conditions()
    };
    check(&over, vec![("the pause is over", mail(), NextStep::Send(Payload::New))]);
}

#[test]
#[rustfmt::skip]
fn each_reason_to_stop_a_mail_gives_its_final_state() {
    let lifted = Suppression {
        lifted_at: PAST,
        ..suppression("bob", "*")
    };
    let conditions = Conditions {
        suppressions: vec![suppression("eve", "*"), suppression("kim", "held"), lifted],
        ..conditions()
    };
    let to = |recipient: &str, mail: Mail| Mail {
        recipient_hash: recipient.to_owned(),
        ..mail
    };
    let stopped = |state, cause| NextStep::Stop(state, cause);
    // An operator's resend is needless once the original ("first") mail proves to have been sent.
    let repeats_a_sent_one = Mail {
        earlier_was_sent: true,
        ..mail()
    };
    let canceled = Mail {
        called_off_at: PAST,
        ..mail()
    };
    let too_late = Mail {
        not_after: PAST,
        ..awaiting_retry("timed_out", SOON)
    };
    let crashing = Mail {
        // The mail has crashed a Worker as often as `conditions()` allows.
        isolated_crashes: 3,
        ..claimed(PAST)
    };
    let key_expired = Mail {
        // The attempt was a whole `WINDOW` ago.
        key_first_seen_at: Some(NOW - 1_000),
        ..maybe_accepted(mail())
    };
    let maybe_sent_to_eve = to("eve", maybe_accepted(mail()));
    let sent = NextStep::Send(Payload::New);
    // `OutboxIdUnclaimed` means that the mail's family is not configured. `Status::Unknown` means that the mail was
    // stopped although the provider may have accepted it.
    check(
        &conditions,
        vec![
            ("first sent", repeats_a_sent_one, stopped(Status::Canceled, Cause::FirstWasSent)),
            ("canceled", canceled, stopped(Status::Canceled, Cause::CanceledByProducer)),
            ("suppressed", to("eve", mail()), stopped(Status::Suppressed, Cause::RecipientSuppressed)),
            ("suppressed for another family", to("kim", mail()), sent),
            ("a lifted suppression", to("bob", mail()), sent),
            ("too late", too_late, stopped(Status::Expired, Cause::WindowMissed)),
            ("crashes Workers", crashing, stopped(Status::DeadLetter, Cause::ClaimsExhausted)),
            ("unknown", of_family("gone", mail()), stopped(Status::DeadLetter, Cause::OutboxIdUnclaimed)),
            ("key forgotten", key_expired, stopped(Status::Unknown, Cause::ProviderWindowClosed)),
            ("suppressed too late", maybe_sent_to_eve, stopped(Status::Unknown, Cause::RecipientSuppressed)),
        ],
    );
}

fn time() -> impl Strategy<Value = Option<i64>> {
    option::of(NOW - 2_000..NOW + 2_000)
}

prop_compose! {
    /// An arbitrary mail, including combinations that the database would refuse.
    fn any_mail()(
        family in prop::sample::select(vec!["news", "held", "gone"]),
        status in prop::sample::select(Status::ALL.to_vec()),
        [claim_expires_at, next_attempt_at, not_before, not_after] in [time(), time(), time(), time()],
        [called_off_at, key_first_seen_at] in [time(), time()],
        [bulk, earlier_was_sent] in any::<[bool; 2]>(),
        [isolated_crashes, ambiguous_attempts] in [0u32..4, 0u32..2],
        is_frozen in any::<bool>(),
        scope in prop::sample::select(vec!["main", "other"]),
    ) -> Mail {
        let mail = of_family(family, mail());
        Mail {
            status, claim_expires_at, next_attempt_at, not_before, not_after, called_off_at, key_first_seen_at, bulk,
            earlier_was_sent, isolated_crashes, ambiguous_attempts,
            provider_scope: Some(scope.to_owned()),
            ..if is_frozen || ambiguous_attempts > 0 { frozen(mail) } else { mail }
        }
    }
}

prop_compose! {
    fn any_conditions()(
        pause_until in time(),
        scope in prop::sample::select(vec!["*", "news", "held"]),
        suppressed in prop::sample::select(vec!["ada", "eve"]),
        is_dequeued in any::<bool>(),
    ) -> Conditions<'static> {
        Conditions {
            pauses: pause_until.map(|until| pause(scope, until)).into_iter().collect(),
            suppressions: vec![suppression(suppressed, "*")],
            is_dequeued,
            ..conditions()
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(4_000))]

    #[test]
    fn no_mail_is_lost_duplicated_or_falsely_reported_as_failed(
        mail in any_mail(),
        conditions in any_conditions(),
    ) {
        let now = Millis::new(NOW);
        let is_open = mail.status.phase() == Phase::Open;
        let step = next_step(&mail, &conditions, now);
        prop_assert_eq!(step == NextStep::Nothing, !is_open, "exactly the unfinished mails have a next step");
        match step {
            NextStep::Stop(state, _) if mail.may_have_been_accepted() => prop_assert_eq!(state, Status::Unknown),
            NextStep::Stop(state, _) => prop_assert!(state.reached_nobody() || state == Status::DeadLetter),
            NextStep::NotDue(_, until) | NextStep::Wait(Waiting { until, .. }) => {
                prop_assert!(until.is_none_or(|until| until > now), "a wait ends later");
            }
            NextStep::Send(request) => {
                prop_assert!(mail.not_before <= Some(NOW) && mail.not_after.is_none_or(|end| end > NOW));
                prop_assert!(conditions.suppression_of(&mail, now).is_none());
                let is_another = |scope: &str| scope != "*" && scope != mail.family;
                prop_assert!(conditions.pauses.iter().all(|pause| pause.until <= NOW || is_another(&pause.scope)));
                prop_assert!(mail.family != "held");
                if mail.may_have_been_accepted() {
                    prop_assert_eq!(request, Payload::Frozen, "only the same request avoids a duplicate");
                    prop_assert_eq!(mail.provider_scope.as_deref(), Some("main"), "and only the same account");
                }
            }
            NextStep::Nothing => {}
        }
    }
}
