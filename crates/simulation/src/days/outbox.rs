//! Sealpost's play of a day: the app's requests, the work after each response, and a tick each minute.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use sealpost::config::Config;
use sealpost::http::Request;
use sealpost::mail::intent::INTENTS_MAX;
use sealpost::pipeline::after_intake::publish_and_send;
use sealpost::pipeline::relay::{publish_due, tick};
use sealpost::ports::Clock as _;
use sealpost_in_memory::respond_whole;
use sealpost_testkit::{APP, OPERATOR, Seeded};
use serde_json::Value as Json;

use super::account::{Account, Call};
use super::clock::DayClock;
use super::concern::Missing;
use super::day::{Day, HOUR_MS, MINUTE_MS, Mistake, Provider, SECOND_MS};
use super::invocation::Invocation;
use super::project;
use super::queue::Queue;
use super::reports::Reports;
use super::trouble::REPORTED_WITHIN_MS;
use super::views::{HEARD_WITHIN_MS, Views, read_health};
use crate::kernel::TaskId;
use crate::store::Store;

/// The platform ends an invocation this long after its response.
const AFTER_RESPONSE_MS: i64 = 30 * SECOND_MS;
/// A day ends this long after its last request, even if mails still wait.
const OVERTIME_MS_MAX: i64 = 3 * HOUR_MS;
/// A backlog also has this many periods of a quota.
const OVERTIME_PERIODS_MAX: i64 = 7;
const OPEN_STATES: [&str; 4] = ["pending", "enqueued", "processing", "retry"];

/// A deployment and its surroundings.
pub struct Outbox {
    pub clock: DayClock,
    pub store: Rc<Store>,
    pub queue: Queue,
    pub random: Seeded,
    pub reports: RefCell<Reports>,
    pub day: Rc<Day>,
    /// Before the day's deployments, and after each.
    configs: Vec<Config>,
    accounts: [Rc<Account>; 4],
    /// The mails' numbers, by the ids that the app was given.
    numbers: RefCell<BTreeMap<String, usize>>,
    /// What the trace last said about each mail and pause.
    traced: RefCell<BTreeMap<String, String>>,
}

/// A mail at the end of the day.
#[derive(Clone)]
pub struct Ending {
    pub state: String,
    pub queue_operations: usize,
}

impl Ending {
    pub fn is_open(&self) -> bool {
        OPEN_STATES.contains(&self.state.as_str())
    }
}

/// Plays the day, and returns the calls in their order, each mail's ending, and what the team was told.
pub fn play(day: &Rc<Day>, clock: &DayClock, store: &Rc<Store>) -> (Vec<Call>, Vec<Ending>, Reports) {
    store.clear();
    let outbox = Rc::new(Outbox {
        clock: clock.clone(),
        configs: Vec::from_iter(
            (0..=day.deployments_at().count()).map(|deployments| project::config(day, deployments)),
        ),
        store: Rc::clone(store),
        queue: Queue::default(),
        random: Seeded::new(day.mails.iter().map(|mail| mail.asked_at.unsigned_abs()).sum()),
        reports: RefCell::default(),
        day: Rc::clone(day),
        accounts: Provider::ALL.map(|provider| Account::new(day, provider, clock)),
        numbers: RefCell::default(),
        traced: RefCell::default(),
    });
    for job in day.jobs.iter().cloned() {
        outbox.spawn_at(day.mails[job.start].asked_at, async move |outbox| {
            for first in job.clone().step_by(INTENTS_MAX) {
                outbox.submit(first..job.end.min(first + INTENTS_MAX)).await;
            }
        });
    }
    let last_request_at = day.mails.iter().map(|mail| mail.asked_at).max().unwrap_or_default();
    if let Some(at) = day.upgrade_at.filter(|_| day.noticed_within_ms.is_none()) {
        outbox.spawn_at(at, async |outbox| outbox.lift_pauses().await);
    }
    let end =
        last_request_at + OVERTIME_MS_MAX + OVERTIME_PERIODS_MAX * day.limit.quota_period_ms().unwrap_or_default();
    // Looking for work reads every mail, so a long day ends only at a full hour.
    let may_end = |now: i64| {
        now > day.watched_until.max(last_request_at + MINUTE_MS) && (!day.limit.is_daily() || now % HOUR_MS == 0)
    };
    // The project is deployed in the hour of its first mail.
    let mut now = day.first_request_at() / HOUR_MS * HOUR_MS;
    while !may_end(now) || (now < end && outbox.has_work()) || outbox.awaits_post(now) {
        now = outbox.play_minute(now);
    }
    let last_post_at = day.downtime().map_or(now, |time| time.end.max(now)) + REPORTED_WITHIN_MS;
    while now < last_post_at && outbox.reports.borrow().awaits_end() {
        now = outbox.play_minute(now);
    }
    clock.kernel.end();
    let mut calls = Vec::from_iter(outbox.accounts.iter().flat_map(|account| account.calls.take()));
    calls.sort_by_key(|call| call.at);
    (calls, outbox.endings(), outbox.reports.take())
}

