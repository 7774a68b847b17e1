//! What the apps must hear of: changes of state, the provider's events that found their mail, and unsubscriptions. The other promises
//! hold these against the world. Here they are held against what endpoints and readers got; the webhook's own tables are not asked.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde_json::Value as Json;

use super::{Oracle, Role, State, Who};
use crate::report::Invariant::{E1, E2, E3, E4, E5, I8};
use crate::store::{EventRow, Store};

pub const DAY_MS: i64 = 86_400_000;
/// An event is surely kept for this long, in ms: the retention, less a day for writes that land late.
pub const KEPT_MS: i64 = 6 * DAY_MS;
/// How soon an event is posted where nothing is wrong, in ms.
pub const SOON_MS: i64 = 2_000;
/// By then an event has had its day, and the tries that follow it, in ms.
const AWAITED_MS: i64 = DAY_MS + 4 * 3_600_000;
/// A new webhook begins with the events of this long ago, in ms.
const REACH_MS: i64 = 300_000;
/// The shortest wait after the first failure, and after any number of them, in ms.
const WAITS_MS: (i64, i64) = (5_000, 1_800_000);

/// Who hears of whose mails.
#[derive(Clone, Copy, Debug, Default)]
pub struct Routes {
    /// Whether the common endpoint is there, and the shop's.
    pub has_endpoint: [bool; 2],
    /// Whether the shop is kept apart.
    pub is_apart: bool,
}

impl Routes {
    fn endpoint(self, is_shops: bool) -> Option<usize> {
        let endpoint = usize::from(is_shops && (self.is_apart || self.has_endpoint[1]));
        self.has_endpoint[endpoint].then_some(endpoint)
    }

    const fn is_in_feed(self, reader_is_shop: bool, is_shops: bool) -> bool {
        !self.is_apart || reader_is_shop == is_shops
    }
}

/// What tells events apart from outside: the id that the app was given, the type and the time.
type Key = (String, String, i64);

/// When an event was recorded: by the true time, and by its writer's clock.
#[derive(Clone, Copy)]
struct Record {
    at: i64,
    stamp: i64,
}

/// The events of one key. There are several where the provider tells the same under two ids.
#[derive(Default)]
struct Owed {
    is_shops: bool,
    records: Vec<Record>,
    ids: Vec<String>,
}

/// The posts of one id.
struct Posts {
    /// How many other ids were posted before its first.
    number: usize,
    count: u32,
    last_at: i64,
    is_taken: bool,
}

#[derive(Default)]
pub(super) struct Account {
    routes: Option<Routes>,
    /// The invocations that the shop has called.
    of_shop: BTreeSet<u64>,
    /// For each row: the id that the app was given, and whether it is the shop's.
    mails: BTreeMap<String, (String, bool)>,
    /// The receipts and unsubscriptions that are counted.
    counted: BTreeSet<String>,
    owed: BTreeMap<Key, Owed>,
    key_of: BTreeMap<String, Key>,
    posts: BTreeMap<String, Posts>,
    /// When the webhook first wrote, and when it or a reader did.
    webhook_since: Option<i64>,
    feed_since: Option<i64>,
}

impl Account {
    /// The events that have an endpoint, each with its records up to a time that the webhook has to deliver.
    fn for_webhook(&self, until: i64, skew_ms: i64) -> impl Iterator<Item = (&Key, &Owed, Vec<Record>)> {
        let since = self.webhook_since.map_or(0, |at| at - REACH_MS + skew_ms);
        let routed = |owed: &Owed| self.routes.and_then(|routes| routes.endpoint(owed.is_shops)).is_some();
        let owed = self.owed.iter().filter(move |(_, owed)| routed(owed));
        owed.map(move |(key, owed)| {
            let due = owed.records.iter().filter(|one| one.stamp >= since && one.at <= until);
            (key, owed, due.copied().collect())
        })
    }

