//! A simulated SMTP server, to which the Worker's real SMTP client talks through an in-memory socket.
//!
//! Each call has its own connection, and every second one offers PIPELINING. The server reports to the oracle (the
//! invariant checker) when the final dot that ends a message arrives, because only from then on can the mail have been
//! accepted. Just before that dot, the Worker records in its database that the mail may go out: the *handover*.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::time::Duration;

use sealpost::mail::time::Millis;
use sealpost::ports::handover::{Handover, RetryStage};
use sealpost::ports::socket::{Broken, Security, Socket, Sockets};
use sealpost::ports::{CallResult, Clock, MailRequest};
use sealpost::provider::smtp::{Client, Smtp};
use sealpost::provider::{Call, Provider, ProviderSettings};
use sealpost_provider_model::fault::FaultKind as Kind;

use super::mailer::SimMailer;
use super::ms;
use crate::oracle::{CallId, KnownOutcome};
use crate::plan::SMTP_URL;
use crate::script::Scripted;
use Act::{Cut, Hang, Late, Say};

/// What the server has to reply to next. It decides on a recipient or a mail as soon as the client writes it, so those
/// steps also carry the decision until the client reads the reply.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Step {
    Greeting,
    Hello,
    Login,
    Sender,
    Recipient,
    /// A recipient whom the server refuses with this reply.
    Refused(&'static str),
    Data,
    /// The final dot of a mail that the server does not accept.
    DotNotAccepted,
    /// The final dot of a mail that the server has accepted.
    DotAccepted,
    Other,
}

/// The server's faulty behaviour in place of its usual reply.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Act {
    Say(&'static str),
    Cut,
    Hang,
    /// The reply comes after 1.2 times the provider timeout.
    Late,
}

pub struct SmtpFault {
    /// The name in the trace and the coverage report.
    pub name: &'static str,
    /// The random draw that selects this fault. The simulation draws from one list of kinds, named after HTTP faults.
    /// Kinds that mean nothing in SMTP are reused for unrelated faults, so the two names need not match.
    drawn_as: Kind,
    step: Step,
    act: Act,
}

