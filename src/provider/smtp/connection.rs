//! Runs the SMTP commands on one connection. After `open`, each mail takes three calls: `mail_from`,
//! `send_until_final_dot` and `finish`. The server cannot accept a mail before the dot that ends its text, so the dot
//! is a separate call, before which the caller records that the mail may go out. Timeouts are applied by `client.rs`.
//!
//! If the server supports pipelining, `mail_from` writes the following commands in advance, to save round trips. The
//! code still calls `command` for each of them in the same order, which then only reads the reply.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::reply::{self, REPLY_BYTES_MAX, Read, Reply};
use super::responses::{Report, Step};
use super::{Server, recipients};
use crate::ports::handover::RetryStage;
use crate::ports::socket::{Broken, Security, Socket, Sockets};
use crate::provider::mime::Mime;

/// Message text is buffered up to this size, because consecutive small writes can stall on the server's delayed ACK.
const WRITE_BYTES_MIN: usize = 16 * 1024;

/// The first digit of a reply to a command that has succeeded.
const SUCCESS: u16 = 2;
/// The first digit of a reply that asks for more input.
const CONTINUE: u16 = 3;

pub(super) struct Connection<S> {
    socket: S,
    /// Bytes received but not parsed yet.
    unread: Vec<u8>,
    /// Whether the server offers the SIZE extension.
    supports_size: bool,
    /// Whether the server offers PIPELINING (RFC 2920).
    supports_pipelining: bool,
    /// The number of pipelined commands whose replies have not been read yet.
    pipelined: usize,
    /// Whether a mail was begun and not accepted. It must then be aborted with `RSET` before the next one begins.
    is_in_transaction: bool,
}

/// Why a dialogue stopped early.
pub(super) enum Stop {
    /// The server sent this reply instead of the expected one.
    Reply(Reply),
    /// The connection failed, or can no longer be used.
    Broken,
    /// The client gave the connection up: the mail was canceled, or another connection was faster.
    Abandoned,
    /// The server is reachable, but TLS is not offered or has failed.
    Insecure,
    /// The client's timeout ran out.
    TimedOut,
}

impl From<Broken> for Stop {
    fn from(_: Broken) -> Self {
        Self::Broken
    }
}

impl<S: Socket> Connection<S> {
    /// Connects and logs in. `step` is kept up to date, so that the caller can report where a failure happened.
    pub(super) async fn open(
        sockets: &impl Sockets<Socket = S>,
        server: &Server,
        mail: &Mime<'_>,
        step: &mut Step,
    ) -> Result<Self, Stop> {
        *step = Step::Greeting;
        let connect = |security| sockets.connect(&server.host, server.port, security);
        let socket = match connect(server.security).await {
            // Open a plain connection, only to distinguish a bad certificate from a server that is down. Nothing is
            // written to it.
            Err(Broken) if server.security == Security::Tls => {
                connect(Security::Plain).await?;
                return Err(Stop::Insecure);
            }
            socket => socket?,
        };
        let mut connection = Self {
            socket,
            unread: Vec::new(),
            supports_size: false,
            supports_pipelining: false,
            pipelined: 0,
            is_in_transaction: false,
        };
        expect_class(connection.reply().await?, SUCCESS)?;
        // A Worker has no host name, so it greets with the sender's domain. `frozen` is the mail as stored for sending.
        let hello = format!("EHLO {}", mail.frozen.from.rsplit('@').next().unwrap_or_default());
        let mut ehlo_reply = connection.command(&hello, SUCCESS).await?;
        if server.security == Security::StartTls {
            ehlo_reply.extension("STARTTLS").ok_or(Stop::Insecure)?;
            connection.command("STARTTLS", SUCCESS).await?;
            // Discard input from before the handshake, where an attacker could have injected replies.
            connection.unread.clear();
            connection.socket.start_tls().await.map_err(|_| Stop::Insecure)?;
            ehlo_reply = connection.command(&hello, SUCCESS).await?;
        }
        connection.supports_size = ehlo_reply.extension("SIZE").is_some();
        connection.supports_pipelining = ehlo_reply.extension("PIPELINING").is_some();
        if let Some((user, password)) = &server.login {
            *step = Step::Login;
            let Some(mechanisms) = ehlo_reply.extension("AUTH") else {
                return Err(Stop::Reply(ehlo_reply));
            };
            if mechanisms.split(' ').any(|name| name == "PLAIN") {
                let login = STANDARD.encode(format!("\0{user}\0{password}"));
                connection.command(&format!("AUTH PLAIN {login}"), SUCCESS).await?;
            } else {
                connection.command("AUTH LOGIN", CONTINUE).await?;
                connection.command(&STANDARD.encode(user), CONTINUE).await?;
                connection.command(&STANDARD.encode(password), SUCCESS).await?;
            }
        }
        Ok(connection)
    }

