//! Quarantines queue messages and provider events that cannot be processed: they are stored for an operator to inspect,
//! and only then acknowledged. If storing fails, they are retried.
//!
//! A valid queue message is an *envelope*: JSON with a mail's id. A message is quarantined if it is no envelope, or if
//! no mail has that id. The main queue and the dead-letter queue both pass their batches through `handle_batch`, which
//! sorts such messages out.

use std::collections::BTreeMap;

use sha2::{Digest, Sha256};

use crate::db::operate::quarantine::{UnreadableInput, quarantine};
use crate::mail::codes::LogCode;
use crate::mail::envelope::{Envelope, EnvelopeError};
use crate::pipeline::consume::{AckOrRetry, ReceivedMessage, redelivery_delay};
use crate::ports::database::DatabaseError;
use crate::ports::{Field, Level, Log as _, World};

/// The bytes of a queue message that are stored, beside its hash and length. An envelope of ours is far shorter.
const BODY_BYTES_MAX: usize = 16 * 1024;
/// How many bytes of a provider event are stored: ten times the length of a large one. An acknowledged event is never
/// resent, so a truncated part is lost.
const EVENT_BODY_BYTES_MAX: usize = 64 * 1024;
/// The stored `source` of quarantined provider events.
const PROVIDER_EVENTS: &str = "receipts";
/// Bytes of an event's id that are kept; the provider's have about 40.
const EVENT_ID_BYTES_MAX: usize = 256;
/// The most that JSON escaping can expand one byte: a control character becomes six, as in `\u0000`.
const ESCAPED_BYTES_MAX: usize = 6;
/// Bytes of an entry beside its body: hash, codes, names and punctuation, rounded up.
const ENTRY_BYTES: usize = 512;
/// The size limit of one statement's argument. Without it, a batch of long bodies would be refused on every retry.
const STATEMENT_BYTES_MAX: usize = crate::db::LIST_BYTES_MAX;

/// How the queue messages of one mail are to be handled.
pub(super) enum MessageOutcome {
    /// The mail's state is known, and its messages get this decision.
    Decided(AckOrRetry),
    /// Like `Decided`, but a message on its first delivery gets a decision of its own.
    ByDelivery { first: AckOrRetry, later: AckOrRetry },
    /// The database has no such mail, so the messages are quarantined.
    MailMissing,
}

/// Handles one batch of a queue whose messages each name a mail, and returns a decision for each message, in their
/// order. `source` is the queue: `queue` or `dead_letter_queue`.
///
/// `process` gets the ids of the mails, each once, and is not called if there are none. The messages of a mail for
/// which it returns no outcome are retried.
pub(super) async fn handle_batch(
    world: &impl World,
    source: &'static str,
    messages: &[ReceivedMessage],
    process: impl AsyncFnOnce(&[&str]) -> BTreeMap<String, MessageOutcome>,
) -> Vec<AckOrRetry> {
    // A message is retried unless something else is decided below.
    let retries = messages.iter().map(|message| redelivery_delay(message.attempts));
    let mut batch = Batch {
        source,
        messages,
        decisions: retries.collect(),
    };

    let mut indexes_by_id: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    let mut unreadable = Vec::new();
    for (index, message) in messages.iter().enumerate() {
        match Envelope::read(message.body.as_deref()) {
            Ok(envelope) => indexes_by_id.entry(envelope.outbox_id).or_default().push(index),
            Err(error) => unreadable.push((index, envelope_code(error))),
        }
    }
    batch.quarantine(world, &unreadable).await;
    if indexes_by_id.is_empty() {
        return batch.decisions;
    }

    let ids: Vec<&str> = indexes_by_id.keys().map(String::as_str).collect();
    let outcomes = process(&ids).await;
    let mut orphans = Vec::new();
    for (id, indexes) in indexes_by_id {
        for index in indexes {
            match outcomes.get(&id) {
                Some(MessageOutcome::Decided(decision)) => batch.decide(index, *decision),
                Some(MessageOutcome::ByDelivery { first, later }) => {
                    let is_first = messages.get(index).is_some_and(|message| message.attempts <= 1);
                    batch.decide(index, if is_first { *first } else { *later });
                }
                Some(MessageOutcome::MailMissing) => orphans.push((index, "envelope_without_row")),
                // Without an outcome, the message keeps its default, a retry.
                None => {}
            }
        }
    }
    batch.quarantine(world, &orphans).await;
    batch.decisions
}

/// The messages of one batch of a queue, and what becomes of each.
struct Batch<'a> {
    /// Which queue they came from: `queue` or `dead_letter_queue`.
    source: &'static str,
    messages: &'a [ReceivedMessage],
    /// One for each message, in the same order.
    decisions: Vec<AckOrRetry>,
}

