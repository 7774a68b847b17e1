//! Planted bugs in claims, and in the checks that a consumer makes before it sends a claimed mail.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `sql` lists (old, new) replacements in
//! the Worker's SQL. `breaks` is the invariant that the bug must violate.

use core::time::Duration;
use std::sync::OnceLock;

use sealpost::config::policy::Policy;
use sealpost::mail::family::Mode;

use super::{BASE, Planted};
use crate::invariant::Invariant;

pub const ALL: [&Planted; 14] = [
    &LIVE_CLAIM_IGNORED,
    &ENDED_CLAIM_KEPT,
    &CRASHES_UNCOUNTED,
    &SUSPECTS_AMONG_OTHERS,
    &SETTLED_WITHOUT_TOKEN,
    &CLOSED_BY_ROW,
    &RETURNED_FROM_A_CLAIM,
    &SAME_RANDOMNESS,
    &LEASE_UNCHECKED,
    &TOO_EARLY,
    &TOO_LATE,
    &OTHER_ACCOUNT,
    &NOT_LIVE,
    &SUPPRESSED_AT_INTAKE_ONLY,
];

/// Removes the guard that treats a mail that is still `processing` as a possible cause of a crash ("poison"),
/// and keeps it out of ordinary claims.
const NO_CRASH_SUSPECT_GUARD: (&str, &str) = (
    "o.suspect = 1 OR o.status = 'processing' AS is_poison",
    "o.suspect = 1 AS is_poison",
);

/// A mail can be claimed while another consumer's claim is still live.
static LIVE_CLAIM_IGNORED: Planted = Planted {
    name: "a live claim is not looked at",
    breaks: Invariant::OnlyClaimHolderWrites,
    sql: &[
        (
            "max(coalesce(o.claim_expires_at, 0), coalesce(o.next_attempt_at",
            "max(0, coalesce(o.next_attempt_at",
        ),
        NO_CRASH_SUSPECT_GUARD,
    ],
    ..BASE
};

/// Every family is set to send, including those that Sealpost should hold or leave to another system.
static NOT_LIVE: Planted = Planted {
    name: "a family that is not live is sent all the same",
    breaks: Invariant::OnlyPermittedCalls,
    config: |config| {
        static LIVE: OnceLock<Policy> = OnceLock::new();
        config.policy = LIVE.get_or_init(|| {
            let mut kinds = Policy::installed_families();
            for kind in &mut kinds {
                kind.family.mode = Mode::Live;
            }
            Policy::of(kinds)
        });
    },
    ..BASE
};

/// Only waiting mails are claimed, so the mail of a crashed Worker is never processed again.
static ENDED_CLAIM_KEPT: Planted = Planted {
    name: "a claim that ended is never taken over",
    breaks: Invariant::NothingLost,
    sql: &[("<= :now AS is_due", "<= :now AND o.status <> 'processing' AS is_due")],
    ..BASE
};

/// Crashes are not counted, so a mail that always crashes its Worker is retried for ever.
static CRASHES_UNCOUNTED: Planted = Planted {
    name: "tries count when they are settled only",
    breaks: Invariant::NothingLost,
    sql: &[("ELSE lone_deaths + 1 END", "ELSE lone_deaths END")],
    ..BASE
};

/// A mail that crashes its Worker is claimed together with other mails again. They all fail each time, and no crash is
/// counted, because it cannot be attributed to one mail.
static SUSPECTS_AMONG_OTHERS: Planted = Planted {
    name: "a row that kills its worker does not run alone",
    breaks: Invariant::NothingLost,
    // Always true. The parameter must stay in the statement, because the Worker still binds it.
    sql: &[("max(is_poison) = :alone", ":alone = :alone")],
    ..BASE
};

/// Settling checks neither the claim's token nor that the mail is `processing`. Both guards are removed, because the
/// second alone would hide the bug in most runs.
static SETTLED_WITHOUT_TOKEN: Planted = Planted {
    name: "settled by the row alone, without claim and state",
    breaks: Invariant::OnlyClaimHolderWrites,
    sql: &[(
        "outbox.id = change.id AND outbox.claim_token = :token",
        "outbox.id = change.id AND outbox.settled_at IS NULL AND :token = :token",
    )],
    ..BASE
};