#[rustfmt::skip]
pub const FAULTS: [SmtpFault; 25] = [
    SmtpFault { name: "smtp: connection refused", drawn_as: Kind::RefuseConnection,
        step: Step::Greeting, act: Cut },
    SmtpFault { name: "smtp: 421 at once", drawn_as: Kind::ServiceUnavailable,
        step: Step::Greeting, act: Say("421 4.3.2 Service not available") },
    SmtpFault { name: "smtp: 421 to a recipient", drawn_as: Kind::BadGatewayHtml,
        step: Step::Recipient, act: Say("421 4.4.2 Closing the channel") },
    SmtpFault { name: "smtp: wrong password", drawn_as: Kind::InvalidKey,
        step: Step::Login, act: Say("535 5.7.8 Authentication failed") },
    SmtpFault { name: "smtp: sender refused", drawn_as: Kind::UnverifiedDomain,
        step: Step::Sender, act: Say("553 5.7.1 Sender address rejected: not owned by user") },
    SmtpFault { name: "smtp: too fast", drawn_as: Kind::RateLimit,
        step: Step::Sender, act: Say("454 Throttling failure: Maximum sending rate exceeded") },
    SmtpFault { name: "smtp: the day's quota", drawn_as: Kind::DailyQuota,
        step: Step::Data, act: Say("550 5.4.5 Daily user sending quota exceeded") },
    SmtpFault { name: "smtp: the hour's limit", drawn_as: Kind::MonthlyQuota,
        step: Step::DotNotAccepted, act: Say("554 5.7.1 sender is over 300 mails this hour") },
    SmtpFault { name: "smtp: account not active", drawn_as: Kind::OkWithoutId,
        step: Step::Sender, act: Say("502 5.7.0 account awaits activation") },
    SmtpFault { name: "smtp: unknown words to a recipient", drawn_as: Kind::InProgress,
        step: Step::Recipient, act: Say("550 Kontingent aufgebraucht") },
    SmtpFault { name: "smtp: unknown words after the dot", drawn_as: Kind::HoldAccepted,
        step: Step::DotNotAccepted, act: Say("554 Plafond atteint") },
    SmtpFault { name: "smtp: 552 about a quota", drawn_as: Kind::OkNullId,
        step: Step::DotNotAccepted, act: Say("552 the quota of your plan is used up") },
    SmtpFault { name: "smtp: 450 about a quota", drawn_as: Kind::OkHtml,
        step: Step::DotNotAccepted, act: Say("450 mail send quota exceeded") },
    SmtpFault { name: "smtp: 451 after the dot", drawn_as: Kind::InternalError,
        step: Step::DotNotAccepted, act: Say("451 service failure") },
    SmtpFault { name: "smtp: greylisted", drawn_as: Kind::NoContent,
        step: Step::Recipient, act: Say("450 4.2.0 Greylisted, try again later") },
    SmtpFault { name: "smtp: sandbox", drawn_as: Kind::Conflict,
        step: Step::Recipient, act: Say("554 5.7.1 Relay access denied") },
    SmtpFault { name: "smtp: a virus", drawn_as: Kind::Refuse,
        step: Step::DotNotAccepted, act: Say("554 5.7.1 Message rejected: virus found") },
    SmtpFault { name: "smtp: hangs at the sender", drawn_as: Kind::Stall,
        step: Step::Sender, act: Hang },
    SmtpFault { name: "smtp: hangs at DATA", drawn_as: Kind::StallAfterHeaders,
        step: Step::Data, act: Hang },
    SmtpFault { name: "smtp: hangs after the dot", drawn_as: Kind::ConflictHtml,
        step: Step::DotNotAccepted, act: Hang },
    SmtpFault { name: "smtp: cut after the dot", drawn_as: Kind::StallBodyAccepted,
        step: Step::DotNotAccepted, act: Cut },
    SmtpFault { name: "smtp: accepted, never answered", drawn_as: Kind::AcceptThenStall,
        step: Step::DotAccepted, act: Hang },
    SmtpFault { name: "smtp: accepted, connection cut", drawn_as: Kind::AcceptThenDrop,
        step: Step::DotAccepted, act: Cut },
    SmtpFault { name: "smtp: accepted, reply garbled", drawn_as: Kind::TruncatedJson,
        step: Step::DotAccepted, act: Say("25") },
    SmtpFault { name: "smtp: accepted, late reply", drawn_as: Kind::Slow,
        step: Step::DotAccepted, act: Late },
];

/// One connection. It holds the server's state, and serves as the client's socket and clock: `write` queues a `Step`
/// for each command, and `read` replies to the oldest.
struct Dialogue<'a> {
    mailer: &'a SimMailer,
    /// The oracle's number for this call; `None` for a health check, which sends no mail.
    call: Option<CallId>,
    fault: Option<Kind>,
    /// A test may plan a crash or stall of the Worker. It strikes in `scripted.before`, ahead of connecting, or in
    /// `scripted.after`, between the final dot and its reply.
    scripted: Scripted,
    /// The commands that still need a reply.
    steps: RefCell<VecDeque<Step>>,
    is_in_the_message: Cell<bool>,
    recipients: RefCell<Vec<String>>,
    /// Whether the server has refused a recipient.
    has_refused: Cell<bool>,
    /// The server's id for the mail.
    queue_id: String,
    /// The message id that the Worker is expected to store.
    message_id: String,
}

