//! The scenarios of the simulation's search for races. Each is a pair of invocations that work on the same mail, and
//! whose steps are run in every order.
//!
//! A fact is a business event that should cause one mail; the arguments `0` and `&[0]` refer to the pair's only fact.
//! `prepare` brings its mail into a state, and `start` starts both invocations. `varies_response` repeats the search
//! with different provider responses, and `at_least` is the minimum number of orders. `profile` selects the settings:
//! `Short` has short leases, and `WindowZero` has a provider without idempotency keys.
//!
//! The intake records a new mail, and a consumer sends it. The relay, whose runs are called ticks, queues overdue
//! mails.
//!
//! In the names, a mail is "in doubt" if the provider may have accepted it, and a "suspect" if a Worker crashed while
//! holding it. The intake's "mark" sets a published mail to `enqueued`, and a lone "click" is an unsubscription.

use super::Pair;
use crate::setting::{Fact, Profile, START_MS};
use crate::stage::{LOST_RESPONSE, Stage};

/// One mail without a start time or deadline, and with complete template data.
fn one_invitation() -> Vec<Fact> {
    vec![Fact::new(0, "invitation")]
}

/// One mail that expires two minutes after the start.
fn one_with_deadline() -> Vec<Fact> {
    vec![Fact::with_window(0, "invitation", None, Some(START_MS + 120_000))]
}

fn two_consumers(stage: &Stage) {
    // The second argument lists further raw queue messages, of which no pair has any.
    stage.consumer(&[0], &[]);
    stage.consumer(&[0], &[]);
}

fn consumer_and_tick(stage: &Stage) {
    stage.consumer(&[0], &[]);
    stage.tick();
}

fn consumer_and_dead_letters(stage: &Stage) {
    stage.consumer(&[0], &[]);
    stage.dead_letter_consumer(&[0], &[]);
}

/// Lets a consumer crash while it holds the mail, and waits until its lease has expired.
fn crashed_worker(stage: &Stage) {
    stage.claimed(&[0]);
    stage.until_claims_end(&[0]);
}

/// Records the mail without queueing it, and waits until the relay would pick it up.
fn overdue(stage: &Stage) {
    stage.pending(&[0]);
    stage.until_relay(&[0]);
}

/// The defaults that each pair overrides: two consumers get the same invitation.
const DEFAULTS: Pair = Pair {
    name: "",
    profile: Profile::Usual,
    facts: one_invitation,
    prepare: |stage| stage.enqueued(&[0]),
    start: two_consumers,
    varies_response: true,
    at_least: 100,
};

