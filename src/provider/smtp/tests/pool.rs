//! Several mails at once, against a server whose replies take simulated time.

use core::cell::Cell;
use core::future::poll_fn;
use core::pin::pin;
use core::task::{Poll, Waker};

use futures_util::{StreamExt as _, stream};

use super::*;

const ROUND_TRIP: Duration = Duration::from_millis(100);
/// In the place of a greeting: none comes.
const HANGS: &str = "";

#[derive(Default)]
struct Host {
    allows: usize,
    /// The greeting of each further connection.
    further: &'static str,
    last_reply_after: Duration,
    connections: Cell<usize>,
    now: Cell<Duration>,
    sleepers: RefCell<Vec<Waker>>,
}

/// A connection with its next reply, and how long that takes.
struct Line<'a>(&'a Host, &'static str, Duration);

impl Clock for Host {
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

impl<'a> Sockets for &'a Host {
    type Socket = Line<'a>;

    async fn connect(&self, _host: &str, _port: u16, _security: Security) -> Result<Line<'a>, Broken> {
        Ok(match self.connections.replace(self.connections.get() + 1) {
            others if others < self.allows => Line(self, "220 hi", ROUND_TRIP),
            _ if self.further == HANGS => pending().await,
            _ => Line(self, self.further, ROUND_TRIP / 2),
        })
    }
}

impl Socket for Line<'_> {
    async fn read(&mut self) -> Result<Vec<u8>, Broken> {
        self.0.sleep(self.2).await;
        Ok(format!("{}\r\n", self.1).into_bytes())
    }

    async fn write(&mut self, bytes: &[u8]) -> Result<(), Broken> {
        (self.1, self.2) = match bytes {
            b"DATA\r\n" => ("354 go on", ROUND_TRIP),
            _ if bytes.ends_with(b"\r\n.\r\n") => ("250 ok", self.0.last_reply_after),
            _ => ("250 ok", ROUND_TRIP),
        };
        Ok(())
    }

    async fn start_tls(&mut self) -> Result<(), Broken> {
        Err(Broken)
    }

    fn close_after(self, _bytes: &[u8]) {}
}

/// Sends so many mails, six at once. Returns their meanings, each once.
fn meanings(host: &Host, mails: usize) -> String {
    let (client, server, body) = (
        Client::new(host),
        Server::parse("smtp://127.0.0.1").unwrap(),
        frozen(&Smtp),
    );
    let mail = Mime::of(Assembled::new(&body, &[])).unwrap();
    let consumer = Consumer(Script::default(), Waited::Briefly, Some(3 * TIMEOUT));
    let calls = stream::iter(0..mails).map(|_| client.send_in_dialogue(&server, &mail, host, TIMEOUT, &consumer));
    let mut all = pin!(
        calls
            .buffer_unordered(6)
            .map(|answer| meaning(&answer))
            .collect::<std::collections::BTreeSet<_>>()
    );
    loop {
        if let Some(all) = all.as_mut().now_or_never() {
            return Vec::from_iter(all).join(", ");
        }
        host.now.set(host.now.get() + ROUND_TRIP / 2);
        host.sleepers.take().into_iter().for_each(Waker::wake);
    }
}

#[test]
fn a_server_gets_as_many_connections_as_it_allows() {
    for (allows, further, last_reply_s, mails, wanted) in [
        (9, HANGS, 0, 40, "Accepted"),
        (1, "421 busy", 0, 40, "Accepted"),
        (2, "554 go away", 0, 40, "Accepted"),
        (1, HANGS, 0, 40, "Accepted"),
        (9, HANGS, 12, 5, "Accepted"),
        (9, HANGS, 31, 5, "Ambiguous TimedOut"),
        (1, "421 busy", 12, 5, "Accepted, Throttled Rate"),
        (1, HANGS, 12, 5, "Accepted, Throttled Rate"),
        (0, "421 busy", 0, 5, "Unavailable ServiceUnavailable"),
        (0, HANGS, 0, 5, "Unavailable Unreachable"),
    ] {
        let host = Host {
            allows,
            further,
            last_reply_after: Duration::from_secs(last_reply_s),
            ..Host::default()
        };
        assert_eq!(
            (&*meanings(&host, mails), host.connections.get()),
            (wanted, 5),
            "{allows} {further} {last_reply_s}"
        );
    }
}
