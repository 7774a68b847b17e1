//! Planted bugs in each recipient's result, in the link from a copy to its person, and in the lists and retries that
//! count people. The scene in `recipients/` shows them. `in_sql` takes the bug's name, the invariant that it breaks,
//! and (old, new) replacements in the Worker's SQL.

use super::{Planted, in_sql};
use crate::invariant::Invariant::{EachPersonOnce, EventsAuthentic, NothingLost};

pub static ALL: [Planted; 10] = [
    // In `delivery.sql`, an event that only repeats the mail's `to` is taken at its word.
    in_sql(
        "people: an unclear bounce counts for the one in to",
        EachPersonOnce,
        &[(
            "iif(r.recipient_hash IS NOT NULL AND (",
            "iif(r.recipient_hash IS NOT NULL AND (true OR ",
        )],
    ),
    in_sql(
        "people: one person's delivery undoes another's bounce",
        EachPersonOnce,
        &[(
            "WINDOW own AS (PARTITION BY id, person)",
            "WINDOW own AS (PARTITION BY id)",
        )],
    ),
    // In `link_copy.sql`.
    in_sql(
        "people: a copy for nobody stands for the first",
        EachPersonOnce,
        &[("iif(:stands_for = '', '',", "iif(:stands_for = '', recipient_hash,")],
    ),
    in_sql(
        "people: a second correction loses its person",
        EachPersonOnce,
        &[("coalesce(copy_for, :stands_for)", ":stands_for")],
    ),
    in_sql(
        "people: the app hears of a copy for nobody",
        EventsAuthentic,
        &[("AND o.copy_for IS NOT ''", "")],
    ),
    // `record_left_out.sql` reports nobody.
    in_sql(
        "people: whoever is left out is not listed",
        EachPersonOnce,
        &[("AND +mail.status = 'sent' AND o.cause IN", "AND false AND o.cause IN")],
    ),
    // In `next_bounced.sql`.
    in_sql(
        "people: the retry finds only the first recipient",
        EachPersonOnce,
        &[(
            "WHERE +mail.pruned_at IS NULL AND",
            "WHERE o.position = 0 AND +mail.pruned_at IS NULL AND",
        )],
    ),
    in_sql(
        "people: the undo takes every domain",
        EachPersonOnce,
        &[("(:domain IS NULL OR :domain = iif(", "(true OR :domain = iif(")],
    ),
    in_sql(
        "people: the undo goes on after its span",
        EachPersonOnce,
        &[(
            "BETWEEN :bounced_from AND :bounced_until",
            ">= min(:bounced_from, :bounced_until)",
        )],
    ),
    // In `mails_about_person.sql`.
    in_sql(
        "people: erasing a cc destroys the mail",
        NothingLost,
        &[("WHERE is_to UNION", "UNION")],
    ),
];
