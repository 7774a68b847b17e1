//! The scenarios (paths) of the simulation's `exhaustive` search, which injects every fault at each of their steps. The
//! consumer's paths are in `consumer.rs`.
//!
//! A fact is a business event that should cause one mail. In each path, `prepare` brings the mails into a state, and
//! `start` starts the handler under test, which `role` names. Arguments such as `&[0, 2]` are indexes into the path's
//! `facts`. `at_least` is the minimum number of IO steps, and `pairs` enables combinations of two faults.
//!
//! The intake records an app's new mails. The relay is the periodic job that queues the due ones, and a tick is one run
//! of it. A mail is "in doubt" if the provider may have accepted it. `Profile::Short` shortens leases and timeouts.
//!
//! `stage.called` submits mails and makes one provider call with the given outcome. `stage.until_relay` advances the
//! clock until the mails are due for the relay. `invocations` is how many runs of the handler belong to the path.

mod consumer;

use super::Path;
use crate::oracle::Role;
use crate::script::Io;
use crate::setting::{Fact, HELD_FAMILY, Profile, START_MS};
use crate::stage::{LOST_RESPONSE, Stage, UNAVAILABLE};

/// A queue message that cannot be parsed.
const UNREADABLE_MESSAGE: &str = "hello";
/// A valid queue message for a mail that does not exist.
const ORPHAN_MESSAGE: &str = r#"{"kind":"sealpost-outbox","version":1,"outboxId":"ntc_00000000000000000000000000"}"#;

/// Builds `count` plain mails.
fn notices(count: u32) -> Vec<Fact> {
    (0..count).map(|number| Fact::new(number, "notice")).collect()
}

fn one_notice() -> Vec<Fact> {
    notices(1)
}

/// Three facts of different families. The first has attachments.
fn three_families() -> Vec<Fact> {
    vec![
        Fact::new(0, "report"),
        Fact::new(1, "notice"),
        Fact::new(2, "invitation"),
    ]
}

/// One fact for each state in which the relay can find a mail.
fn for_the_relay() -> Vec<Fact> {
    let mut facts = notices(5);
    facts.push(Fact::new(5, HELD_FAMILY));
    facts.push(Fact::new(6, "invitation"));
    facts.push(Fact::with_window(7, "notice", None, Some(START_MS + 120_000)));
    facts
}

fn nothing(_: &Stage) {}

const DATABASE_AND_CALL: &[(Io, usize)] = &[(Io::Database, 3), (Io::Provider, 1), (Io::Acknowledge, 1)];

/// The defaults that each path overrides: a consumer gets one enqueued mail of the family `notice`.
const DEFAULTS: Path = Path {
    name: "",
    profile: Profile::Usual,
    facts: one_notice,
    prepare: |stage| stage.enqueued(&[0]),
    start: |stage| _ = stage.consumer(&[0], &[]),
    role: Role::Consumer,
    invocations: 1,
    at_least: DATABASE_AND_CALL,
    pairs: true,
};

pub fn all() -> impl Iterator<Item = &'static Path> {
    INTAKE.iter().chain(consumer::ALL).chain(OTHERS)
}

const INTAKE: &[Path] = &[
    Path {
        name: "intake, one fact",
        prepare: nothing,
        start: |stage| stage.submit(&[0]),
        role: Role::Intake,
        at_least: &[(Io::Database, 2), (Io::Queue, 1)],
        ..DEFAULTS
    },
    Path {
        name: "intake, three facts, one of them known",
        facts: three_families,
        prepare: |stage| stage.enqueued(&[1]),
        start: |stage| stage.submit(&[0, 1, 2]),
        role: Role::Intake,
        at_least: &[(Io::Database, 2), (Io::Queue, 1)],
        pairs: false,
        ..DEFAULTS
    },
    Path {
        name: "intake, a repetition races",
        prepare: nothing,
        start: |stage| {
            stage.submit(&[0]);
            stage.submit(&[0]);
        },
        role: Role::Intake,
        invocations: 2,
        at_least: &[(Io::Database, 3), (Io::Queue, 1)],
        pairs: false,
        ..DEFAULTS
    },
];

