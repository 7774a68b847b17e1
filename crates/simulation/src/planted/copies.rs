//! Planted bugs in sending a mail again. The copy of a dead letter (a mail that did not go out and waits for an
//! operator) must replace it, so that only one of them can go out. A bounced mail gets a copy only while it is owed.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL.

use super::{Planted, in_sql};
use crate::invariant::Invariant::{NothingLost, OneMailPerFact};

pub static ALL: [Planted; 7] = [
    // Making the copy does not cancel the dead letter, so an operator can retry it as well.
    in_sql(
        "copies: the dead letter can still be retried",
        OneMailPerFact,
        &[
            ("WHERE id = :id AND status = 'dead_letter'", "WHERE id = :id AND false"),
            ("WHERE (NOT is_earlier_mail OR +m.seq > o.seq)", "WHERE m.seq = o.seq"),
        ],
    ),
    // Removes the check that no earlier copy has gone out or may still go out.
    in_sql(
        "copies: a dead letter gets a second one",
        OneMailPerFact,
        &[("WHERE live.id NOT IN (SELECT id FROM unsent) AND", "WHERE false AND")],
    ),
    in_sql(
        "copies: a late cancellation leaves no mark",
        OneMailPerFact,
        &[(
            "'expired', 'sent', 'unknown') OR o.cause",
            "'expired', 'unknown') OR o.cause",
        )],
    ),
    in_sql(
        "copies: a delivery after the bounce is overlooked",
        OneMailPerFact,
        &[("WHEN is_miss AND person IS NOT NULL AND", "WHEN false AND")],
    ),
    in_sql(
        "copies: two operators copy one bounced mail",
        OneMailPerFact,
        &[(
            "SELECT 'copied' FROM outbox_people o WHERE id = :id AND",
            "SELECT 'copied' FROM outbox_people o WHERE id = :id AND false AND",
        )],
    ),
    in_sql(
        "copies: a dropped one counts as sent",
        NothingLost,
        &[(
            "coalesce(m.delivery, '') NOT IN ('failed', 'suppressed', 'bounced')",
            "true",
        )],
    ),
    in_sql(
        "copies: a lifted block leaves its mail behind",
        NothingLost,
        &[("WHERE lifted_at >= o.settled_at", "WHERE false")],
    ),
];
