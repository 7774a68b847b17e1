//! The pool of SMTP connections for one Worker invocation. A mail first waits for a *slot*, the right to use one
//! connection, and then takes an idle connection or opens a new one. The number of slots shrinks when the server
//! refuses further connections.

use core::cell::{Cell, RefCell};
use core::future::poll_fn;
use core::task::{Poll, Waker};
use std::rc::{Rc, Weak};

/// The initial limit. A Worker may have six connections open, and the database needs one.
const CONNECTIONS_MAX: usize = 5;

pub(super) struct Pool<C> {
    /// Open connections that no mail is using.
    idle: RefCell<Vec<C>>,
    /// Connections that are in use or being opened.
    busy: Cell<usize>,
    limit: Cell<usize>,
    /// How many times a connection has been returned for reuse. An increase shows that the server is responding.
    return_count: Cell<usize>,
    /// One *ticket* for each mail that waits for a slot, in order of arrival. The mail holds the ticket's only `Rc`, so
    /// its entry dies when it gets a slot or gives up, and cannot block the mails behind it.
    queue: RefCell<Vec<Weak<()>>>,
    /// The tasks to wake when a slot is released.
    wakers: RefCell<Vec<Waker>>,
}

/// The right to one connection, until it is dropped.
pub(super) struct Slot<'a, C>(&'a Pool<C>);

impl<C> Pool<C> {
    pub(super) const fn new() -> Self {
        Self {
            idle: RefCell::new(Vec::new()),
            busy: Cell::new(0),
            limit: Cell::new(CONNECTIONS_MAX),
            return_count: Cell::new(0),
            queue: RefCell::new(Vec::new()),
            wakers: RefCell::new(Vec::new()),
        }
    }

    /// Connections that are open or being opened.
    pub(super) fn size(&self) -> usize {
        self.busy.get() + self.idle.borrow().len()
    }

    /// Whether the next mail would have to wait for a slot.
    pub(super) fn is_full(&self) -> bool {
        // An empty `Weak` matches no entry, so every queued mail counts as ahead of it.
        self.is_full_before(&Weak::new())
    }

    /// Whether the busy connections and the mails queued ahead of `ticket` use up the limit.
    fn is_full_before(&self, ticket: &Weak<()>) -> bool {
        let mut queue = self.queue.borrow_mut();
        queue.retain(|other| other.strong_count() > 0);
        let ahead = queue.iter().take_while(|other| !other.ptr_eq(ticket)).count();
        self.busy.get() + ahead >= self.limit.get()
    }

    pub(super) fn return_count(&self) -> usize {
        self.return_count.get()
    }

    pub(super) fn take_idle(&self) -> Option<C> {
        self.idle.borrow_mut().pop()
    }

    /// Closes the idle connections, and returns their number. If mails wait for a slot, the limit is lowered, or they
    /// would open the connections again at once.
    pub(super) fn close_idle(&self) -> usize {
        if self.is_full() {
            self.limit.set(self.busy.get().max(1));
        }
        self.idle.take().len()
    }

    /// Waits for a free slot, first come first served.
    pub(super) async fn slot(&self) -> Slot<'_, C> {
        let ticket = Rc::new(());
        self.queue.borrow_mut().push(Rc::downgrade(&ticket));
        self.wait_until(|| !self.is_full_before(&Rc::downgrade(&ticket))).await;
        self.busy.set(self.busy.get() + 1);
        Slot(self)
    }

    /// Waits for a condition, which is checked whenever a slot is dropped.
    pub(super) async fn wait_until(&self, condition: impl Fn() -> bool) {
        poll_fn(|context| {
            if condition() {
                return Poll::Ready(());
            }
            self.wakers.borrow_mut().push(context.waker().clone());
            Poll::Pending
        })
        .await;
    }
}

impl<C> Slot<'_, C> {
    /// Returns the connection to the pool for reuse.
    pub(super) fn return_connection(self, connection: C) {
        self.0.idle.borrow_mut().push(connection);
        self.0.return_count.set(self.0.return_count().saturating_add(1));
    }

    /// Releases the slot of a connection that the server refused, and lowers the limit to the number of other
    /// connections. If the server refuses a third connection, for example, the remaining mails share the first two.
    pub(super) fn release_and_lower_limit(self) {
        // The size still includes this slot, hence the subtraction. One connection is always allowed.
        let others = self.0.size().min(self.0.limit.get()).saturating_sub(1);
        self.0.limit.set(others.max(1));
    }
}

impl<C> Drop for Slot<'_, C> {
    fn drop(&mut self) {
        self.0.busy.set(self.0.busy.get().saturating_sub(1));
        self.0.wakers.take().into_iter().for_each(Waker::wake);
    }
}
