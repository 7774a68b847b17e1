//! `GET /v1/intents/{id}`: one mail's state and history, without personal data. (The API calls a recorded mail an
//! *intent*.)

use super::handler::{Context, Failure, no_such_intent, time};
use crate::db::operate::inspect;
use crate::http::responses::{Time, responses};
use crate::mail::attempt::Outcome;
use crate::mail::status::{Phase, Status};
use crate::ports::World;

/// The handler for operators. Requests from apps go through `run.rs`.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<MailRecord, Failure> {
    mail_record(context.world, context.mail_id()?).await
}

/// Responds with a mail's state, attempts, state changes and provider events.
pub(crate) async fn mail_record(world: &impl World, id: &str) -> Result<MailRecord, Failure> {
    let history = inspect::mail_history(world.database(), id)
        .await?
        .ok_or_else(no_such_intent)?;
    let attempts = history
        .attempts
        .into_iter()
        .map(|attempt| Attempt {
            id: attempt.id,
            opened_at: time(attempt.opened_at),
            closed_at: attempt.closed_at.map(time),
            outcome: attempt.outcome,
            http_status: attempt.http_status,
            code: attempt.error,
            provider: attempt.provider,
        })
        .collect();
    let events = history
        .events
        .into_iter()
        .map(|event| StateChange {
            from: event.from_status,
            to: event.to_status,
            cause: event.cause,
            at: time(event.at),
            replay_batch: event.replay_batch,
        })
        .collect();
    let provider_events = history
        .provider_events
        .into_iter()
        .map(|provider_event| ProviderEvent {
            event_type: provider_event.event_type,
            detail: provider_event.detail,
            at: time(provider_event.at),
            received_at: time(provider_event.received_at),
            recipient_unclear: provider_event.recipient_unclear,
        })
        .collect();
    let row = history.intent;
    // If the mail was sent again as a new one, the fields about its state come from that replacement.
    let effective = inspect::effective_row(world.database(), &row).await?;
    Ok(MailRecord {
        second_copy: second_copy(&row),
        id: row.id,
        seq: row.seq,
        family: row.family,
        revision: row.revision,
        app: row.app,
        recipients: row.recipients,
        recipients_left_out: row.recipients_left_out,
        status: effective.status,
        cause: effective.cause,
        state_of: row.state_of,
        dead_letter_class: effective.dead_class,
        delivery: effective.delivery,
        delivery_at: effective.delivery_at.map(time),
        delivery_detail: effective.delivery_detail,
        resend: row.resend,
        resend_of: row.resend_of,
        replay_batch: row.replay_batch,
        batch_id: row.batch_id,
        resolved_at: row.resolved_at.map(time),
        attempt_count: row.attempt_count,
        claim_count: row.claim_count,
        publish_count: row.publish_count,
        // In an outage, the provider is tested by new mails, and once a minute by a waiting one. For the other waiting
        // mails, `nextAttemptAt` is when the pause runs out or last did, so it can be in the past.
        next_attempt_at: effective.next_attempt_at.map(time),
        not_before: row.not_before.map(time),
        not_after: row.not_after.map(time),
        provider: effective.provider,
        provider_message_id: effective.provider_message_id,
        last_error: effective.last_error,
        created_at: time(row.created_at),
        updated_at: time(effective.updated_at),
        settled_at: effective.settled_at.map(time),
        attempts,
        events,
        provider_events,
    })
}

/// Describes a mail's deliberate second send. Returns `None` if there was none and none is planned.
///
/// With the setting `at_least_once`, a mail whose first attempt got no clear response is sent again, at the risk of a
/// duplicate. `first_copy_provider` is set once that is decided.
pub(super) fn second_copy(row: &inspect::IntentRow) -> Option<SecondCopy> {
    let first = row.first_copy_provider.clone()?;
    let second = match (&row.second_copy_provider, row.status) {
        (Some(second), Status::Sent) => {
            format!("was sent a second time, through {second}. The recipient may have two copies")
        }
        (Some(second), _) => {
            format!("was sent a second time, through {second}. The recipient may have two copies, one or none")
        }
        (None, status) if status.phase() == Phase::Open => {
            "will be sent a second time. The recipient may get two copies".to_owned()
        }
        (None, _) => return None,
    };
    Some(SecondCopy {
        text: format!("No clear response came from {first}, so the email {second}."),
        first_provider: first,
        provider: row.second_copy_provider.clone(),
    })
}