/// Runs the SMTP client for this request against a new simulated connection.
pub(super) async fn converse(
    mailer: &SimMailer,
    call: Option<CallId>,
    request: &MailRequest<'_>,
    fault: Option<Kind>,
    scripted: Scripted,
    handover: Option<&impl Handover>,
) -> CallResult {
    let access = ProviderSettings {
        key: SMTP_URL.to_owned(),
        ..ProviderSettings::default()
    };
    // Let the Worker's own code turn the request into a server address and a message.
    let Some(Call::Smtp(server, mail)) = Smtp.send_call(&access, request, Millis::new(0)) else {
        panic!("a request for a mail server has its form");
    };
    let frozen: serde_json::Value = serde_json::from_str(&request.body.whole()).expect("it is JSON");
    let queue_id = format!("Q{}", call.unwrap_or_default());
    let dialogue = Dialogue {
        mailer,
        call,
        fault,
        scripted,
        steps: RefCell::default(),
        is_in_the_message: Cell::new(false),
        recipients: RefCell::default(),
        has_refused: Cell::new(false),
        message_id: format!("{}.{queue_id}", frozen["id"].as_str().unwrap_or_default()),
        queue_id,
    };
    // Until the final dot, any failure certainly leaves the mail unsent.
    dialogue.report_outcome(Some(KnownOutcome::NotAccepted));
    mailer.sim.kernel.sleep(mailer.sim.latency()).await;
    scripted.before(&mailer.sim).await;
    let timeout = Duration::from_millis(mailer.timeout.unsigned_abs());
    let client = Client::new(&dialogue);
    match handover {
        Some(handover) => {
            let observed = ObservedHandover {
                dialogue: &dialogue,
                handover,
            };
            client
                .send_in_dialogue(&server, &mail, &dialogue, timeout, &observed)
                .await
        }
        None => client.send(&server, &mail, &dialogue, timeout).await,
    }
}

impl Dialogue<'_> {
    /// Reports to the oracle what the Worker can conclude so far. `None` means that the outcome is open.
    fn report_outcome(&self, learned: Option<KnownOutcome>) {
        if let Some(call) = self.call {
            self.mailer.sim.oracle.record_call_outcome(call, learned);
        }
    }

    fn fault_at(&self, step: Step) -> Option<&'static SmtpFault> {
        FAULTS
            .iter()
            .find(|fault| Some(fault.drawn_as) == self.fault && fault.step == step)
    }

    /// Handles `RCPT TO`: accepts the address, unless the run has arranged its refusal.
    fn receive_recipient(&self, address: &str) -> Step {
        if let Some(call) = self.call
            && let Some(refusal) = self.mailer.refusal("smtp", address)
        {
            self.mailer.record_refusal(call, &refusal);
            self.has_refused.set(true);
            return Step::Refused(refusal.words());
        }
        self.recipients.borrow_mut().push(address.to_owned());
        Step::Recipient
    }

    /// Handles the final dot: accepts the mail, unless the fault strikes at this step.
    fn receive_final_dot(&self) {
        let (sim, who) = (&self.mailer.sim, self.mailer.who);
        let call = self.call.expect("a health check has no message");
        sim.note(|| format!("#{} writes the final dot", who.invocation));
        sim.oracle.check_final_dot(who, sim.now(), call);
        self.report_outcome(None);
        let accepts = self.fault_at(Step::DotNotAccepted).is_none();
        self.steps.borrow_mut().push_back(if accepts {
            Step::DotAccepted
        } else {
            Step::DotNotAccepted
        });
        if accepts && self.has_refused.get() {
            sim.oracle
                .report()
                .count_situation("bystander: a mail went to the others");
        }
        if accepts {
            sim.note(|| format!("the provider accepts {}", self.message_id));
            sim.oracle
                .check_acceptance(call, &self.recipients.borrow(), &self.message_id);
        }
    }

    fn usual_reply(&self, step: Step) -> String {
        match step {
            Step::Greeting => "220 ready",
            Step::Hello if self.call.is_some_and(|call| call % 2 == 1) => {
                "250-hello\r\n250-PIPELINING\r\n250 AUTH PLAIN"
            }
            Step::Hello => "250-hello\r\n250 AUTH PLAIN",
            Step::Refused(reply) => reply,
            Step::Login => "235 welcome",
            Step::Data if self.recipients.borrow().is_empty() => "554 5.5.1 no valid recipients",
            Step::Data => "354 go on",
            Step::DotNotAccepted | Step::DotAccepted => return format!("250 queued as {}", self.queue_id),
            Step::Sender | Step::Recipient | Step::Other => "250 ok",
        }
        .to_owned()
    }
}