impl Outbox {
    pub fn spawn_at(self: &Rc<Self>, at: i64, work: impl AsyncFnOnce(Rc<Self>) + 'static) -> TaskId {
        let outbox = Rc::clone(self);
        self.clock.spawn_at(at, async move { Box::pin(work(outbox)).await })
    }

    /// Plays the minute that begins now, and returns its end.
    fn play_minute(self: &Rc<Self>, now: i64) -> i64 {
        if self.day.is_skipped_at(now) {
            self.clock.run_until(now + MINUTE_MS);
            return now + MINUTE_MS;
        }
        let is_deployed_now = || self.day.deployments_at().any(|at| (now..now + MINUTE_MS).contains(&at));
        if self.day.week.is_none() || !is_deployed_now() {
            self.spawn_at(now, async |outbox| {
                let invocation = Invocation::new(&outbox);
                tick(&invocation, &invocation, outbox.config()).await;
            });
        }
        let is_due = |interval_minutes: u8| now % (i64::from(interval_minutes) * MINUTE_MS) == 0;
        if is_due(self.day.monitor_interval_minutes()) && self.day.database_fails.is_empty() {
            let compares_views = is_due(self.day.views_interval_minutes());
            self.spawn_at(now + MINUTE_MS / 2, async move |outbox| {
                outbox.ask_health(compares_views).await
            });
        }
        self.clock.run_until(now + MINUTE_MS);
        now + MINUTE_MS
    }

    pub fn config(&self) -> &Config {
        let now = self.clock.kernel.now();
        &self.configs[self.day.deployments_at().filter(|at| *at <= now).count()]
    }

    pub fn account(&self, provider: &str) -> &Rc<Account> {
        let mut accounts = self.accounts.iter();
        accounts
            .find(|account| account.provider.name() == provider)
            .expect("one of the four providers")
    }

    pub fn label(&self, id: &str) -> String {
        self.numbers
            .borrow()
            .get(id)
            .map_or_else(|| id.to_owned(), |number| self.day.label(*number))
    }

    async fn submit(self: &Rc<Self>, mails: Range<usize>) {
        self.clock
            .note(|| format!("app asks for {} from {} on", mails.len(), self.day.label(mails.start)));
        let (path, body) = project::request(&self.day, mails.clone());
        // The app's outbox keeps a mail until Sealpost has taken it.
        let request = body.to_string();
        let mut body = self.post(path, APP, &request).await;
        while body["status"] == 503 && !self.day.database_fails.is_empty() {
            self.clock.kernel.sleep(10 * SECOND_MS).await;
            body = self.post(path, APP, &request).await;
        }
        let list = body.get("intents").or_else(|| body.get("data"));
        for (position, mail) in mails.enumerate() {
            let Some(id) = list.map_or(&body, |list| &list[position])["id"].as_str() else {
                let mistake = self.day.mistake_at(self.day.mails[mail].asked_at);
                assert!(
                    mistake == Some(Mistake::MissingFamily),
                    "the intake refused a mail: {body}"
                );
                return;
            };
            self.numbers.borrow_mut().insert(id.to_owned(), mail);
        }
    }

    /// An operator lifts each pause that there is. Without one, `causes` tells them to lift `*`.
    async fn lift_pauses(self: &Rc<Self>) {
        let mut scopes = Vec::from_iter(self.store.pauses().keys().cloned());
        scopes.extend(scopes.is_empty().then(|| "*".to_owned()));
        for scope in scopes {
            let body = self.post(&format!("/v1/pauses/{scope}/lift"), OPERATOR, "{}").await;
            self.clock.note(|| format!("operator lifts {scope}: {body}"));
        }
    }

    async fn post(self: &Rc<Self>, path: &str, token: &str, body: &str) -> Json {
        let request = Request {
            method: "POST",
            path,
            authorization: Some(token),
            content_type: Some("application/json"),
            body: Some(body.as_bytes()),
            ..Request::default()
        };
        self.handle(&request).await.1
    }