    fn count(&self, owed: &Owed, is: impl Fn(&Posts) -> bool) -> usize {
        let posts = owed.ids.iter().filter_map(|id| self.posts.get(id));
        posts.filter(|posts| is(posts)).count()
    }
}

impl State {
    /// Notes what a transaction has made owed.
    pub(super) fn events_owed(&mut self, who: Who, now: i64, changes: &[EventRow], store: &Store) {
        let moves = self.ids_changed(changes, store);
        let account = &mut self.events;
        if account.routes.is_none() {
            return;
        }
        if who.role == Role::Webhook {
            account.webhook_since.get_or_insert(now);
        }
        if who.role.is_for_apps() {
            account.feed_since.get_or_insert(now);
        }
        let mut new = Vec::new();
        for id in changes
            .iter()
            .filter(|one| one.from.is_none())
            .map(|one| &one.outbox_id)
        {
            // A copy belongs to the app of its original.
            let original = self
                .rows
                .get(id)
                .and_then(|row| account.mails.get(row.resend_of.as_ref().or(row.copy_of.as_ref())?));
            let is_shops = original.map_or(account.of_shop.contains(&who.invocation), |(_, is_shops)| *is_shops);
            account.mails.insert(id.clone(), (self.ids.given[id].clone(), is_shops));
        }
        for (change, state) in moves {
            let kind = match state.as_str() {
                to @ ("sent" | "failed" | "suppressed") => format!("email.{to}"),
                to @ ("unknown" | "dead_letter" | "expired" | "canceled") => format!("sealpost.{to}"),
                _ => continue,
            };
            new.push((change.outbox_id.clone(), kind, change.at, change.at));
        }
        for (name, id, word, at, stamp) in store.provider_events() {
            let kind = match word.as_str() {
                "scheduled" | "sent" => continue,
                "delayed" => "email.delivery_delayed".to_owned(),
                "unsubscribed" => "sealpost.unsubscribed".to_owned(),
                word => format!("email.{word}"),
            };
            if account.counted.insert(name) {
                new.push((id, kind, at, stamp));
            }
        }
        for (id, kind, at, stamp) in new {
            let Some((given, is_shops)) = account.mails.get(&id).cloned() else {
                continue;
            };
            let owed = account.owed.entry((given, kind, at)).or_default();
            owed.is_shops = is_shops;
            owed.records.push(Record { at: now, stamp });
        }
        const LEFT: &str = "SELECT count(*) FROM receipts WHERE details > ?1
          AND NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = receipts.outbox_id)";
        self.report.checked(I8);
        if store.one_number(LEFT, "") > 0 {
            self.broken(I8, "an event's details are left, and its letter is gone".to_owned());
        }
    }

    /// An app gets an event, by either way. Returns its key, unless it is invented.
    fn event_heard(&mut self, event: &Json, now: i64) -> Option<Key> {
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
        let truth = self.fact_of.get(&mail).and_then(|fact| self.facts.get(fact));
        let is_recipient = |to: &Json| {
            let mut recipients = truth.iter().flat_map(|truth| &truth.recipients);
            recipients.any(|one| one.address.eq_ignore_ascii_case(&text(to)))
        };
        if truth.is_some()
            && !event["data"]["to"]
                .as_array()
                .is_some_and(|to| to.iter().all(is_recipient))
        {
            self.broken(E2, format!("{id} names somebody to whom {mail} did not go"));
        }
        let account = &mut self.events;
        // Once a receipt is past its retention, its event has the time at which it was recorded.
        let is_it = |key: &Key, owed: &Owed| {
            let is_old = now - key.2 > KEPT_MS;
            key.0 == mail
                && key.1 == kind
                && (key.2 == at || (is_old && owed.records.iter().any(|one| one.stamp == at)))
        };
        if let Some(key) = account.key_of.get(&id).cloned() {
            if !is_it(&key, &account.owed[&key]) {
                self.broken(E2, format!("{id} is the id of two events"));
            }
            return Some(key);
        }
        let mut without_id = account
            .owed
            .iter_mut()
            .filter(|(_, owed)| owed.ids.len() < owed.records.len());
        let Some((key, owed)) = without_id.find(|(key, owed)| is_it(key, owed)) else {
            self.broken(
                E2,
                format!("{id} says {kind} of {mail}, which did not happen or has another id"),
            );
            return None;
        };
        owed.ids.push(id.clone());
        account.key_of.insert(id, key.clone());
        Some(key.clone())
    }
}

