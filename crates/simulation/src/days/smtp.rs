//! A mail server in memory, behind the Worker's socket port, so that the real SMTP client and its pool run.

use std::rc::Rc;

use sealpost::ports::socket::{Broken, Security, Socket, Sockets};

use super::account::{Account, Outcome};
use super::address::{Address, Stage};
use super::day::{Failure, Hiccup, Limit, number_in};

const ONE_WAY_MS: i64 = 15;
/// The handshakes of TCP and TLS.
const CONNECT_MS: i64 = 4 * ONE_WAY_MS;
/// How long the reply to the final dot takes.
const SUBMISSION_MS: i64 = 150;
/// The same at a server that limits connections, as assumed for Microsoft 365.
const SLOW_SUBMISSION_MS: i64 = 1_000;

const OK: &str = "250 2.0.0 OK";

pub struct MailServer(pub Rc<Account>);

impl Sockets for MailServer {
    type Socket = Session;

    async fn connect(&self, _host: &str, _port: u16, _security: Security) -> Result<Session, Broken> {
        Ok(Session::open(&self.0).await)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Idle,
    HasSender,
    HasRecipient(usize),
    ReadsText(usize),
    Silent,
    Closed,
}

pub struct Session {
    account: Rc<Account>,
    state: State,
    /// The start of a line whose end has not arrived.
    partial_line: String,
    replies: String,
    /// When the server has finished its work on the last mail.
    busy_until: i64,
    /// Whether it counts in `Account::connections`.
    has_submitted: bool,
}

impl Session {
    pub async fn open(account: &Rc<Account>) -> Self {
        account.clock.kernel.sleep(CONNECT_MS).await;
        let mut session = Self {
            account: Rc::clone(account),
            state: State::Idle,
            partial_line: String::new(),
            replies: String::new(),
            busy_until: 0,
            has_submitted: false,
        };
        if !session.meets_outage() && !session.meets_hiccup(Stage::Greeting, &[]) {
            session.reply("220 mail.example.com ESMTP");
        }
        session
    }

    pub fn is_silent(&self) -> bool {
        self.state == State::Silent
    }

    fn reply(&mut self, line: &str) {
        self.replies.extend([line, "\r\n"]);
        if line.starts_with("421") {
            self.state = State::Closed;
        }
    }

    fn meets_outage(&mut self) -> bool {
        let failure = self.account.total_failure();
        failure
            .inspect(|failure| self.refuse(&[], Outcome::Failed(*failure)))
            .is_some()
    }

    fn meets_hiccup(&mut self, stage: Stage, mails: &[usize]) -> bool {
        let server = self.account.day.server;
        let wording = |hiccup| match hiccup {
            Hiccup::Error => server.error(),
            Hiccup::Throttle => server.throttling(),
        };
        let hiccup = self.account.take_hiccup(|hiccup| wording(hiccup).0 == stage);
        hiccup
            .inspect(|hiccup| self.refuse_with(mails, hiccup.outcome(), wording(*hiccup).1))
            .is_some()
    }

    fn refuse_with(&mut self, mails: &[usize], outcome: Outcome, reply: &str) {
        self.account.record(mails, None, outcome);
        self.state = State::Idle;
        self.reply(reply);
    }

    fn refuse(&mut self, mails: &[usize], outcome: Outcome) {
        self.end_call(mails, self.account.record(mails, None, outcome));
    }

    fn end_call(&mut self, mails: &[usize], outcome: Outcome) {
        self.state = State::Idle;
        match outcome {
            Outcome::Accepted | Outcome::Repeated | Outcome::NoRecipient => self.reply(OK),
            // Half of the typos are in the domain, which Postfix takes for a temporary fault.
            Outcome::BadAddress if mails[0].is_multiple_of(2) => {
                self.reply("450 4.1.2 Recipient address rejected: Domain not found")
            }
            Outcome::BadAddress => self.reply("550 5.1.1 Recipient address rejected: User unknown"),
            Outcome::BadSender => self.reply("550 5.7.1 Sender address rejected: not owned by user"),
            Outcome::LoginRefused => self.reply("535 5.7.8 Authentication credentials invalid"),
            Outcome::OverLimit | Outcome::OverQuota => self.reply(match self.account.limit {
                Limit::Connections(_) => "432 4.3.2 Concurrent connections limit exceeded",
                Limit::PerMinute(_) => {
                    "421 4.4.2 Message submission rate for this client has exceeded the configured limit"
                }
                Limit::PerHour(_) => "450 4.7.1 End-of-data rejected: Number messages per hour exceeded",
                Limit::PerDay(_) | Limit::PerDayThenLocked(_) | Limit::PerUtcDay(_) | Limit::PerAccountDay(_) => {
                    "550 5.4.5 Daily sending quota exceeded"
                }
                Limit::None | Limit::PerSecond(_) | Limit::SharedKey => {
                    "454 Throttling failure: Maximum sending rate exceeded"
                }
            }),
            Outcome::Failed(Failure::Silence) => self.state = State::Silent,
            Outcome::Failed(Failure::LostResponse) => self.state = State::Closed,
            Outcome::Failed(_) if mails.is_empty() => self.reply("421 4.3.2 Service not available"),
            Outcome::Failed(_) => self.reply("451 4.3.0 Local error in processing"),
        }
    }

