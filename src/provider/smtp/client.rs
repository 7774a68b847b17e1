//! The SMTP client. It sends a mail in three steps:
//!
//! 1. Get a connection from the pool, and write everything but the *final dot* that ends the message. The server cannot
//!    accept the mail yet, so after a failure or crash it can safely be retried.
//! 2. Call the caller's `Handover`, which records in the database that the mail may now go out, or cancels it.
//! 3. Write the final dot, and wait for the reply.
//!
//! The result is a `Report` of the step reached and the last reply, which `responses.rs` classifies.
//!
//! Servers limit concurrent connections without announcing the limit. So if a new connection fails or hangs while
//! others work, the pool's limit is lowered, and the mail waits for one of those. `Report::has_waited` records every
//! wait for a connection, so that a timeout after it is treated as a rate limit and not as a failure of the server.

use core::cell::Cell;
use core::pin::pin;
use core::time::Duration;

use futures_util::future::{Either, select};

use super::Server;
use super::connection::{Connection, Stop};
use super::pool::{Pool, Slot};
use super::refusal::{CLOSING, limits_connections};
use super::reply::Reply;
use super::responses::{Report, Step};
use crate::ports::handover::{Handover, RetryStage};
use crate::ports::socket::Sockets;
use crate::ports::{CallResult, Clock};
use crate::provider::mime::Mime;

/// How long to wait for a new connection before abandoning it in favour of another that is completing mails.
const SLOW_CONNECT_WAIT: Duration = Duration::from_secs(1);

/// Sends mails to one server, several at once. Its connections stay open for the invocation's next mails.
pub struct Client<S: Sockets> {
    sockets: S,
    pool: Pool<Connection<S::Socket>>,
    /// Whether any connection has got past the login.
    has_connected: Cell<bool>,
}

/// A connection in use by one mail, with its slot: the permit that counts it towards the pool's limit.
type Lease<'a, S> = (Slot<'a, Connection<S>>, Connection<S>);

/// A `Handover` that records nothing, reports no earlier retries, and always proceeds. The duration is the timeout for
/// the final reply.
struct NoopHandover(Duration);

impl Handover for NoopHandover {
    fn retry_stage(&self) -> RetryStage {
        RetryStage::JustStarted
    }

    async fn before_last_step(&self) -> Option<Duration> {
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

    /// Closes the connections that no mail is using, and returns their number.
    pub fn close_idle(&self) -> usize {
        self.pool.close_idle()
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
        let mut report = Report {
            id: mail.frozen.id.clone(),
            ..Report::default()
        };
        // The lease outlives step 1, so that the connection can be released even if that step fails or times out.
        let mut lease = None;
        let writing = async {
            let (_, connection) = lease.insert(self.start_mail(server, mail, clock, &mut report).await?);
            let retry_stage = handover.retry_stage();
            // The last chunk has the final dot, and stays unwritten.
            let last_chunk = connection.send_until_final_dot(mail, retry_stage, &mut report).await?;
            Ok((connection, last_chunk))
        };
        let written = run_until(clock.sleep(timeout), writing).await;
        let outcome = match written {
            Some(Ok((connection, last_chunk))) => {
                Self::hand_over(connection, &last_chunk, clock, handover, &mut report).await
            }
            Some(Err(stop)) => Err(stop),
            None => {
                // A new connection that hangs while others work counts as waiting: the server is busy, not down.
                let others_work = self.has_connected.get() && self.pool.size() > 0;
                report.has_waited |= report.step == Step::Greeting && others_work;
                Err(Stop::TimedOut)
            }
        };
        match outcome {
            Ok(reply) | Err(Stop::Reply(reply)) => report.reply = reply,
            Err(Stop::Insecure) => report.step = Step::Tls,
            Err(Stop::Broken | Stop::Abandoned) => {}
            Err(Stop::TimedOut) => report.has_timed_out = true,
        }
        // After "too many connections", lower the pool's limit. Otherwise reuse the connection, or drop it.
        match lease {
            Some((slot, _)) if limits_connections(&report.reply) => slot.release_and_lower_limit(),
            Some((slot, connection)) if report.is_connection_reusable() => slot.return_connection(connection),
            _ => {}
        }
        report.into_response()
    }

    /// Steps 2 and 3. If `handover` cancels the mail, the server discards the message when the connection is dropped.
    async fn hand_over(
        connection: &mut Connection<S::Socket>,
        last_chunk: &str,
        clock: &impl Clock,
        handover: &impl Handover,
        report: &mut Report,
    ) -> Result<Reply, Stop> {
        let reply_timeout = handover.before_last_step().await.ok_or(Stop::Abandoned)?;
        report.step = Step::End;
        run_until(clock.sleep(reply_timeout), connection.finish(last_chunk))
            .await
            .ok_or(Stop::TimedOut)?
    }

    /// Returns a connection on which `MAIL FROM` has succeeded. Each round waits for a slot in the pool, and ends in
    /// one of these ways:
    ///
    /// - An idle connection works, or else a new one does. It is returned.
    /// - The server rejects this mail's sender or size. The attempt fails, because no other connection would help.
    /// - The new connection fails, but another has logged in. The server is probably at its connection limit, so the
    ///   next round waits for that other connection.
    /// - The new connection fails, and no other is left. The server is unusable, so the attempt fails.
    async fn start_mail(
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
            let stop = match self
                .start_on_new_connection(server, mail, clock, &mut report.step)
                .await
            {
                Ok(connection) => return Ok((slot, connection)),
                Err(stop) => stop,
            };
            let is_mail_refused = report.step == Step::Sender
                && matches!(&stop, Stop::Reply(reply) if reply.code != CLOSING && !limits_connections(reply));
            if is_mail_refused {
                return Err(stop);
            }
            slot.release_and_lower_limit();
            report.has_waited = true;
            // `size` includes connections that are still being opened. Wait until one logs in or all have failed.
            pool.wait_until(|| self.has_connected.get() || pool.size() == 0).await;
            if pool.size() == 0 {
                return Err(stop);
            }
        }
    }

    /// Connects, logs in and sends `MAIL FROM`. After a failure, `step` says how far it got.
    ///
    /// Some servers let excess connections hang. This one is therefore abandoned if it is slow and another connection
    /// has meanwhile been returned to the pool.
    async fn start_on_new_connection(
        &self,
        server: &Server,
        mail: &Mime<'_>,
        clock: &impl Clock,
        step: &mut Step,
    ) -> Result<Connection<S::Socket>, Stop> {
        let start = async {
            let mut connection = Connection::open(&self.sockets, server, mail, step).await?;
            self.has_connected.set(true);
            *step = Step::Sender;
            connection.mail_from(mail).await.map(|_| connection)
        };
        let returned_before = self.pool.return_count();
        let another_works = async {
            clock.sleep(SLOW_CONNECT_WAIT).await;
            self.pool
                .wait_until(|| self.pool.return_count() > returned_before)
                .await;
        };
        run_until(another_works, start).await.ok_or(Stop::Abandoned)?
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