const OTHERS: &[Path] = &[
    Path {
        name: "relay, a row that is still pending",
        prepare: |stage| {
            stage.pending(&[0]);
            stage.assert_status(&[0], "pending");
            stage.until_relay(&[0]);
        },
        start: |stage| _ = stage.tick(),
        role: Role::Relay,
        at_least: &[(Io::Database, 4), (Io::Queue, 1)],
        ..DEFAULTS
    },
    Path {
        name: "relay, a row in every state that it finds",
        profile: Profile::Short,
        facts: for_the_relay,
        prepare: |stage| {
            // Mail 1 waits for a retry. The consumers of 3 and 4 crashed, with and without an open attempt. Mail 2 lost
            // its queue message. The rest were never queued: 5 is on hold, 6 is paused, and 7 has a deadline.
            stage.called(&[1], LOST_RESPONSE);
            stage.claimed(&[3]);
            stage.enqueued(&[2]);
            stage.pending(&[0, 5, 6, 7]);
            stage.claimed_without_attempt(&[4]);
            stage.until_relay(&[0, 1, 2, 3, 4, 6, 7]);
            stage.sim.pause("invitation", 3_600_000);
        },
        start: |stage| _ = stage.tick(),
        role: Role::Relay,
        at_least: &[(Io::Database, 4), (Io::Queue, 1)],
        pairs: false,
        ..DEFAULTS
    },
    Path {
        name: "relay, a health check",
        profile: Profile::SecondCopy,
        prepare: |stage| {
            // This profile has a fallback provider, so the outage pauses the first one until a health check passes.
            stage.called(&[0], UNAVAILABLE);
            stage.wait(60_000);
        },
        start: |stage| _ = stage.tick(),
        role: Role::Relay,
        at_least: &[(Io::Database, 4), (Io::Provider, 1)],
        pairs: false,
        ..DEFAULTS
    },
    Path {
        name: "relay, something to prune",
        facts: three_families,
        prepare: |stage| {
            stage.enqueued(&[0, 2]);
            stage.consumer(&[0, 2], &[]);
            // After nine days, the sent mails are past their retention.
            stage.wait(9 * 86_400_000);
            stage.assert_status(&[0, 2], "sent");
            stage.enqueued(&[1]);
            stage.until_relay(&[1]);
        },
        start: |stage| _ = stage.tick(),
        role: Role::Relay,
        at_least: &[(Io::Database, 4), (Io::Queue, 1)],
        pairs: false,
        ..DEFAULTS
    },
    Path {
        name: "dead letters, open, settled, claimed and strange",
        profile: Profile::Short,
        facts: three_families,
        prepare: |stage| {
            // The dead-letter queue delivers messages for a waiting ("open") mail 0, a sent ("settled") mail 1, and
            // mail 2, which a consumer has claimed (leased). Two "strange" messages belong to no mail.
            stage.enqueued(&[1]);
            stage.consumer(&[1], &[]);
            stage.wait(3_000);
            stage.assert_status(&[1], "sent");
            stage.claimed(&[2]);
            stage.enqueued(&[0]);
        },
        start: |stage| _ = stage.dead_letter_consumer(&[0, 1, 2], &[UNREADABLE_MESSAGE, ORPHAN_MESSAGE]),
        role: Role::DeadLetters,
        at_least: &[(Io::Database, 3), (Io::Acknowledge, 1)],
        pairs: false,
        ..DEFAULTS
    },
    Path {
        name: "dead letters, an open row",
        start: |stage| _ = stage.dead_letter_consumer(&[0], &[]),
        role: Role::DeadLetters,
        at_least: &[(Io::Database, 1), (Io::Acknowledge, 1)],
        ..DEFAULTS
    },
    Path {
        name: "an event, a retry in doubt",
        prepare: |stage| stage.called(&[0], LOST_RESPONSE),
        // Delivers a provider event. The last argument is whether the event carries Sealpost's id of the mail.
        start: |stage| stage.send_event(0, "complained", true),
        role: Role::Receipts,
        at_least: &[(Io::Database, 1)],
        ..DEFAULTS
    },
    Path {
        name: "an event, its worker died after the acceptance",
        profile: Profile::Short,
        prepare: |stage| {
            stage.enqueued(&[0]);
            stage.claimed_after_acceptance(&[0]);
        },
        start: |stage| stage.send_event(0, "bounced", true),
        role: Role::Receipts,
        at_least: &[(Io::Database, 1)],
        ..DEFAULTS
    },
    Path {
        name: "an event without our id, which waits for the answer's repetition",
        // The event can be matched to its mail only once a retry has returned the provider's message id.
        prepare: |stage| stage.called(&[0], LOST_RESPONSE),
        start: |stage| stage.send_event(0, "bounced", false),
        role: Role::Receipts,
        at_least: &[(Io::Database, 1)],
        pairs: false,
        ..DEFAULTS
    },
    Path {
        name: "send again",
        profile: Profile::WindowZero,
        // This provider has no idempotency keys, so a lost response makes the mail `unknown`. An operator resends it.
        prepare: |stage| stage.unknown(&[0]),
        start: |stage| stage.judge(0, r#"{"verdict":"send_again","note":"it matters"}"#),
        role: Role::People,
        at_least: &[(Io::Database, 1), (Io::Queue, 1)],
        ..DEFAULTS
    },
    Path {
        name: "an unsubscription",
        start: |stage| stage.unsubscribe_recipient(0),
        role: Role::People,
        at_least: &[(Io::Database, 1)],
        ..DEFAULTS
    },
    Path {
        name: "a retry of a dead letter",
        facts: || vec![Fact::unrenderable(0)],
        prepare: Stage::dead_letter,
        start: |stage| stage.retry_dead(),
        role: Role::People,
        at_least: &[(Io::Database, 1)],
        ..DEFAULTS
    },
];
