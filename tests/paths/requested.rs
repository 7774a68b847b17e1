//! Tests of suppressions, and their import, for `requested` families: mail that a person asks for, such as a password
//! reset. A complaint about another family does not stop such mail. Only a permanent bounce, an operator, or a
//! complaint about the family itself does.
//!
//! A suppression blocks mail to an address until an operator lifts it. For example, Ada reports a newsletter as spam,
//! and still gets password resets. If she reports one of those too, they stop as well.

use std::cell::Cell;
use std::time::Duration;

use sealpost_testkit::internals::MIGRATIONS;
use sealpost_testkit::{
    APP, DAY, HOUR, SECOND, TestWorld, lift_suppression, message_ids, notice_with_key, ok, operator_post, policy_with,
    post_provider_event,
};
use serde_json::{Value as Json, json};

/// The first family stands for a newsletter, and the other two are `requested`.
const FAMILIES: [&str; 3] = ["notice", "report", "report_test"];
// These are indexes into `FAMILIES`.
const NEWSLETTER: usize = 0;
const FIRST_REQUESTED: usize = 1;

// Each array says which of `FAMILIES` reach the person.
const ALL: [bool; 3] = [true; 3];
const NONE: [bool; 3] = [false; 3];
const BOTH_REQUESTED: [bool; 3] = [false, true, true];
const ONLY_SECOND_REQUESTED: [bool; 3] = [false, false, true];

// The values of an import request's `undo`.
const IMPORT: bool = false;
const UNDO: bool = true;

/// A person who has got one mail of each family.
struct Person {
    world: TestWorld,
    /// A counter for unique keys and event ids.
    keys: Cell<u32>,
}

impl Person {
    async fn new() -> Self {
        let mut world = TestWorld::new().await;
        world.config.policy = policy_with(|family| {
            family.requested = family.name.starts_with("report");
            family.priority = 5;
        });
        let person = Self {
            world,
            keys: Cell::new(0),
        };
        assert_eq!(person.receives().await, ALL);
        person
    }

    fn next_key(&self) -> u32 {
        self.keys.replace(self.keys.get() + 1)
    }

    /// Sends a new mail of each family, and returns which went out. Also checks that a dry run of the same mails,
    /// through `/v1/replays`, predicts how many are suppressed.
    async fn receives(&self) -> Vec<bool> {
        let intents = FAMILIES.map(|family| {
            let mut intent = notice_with_key(&self.next_key().to_string());
            intent["family"] = json!(family);
            intent["to"] = json!("ada@example.com");
            intent
        });
        let replay = json!({ "batch": "b", "dryRun": true, "intents": intents });
        let forecast = self.world.post("/v1/replays", APP, &replay).await.body;
        let ids = self.world.record(&intents).await;
        self.world.consume_all_once().await;
        let sent: Vec<bool> = self
            .world
            .statuses(&ids)
            .await
            .iter()
            .map(|status| status == "sent")
            .collect();
        assert_eq!(
            forecast["forecast"]["suppressed"]["count"],
            sent.iter().filter(|sent| !**sent).count()
        );
        sent
    }

    /// Posts a provider event about the person's first mail of `FAMILIES[family]`.
    async fn report_event(&self, kind: &str, family: usize) {
        self.world.clock.advance(SECOND);
        let id = format!("e{}", self.next_key());
        post_provider_event(&self.world, &id, &message_ids(&self.world)[family], kind, Json::Null).await;
    }

    /// Suppresses the person as an operator, for `duration` or permanently.
    async fn suppress_by_operator(&self, duration: Option<Duration>) {
        let until = duration.map(|duration| self.world.clock.now().plus(duration).to_string());
        let body = json!({ "address": "ada@example.com", "until": until, "note": "asked" });
        assert!(operator_post(&self.world, "/v1/suppressions", &body).await.status < 300);
    }

