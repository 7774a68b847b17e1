//! The simulation's single-threaded async executor, with a virtual clock.
//!
//! Every await of the code under test ends in a [`Kernel::sleep_until`]. The kernel takes the earliest sleeper,
//! advances the clock to its time and polls its task. To simulate a crash, the kernel drops a task at one of its
//! awaits, just as an evicted Worker isolate loses all its running work.

use std::cell::{Cell, RefCell};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};
use std::future::Future;
use std::pin::Pin;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, Wake, Waker};

/// The most rounds of dropping tasks at the end of a run. Dropping a task can spawn another.
const DROP_ROUNDS_MAX: usize = 8;

/// The group of tasks that belong to no Worker instance, and so survive the crash of any instance.
pub const NO_INSTANCE: u64 = 0;

pub type TaskId = u64;
type Work = Pin<Box<dyn Future<Output = ()>>>;

struct Task {
    /// The task's future. `None` while it is being polled.
    work: Option<Work>,
    /// The Worker instance whose crash kills this task, or `NO_INSTANCE`.
    group: u64,
    /// The task crashes when it has returned `Pending` this many more times.
    crashes_in: Option<u32>,
    /// Called after the task has crashed.
    on_crash: Option<Box<dyn FnOnce()>>,
    ready: Arc<Ready>,
}

/// A task's waker: a flag which says that the task needs a poll.
struct Ready(AtomicBool);

impl Wake for Ready {
    fn wake(self: Arc<Self>) {
        self.0.store(true, Ordering::Relaxed);
    }
}

/// A task that waits for a time. `fired` is shared with the `Sleep` future that waits for it.
struct Sleeper {
    waker: Waker,
    fired: Rc<Cell<bool>>,
    task: TaskId,
}

/// A sleeper's time and id. Equal times thus wake in the order of their creation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct WakeUp {
    at: i64,
    sleeper: u64,
}

/// Receives the sleeping tasks, earliest first, and returns the index of the one to wake.
pub type Scheduler = Box<dyn FnMut(&[TaskId]) -> usize>;

/// Time, tasks and sleepers of one run.
#[derive(Default)]
pub struct Kernel {
    now: Cell<i64>,
    /// The last id given to a task or sleeper.
    last_id: Cell<u64>,
    tasks: RefCell<BTreeMap<TaskId, Task>>,
    /// The earliest wake-up comes first.
    heap: RefCell<BinaryHeap<Reverse<WakeUp>>>,
    sleepers: RefCell<BTreeMap<u64, Sleeper>>,
    running: Cell<TaskId>,
    steps: Cell<u64>,
    scheduler: RefCell<Option<Scheduler>>,
}

impl Kernel {
    pub fn starting_at(now: i64) -> Rc<Self> {
        let kernel = Self::default();
        kernel.now.set(now);
        Rc::new(kernel)
    }

    /// The true virtual time, in Unix ms. An instance's clock may be skewed against it.
    pub fn now(&self) -> i64 {
        self.now.get()
    }

    /// Polls so far.
    pub fn steps(&self) -> u64 {
        self.steps.get()
    }

    /// The task that is being polled.
    pub fn current(&self) -> TaskId {
        self.running.get()
    }

    /// Lets a test of a race choose which task runs next, whatever the wake-up times. `None` restores the default,
    /// earliest first.
    pub fn schedule_by(&self, scheduler: Option<Scheduler>) {
        self.scheduler.replace(scheduler);
    }

    fn next_id(&self) -> u64 {
        self.last_id.set(self.last_id.get() + 1);
        self.last_id.get()
    }

    /// Starts a task that belongs to no Worker instance, to be polled at the current time.
    pub fn spawn(self: &Rc<Self>, work: impl Future<Output = ()> + 'static) -> TaskId {
        self.spawn_crashable(NO_INSTANCE, None, None, work)
    }

    /// Starts a task that crashes with its group or, given `Some(n)`, at its n-th suspension (counted from 1).
    pub fn spawn_crashable(
        self: &Rc<Self>,
        group: u64,
        crashes_in: Option<u32>,
        on_crash: Option<Box<dyn FnOnce()>>,
        work: impl Future<Output = ()> + 'static,
    ) -> TaskId {
        let id = self.next_id();
        let task = Task {
            work: Some(Box::pin(work)),
            group,
            crashes_in,
            on_crash,
            ready: Arc::new(Ready(AtomicBool::new(true))),
        };
        self.tasks.borrow_mut().insert(id, task);
        let now = self.now();
        self.wake_at(now, id);
        id
    }

