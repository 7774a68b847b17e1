//! Shares the few concurrent connections of a webhook run (one invocation that posts events) among the apps' endpoints,
//! so that a slow endpoint cannot delay the events of a fast one.
//!
//! Endpoints take turns, and are classed by their response time (`Speed`). While a faster class has work, each slower
//! class is limited to a third of the connections.
//!
//! For example, endpoint A is alone, takes all of six connections, and stops responding. Then events for B arrive.
//! Posts to A are aborted until B has its third, two connections.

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
    /// Its last response took less than `QUICK_TIME_MAX`.
    Quick,
    /// It has not responded yet, and is not overdue.
    Unknown,
    /// Its last response took `QUICK_TIME_MAX` or longer.
    Slow,
    /// A response is overdue, or its last post timed out or was aborted.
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
    /// Whether its last post timed out or was aborted.
    has_hung: bool,
}

impl EndpointState {
    /// Takes the next delivery for a post that begins now.
    pub(super) fn begin(&mut self, now: Millis) -> Option<Rc<Delivery>> {
        let delivery = self.leased.pop_front()?;
        self.open_posts += 1;
        self.started_posts += 1;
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

/// An endpoint's place in the line for a connection. The fields are compared in order, and the lowest goes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    open_posts: usize,
    started_posts: usize,
    /// Whether earlier posts to it have failed, or have kept another run waiting.
    has_backlog: bool,
    index: usize,
}

/// The index of the endpoint that posts next. Among those within their limit, the one with the fewest open posts wins.
pub(super) fn next_to_post(states: &[EndpointState], connections: usize, now: Millis) -> Option<usize> {
    let fastest = fastest(states, now)?;
    let several_have_work = states.iter().filter(|state| state.has_work()).count() > 1;
    let may_post = |state: &EndpointState| {
        let speed = state.speed(now);
        // An endpoint that has not responded yet may turn out to hang, so it gets only one connection while others have
        // work too.
        if speed == Speed::Unknown && several_have_work && state.open_posts > 0 {
            return false;
        }
        speed == fastest || count_open_posts(states, speed, now) < limited_share(connections)
    };
    let allowed = states.iter().enumerate().filter(|(_, state)| may_post(state));
    let ranks = allowed.filter_map(|(index, state)| {
        Some(Rank {
            open_posts: state.open_posts,
            started_posts: state.started_posts,
            has_backlog: state.leased.front()?.is_behind,
            index,
        })
    });
    ranks.min().map(|rank| rank.index)
}

/// Whether a hanging post must be aborted, given that no connection is free. Both of these must hold:
///
/// - Hanging endpoints together hold more than a third of the connections.
/// - An endpoint that does not hang holds less than a third, and waits for a connection: either to post, or to lease
///   more events from the database.
pub(super) fn must_abort_post(states: &[EndpointState], connections: usize, now: Millis) -> bool {
    let share = limited_share(connections);
    if count_open_posts(states, Speed::Hanging, now) <= share {
        return false;
    }
    let deserves_connection = |state: &EndpointState| state.open_posts < share && state.speed(now) != Speed::Hanging;
    let next = next_to_post(states, connections, now).and_then(|index| states.get(index));
    next.is_some_and(deserves_connection)
        || states
            .iter()
            .any(|state| state.needs_lease() && deserves_connection(state))
}

/// A run that has used up its time or its allowance of requests normally awaits its open posts, and then starts the
/// next run. Returns whether it must start that run at once, because a faster endpoint's events would otherwise wait
/// only for the responses of slow or hanging ones.
pub(super) fn must_hand_over(states: &[EndpointState], now: Millis) -> bool {
    let waiting = states.iter().filter(|state| state.has_unposted_events());
    let Some(fastest_waiting) = waiting.map(|state| state.speed(now)).min() else {
        return false;
    };
    let posting = states.iter().filter(|state| state.open_posts > 0);
    posting
        .map(|state| state.speed(now))
        .all(|speed| matches!(speed, Speed::Slow | Speed::Hanging) && speed > fastest_waiting)
}
