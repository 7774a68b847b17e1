//! Bugs of urgent mails and of shared calls.

use super::whole::in_sql;
use super::{BASE, Planted};
use crate::report::Invariant::{P1, P5, P6};

const ROOM: &str = "(:slot_by IS NULL OR ";

pub static ALL: [Planted; 7] = [
    in_sql(
        "urgent: the slots of their lane are not taken",
        P1,
        &[(
            "ON a.id = t.value ->> 'attempt' GROUP BY",
            "ON a.id = t.value ->> 'attempt' WHERE t.value ->> 'bucket' NOT LIKE 'urgent:%' GROUP BY",
        )],
    ),
    Planted {
        name: "urgent: no slots are kept for them",
        breaks: P5,
        config: |config| config.timing.urgent_per_second = 0,
        ..BASE
    },
    // A claim of at most 25 s is one after a response.
    in_sql(
        "urgent: they leave at once only if few mails are claimed",
        P5,
        &[(ROOM, "(:slot_by IS NULL AND :expires_at - :now > 25000 OR ")],
    ),
    in_sql(
        "urgent: a flood takes every call of a claim",
        P5,
        &[("ORDER BY yields, ", "ORDER BY ")],
    ),
    in_sql(
        "urgent: they move back with the other calls of their claim",
        P5,
        &[("max(iif(urgent_lane, ms, 0))", "max(ms)")],
    ),
    in_sql(
        "shared: a mail of a call in doubt is canceled",
        P6,
        &[("(mate.doubts > 0 OR mate.status IN ('sent', 'unknown'))", "false")],
    ),
    in_sql(
        "shared: an unsubscribe ends a mail of a call in doubt",
        P6,
        &[(
            "(o.bulk = 0 AND o.doubts > 0 AND o.request_id <> o.idempotency_key)",
            "false",
        )],
    ),
];
