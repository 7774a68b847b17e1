//! Caches the tables that the oracle, the simulation's invariant checker, reads after every transaction. Most
//! transactions leave them unchanged, so a table is read again only after a write to it.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::{Arc, Mutex};

use rusqlite::Connection;
use rusqlite::hooks::{AuthAction, AuthContext, Authorization};

use super::{AttemptRow, OutboxRow, PauseRow};

/// One cached table, or `None` if it must be read again.
#[derive(Default)]
pub struct Cached<T>(RefCell<Option<Rc<T>>>);

impl<T> Cached<T> {
    /// Returns the cached table, or reads it. The same `Rc` is returned until the table is written.
    pub fn or_read(&self, read: impl FnOnce() -> T) -> Rc<T> {
        Rc::clone(self.0.borrow_mut().get_or_insert_with(|| Rc::new(read())))
    }
}

#[derive(Default)]
pub struct Cache {
    pub outbox: Cached<BTreeMap<String, OutboxRow>>,
    pub attempts: Cached<BTreeMap<String, AttemptRow>>,
    pub pauses: Cached<BTreeMap<String, PauseRow>>,
    /// Pairs of a recipient's hash and the mail type that is suppressed, or `*` for all.
    pub suppressions: Cached<BTreeSet<(String, String)>>,
}

impl Cache {
    /// Forgets the tables that may have been written.
    pub fn forget(&self, is_written: impl Fn(&str) -> bool) {
        self.outbox.0.borrow_mut().take_if(|_| is_written("outbox"));
        self.attempts.0.borrow_mut().take_if(|_| is_written("attempts"));
        self.pauses.0.borrow_mut().take_if(|_| is_written("pauses"));
        self.suppressions.0.borrow_mut().take_if(|_| is_written("suppressions"));
    }
}

/// Collects the tables that a statement or its triggers may write. The engine's authorizer reports them during
/// compilation.
#[derive(Default)]
pub struct Targets(Arc<Mutex<BTreeSet<String>>>);

impl Targets {
    pub fn of(connection: &Connection) -> Self {
        let targets = Self::default();
        let named = Arc::clone(&targets.0);
        connection.authorizer(Some(move |context: AuthContext<'_>| {
            if let AuthAction::Insert { table_name }
            | AuthAction::Update { table_name, .. }
            | AuthAction::Delete { table_name } = context.action
            {
                named.lock().expect("one thread").insert(table_name.to_owned());
            }
            Authorization::Allow
        }));
        targets
    }

    /// Returns and clears the tables collected since the last call.
    pub fn take(&self) -> BTreeSet<String> {
        std::mem::take(&mut self.0.lock().expect("one thread"))
    }
}
