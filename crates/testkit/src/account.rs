//! A fake Resend account, which receives the requests that Sealpost proxies to Resend instead of handling them itself.

use std::cell::RefCell;

use sealpost::mail::time::Millis;
use sealpost::ports::proxy::{Proxy, ProxyRequest, ProxyResponse};

use super::clock::TestClock;

/// A request that the account received.
pub struct AccountCall {
    /// The method, the URL and the body, separated by spaces.
    pub line: String,
    pub headers: Vec<(&'static str, String)>,
    pub at: Millis,
}

/// Records every request in `calls`, and returns `response`. `None` simulates a missing response.
pub struct TestAccount {
    clock: TestClock,
    pub response: RefCell<Option<ProxyResponse>>,
    pub calls: RefCell<Vec<AccountCall>>,
}

impl TestAccount {
    pub fn new(clock: TestClock) -> Self {
        let response = ProxyResponse {
            status: 200,
            ..ProxyResponse::default()
        };
        Self {
            clock,
            response: RefCell::new(Some(response)),
            calls: RefCell::default(),
        }
    }
}

impl Proxy for TestAccount {
    async fn pass(&self, request: ProxyRequest<'_>) -> Option<ProxyResponse> {
        self.calls.borrow_mut().push(AccountCall {
            line: [request.method, request.url, str::from_utf8(request.body).unwrap()].join(" "),
            headers: request.headers.to_vec(),
            at: self.clock.now(),
        });
        self.response.borrow().clone()
    }
}