responses! {
    /// One call to the provider.
    struct Attempt {
        id: String,
        opened_at: Time,
        closed_at: Option<Time>,
        outcome: Option<Outcome>,
        http_status: Option<u16>,
        // The error code, if the call failed.
        code: Option<String>,
        /// The provider that was called, if the attempt is stored with it.
        #[serde(skip_serializing_if = "Option::is_none")]
        provider: Option<String>,
    }

    /// For a mail whose family has `at_least_once`: it was sent a second time, or is about to be.
    struct SecondCopy {
        /// The provider that gave no clear response to the first copy.
        first_provider: String,
        /// The provider that has, or may have, accepted the second; null while that waits.
        provider: Option<String>,
        /// A readable description.
        text: String,
    }

    /// One change of state.
    struct StateChange {
        from: Option<Status>,
        to: Status,
        cause: String,
        at: Time,
        #[serde(skip_serializing_if = "Option::is_none")]
        replay_batch: Option<String>,
    }

    /// An event that the provider reported about the mail.
    #[serde(rename = "Receipt")]
    struct ProviderEvent {
        #[serde(rename = "news")]
        event_type: String,
        detail: Option<String>,
        at: Time,
        received_at: Time,
        // True if the mail has several recipients, and the provider did not specify which one is meant.
        recipient_unclear: bool,
    }

    /// An intent's state and history, without personal data.
    #[serde(rename = "Story")]
    struct MailRecord {
        id: String,
        // Its sequence number, which rises in the order of recording.
        seq: i64,
        family: String,
        // The number that an app raises to send another mail with the same deduplication key.
        revision: u32,
        app: Option<String>,
        recipients: usize,
        recipients_left_out: usize,
        status: Status,
        // The reason code for `status`.
        cause: String,
        /// The id of its replacement, if the state shown is that mail's. The attempts are still its own.
        #[serde(skip_serializing_if = "Option::is_none")]
        state_of: Option<String>,
        // For a mail that was set aside for an operator: whether our side (`pipeline`) or the `recipient` is at fault.
        dead_letter_class: Option<String>,
        // The result that the provider reported after accepting the mail, such as `delivered` or `bounced`.
        delivery: Option<String>,
        delivery_at: Option<Time>,
        delivery_detail: Option<String>,
        // If an operator created this mail by resending an `unknown` one: the number of this repetition (otherwise
        // 0), and the earlier mail's id.
        resend: u32,
        resend_of: Option<String>,
        // The name of the replay (an app's submission of a backlog) that recorded the mail, if any.
        replay_batch: Option<String>,
        // The id of its request to the provider, if that is a batch.
        batch_id: Option<String>,
        // For a mail with an unknown outcome: when an operator chose to send it again.
        resolved_at: Option<Time>,
        attempt_count: u32,
        // How often a Worker has locked the mail for sending, and how often it was put on the queue.
        claim_count: u32,
        publish_count: u32,
        next_attempt_at: Option<Time>,
        not_before: Option<Time>,
        not_after: Option<Time>,
        /// The provider that its request was made for, which may be the fallback.
        provider: Option<String>,
        provider_message_id: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        second_copy: Option<SecondCopy>,
        last_error: Option<String>,
        created_at: Time,
        updated_at: Time,
        // When the mail reached a final state.
        settled_at: Option<Time>,
        attempts: Vec<Attempt>,
        events: Vec<StateChange>,
        #[serde(rename = "receipts")]
        provider_events: Vec<ProviderEvent>,
    }
}
