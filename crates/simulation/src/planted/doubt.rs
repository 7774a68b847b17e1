//! Bugs of ambiguous attempts and of the provider's idempotency window.

use core::time::Duration;

use sealpost::ports::database::Transaction;

use super::claims::closes_at;
use super::{BASE, Parts, Planted};
use crate::report::Invariant;

pub const ALL: [&Planted; 6] = [
    &DOUBT_ENDS_WITH_THE_ATTEMPT,
    &OPEN_IS_NO_DOUBT,
    &DOUBT_DECIDES_NOTHING,
    &CLOSED_APART,
    &WINDOW_NEVER_CLOSES,
    &WINDOW_FROM_THE_LAST,
];

const DOUBTS: &str = "(a.outcome IS NULL OR a.outcome IN ('ambiguous', 'in_progress', 'payload_conflict'))";

/// A closed attempt never counts as ambiguous, whatever its outcome.
static DOUBT_ENDS_WITH_THE_ATTEMPT: Planted = Planted {
    name: "an ambiguous answer leaves no doubt",
    breaks: Invariant::I3,
    schema: &[(DOUBTS, "a.outcome IS NULL")],
    ..BASE
};

/// An attempt whose Worker died does not count as ambiguous.
static OPEN_IS_NO_DOUBT: Planted = Planted {
    name: "an attempt that was never closed leaves no doubt",
    breaks: Invariant::I3,
    schema: &[(DOUBTS, "a.outcome IN ('ambiguous', 'in_progress', 'payload_conflict')")],
    ..BASE
};

/// Ambiguous attempts are counted, but no statement that ends a mail checks them. The schema's CHECK, which would
/// refuse each such end, is removed too.
static DOUBT_DECIDES_NOTHING: Planted = Planted {
    name: "a mail that may have been accepted ends like any other",
    breaks: Invariant::I3,
    sql: &[
        ("iif(doubts > 0, 'unknown'", "iif(false, 'unknown'"),
        ("iif(doubts = 0,", "iif(true,"),
        ("iif(o.doubts > 0 AND", "iif(false AND"),
        (
            " AS doubts, o.first_copy_provider",
            " * (0) AS doubts, o.first_copy_provider",
        ),
    ],
    schema: &[("(doubts = 0 OR status NOT IN", "(true OR status NOT IN")],
    ..BASE
};

/// Attempts are closed in one transaction and their mails are changed in the next. A Worker that dies in between leaves
/// an accepted mail with no ambiguous attempt, which may end as if nothing had gone out.
static CLOSED_APART: Planted = Planted {
    name: "attempts are closed before their rows are moved",
    breaks: Invariant::I3,
    parts: closed_apart,
    ..BASE
};

fn closed_apart(transaction: &Transaction) -> Option<Parts> {
    let close = closes_at(transaction)?;
    let rest = (0..transaction.statements.len()).filter(|at| *at != close).collect();
    Some(vec![vec![close], rest])
}

/// An expired claim is taken over however late it is found, and an ambiguous attempt is repeated for ever.
static WINDOW_NEVER_CLOSES: Planted = Planted {
    name: "a doubtful mail is repeated after the window",
    breaks: Invariant::I6,
    config: |config| {
        for account in &mut config.providers.accounts {
            account.window.length = Duration::from_secs(10 * 365 * 86_400);
        }
    },
    ..BASE
};

/// Each attempt opens the window anew.
static WINDOW_FROM_THE_LAST: Planted = Planted {
    name: "the window counts from the last attempt",
    breaks: Invariant::I6,
    schema: &[("min(a.opened_at)", "max(a.opened_at)")],
    ..BASE
};
