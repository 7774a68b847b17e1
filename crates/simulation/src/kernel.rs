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

/// Names a task.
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

/// A scheduled wake-up. `fired` is shared with the `Sleep` future that waits for it.
struct Sleeper {
    waker: Waker,
    fired: Rc<Cell<bool>>,
    task: TaskId,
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
    /// The time and id of each sleeper, earliest first. Equal times wake in the order of their creation.
    heap: RefCell<BinaryHeap<Reverse<(i64, u64)>>>,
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

    /// Sets a custom order for waking tasks. `None` restores the default, earliest first.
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
        self.heap.borrow_mut().push(Reverse((at, id)));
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
        let mut heap = self.heap.borrow_mut();
        let mut sleepers = self.sleepers.borrow_mut();
        let tasks = self.tasks.borrow();
        while let Some(Reverse((at, id))) = heap.peek() {
            if sleepers
                .get(id)
                .is_some_and(|sleeper| tasks.contains_key(&sleeper.task))
            {
                return Some(*at);
            }
            // The sleeper's task is gone, so discard its wake-up.
            sleepers.remove(id);
            heap.pop();
        }
        None
    }

    /// Drops all remaining tasks. They and the simulation state form `Rc` cycles, so every run would otherwise leak.
    pub fn end(&self) {
        for _ in 0..DROP_ROUNDS_MAX {
            // Dropping a task can spawn another, hence the loop.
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
        let mut heap = self.heap.borrow_mut();
        let mut sleepers = self.sleepers.borrow_mut();
        // Sleepers whose task is gone are discarded.
        let tasks = self.tasks.borrow();
        if let Some(scheduler) = self.scheduler.borrow_mut().as_mut() {
            let mut waiting: Vec<(i64, u64)> = heap.drain().map(|Reverse(entry)| entry).collect();
            waiting.retain(|(_, id)| {
                sleepers
                    .get(id)
                    .is_some_and(|sleeper| tasks.contains_key(&sleeper.task))
            });
            waiting.sort_unstable();
            // The scheduler chooses among the earliest sleepers of each task.
            let mut firsts: Vec<(i64, u64)> = Vec::new();
            let mut seen: Vec<TaskId> = Vec::new();
            for &(at, id) in &waiting {
                let task = sleepers[&id].task;
                if !seen.contains(&task) {
                    seen.push(task);
                    firsts.push((at, id));
                }
            }
            let chosen = (!firsts.is_empty()).then(|| firsts[scheduler(&seen).min(firsts.len() - 1)]);
            heap.extend(waiting.into_iter().filter(|entry| Some(*entry) != chosen).map(Reverse));
            let (at, id) = chosen?;
            return sleepers.remove(&id).map(|sleeper| (at, sleeper));
        }
        loop {
            let Reverse((at, id)) = heap.pop()?;
            let Some(sleeper) = sleepers.remove(&id) else { continue };
            if tasks.contains_key(&sleeper.task) {
                return Some((at, sleeper));
            }
        }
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
        let crashes = match (&outcome, &mut task.crashes_in) {
            (Poll::Ready(()), _) => {
                tasks.remove(&id);
                return;
            }
            (Poll::Pending, Some(left)) => {
                *left = left.saturating_sub(1);
                *left == 0
            }
            (Poll::Pending, None) => false,
        };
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
