//! Planted bugs in the events, such as `email.sent`, that apps receive by webhook or by polling a paged list (the
//! feed). Both are read from the log of all changes to mails. A "delivery" is an event that has yet to be posted to a
//! webhook endpoint.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL. `schema` lists such replacements in
//! triggers and views.

use super::{BASE, Planted, in_sql};
use crate::invariant::Invariant::{
    EventsAuthentic, EventsPostedInTime, EventsReachApp, FeedComplete, LatestEventIsTrue, NoPersonalDataLeak,
    NoUnusedEventRows, OneStatePerId,
};
use crate::store::Rewrite;

/// The condition in `app_events/lease.sql` that selects an endpoint's due deliveries.
const DELIVERY_IS_DUE: &str = "endpoint = :endpoint AND next_try_at <= :due_by";

const NEVER_ADVANCE_KEPT_AFTER: Rewrite = ("AND moved.seq > kept_after", "AND false");

const DELETE_PROMISED_EVENTS: Rewrite = ("(e.seq > feed.kept_after OR", "(false OR");

/// Selects the log entries that get a marker: NULL shows an entry to apps, and '' hides it.
const MARKED_IF_RESENT: &str = "NEW.first_id IS NOT NULL AND seq";

pub static ALL: [Planted; 15] = [
    // After a lost response, `email.sent` is then later than the bounce that proved it. Restating the result would make
    // up for the wrong dates, so both steps are left out.
    Planted {
        name: "apps: a provider's event keeps its own date",
        breaks: LatestEventIsTrue,
        schema: &[
            ("WHEN NEW.step = 'report'", "WHEN false"),
            ("WHEN NEW.step = 'restate'", "WHEN false"),
        ],
        ..BASE
    },
    Planted {
        name: "apps: a new state keeps its own date",
        breaks: LatestEventIsTrue,
        schema: &[("WHEN NEW.step = 'state'", "WHEN false")],
        ..BASE
    },
    // A webhook run leases the deliveries that it posts, and another run takes over once the lease expires. The bug
    // skips every delivery that has a lease, so those of a crashed run are never retried.
    in_sql(
        "apps: the lease of a dead run never ends",
        EventsReachApp,
        &[(
            DELIVERY_IS_DUE,
            "endpoint = :endpoint AND next_try_at <= :due_by AND lease_token IS NULL",
        )],
    ),
    // A delivery is retried for a day from its creation time, the third value in `create_deliveries.sql`. The bug
    // backdates that time by six hours, so the retries end too early.
    in_sql(
        "apps: an event is given up after 20 hours",
        EventsReachApp,
        &[(
            "SELECT seq, endpoint, :now, 0",
            "SELECT seq, endpoint, :now - 21600000, 0",
        )],
    ),
    // Apps without a webhook endpoint of their own share a common one, except the isolated apps in `:isolated_apps`.
    // The bug makes that exception always false, so an isolated app's events reach the other apps.
    in_sql(
        "apps: the common endpoint hears of an app kept apart",
        EventsAuthentic,
        &[(
            "WHEN o.app IN (SELECT value FROM json_each(:isolated_apps))",
            "WHEN :isolated_apps IS NULL",
        )],
    ),
    // An operator's resend must be reported under the id of the original mail (`first_id`), which is the only id that
    // the app has. The bug reports the resend's id.
    in_sql(
        "apps: a mail that is sent again has an id of its own",
        EventsAuthentic,
        &[("coalesce(o.first_id, o.id) AS email_id", "o.id AS email_id")],
    ),
    // A mail and its resends report one state: the one that the view `outbox_weights` ranks highest. The bug ranks
    // `unknown` (possibly sent) lowest, so a failed resend hides that the original may have gone out.
    Planted {
        name: "apps: the end of a resend outweighs an unknown mail",
        breaks: OneStatePerId,
        schema: &[("WHEN status = 'unknown' THEN 4", "WHEN status = 'unknown' THEN 0")],
        ..BASE
    },
    // The trigger that logs a change of state writes '' for a mail with resends, which hides the entry from apps unless
    // their combined state changes too. The bug writes NULL, as for a lone mail, so every change is reported.
    Planted {
        name: "apps: each resend tells its own state",
        breaks: OneStatePerId,
        schema: &[(MARKED_IF_RESENT, "false AND seq")],
        ..BASE
    },
    // A log entry is reported as a state only if the state changed. The bug drops that test, so an entry that notes the
    // arrival of a sent mail becomes a second `email.sent`.
    in_sql(
        "apps: news of a sent mail says sent once more",
        EventsAuthentic,
        &[("(e.from_status IS NOT e.to_status", "(true")],
    ),
    // When the feed has just been created (`changes() > 0`), `add_earlier.sql` copies the stored provider events, such
    // as bounces, into it. The bug never copies them.
    in_sql(
        "apps: a new feed leaves out the provider's events",
        FeedComplete,
        &[("FROM outbox_feed WHERE changes() > 0", "FROM outbox_feed WHERE false")],
    ),
    // The feed promises all events after the position `kept_after`. Here an app misses some without an error.
    in_sql(
        "apps: retention leaves a gap, and the feed is silent",
        FeedComplete,
        &[NEVER_ADVANCE_KEPT_AFTER, DELETE_PROMISED_EVENTS],
    ),
    // Deliveries must not depend on each other. With the bug, an event that got HTTP 400 blocks all later events.
    in_sql(
        "apps: events wait behind one that is refused",
        EventsPostedInTime,
        &[(
            DELIVERY_IS_DUE,
            "endpoint = :endpoint AND next_try_at <= :due_by AND event_seq <= coalesce(
               (SELECT min(event_seq) FROM outbox_deliveries WHERE last_error = 'http_400'), event_seq)",
        )],
    ),
    // Endpoints must not depend on each other. With the bug, nothing is due while a post to another endpoint has been
    // running for a second, that is, while its lease ends at least 1000 ms before a new one would (`:until`).
    in_sql(
        "apps: events wait behind another endpoint that hangs",
        EventsPostedInTime,
        &[(
            DELIVERY_IS_DUE,
            "endpoint = :endpoint AND next_try_at <= :due_by AND NOT EXISTS (SELECT 1 FROM outbox_deliveries other
               WHERE other.endpoint <> :endpoint AND other.lease_token IS NOT NULL
                 AND other.next_try_at BETWEEN :due_by AND :until - 1000)",
        )],
    ),
    // The triggers that copy events for apps run only once the feed or a webhook is in use, which gives `outbox_feed`
    // its row. The bug removes that condition.
    Planted {
        name: "apps: rows are written although nobody listens",
        breaks: NoUnusedEventRows,
        schema: &[("  AND EXISTS (SELECT 1 FROM outbox_feed)\nBEGIN", "BEGIN")],
        ..BASE
    },
    // When a mail's content is deleted, a trigger clears its events' `details`, such as a bounce message that quotes
    // the address. The bug makes that UPDATE match no row.
    Planted {
        name: "apps: an event's details outlive the letter",
        breaks: NoPersonalDataLeak,
        schema: &[("AND details IS NOT NULL;", "AND false;")],
        ..BASE
    },
];
