//! Fuzzes the consumers of the main queue and the dead-letter queue with unreadable messages.
//!
//! Such a message must be stored in the quarantine (table `parking`) for an operator to inspect, before it is
//! acknowledged. If it cannot be stored, it must be retried.

use libsql::Value as Sql;
use proptest::prelude::*;
use sealpost::mail::envelope::{Envelope, KIND};
use sealpost::pipeline::consume::consume;
use sealpost::pipeline::consume::{AckOrRetry, ReceivedMessage};
use sealpost::pipeline::dead_letter::consume_dead_letters;
use sealpost::ports::database::{Database, DatabaseError, Statement, Transaction};
use serde_json::json;

use crate::document::{apply_mutations, mutations};
use crate::endpoints::config;
use crate::hostile::{self, MARK};
use crate::world::{StubDatabase, block_on, with_database, with_engine};

/// The quarantine truncates a body to this size.
const KEPT_BYTES_MAX: usize = 16 * 1024;

fn body() -> impl Strategy<Value = Option<String>> {
    prop_oneof![
        2 => mutations(&["kind", "version", "outboxId"]).prop_map(|mutations| {
            let envelope = json!({ "kind": KIND, "version": 1, "outboxId": "inv_0123456789" });
            Some(String::from_utf8_lossy(&apply_mutations(&envelope, &mutations)).into_owned())
        }),
        4 => hostile::text().prop_map(Some),
        1 => (KEPT_BYTES_MAX - 5..KEPT_BYTES_MAX + 5, prop::sample::select(vec!["\u{1}", "\"", "\u{e9}", "\u{1f600}", "\0"]))
            .prop_map(|(length, piece)| Some(format!("x{}", piece.repeat(length / piece.len() + 1)))),
        1 => Just(None),
    ]
}

fn deliveries() -> impl Strategy<Value = Vec<ReceivedMessage>> {
    let delivery =
        (body(), prop_oneof![1_u32..5, any::<u32>()]).prop_map(|(body, attempts)| ReceivedMessage { body, attempts });
    prop::collection::vec(delivery, 0..6)
}

fn sql(database: &impl Database, sql: &'static str) -> Vec<Vec<Sql>> {
    let rows = block_on(database.run(Transaction::write(vec![Statement::new(sql, Vec::new())])))
        .expect("a test's statement runs");
    rows.into_iter().next().expect("one result").rows
}

/// Returns the stored text and the original size of each quarantined message.
fn quarantined_bodies(database: &impl Database) -> Vec<(String, usize)> {
    let rows = sql(database, "SELECT body, body_bytes FROM parking ORDER BY rowid");
    rows.into_iter()
        .map(|row| match (&row[0], &row[1]) {
            (Sql::Text(body), Sql::Integer(bytes)) => (body.clone(), usize::try_from(*bytes).unwrap()),
            other => panic!("not a parked body: {other:?}"),
        })
        .collect()
}

/// The prefix of a text that the quarantine stores.
fn stored_prefix(text: &str) -> &str {
    &text[..text.floor_char_boundary(KEPT_BYTES_MAX)]
}

#[test]
fn unreadable_messages_are_quarantined_and_acknowledged() {
    let world = with_engine();
    let config = config();
    proptest!(|(deliveries in deliveries(), from_dead_letter_queue in any::<bool>())| {
        sql(world.database(), "DELETE FROM parking");
        let decisions = if from_dead_letter_queue {
            block_on(consume_dead_letters(&world, &config, &deliveries))
        } else {
            block_on(consume(&world, &world.broker, &config, &deliveries))
        };
        // The database has no mails, so even valid messages are quarantined, and then acknowledged.
        prop_assert_eq!(decisions, vec![AckOrRetry::Acknowledge; deliveries.len()]);
        // `MARK` occurs only in the input, so this checks that no body is logged.
        prop_assert!(!world.logs.take().contains(MARK));
        // Drop the recorded requests, which would otherwise pile up over all cases.
        world.transport.take_round_trips();
        let quarantined_bodies = quarantined_bodies(world.database());
        for (body, bytes) in &quarantined_bodies {
            prop_assert!(body.len() <= KEPT_BYTES_MAX && body.len() <= *bytes);
        }
        for delivery in &deliveries {
            let body = delivery.body.as_deref().unwrap_or_default();
            prop_assert!(quarantined_bodies.iter().any(|(text, bytes)| text == stored_prefix(body) && *bytes == body.len()), "{body:?}");
        }
    });
}

#[test]
fn a_full_batch_of_the_longest_bodies_is_kept() {
    let world = with_engine();
    for (round, piece) in ["\u{1}", "\"", "\u{1f600}", "a"].into_iter().enumerate() {
        // The limits of Cloudflare Queues: 100 messages of 128 kB. The prefix makes each body unique.
        let deliveries: Vec<ReceivedMessage> = (0..100)
            .map(|number| ReceivedMessage {
                body: Some(format!("{round} {number} {}", piece.repeat(128_000 / piece.len()))),
                attempts: 1,
            })
            .collect();
        let decisions = block_on(consume(&world, &world.broker, &config(), &deliveries));
        assert_eq!(decisions, vec![AckOrRetry::Acknowledge; 100], "{piece:?}");
        assert_eq!(quarantined_bodies(world.database()).len(), 100 * (round + 1));
    }
}

proptest! {
    #[test]
    fn a_message_that_cannot_be_quarantined_is_retried(deliveries in deliveries(), from_dead_letter_queue in any::<bool>()) {
        let world = with_database(StubDatabase(Err(DatabaseError::Busy)));
        let config = config();
        let decisions = if from_dead_letter_queue {
            block_on(consume_dead_letters(&world, &config, &deliveries))
        } else {
            block_on(consume(&world, &world.broker, &config, &deliveries))
        };
        prop_assert_eq!(decisions.len(), deliveries.len());
        for decision in decisions {
            match decision {
                AckOrRetry::Retry { delay_seconds } => prop_assert!((1..=86_400).contains(&delay_seconds)),
                AckOrRetry::Acknowledge => prop_assert!(false, "acknowledged and forgotten"),
            }
        }
    }
}

#[test]
fn a_message_for_a_missing_mail_is_quarantined() {
    let world = with_engine();
    let body = Envelope::for_mail("inv_0123456789").to_body();
    let deliveries = [ReceivedMessage {
        body: Some(body.clone()),
        attempts: 1,
    }];
    assert_eq!(
        block_on(consume(&world, &world.broker, &config(), &deliveries)),
        [AckOrRetry::Acknowledge]
    );
    assert_eq!(quarantined_bodies(world.database()), [(body.clone(), body.len())]);
}
