//! Planted bugs in rate limits, priorities and pauses.
//!
//! Workers share a rate limit by reserving slots (sending times) in a bucket in the table `pace`. Each provider, family
//! and recipient domain has a bucket. A pause is a circuit breaker, and a probe is the single call that tests whether
//! it can end. An operator can also lift (end) it.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `sql` lists (old, new) replacements in
//! the Worker's SQL. `breaks` is the invariant that the bug must violate.

use super::{BASE, Planted};
use crate::invariant::Invariant;
use crate::store::Rewrite;

/// Joins the slots to reserve (`t`) with their attempts (`a`). The bugs filter some of them out.
const SLOTS_TO_RESERVE: &str = "ON a.id = t.value ->> 'attempt' GROUP BY";

/// Selects the mails to wake. `:lifted_scope` is the scope that an operator lifted, or NULL after a probe.
const MAILS_TO_WAKE: &str = "FROM lines WHERE :lifted_scope IS NOT NULL";

pub const ALL: [&Planted; 15] = [
    &PROVIDER_SLOTS_NOT_RESERVED,
    &FAMILY_SLOTS_NOT_RESERVED,
    &DOMAIN_SLOTS_NOT_RESERVED,
    &BATCH_SLOTS_NOT_RESERVED,
    &ADMITTED_WITHOUT_LIMIT,
    &PRIORITY_IGNORED,
    &PAUSE_OF_A_FAMILY_IGNORED,
    &NO_PROBE,
    &NO_PROBE_OF_PARTIAL_PAUSE,
    &LIFT_WAKES_NOTHING,
    &PROBE_WAKES_NOTHING,
    &PROBE_WITHOUT_A_CALL,
    &PROBE_REPEATED_LATE,
    &CRASHED_PROBE_KEEPS_PAUSE,
    &LIFT_LEFT_TO_THE_RELAY,
];

/// The provider's slots are not stored, so each Worker applies the rate limit without regard to the others.
static PROVIDER_SLOTS_NOT_RESERVED: Planted = Planted {
    name: "the provider's slots are not taken",
    breaks: Invariant::RateLimitsRespected,
    sql: &[(
        SLOTS_TO_RESERVE,
        // Keeps only the buckets with a prefix such as `family:`. A provider's bucket has none.
        "ON a.id = t.value ->> 'attempt' WHERE t.value ->> 'bucket' LIKE '%:%' GROUP BY",
    )],
    ..BASE
};

/// A family's slots are not stored, so its limit holds only within one queue batch.
static FAMILY_SLOTS_NOT_RESERVED: Planted = Planted {
    name: "a family's slots are not taken",
    breaks: Invariant::RateLimitsRespected,
    sql: &[(
        SLOTS_TO_RESERVE,
        "ON a.id = t.value ->> 'attempt' WHERE t.value ->> 'bucket' NOT LIKE 'family:%' GROUP BY",
    )],
    ..BASE
};

/// A domain's slots are not stored, so its limit holds only within one queue batch.
static DOMAIN_SLOTS_NOT_RESERVED: Planted = Planted {
    name: "a domain's slots are not taken",
    breaks: Invariant::RateLimitsRespected,
    sql: &[(
        SLOTS_TO_RESERVE,
        "ON a.id = t.value ->> 'attempt' WHERE t.value ->> 'bucket' NOT LIKE 'domain:%' GROUP BY",
    )],
    ..BASE
};

/// A batch call, whose request id begins with `bat`, reserves no slot in any bucket.
static BATCH_SLOTS_NOT_RESERVED: Planted = Planted {
    name: "a list takes no slots",
    breaks: Invariant::RateLimitsRespected,
    sql: &[(
        SLOTS_TO_RESERVE,
        "ON a.id = t.value ->> 'attempt' WHERE a.request_id NOT LIKE 'bat%' GROUP BY",
    )],
    ..BASE
};

/// Each run of the relay queues bulk mails as if none were queued yet, and no slots were reserved.
static ADMITTED_WITHOUT_LIMIT: Planted = Planted {
    name: "bulk mails are admitted without a limit",
    breaks: Invariant::PrioritiesRespected,
    sql: &[
        (
            // The count of the bulk mails that are already queued returns no rows.
            "GROUP BY family, domain_hash, goes_alone",
            "GROUP BY family, domain_hash, goes_alone HAVING false",
        ),
        (
            // Neither does the list of the buckets that have reserved slots.
            "FROM pace WHERE next_free_at > :now",
            "FROM pace WHERE next_free_at > :now AND false",
        ),
    ],
    ..BASE
};

