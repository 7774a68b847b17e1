//! The part of the simulation's oracle (its checker of invariants) that checks the events, such as `email.sent`, that
//! apps get by webhook or by polling a paged list (the feed).
//!
//! It derives the expected events from state changes, matched provider events and unsubscriptions, and compares them
//! with what the apps received. It does not trust the webhook's own tables. One simulated app, "the shop", may have its
//! own endpoint or be isolated from the others. The submodules check delivery, and this file checks:
//!
//! - An event really happened, has one id, and names only its mail's recipients.
//! - No rows are written for a webhook or feed that is not used.
//! - An event's personal details are deleted with the mail's content.

mod feed;
mod latest;
mod webhook;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value as Json;

use super::{Invocation, Oracle, Role, State};
use crate::invariant::Invariant::{EventsAuthentic, NoPersonalDataLeak, NoUnusedEventRows};
use crate::store::{EventRow, Store};

pub const DAY_MS: i64 = 86_400_000;
/// How long an event is certainly kept: the retention, less a day for delayed writes.
pub const KEPT_MS: i64 = 6 * DAY_MS;
/// How soon an event is posted in a run without faults.
pub const SOON_MS: i64 = 2_000;

const COMMON_ENDPOINT: usize = 0;
const SHOP_ENDPOINT: usize = 1;

/// The settings that decide which app receives a mail's events.
#[derive(Clone, Copy, Debug, Default)]
pub struct Routes {
    /// Whether `COMMON_ENDPOINT` and `SHOP_ENDPOINT` are configured.
    pub has_endpoint: [bool; 2],
    /// Whether the shop is isolated, so that it and the other apps do not see each other's events.
    pub is_shop_isolated: bool,
}

impl Routes {
    /// Returns the endpoint for a mail's events. The shop falls back to the common endpoint, unless it is isolated.
    fn endpoint(self, belongs_to_shop: bool) -> Option<usize> {
        let uses_shop_endpoint = belongs_to_shop && (self.is_shop_isolated || self.has_endpoint[SHOP_ENDPOINT]);
        let endpoint = if uses_shop_endpoint {
            SHOP_ENDPOINT
        } else {
            COMMON_ENDPOINT
        };
        self.has_endpoint[endpoint].then_some(endpoint)
    }

    const fn is_in_feed(self, reader_is_shop: bool, belongs_to_shop: bool) -> bool {
        !self.is_shop_isolated || reader_is_shop == belongs_to_shop
    }
}

/// Identifies an event by what an app can see.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    mail: String,
    kind: String,
    happened_at: i64,
}

/// A mail as its app knows it.
struct AppMail {
    /// The id that the app was given. An operator's copy may share it with its original.
    id: String,
    belongs_to_shop: bool,
}

/// When an event was recorded: by the simulation's true time, and by the clock of the Worker that wrote it.
#[derive(Clone, Copy)]
struct Record {
    committed_at: i64,
    writer_time: i64,
}

/// The expected events of one `Key`. There are several if the provider reports the same thing under two ids.
#[derive(Default)]
struct ExpectedEvents {
    belongs_to_shop: bool,
    records: Vec<Record>,
    /// The event ids under which apps have received them.
    ids: Vec<String>,
}

/// The webhook's attempts to deliver one event id.
struct Posts {
    /// How many other events had been posted before this event's first post.
    position: usize,
    count: u32,
    last_at: i64,
    has_arrived: bool,
}

/// The events that apps must receive in one run, and those that they have received.
#[derive(Default)]
pub(super) struct Tracker {
    /// `None` in a run that does not check events for apps.
    routes: Option<Routes>,
    /// The Worker invocations that serve a request of the shop.
    shop_invocations: BTreeSet<u64>,
    /// The mails by the id of their row in `outbox`.
    mails: BTreeMap<String, AppMail>,
    /// The provider events and unsubscriptions that are already among the expected events.
    counted: BTreeSet<String>,
    expected: BTreeMap<Key, ExpectedEvents>,
    /// For each event id that an app has received, the key of its entry in `expected`.
    key_by_event_id: BTreeMap<String, Key>,
    /// The delivery attempts, by event id.
    posts: BTreeMap<String, Posts>,
    /// When the webhook first wrote to the database.
    webhook_since: Option<i64>,
    /// When the webhook or a reader of the feed first wrote to the database.
    feed_since: Option<i64>,
    latest: latest::Latest,
}

impl Tracker {
    fn endpoint_for(&self, expected: &ExpectedEvents) -> Option<usize> {
        self.routes?.endpoint(expected.belongs_to_shop)
    }