    /// Imports a list of addresses to suppress that has only this person, and asserts that a repetition changes
    /// nothing. Returns the first import's count: 1 if it stops more of the person's mail than before, and else 0.
    async fn import_twice(&self, reason: &str) -> Json {
        let body = json!({ "addresses": ["Ada@example.com"], "reason": reason });
        let first = operator_post(&self.world, "/v1/suppressions/import", &body).await.body;
        let second = operator_post(&self.world, "/v1/suppressions/import", &body).await.body;
        assert_eq!([&second["suppressed"], &second["unchanged"]], [0, 1]);
        first["suppressed"].clone()
    }

    /// Imports the person in the list `name`, or undoes that import. Asserts that a repetition changes nothing.
    async fn named_import(&self, name: &str, reason: &str, undo: bool) {
        let body = json!({ "addresses": ["Ada@example.com"], "reason": reason, "importId": format!("the-list-{name}"), "undo": undo });
        assert_eq!(
            operator_post(&self.world, "/v1/suppressions/import", &body)
                .await
                .status,
            200
        );
        let again = operator_post(&self.world, "/v1/suppressions/import", &body).await.body;
        assert_eq!(again[if undo { "undone" } else { "suppressed" }], 0);
    }

    /// Returns the person's suppressions as an export has them.
    async fn export(&self) -> Vec<Json> {
        let body = json!({ "addresses": ["Ada@example.com"] });
        let exported = ok(operator_post(&self.world, "/v1/suppressions/export", &body).await);
        exported["items"].as_array().unwrap().clone()
    }

    /// Imports the entries of an export, as the list `name`.
    async fn import_entries(&self, name: &str, entries: &[Json]) {
        for entry in entries {
            let body = json!({
                "addresses": ["ada@example.com"], "reason": entry["reason"], "family": entry["family"],
                "until": entry["until"].as_str().map(|until| [until]), "stopsRequested": entry["sparesRequested"] == false,
                "importId": format!("the-list-{name}"),
            });
            ok(operator_post(&self.world, "/v1/suppressions/import", &body).await);
        }
    }

    /// Imitates an upgrade from schema 7: clears the two columns that exempt requested families, and lets the next
    /// migration's `UPDATE` fill them in again.
    async fn migrate(&self) {
        self.world
            .sql(
                "UPDATE suppressions SET spares_from = NULL, complained_about = NULL",
                vec![],
            )
            .await;
        let script = MIGRATIONS[7].script;
        self.world
            .sql(
                script[script.find("UPDATE suppressions").unwrap()..].trim_end_matches([';', '\n']),
                vec![],
            )
            .await;
    }
}

#[tokio::test]
async fn a_complaint_stops_all_but_other_requested_families() {
    let person = Person::new().await;
    person.report_event("email.complained", NEWSLETTER).await;
    assert_eq!(person.receives().await, BOTH_REQUESTED);
    person.report_event("email.complained", FIRST_REQUESTED).await;
    person.report_event("email.complained", NEWSLETTER).await;
    assert_eq!(person.receives().await, ONLY_SECOND_REQUESTED);
    person.migrate().await;
    assert_eq!(person.receives().await, ONLY_SECOND_REQUESTED);
}

#[tokio::test]
async fn a_permanent_bounce_stops_all_before_and_after_a_complaint() {
    for kinds in [
        ["email.bounced", "email.complained"],
        ["email.complained", "email.bounced"],
    ] {
        let person = Person::new().await;
        for kind in kinds {
            person.report_event(kind, NEWSLETTER).await;
        }
        assert_eq!(person.receives().await, NONE, "{kinds:?}");
        person.migrate().await;
        assert_eq!(person.receives().await, NONE, "{kinds:?}, migrated");
    }
}

#[tokio::test]
async fn an_operators_suppression_stops_all_families_for_its_duration_before_and_after_a_complaint() {
    for (operator_acts_first, duration) in [(true, Some(HOUR)), (false, Some(HOUR)), (true, None), (false, None)] {
        let person = Person::new().await;
        if operator_acts_first {
            person.suppress_by_operator(duration).await;
        }
        person.report_event("email.complained", NEWSLETTER).await;
        if !operator_acts_first {
            person.suppress_by_operator(duration).await;
        }
        assert_eq!(person.receives().await, NONE);
        person.world.clock.advance(HOUR);
        assert_eq!(
            person.receives().await,
            if duration.is_some() { BOTH_REQUESTED } else { NONE },
            "{operator_acts_first}"
        );
    }
}

