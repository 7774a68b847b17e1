//! A flag with which a request handler closes its connection without responding, to simulate a lost response.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// The flag of one connection. The server puts a clone into the extensions of each request.
#[derive(Clone, Default)]
pub struct Cut(Arc<AtomicBool>);

impl Cut {
    /// Cuts the connection: every later read or write fails.
    pub(super) fn throw(&self) {
        self.0.store(true, Ordering::SeqCst);
    }

    /// Whether the connection has been cut.
    pub fn is_thrown(&self) -> bool {
        self.0.load(Ordering::SeqCst)
    }
}