    /// Schedules a poll of the task at the time `at`.
    pub fn wake_at(&self, at: i64, task: TaskId) {
        let waker = match self.tasks.borrow().get(&task) {
            Some(task) => Waker::from(Arc::clone(&task.ready)),
            None => return,
        };
        self.add_sleeper(at, task, waker, Rc::default());
    }

    fn add_sleeper(&self, at: i64, task: TaskId, waker: Waker, fired: Rc<Cell<bool>>) {
        let id = self.next_id();
        self.sleepers.borrow_mut().insert(id, Sleeper { waker, fired, task });
        self.heap.borrow_mut().push(Reverse(WakeUp { at, sleeper: id }));
    }

    /// Sleeps until the true time `at`; always suspends once, even where `at` is past.
    pub fn sleep_until(self: &Rc<Self>, at: i64) -> Sleep {
        Sleep {
            kernel: Rc::clone(self),
            at: at.max(self.now()),
            fired: None,
        }
    }

    /// Sleeps so many milliseconds.
    pub fn sleep(self: &Rc<Self>, ms: i64) -> Sleep {
        self.sleep_until(self.now().saturating_add(ms.max(0)))
    }

    /// Kills every task of a group.
    pub fn kill_group(self: &Rc<Self>, group: u64) {
        let victims: Vec<TaskId> = self
            .tasks
            .borrow()
            .iter()
            .filter(|(_, task)| task.group == group)
            .map(|(id, _)| *id)
            .collect();
        for id in victims {
            self.kill(id);
        }
    }

    /// Drops a task as a crash would. The running task is dropped at its next suspension.
    pub fn kill(self: &Rc<Self>, id: TaskId) {
        if id == self.running.get() {
            if let Some(task) = self.tasks.borrow_mut().get_mut(&id) {
                task.crashes_in = Some(1);
            }
            return;
        }
        let task = self.tasks.borrow_mut().remove(&id);
        if let Some(mut task) = task {
            drop(task.work.take());
            if let Some(on_crash) = task.on_crash.take() {
                on_crash();
            }
        }
    }

    /// When the next sleeper wakes.
    pub fn next_at(&self) -> Option<i64> {
        self.discard_stale_wake_ups();
        self.heap.borrow().peek().map(|Reverse(wake_up)| wake_up.at)
    }

    /// Discards the earliest wake-ups until one has a task that still exists.
    fn discard_stale_wake_ups(&self) {
        let mut heap = self.heap.borrow_mut();
        while let Some(&Reverse(wake_up)) = heap.peek()
            && self.task_of(wake_up).is_none()
        {
            self.sleepers.borrow_mut().remove(&wake_up.sleeper);
            heap.pop();
        }
    }

    /// Returns `None` if the task is gone.
    fn task_of(&self, wake_up: WakeUp) -> Option<TaskId> {
        let task = self.sleepers.borrow().get(&wake_up.sleeper)?.task;
        self.tasks.borrow().contains_key(&task).then_some(task)
    }

    /// Drops all remaining tasks. They and the simulation state form `Rc` cycles, so every run would otherwise leak.
    pub fn end(&self) {
        for _ in 0..DROP_ROUNDS_MAX {
            let tasks = self.tasks.take();
            self.sleepers.take();
            self.heap.take();
            if tasks.is_empty() {
                return;
            }
        }
    }

    /// Advances the clock to `at`, but not past the next wake-up. Polls no task.
    pub fn skip_to(&self, at: i64) {
        let at = self.next_at().map_or(at, |next| at.min(next));
        self.now.set(self.now().max(at));
    }

    /// Advances the clock past pending wake-ups, which then happen late, as if the whole machine had been suspended.
    pub fn stand_still(&self, ms: i64) {
        self.now.set(self.now().saturating_add(ms));
    }

