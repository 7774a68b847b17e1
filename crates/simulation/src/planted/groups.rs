//! Planted bugs in group commit, where concurrent invocations form a group whose leader writes all their mails or
//! provider events in one transaction.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL.

use sealpost::ports::database::DatabaseError;

use super::{BASE, Planted, in_sql};
use crate::invariant::Invariant::{GroupMembersIndependent, NothingLost, OneMailPerFact, SuppressionsRespected};

pub static ALL: [Planted; 6] = [
    Planted {
        name: "groups: two requests with one key share a list",
        breaks: OneMailPerFact,
        // `conflict_keys` lists a call's idempotency keys. Two calls that share one must not join the same group ("list").
        call: |call| call.conflict_keys.clear(),
        ..BASE
    },
    Planted {
        name: "groups: one caller's conflict fails them all",
        breaks: GroupMembersIndependent,
        // `other_meaning` reports a key that was reused with different content. Disguised as a busy database, it fails
        // the whole group, whose members should instead have retried separately.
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
    // Shifts the result rows by one position.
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
    // Only the group's first provider event is stored, but all are acknowledged.
    in_sql(
        "groups: all events get the result of the first",
        SuppressionsRespected,
        &[
            ("FROM json_each(:listed))", "FROM json_each(:listed) LIMIT 1)"),
            ("ON r.event_id = j.value LEFT", "ON r.event_id = :event_ids ->> 0 LEFT"),
        ],
    ),
];
