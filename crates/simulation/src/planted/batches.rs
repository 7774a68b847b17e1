//! Planted bugs in batches: provider calls that carry several mails (a "list") under one idempotency key.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `sql` and `schema` list (old, new)
//! replacements in the Worker's SQL. `breaks` is the invariant that the bug must violate.

use sealpost::ports::CallResult;

use super::{BASE, Planted};
use crate::invariant::Invariant;
use crate::store::Rewrite;

pub const ALL: [&Planted; 6] = [
    &ANY_REFUSAL_CLEARS_DOUBT,
    &NO_REFUSAL_CLEARS_DOUBT,
    &REPEATED_WITHOUT_A_MEMBER,
    &GIVEN_UP_IN_DOUBT,
    &IDS_IN_ANOTHER_ORDER,
    &REPEATED_FOR_THE_SUPPRESSED,
];

/// Drops the first mail from some repetitions of a batch request.
fn without_the_first(key: &str, body: &str, invocation: u64) -> (String, String) {
    let shorter = serde_json::from_str::<Vec<serde_json::Value>>(body)
        .ok()
        .filter(|mails| mails.len() > 1 && invocation.is_multiple_of(2))
        .map(|mails| serde_json::Value::from(mails[1..].to_vec()).to_string());
    (key.to_owned(), shorter.unwrap_or_else(|| body.to_owned()))
}

/// A retry omits one mail, as if its recipient had been suppressed, and so sends different bytes under the same key.
static REPEATED_WITHOUT_A_MEMBER: Planted = Planted {
    name: "the repetition of a batch leaves a mail out",
    breaks: Invariant::SameBytesOnRetry,
    request: without_the_first,
    ..BASE
};

/// `doubts` counts a mail's possibly accepted attempts. The factor is 1 for a mail sent alone, whose request id is its
/// own key, and 0 for a mail of a batch.
const BATCH_HAS_NO_DOUBTS: Rewrite = (
    " AS doubts, o.first_copy_provider",
    " * (o.request_id IS o.idempotency_key) AS doubts, o.first_copy_provider",
);

/// A batch counts as not accepted even if one of its mails is `sent` or `unknown`.
const IGNORE_SENT_MEMBERS: Rewrite = (
    "max(m.status IN ('sent', 'unknown')) AS may_be_accepted",
    "0 AS may_be_accepted",
);

/// The statement that discards a stored request no longer spares one that may have been accepted.
const DISCARD_WITHOUT_GUARD: Rewrite = (
    "NOT discarded.wants_second_copy) OR o.status IN ('sent', 'unknown', 'processing')",
    "false)",
);

/// The schema no longer forbids discarding such a request.
pub const DISCARD_WITHOUT_TRIGGER: Rewrite = (
    "SELECT raise(ABORT, 'a request that may have been accepted')",
    "SELECT 1",
);

/// The Worker treats every attempt of a batch as refused, and discards a request that may have been accepted.
static GIVEN_UP_IN_DOUBT: Planted = Planted {
    name: "a list that may have been accepted is given up",
    breaks: Invariant::SameBytesOnRetry,
    sql: &[BATCH_HAS_NO_DOUBTS, IGNORE_SENT_MEMBERS, DISCARD_WITHOUT_GUARD],
    schema: &[DISCARD_WITHOUT_TRIGGER],
    ..BASE
};

fn with_reversed_ids(response: CallResult) -> CallResult {
    let CallResult::Response {
        status,
        headers,
        body: Some(body),
    } = response
    else {
        return response;
    };
    let reversed_body = serde_json::from_slice::<serde_json::Value>(&body)
        .ok()
        .and_then(|mut json| {
            json.get_mut("data")?.as_array_mut()?.reverse();
            Some(json.to_string().into_bytes())
        });
    CallResult::Response {
        status,
        headers,
        body: Some(reversed_body.unwrap_or(body)),
    }
}

/// The message ids of a batch call are assigned to its mails in the wrong order.
static IDS_IN_ANOTHER_ORDER: Planted = Planted {
    name: "the ids of a batch are given in another order",
    breaks: Invariant::SentHasItsMessageId,
    response: with_reversed_ids,
    ..BASE
};

/// Only single mails, whose request id is their own idempotency key, are checked against the suppressions.
static REPEATED_FOR_THE_SUPPRESSED: Planted = Planted {
    name: "a list is repeated for the suppressed",
    breaks: Invariant::SuppressionsRespected,
    sql: &[(
        "= coalesce(r.recipient_hash, o.recipient_hash) ",
        "= coalesce(r.recipient_hash, o.recipient_hash) AND coalesce(o.request_id = o.idempotency_key, 1) ",
    )],
    ..BASE
};

fn as_a_bad_address(response: CallResult) -> CallResult {
    match response {
        CallResult::Response { status: 422, .. } => CallResult::Response {
            status: 422,
            headers: Vec::new(),
            body: Some(br#"{"name":"validation_error","message":"Invalid `to` field."}"#.to_vec()),
        },
        other @ (CallResult::Response { .. } | CallResult::TimedOut | CallResult::Disconnected) => other,
    }
}

/// Only a retry that is refused as malformed proves that earlier calls with the same bytes failed too. With this bug,
/// every 422 looks like that, so a mail that went out is reported as failed.
static ANY_REFUSAL_CLEARS_DOUBT: Planted = Planted {
    name: "refusals: each rules out the earlier calls",
    breaks: Invariant::NoFalseFailure,
    response: as_a_bad_address,
    ..BASE
};

/// A retry that is refused for a bad address proves that the earlier, identical call failed too.
///
/// With this bug, every batch seems to show signs of acceptance, so the proof is ignored. All its mails end as
/// `unknown` (possibly sent), and the valid ones are never sent.
static NO_REFUSAL_CLEARS_DOUBT: Planted = Planted {
    name: "refusals: none rules out an earlier call",
    breaks: Invariant::BatchSurvivesOneMail,
    sql: &[(" AS shows_acceptance", " OR true AS shows_acceptance")],
    ..BASE
};