    /// The tasks that run on a Worker instance.
    pub fn worker_tasks(&self) -> Vec<TaskId> {
        let tasks = self.tasks.borrow();
        tasks
            .iter()
            .filter(|(_, task)| task.group != NO_INSTANCE)
            .map(|(id, _)| *id)
            .collect()
    }

    /// Wakes one sleeper and polls its task. Returns false if there is no sleeper.
    pub fn step(self: &Rc<Self>) -> bool {
        let Some((at, sleeper)) = self.pop() else {
            return false;
        };
        self.now.set(self.now().max(at));
        sleeper.fired.set(true);
        sleeper.waker.wake();
        self.poll(sleeper.task);
        true
    }

    /// Removes the sleeper to wake next, and returns it with its time.
    fn pop(&self) -> Option<(i64, Sleeper)> {
        let wake_up = match self.scheduler.borrow_mut().as_mut() {
            Some(scheduler) => self.pop_scheduled(scheduler),
            None => self.pop_earliest(),
        }?;
        let sleeper = self.sleepers.borrow_mut().remove(&wake_up.sleeper)?;
        Some((wake_up.at, sleeper))
    }

    fn pop_earliest(&self) -> Option<WakeUp> {
        self.discard_stale_wake_ups();
        self.heap.borrow_mut().pop().map(|Reverse(wake_up)| wake_up)
    }

    /// Lets the scheduler choose a task, and removes that task's earliest wake-up.
    fn pop_scheduled(&self, scheduler: &mut Scheduler) -> Option<WakeUp> {
        let mut wake_ups = Vec::from_iter(self.heap.take().into_iter().map(|Reverse(wake_up)| wake_up));
        wake_ups.retain(|wake_up| self.task_of(*wake_up).is_some());
        wake_ups.sort_unstable();
        let mut tasks = Vec::new();
        for task in wake_ups.iter().filter_map(|wake_up| self.task_of(*wake_up)) {
            if !tasks.contains(&task) {
                tasks.push(task);
            }
        }
        let last_index = tasks.len().checked_sub(1)?;
        let task = tasks[scheduler(&tasks).min(last_index)];
        let earliest = wake_ups
            .iter()
            .position(|wake_up| self.task_of(*wake_up) == Some(task))?;
        let chosen = wake_ups.remove(earliest);
        self.heap.borrow_mut().extend(wake_ups.into_iter().map(Reverse));
        Some(chosen)
    }

    /// Polls a task if it was woken. The future is taken out of `tasks` meanwhile, because it may spawn or kill tasks.
    fn poll(self: &Rc<Self>, id: TaskId) {
        let (work, ready) = match self.tasks.borrow_mut().get_mut(&id) {
            Some(task) => (task.work.take(), Arc::clone(&task.ready)),
            None => return,
        };
        let Some(mut work) = work else { return };
        if !ready.0.swap(false, Ordering::Relaxed) {
            if let Some(task) = self.tasks.borrow_mut().get_mut(&id) {
                task.work = Some(work);
            }
            return;
        }
        self.steps.set(self.steps.get() + 1);
        let before = self.running.replace(id);
        let waker = Waker::from(ready);
        let outcome = work.as_mut().poll(&mut Context::from_waker(&waker));
        self.running.set(before);
        let mut tasks = self.tasks.borrow_mut();
        let Some(task) = tasks.get_mut(&id) else { return };
        if outcome.is_ready() {
            tasks.remove(&id);
            return;
        }
        task.crashes_in = task.crashes_in.map(|suspensions| suspensions.saturating_sub(1));
        let crashes = task.crashes_in == Some(0);
        task.work = Some(work);
        drop(tasks);
        if crashes {
            self.kill(id);
        }
    }
}

/// A future that completes at a virtual time.
pub struct Sleep {
    kernel: Rc<Kernel>,
    at: i64,
    fired: Option<Rc<Cell<bool>>>,
}

impl Future for Sleep {
    type Output = ();

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<()> {
        match &self.fired {
            Some(fired) if fired.get() => Poll::Ready(()),
            Some(_) => Poll::Pending,
            None => {
                let fired = Rc::new(Cell::new(false));
                let task = self.kernel.current();
                self.kernel
                    .add_sleeper(self.at, task, context.waker().clone(), Rc::clone(&fired));
                self.fired = Some(fired);
                Poll::Pending
            }
        }
    }
}