    /// Returns the response's status and body, and starts the work that follows it.
    pub async fn handle(self: &Rc<Self>, request: &Request<'_>) -> (u16, Json) {
        let invocation = Invocation::new(self);
        let response = respond_whole(&invocation, self.config(), request).await;
        let (status, body) = (response.status, response.body.clone());
        let now = self.clock.kernel.now();
        let task = self.spawn_at(now, async move |outbox| {
            publish_and_send(&invocation, &invocation, outbox.config(), &response.to_publish).await;
            if response.publishes_due {
                publish_due(&invocation, &invocation, outbox.config()).await;
            }
        });
        self.spawn_at(now + AFTER_RESPONSE_MS, async move |outbox| {
            outbox.clock.kernel.kill(task)
        });
        (status, body)
    }

    /// An uptime monitor's request, and the other views. That a project gets no provider events is left aside.
    async fn ask_health(self: &Rc<Self>, compares_views: bool) {
        let (at, health) = (self.clock.kernel.now(), read_health(self).await);
        let counts = |trouble: &&String| self.day.has_events() || *trouble != "receipt_door_closed";
        match health.iter().find(counts) {
            Some(trouble) => self.reports.borrow_mut().troubles.push((at, trouble.clone())),
            None => self.reports.borrow_mut().ok_at.push(at),
        }
        if compares_views {
            let views = Views::read(self, health).await;
            self.reports.borrow_mut().views.push(views);
        }
    }

    /// Whether a wanted mail is not sent, and there is still time for the first post about it since it was asked for.
    fn awaits_post(&self, now: i64) -> bool {
        self.endings().iter().enumerate().any(|(number, ending)| {
            let mail = &self.day.mails[number];
            let missing = || Missing::new(&self.day, number, &ending.state, []);
            let age_ms = now - mail.asked_at;
            !self.day.refuses_address(mail)
                && ending.state != "sent"
                && age_ms <= HEARD_WITHIN_MS
                && self.reports.borrow().longest_silence_ms(&missing(), mail.asked_at..now) == age_ms
        })
    }

    /// Whether a mail with a good address is unfinished, or still has a queue message.
    fn has_work(&self) -> bool {
        let (rows, queued) = (self.store.outbox(), self.queue.waiting_ids());
        self.numbers.borrow().iter().any(|(id, number)| {
            !self.day.refuses_address(&self.day.mails[*number])
                && (OPEN_STATES.contains(&rows[id].status.as_str()) || queued.contains(id))
        })
    }

    fn endings(&self) -> Vec<Ending> {
        let (rows, operations) = (self.store.outbox(), self.queue.operations.borrow());
        // For the app, a mail whose request was refused has failed.
        let refused = Ending {
            state: "failed".to_owned(),
            queue_operations: 0,
        };
        let mut endings = vec![refused; self.day.mails.len()];
        for (id, number) in self.numbers.borrow().iter() {
            endings[*number] = Ending {
                state: rows[id].status.clone(),
                queue_operations: operations.get(id).copied().unwrap_or_default(),
            };
        }
        endings
    }

    /// Adds to the trace what a transaction has changed about mails and pauses.
    pub fn trace_changes(&self) {
        if !self.clock.keeps_trace() {
            return;
        }
        let beginning = self.clock.now().get() - self.clock.kernel.now();
        let until = |at: i64| format!(" until {}", (at - beginning) / SECOND_MS);
        let mut present = BTreeMap::new();
        let rows = self.store.outbox();
        for (id, number) in self.numbers.borrow().iter() {
            let row = &rows[id];
            let wait = row
                .next_attempt_at
                .filter(|_| row.status == "retry")
                .map(until)
                .unwrap_or_default();
            present.insert(
                format!("state {}", self.day.label(*number)),
                format!("{} {}{wait}", row.status, row.cause),
            );
        }
        for (scope, pause) in self.store.pauses().iter() {
            present.insert(
                format!("pause {scope}"),
                format!("{}{}", pause.reason, until(pause.until)),
            );
        }
        let mut before = self.traced.take();
        for (name, text) in &present {
            if before.remove(name).as_ref() != Some(text) {
                self.clock.note(|| format!("{name}: {text}"));
            }
        }
        before
            .keys()
            .for_each(|name| self.clock.note(|| format!("{name}: over")));
        self.traced.replace(present);
    }
}
