//! The dialogue with a mail server. The connection stays open for the invocation's next mail.

use core::cell::Cell;
use core::pin::pin;
use core::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use futures_util::future::{Either, select};

use super::Server;
use super::answers::{Report, Step, about_everybody};
use super::reply::{self, REPLY_BYTES_MAX, Read, Reply};
use crate::mail::time::Millis;
use crate::ports::socket::{Broken, Security, Socket, Sockets};
use crate::ports::{Clock, MailAnswer};
use crate::provider::mime::Mime;

/// The timeout divided by this is kept for the last reply. A later dot would more likely make the mail unknown than sent.
const LAST_REPLY_SHARE: u32 = 5;

/// Sends mails to one server, one after the other.
#[allow(missing_debug_implementations, reason = "a connection has nothing to show")]
pub struct Client<S: Sockets> {
    sockets: S,
    /// A connection between two mails.
    idle: Cell<Option<Connection<S::Socket>>>,
}

struct Connection<S> {
    socket: S,
    /// What has arrived and is not read yet.
    unread: Vec<u8>,
    /// Whether the server wants to know a mail's size first.
    takes_size: bool,
}

/// Why a dialogue does not go on.
enum Stop {
    Reply(Reply),
    Broken,
    /// The server can be reached, and not with TLS.
    Insecure,
}

impl From<Broken> for Stop {
    fn from(_: Broken) -> Self {
        Self::Broken
    }
}

impl<S: Sockets> Client<S> {
    /// A client that has no connection yet.
    pub const fn new(sockets: S) -> Self {
        Self {
            sockets,
            idle: Cell::new(None),
        }
    }

    /// Offers a mail once, and gives up after `timeout`.
    pub async fn send(&self, server: &Server, mail: &Mime<'_>, clock: &impl Clock, timeout: Duration) -> MailAnswer {
        let (time_limit, last_dot_at) = (
            clock.sleep(timeout),
            clock.now().plus(timeout).minus(timeout / LAST_REPLY_SHARE),
        );
        let is_late = || clock.now() > last_dot_at;
        let mut report = Report {
            id: mail.frozen.id.clone(),
            ..Report::default()
        };
        let ended = match select(
            pin!(self.converse(server, mail, &is_late, &mut report)),
            pin!(time_limit),
        )
        .await
        {
            Either::Left((ended, _)) => Some(ended),
            Either::Right(_) => None,
        };
        match ended {
            Some(Ok(reply) | Err(Stop::Reply(reply))) => report.reply = reply,
            Some(Err(Stop::Insecure)) => report.step = Step::Tls,
            Some(Err(Stop::Broken)) => {}
            None => report.has_timed_out = true,
        }
        report.into_answer()
    }

    /// Returns the reply that decides. `report` always has the step that has begun.
    async fn converse(
        &self,
        server: &Server,
        mail: &Mime<'_>,
        is_late: &dyn Fn() -> bool,
        report: &mut Report,
    ) -> Result<Reply, Stop> {
        let mut open = None;
        if let Some(mut idle) = self.idle.take()
            // The server may have closed it meanwhile, or allow no further mail on it.
            && idle.name_sender(mail).await.is_ok()
        {
            open = Some(idle);
        }
        let mut connection = match open {
            Some(connection) => connection,
            None => {
                let mut connection = self.open(server, mail, &mut report.step).await?;
                report.step = Step::Sender;
                connection.name_sender(mail).await?;
                connection
            }
        };
        let ended = connection.transfer(mail, is_late, report).await;
        let is_idle = match &ended {
            Ok(_) => true,
            Err(Stop::Reply(_)) => connection.command("RSET", 2).await.is_ok(),
            Err(Stop::Broken | Stop::Insecure) => false,
        };
        self.idle.set(is_idle.then_some(connection));
        ended
    }

    async fn open(&self, server: &Server, mail: &Mime<'_>, step: &mut Step) -> Result<Connection<S::Socket>, Stop> {
        let connect = |security| self.sockets.connect(&server.host, server.port, security);
        let socket = match connect(server.security).await {
            // Only a second connection tells a bad certificate from a server that is down. Nothing is written to it.
            Err(Broken) if server.security == Security::Tls => {
                connect(Security::Plain).await?;
                return Err(Stop::Insecure);
            }
            socket => socket?,
        };
        let mut connection = Connection {
            socket,
            unread: Vec::new(),
            takes_size: false,
        };
        expect(connection.reply().await?, 2)?;
        let hello = format!("EHLO {}", mail.frozen.from.rsplit('@').next().unwrap_or_default());
        let mut offer = connection.command(&hello, 2).await?;
        if server.security == Security::StartTls {
            offer.extension("STARTTLS").ok_or(Stop::Insecure)?;
            connection.command("STARTTLS", 2).await?;
            // Whoever is on the way may have added replies to the plain text.
            connection.unread.clear();
            connection.socket.start_tls().await.map_err(|_| Stop::Insecure)?;
            offer = connection.command(&hello, 2).await?;
        }
        connection.takes_size = offer.extension("SIZE").is_some();
        if let Some((user, password)) = &server.login {
            *step = Step::Login;
            let Some(mechanisms) = offer.extension("AUTH") else {
                return Err(Stop::Reply(Reply {
                    text: String::new(),
                    ..offer
                }));
            };
            if mechanisms.split(' ').any(|name| name == "PLAIN") {
                let login = STANDARD.encode(format!("\0{user}\0{password}"));
                connection.command(&format!("AUTH PLAIN {login}"), 2).await?;
            } else {
                connection.command("AUTH LOGIN", 3).await?;
                connection.command(&STANDARD.encode(user), 3).await?;
                connection.command(&STANDARD.encode(password), 2).await?;
            }
        }
        Ok(connection)
    }
}

