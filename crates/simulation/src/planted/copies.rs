//! Planted bugs in sending a dead letter (a mail that did not go out and waits for an operator) again. The operator's
//! copy must replace the dead letter, so that only one of them can go out.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL.

use super::{Planted, in_sql};
use crate::invariant::Invariant::OneMailPerFact;

/// Disables the consumer's own check for copies, which would hide both bugs in nearly every run.
const SKIP_COPY_CHECK: (&str, &str) = (" AS copied_recipients", " * 0 AS copied_recipients");

pub static ALL: [Planted; 2] = [
    // Making the copy does not cancel the dead letter, so an operator can retry it as well.
    in_sql(
        "copies: the dead letter can still be retried",
        OneMailPerFact,
        &[
            ("WHERE id = :id AND status = 'dead_letter'", "WHERE id = :id AND false"),
            SKIP_COPY_CHECK,
        ],
    ),
    // Removes the check that no earlier copy has gone out or may still go out.
    in_sql(
        "copies: a dead letter gets a second one",
        OneMailPerFact,
        &[
            ("WHERE live.id NOT IN (SELECT id FROM unsent) AND", "WHERE false AND"),
            SKIP_COPY_CHECK,
        ],
    ),
];