impl Sockets for &Dialogue<'_> {
    type Socket = Self;

    async fn connect(&self, _host: &str, _port: u16, _security: Security) -> Result<Self, Broken> {
        self.steps.replace([Step::Greeting].into());
        Ok(self)
    }
}

impl Socket for &Dialogue<'_> {
    async fn read(&mut self) -> Result<Vec<u8>, Broken> {
        let sim = &self.mailer.sim;
        let step = self
            .steps
            .borrow_mut()
            .pop_front()
            .expect("the client reads no reply too many");
        let fault = self.fault_at(step);
        if let Some(fault) = fault {
            self.mailer.record_fault(fault.name);
        }
        let is_final_dot = [Step::DotNotAccepted, Step::DotAccepted].contains(&step);
        if is_final_dot {
            self.scripted.after(sim).await;
            sim.response_delay(sim.latency()).await;
        }
        let reply = match fault.map(|fault| fault.act) {
            Some(Say(reply)) => reply.to_owned(),
            Some(Cut) => return Err(Broken),
            Some(Hang) => std::future::pending().await,
            Some(Late) => {
                sim.kernel.sleep(self.mailer.timeout * 6 / 5).await;
                self.usual_reply(step)
            }
            None => self.usual_reply(step),
        };
        // After 354, the client writes the message instead of commands.
        self.is_in_the_message.set(reply.starts_with("354"));
        if step == Step::DotNotAccepted {
            self.report_outcome(Some(KnownOutcome::NotAccepted));
        } else if is_final_dot && reply.starts_with("250") {
            self.report_outcome(Some(KnownOutcome::Accepted));
        }
        Ok(format!("{reply}\r\n").into_bytes())
    }

    async fn write(&mut self, bytes: &[u8]) -> Result<(), Broken> {
        if self.is_in_the_message.get() {
            if bytes == b".\r\n" || bytes.ends_with(b"\r\n.\r\n") {
                self.receive_final_dot();
            }
            return Ok(());
        }
        for line in str::from_utf8(bytes).expect("a command is text").lines() {
            self.steps.borrow_mut().push_back(match &line[..4] {
                "EHLO" => Step::Hello,
                "AUTH" => Step::Login,
                "MAIL" => Step::Sender,
                "RCPT" => self.receive_recipient(&line["RCPT TO:".len()..]),
                "DATA" => Step::Data,
                _ => Step::Other,
            });
        }
        Ok(())
    }

    async fn start_tls(&mut self) -> Result<(), Broken> {
        Ok(())
    }

    fn close_after(self, _bytes: &[u8]) {}
}

/// The clock for the client's timeouts. Tests plan a crash by counting the Worker's operations, and sleeping on this
/// clock does not count as one.
impl Clock for Dialogue<'_> {
    fn now(&self) -> Millis {
        Millis::new(self.mailer.sim.now() + self.mailer.who.skew)
    }

    async fn sleep(&self, duration: Duration) {
        self.mailer.sim.kernel.sleep(ms(duration)).await;
    }
}

/// Wraps the handover, the database write just before the final dot, to notify the oracle when it begins.
struct ObservedHandover<'a, H> {
    dialogue: &'a Dialogue<'a>,
    handover: &'a H,
}

impl<H: Handover> Handover for ObservedHandover<'_, H> {
    fn retry_stage(&self) -> RetryStage {
        self.handover.retry_stage()
    }

    async fn before_last_step(&self) -> Option<Duration> {
        self.dialogue.mailer.sim.oracle.record_handover(self.dialogue.call?);
        self.handover.before_last_step().await
    }
}

/// An uninhabited type, for passing `None` as the handover.
pub(super) enum NoHandover {}

impl Handover for NoHandover {
    fn retry_stage(&self) -> RetryStage {
        match *self {}
    }

    async fn before_last_step(&self) -> Option<Duration> {
        match *self {}
    }
}
