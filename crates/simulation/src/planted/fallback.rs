//! Bugs of the fallback: a mail moves that must stay, or a provider's pause does not begin, hold or end.

use super::Planted;
use super::whole::in_sql;
use crate::report::Invariant::{F1, F2, F3, I2};

pub static ALL: [Planted; 6] = [
    // The consumer sees no doubt while a provider is paused. The guards in the statement and in the schema are removed too.
    Planted {
        schema: super::batches::GIVEN_UP_IN_DOUBT.schema,
        ..in_sql(
            "fallback: a mail that may have been accepted moves",
            I2,
            &[
                (
                    " o.doubts, o.window_anchor_at",
                    " iif(EXISTS (SELECT 1 FROM pauses WHERE scope LIKE 'provider:%'), 0, o.doubts) AS doubts, o.window_anchor_at",
                ),
                (
                    "AND (m.doubts > 0 OR m.status IN ('sent', 'unknown', 'processing')))",
                    "AND m.status IN ('sent', 'unknown', 'processing'))",
                ),
            ],
        )
    },
    in_sql(
        "fallback: its refusal fails the mail",
        F1,
        &[(
            "json_each(:changes) c JOIN outbox o ON o.id = c.value ->> 'id') AS change",
            "(SELECT iif(value ->> 'cause' = 'fallback_refused',
                json_set(value, '$.status', 'failed', '$.next_attempt_at', NULL, '$.relay_at', NULL), value) AS value
              FROM json_each(:changes)) c JOIN outbox o ON o.id = c.value ->> 'id') AS change",
        )],
    ),
    in_sql(
        "fallback: the pause of a provider is not looked at",
        F2,
        &[(
            "AS probing FROM pauses",
            "AS probing FROM (SELECT * FROM pauses WHERE scope NOT LIKE 'provider:%')",
        )],
    ),
    in_sql(
        "fallback: a probe is never started",
        F2,
        &[(
            "UPDATE pauses SET until = :probe_ends WHERE scope = :scope",
            "UPDATE pauses SET until = :probe_ends WHERE false AND scope = :scope",
        )],
    ),
    in_sql(
        "fallback: a good answer does not end the pause",
        F3,
        &[(
            "scope = :scope RETURNING 1 AS is_new",
            "false AND scope = :scope RETURNING 1 AS is_new",
        )],
    ),
    in_sql(
        "fallback: a pause that nobody probes stays for ever",
        F3,
        &[("until <= :ended_by", "false AND until <= :ended_by")],
    ),
];