impl Oracle {
    pub fn apps_listen(&self, routes: Routes) {
        self.inner.borrow_mut().events.routes = Some(routes);
    }

    /// The mails that this invocation records are the shop's.
    pub fn is_the_shop(&self, who: Who) {
        self.inner.borrow_mut().events.of_shop.insert(who.invocation);
    }

    /// A post reaches an endpoint, or its closed door. Returns how many other events were posted before this one's first post.
    pub fn posted(&self, endpoint: usize, event: &Json, now: i64, is_calm: bool) -> usize {
        let state = &mut *self.inner.borrow_mut();
        let id = event["id"].as_str().unwrap_or_default();
        let Some(key) = state.event_heard(event, now) else {
            return usize::MAX;
        };
        let account = &mut state.events;
        let owed = &account.owed[&key];
        let is_own = account.routes.and_then(|routes| routes.endpoint(owed.is_shops)) == Some(endpoint);
        let number = account.posts.len();
        let posts = account.posts.entry(id.to_owned()).or_insert(Posts {
            number,
            count: 0,
            last_at: 0,
            is_taken: false,
        });
        let wait = ((WAITS_MS.0 << posts.count.min(16)) / 2).min(WAITS_MS.1) - state.skew_ms;
        // After a day an operator may have sent it again.
        let sends_inline = posts.is_taken || (now - posts.last_at < wait && now - owed.records[0].at < DAY_MS);
        if is_calm && posts.count == 0 {
            let is_soon = owed.records.iter().any(|one| now - one.at <= SOON_MS);
            state.report.event(if is_soon {
                "app: posted within 2 s of its record"
            } else {
                "app: posted later"
            });
        }
        (posts.count, posts.last_at) = (posts.count + 1, now);
        let number = posts.number;
        if is_calm && sends_inline {
            state.broken(
                E4,
                format!("{id} is posted again without need, or before its wait is over"),
            );
        }
        if !is_own {
            state.broken(E2, format!("{id} goes to another app's endpoint"));
        }
        number
    }

    /// The endpoint has dealt with the event, whatever becomes of its response.
    pub fn taken(&self, id: &str) {
        let state = &mut *self.inner.borrow_mut();
        let posts = state.events.posts.get_mut(id);
        if posts.is_some_and(|posts| std::mem::replace(&mut posts.is_taken, true)) {
            state.report.event("app: an event arrived twice");
        }
    }

    /// Whether an event that was recorded until then has not arrived, and may still be tried.
    pub fn awaits_events(&self, until: i64, now: i64) -> bool {
        let state = self.inner.borrow();
        state.events.for_webhook(until, state.skew_ms).any(|(_, owed, due)| {
            let is_missing = state.events.count(owed, |posts| posts.is_taken) < due.len();
            is_missing && due.iter().any(|one| now < one.at + AWAITED_MS)
        })
    }

    /// The events that were recorded until then and never posted, except those for the endpoint that hangs.
    pub fn unposted(&self, until: i64, hanging: Option<usize>) -> Vec<String> {
        let state = self.inner.borrow();
        let routes = state.events.routes.unwrap_or_default();
        let late = state.events.for_webhook(until, state.skew_ms).filter(|(_, owed, due)| {
            routes.endpoint(owed.is_shops) != hanging && state.events.count(owed, |_| true) < due.len()
        });
        late.map(|((mail, kind, _), ..)| format!("{kind} of {mail}")).collect()
    }

