//! Group commit: lets concurrent invocations in one Worker instance share a database transaction, which saves round
//! trips.
//!
//! A *call* is one invocation's write, and calls of the same kind use one *lane*. If the lane is idle, a call runs at
//! once. Otherwise it joins the lane's open *group* and waits. The first member to notice that the group is due becomes
//! its *leader*: it runs the transaction for all members, and stores the outcome for them.
//!
//! The platform can kill an invocation without running destructors, so nothing here relies on `Drop`, and every wait
//! has a timeout. The pending timer also stops the platform from cancelling a waiting member as hung.

use core::any::Any;
use core::cell::RefCell;
use core::pin::pin;
use core::time::Duration;
use std::rc::Rc;

use az::SaturatingAs as _;
use futures_util::future::{Either, LocalBoxFuture, select};

use super::Clock;
use crate::mail::time::Millis;

/// The most bytes of a group (1,000 KiB).
const GROUP_BYTES_MAX: usize = 100 * ITEM_BYTES_MIN;
/// Each item counts as at least this many bytes, which limits a group to 100 items, like a single request.
pub(crate) const ITEM_BYTES_MIN: usize = 10 * 1024;
/// A call with more bytes runs alone, and nobody waits for it.
const CALL_BYTES_MAX: usize = GROUP_BYTES_MAX / 4;
/// The longest that a running transaction delays the next group, in case it is slow or its leader has crashed.
const HOLD_MAX: Duration = Duration::from_millis(250);
/// How long a lane waits for each further caller that it expects.
///
/// Callers that just got their response tend to return with another call. Without this wait, the first would get a
/// transaction to itself.
const GATHER_PER_CALLER: Duration = Duration::from_millis(30);
/// The cap on the total wait for expected callers.
const GATHER_MAX: Duration = Duration::from_millis(120);
/// How long a busy lane gathers background calls, for which no client is waiting. No group gathers for longer.
const GATHER_IN_BACKGROUND: Duration = Duration::from_millis(400);
/// The number of concurrent callers that indicates sustained load. Fewer can coincide by chance.
const BUSY_CALLERS: usize = 4;
/// The interval of the heartbeat by which a leader shows that it is still running.
const HEARTBEAT: Duration = Duration::from_millis(250);
/// A leader without a heartbeat for this long, or a group that stays open this long, is assumed to have crashed.
const SILENCE_MAX: Duration = Duration::from_secs(1);

/// A one-shot signal by which one invocation wakes another.
pub struct Signal {
    /// Wakes the waiter, which must resume in its own invocation's context and not within this call.
    pub raise: Box<dyn FnOnce()>,
    /// Completes when the signal is raised.
    pub raised: LocalBoxFuture<'static, ()>,
}

/// One invocation's write, to be included in a shared transaction.
pub struct Call {
    /// The name of its lane.
    pub lane: String,
    /// Keys and ids of what it reads or writes. No two members of a group have one in common.
    pub touches: Vec<String>,
    /// Its size.
    pub bytes: usize,
    /// Whether the invocation has already sent its HTTP response, so that no client is waiting.
    pub is_in_background: bool,
    /// Its part of the transaction, as plain data.
    pub part: Rc<dyn Any>,
}

/// How a member's wait ends.
pub(crate) enum Turn {
    /// This member is the leader, and must run the transaction with these parts of all members.
    Leads(Vec<Rc<dyn Any>>),
    /// Another member ran the transaction, with this outcome.
    Served(Rc<dyn Any>),
    /// The leader's heartbeat has stopped. Its transaction may have been committed, or may still commit.
    LeaderLost,
}

#[derive(Default)]
struct Group {
    calls: Vec<Call>,
    /// For each waiting member, the function that wakes it.
    wakers: Vec<Option<Box<dyn FnOnce()>>>,
    /// The leader's heartbeats; 0 until there is a leader.
    beats: u64,
    outcome: Option<Rc<dyn Any>>,
}

impl Group {
    /// Whether another call of the largest size might not fit.
    fn is_full(&self) -> bool {
        self.calls.iter().map(|call| call.bytes).sum::<usize>() > GROUP_BYTES_MAX - CALL_BYTES_MAX
    }

    fn overlaps(&self, call: &Call) -> bool {
        let mut touched = self.calls.iter().flat_map(|member| &member.touches);
        touched.any(|name| call.touches.contains(name))
    }

    fn wake(&mut self) {
        self.wakers
            .iter_mut()
            .filter_map(Option::take)
            .for_each(|raise| raise());
    }
}

struct Lane {
    name: String,
    /// The group that accepts new members, and when it was opened.
    open: Option<(Rc<RefCell<Group>>, Millis)>,
    /// How many transactions have begun.
    transactions_started: u64,
    /// The open group is due at this time, or as soon as it has `expected` members.
    due_at: Millis,
    expected: usize,
}

/// The lanes of the invocations that have the same instance and database.
pub struct Groups {
    lanes: RefCell<Vec<Rc<RefCell<Lane>>>>,
    signal: Rc<dyn Fn() -> Signal>,
}

impl Groups {
    /// `signal` is called by the invocation that is about to wait.
    pub fn new(signal: impl Fn() -> Signal + 'static) -> Self {
        Self {
            lanes: RefCell::default(),
            signal: Rc::new(signal),
        }
    }

