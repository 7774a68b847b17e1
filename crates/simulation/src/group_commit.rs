//! Simulates group commit, where concurrent invocations of one Worker instance (an *isolate*) share a database
//! transaction. Each one's write is a *call*, and the calls that share a transaction are the *members* of a group.
//! Only some runs enable it. `rush.rs` sends the simultaneous requests that test it.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::future::poll_fn;
use std::rc::Rc;
use std::task::Poll;

use sealpost::mail::time::Millis;
use sealpost::ports::groups::{Call, Groups, Member, Signal};

use super::choices::{Choices, RandomStream};
use super::kernel::Kernel;
use super::sim::Sim;

pub const STREAM: RandomStream = RandomStream::Rush;
/// How many runs in 1,000 share transactions: in general, and among runs that limit the mails per day or per recipient.
const RUNS_PERMILLE: u32 = 200;
const LIMITED_RUNS_PERMILLE: u32 = 500;

/// The group commit state of each isolate, by the isolate's id. `None` if the run shares no transactions.
pub struct Sharing(Option<RefCell<BTreeMap<u64, Groups>>>);

impl Sharing {
    pub fn draw(choices: &Choices, has_limits: bool) -> Self {
        let permille = if has_limits {
            LIMITED_RUNS_PERMILLE
        } else {
            RUNS_PERMILLE
        };
        Self(choices.chance(STREAM, permille).then(RefCell::default))
    }

    pub const fn is_on(&self) -> bool {
        self.0.is_some()
    }
}

/// Adds a call to a group of its isolate, and counts the case for the report. `None` means that it runs alone.
pub fn join(sim: &Sim, isolate: u64, mut call: Call, now: Millis) -> Option<Member> {
    let Sharing(Some(isolates)) = &sim.sharing else {
        return None;
    };
    let mut groups_by_isolate = isolates.borrow_mut();
    let kernel = Rc::clone(&sim.kernel);
    // A hook for bugs that are planted to test the simulation. Normally it does nothing.
    (sim.planted.call)(&mut call);
    let groups = groups_by_isolate
        .entry(isolate)
        .or_insert_with(|| Groups::new(move || signal(&kernel)));
    let lane = call.lane.clone();
    let member = groups.join(call, now);
    match &member {
        None => sim.oracle.report().count_situation("group: a call ran alone"),
        // Any place after the first means that the call shares a transaction. The lane is its kind of work.
        Some(member) if member.place() > 0 => sim.oracle.report().count_situation(match lane.as_str() {
            "publications" => "group: of publications",
            "ordinary events" => "group: of ordinary events",
            "events" => "group: of other events",
            _ => "group: of intakes",
        }),
        Some(_) => {}
    }
    member
}

/// Creates a signal with which another member of the group can wake the current task. The kernel, which is the
/// simulation's scheduler, wakes a task by its id, so the future needs no `Waker`.
fn signal(kernel: &Rc<Kernel>) -> Signal {
    let kernel = Rc::clone(kernel);
    let task = kernel.current();
    let is_raised = Rc::new(Cell::new(false));
    let seen = Rc::clone(&is_raised);
    Signal {
        raise: Box::new(move || {
            is_raised.set(true);
            kernel.wake_at(kernel.now(), task);
        }),
        raised: Box::pin(poll_fn(
            move |_| if seen.get() { Poll::Ready(()) } else { Poll::Pending },
        )),
    }
}
