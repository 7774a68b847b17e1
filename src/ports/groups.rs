//! Group commit: which invocations of one instance share a transaction, and which of them runs it.
//!
//! Calls of one kind have a *lane*. A call that finds its lane free runs at once. Otherwise it joins the lane's open *group*. The
//! first member that finds the group due is its *leader*: it runs the transaction for all, and leaves them the outcome.
//!
//! An invocation that the platform ends runs no destructor. So nothing here relies on one, and each wait has its own timer. That
//! timer also keeps the platform from taking a member for one that hangs.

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
/// An item counts as at least this many bytes, so a group's list is no longer than that of one request may be.
pub(crate) const ITEM_BYTES_MIN: usize = 10 * 1024;
/// A call with more bytes runs alone, and nobody waits for it.
const CALL_BYTES_MAX: usize = GROUP_BYTES_MAX / 4;
/// How long a transaction keeps the next group waiting. One that is slow, or whose leader is dead, is passed then.
const HOLD_MAX: Duration = Duration::from_millis(250);
/// How long a lane waits for each further caller that it expects. Callers that were just answered come back with their next call,
/// and without this wait the first of them would get a transaction to itself.
const GATHER_PER_CALLER: Duration = Duration::from_millis(30);
/// The same for all of them together.
const GATHER_MAX: Duration = Duration::from_millis(120);
/// How long a lane gathers calls on which no response depends, once it expects [`BUSY_CALLERS`] or more. No wait is longer.
const GATHER_IN_BACKGROUND: Duration = Duration::from_millis(400);
/// Fewer callers also meet by chance.
const BUSY_CALLERS: usize = 4;
/// How often a leader shows that it lives.
const HEARTBEAT: Duration = Duration::from_millis(250);
/// A leader, or a whole open group, that has shown nothing for this long counts as dead.
const SILENCE_MAX: Duration = Duration::from_secs(1);

/// Lets another invocation end one wait of the invocation that made it.
pub struct Signal {
    /// Ends the wait. The waiter must go on in its own context, and not within this call.
    pub raise: Box<dyn FnOnce()>,
    /// The wait.
    pub raised: LocalBoxFuture<'static, ()>,
}

/// What one invocation wants written.
pub struct Call {
    /// The name of its lane.
    pub lane: String,
    /// Keys and ids of what it reads or writes. No two members of a group have one in common.
    pub touches: Vec<String>,
    /// Its size.
    pub bytes: usize,
    /// Whether its invocation has answered already.
    pub is_in_background: bool,
    /// Its part of the transaction, as plain data.
    pub part: Rc<dyn Any>,
}

/// How a member's wait ends.
pub(crate) enum Turn {
    /// It is the leader, and these are the parts of all members.
    Leads(Vec<Rc<dyn Any>>),
    /// The leader has left this outcome.
    Served(Rc<dyn Any>),
    /// The leader is dead. Its transaction may have been committed, or may still be.
    Deserted,
}

#[derive(Default)]
struct Group {
    calls: Vec<Call>,
    /// For each member, what ends its present wait.
    waits: Vec<Option<Box<dyn FnOnce()>>>,
    /// The leader's heartbeats; 0 until there is a leader.
    beats: u64,
    outcome: Option<Rc<dyn Any>>,
}

impl Group {
    fn is_full(&self) -> bool {
        self.calls.iter().map(|call| call.bytes).sum::<usize>() > GROUP_BYTES_MAX - CALL_BYTES_MAX
    }

    fn overlaps(&self, call: &Call) -> bool {
        let mut touched = self.calls.iter().flat_map(|member| &member.touches);
        touched.any(|name| call.touches.contains(name))
    }

    fn wake(&mut self) {
        self.waits.iter_mut().filter_map(Option::take).for_each(|raise| raise());
    }
}

struct Lane {
    name: String,
    /// The group that takes members, and since when.
    open: Option<(Rc<RefCell<Group>>, Millis)>,
    /// How many transactions have begun.
    begun: u64,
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
            open.take_if(|(_, since)| now.since(*since) > SILENCE_MAX);
            Rc::clone(&open.get_or_insert_with(|| (Rc::default(), now)).0)
        };
        let mut joined = group.borrow_mut();
        if joined.overlaps(&call) {
            return None;
        }
        let place = joined.calls.len();
        joined.calls.push(call);
        joined.waits.push(None);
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
                begun: 0,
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
    /// How many joined before it.
    pub const fn place(&self) -> usize {
        self.place
    }

    /// Waits until it leads or the group has ended. A leader must call [`Self::lead`] before it awaits anything else.
    pub(crate) async fn turn(&self, clock: &impl Clock) -> Turn {
        // The number of heartbeats before the last wait, if that wait ran out.
        let mut waited_from = None;
        loop {
            let (beats, wait) = {
                let (group, lane) = (self.group.borrow(), self.lane.borrow());
                let is_overdue = waited_from == Some(group.beats);
                let left = lane.due_at.since(clock.now()).min(GATHER_IN_BACKGROUND);
                match (&group.outcome, group.beats) {
                    (Some(outcome), _) => return Turn::Served(Rc::clone(outcome)),
                    (None, 0)
                        if is_overdue || left.is_zero() || group.calls.len() >= lane.expected || group.is_full() =>
                    {
                        return Turn::Leads(group.calls.iter().map(|call| Rc::clone(&call.part)).collect());
                    }
                    (None, 0) => (0, left),
                    (None, _) if is_overdue => return Turn::Deserted,
                    (None, beats) => (beats, SILENCE_MAX),
                }
            };
            let Signal { raise, raised } = (self.signal)();
            self.replace_wait(Some(raise));
            select(raised, pin!(clock.sleep(wait))).await;
            // A signal that nobody raises would keep its memory for good.
            waited_from = self.replace_wait(None).map(|raise| {
                raise();
                beats
            });
        }
    }

    fn replace_wait(&self, raise: Option<Box<dyn FnOnce()>>) -> Option<Box<dyn FnOnce()>> {
        core::mem::replace(self.group.borrow_mut().waits.get_mut(self.place)?, raise)
    }

    /// Closes the group, runs its transaction, and gives the outcome to all members.
    pub(crate) async fn lead(&self, clock: &impl Clock, transaction: LocalBoxFuture<'_, Rc<dyn Any>>) -> Rc<dyn Any> {
        let number = {
            let mut lane = self.lane.borrow_mut();
            lane.open.take_if(|(open, _)| Rc::ptr_eq(open, &self.group));
            (lane.due_at, lane.expected) = (clock.now().plus(HOLD_MAX), usize::MAX);
            lane.begun = lane.begun.wrapping_add(1);
            lane.begun
        };
        let members = self.group.borrow().calls.len();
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
        if lane.begun == number {
            let waiting = lane.open.as_ref().map_or(0, |(open, _)| {
                open.borrow_mut().wake();
                open.borrow().calls.len()
            });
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
