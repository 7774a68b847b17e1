//! Tests the SMTP connection pool by sending mails concurrently to a mock server that limits connections. Time is
//! simulated.
//!
//! The pool opens at most five connections. A mail has 10 s (`TIMEOUT`) to get a connection and write its message.
//! Results are named by class and code: `Throttled Rate` means that the server was busy with our other mails,
//! `Unavailable` that it is down, and `Ambiguous` that the mail may have been sent.

use core::cell::Cell;
use core::future::poll_fn;
use core::pin::pin;
use core::task::{Poll, Waker};

use futures_util::{StreamExt as _, stream};

use super::*;

const ROUND_TRIP: Duration = Duration::from_millis(100);
/// A greeting that makes the connection attempt hang forever.
const HANGS: &str = "";

/// The mock server and its clock.
#[derive(Default)]
struct MockServer {
    /// The number of connections that get a normal greeting.
    connection_limit: usize,
    /// The greeting of each further connection.
    excess_greeting: &'static str,
    /// The delay of the reply to the final dot, which ends a message.
    last_reply_after: Duration,
    overridden_reply: Option<OverriddenReply>,
    /// The number of connection attempts so far.
    connections: Cell<usize>,
    now: Cell<Duration>,
    sleepers: RefCell<Vec<Waker>>,
}

/// Replaces one reply on one connection. Both are counted from 0.
#[derive(Clone, Copy, Debug)]
struct OverriddenReply {
    connection: usize,
    reply_index: usize,
    text: &'static str,
    delay_s: u64,
}

struct MockConnection<'a> {
    server: &'a MockServer,
    index: usize,
    replies_sent: usize,
    next_reply: &'static str,
    next_delay: Duration,
}

impl Clock for MockServer {
    fn now(&self) -> Millis {
        Millis::new(0).plus(self.now.get())
    }

    async fn sleep(&self, duration: Duration) {
        let end = self.now.get() + duration;
        poll_fn(|context| {
            self.sleepers.borrow_mut().push(context.waker().clone());
            if self.now.get() >= end {
                Poll::Ready(())
            } else {
                Poll::Pending
            }
        })
        .await;
    }
}

impl<'a> Sockets for &'a MockServer {
    type Socket = MockConnection<'a>;

    async fn connect(&self, _host: &str, _port: u16, _security: Security) -> Result<MockConnection<'a>, Broken> {
        let index = self.connections.replace(self.connections.get() + 1);
        let (next_reply, next_delay) = match self.excess_greeting {
            _ if index < self.connection_limit => ("220 hi", ROUND_TRIP),
            HANGS => pending().await,
            excess_greeting => (excess_greeting, ROUND_TRIP / 2),
        };
        Ok(MockConnection {
            server: self,
            index,
            replies_sent: 0,
            next_reply,
            next_delay,
        })
    }
}

impl Socket for MockConnection<'_> {
    async fn read(&mut self) -> Result<Vec<u8>, Broken> {
        if let Some(reply) = self.server.overridden_reply
            && reply.connection == self.index
            && reply.reply_index == self.replies_sent
        {
            self.next_reply = reply.text;
            self.next_delay = Duration::from_secs(reply.delay_s);
        }
        self.replies_sent += 1;
        self.server.sleep(self.next_delay).await;
        Ok(format!("{}\r\n", self.next_reply).into_bytes())
    }

    /// Chooses the next reply and its delay from what the client wrote.
    async fn write(&mut self, bytes: &[u8]) -> Result<(), Broken> {
        (self.next_reply, self.next_delay) = match bytes {
            b"DATA\r\n" => ("354 go on", ROUND_TRIP),
            _ if bytes.ends_with(b"\r\n.\r\n") => ("250 ok", self.server.last_reply_after),
            _ => ("250 ok", ROUND_TRIP),
        };
        Ok(())
    }

    async fn start_tls(&mut self) -> Result<(), Broken> {
        Err(Broken)
    }

    fn close_after(self, _bytes: &[u8]) {}
}

/// Sends `mails` mails, six at a time, and returns their distinct classifications.
fn classifications(mock: &MockServer, mails: usize) -> String {
    // `frozen` encodes the test mail, which has three recipients.
    let (client, server, body) = (
        Client::new(mock),
        Server::parse("smtp://127.0.0.1").unwrap(),
        frozen(&Smtp),
    );
    let mail = Mime::of(Assembled::new(&body, &[])).unwrap();
    // This callback lets every mail proceed, and allows 30 s for the final reply.
    let mock_handover = MockHandover {
        script: Script::default(),
        waited: RetryStage::JustStarted,
        final_reply_timeout: Some(3 * TIMEOUT),
    };
    let calls = stream::iter(0..mails).map(|_| client.send_in_dialogue(&server, &mail, mock, TIMEOUT, &mock_handover));
    let all = calls.buffer_unordered(6).map(|response| classification(&response));
    Vec::from_iter(run(mock, all.collect::<std::collections::BTreeSet<_>>())).join(", ")
}

/// Advances the simulated clock until `work` completes.
fn run<T>(mock: &MockServer, work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Some(result) = work.as_mut().now_or_never() {
            return result;
        }
        mock.now.set(mock.now.get() + ROUND_TRIP / 2);
        mock.sleepers.take().into_iter().for_each(Waker::wake);
    }
}

