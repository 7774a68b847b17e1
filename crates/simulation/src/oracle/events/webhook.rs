//! The part of the simulation's oracle (its checker of invariants) that compares the webhook's posts to apps with the
//! events that the parent module expects.
//!
//! - E1: Each event reaches its endpoint, or is retried for a day and can then be sent again.
//! - E2: An event goes to no other app.
//! - E4: Without faults, an event is posted promptly, and retried only after its backoff.
//!
//! Events are grouped by `Key`: mail, type and time. A `Record` notes when the database stored one event. A key usually
//! has one record, but a provider may report the same bounce under two ids. The app must then get two events, each with
//! its own id, so the checks compare the number of posted `ids` with the number of `records`.

use serde_json::Value as Json;

use super::{DAY_MS, ExpectedEvents, KEPT_MS, Key, Posts, Record, SOON_MS, Tracker};
use crate::oracle::Oracle;
use crate::report::Invariant::{E1, E2, E4};

/// How long the simulation waits for an event: a day of retries, plus time for the last ones.
const AWAITED_MS: i64 = DAY_MS + 4 * 3_600_000;
/// A new webhook also delivers earlier events up to this age.
const LOOKBACK_MS: i64 = 300_000;
/// The shortest backoff after the first failure, and the cap up to which that minimum doubles.
const BACKOFF_FIRST_MS: i64 = 5_000;
const BACKOFF_CAP_MS: i64 = 1_800_000;

impl Tracker {
    /// Returns the events that have an endpoint, each with the records up to `until` that the webhook must deliver.
    fn for_webhook(&self, until: i64, skew_ms: i64) -> impl Iterator<Item = (&Key, &ExpectedEvents, Vec<Record>)> {
        // A record's `at` is the true time, like `until`. Its `writer_time` is the stored timestamp, from a Worker's
        // possibly skewed clock. The lookback applies to that timestamp, so events within the skew of its start are not
        // required.
        let since = self.webhook_since.map_or(0, |at| at - LOOKBACK_MS + skew_ms);
        let expected = self
            .expected
            .iter()
            .filter(move |(_, expected)| self.endpoint_for(expected).is_some());
        expected.map(move |(key, expected)| {
            let due = expected
                .records
                .iter()
                .filter(|record| record.writer_time >= since && record.at <= until);
            (key, expected, due.copied().collect())
        })
    }

    fn count_posted(&self, expected: &ExpectedEvents, predicate: impl Fn(&Posts) -> bool) -> usize {
        let posts = expected.ids.iter().filter_map(|id| self.posts.get(id));
        posts.filter(|posts| predicate(posts)).count()
    }
}

impl Oracle {
    /// Checks a webhook post, even to an endpoint that is down.
    ///
    /// Returns the event's position: 0 for the first event ever posted, 1 for the second, and so on. A retry has the
    /// same position, which lets the simulated endpoint refuse one particular event every time.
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
        let is_right_endpoint = tracker.endpoint_for(expected) == Some(endpoint);
        let number = tracker.posts.len();
        let posts = tracker.posts.entry(id.to_owned()).or_insert(Posts {
            number,
            count: 0,
            last_at: 0,
            has_arrived: false,
        });
        // 5 s after one post, 10 s after two, and so on. `min(16)` keeps the shift from overflowing.
        let wait = ((BACKOFF_FIRST_MS << posts.count.min(16)) / 2).min(BACKOFF_CAP_MS) - state.settings.skew_ms;
        // After a day, an early post may be an operator's manual retry.
        let is_needless_or_early =
            posts.has_arrived || (now - posts.last_at < wait && now - expected.records[0].at < DAY_MS);
        if is_fault_free && posts.count == 0 {
            let is_soon = expected.records.iter().any(|record| now - record.at <= SOON_MS);
            state.report.event(if is_soon {
                "app: posted within 2 s of its record"
            } else {
                "app: posted later"
            });
        }
        posts.count += 1;
        posts.last_at = now;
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
            .for_webhook(until, state.settings.skew_ms)
            .any(|(_, expected, due)| {
                let is_missing = state.events.count_posted(expected, |posts| posts.has_arrived) < due.len();
                is_missing && due.iter().any(|record| now < record.at + AWAITED_MS)
            })
    }

    /// Describes the events recorded up to `until` that were never posted, except those for the `hanging` endpoint.
    pub fn unposted(&self, until: i64, hanging: Option<usize>) -> Vec<String> {
        let state = self.inner.borrow();
        let routes = state.events.routes.unwrap_or_default();
        let late = state
            .events
            .for_webhook(until, state.settings.skew_ms)
            .filter(|(_, expected, due)| {
                routes.endpoint(expected.belongs_to_shop) != hanging
                    && state.events.count_posted(expected, |_| true) < due.len()
            });
        late.map(|(Key { mail, kind, .. }, ..)| format!("{kind} of {mail}"))
            .collect()
    }

    /// Checks that each event recorded up to `until` has arrived, or was still being retried a day later.
    pub fn check_events_arrived(&self, until: i64) {
        let state = &mut *self.inner.borrow_mut();
        let mut lost = Vec::new();
        for (Key { mail, kind, .. }, expected, due) in state.events.for_webhook(until, state.settings.skew_ms) {
            state.report.checked(E1);
            let is_done = |posts: &Posts| posts.has_arrived || posts.last_at >= expected.records[0].at + DAY_MS;
            if state.events.count_posted(expected, is_done) < due.len() {
                lost.push(format!("{kind} of {mail} never arrived, and was not tried for a day"));
            }
        }
        lost.into_iter().for_each(|what| state.add_violation(E1, what));
    }

    /// Returns the id of an event that has been refused for more than a day and is still stored.
    pub fn long_refused(&self, now: i64) -> Option<String> {
        let tracker = &self.inner.borrow().events;
        let refused = tracker.posts.iter().find(|(id, posts)| {
            let at = tracker.expected[&tracker.key_by_event_id[*id]].records[0].at;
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
}