#[tokio::test]
async fn an_imported_complaint_spares_requested_families_and_weakens_nothing() {
    let person = Person::new().await;
    person.suppress_by_operator(Some(HOUR)).await;
    assert_eq!(person.import_twice("complained").await, 1);
    assert_eq!(person.receives().await, NONE);
    person.world.clock.advance(HOUR);
    assert_eq!(person.receives().await, BOTH_REQUESTED);
    person.report_event("email.complained", FIRST_REQUESTED).await;
    assert_eq!(person.import_twice("complained").await, 0);
    assert_eq!(person.receives().await, ONLY_SECOND_REQUESTED);
    assert_eq!(person.import_twice("bounced").await, 1);
    assert_eq!(person.import_twice("complained").await, 0);
    assert_eq!(person.receives().await, NONE);
}

#[tokio::test]
async fn an_import_skips_lifted_addresses_and_is_logged_only_if_it_changes_something() {
    let person = Person::new().await;
    let world = &person.world;
    assert_eq!(person.import_twice("complained").await, 1);
    assert_eq!(person.receives().await, BOTH_REQUESTED);
    lift_suppression(world, "ada@example.com").await;
    let addresses = [
        "bo@example.com",
        "nobody",
        "ada@example.com",
        "BO@example.com",
        "cy@example.com",
    ];
    let list = json!({ "addresses": addresses, "reason": "bounced" });
    assert_eq!(
        operator_post(world, "/v1/suppressions/import", &list).await.body,
        // `lifted` and `invalid` are positions in the list.
        json!({ "families": ["*"], "suppressed": 2, "unchanged": 0, "lifted": [2], "invalid": [1] })
    );
    assert_eq!(person.receives().await, ALL);
    // Of the three imports, the repeated one changed nothing.
    let lines = "SELECT 1 FROM operator_log WHERE action = 'suppressions_imported'";
    assert_eq!(world.sql(lines, vec![]).await.len(), 2);
    person.suppress_by_operator(None).await;
    assert_eq!(person.receives().await, NONE);
}

#[tokio::test]
async fn an_undo_takes_back_its_import_and_nothing_else() {
    // Each row has steps, and the families that the person gets afterwards:
    // - `a+manual` imports list `a` with the reason `manual`, and `a-` undoes that import.
    // - `unnamed` is an import without an id, which cannot be undone.
    // - `operator` and `for-an-hour` are an operator's suppressions, `lift` ends one, and `wait` lets an hour pass.
    // - `email.…` is a provider event about the newsletter.
    // - `many` imports eight more lists and undoes them. A suppression remembers at most eight imports, so with `a`
    //   there is one too many, and it can no longer be undone.
    for (steps, receives) in [
        ("a+manual a-", ALL),
        ("a+complained a+bounced a-", ALL),
        ("a+manual b-", NONE),
        ("a+manual a- b+complained", BOTH_REQUESTED),
        ("a+manual b+complained a-", BOTH_REQUESTED),
        ("b+complained a+manual a-", BOTH_REQUESTED),
        ("a+manual b+manual a-", NONE),
        ("a+manual b+manual b-", NONE),
        ("a+manual b+manual a- b-", ALL),
        ("a+manual unnamed a-", NONE),
        // An import skips an address whose suppression was lifted.
        ("a+manual lift a- a+manual", ALL),
        ("operator a+manual a-", NONE),
        ("a+manual operator a-", NONE),
        ("for-an-hour a+manual a-", NONE),
        ("for-an-hour a+manual a- wait", ALL),
        ("for-an-hour a+manual b+complained a-", NONE),
        ("for-an-hour a+manual b+complained a- wait", BOTH_REQUESTED),
        ("email.bounced a+bounced a-", NONE),
        ("a+bounced email.bounced a+bounced a-", NONE),
        ("email.complained a+manual a-", BOTH_REQUESTED),
        ("a+complained email.complained a-", BOTH_REQUESTED),
        ("a+manual many a-", NONE),
    ] {
        let person = Person::new().await;
        for step in steps.split(' ') {
            match (step, step.split_once(['+', '-'])) {
                ("operator", _) => person.suppress_by_operator(None).await,
                ("for-an-hour", _) => person.suppress_by_operator(Some(HOUR)).await,
                ("wait", _) => person.world.clock.advance(HOUR),
                ("unnamed", _) => drop(person.import_twice("manual").await),
                ("lift", _) => drop(lift_suppression(&person.world, "ada@example.com").await),
                ("many", _) => {
                    for undo in [IMPORT, UNDO] {
                        for list in 0..8 {
                            person.named_import(&list.to_string(), "manual", undo).await;
                        }
                    }
                }
                (_, Some((name, ""))) => person.named_import(name, "manual", UNDO).await,
                (_, Some((name, reason))) => person.named_import(name, reason, IMPORT).await,
                (kind, None) => person.report_event(kind, NEWSLETTER).await,
            }
        }
        assert_eq!(person.receives().await, receives, "{steps}");
    }
}

