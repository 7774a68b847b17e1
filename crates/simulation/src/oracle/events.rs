//! The part of the simulation's oracle (its checker of invariants) that checks the events, such as `email.sent`, that
//! apps get by webhook or by polling a paged list (the feed).
//!
//! It derives the expected events from state changes, matched provider events and unsubscriptions, and compares them
//! with what the apps received. It does not trust the webhook's own tables. One simulated app, "the shop", may have its
//! own endpoint or be isolated from the others. The invariants are:
//!
//! - E1: Each event reaches its endpoint, or is retried for a day and can then be sent again.
//! - E2: An event really happened, has one id, and goes to no other app.
//! - E3: The feed omits no event.
//! - E4: Without faults, an event is posted promptly, and retried only after its backoff.
//! - E5: No rows are written for a webhook or feed that is not used.
//! - I8: An event's personal details are deleted with the mail's content.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde_json::Value as Json;

use super::{Oracle, Role, State, Who};
use crate::report::Invariant::{E1, E2, E3, E4, E5, I8};
use crate::store::{EventRow, Store};

pub const DAY_MS: i64 = 86_400_000;
/// How long an event is certainly kept: the retention, less a day for delayed writes.
pub const KEPT_MS: i64 = 6 * DAY_MS;
/// How soon an event is posted in a run without faults.
pub const SOON_MS: i64 = 2_000;
/// How long the simulation waits for an event: a day of retries, plus time for the last ones.
const AWAITED_MS: i64 = DAY_MS + 4 * 3_600_000;
/// A new webhook also delivers earlier events up to this age.
const LOOKBACK_MS: i64 = 300_000;
/// The shortest backoff after the first failure, and the cap up to which that minimum doubles.
const BACKOFF_MS: (i64, i64) = (5_000, 1_800_000);

/// The settings that decide which app receives a mail's events.
#[derive(Clone, Copy, Debug, Default)]
pub struct Routes {
    /// Whether the common endpoint (index 0) and the shop's endpoint (index 1) are configured.
    pub has_endpoint: [bool; 2],
    /// Whether the shop is isolated, so that it and the other apps do not see each other's events.
    pub is_apart: bool,
}

impl Routes {
    /// Returns the endpoint for a mail's events. The shop falls back to the common endpoint, unless it is isolated.
    fn endpoint(self, belongs_to_shop: bool) -> Option<usize> {
        let endpoint = usize::from(belongs_to_shop && (self.is_apart || self.has_endpoint[1]));
        self.has_endpoint[endpoint].then_some(endpoint)
    }

    const fn is_in_feed(self, reader_is_shop: bool, belongs_to_shop: bool) -> bool {
        !self.is_apart || reader_is_shop == belongs_to_shop
    }
}

/// Identifies an event by what an app can see: the mail id, the event type and the time.
type Key = (String, String, i64);

/// When an event was recorded: by the true time, and by its writer's clock.
#[derive(Clone, Copy)]
struct Record {
    at: i64,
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
    number: usize,
    count: u32,
    last_at: i64,
    has_arrived: bool,
}

/// The events that apps must receive in one run, and those that they have received.
#[derive(Default)]
pub(super) struct Tracker {
    /// `None` in a run that does not check events for apps.
    routes: Option<Routes>,
    /// The invocations that the shop has called.
    shop_invocations: BTreeSet<u64>,
    /// For each mail's row id: the id that the app was given, and whether the mail is the shop's.
    mails: BTreeMap<String, (String, bool)>,
    /// The provider events and unsubscriptions that are already among the expected events.
    counted: BTreeSet<String>,
    expected: BTreeMap<Key, ExpectedEvents>,
    /// For each event id that an app has received, the key of its entry in `expected`.
    key_of: BTreeMap<String, Key>,
    /// The delivery attempts, by event id.
    posts: BTreeMap<String, Posts>,
    /// When the webhook first wrote to the database.
    webhook_since: Option<i64>,
    /// When the webhook or a reader of the feed first wrote to the database.
    feed_since: Option<i64>,
}

impl Tracker {
    /// Returns the events that have an endpoint, each with the records up to `until` that the webhook must deliver.
    fn for_webhook(&self, until: i64, skew_ms: i64) -> impl Iterator<Item = (&Key, &ExpectedEvents, Vec<Record>)> {
        // The lower bound is on the writer's clock, so events within the clock skew of it are not required.
        let since = self.webhook_since.map_or(0, |at| at - LOOKBACK_MS + skew_ms);
        let has_route = |expected: &ExpectedEvents| {
            self.routes
                .and_then(|routes| routes.endpoint(expected.belongs_to_shop))
                .is_some()
        };
        let expected = self.expected.iter().filter(move |(_, expected)| has_route(expected));
        expected.map(move |(key, expected)| {
            let due = expected
                .records
                .iter()
                .filter(|one| one.writer_time >= since && one.at <= until);
            (key, expected, due.copied().collect())
        })
    }