    /// Adds the call to the open group of its lane. `None` if it has to run alone.
    pub fn join(&self, call: Call, now: Millis) -> Option<Member> {
        if call.bytes > CALL_BYTES_MAX {
            return None;
        }
        let lane = self.lane(&call.lane, now);
        let group = {
            let open = &mut lane.borrow_mut().open;
            // Discard a group that has been open for too long, since its members must have crashed.
            open.take_if(|(_, since)| now.since(*since) > SILENCE_MAX);
            Rc::clone(&open.get_or_insert_with(|| (Rc::default(), now)).0)
        };
        let mut joined = group.borrow_mut();
        if joined.overlaps(&call) {
            return None;
        }
        let place = joined.calls.len();
        joined.calls.push(call);
        joined.wakers.push(None);
        Some(Member {
            lane,
            group: Rc::clone(&group),
            place,
            signal: Rc::clone(&self.signal),
        })
    }

    fn lane(&self, name: &str, now: Millis) -> Rc<RefCell<Lane>> {
        let mut lanes = self.lanes.borrow_mut();
        let known = lanes.iter().find(|lane| lane.borrow().name == name).cloned();
        known.unwrap_or_else(|| {
            let lane = Rc::new(RefCell::new(Lane {
                name: name.to_owned(),
                open: None,
                transactions_started: 0,
                due_at: now,
                expected: 1,
            }));
            lanes.push(Rc::clone(&lane));
            lane
        })
    }
}

/// One call in its group.
pub struct Member {
    lane: Rc<RefCell<Lane>>,
    group: Rc<RefCell<Group>>,
    place: usize,
    signal: Rc<dyn Fn() -> Signal>,
}

impl Member {
    /// The member's index in its group.
    pub const fn place(&self) -> usize {
        self.place
    }

    /// Waits until this member becomes the leader or the group has ended. A leader must call [`Self::lead`] before any
    /// other await.
    pub(crate) async fn turn(&self, clock: &impl Clock) -> Turn {
        // The number of heartbeats before the last wait, if that wait ran out.
        let mut beats_at_timeout = None;
        loop {
            let (beats, wait) = {
                let (group, lane) = (self.group.borrow(), self.lane.borrow());
                // The last wait timed out, and there was no heartbeat during it.
                let is_overdue = beats_at_timeout == Some(group.beats);
                let until_due = lane.due_at.since(clock.now()).min(GATHER_IN_BACKGROUND);
                match (&group.outcome, group.beats) {
                    (Some(outcome), _) => return Turn::Served(Rc::clone(outcome)),
                    // There is no leader yet (0 heartbeats). Lead if the group is due, and otherwise wait until it is.
                    (None, 0)
                        if is_overdue
                            || until_due.is_zero()
                            || group.calls.len() >= lane.expected
                            || group.is_full() =>
                    {
                        return Turn::Leads(group.calls.iter().map(|call| Rc::clone(&call.part)).collect());
                    }
                    (None, 0) => (0, until_due),
                    // There is a leader. Keep waiting for as long as its heartbeats continue.
                    (None, _) if is_overdue => return Turn::LeaderLost,
                    (None, beats) => (beats, SILENCE_MAX),
                }
            };
            let Signal { raise, raised } = (self.signal)();
            self.replace_waker(Some(raise));
            select(raised, pin!(clock.sleep(wait))).await;
            // If our waker is still registered, nobody woke us and the wait timed out. Raise the signal ourselves then,
            // since one that is never raised leaks its memory.
            beats_at_timeout = self.replace_waker(None).map(|raise| {
                raise();
                beats
            });
        }
    }

    fn replace_waker(&self, raise: Option<Box<dyn FnOnce()>>) -> Option<Box<dyn FnOnce()>> {
        core::mem::replace(self.group.borrow_mut().wakers.get_mut(self.place)?, raise)
    }

    /// Closes the group, runs its transaction, and gives the outcome to all members.
    pub(crate) async fn lead(&self, clock: &impl Clock, transaction: LocalBoxFuture<'_, Rc<dyn Any>>) -> Rc<dyn Any> {
        let number = {
            let mut lane = self.lane.borrow_mut();
            lane.open.take_if(|(open, _)| Rc::ptr_eq(open, &self.group));
            // Hold the next group back while this transaction runs. No number of members reaches `usize::MAX`.
            (lane.due_at, lane.expected) = (clock.now().plus(HOLD_MAX), usize::MAX);
            lane.transactions_started = lane.transactions_started.wrapping_add(1);
            lane.transactions_started
        };
        let members = self.group.borrow().calls.len();
        // This future never completes, so the `select` below always ends with the transaction.
        let heartbeats = async {
            if members > 1 {
                for beats in 1..u64::MAX {
                    self.group.borrow_mut().beats = beats;
                    clock.sleep(HEARTBEAT).await;
                }
            }
            core::future::pending().await
        };
        let (Either::Left((outcome, _)) | Either::Right((outcome, _))) = select(transaction, pin!(heartbeats)).await;
        let (mut group, mut lane) = (self.group.borrow_mut(), self.lane.borrow_mut());
        group.outcome = Some(Rc::clone(&outcome));
        group.wake();
        // Schedule the next group, unless a later transaction has already started.
        if lane.transactions_started == number {
            let waiting = lane.open.as_ref().map_or(0, |(open, _)| {
                open.borrow_mut().wake();
                open.borrow().calls.len()
            });
            // Expect this group's callers to return, in addition to those already waiting. Under background load,
            // gather for the full time however many arrive.
            let callers = members.saturating_add(waiting);
            let (expected, gather) = if callers >= BUSY_CALLERS && group.calls.iter().all(|call| call.is_in_background)
            {
                (usize::MAX, GATHER_IN_BACKGROUND)
            } else {
                let gather = GATHER_PER_CALLER.saturating_mul(callers.saturating_sub(1).saturating_as());
                (callers, gather.min(GATHER_MAX))
            };
            (lane.due_at, lane.expected) = (clock.now().plus(gather), expected);
        }
        outcome
    }
}
