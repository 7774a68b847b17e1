//! Planted bugs in handling provider events (such as `delivered` or `bounced`), operators' resends and unsubscriptions.
//! An event proves that a mail went out, sets its delivery status, and may suppress its recipient.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `sql` and `schema` list (old, new)
//! replacements in the Worker's SQL. `breaks` is the invariant that the bug must violate.

use sealpost::ports::database::Transaction;

use super::{BASE, Parts, Planted};
use crate::invariant::Invariant;
use crate::store::Rewrite;

pub const ALL: [&Planted; 19] = [
    &MARKED_FIRST,
    &PROOF_SPARES_UNKNOWN,
    &PROOF_NEEDS_THE_CLAIM,
    &LAST_ARRIVAL_WINS,
    &ANY_DELIVERY_WINS,
    &NEVER_JOINED,
    &EVERY_BOUNCE,
    &COMPLAINTS_ONLY_SHOWN,
    &OTHER_ENVIRONMENT,
    &OLD_EVENT_UNDOES_LIFT,
    &LATE_LIFT,
    &LIFT_REFUSED,
    &SENT_AGAIN_AND_AGAIN,
    &UNSUBSCRIBE_IGNORES_CLAIM,
    &OF_ANOTHER_MAIL,
    &OUT_OF_OFFICE_BOUNCES,
    &FULL_MAILBOX,
    &ONLY_THIS_ACCOUNT,
    &DOUBT_FORGOTTEN,
];

/// The event is marked as processed before its effects are written. A crash in between loses the effects, because the
/// provider's retry then counts as a duplicate.
static MARKED_FIRST: Planted = Planted {
    name: "an event is marked before its effects are written",
    breaks: Invariant::NoFalseFailure,
    parts: marked_first,
    ..BASE
};

/// Splits the transaction in two, each given as the indexes of its statements. The first stores the event in the table
/// `receipts` and marks it as processed.
fn marked_first(transaction: &Transaction) -> Option<Parts> {
    let index_of = |part: &str| transaction.statements.iter().position(|one| one.sql.contains(part));
    let record = index_of("INSERT INTO receipts")?;
    let mark = index_of("UPDATE receipts SET processed_at")?;
    let rest = (0..transaction.statements.len())
        .filter(|at| ![record, mark].contains(at))
        .collect();
    Some(vec![vec![record, mark], rest])
}

/// An `unknown` mail (one that may or may not have been sent) stays `unknown`, even if an event proves that it went
/// out.
static PROOF_SPARES_UNKNOWN: Planted = Planted {
    name: "an event does not prove an unknown mail",
    breaks: Invariant::NoFalseFailure,
    sql: &[(
        "AND (outbox.provider_message_id IS NULL OR (outbox.cause = 'verdict_sent'",
        "AND outbox.status <> 'unknown' AND (outbox.provider_message_id IS NULL OR (outbox.cause = 'verdict_sent'",
    )],
    ..BASE
};

/// An event does not mark a mail as `sent` while a consumer has claimed it.
static PROOF_NEEDS_THE_CLAIM: Planted = Planted {
    name: "an event does not prove a mail that somebody holds",
    breaks: Invariant::NoFalseFailure,
    sql: &[(
        "AND (outbox.provider_message_id IS NULL OR (outbox.cause = 'verdict_sent'",
        "AND outbox.claim_token IS NULL AND (outbox.provider_message_id IS NULL OR (outbox.cause = 'verdict_sent'",
    )],
    ..BASE
};

const RANK_ONLY_NEW_EVENTS: Rewrite = (
    "WHERE r.outbox_id IN (SELECT id FROM touched)",
    "WHERE (r.processed_at IS NULL OR instr(:event_ids, json_quote(r.event_id))) AND r.outbox_id IN (SELECT id FROM touched)",
);

const IGNORE_STORED_DELIVERY_STATUS: Rewrite = ("AND delivery IS NOT NULL), ranked", "AND false), ranked");

/// The event that arrives last sets the delivery status, regardless of when it happened.
static LAST_ARRIVAL_WINS: Planted = Planted {
    name: "the order of arrival decides about the delivery",
    breaks: Invariant::NothingLost,
    sql: &[RANK_ONLY_NEW_EVENTS, IGNORE_STORED_DELIVERY_STATUS],
    ..BASE
};

/// A delivery outranks a bounce even if it came first, as when a server accepts a mail and then returns it.
static ANY_DELIVERY_WINS: Planted = Planted {
    name: "an earlier delivery undoes a bounce",
    breaks: Invariant::NothingLost,
    sql: &[(
        "AND at < max(iif(news IN ('delivered',",
        "AND 0 < max(iif(news IN ('delivered',",
    )],
    ..BASE
};

/// An event that arrives before its mail's message id is stored stays unmatched in the table `receipts`. Both the
/// consumer and the periodic job would match it later, so both statements are disabled.
static NEVER_JOINED: Planted = Planted {
    name: "an event that waits is never joined",
    breaks: Invariant::NothingLost,
    sql: &[
        (
            "WHERE receipts.outbox_id IS NULL AND receipts.message_id",
            "WHERE false AND receipts.message_id",
        ),
        ("AND found.outbox_id IS NOT NULL", "AND false"),
    ],
    ..BASE
};

