//! The switch of a connection that can be closed without a response.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Stands in the extensions of each request.
#[derive(Clone, Debug, Default)]
pub struct Cut(Arc<AtomicBool>);

impl Cut {
    /// From now on nothing is read from this connection and nothing is written to it.
    pub(super) fn throw(&self) {
        self.0.store(true, Ordering::SeqCst);
    }

    /// Whether it was thrown.
    pub fn is_thrown(&self) -> bool {
        self.0.load(Ordering::SeqCst)
    }
}
