//! Resend's account, as far as requests are passed on to it.

use std::cell::RefCell;

use sealpost::mail::time::Millis;
use sealpost::ports::proxy::{Passed, Proxy, Returned};

use super::clock::HandClock;

/// A request that it got.
pub struct AccountCall {
    /// The method, the address and the body, with spaces between them.
    pub line: String,
    pub headers: Vec<(&'static str, String)>,
    pub at: Millis,
}

/// It gives every request the same response, or none.
pub struct TestAccount {
    clock: HandClock,
    pub response: RefCell<Option<Returned>>,
    pub calls: RefCell<Vec<AccountCall>>,
}

impl TestAccount {
    pub fn new(clock: HandClock) -> Self {
        let response = Returned {
            status: 200,
            ..Returned::default()
        };
        Self {
            clock,
            response: RefCell::new(Some(response)),
            calls: RefCell::default(),
        }
    }
}

impl Proxy for TestAccount {
    async fn pass(&self, request: Passed<'_>) -> Option<Returned> {
        self.calls.borrow_mut().push(AccountCall {
            line: [request.method, request.url, str::from_utf8(request.body).unwrap()].join(" "),
            headers: request.headers.to_vec(),
            at: self.clock.now(),
        });
        self.response.borrow().clone()
    }
}
