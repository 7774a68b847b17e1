//! Planted bugs in the statements that replace and cancel the mails of a key. Only the scene in `replacing.rs` runs
//! those. `in_sql` takes the bug's name, the invariant that it breaks, and (old, new) replacements in the Worker's SQL.

use super::{Planted, in_sql};
use crate::invariant::Invariant::LastRowWins;

pub static ALL: [Planted; 5] = [
    // In `decide_change.sql`, a change no longer gives way to a later one that has arrived before it.
    in_sql(
        "changes: the last to arrive wins",
        LastRowWins,
        &[("(committed_at, committed_seq) > (:at, :seq)", "0")],
    ),
    // In `decide_change.sql`, a replacement is compared only with the mail that waits.
    in_sql(
        "changes: a mail that has left is sent again",
        LastRowWins,
        &[("(waits_alike OR id IN (SELECT id FROM last_left))", "waits_alike")],
    ),
    // In `decide_change.sql`, a replacement gives way to any equal mail, even a canceled one.
    in_sql(
        "changes: a canceled mail counts as having left",
        LastRowWins,
        &[("(waits_alike OR id IN (SELECT id FROM last_left))", "1")],
    ),
    // `mark_changed.sql` marks nothing, so the next Worker sends a mail that was ended while another held it.
    in_sql(
        "changes: a held mail is not marked",
        LastRowWins,
        &[("AND (+status <> 'canceled' OR +cause = 'purged')", "AND 0")],
    ),
    // `cancel_overtaken.sql` cancels nothing, so a row that arrives after its cancellation is sent.
    in_sql(
        "changes: a late row outlives its cancellation",
        LastRowWins,
        &[(
            "(SELECT requested.value ->> 'id' FROM json_each(:intents) requested WHERE",
            "(SELECT requested.value ->> 'id' FROM json_each(:intents) requested WHERE 0 AND",
        )],
    ),
];