/// Mails are sent in recording order, regardless of priority.
static PRIORITY_IGNORED: Planted = Planted {
    name: "the priority is not looked at",
    breaks: Invariant::PrioritiesRespected,
    sql: &[
        ("(ORDER BY bulk, is_over_urgent_share, priority, seq)", "(ORDER BY seq)"),
        (
            "OR o.claim_token = :token ORDER BY bulk, priority, o.seq",
            "OR o.claim_token = :token ORDER BY o.seq",
        ),
    ],
    ..BASE
};

/// A family's pause is ignored, both in the list of pauses and in the second check just before a call to the provider.
static PAUSE_OF_A_FAMILY_IGNORED: Planted = Planted {
    name: "the pause of a family is not looked at",
    breaks: Invariant::PausesRespected,
    sql: &[
        (
            "AS probing FROM pauses",
            "AS probing FROM pauses WHERE scope = '*' OR scope LIKE 'provider:%'",
        ),
        ("p.scope IN ('*', o.family, 'provider:'", "p.scope IN ('*', 'provider:'"),
    ],
    ..BASE
};

/// When a pause expires, all due mails go out without waiting for a probe.
static NO_PROBE: Planted = Planted {
    name: "the end of a pause lets everybody through",
    breaks: Invariant::PausesRespected,
    sql: &[
        (
            "AS probing FROM pauses",
            // The list of pauses omits expired ones. It has no `:now`, so the latest change to any mail stands in.
            "AS probing FROM pauses WHERE until > (SELECT max(updated_at) FROM outbox)",
        ),
        (
            "AND p.probe_token IS NOT :token AND",
            // The second check, just before the call to the provider, ignores them too.
            "AND p.until > :now AND p.probe_token IS NOT :token AND",
        ),
    ],
    ..BASE
};

/// The same for a partial pause alone. No single attempt is then wrong, but only the number of calls.
static NO_PROBE_OF_PARTIAL_PAUSE: Planted = Planted {
    name: "bystander: a partial pause ends without a probe",
    breaks: Invariant::PausesRespected,
    sql: &[(
        "AS probing FROM pauses",
        "AS probing FROM pauses WHERE until > (SELECT max(updated_at) FROM outbox)
            OR reason NOT IN ('refusal_unexplained', 'testing_recipient', 'provider_refuses')",
    )],
    ..BASE
};

/// Lifting a pause wakes no mail: each sleeps until the pause would have ended.
static LIFT_WAKES_NOTHING: Planted = Planted {
    name: "a lift wakes nothing",
    breaks: Invariant::PausesRespected,
    sql: &[(MAILS_TO_WAKE, "FROM lines WHERE false")],
    ..BASE
};

/// When a probe succeeds, the mails that waited for it are not woken.
static PROBE_WAKES_NOTHING: Planted = Planted {
    name: "the end of a pause wakes nothing",
    breaks: Invariant::NoMailOverdue,
    sql: &[(
        MAILS_TO_WAKE,
        "FROM (SELECT * FROM lines WHERE :lifted_scope IS NOT NULL) WHERE true",
    )],
    ..BASE
};

/// A probe whose mail is released without a call keeps blocking other mails until it times out.
static PROBE_WITHOUT_A_CALL: Planted = Planted {
    name: "a probe without a call is kept",
    breaks: Invariant::PausesRespected,
    sql: &[(
        "probe_token = NULL, until = :now WHERE probe_token",
        "probe_token = NULL, until = :now WHERE false AND probe_token",
    )],
    ..BASE
};

/// Overrides the list of waits between probes.
const WAIT_FIVE_MINUTES: Rewrite = (":now + coalesce(:waits ->>", ":now + coalesce(300000, :waits ->>");

/// One transient error after a lift stops everything for five minutes.
static PROBE_REPEATED_LATE: Planted = Planted {
    name: "a probe without a result is repeated minutes later",
    breaks: Invariant::PromptAfterPause,
    sql: &[WAIT_FIVE_MINUTES],
    ..BASE
};

/// A probe's timeout is five minutes longer, so a crash during the probe blocks mail for that long.
static CRASHED_PROBE_KEEPS_PAUSE: Planted = Planted {
    name: "a probe that died keeps its pause for minutes",
    breaks: Invariant::PromptAfterPause,
    sql: &[("until = :probe_ends", "until = :probe_ends + 300000")],
    ..BASE
};

/// Lifting a pause makes its mails due, but they are queued only a minute later.
static LIFT_LEFT_TO_THE_RELAY: Planted = Planted {
    name: "a lift leaves its mails to a later tick",
    breaks: Invariant::PromptAfterPause,
    sql: &[(
        "next_attempt_at = :now, relay_at = :relay_at,",
        "next_attempt_at = :now, relay_at = :relay_at + iif(:lifted_scope IS NULL, 0, 60000),",
    )],
    ..BASE
};
