//! The SMTP client. It gets a pooled connection for each mail, runs the SMTP dialogue, and applies the timeouts.
//!
//! A server can accept a mail only after the final dot that ends the message. Just before writing that dot, the client
//! calls the caller's `Handover`, which records the attempt in the database or cancels it. After a crash before that
//! point, the mail can safely be retried.

use core::cell::Cell;
use core::pin::pin;
use core::time::Duration;

use futures_util::future::{Either, select};

use super::Server;
use super::connection::{Connection, Stop};
use super::pool::{Pool, Slot};
use super::refusal::limits_connections;
use super::responses::{Report, Step};
use crate::ports::handover::{Handover, Waited};
use crate::ports::socket::Sockets;
use crate::ports::{CallResult, Clock};
use crate::provider::mime::Mime;

/// How long to wait for a new connection before abandoning it in favour of another that is completing mails.
const SLOW_CONNECT_WAIT: Duration = Duration::from_secs(1);

/// Sends mails to one server, several at once. Its connections stay open for the invocation's next mails.
#[allow(missing_debug_implementations, reason = "a connection has nothing to show")]
pub struct Client<S: Sockets> {
    sockets: S,
    pool: Pool<Connection<S::Socket>>,
    /// Whether any connection has got past the login.
    has_connected: Cell<bool>,
}

/// A connection in use by one mail, with its pool slot.
type Lease<'a, S> = (Slot<'a, Connection<S>>, Connection<S>);

/// A `Handover` that records nothing, reports no earlier retries, and always proceeds. The duration is the timeout for
/// the final reply.
struct NoopHandover(Duration);

impl Handover for NoopHandover {
    fn waited(&self) -> Waited {
        Waited::Briefly
    }

    async fn begin(&self) -> Option<Duration> {
        Some(self.0)
    }
}

impl<S: Sockets> Client<S> {
    /// A client that has no connection yet.
    pub const fn new(sockets: S) -> Self {
        Self {
            sockets,
            pool: Pool::new(),
            has_connected: Cell::new(false),
        }
    }

    /// Runs a dialogue without recording an attempt, as for a health check.
    pub async fn send(&self, server: &Server, mail: &Mime<'_>, clock: &impl Clock, timeout: Duration) -> CallResult {
        self.send_in_dialogue(server, mail, clock, timeout, &NoopHandover(timeout))
            .await
    }

    /// Makes one attempt to send a mail. `timeout` covers everything before the final dot, including the wait for a
    /// connection; `handover` supplies the timeout for the final reply.
    pub async fn send_in_dialogue(
        &self,
        server: &Server,
        mail: &Mime<'_>,
        clock: &impl Clock,
        timeout: Duration,
        handover: &impl Handover,
    ) -> CallResult {
        // The report tracks the step reached and the last reply. It is returned as the result, for `responses.rs` to
        // classify.
        let mut report = Report {
            id: mail.frozen.id.clone(),
            ..Report::default()
        };
        let mut lease = None;
        // Send everything but the last chunk with the final dot, which is returned. If the server refuses some
        // recipients, `waited` (how long the mail has been retried) decides whether to send without them or to retry
        // later.
        let send_message = async {
            let (_, connection) = lease.insert(self.begin(server, mail, clock, &mut report).await?);
            connection
                .send_until_final_dot(mail, handover.waited(), &mut report)
                .await
        };
        // The outcome is `None` after a timeout.
        let outcome = match run_until(clock.sleep(timeout), send_message).await {
            Some(Ok(last_chunk)) => match (handover.begin().await, &mut lease) {
                (Some(reply_timeout), Some((_, connection))) => {
                    report.step = Step::End;
                    run_until(clock.sleep(reply_timeout), connection.finish(&last_chunk)).await
                }
                // The handover canceled the attempt. The connection is dropped below, so the server discards the
                // message.
                _ => Some(Err(Stop::Broken)),
            },
            Some(Err(stop)) => Some(Err(stop)),
            None => {
                // If a new connection hung while others work, report the server as busy rather than unreachable.
                report.has_waited |= report.step == Step::Greeting && self.has_connected.get() && self.pool.size() > 0;
                None
            }
        };
        match outcome {
            Some(Ok(reply) | Err(Stop::Reply(reply))) => report.reply = reply,
            Some(Err(Stop::Insecure)) => report.step = Step::Tls,
            Some(Err(Stop::Broken)) => {}
            None => report.has_timed_out = true,
        }
        // After "too many connections", lower the pool's limit. Otherwise return the connection to the pool, or drop
        // it.
        match lease {
            Some((slot, _)) if limits_connections(&report.reply) => slot.release_and_lower_limit(),
            Some((slot, connection)) if report.is_connection_reusable() => slot.return_connection(connection),
            _ => {}
        }
        report.into_response()
    }

    /// Returns a connection on which `MAIL FROM` has succeeded.
    ///
    /// If a new connection fails while others are open, the server probably limits connections. The pool then shrinks,
    /// and the mail waits for one of the others.
    async fn begin(
        &self,
        server: &Server,
        mail: &Mime<'_>,
        clock: &impl Clock,
        report: &mut Report,
    ) -> Result<Lease<'_, S::Socket>, Stop> {
        let pool = &self.pool;
        loop {
            report.has_waited |= pool.is_full();
            let slot = pool.slot().await;
            report.step = Step::Sender;
            if let Some(mut idle) = pool.take_idle()
                // This fails if the server has closed the idle connection, or allows no more mails on it.
                && idle.mail_from(mail).await.is_ok()
            {
                return Ok((slot, idle));
            }
            let open = async {
                let mut connection = Connection::open(&self.sockets, server, mail, &mut report.step).await?;
                self.has_connected.set(true);
                report.step = Step::Sender;
                connection.mail_from(mail).await.map(|_| connection)
            };
            // Some servers let excess connections hang. Abandon this one if it is slow and another connection has
            // meanwhile been returned to the pool.
            let return_count = pool.return_count();
            let another_works = async {
                clock.sleep(SLOW_CONNECT_WAIT).await;
                pool.wait_until(|| pool.return_count() > return_count).await;
            };
            let stop = match run_until(another_works, open).await {
                Some(Ok(connection)) => return Ok((slot, connection)),
                // The server rejects this mail's sender or size, so another connection would not help. (421 only means
                // that this connection is closing.)
                Some(Err(Stop::Reply(reply)))
                    if report.step == Step::Sender && reply.code != 421 && !limits_connections(&reply) =>
                {
                    return Err(Stop::Reply(reply));
                }
                Some(Err(stop)) => stop,
                None => Stop::Broken,
            };
            // Lower the pool's limit. Retry once any connection has logged in, or fail if no connection is left.
            slot.release_and_lower_limit();
            report.has_waited = true;
            pool.wait_until(|| self.has_connected.get() || pool.size() == 0).await;
            if pool.size() == 0 {
                return Err(stop);
            }
        }
    }
}

impl<S: Sockets> Drop for Client<S> {
    fn drop(&mut self) {
        while let Some(connection) = self.pool.take_idle() {
            connection.quit();
        }
    }
}

/// The result of `work`, unless `limit` ends first.
async fn run_until<T>(limit: impl Future<Output = ()>, work: impl Future<Output = T>) -> Option<T> {
    match select(pin!(work), pin!(limit)).await {
        Either::Left((result, _)) => Some(result),
        Either::Right(_) => None,
    }
}
