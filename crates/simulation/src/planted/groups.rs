//! Planted bugs in group commit, where concurrent invocations form a group whose leader writes all their mails or
//! provider events in one transaction.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. There are two forms:
//!
//! - `Planted` names the invariant that the bug `breaks`, and sets one hook that tampers with the running Worker.
//!   `BASE` leaves the other hooks harmless.
//! - `in_sql` takes the bug's name, that invariant, and (old, new) replacements in the Worker's SQL.

use sealpost::ports::database::DatabaseError;

use super::{BASE, Planted, in_sql};
use crate::invariant::Invariant::{GroupMembersIndependent, NothingLost, OneMailPerFact, SuppressionsRespected};

pub static ALL: [Planted; 6] = [
    Planted {
        name: "groups: two requests with one key share a list",
        breaks: OneMailPerFact,
        // Two requests with the same idempotency key must not be written in one group's list of mails. They are kept
        // apart by the `conflict_keys` of their database calls, which this bug erases.
        call: |call| call.conflict_keys.clear(),
        ..BASE
    },
    Planted {
        name: "groups: one caller's conflict fails them all",
        breaks: GroupMembersIndependent,
        // If one member reuses a key with different content, the SQL check `other_meaning` aborts the transaction. The
        // members should then retry separately, so that only that one fails. This bug disguises the error as a busy
        // database, which fails them all.
        database: |result, _| match result {
            Err(error) if error.refused_by().is_some_and(|guard| guard.0 == "other_meaning") => {
                Err(DatabaseError::Busy)
            }
            other => other,
        },
        ..BASE
    },
    Planted {
        name: "groups: members wait for a dead leader",
        breaks: GroupMembersIndependent,
        // Members assume after 1 s that their leader has crashed. This makes them wait a minute.
        intake_sleep: |ms| if ms == 1_000 { 60_000 } else { ms },
        ..BASE
    },
    // Each member finds its result by its position in the group. This bug shifts the positions by one.
    in_sql(
        "groups: a caller gets its neighbour's answer",
        GroupMembersIndependent,
        &[(
            "SELECT requested.key AS position, o.id, o.seq,",
            "SELECT (requested.key + 1) % json_array_length(:intents) AS position, o.id, o.seq,",
        )],
    ),
    // Of the provider events that a group names in `:event_ids`, only the first has its mail's delivery status updated.
    in_sql(
        "groups: only the first event changes a delivery",
        NothingLost,
        &[("(SELECT value FROM json_each(:event_ids))", "(:event_ids ->> 0)")],
    ),
    // Only the group's first provider event is stored, but all are acknowledged. A bounce among the others is lost, so
    // its recipient is not suppressed.
    in_sql(
        "groups: all events get the result of the first",
        SuppressionsRespected,
        &[
            ("FROM json_each(:listed))", "FROM json_each(:listed) LIMIT 1)"),
            ("ON r.event_id = j.value LEFT", "ON r.event_id = :event_ids ->> 0 LEFT"),
        ],
    ),
];