    fn read_line(&mut self, line: &str) {
        match (self.state, line.split(' ').next().unwrap_or_default()) {
            (State::ReadsText(mail), _) if line == "." => self.submit(mail),
            (State::ReadsText(_) | State::Silent | State::Closed, _) => {}
            (_, "EHLO") => self.reply("250-mail.example.com\r\n250-PIPELINING\r\n250 AUTH PLAIN"),
            (_, "AUTH") if self.account.refuses_login() => self.refuse(&[], Outcome::LoginRefused),
            (_, "AUTH") => self.reply("235 2.7.0 Authentication successful"),
            (State::Idle, "MAIL") => self.begin_mail(),
            (State::HasSender, "RCPT") => self.add_recipient(number_in(line).expect("a recipient of this day")),
            (State::HasRecipient(mail), "DATA") => {
                self.state = State::ReadsText(mail);
                self.reply("354 Go ahead");
            }
            (State::HasSender, "RSET") => self.refuse(&[], Outcome::NoRecipient),
            (_, "RSET") => {
                self.state = State::Idle;
                self.reply(OK);
            }
            _ => self.reply("503 5.5.1 Bad sequence of commands"),
        }
    }

    fn begin_mail(&mut self) {
        if matches!(self.account.limit, Limit::PerMinute(_)) && self.account.is_over_quota(1) {
            self.refuse(&[], Outcome::OverQuota);
        } else if !self.meets_outage() && !self.meets_hiccup(Stage::Sender, &[]) {
            self.state = State::HasSender;
            self.reply(OK);
        }
    }

    fn add_recipient(&mut self, mail: usize) {
        let day = Rc::clone(&self.account.day);
        let address = day.mails[mail].address;
        if address == Address::Invalid {
            self.refuse(&[mail], Outcome::BadAddress);
        } else if day.refuses_address(&day.mails[mail]) || self.account.greylists(mail) {
            let reply = day.server.refusal(address, &day.address_of(mail));
            self.refuse_with(&[mail], Outcome::BadAddress, &reply);
        } else if !self.meets_hiccup(Stage::Recipient, &[mail]) {
            self.state = State::HasRecipient(mail);
            self.reply(OK);
        }
    }

    fn submit(&mut self, mail: usize) {
        if self.meets_hiccup(Stage::Text, &[mail]) {
            return;
        }
        let others = self.account.connections.get() - usize::from(self.has_submitted);
        let mut work_ms = SUBMISSION_MS;
        if let Limit::Connections(allowed) = self.account.limit {
            if others >= allowed {
                return self.refuse(&[mail], Outcome::OverLimit);
            }
            work_ms = SLOW_SUBMISSION_MS;
        }
        self.has_submitted = true;
        self.account.connections.set(others + 1);
        self.busy_until = self.account.clock.kernel.now() + work_ms;
        self.end_call(&[mail], self.account.call(&[mail], None));
    }
}

impl Socket for Session {
    async fn read(&mut self) -> Result<Vec<u8>, Broken> {
        let kernel = &self.account.clock.kernel;
        kernel.sleep_until(self.busy_until.max(kernel.now()) + ONE_WAY_MS).await;
        if !self.replies.is_empty() {
            return Ok(std::mem::take(&mut self.replies).into_bytes());
        }
        if self.is_silent() {
            kernel.sleep(self.account.silence_ms()).await;
        }
        Err(Broken)
    }

    async fn write(&mut self, bytes: &[u8]) -> Result<(), Broken> {
        self.account.clock.kernel.sleep(ONE_WAY_MS).await;
        let text = std::mem::take(&mut self.partial_line) + &String::from_utf8_lossy(bytes);
        for line in text.split_inclusive('\n') {
            match line.strip_suffix("\r\n") {
                Some(line) => self.read_line(line),
                None => line.clone_into(&mut self.partial_line),
            }
        }
        Ok(())
    }

    async fn start_tls(&mut self) -> Result<(), Broken> {
        Ok(())
    }

    fn close_after(self, _bytes: &[u8]) {}
}

impl Drop for Session {
    fn drop(&mut self) {
        self.account
            .connections
            .update(|open| open - usize::from(self.has_submitted));
    }
}