/// Settling closes any open attempt of the mail, even another consumer's.
static CLOSED_BY_ROW: Planted = Planted {
    name: "attempts are closed by their row",
    breaks: Invariant::OnlyClaimHolderWrites,
    sql: &[(
        "attempts.id = c.value ->> 'attempt'",
        "attempts.outbox_id = c.value ->> 'id'",
    )],
    ..BASE
};

/// The dead-letter queue takes a mail away from the Worker that holds it.
static RETURNED_FROM_A_CLAIM: Planted = Planted {
    name: "a dead letter takes a row from its claim",
    breaks: Invariant::OnlyClaimHolderWrites,
    sql: &[
        (
            "status = 'retry', cause = 'queue_exhausted',",
            "status = 'retry', cause = 'queue_exhausted', claim_token = NULL, claim_expires_at = NULL,",
        ),
        (
            "AND status IN ('pending', 'enqueued', 'retry')",
            "AND status IN ('pending', 'enqueued', 'retry', 'processing')",
        ),
    ],
    ..BASE
};

/// Every invocation's random generator gets the same seed, so claim tokens collide.
static SAME_RANDOMNESS: Planted = Planted {
    name: "all workers have the same randomness",
    breaks: Invariant::OnlyClaimHolderWrites,
    randomness: Some(7),
    ..BASE
};

/// The claim is shorter than one call may take, which real settings do not allow. The check before the call misses
/// that, because it assumes that calls take no time.
static LEASE_UNCHECKED: Planted = Planted {
    name: "the lease is short and not looked at before a call",
    breaks: Invariant::OnlyPermittedCalls,
    config: |config| {
        config.timing.claim_time = Duration::from_secs(6);
        config.timing.provider_timeout = Duration::ZERO;
        config.timing.skew = Duration::ZERO;
    },
    ..BASE
};

/// The queue message has no delay, and the claim does not check the mail's window.
static TOO_EARLY: Planted = Planted {
    name: "notBefore is left to the queue's delay, which is lost",
    breaks: Invariant::OnlyPermittedCalls,
    publish: |_, mut messages| {
        for message in &mut messages {
            message.delay_seconds = 0;
        }
        messages
    },
    sql: &[
        (
            ", coalesce(o.not_before, 0)) <= :now AS is_due",
            ", 0) <= :now AS is_due",
        ),
        (
            "o.next_attempt_at, o.not_before, o.not_after, max(o.created_at",
            "o.next_attempt_at, NULL AS not_before, o.not_after, max(o.created_at",
        ),
    ],
    ..BASE
};

/// The consumer ignores a mail's deadline.
static TOO_LATE: Planted = Planted {
    name: "notAfter is not looked at",
    breaks: Invariant::OnlyPermittedCalls,
    sql: &[(
        "o.not_before, o.not_after, max(o.created_at",
        "o.not_before, NULL AS not_after, max(o.created_at",
    )],
    ..BASE
};

/// A request that was stored for one provider account goes out through another.
static OTHER_ACCOUNT: Planted = Planted {
    name: "the provider's account is not looked at",
    breaks: Invariant::OnlyPermittedCalls,
    sql: &[(
        "o.provider, o.provider_scope,",
        "o.provider, iif(o.provider_scope = 'other', 'main', 'other') AS provider_scope,",
    )],
    ..BASE
};

/// A recipient who was suppressed after the intake still gets the mail.
static SUPPRESSED_AT_INTAKE_ONLY: Planted = Planted {
    name: "suppressions are not looked at by the claim",
    breaks: Invariant::SuppressionsRespected,
    sql: &[(
        "= coalesce(r.recipient_hash, o.recipient_hash) ",
        "= coalesce(r.recipient_hash, o.recipient_hash) AND false ",
    )],
    ..BASE
};
