//! Planted bugs in a mail's history: the event log of its state changes, and its last error.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `sql` and `schema` list (old, new)
//! replacements in the Worker's SQL. `breaks` is the invariant that the bug must violate.

use super::{BASE, Planted};
use crate::invariant::Invariant;

pub const ALL: [&Planted; 3] = [&NO_EVENT, &OLD_CAUSE, &CONTENT_IN_THE_ERROR];

/// The change from `pending` to `enqueued`, which is derived from `published_at`, is missing from the log.
static NO_EVENT: Planted = Planted {
    name: "no event where a row is published",
    breaks: Invariant::EventLogReplays,
    schema: &[("WHERE published_at > 0 AND", "WHERE false AND")],
    ..BASE
};

/// An event carries the cause of the previous state instead of the new one.
static OLD_CAUSE: Planted = Planted {
    name: "events carry the cause of the state before",
    breaks: Invariant::EventLogReplays,
    schema: &[(
        "VALUES (NEW.id, OLD.status, NEW.status, NEW.cause,",
        "VALUES (NEW.id, OLD.status, NEW.status, OLD.cause,",
    )],
    ..BASE
};

/// The stored error quotes the mail's content.
static CONTENT_IN_THE_ERROR: Planted = Planted {
    name: "the last error quotes the letter",
    breaks: Invariant::NoPersonalDataLeak,
    sql: &[(
        "last_error = coalesce(change.error, last_error),",
        "last_error = change.error || ': ' || coalesce((SELECT body FROM letters l WHERE l.outbox_id = outbox.id), ''),",
    )],
    ..BASE
};
