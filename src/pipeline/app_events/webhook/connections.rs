//! Decides which endpoint gets the next connection of a run, and which loses one.
//!
//! Endpoints take turns. While a faster kind of endpoint has work, a slower kind gets only a few connections, and posts that hang
//! on more are cut off.

use core::time::Duration;
use std::collections::VecDeque;
use std::rc::Rc;

use crate::db::app_events::deliveries::Delivery;
use crate::mail::time::Millis;

/// A quick endpoint answers within this time. One that has not answered yet hangs after it.
pub(super) const QUICK_TIME_MAX: Duration = Duration::from_secs(1);

/// The connections that the endpoints of one speed get together while a faster one has work, and that the faster one may claim: a
/// third of those that the run has.
fn few_of(connections: usize) -> usize {
    (connections / 3).max(1)
}

/// What a run has seen of an endpoint, the fastest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Speed {
    Quick,
    Unknown,
    Slow,
    Hanging,
}

/// An endpoint within one run.
#[derive(Default)]
pub(super) struct Line {
    /// Deliveries that are leased and not posted yet.
    pub(super) leased: VecDeque<Rc<Delivery>>,
    /// Whether the database may have more that are due.
    pub(super) has_more: bool,
    /// Posts that wait for their response.
    pub(super) open: usize,
    posts: usize,
    /// How long its last response took.
    took: Option<Duration>,
    /// Since when posts are open and no response has come.
    silent_since: Option<Millis>,
    /// Whether its last post timed out or was cut off.
    has_hung: bool,
}

impl Line {
    /// Takes the next delivery for a post that begins now.
    pub(super) fn begin(&mut self, now: Millis) -> Option<Rc<Delivery>> {
        let delivery = self.leased.pop_front()?;
        self.open = self.open.saturating_add(1);
        self.posts = self.posts.saturating_add(1);
        self.silent_since.get_or_insert(now);
        Some(delivery)
    }

    /// A post has ended, with a response after `took` or without one.
    pub(super) fn end(&mut self, took: Option<Duration>, now: Millis) {
        self.open = self.open.saturating_sub(1);
        self.took = took;
        self.has_hung = took.is_none();
        self.silent_since = (self.open > 0).then_some(now);
    }

    /// When it will count as hanging unless it answers: after twice the time of its last response.
    pub(super) fn hangs_at(&self) -> Option<Millis> {
        let usual = self.took.unwrap_or_default().saturating_mul(2);
        Some(self.silent_since?.plus(usual.max(QUICK_TIME_MAX)))
    }

    pub(super) fn speed(&self, now: Millis) -> Speed {
        if self.has_hung || self.hangs_at().is_some_and(|at| at <= now) {
            return Speed::Hanging;
        }
        match self.took {
            None => Speed::Unknown,
            Some(took) if took < QUICK_TIME_MAX => Speed::Quick,
            Some(_) => Speed::Slow,
        }
    }

    /// Whether it has events that are not posted yet.
    pub(super) fn waits(&self) -> bool {
        self.has_more || !self.leased.is_empty()
    }

    pub(super) fn has_work(&self) -> bool {
        self.waits() || self.open > 0
    }

    pub(super) fn needs_lease(&self) -> bool {
        self.has_more && self.leased.is_empty()
    }
}

fn open_of(lines: &[Line], speed: Speed, now: Millis) -> usize {
    let of_speed = lines.iter().filter(|line| line.speed(now) == speed);
    of_speed.map(|line| line.open).sum()
}

/// The speed of the fastest endpoint that has work.
pub(super) fn fastest(lines: &[Line], now: Millis) -> Option<Speed> {
    let working = lines.iter().filter(|line| line.has_work());
    working.map(|line| line.speed(now)).min()
}

/// The endpoint whose turn it is to post, if one may.
pub(super) fn next_to_post(lines: &[Line], connections: usize, now: Millis) -> Option<usize> {
    let fastest = fastest(lines, now)?;
    let is_shared = lines.iter().filter(|line| line.has_work()).count() > 1;
    let may_post = |line: &Line| {
        let speed = line.speed(now);
        let awaits_first_response = speed == Speed::Unknown && is_shared && line.open > 0;
        !awaits_first_response && (speed == fastest || open_of(lines, speed, now) < few_of(connections))
    };
    let turns = lines.iter().enumerate().filter_map(|(at, line)| {
        let next = line.leased.front().filter(|_| may_post(line))?;
        Some((line.open, line.posts, next.is_behind, at))
    });
    turns.min().map(|(.., at)| at)
}

/// Whether a hanging post has to give up its connection, when none is free.
pub(super) fn must_cut_off(lines: &[Line], connections: usize, now: Millis) -> bool {
    let next = next_to_post(lines, connections, now).and_then(|at| lines.get(at));
    let mut waiting = next.into_iter().chain(lines.iter().filter(|line| line.needs_lease()));
    open_of(lines, Speed::Hanging, now) > few_of(connections)
        && waiting.any(|line| line.open < few_of(connections) && line.speed(now) != Speed::Hanging)
}

/// Whether a run that can post no more should start the next one now: the posts that are still open are those of slow endpoints,
/// and a faster one waits.
pub(super) fn must_hand_over(lines: &[Line], now: Millis) -> bool {
    let waiting = lines.iter().filter(|line| line.waits());
    let mut open = lines.iter().filter(|line| line.open > 0);
    let fastest = waiting.map(|line| line.speed(now)).min();
    fastest.is_some_and(|fastest| open.all(|line| line.speed(now) > fastest.max(Speed::Unknown)))
}
