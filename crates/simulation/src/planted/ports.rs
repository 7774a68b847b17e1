//! Planted bugs at the Worker's interfaces to the provider, the queue and the database. Most misread a response, or
//! acknowledge a queue message too early.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `sql` lists (old, new) replacements in
//! the Worker's SQL. `breaks` is the invariant that the bug must violate.

use sealpost::pipeline::consume::AckOrRetry;
use sealpost::ports::CallResult;
use sealpost::ports::database::{DatabaseError, Rows};

use super::{BASE, Planted};
use crate::invariant::Invariant;

pub const ALL: [&Planted; 11] = [
    &CONFLICT_IS_SENT,
    &SUCCESS_WITHOUT_ID,
    &TIMEOUT_IS_REFUSAL,
    &CLIENT_CALLS_AGAIN,
    &ACKNOWLEDGED_FIRST,
    &BATCH_ACKNOWLEDGED,
    &DECISIONS_MISSING,
    &NOT_CLAIMED_IS_DONE,
    &NOT_QUARANTINED,
    &LOST_RESPONSE_IS_SUCCESS,
    &CONTENT_IN_THE_MESSAGE,
];

/// Fabricates a successful provider response with this message id.
fn fake_acceptance(id: &str) -> CallResult {
    CallResult::Response {
        status: 200,
        headers: Vec::new(),
        body: Some(serde_json::json!({ "id": id }).to_string().into_bytes()),
    }
}

/// A conflict over the idempotency key is treated as proof that the provider already has the mail.
static CONFLICT_IS_SENT: Planted = Planted {
    name: "each 409 is taken for sent",
    breaks: Invariant::SentHasItsMessageId,
    response: |response| match response {
        CallResult::Response { status: 409, .. } => fake_acceptance("sent-before"),
        CallResult::Response { .. } | CallResult::TimedOut | CallResult::Disconnected => response,
    },
    ..BASE
};

/// Any 2xx response counts as an acceptance, even without a message id.
static SUCCESS_WITHOUT_ID: Planted = Planted {
    name: "a 2xx without an id is booked as sent",
    breaks: Invariant::SentHasItsMessageId,
    response: |response| match &response {
        CallResult::Response {
            status: 200..=299,
            body,
            ..
        } => {
            let json = body.as_deref().and_then(|body| serde_json::from_slice(body).ok());
            let id = json.as_ref().and_then(|json: &serde_json::Value| json["id"].as_str());
            if id.is_some_and(|id| !id.is_empty()) {
                response
            } else {
                fake_acceptance("no-id")
            }
        }
        CallResult::Response { .. } | CallResult::TimedOut | CallResult::Disconnected => response,
    },
    ..BASE
};

/// A missing response is treated as a refusal.
static TIMEOUT_IS_REFUSAL: Planted = Planted {
    name: "a timeout is taken for a refusal",
    breaks: Invariant::NoFalseFailure,
    response: |response| match response {
        CallResult::TimedOut | CallResult::Disconnected => CallResult::Response {
            status: 422,
            headers: Vec::new(),
            body: Some(br#"{"statusCode":422,"name":"validation_error","message":"no answer"}"#.to_vec()),
        },
        CallResult::Response { .. } => response,
    },
    ..BASE
};

/// The HTTP client retries an interrupted request, as many do by default, even if the provider has no idempotency keys.
static CLIENT_CALLS_AGAIN: Planted = Planted {
    name: "the client repeats a lost call by itself",
    breaks: Invariant::OnlyPermittedCalls,
    calls_again: true,
    ..BASE
};

/// A queue batch is acknowledged as soon as its handler starts.
static ACKNOWLEDGED_FIRST: Planted = Planted {
    name: "acknowledged before it is settled",
    breaks: Invariant::AckAfterWrite,
    acknowledges_first: true,
    ..BASE
};

/// One acknowledged message acknowledges the whole queue batch.
static BATCH_ACKNOWLEDGED: Planted = Planted {
    name: "a batch is acknowledged when one message was done",
    breaks: Invariant::AckAfterWrite,
    decisions: |decisions| {
        if decisions.contains(&AckOrRetry::Acknowledge) {
            vec![AckOrRetry::Acknowledge; decisions.len()]
        } else {
            decisions
        }
    },
    ..BASE
};

/// The loop over a queue batch stops at the first message that needs a retry.
static DECISIONS_MISSING: Planted = Planted {
    name: "no decision after the first retry of a batch",
    breaks: Invariant::AckAfterWrite,
    decisions: |mut decisions| {
        let retry = decisions
            .iter()
            .position(|decision| *decision != AckOrRetry::Acknowledge);
        decisions.truncate(retry.map_or(decisions.len(), |at| at + 1));
        decisions
    },
    ..BASE
};

/// A mail that another consumer is processing is treated as finished.
static NOT_CLAIMED_IS_DONE: Planted = Planted {
    name: "a row that could not be claimed is taken for done",
    breaks: Invariant::AckAfterWrite,
    sql: &[(
        "SELECT o.id, o.status, o.cause, o.updated_at,",
        "SELECT o.id, iif(o.status = 'processing', 'sent', o.status) AS status, o.cause, o.updated_at,",
    )],
    ..BASE
};

/// An unreadable queue message is acknowledged without being quarantined.
static NOT_QUARANTINED: Planted = Planted {
    name: "unknown messages are acknowledged and kept nowhere",
    breaks: Invariant::AckAfterWrite,
    sql: &[(
        "FROM json_each(:quarantined) j WHERE true",
        "FROM json_each(:quarantined) j WHERE false",
    )],
    ..BASE
};

/// A lost database response is treated as a success with no rows.
static LOST_RESPONSE_IS_SUCCESS: Planted = Planted {
    name: "a lost answer of the database is taken for success",
    breaks: Invariant::AckAfterWrite,
    database: |result, statements| match result {
        Err(DatabaseError::Ambiguous) => Ok(vec![Rows::default(); statements]),
        other => other,
    },
    ..BASE
};

/// The queue message carries the mail's content, as if to save a database read.
static CONTENT_IN_THE_MESSAGE: Planted = Planted {
    name: "the message carries the letter",
    breaks: Invariant::NoPersonalDataLeak,
    publish: |sim, messages| {
        let with_content = |mut message: sealpost::ports::QueueMessage| {
            let mut body: serde_json::Value = serde_json::from_str(&message.body).expect("an envelope");
            let id = body["outboxId"].as_str().unwrap_or_default().to_owned();
            body["letter"] = sim
                .store
                .one_text("SELECT body FROM letters WHERE outbox_id = ?1", &id)
                .into();
            message.body = body.to_string();
            message
        };
        messages.into_iter().map(with_content).collect()
    },
    ..BASE
};
