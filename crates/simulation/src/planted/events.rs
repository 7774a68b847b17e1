//! Planted bugs in the events, such as `email.sent`, that apps receive by webhook or by polling a paged list (the
//! feed).
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL. The invariants are:
//!
//! - I8: An event's personal details are deleted with the mail's content.
//! - E1: Each event reaches its endpoint, or is retried for a day.
//! - E2: An event really happened, has one id, and goes to no other app.
//! - E3: The feed has each event once, or reports that the cursor is too old.
//! - E4: An event is posted promptly, even while others fail.
//! - E5: No rows are written for a webhook or feed that is not used.
//! - E6: Polling and events agree on one truthful state for a mail id.

use super::full_messages::in_sql;
use super::{BASE, Planted};
use crate::report::Invariant::{E1, E2, E3, E4, E5, E6, I8};

/// The condition that selects an endpoint's due deliveries.
const DUE: &str = "endpoint = :endpoint AND next_try_at <= :now";

pub static ALL: [Planted; 13] = [
    // A delivery that a crashed webhook run had leased is never retried.
    in_sql(
        "apps: the lease of a dead run never ends",
        E1,
        &[(
            DUE,
            "endpoint = :endpoint AND next_try_at <= :now AND lease_token IS NULL",
        )],
    ),
    // Backdates each delivery by six hours, so that its retries end too early.
    in_sql(
        "apps: an event is given up after 20 hours",
        E1,
        &[(
            "SELECT seq, endpoint, :now, 0",
            "SELECT seq, endpoint, :now - 21600000, 0",
        )],
    ),
    // The events of an isolated app go to the endpoint that the other apps share.
    in_sql(
        "apps: the common endpoint hears of an app kept apart",
        E2,
        &[(
            "OR o.app IN (SELECT value FROM json_each(:kept_apart))",
            "OR :kept_apart IS NULL",
        )],
    ),
    in_sql(
        "apps: a mail that is sent again has an id of its own",
        E2,
        &[("coalesce(o.first_id, o.id) AS email_id", "o.id AS email_id")],
    ),
    // A mail and its resend share one id, which shows the highest-ranking state. With `unknown` ranked lowest, a failed
    // resend hides that the original may have gone out.
    Planted {
        name: "apps: the end of a resend outweighs an unknown mail",
        breaks: E6,
        schema: &[("WHEN status = 'unknown' THEN 4", "WHEN status = 'unknown' THEN 0")],
        ..BASE
    },
    // A resend's events report its own state instead of the shared one.
    Planted {
        name: "apps: each resend tells its own state",
        breaks: E6,
        schema: &[("iif(NEW.first_id IS NULL, NULL, '')", "NULL")],
        ..BASE
    },
    // A log entry that changes no state, such as a delivery, is reported as another `email.sent`.
    in_sql(
        "apps: news of a sent mail says sent once more",
        E2,
        &[("(e.from_status IS NOT e.to_status", "(true")],
    ),
    // The feed's first use does not import the provider events that are already stored.
    in_sql(
        "apps: a new feed leaves out the provider's events",
        E3,
        &[("FROM outbox_feed WHERE changes() > 0", "FROM outbox_feed WHERE false")],
    ),
    // Two guards are removed: the update of where the feed begins, and the condition that keeps the feed's events.
    in_sql(
        "apps: retention leaves a gap, and the feed is silent",
        E3,
        &[
            ("AND moved.seq > kept_after", "AND false"),
            ("(e.seq > feed.kept_after OR", "(false OR"),
        ],
    ),
    in_sql(
        "apps: events wait behind one that is refused",
        E4,
        &[(
            DUE,
            "endpoint = :endpoint AND next_try_at <= :now AND event_seq <= coalesce(
               (SELECT min(event_seq) FROM outbox_deliveries WHERE last_error = 'http_400'), event_seq)",
        )],
    ),
    // No delivery is due while another endpoint has one that was leased at least a second earlier.
    in_sql(
        "apps: events wait behind another endpoint that hangs",
        E4,
        &[(
            DUE,
            "endpoint = :endpoint AND next_try_at <= :now AND NOT EXISTS (SELECT 1 FROM outbox_deliveries other
               WHERE other.endpoint <> :endpoint AND other.lease_token IS NOT NULL
                 AND other.next_try_at BETWEEN :now AND :until - 1000)",
        )],
    ),
    Planted {
        name: "apps: rows are written although nobody listens",
        breaks: E5,
        schema: &[("  AND EXISTS (SELECT 1 FROM outbox_feed)\nBEGIN", "BEGIN")],
        ..BASE
    },
    // Disables the trigger that clears the details when the mail's content is deleted.
    Planted {
        name: "apps: an event's details outlive the letter",
        breaks: I8,
        schema: &[("AND details IS NOT NULL;", "AND false;")],
        ..BASE
    },
];