impl Batch<'_> {
    fn decide(&mut self, index: usize, decision: AckOrRetry) {
        if let Some(place) = self.decisions.get_mut(index) {
            *place = decision;
        }
    }

    /// Stores and acknowledges messages. Each entry is a message's index and the reason for its quarantine.
    async fn quarantine(&mut self, world: &impl World, entries: &[(usize, &'static str)]) {
        // Split the entries into chunks that one statement can carry. Usually there is one.
        let (mut chunk, mut chunk_bytes) = (Vec::new(), 0);
        for &(index, reason) in entries {
            let bytes = self.body(index).len().min(BODY_BYTES_MAX) * ESCAPED_BYTES_MAX + ENTRY_BYTES;
            if chunk_bytes + bytes > STATEMENT_BYTES_MAX {
                self.quarantine_chunk(world, &chunk).await;
                (chunk, chunk_bytes) = (Vec::new(), 0);
            }
            chunk.push((index, reason));
            chunk_bytes += bytes;
        }
        self.quarantine_chunk(world, &chunk).await;
    }

    async fn quarantine_chunk(&mut self, world: &impl World, entries: &[(usize, &'static str)]) {
        let mut inputs: Vec<UnreadableInput> = Vec::new();
        for &(index, reason) in entries {
            let body = self.body(index);
            // A valid envelope gets here only if its mail does not exist. That mail's id is stored as the entry's
            // `origin`.
            let origin = Envelope::read(Some(body)).ok().map(|envelope| envelope.outbox_id);
            let input = quarantined_body(self.source, reason, origin, body);
            log_quarantined(world, reason);
            if inputs.iter().all(|other| other.hash != input.hash) {
                inputs.push(input);
            }
        }
        if !inputs.is_empty() && store(world, &inputs).await.is_ok() {
            for &(index, _) in entries {
                self.decide(index, AckOrRetry::Acknowledge);
            }
        }
    }

    /// The body of a message; empty if it could not be read.
    fn body(&self, index: usize) -> &str {
        self.messages
            .get(index)
            .and_then(|message| message.body.as_deref())
            .unwrap_or_default()
    }
}

/// Quarantines a correctly signed provider event that cannot be parsed or has an unknown type.
///
/// `event_id` is the provider's id. A repeated event yields the same entry. Invalid UTF-8 is stored as replacement
/// characters.
///
/// # Errors
/// [`DatabaseError`]; then the provider has to send it again.
pub(crate) async fn quarantine_provider_event(
    world: &impl World,
    reason: &'static str,
    event_id: &str,
    body: &[u8],
) -> Result<(), DatabaseError> {
    let body = String::from_utf8_lossy(body);
    let origin = event_id.get(..event_id.floor_char_boundary(EVENT_ID_BYTES_MAX));
    let entry = quarantined_body(PROVIDER_EVENTS, reason, origin.map(str::to_owned), &body);
    log_quarantined(world, reason);
    store(world, &[entry]).await
}

async fn store(world: &impl World, inputs: &[UnreadableInput]) -> Result<(), DatabaseError> {
    quarantine(world.database(), inputs, world.now())
        .await
        .inspect_err(|error| world.log().warn(LogCode::QuarantineFailed, error.code()))
}

fn log_quarantined(world: &impl World, reason: &'static str) {
    world.log().write(
        Level::Alarm,
        LogCode::InputQuarantined,
        &[("reason", Field::Code(reason))],
    );
}

/// Builds a quarantine entry. Its hash identifies repeats of the same input; zero bytes separate the hashed fields.
fn quarantined_body(source: &'static str, reason: &'static str, origin: Option<String>, body: &str) -> UnreadableInput {
    let hash = Sha256::new_with_prefix(format!("{source}\0{reason}\0")).chain_update(body);
    let bytes_max = if source == PROVIDER_EVENTS {
        EVENT_BODY_BYTES_MAX
    } else {
        BODY_BYTES_MAX
    };
    let stored_bytes = body.floor_char_boundary(bytes_max);
    UnreadableInput {
        hash: hex::encode(hash.finalize()),
        source,
        reason,
        origin,
        body: body.get(..stored_bytes).unwrap_or_default().to_owned(),
        body_bytes: body.len(),
    }
}

fn envelope_code(error: EnvelopeError) -> &'static str {
    match error {
        EnvelopeError::NotText => "envelope_not_text",
        EnvelopeError::TooLong => "envelope_too_long",
        EnvelopeError::Unreadable => "envelope_unreadable",
        EnvelopeError::KindUnknown => "envelope_kind_unknown",
        EnvelopeError::VersionUnknown => "envelope_version_unknown",
        EnvelopeError::IdInvalid => "envelope_id_invalid",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_input_is_one_entry_and_another_source_or_reason_is_another() {
        let entry = |source, reason, body: &str| quarantined_body(source, reason, None, body).hash;
        let first = entry("receipts", "event_unreadable", "{}");
        assert_eq!(first, entry("receipts", "event_unreadable", "{}"));
        for other in [
            entry("queue", "event_unreadable", "{}"),
            entry("receipts", "event_unknown", "{}"),
            entry("receipts", "event_unreadable", "{} "),
            // The hash also covers the part that is truncated.
            entry("receipts", "event_unreadable", &"x".repeat(EVENT_BODY_BYTES_MAX + 1)),
            entry("receipts", "event_unreadable", &"x".repeat(EVENT_BODY_BYTES_MAX + 2)),
        ] {
            assert_ne!(first, other);
        }
    }

    #[test]
    fn a_body_is_truncated_between_characters_and_keeps_its_original_length() {
        for (source, limit) in [
            ("queue", BODY_BYTES_MAX),
            ("dead_letter_queue", BODY_BYTES_MAX),
            ("receipts", EVENT_BODY_BYTES_MAX),
        ] {
            let whole = format!("x{}", "\u{e9}".repeat(limit));
            let entry = quarantined_body(source, "event_unreadable", Some("msg_1".to_owned()), &whole);
            // The body is one byte followed by two-byte characters, so the limit falls inside a character, and the cut
            // comes one byte earlier.
            assert_eq!(
                (entry.body.len(), entry.body_bytes),
                (limit - 1, 2 * limit + 1),
                "{source}"
            );
            assert_eq!(entry.origin.as_deref(), Some("msg_1"));
        }
        let short = quarantined_body("receipts", "event_unreadable", None, "");
        assert_eq!((short.body.len(), short.body_bytes), (0, 0));
    }
}
