//! Worlds in which nothing is sent: with the real engine, or with a database that says what it is told to say.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use sealpost::ports::database::{Database, DatabaseError, Rows, Transaction};
use sealpost_testkit::{EngineTransport, TestWorld};

use crate::endpoints::config;

/// Answers every transaction alike.
#[derive(Clone, Debug)]
pub struct Says(pub Result<Vec<Rows>, DatabaseError>);

impl Database for Says {
    async fn run(&self, _: Transaction) -> Result<Vec<Rows>, DatabaseError> {
        self.0.clone()
    }
}

pub fn with_database(says: Says) -> TestWorld<Says> {
    silent(TestWorld::over(EngineTransport::new(), |_, _| says, config()))
}

pub fn with_engine() -> TestWorld {
    silent(now(TestWorld::with(config())))
}

fn silent<D>(world: TestWorld<D>) -> TestWorld<D> {
    world.mailer.is_forbidden.set(true);
    world
}

/// How often a future may give way to others.
const POLLS_MAX: usize = 1_000_000;

/// What a future gives that waits for nothing outside the process.
pub fn now<T>(future: impl Future<Output = T>) -> T {
    let mut future = pin!(future);
    for _ in 0..POLLS_MAX {
        if let Poll::Ready(output) = future.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return output;
        }
    }
    panic!("the future waits for something outside the process")
}