/// A soft bounce, such as a full mailbox, suppresses the recipient like a hard one.
static EVERY_BOUNCE: Planted = Planted {
    name: "every bounce suppresses",
    breaks: Invariant::SuppressionsRespected,
    sql: &[("AND r.detail = 'permanent'", "")],
    ..BASE
};

/// A complaint is stored with the mail, but its recipient still gets further mails.
static COMPLAINTS_ONLY_SHOWN: Planted = Planted {
    name: "a complaint suppresses nobody",
    breaks: Invariant::SuppressionsRespected,
    sql: &[("(r.news = 'complained' OR (r.news = 'bounced'", "((r.news = 'bounced'")],
    ..BASE
};

/// The Worker uses another environment's name, and so applies that environment's events.
static OTHER_ENVIRONMENT: Planted = Planted {
    name: "another environment's events are taken",
    breaks: Invariant::SentHasItsMessageId,
    config: |config| "staging".clone_into(&mut config.sender.environment),
    ..BASE
};

/// An old bounce or complaint that is delivered again restores a suppression that an operator has removed.
static OLD_EVENT_UNDOES_LIFT: Planted = Planted {
    name: "an old event undoes a lift",
    breaks: Invariant::SuppressionsRespected,
    sql: &[
        ("excluded.fact_at > coalesce(news_at, 0)", "true"),
        ("AND lift.at > report.at", "AND false"),
    ],
    ..BASE
};

const EVENT_OVERTOOK_LIFT: &str = "r.received_at > :now AND r.at = news_at";

static LATE_LIFT: Planted = Planted {
    name: "a late lift undoes a newer complaint",
    breaks: Invariant::SuppressionsRespected,
    sql: &[(EVENT_OVERTOOK_LIFT, "r.received_at > :now AND r.at < 0")],
    ..BASE
};

static LIFT_REFUSED: Planted = Planted {
    name: "an earlier event refuses a lift",
    breaks: Invariant::NothingLost,
    sql: &[(EVENT_OVERTOOK_LIFT, "r.received_at > 0 AND r.at = news_at")],
    ..BASE
};

const RESEND_RESOLVED_MAIL: Rewrite = (
    "SELECT 'unknown' WHERE NOT EXISTS",
    "SELECT 'unknown' WHERE (SELECT status FROM outbox WHERE id = :id) <> 'unknown' AND NOT EXISTS",
);

const UNIQUE_KEY_FOR_EACH_RESEND: Rewrite = (
    "length(idempotency_key) - length(resend)) || (resend + 1)",
    "length(idempotency_key) - length(resend)) || (resend + 1) || '.' || :new_id",
);

/// Each repetition of an operator's "send again" creates another mail.
static SENT_AGAIN_AND_AGAIN: Planted = Planted {
    name: "a second click sends once more",
    breaks: Invariant::OneMailPerFact,
    sql: &[RESEND_RESOLVED_MAIL, UNIQUE_KEY_FOR_EACH_RESEND],
    ..BASE
};

/// An unsubscription ends a mail that a consumer is sending at that moment.
static UNSUBSCRIBE_IGNORES_CLAIM: Planted = Planted {
    name: "an unsubscription ends a row that somebody holds",
    breaks: Invariant::OnlyClaimHolderWrites,
    sql: &[(
        "AND o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now",
        "AND o.relay_at IS NOT NULL",
    )],
    ..BASE
};

/// An event without Sealpost's id is taken as proof for a similar mail with an unknown outcome, although its message id
/// belongs to another mail.
static OF_ANOTHER_MAIL: Planted = Planted {
    name: "an event about a known mail proves another to the same person",
    breaks: Invariant::SentHasItsMessageId,
    sql: &[(
        "known.provider_message_id = :message_id AND known.provider = :provider)",
        "known.provider_message_id = :message_id AND 0)",
    )],
    ..BASE
};

/// The bounce that an out-of-office reply causes outranks the delivery.
static OUT_OF_OFFICE_BOUNCES: Planted = Planted {
    name: "a transient bounce undoes delivered",
    breaks: Invariant::NothingLost,
    sql: &[("FROM judged WHERE NOT is_disproved", "FROM judged")],
    ..BASE
};

/// A bounce from a full mailbox is ignored like an out-of-office reply, so the mail still counts as delivered.
static FULL_MAILBOX: Planted = Planted {
    name: "every transient bounce is an absence note",
    breaks: Invariant::NothingLost,
    sql: &[(" AND NOT ranked.is_refusal", "")],
    ..BASE
};

/// Disables the search through all provider accounts that finds an event's mail by its message id.
static ONLY_THIS_ACCOUNT: Planted = Planted {
    name: "an event finds no mail of a former account",
    breaks: Invariant::NothingLost,
    sql: &[(
        "AND o.provider_scope = account.scope",
        "AND o.provider_scope = account.scope AND false",
    )],
    ..BASE
};

/// An event counts as merely early if the running call is the mail's only possibly accepted one. This drops that test.
const IGNORE_EARLIER_ATTEMPTS: Rewrite = (
    " AND o.doubts = 1) AS is_of_running_attempt",
    ") AS is_of_running_attempt",
);

/// An event that arrives during a retry is logged as an ordinary acceptance, which hides that an earlier response was
/// lost.
static DOUBT_FORGOTTEN: Planted = Planted {
    name: "a mail in doubt ends as accepted by an event",
    breaks: Invariant::EventLogReplays,
    sql: &[IGNORE_EARLIER_ATTEMPTS],
    ..BASE
};