    /// Expects an event of this kind about the mail with this row.
    fn expect_event(&mut self, row_id: &str, kind: String, happened_at: i64, record: Record) {
        let Some(mail) = self.mails.get(row_id) else { return };
        let key = Key {
            mail: mail.id.clone(),
            kind,
            happened_at,
        };
        let expected = self.expected.entry(key).or_default();
        expected.belongs_to_shop = mail.belongs_to_shop;
        expected.records.push(record);
    }

    /// Expects the event for a mail's new state, if apps get one for that state.
    fn expect_state_event(&mut self, change: &EventRow, state: &str, now: i64) {
        let kind = match state {
            "sent" | "failed" | "suppressed" | "delivered" | "bounced" | "complained" => format!("email.{state}"),
            "delayed" => "email.delivery_delayed".to_owned(),
            "requeued" => "requeued".to_owned(),
            "unknown" | "dead_letter" | "expired" | "canceled" => format!("sealpost.{state}"),
            _ => return,
        };
        let record = Record {
            committed_at: now,
            writer_time: change.at,
        };
        self.expect_event(&change.outbox_id, kind, change.at, record);
    }

    /// Expects an event for each stored provider event and unsubscription that has not been counted yet.
    fn expect_provider_events(&mut self, store: &Store, now: i64) {
        for event in store.provider_events() {
            let kind = match event.event_type.as_str() {
                "scheduled" | "sent" => continue,
                "delayed" => "email.delivery_delayed".to_owned(),
                "unsubscribed" => "sealpost.unsubscribed".to_owned(),
                event_type => format!("email.{event_type}"),
            };
            if self.counted.insert(event.unique_name) {
                let record = Record {
                    committed_at: now,
                    writer_time: event.recorded_at,
                };
                self.expect_event(&event.outbox_id, kind, event.at, record);
            }
        }
    }
}

impl State {
    /// Adds the events that apps must receive because of a committed transaction.
    pub(super) fn expect_app_events(&mut self, who: Invocation, now: i64, changes: &[EventRow], store: &Store) {
        // An app sees one state for each mail id, even if an original and its copies share that id. This check returns
        // the changes that alter that state, and only those cause events. It also applies to runs without `routes`.
        let state_changes = self.check_id_states(changes, store);
        let tracker = &mut self.events;
        if tracker.routes.is_none() {
            return;
        }
        if who.role == Role::Webhook {
            tracker.webhook_since.get_or_insert(now);
        }
        if who.role.is_for_apps() {
            tracker.feed_since.get_or_insert(now);
        }
        for creation in changes.iter().filter(|change| change.from.is_none()) {
            self.record_app_mail(who, &creation.outbox_id);
        }
        for (change, state) in state_changes {
            self.events.expect_state_event(change, &state, now);
        }
        self.events.expect_provider_events(store, now);
        self.follow_results(changes, now, store);
        self.check_no_orphaned_details(store);
    }

    /// Records which app a new mail belongs to. A copy belongs to the app of its original, but one for nobody
    /// to none, so it must have no events.
    fn record_app_mail(&mut self, who: Invocation, row_id: &str) {
        let row = self.rows.get(row_id);
        if row.is_some_and(|row| row.copy_for.as_deref() == Some("")) {
            return;
        }
        let original_id = row.and_then(|row| row.resend_of.as_ref().or(row.copy_of.as_ref()));
        let belongs_to_shop = match original_id.and_then(|id| self.events.mails.get(id)) {
            Some(original) => original.belongs_to_shop,
            None => self.events.shop_invocations.contains(&who.invocation),
        };
        let id = self.ids.app_visible_id[row_id].clone();
        self.events
            .mails
            .insert(row_id.to_owned(), AppMail { id, belongs_to_shop });
    }