impl<S: Sockets> Drop for Client<S> {
    fn drop(&mut self) {
        if let Some(connection) = self.idle.take() {
            connection.socket.close_after(b"QUIT\r\n");
        }
    }
}

impl<S: Socket> Connection<S> {
    /// A server that refuses a mail for its size does so here. Later it may just close the connection.
    async fn name_sender(&mut self, mail: &Mime<'_>) -> Result<Reply, Stop> {
        let size = self
            .takes_size
            .then(|| mail.pieces().map(|piece| piece.len()).sum::<usize>());
        let size = size.map(|bytes| format!(" SIZE={bytes}")).unwrap_or_default();
        self.command(&format!("MAIL FROM:<{}>{size}", mail.frozen.from), 2)
            .await
    }

    /// Names the recipients, and hands the message over. Returns the reply to the final dot.
    async fn transfer(
        &mut self,
        mail: &Mime<'_>,
        is_late: &dyn Fn() -> bool,
        report: &mut Report,
    ) -> Result<Reply, Stop> {
        report.step = Step::Recipient;
        let frozen = &mail.frozen;
        let mut named: Vec<&String> = Vec::new();
        for email in frozen.to.iter().chain(&frozen.cc).chain(&frozen.bcc) {
            if named.iter().any(|other| other.eq_ignore_ascii_case(email)) {
                continue;
            }
            named.push(email);
            // Exchange says "authentication required" of a group that takes no mail from outside.
            let is_personal = |reply: &Reply| {
                let is_general = about_everybody(Step::Recipient, reply, Millis::new(0)).is_some();
                reply.is_permanent() && (!is_general || reply.says(&["resolver.rst"]))
            };
            match self.command(&format!("RCPT TO:<{email}>"), 2).await {
                Ok(_) => {}
                Err(Stop::Reply(reply)) if is_personal(&reply) => report.refused.push((email.clone(), reply)),
                // If the others got the mail now, the next try would bring them a second one.
                Err(stop) => return Err(stop),
            }
        }
        if let Some((_, reply)) = report.refused.last().filter(|_| report.refused.len() == named.len()) {
            return Err(Stop::Reply(reply.clone()));
        }
        self.socket.write(b"DATA\r\n").await?;
        let reply = self.reply().await?;
        report.step = Step::Content;
        expect(reply, 3)?;
        let mut has_line_end = true;
        for piece in mail.pieces().filter(|piece| !piece.is_empty()) {
            // RFC 5321, section 4.5.2. No piece begins with a dot.
            self.socket.write(piece.replace("\n.", "\n..").as_bytes()).await?;
            has_line_end = piece.ends_with('\n');
        }
        if is_late() {
            return Err(Stop::Broken);
        }
        report.step = Step::End;
        self.socket
            .write(if has_line_end { b".\r\n" } else { b"\r\n.\r\n" })
            .await?;
        self.reply().await
    }

    /// Sends a line, and expects a reply whose code begins with this digit.
    async fn command(&mut self, line: &str, class: u16) -> Result<Reply, Stop> {
        self.socket.write(format!("{line}\r\n").as_bytes()).await?;
        expect(self.reply().await?, class)
    }

    async fn reply(&mut self) -> Result<Reply, Stop> {
        loop {
            match reply::read(&self.unread) {
                Read::Whole(reply, bytes) => {
                    self.unread.drain(..bytes);
                    return Ok(reply);
                }
                Read::Partial if self.unread.len() <= REPLY_BYTES_MAX => self.unread.extend(self.socket.read().await?),
                Read::Partial | Read::Garbled => return Err(Stop::Broken),
            }
        }
    }
}

fn expect(reply: Reply, class: u16) -> Result<Reply, Stop> {
    if reply.code / 100 == class {
        Ok(reply)
    } else {
        Err(Stop::Reply(reply))
    }
}