    fn count(&self, expected: &ExpectedEvents, predicate: impl Fn(&Posts) -> bool) -> usize {
        let posts = expected.ids.iter().filter_map(|id| self.posts.get(id));
        posts.filter(|posts| predicate(posts)).count()
    }
}

impl State {
    /// Adds the events that apps must receive because of a committed transaction.
    pub(super) fn expect_app_events(&mut self, who: Who, now: i64, changes: &[EventRow], store: &Store) {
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
        // Each entry is the row id, the event type, when it happened, and when it was recorded.
        let mut new_events = Vec::new();
        // First record the owner of each new mail, whose change has no previous state.
        for id in changes
            .iter()
            .filter(|one| one.from.is_none())
            .map(|one| &one.outbox_id)
        {
            // A copy belongs to the app of its original.
            let original = self
                .rows
                .get(id)
                .and_then(|row| tracker.mails.get(row.resend_of.as_ref().or(row.copy_of.as_ref())?));
            let belongs_to_shop = original.map_or(
                tracker.shop_invocations.contains(&who.invocation),
                |(_, belongs_to_shop)| *belongs_to_shop,
            );
            tracker
                .mails
                .insert(id.clone(), (self.ids.app_visible_id[id].clone(), belongs_to_shop));
        }
        for (change, state) in state_changes {
            let kind = match state.as_str() {
                to @ ("sent" | "failed" | "suppressed") => format!("email.{to}"),
                to @ ("unknown" | "dead_letter" | "expired" | "canceled") => format!("sealpost.{to}"),
                _ => continue,
            };
            new_events.push((change.outbox_id.clone(), kind, change.at, change.at));
        }
        // This lists all stored provider events and unsubscriptions, so the unique `name` is used to add each only
        // once.
        for (name, id, event_type, at, writer_time) in store.provider_events() {
            let kind = match event_type.as_str() {
                "scheduled" | "sent" => continue,
                "delayed" => "email.delivery_delayed".to_owned(),
                "unsubscribed" => "sealpost.unsubscribed".to_owned(),
                event_type => format!("email.{event_type}"),
            };
            if tracker.counted.insert(name) {
                new_events.push((id, kind, at, writer_time));
            }
        }
        for (id, kind, at, writer_time) in new_events {
            let Some((app_visible_id, belongs_to_shop)) = tracker.mails.get(&id).cloned() else {
                continue;
            };
            let expected = tracker.expected.entry((app_visible_id, kind, at)).or_default();
            expected.belongs_to_shop = belongs_to_shop;
            expected.records.push(Record { at: now, writer_time });
        }
        // `receipts` holds provider events, and `letters` holds content. The helper always binds one argument, and with
        // the empty string, `> ?1` means "is not empty".
        const ORPHANED_DETAILS: &str = "SELECT count(*) FROM receipts WHERE details > ?1
          AND NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = receipts.outbox_id)";
        self.report.checked(I8);
        if store.one_number(ORPHANED_DETAILS, "") > 0 {
            self.add_violation(I8, "an event's details are left, and its letter is gone".to_owned());
        }
    }

    /// Matches an event from the webhook or the feed with an expected one. Returns its key, or `None` if nothing
    /// matches.
    fn match_app_event(&mut self, event: &Json, now: i64) -> Option<Key> {
        self.report.checked(E2);
        let text = |value: &Json| value.as_str().unwrap_or_default().to_owned();
        let (id, mail, kind) = (
            text(&event["id"]),
            text(&event["data"]["email_id"]),
            text(&event["type"]),
        );
        let at = text(&event["created_at"])
            .parse()
            .map_or(0, jiff::Timestamp::as_millisecond);
        let expected_mail = self.fact_of.get(&mail).and_then(|fact| self.facts.get(fact));
        let is_recipient = |to: &Json| {
            let mut recipients = expected_mail.iter().flat_map(|expected_mail| &expected_mail.recipients);
            recipients.any(|one| one.address.eq_ignore_ascii_case(&text(to)))
        };
        if expected_mail.is_some()
            && !event["data"]["to"]
                .as_array()
                .is_some_and(|to| to.iter().all(is_recipient))
        {
            self.add_violation(E2, format!("{id} names somebody to whom {mail} did not go"));
        }
        let tracker = &mut self.events;
        // Once retention has deleted a provider event, the app's event shows the time at which it was recorded instead.
        let is_match = |key: &Key, expected: &ExpectedEvents| {
            let is_old = now - key.2 > KEPT_MS;
            key.0 == mail
                && key.1 == kind
                && (key.2 == at || (is_old && expected.records.iter().any(|one| one.writer_time == at)))
        };
        if let Some(key) = tracker.key_of.get(&id).cloned() {
            if !is_match(&key, &tracker.expected[&key]) {
                self.add_violation(E2, format!("{id} is the id of two events"));
            }
            return Some(key);
        }
        let mut without_id = tracker
            .expected
            .iter_mut()
            .filter(|(_, expected)| expected.ids.len() < expected.records.len());
        let Some((key, expected)) = without_id.find(|(key, expected)| is_match(key, expected)) else {
            self.add_violation(
                E2,
                format!("{id} says {kind} of {mail}, which did not happen or has another id"),
            );
            return None;
        };
        expected.ids.push(id.clone());
        tracker.key_of.insert(id, key.clone());
        Some(key.clone())
    }
}