#[test]
fn a_server_gets_as_many_connections_as_it_allows() {
    // A limit of 9 is more than the pool opens, so in those cases `excess_greeting` is never used.
    for (connection_limit, excess_greeting, last_reply_s, mails, wanted) in [
        (9, HANGS, 0, 40, "Accepted"),
        (1, "421 busy", 0, 40, "Accepted"),
        (2, "554 go away", 0, 40, "Accepted"),
        (1, HANGS, 0, 40, "Accepted"),
        // The final reply may take longer than 10 s.
        (9, HANGS, 12, 5, "Accepted"),
        // The sixth mail times out, after waiting for one of the five connections.
        (9, HANGS, 9, 6, "Accepted, Throttled Rate"),
        // The final reply misses its 30 s.
        (9, HANGS, 31, 5, "Ambiguous TimedOut"),
        // The first mail occupies the only connection until the others time out.
        (1, "421 busy", 12, 5, "Accepted, Throttled Rate"),
        (1, HANGS, 12, 5, "Accepted, Throttled Rate"),
        (0, "421 busy", 0, 5, "Unavailable ServiceUnavailable"),
        (0, HANGS, 0, 5, "Unavailable Unreachable"),
    ] {
        let mock = MockServer {
            connection_limit,
            excess_greeting,
            last_reply_after: Duration::from_secs(last_reply_s),
            ..MockServer::default()
        };
        // The client always makes five connection attempts, and never repeats a failed one.
        assert_eq!(
            (&*classifications(&mock, mails), mock.connections.get()),
            (wanted, 5),
            "{connection_limit} {excess_greeting} {last_reply_s}"
        );
    }
}

#[test]
fn a_mail_switches_connection_only_if_the_server_limits_connections() {
    // The indexes of the greeting and of the reply to MAIL FROM.
    let (greeting, sender) = (0, 2);
    // Each mail opens one connection, and one reply is overridden. A 421 or 450 on the second connection means that the
    // server limits connections, so that mail switches to the first. A 550 refuses the mail itself.
    for (mails, connection, reply_index, text, delay_s, wanted) in [
        (1, 0, greeting, "220 slow", 3, "Accepted"),
        (1, 0, sender, "250 too slow", 11, "Unavailable Unreachable"),
        (2, 1, sender, "421 busy", 0, "Accepted"),
        (2, 1, sender, "450 too many connections", 0, "Accepted"),
        (2, 1, sender, "550 no", 0, "Accepted, Unexplained RefusalUnexplained"),
    ] {
        let overridden_reply = OverriddenReply {
            connection,
            reply_index,
            text,
            delay_s,
        };
        let mock = MockServer {
            connection_limit: 9,
            overridden_reply: Some(overridden_reply),
            ..MockServer::default()
        };
        assert_eq!(
            (&*classifications(&mock, mails), mock.connections.get()),
            (wanted, mails),
            "{overridden_reply:?}"
        );
    }
}

#[test]
fn a_server_that_hangs_after_its_only_connection_was_given_up_is_down() {
    // Reply 7 follows the greeting, EHLO, MAIL, three RCPT and DATA. It makes the first mail close the only connection,
    // and the second mail's new connection then hangs.
    let final_dot = 7;
    let mock = MockServer {
        connection_limit: 1,
        excess_greeting: HANGS,
        overridden_reply: Some(OverriddenReply {
            connection: 0,
            reply_index: final_dot,
            text: "432 Concurrent connections limit exceeded",
            delay_s: 1,
        }),
        ..MockServer::default()
    };
    let (client, body) = (Client::new(&mock), frozen(&Smtp));
    let server = Server::parse("smtp://127.0.0.1").unwrap();
    let mail = Mime::of(Assembled::new(&body, &[])).unwrap();
    for wanted in ["Throttled Rate", "Unavailable Unreachable"] {
        assert_eq!(
            classification(&run(&mock, client.send(&server, &mail, &mock, TIMEOUT))),
            wanted
        );
    }
}

#[test]
fn idle_connections_are_closed_on_request_and_opened_again_when_needed() {
    let mock = MockServer {
        connection_limit: 9,
        ..MockServer::default()
    };
    let (client, body) = (Client::new(&mock), frozen(&Smtp));
    let server = Server::parse("smtp://127.0.0.1").unwrap();
    let mail = Mime::of(Assembled::new(&body, &[])).unwrap();
    for connections in [3, 6] {
        let calls = (0..3).map(|_| client.send(&server, &mail, &mock, TIMEOUT));
        for response in run(&mock, futures_util::future::join_all(calls)) {
            assert_eq!(classification(&response), "Accepted");
        }
        assert_eq!(mock.connections.get(), connections);
        assert_eq!([client.close_idle(), client.close_idle()], [3, 0]);
    }
}

#[test]
fn a_waiting_mail_does_not_reopen_a_connection_that_was_closed_to_give_way() {
    let pool = super::super::pool::Pool::new();
    let mut slots = Vec::from_iter((0..5).map(|_| pool.slot().now_or_never().unwrap()));
    let mut waiting = pin!(pool.slot());
    assert!(waiting.as_mut().now_or_never().is_none());
    slots.pop().unwrap().return_connection(());
    assert_eq!(pool.close_idle(), 1);
    assert!(waiting.as_mut().now_or_never().is_none());
    drop(slots.pop());
    assert!(waiting.now_or_never().is_some());
}