#[tokio::test]
async fn an_export_and_its_import_stop_the_same_mail_for_as_long_and_can_be_taken_back() {
    // `full` is a permanent bounce for a full mailbox, which blocks for a week. The other words are an event, or an
    // operator's reason, with the index of its family.
    for steps in [
        "full",
        "email.bounced",
        "email.complained",
        "email.complained:1 email.complained:1",
        "email.complained email.bounced",
        "full email.complained:2",
        "unsubscribed:0",
        "manual:1 for-an-hour",
    ] {
        let (old, new) = (Person::new().await, Person::new().await);
        for step in steps.split(' ') {
            let (word, family) = step.split_once(':').unzip();
            let family = family.map(|index| index.parse::<usize>().unwrap());
            match word.unwrap_or(step) {
                "for-an-hour" => old.suppress_by_operator(Some(HOUR)).await,
                "full" => {
                    let data = json!({ "bounce": { "type": "Permanent", "subType": "MailboxFull" } });
                    post_provider_event(&old.world, "full", &message_ids(&old.world)[1], "email.bounced", data).await;
                }
                kind if kind.starts_with("email.") => old.report_event(kind, family.unwrap_or(NEWSLETTER)).await,
                reason => {
                    let family = family.map(|index| FAMILIES[index]);
                    let body = json!({ "address": "ada@example.com", "reason": reason, "family": family });
                    ok(operator_post(&old.world, "/v1/suppressions", &body).await);
                }
            }
        }
        let mut entries = old.export().await;
        new.import_entries("a", &entries).await;
        assert_ne!(new.receives().await, ALL, "{steps}");
        new.named_import("a", "manual", UNDO).await;
        assert_eq!(new.receives().await, ALL, "{steps}, taken back");
        // Neither the order of the entries matters, nor another import that is taken back.
        entries.reverse();
        new.import_entries("a", &entries).await;
        new.named_import("b", "manual", IMPORT).await;
        new.named_import("b", "manual", UNDO).await;
        for wait in [SECOND, DAY, 7 * DAY] {
            old.world.clock.advance(wait);
            new.world.clock.advance(wait);
            assert_eq!(new.receives().await, old.receives().await, "{steps} {wait:?}");
        }
    }
}

#[tokio::test]
async fn an_import_with_an_end_weakens_nothing_and_a_longer_complaint_keeps_its_exemption() {
    let person = Person::new().await;
    let entry = |reason: &str, hours: u32| {
        let until = person.world.clock.now().plus(hours * HOUR).to_string();
        [json!({ "reason": reason, "family": "*", "until": until, "sparesRequested": reason == "complained" })]
    };
    let (short, long, longest) = (entry("bounced", 1), entry("complained", 2), entry("complained", 3));
    person.import_entries("a", &long).await;
    person.import_entries("b", &longest).await;
    assert_eq!(person.receives().await, BOTH_REQUESTED);
    person.import_entries("c", &short).await;
    for receives in [NONE, BOTH_REQUESTED, BOTH_REQUESTED, ALL] {
        assert_eq!(person.receives().await, receives);
        person.world.clock.advance(HOUR);
    }
}