impl Oracle {
    pub fn record_app_routes(&self, routes: Routes) {
        self.inner.borrow_mut().events.routes = Some(routes);
    }

    /// Records that this invocation serves the shop, so that its new mails belong to the shop.
    pub fn record_shop_invocation(&self, who: Who) {
        self.inner.borrow_mut().events.shop_invocations.insert(who.invocation);
    }

    /// Checks a webhook post, even to an endpoint that is down. Returns how many other events were posted before this
    /// event's first post.
    ///
    /// The backoff is checked only if `is_fault_free`, because a fault can justify an early repetition.
    pub fn check_webhook_post(&self, endpoint: usize, event: &Json, now: i64, is_fault_free: bool) -> usize {
        let state = &mut *self.inner.borrow_mut();
        let id = event["id"].as_str().unwrap_or_default();
        let Some(key) = state.match_app_event(event, now) else {
            // The unexpected event has been reported as a violation, and has no position.
            return usize::MAX;
        };
        let tracker = &mut state.events;
        let expected = &tracker.expected[&key];
        let is_right_endpoint = tracker
            .routes
            .and_then(|routes| routes.endpoint(expected.belongs_to_shop))
            == Some(endpoint);
        let number = tracker.posts.len();
        let posts = tracker.posts.entry(id.to_owned()).or_insert(Posts {
            number,
            count: 0,
            last_at: 0,
            has_arrived: false,
        });
        // 5 s after one post, 10 s after two, and so on. `min(16)` keeps the shift from overflowing.
        let wait = ((BACKOFF_MS.0 << posts.count.min(16)) / 2).min(BACKOFF_MS.1) - state.skew_ms;
        // After a day, an early post may be an operator's manual retry.
        let is_needless_or_early =
            posts.has_arrived || (now - posts.last_at < wait && now - expected.records[0].at < DAY_MS);
        if is_fault_free && posts.count == 0 {
            let is_soon = expected.records.iter().any(|one| now - one.at <= SOON_MS);
            state.report.event(if is_soon {
                "app: posted within 2 s of its record"
            } else {
                "app: posted later"
            });
        }
        (posts.count, posts.last_at) = (posts.count + 1, now);
        let number = posts.number;
        if is_fault_free && is_needless_or_early {
            state.add_violation(
                E4,
                format!("{id} is posted again without need, or before its wait is over"),
            );
        }
        if !is_right_endpoint {
            state.add_violation(E2, format!("{id} goes to another app's endpoint"));
        }
        number
    }

    /// Records that the endpoint has processed the event, even if its response is then lost.
    pub fn record_event_arrival(&self, id: &str) {
        let state = &mut *self.inner.borrow_mut();
        let posts = state.events.posts.get_mut(id);
        if posts.is_some_and(|posts| std::mem::replace(&mut posts.has_arrived, true)) {
            state.report.event("app: an event arrived twice");
        }
    }

    /// Whether an event recorded up to `until` has not arrived and may still be retried.
    pub fn awaits_events(&self, until: i64, now: i64) -> bool {
        let state = self.inner.borrow();
        state
            .events
            .for_webhook(until, state.skew_ms)
            .any(|(_, expected, due)| {
                let is_missing = state.events.count(expected, |posts| posts.has_arrived) < due.len();
                is_missing && due.iter().any(|one| now < one.at + AWAITED_MS)
            })
    }