    /// Each event that was recorded until then has arrived, or was still tried a day later.
    pub fn events_arrived(&self, until: i64) {
        let state = &mut *self.inner.borrow_mut();
        let mut lost = Vec::new();
        for ((mail, kind, _), owed, due) in state.events.for_webhook(until, state.skew_ms) {
            state.report.checked(E1);
            let is_done = |posts: &Posts| posts.is_taken || posts.last_at >= owed.records[0].at + DAY_MS;
            if state.events.count(owed, is_done) < due.len() {
                lost.push(format!("{kind} of {mail} never arrived, and was not tried for a day"));
            }
        }
        lost.into_iter().for_each(|what| state.broken(E1, what));
    }

    /// An event that has been refused for more than a day, and is still kept.
    pub fn long_refused(&self, now: i64) -> Option<String> {
        let account = &self.inner.borrow().events;
        let refused = account.posts.iter().find(|(id, posts)| {
            let at = account.owed[&account.key_of[*id]].records[0].at;
            !posts.is_taken && posts.last_at >= at + DAY_MS && now < at + KEPT_MS
        });
        refused.map(|(id, _)| id.clone())
    }

    pub fn was_sent_again(&self, id: &str) {
        let mut state = self.inner.borrow_mut();
        if !state.events.posts[id].is_taken {
            state.broken(E1, format!("an operator sent {id} again, and it did not arrive"));
        }
    }

    /// From when on a reader without a cursor must get every event. Retention may have taken what no feed kept for it.
    pub fn feed_begins(&self, start_ms: i64, now: i64) -> i64 {
        if now - start_ms < KEPT_MS {
            return start_ms;
        }
        let since = self.inner.borrow().events.feed_since.unwrap_or(now);
        since.max(now - KEPT_MS)
    }

    /// A reader gets an event from the feed. Returns its id.
    pub fn read<'a>(&self, is_shop: bool, event: &'a Json, now: i64) -> &'a str {
        let state = &mut *self.inner.borrow_mut();
        let id = event["id"].as_str().unwrap_or_default();
        let routes = state.events.routes.unwrap_or_default();
        let key = state.event_heard(event, now);
        if key.is_some_and(|key| !routes.is_in_feed(is_shop, state.events.owed[&key].is_shops)) {
            state.broken(E2, format!("{id} is in another app's feed"));
        }
        id
    }

    /// The feed says that it has no more: the reader has seen each of its events that was recorded in these times.
    pub fn caught_up(&self, is_shop: bool, seen: &BTreeSet<String>, times: &Range<i64>) {
        let state = &mut *self.inner.borrow_mut();
        state.report.checked(E3);
        let routes = state.events.routes.unwrap_or_default();
        let gap = state.events.owed.iter().find(|(_, owed)| {
            let due = owed.records.iter().filter(|one| times.contains(&one.at)).count();
            routes.is_in_feed(is_shop, owed.is_shops) && owed.ids.iter().filter(|id| seen.contains(*id)).count() < due
        });
        if let Some(((mail, kind, _), _)) = gap {
            let what = format!("the feed leaves out {kind} of {mail}");
            state.broken(E3, what);
        }
    }

    /// At the end: without a webhook there is no delivery, and without a reader as well no row for an app at all.
    pub fn rows_for_apps(&self, store: &Store) {
        const DELIVERIES: &str = "SELECT count(*) FROM outbox_deliveries WHERE endpoint >= ?1";
        const OTHERS: &str = "SELECT (SELECT count(*) FROM outbox_feed) + (SELECT count(*) FROM events WHERE news > ?1)
          + (SELECT count(*) FROM receipts WHERE details > ?1 AND news IN ('opened', 'clicked'))";
        let state = &mut *self.inner.borrow_mut();
        state.report.checked(E5);
        for (since, rows) in [
            (state.events.webhook_since, DELIVERIES),
            (state.events.feed_since, OTHERS),
        ] {
            if since.is_none() && store.one_number(rows, "") > 0 {
                state.broken(E5, "there are rows for an app that does not listen".to_owned());
            }
        }
    }
}