    /// Checks that no provider event keeps its personal details after its mail's content has been deleted.
    fn check_no_orphaned_details(&mut self, store: &Store) {
        // `receipts` holds provider events, and `letters` holds content. `one_number` requires a parameter, so the test
        // for non-empty details, `> ''`, gets its empty string as `?1`.
        const ORPHANED_DETAILS: &str = "SELECT count(*) FROM receipts WHERE details > ?1
          AND NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = receipts.outbox_id)";
        self.report.checked(NoPersonalDataLeak);
        if store.one_number(ORPHANED_DETAILS, "") > 0 {
            self.add_violation(
                NoPersonalDataLeak,
                "an event's details are left, and its letter is gone".to_owned(),
            );
        }
    }

    /// Checks that the list `to` in the event `id` names only recipients of its mail.
    fn check_event_recipients(&mut self, id: &str, mail: &str, to: &Json) {
        // A copy to a corrected address may have taken over the mail's id.
        let rows = self.rows.values();
        let rows = rows.filter(|row| self.ids.app_visible_id.get(&row.id).is_some_and(|id| id == mail));
        let recipients = Vec::from_iter(rows.flat_map(|row| self.recipients_of(row)));
        if recipients.is_empty() {
            return;
        }
        let is_recipient = |address: &Json| {
            let address = address.as_str().unwrap_or_default();
            recipients
                .iter()
                .any(|recipient| recipient.address.eq_ignore_ascii_case(address))
        };
        if !to.as_array().is_some_and(|to| to.iter().all(is_recipient)) {
            self.add_violation(
                EventsAuthentic,
                format!("{id} names somebody to whom {mail} did not go"),
            );
        }
    }

    /// Matches an event that an app has received with an expected one, and returns that one's key. The cases:
    ///
    /// - Its id was received before, as when a post is retried. It must still describe the same event.
    /// - Its id is new, and a matching expected event has no id yet. That event gets this id.
    /// - Its id is new, and there is no such event. It was made up or has two ids: a violation, which returns `None`.
    fn match_app_event(&mut self, event: &Json) -> Option<Key> {
        self.report.checked(EventsAuthentic);
        let text = |value: &Json| value.as_str().unwrap_or_default().to_owned();
        let id = text(&event["id"]);
        let mail = text(&event["data"]["email_id"]);
        let kind = if event["type"] == "email.delivery_delayed" && event["data"]["sealpost"]["requeued"] == true {
            "requeued".into()
        } else {
            text(&event["type"])
        };
        let created_at = text(&event["created_at"])
            .parse()
            .map_or(0, jiff::Timestamp::as_millisecond);
        self.check_event_recipients(&id, &mail, &event["data"]["to"]);
        let tracker = &mut self.events;
        let at = tracker.latest.happened_at(&id, created_at);
        let is_match = |key: &Key| key.mail == mail && key.kind == kind && key.happened_at == at;
        if let Some(key) = tracker.key_by_event_id.get(&id).cloned() {
            if !is_match(&key) {
                self.add_violation(EventsAuthentic, format!("{id} is the id of two events"));
            }
            return Some(key);
        }
        let mut without_id = tracker
            .expected
            .iter_mut()
            .filter(|(_, expected)| expected.ids.len() < expected.records.len());
        let Some((key, expected)) = without_id.find(|(key, _)| is_match(key)) else {
            self.add_violation(
                EventsAuthentic,
                format!("{id} says {kind} of {mail}, which did not happen or has another id"),
            );
            return None;
        };
        expected.ids.push(id.clone());
        tracker.key_by_event_id.insert(id, key.clone());
        let key = key.clone();
        self.keep_latest_event(&key, created_at);
        Some(key)
    }
}

impl Oracle {
    pub fn record_app_routes(&self, routes: Routes) {
        self.inner.borrow_mut().events.routes = Some(routes);
    }

    /// Records that this invocation serves the shop, so that its new mails belong to the shop.
    pub fn record_shop_invocation(&self, who: Invocation) {
        self.inner.borrow_mut().events.shop_invocations.insert(who.invocation);
    }

    /// Checks at the end of a run that no delivery rows exist without a webhook, and no event rows for apps if the feed
    /// was unused too.
    pub fn check_no_unused_app_rows(&self, store: &Store) {
        // `?1` is the empty string, so the comparisons match any value that is set. `receipts` holds provider events,
        // and `news` is an event's type.
        const DELIVERIES: &str = "SELECT count(*) FROM outbox_deliveries WHERE endpoint >= ?1";
        const FEED_ROWS: &str =
            "SELECT (SELECT count(*) FROM outbox_feed) + (SELECT count(*) FROM events WHERE news > ?1)
          + (SELECT count(*) FROM receipts WHERE details > ?1 AND news IN ('opened', 'clicked'))";
        let state = &mut *self.inner.borrow_mut();
        state.report.checked(NoUnusedEventRows);
        for (since, rows) in [
            (state.events.webhook_since, DELIVERIES),
            (state.events.feed_since, FEED_ROWS),
        ] {
            if since.is_none() && store.one_number(rows, "") > 0 {
                state.add_violation(
                    NoUnusedEventRows,
                    "there are rows for an app that does not listen".to_owned(),
                );
            }
        }
    }
}