    /// Describes the events recorded up to `until` that were never posted, except those for the `hanging` endpoint.
    pub fn unposted(&self, until: i64, hanging: Option<usize>) -> Vec<String> {
        let state = self.inner.borrow();
        let routes = state.events.routes.unwrap_or_default();
        let late = state
            .events
            .for_webhook(until, state.skew_ms)
            .filter(|(_, expected, due)| {
                routes.endpoint(expected.belongs_to_shop) != hanging
                    && state.events.count(expected, |_| true) < due.len()
            });
        late.map(|((mail, kind, _), ..)| format!("{kind} of {mail}")).collect()
    }

    /// Checks that each event recorded up to `until` has arrived, or was still being retried a day later.
    pub fn check_events_arrived(&self, until: i64) {
        let state = &mut *self.inner.borrow_mut();
        let mut lost = Vec::new();
        for ((mail, kind, _), expected, due) in state.events.for_webhook(until, state.skew_ms) {
            state.report.checked(E1);
            let is_done = |posts: &Posts| posts.has_arrived || posts.last_at >= expected.records[0].at + DAY_MS;
            if state.events.count(expected, is_done) < due.len() {
                lost.push(format!("{kind} of {mail} never arrived, and was not tried for a day"));
            }
        }
        lost.into_iter().for_each(|what| state.add_violation(E1, what));
    }

    /// Returns the id of an event that has been refused for more than a day and is still stored.
    pub fn long_refused(&self, now: i64) -> Option<String> {
        let tracker = &self.inner.borrow().events;
        let refused = tracker.posts.iter().find(|(id, posts)| {
            let at = tracker.expected[&tracker.key_of[*id]].records[0].at;
            !posts.has_arrived && posts.last_at >= at + DAY_MS && now < at + KEPT_MS
        });
        refused.map(|(id, _)| id.clone())
    }

    /// Checks that an event has arrived after an operator sent it again.
    pub fn check_resent_event_arrived(&self, id: &str) {
        let mut state = self.inner.borrow_mut();
        if !state.events.posts[id].has_arrived {
            state.add_violation(E1, format!("an operator sent {id} again, and it did not arrive"));
        }
    }

    /// Returns the time from which a reader without a cursor must get every event. Retention may have deleted older
    /// events, and those from before the feed's first use.
    pub fn feed_begins(&self, start_ms: i64, now: i64) -> i64 {
        if now - start_ms < KEPT_MS {
            return start_ms;
        }
        let since = self.inner.borrow().events.feed_since.unwrap_or(now);
        since.max(now - KEPT_MS)
    }

    /// Checks an event that an app read from the feed, and returns its id.
    pub fn check_feed_event<'a>(&self, is_shop: bool, event: &'a Json, now: i64) -> &'a str {
        let state = &mut *self.inner.borrow_mut();
        let id = event["id"].as_str().unwrap_or_default();
        let routes = state.events.routes.unwrap_or_default();
        let key = state.match_app_event(event, now);
        if key.is_some_and(|key| !routes.is_in_feed(is_shop, state.events.expected[&key].belongs_to_shop)) {
            state.add_violation(E2, format!("{id} is in another app's feed"));
        }
        id
    }

    /// Checks that a reader at the end of the feed has `seen` all its events that were recorded within `times`.
    pub fn check_feed_complete(&self, is_shop: bool, seen: &BTreeSet<String>, times: &Range<i64>) {
        let state = &mut *self.inner.borrow_mut();
        state.report.checked(E3);
        let routes = state.events.routes.unwrap_or_default();
        let gap = state.events.expected.iter().find(|(_, expected)| {
            let due = expected.records.iter().filter(|one| times.contains(&one.at)).count();
            routes.is_in_feed(is_shop, expected.belongs_to_shop)
                && expected.ids.iter().filter(|id| seen.contains(*id)).count() < due
        });
        if let Some(((mail, kind, _), _)) = gap {
            let what = format!("the feed leaves out {kind} of {mail}");
            state.add_violation(E3, what);
        }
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
        state.report.checked(E5);
        for (since, rows) in [
            (state.events.webhook_since, DELIVERIES),
            (state.events.feed_since, FEED_ROWS),
        ] {
            if since.is_none() && store.one_number(rows, "") > 0 {
                state.add_violation(E5, "there are rows for an app that does not listen".to_owned());
            }
        }
    }
}
