//! Planted bugs in urgent mails, which have a reserved part of the rate limit (their "lane"), and in batch calls that
//! several mails share. A call is "in doubt" if the provider may have accepted it.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL.

use super::{BASE, Planted, in_sql};
use crate::invariant::Invariant::{BatchSurvivesOneMail, RateLimitsRespected, UrgentPromptAndFair};

/// Starts the check for free rate limit slots that a consumer makes when it claims (leases) mails. A null `:slot_by`
/// skips the check.
const FREE_SLOT_CHECK: &str = "(:slot_by IS NULL OR ";

/// The longest delay among the urgent calls of a claim.
const DELAY_OF_URGENT_LANE: &str = "max(late_ms) FILTER (WHERE urgent_lane)";

/// Protects a mail from a cancellation.
const BATCH_MAY_BE_ACCEPTED: &str = "(batch_mail.doubts > 0 OR batch_mail.status IN ('sent', 'unknown'))";

/// Protects a mail from an unsubscription. Only a batch has a request id other than the mail's key.
const IS_IN_BATCH_IN_DOUBT: &str = "(o.bulk = 0 AND o.doubts > 0 AND o.request_id <> o.idempotency_key)";

pub static ALL: [Planted; 7] = [
    // Urgent calls are not charged to their rate limit (the bucket `urgent:…`), so Workers reuse each other's slots.
    in_sql(
        "urgent: the slots of their lane are not taken",
        RateLimitsRespected,
        &[(
            "ON a.id = t.value ->> 'attempt' GROUP BY",
            "ON a.id = t.value ->> 'attempt' WHERE t.value ->> 'bucket' NOT LIKE 'urgent:%' GROUP BY",
        )],
    ),
    // No part of the rate limit is reserved, so urgent mails wait behind all others.
    Planted {
        name: "urgent: no slots are kept for them",
        breaks: UrgentPromptAndFair,
        config: |config| config.timing.urgent_per_second = 0,
        ..BASE
    },
    // An urgent mail is normally sent by the request that submitted it, without this check. The bug applies the check
    // to such sends, which it recognises by their lease of at most 25 s.
    in_sql(
        "urgent: they leave at once only if few mails are claimed",
        UrgentPromptAndFair,
        &[(FREE_SLOT_CHECK, "(:slot_by IS NULL AND :expires_at - :now > 25000 OR ")],
    ),
    // `is_over_urgent_share` sorts surplus urgent mails to the back, so that ordinary mails get a turn.
    in_sql(
        "urgent: a flood takes every call of a claim",
        UrgentPromptAndFair,
        &[("ORDER BY is_over_urgent_share, ", "ORDER BY ")],
    ),
    // Urgent calls inherit the delay of the ordinary lane.
    in_sql(
        "urgent: they move back with the other calls of their claim",
        UrgentPromptAndFair,
        &[(DELAY_OF_URGENT_LANE, "max(late_ms)")],
    ),
    // A batch in doubt must be retried unchanged. This bug and the next end one of its mails, which blocks that retry.
    in_sql(
        "shared: a mail of a call in doubt is canceled",
        BatchSurvivesOneMail,
        &[(BATCH_MAY_BE_ACCEPTED, "false")],
    ),
    in_sql(
        "shared: an unsubscribe ends a mail of a call in doubt",
        BatchSurvivesOneMail,
        &[(IS_IN_BATCH_IN_DOUBT, "false")],
    ),
];
