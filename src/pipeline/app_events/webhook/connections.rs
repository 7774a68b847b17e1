//! Shares the few concurrent connections of a webhook run (one invocation that posts events) among the app's endpoints,
//! so that a slow endpoint cannot delay the events of a fast one.
//!
//! Endpoints take turns, and are classed by their response time (`Speed`). While a faster class has work, each slower
//! class is limited to a third of the connections. Hanging posts beyond that share are aborted.

use core::time::Duration;
use std::collections::VecDeque;
use std::rc::Rc;

use crate::db::app_events::deliveries::Delivery;
use crate::mail::time::Millis;

/// An endpoint that responds within this time is quick. One whose first response takes longer counts as hanging.
pub(super) const QUICK_TIME_MAX: Duration = Duration::from_secs(1);

/// A third of the connections: the limit for a slower class, and the share that a faster endpoint may free by aborting
/// hanging posts.
fn limited_share(connections: usize) -> usize {
    (connections / 3).max(1)
}

/// An endpoint's responsiveness during this run, ordered from fastest to slowest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Speed {
    Quick,
    Unknown,
    Slow,
    Hanging,
}

/// The pending deliveries and response times of one endpoint during a run.
#[derive(Default)]
pub(super) struct EndpointState {
    /// The events that this run has reserved (leased) in the database and not posted yet.
    pub(super) leased: VecDeque<Rc<Delivery>>,
    /// Whether the database may have more that are due.
    pub(super) has_more: bool,
    /// Posts that wait for their response.
    pub(super) open_posts: usize,
    /// The number of posts started so far.
    started_posts: usize,
    /// How long its last response took.
    response_time: Option<Duration>,
    /// Since when posts are open and no response has come.
    silent_since: Option<Millis>,
    /// Whether its last post timed out or was cut off.
    has_hung: bool,
}

impl EndpointState {
    /// Takes the next delivery for a post that begins now.
    pub(super) fn begin(&mut self, now: Millis) -> Option<Rc<Delivery>> {
        let delivery = self.leased.pop_front()?;
        self.open_posts = self.open_posts.saturating_add(1);
        self.started_posts = self.started_posts.saturating_add(1);
        self.silent_since.get_or_insert(now);
        Some(delivery)
    }

    /// Records the end of a post. `response_time` is `None` if it timed out or was aborted.
    pub(super) fn end(&mut self, response_time: Option<Duration>, now: Millis) {
        self.open_posts = self.open_posts.saturating_sub(1);
        self.response_time = response_time;
        self.has_hung = response_time.is_none();
        self.silent_since = (self.open_posts > 0).then_some(now);
    }

    /// When the endpoint will count as hanging unless it responds: after twice its last response time, and at least a
    /// second.
    pub(super) fn hangs_at(&self) -> Option<Millis> {
        let usual = self.response_time.unwrap_or_default().saturating_mul(2);
        Some(self.silent_since?.plus(usual.max(QUICK_TIME_MAX)))
    }

    pub(super) fn speed(&self, now: Millis) -> Speed {
        if self.has_hung || self.hangs_at().is_some_and(|at| at <= now) {
            return Speed::Hanging;
        }
        match self.response_time {
            None => Speed::Unknown,
            Some(response_time) if response_time < QUICK_TIME_MAX => Speed::Quick,
            Some(_) => Speed::Slow,
        }
    }

    /// Whether it has events that are not posted yet.
    pub(super) fn has_unposted_events(&self) -> bool {
        self.has_more || !self.leased.is_empty()
    }

    pub(super) fn has_work(&self) -> bool {
        self.has_unposted_events() || self.open_posts > 0
    }

    pub(super) fn needs_lease(&self) -> bool {
        self.has_more && self.leased.is_empty()
    }
}

/// Counts the open posts of all endpoints of this speed.
fn count_open_posts(states: &[EndpointState], speed: Speed, now: Millis) -> usize {
    let of_speed = states.iter().filter(|state| state.speed(now) == speed);
    of_speed.map(|state| state.open_posts).sum()
}

/// The speed of the fastest endpoint that has work.
pub(super) fn fastest(states: &[EndpointState], now: Millis) -> Option<Speed> {
    let working = states.iter().filter(|state| state.has_work());
    working.map(|state| state.speed(now)).min()
}

/// The index of the endpoint that posts next. Among those within their limit, the one with the fewest open posts wins.
pub(super) fn next_to_post(states: &[EndpointState], connections: usize, now: Millis) -> Option<usize> {
    let fastest = fastest(states, now)?;
    let is_shared = states.iter().filter(|state| state.has_work()).count() > 1;
    let may_post = |state: &EndpointState| {
        let speed = state.speed(now);
        // While others have work too, an endpoint of unknown speed gets only one connection.
        let awaits_first_response = speed == Speed::Unknown && is_shared && state.open_posts > 0;
        !awaits_first_response
            && (speed == fastest || count_open_posts(states, speed, now) < limited_share(connections))
    };
    let allowed = states.iter().enumerate().filter(|(_, state)| may_post(state));
    let ranks = allowed.filter_map(|(index, state)| {
        // Ties go to the endpoint with the fewest posts so far, then to one without a backlog.
        let has_backlog = state.leased.front()?.is_behind;
        Some((state.open_posts, state.started_posts, has_backlog, index))
    });
    ranks.min().map(|(.., index)| index)
}

/// Whether a hanging post must be aborted to make way for a responsive endpoint. Called when no connection is free.
pub(super) fn must_abort_post(states: &[EndpointState], connections: usize, now: Millis) -> bool {
    let next = next_to_post(states, connections, now).and_then(|at| states.get(at));
    let mut waiting = next
        .into_iter()
        .chain(states.iter().filter(|state| state.needs_lease()));
    count_open_posts(states, Speed::Hanging, now) > limited_share(connections)
        && waiting.any(|state| state.open_posts < limited_share(connections) && state.speed(now) != Speed::Hanging)
}

/// Whether a run that is out of time or subrequests should start its successor without awaiting its open posts. It
/// should if only slow endpoints have open posts and a faster one has events waiting.
pub(super) fn must_hand_over(states: &[EndpointState], now: Millis) -> bool {
    let waiting = states.iter().filter(|state| state.has_unposted_events());
    let mut open_posts = states.iter().filter(|state| state.open_posts > 0);
    let fastest = waiting.map(|state| state.speed(now)).min();
    // `max` ensures that only `Slow` and `Hanging` count as slower. A post of unknown speed is still awaited.
    fastest.is_some_and(|fastest| open_posts.all(|state| state.speed(now) > fastest.max(Speed::Unknown)))
}