pub const ALL: &[Pair] = &[
    Pair {
        name: "two consumers, a fresh row",
        ..DEFAULTS
    },
    Pair {
        name: "two consumers, a retry in doubt",
        // Makes a first provider call, whose response is lost, and waits until the retry is due.
        prepare: |stage| stage.called(&[0], LOST_RESPONSE),
        ..DEFAULTS
    },
    Pair {
        name: "two consumers, a suspect",
        profile: Profile::Short,
        prepare: crashed_worker,
        ..DEFAULTS
    },
    Pair {
        name: "two consumers, a provider without keys",
        profile: Profile::WindowZero,
        ..DEFAULTS
    },
    Pair {
        name: "two consumers, a mail server",
        profile: Profile::Smtp,
        ..DEFAULTS
    },
    Pair {
        name: "two consumers, a first copy",
        // SMTP with a fallback provider, which may send a second copy if the first is in doubt.
        profile: Profile::SecondCopy,
        ..DEFAULTS
    },
    Pair {
        name: "two consumers, the row is over soon",
        profile: Profile::Short,
        facts: one_with_deadline,
        prepare: |stage| {
            stage.enqueued(&[0]);
            // Leaves about 20 s until the deadline.
            stage.wait(100_000);
        },
        ..DEFAULTS
    },
    Pair {
        name: "consumer and relay, a row that is still pending",
        prepare: overdue,
        start: consumer_and_tick,
        ..DEFAULTS
    },
    Pair {
        name: "consumer and relay, a retry in doubt",
        prepare: |stage| {
            stage.called(&[0], LOST_RESPONSE);
            stage.until_relay(&[0]);
        },
        start: consumer_and_tick,
        ..DEFAULTS
    },
    Pair {
        name: "consumer and relay, a suspect",
        profile: Profile::Short,
        prepare: |stage| {
            crashed_worker(stage);
            stage.until_relay(&[0]);
        },
        start: consumer_and_tick,
        ..DEFAULTS
    },
    Pair {
        name: "consumer and relay, the recipient is suppressed",
        prepare: |stage| {
            overdue(stage);
            let fact = stage.fact(0);
            stage.sim.suppress(&fact.to);
        },
        start: consumer_and_tick,
        varies_response: false,
        at_least: 10,
        ..DEFAULTS
    },
    Pair {
        name: "consumer and dead-letter consumer, a fresh row",
        start: consumer_and_dead_letters,
        at_least: 40,
        ..DEFAULTS
    },
    Pair {
        name: "consumer and dead-letter consumer, a retry in doubt",
        prepare: |stage| stage.called(&[0], LOST_RESPONSE),
        start: consumer_and_dead_letters,
        at_least: 40,
        ..DEFAULTS
    },
    Pair {
        name: "relay and dead-letter consumer, a row that is pending",
        prepare: overdue,
        start: |stage| {
            stage.tick();
            stage.dead_letter_consumer(&[0], &[]);
        },
        varies_response: false,
        at_least: 10,
        ..DEFAULTS
    },
    Pair {
        name: "two ticks, a row that is still pending",
        prepare: overdue,
        start: |stage| {
            stage.tick();
            stage.tick();
        },
        varies_response: false,
        at_least: 30,
        ..DEFAULTS
    },
    Pair {
        name: "two intakes of one fact",
        prepare: |_| {},
        start: |stage| {
            stage.submit(&[0]);
            stage.submit(&[0]);
        },
        varies_response: false,
        at_least: 10,
        ..DEFAULTS
    },
    Pair {
        name: "consumer and an event, a retry in doubt",
        prepare: |stage| stage.called(&[0], LOST_RESPONSE),
        start: |stage| {
            stage.consumer(&[0], &[]);
            // Delivers a provider event. The last argument is whether the event carries Sealpost's id of the mail.
            stage.send_event(0, "complained", true);
        },
        at_least: 10,
        ..DEFAULTS
    },
    Pair {
        name: "consumer and an event without our id, a retry in doubt",
        prepare: |stage| stage.called(&[0], LOST_RESPONSE),
        start: |stage| {
            stage.consumer(&[0], &[]);
            stage.send_event(0, "bounced", false);
        },
        at_least: 10,
        ..DEFAULTS
    },
    Pair {
        // The "window" is the time in which a mail in doubt can be retried safely. Without idempotency keys it is zero.
        name: "consumer and an event, the window is over",
        profile: Profile::WindowZero,
        prepare: |stage| {
            stage.enqueued(&[0]);
            stage.claimed_after_acceptance(&[0]);
            stage.until_claims_end(&[0]);
        },
        start: |stage| {
            stage.consumer(&[0], &[]);
            stage.send_event(0, "delivered", true);
        },
        varies_response: false,
        at_least: 6,
        ..DEFAULTS
    },
    Pair {
        name: "relay and an event, a retry in doubt",
        prepare: |stage| {
            stage.called(&[0], LOST_RESPONSE);
            stage.until_relay(&[0]);
        },
        start: |stage| {
            stage.tick();
            stage.send_event(0, "delivered", true);
        },
        varies_response: false,
        at_least: 6,
        ..DEFAULTS
    },
    Pair {
        name: "two events of one mail, a retry in doubt",
        prepare: |stage| stage.called(&[0], LOST_RESPONSE),
        start: |stage| {
            stage.send_event(0, "bounced", true);
            stage.send_event(0, "delivered", true);
        },
        varies_response: false,
        at_least: 2,
        ..DEFAULTS
    },
    Pair {
        name: "intake's mark and a consumer",
        prepare: |_| {},
        start: |stage| {
            stage.submit(&[0]);
            // The intake runs alone until its message is in the queue, because no consumer can start earlier.
            while stage.sim.main.len() == 0 {
                stage.sim.kernel.step();
            }
            // Empties the main queue, because the next line delivers the message by hand.
            stage.sim.main.take();
            stage.consumer(&[0], &[]);
        },
        at_least: 20,
        ..DEFAULTS
    },
    Pair {
        name: "intake's mark and the relay",
        prepare: |_| {},
        start: |stage| {
            stage.submit(&[0]);
            while stage.sim.main.len() == 0 {
                stage.sim.kernel.step();
            }
            // The intake stalls until its reservation has expired, so the relay may publish the mail too.
            stage.sim.kernel.stand_still(60_000);
            stage.tick();
        },
        varies_response: false,
        at_least: 6,
        ..DEFAULTS
    },
    Pair {
        name: "two clicks on send again",
        profile: Profile::WindowZero,
        prepare: |stage| stage.unknown(&[0]),
        start: |stage| {
            stage.judge(0, SEND_AGAIN);
            stage.judge(0, SEND_AGAIN);
        },
        varies_response: false,
        at_least: 6,
        ..DEFAULTS
    },
    Pair {
        name: "send again and an event that proves the mail",
        profile: Profile::WindowZero,
        prepare: |stage| stage.unknown(&[0]),
        start: |stage| {
            stage.judge(0, SEND_AGAIN);
            stage.send_event(0, "delivered", true);
        },
        varies_response: false,
        at_least: 6,
        ..DEFAULTS
    },
    Pair {
        name: "a click and a consumer, a fresh row",
        start: |stage| {
            stage.consumer(&[0], &[]);
            stage.unsubscribe_recipient(0);
        },
        at_least: 6,
        ..DEFAULTS
    },
    Pair {
        name: "a click and a consumer, a retry in doubt",
        prepare: |stage| stage.called(&[0], LOST_RESPONSE),
        start: |stage| {
            stage.consumer(&[0], &[]);
            stage.unsubscribe_recipient(0);
        },
        at_least: 6,
        ..DEFAULTS
    },
    Pair {
        name: "two retries of a dead letter",
        facts: one_unreadable,
        prepare: Stage::dead_letter,
        start: |stage| {
            stage.retry_dead();
            stage.retry_dead();
        },
        varies_response: false,
        at_least: 2,
        ..DEFAULTS
    },
    Pair {
        name: "relay and a retry of a dead letter",
        facts: one_unreadable,
        prepare: Stage::dead_letter,
        start: |stage| {
            stage.tick();
            stage.retry_dead();
        },
        varies_response: false,
        at_least: 4,
        ..DEFAULTS
    },
];

/// An operator's request to send an `unknown` mail again.
const SEND_AGAIN: &str = r#"{"verdict":"send_again","note":"it matters"}"#;

/// One mail that lacks data for its template, and therefore becomes a dead letter.
fn one_unreadable() -> Vec<Fact> {
    vec![Fact::unrenderable(0)]
}
