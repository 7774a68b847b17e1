//! Test environments for the fuzz tests, with either a real in-memory database or a stub. Any provider call panics.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use sealpost::ports::database::{Database, DatabaseError, Rows, Transaction};
use sealpost_testkit::{EngineTransport, TestWorld};

use crate::endpoints::config;

/// A stub database that returns the same result for every transaction.
#[derive(Clone, Debug)]
pub struct StubDatabase(pub Result<Vec<Rows>, DatabaseError>);

impl Database for StubDatabase {
    async fn run(&self, _: Transaction) -> Result<Vec<Rows>, DatabaseError> {
        self.0.clone()
    }
}

pub fn with_database(stub: StubDatabase) -> TestWorld<StubDatabase> {
    forbid_provider_calls(TestWorld::over(EngineTransport::new(), |_, _| stub, config()))
}

pub fn with_engine() -> TestWorld {
    forbid_provider_calls(block_on(TestWorld::with(config())))
}

fn forbid_provider_calls<D>(world: TestWorld<D>) -> TestWorld<D> {
    world.mailer.is_forbidden.set(true);
    world
}

/// How long a future may wait.
const WAIT_MAX: std::time::Duration = std::time::Duration::from_secs(60);

struct Unpark(std::thread::Thread);

impl std::task::Wake for Unpark {
    fn wake(self: std::sync::Arc<Self>) {
        self.0.unpark();
    }
}

/// Runs a future to completion on this thread, because proptest's cases are synchronous. The future may have to wait
/// while another test's thread migrates the shared database template.
#[allow(clippy::disallowed_methods, reason = "this runs natively, and bounds real time")]
pub fn block_on<T>(future: impl Future<Output = T>) -> T {
    let mut future = pin!(future);
    let waker = Waker::from(std::sync::Arc::new(Unpark(std::thread::current())));
    let began = std::time::Instant::now();
    loop {
        if let Poll::Ready(output) = future.as_mut().poll(&mut Context::from_waker(&waker)) {
            return output;
        }
        assert!(
            began.elapsed() < WAIT_MAX,
            "the future waits for something outside the process"
        );
        std::thread::park_timeout(WAIT_MAX);
    }
}