    /// Starts a mail with `MAIL FROM`, and pipelines the next commands if possible. The size is announced so that the
    /// server can reject a large mail here; later it might just disconnect.
    pub(super) async fn mail_from(&mut self, mail: &Mime<'_>) -> Result<Reply, Stop> {
        if self.is_in_transaction {
            self.reset().await?;
        }
        self.is_in_transaction = true;
        let mut sender = format!("MAIL FROM:<{}>", mail.frozen.from);
        if self.supports_size {
            let bytes: usize = mail.pieces().map(|piece| piece.len()).sum();
            sender = format!("{sender} SIZE={bytes}");
        }
        if self.supports_pipelining {
            let envelope = recipients::envelope(&mail.frozen);
            let mut group = vec![sender.clone()];
            group.extend(envelope.iter().map(|recipient| rcpt(recipient.email)));
            // If the server refuses one of several recipients, we may want to retry later for all of them. An accepted
            // DATA can only be aborted by disconnecting, so it has to wait for their replies.
            if envelope.len() == 1 {
                group.push("DATA".to_owned());
            }
            self.socket.write((group.join("\r\n") + "\r\n").as_bytes()).await?;
            self.pipelined = group.len();
        }
        // If the command was pipelined above, this only reads its reply.
        self.command(&sender, SUCCESS).await
    }

    /// Sends `RCPT TO`, `DATA` and the message, but holds back the last chunk with the final dot, and returns it for
    /// `finish`.
    ///
    /// `retry_stage` is how long the mail has been retried. Accepted and refused recipients are noted in `report`.
    pub(super) async fn send_until_final_dot(
        &mut self,
        mail: &Mime<'_>,
        retry_stage: RetryStage,
        report: &mut Report,
    ) -> Result<String, Stop> {
        let mut envelope = recipients::envelope(&mail.frozen);
        // Only a health check has no recipients. It ends here, with the reply to `RSET`.
        if envelope.is_empty() {
            return Err(Stop::Reply(self.reset().await?));
        }
        report.step = Step::Recipient;
        for recipient in &mut envelope {
            match self.command(&rcpt(recipient.email), SUCCESS).await {
                // Note whether anybody in `to` was accepted, as opposed to `cc` and `bcc`.
                Ok(_) => report.reaches_to |= !recipient.is_cc_or_bcc,
                Err(Stop::Reply(reply)) => {
                    report.refused.push((recipient.email.to_owned(), reply.clone()));
                    if recipients::stops_whole_mail(&reply) {
                        return Err(Stop::Reply(reply));
                    }
                    recipient.refusal = Some(reply);
                }
                Err(stop) => return Err(stop),
            }
        }
        // Decide whether to send without the refused recipients, or to stop this attempt for all of them.
        if let Some(reply) = recipients::blocking_refusal(&envelope, retry_stage) {
            return Err(Stop::Reply(reply.clone()));
        }
        report.step = Step::Content;
        self.command("DATA", CONTINUE).await?;
        let (mut buffer, mut has_line_end) = (String::new(), true);
        for piece in mail.pieces().filter(|piece| !piece.is_empty()) {
            // Double each dot at the start of a line (RFC 5321, section 4.5.2). No chunk begins with a dot.
            buffer.push_str(&piece.replace("\n.", "\n.."));
            has_line_end = piece.ends_with('\n');
            if buffer.len() >= WRITE_BYTES_MIN {
                self.socket.write(core::mem::take(&mut buffer).as_bytes()).await?;
            }
        }
        // A premature reply would be mistaken for the reply to the final dot.
        if !self.unread.is_empty() {
            return Err(Stop::Broken);
        }
        Ok(buffer + if has_line_end { ".\r\n" } else { "\r\n.\r\n" })
    }

    /// Writes the end of the message with the final dot, and returns the reply.
    pub(super) async fn finish(&mut self, end: &str) -> Result<Reply, Stop> {
        self.socket.write(end.as_bytes()).await?;
        let reply = expect_class(self.reply().await?, SUCCESS)?;
        self.is_in_transaction = false;
        Ok(reply)
    }

    pub(super) fn quit(self) {
        self.socket.close_after(b"QUIT\r\n");
    }

    /// Aborts the current mail with `RSET`, after reading the outstanding replies to pipelined commands.
    async fn reset(&mut self) -> Result<Reply, Stop> {
        for _ in 0..core::mem::take(&mut self.pipelined) {
            // The server accepted a pipelined DATA, which can only be aborted by disconnecting.
            if self.reply().await?.code / 100 == CONTINUE {
                return Err(Stop::Broken);
            }
        }
        self.is_in_transaction = false;
        self.command("RSET", SUCCESS).await
    }

    /// Sends a command unless it was already pipelined, and expects a reply whose code begins with the digit `class`.
    async fn command(&mut self, line: &str, class: u16) -> Result<Reply, Stop> {
        match self.pipelined.checked_sub(1) {
            Some(left) => self.pipelined = left,
            None => self.socket.write(format!("{line}\r\n").as_bytes()).await?,
        }
        expect_class(self.reply().await?, class)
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

fn expect_class(reply: Reply, class: u16) -> Result<Reply, Stop> {
    if reply.code / 100 == class {
        Ok(reply)
    } else {
        Err(Stop::Reply(reply))
    }
}

fn rcpt(email: &str) -> String {
    format!("RCPT TO:<{email}>")
}
