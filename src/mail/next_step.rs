//! What happens to a mail next: [`next_step`] decides it, from what the database has and what the program knows of itself.
//!
//! Mails that share a frozen request are decided here one by one. The consumer (`pipeline::consume::send_or_wait`) sees
//! to it that they are sent, delayed and stopped together.

use super::codes::Cause;
use super::delivery::EventKind;
use super::family::{FamilyVersion, Mode};
use super::providers::Providers;
use super::status::{Standing, Status};
use super::time::Millis;

/// A mail as the database has it. The fields are the columns of its row, with times in Unix ms.
#[derive(Clone, Debug)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of the outbox, documented in the migrations"
)]
pub struct Mail {
    pub id: String,
    pub seq: i64,
    pub family: String,
    pub template: Option<String>,
    pub recipient_hash: String,
    pub domain_hash: Option<String>,
    /// The key of a request that carries this mail alone.
    pub idempotency_key: String,
    pub status: Status,
    pub cause: String,
    pub delivery: Option<EventKind>,
    /// When the claim of another worker ends; `None` where nobody else holds it.
    pub claim_expires_at: Option<i64>,
    pub next_attempt_at: Option<i64>,
    pub not_before: Option<i64>,
    pub not_after: Option<i64>,
    pub called_off_at: Option<i64>,
    pub resolved_at: Option<i64>,
    pub bulk: bool,
    /// Whether it must not be batched, because a batch request with it was refused.
    pub goes_alone: bool,
    /// Crashes in isolation: how often a Worker died while it ran only this mail.
    pub lone_deaths: u32,
    pub attempt_count: u32,
    /// Earlier claims that counted no try, since the mail last got new tries.
    pub idle_claims: u32,
    /// How often it was claimed, a running claim included.
    pub claim_count: u32,
    /// The number of ambiguous attempts: those that the provider may have accepted.
    pub doubts: u32,
    pub window_anchor_at: Option<i64>,
    pub request_id: Option<String>,
    pub request_position: Option<usize>,
    /// The hash of its frozen request, once it has one.
    pub request_sha256: Option<String>,
    pub provider: Option<String>,
    /// The account that its frozen request is for.
    pub provider_scope: Option<String>,
    /// Whether it is an operator's resend of an unknown mail, and that mail or an earlier one proved to be sent.
    pub earlier_was_sent: bool,
}

/// A circuit breaker: no mail in its scope is sent until it ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pause {
    /// A family, or `*` for everything.
    pub scope: String,
    /// What it is for.
    pub reason: String,
    /// When it ends (Unix ms).
    pub until: i64,
    /// Whether a probe is running, so that the pause may end at any moment.
    pub probing: bool,
}

/// A recipient who must not be written to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suppression {
    /// Who, by hash.
    pub recipient_hash: String,
    /// The family that they must not get, or `*` for all.
    pub family: String,
    /// When it ends (Unix ms); `None` for never.
    pub until: Option<i64>,
    /// When a person lifted it (Unix ms).
    pub lifted_at: Option<i64>,
}

impl Suppression {
    /// Whether a suppression with these columns applies now. Statements use the fragment `suppression_in_force`.
    pub fn is_in_force(lifted_at: Option<i64>, until: Option<i64>, now: Millis) -> bool {
        lifted_at.is_none() && until.is_none_or(|until| until > now.get())
    }
}

/// The parts of this version's configuration that decide about mails.
#[derive(Clone, Copy, Debug)]
pub struct Program<'a> {
    /// The families and templates of this version.
    pub kinds: &'a [FamilyVersion],
    /// The providers that it sends through.
    pub providers: &'a Providers,
    /// Its account there.
    pub provider_scope: &'a str,
    /// How many crashes in isolation make a mail a dead letter.
    pub isolated_crashes_max: u32,
}

/// What decides about a mail beside its own row.
#[derive(Clone, Debug)]
pub struct Surroundings<'a> {
    /// All pauses, including those that have run out.
    pub pauses: Vec<Pause>,
    /// The suppressions of the recipients.
    pub suppressions: Vec<Suppression>,
    /// The program that asks.
    pub program: Program<'a>,
    /// Whether the mail's queue message has arrived. A bulk mail only gets one when the relay admits it.
    pub is_dequeued: bool,
}

/// What happens to a mail next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextStep<'a> {
    /// It goes to the provider.
    Send(Payload),
    /// It waits until this time; without a time, until somebody removes the reason.
    Wait(Reason<'a>, Option<Millis>),
    /// It must not be sent any more, and ends in this state.
    Stop(Status, StopCause),
    /// It has come to its end, or a person has to decide.
    Nothing,
}

/// Which request is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Payload {
    /// The request that is frozen, byte for byte.
    Frozen,
    /// A request that has to be made and frozen first.
    New,
}

/// Why a mail waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason<'a> {
    /// A worker is sending it.
    Claimed,
    /// Its window has not opened.
    TooEarly,
    /// The time of its next try has not come.
    NextTry,
    /// Its family has quiet hours now.
    OutsideHours,
    /// This pause is in force.
    Paused(&'a Pause),
    /// Its family is not live in this version, or not known.
    OnHold,
    /// Its frozen request is for another account, which may have accepted it.
    OtherAccount,
    /// It is a bulk mail that the relay has not admitted yet.
    Admission,
}

/// Why a mail must not be sent any more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopCause {
    /// It may have been accepted, and the provider might take a repetition for a new mail.
    ProviderWindowClosed,
    /// It repeats a mail that was sent after all.
    FirstWasSent,
    /// Its producer called it off while a worker held it.
    CanceledByProducer,
    /// Its recipient must not be written to.
    RecipientSuppressed,
    /// It has expired.
    WindowMissed,
    /// It crashed its Worker in isolation too often.
    ClaimsExhausted,
    /// This version cannot render it, because it does not know the family or the template.
    OutboxIdUnclaimed,
}

impl StopCause {
    /// The same as a cause of the mail.
    pub const fn cause(self) -> Cause {
        match self {
            Self::ProviderWindowClosed => Cause::ProviderWindowClosed,
            Self::FirstWasSent => Cause::FirstWasSent,
            Self::CanceledByProducer => Cause::CanceledByProducer,
            Self::RecipientSuppressed => Cause::RecipientSuppressed,
            Self::WindowMissed => Cause::WindowMissed,
            Self::ClaimsExhausted => Cause::ClaimsExhausted,
            Self::OutboxIdUnclaimed => Cause::OutboxIdUnclaimed,
        }
    }

    /// The word in the database and in answers.
    pub const fn as_str(self) -> &'static str {
        self.cause().as_str()
    }

    /// The state in which it ends a mail that was certainly not accepted.
    const fn state(self) -> Status {
        match self {
            Self::ProviderWindowClosed => Status::Unknown,
            Self::FirstWasSent | Self::CanceledByProducer => Status::Canceled,
            Self::RecipientSuppressed => Status::Suppressed,
            Self::WindowMissed => Status::Expired,
            Self::ClaimsExhausted | Self::OutboxIdUnclaimed => Status::DeadLetter,
        }
    }
}

/// Decides what happens to a mail next.
pub fn next_step<'a>(mail: &Mail, around: &'a Surroundings<'_>, now: Millis) -> NextStep<'a> {
    if mail.status.standing() != Standing::Open {
        return NextStep::Nothing;
    }
    if let Some(end) = later(mail.claim_expires_at, now) {
        return NextStep::Wait(Reason::Claimed, Some(end));
    }
    if let Some(cause) = stop_cause(mail, around, now) {
        let state = if mail.may_have_been_accepted() {
            Status::Unknown
        } else {
            cause.state()
        };
        return NextStep::Stop(state, cause);
    }
    if let Some(due) = later(mail.due_at(), now) {
        let reason = if mail.not_before >= mail.next_attempt_at {
            Reason::TooEarly
        } else if mail.cause == Cause::OutsideHours.as_str() {
            Reason::OutsideHours
        } else {
            Reason::NextTry
        };
        return NextStep::Wait(reason, Some(due));
    }
    if let Some((reason, until)) = kept_back(mail, around, now) {
        return NextStep::Wait(reason, until);
    }
    if mail.needs_admission() && !around.is_dequeued {
        return NextStep::Wait(Reason::Admission, None);
    }
    NextStep::Send(if keeps_its_request(mail, &around.program) {
        Payload::Frozen
    } else {
        Payload::New
    })
}

/// Why it must not be sent any more: the first cause that holds.
fn stop_cause(mail: &Mail, around: &Surroundings<'_>, now: Millis) -> Option<StopCause> {
    let program = &around.program;
    let is_due = later(mail.due_at(), now).is_none();
    // A frozen request is given up when the mail is due, and not before.
    let needs_a_request = mail.request_sha256.is_none() || (is_due && !keeps_its_request(mail, program));

    if program.repeated_until(mail).is_some_and(|end| end <= now) {
        Some(StopCause::ProviderWindowClosed)
    } else if mail.earlier_was_sent && !mail.may_have_been_accepted() {
        Some(StopCause::FirstWasSent)
    } else if mail.called_off_at.is_some() {
        Some(StopCause::CanceledByProducer)
    } else if around.suppression_of(mail, now).is_some() {
        Some(StopCause::RecipientSuppressed)
    } else if mail.not_after.is_some_and(|end| end <= now.get()) {
        Some(StopCause::WindowMissed)
    } else if mail.lone_deaths >= program.isolated_crashes_max {
        Some(StopCause::ClaimsExhausted)
    } else if needs_a_request && !program.can_write(mail) {
        Some(StopCause::OutboxIdUnclaimed)
    } else {
        None
    }
}

/// Why a mail that is due must wait, and until when.
pub(super) fn kept_back<'a>(
    mail: &Mail,
    around: &'a Surroundings<'_>,
    now: Millis,
) -> Option<(Reason<'a>, Option<Millis>)> {
    let program = &around.program;
    let keeps_its_request = keeps_its_request(mail, program);
    let is_held = match program.mode_of(&mail.family) {
        Some(mode) => mode != Mode::Live,
        // The family is unknown, and so are its quiet hours and pace. A mail that may have been accepted is repeated
        // all the same: the provider's key will expire, and a repetition makes no second mail.
        None => keeps_its_request && !mail.may_have_been_accepted(),
    };
    if let Some(pause) = around.pause_of(&mail.family, now) {
        Some((Reason::Paused(pause), Some(Millis::new(pause.until))))
    } else if is_held {
        Some((Reason::OnHold, None))
    } else if keeps_its_request && !program.has_account_of(mail) {
        Some((Reason::OtherAccount, None))
    } else {
        None
    }
}

/// Whether the mail goes out with its frozen request. It gets a new one if that was frozen for another account or for a
/// former provider of its family, but never after an ambiguous attempt.
fn keeps_its_request(mail: &Mail, program: &Program<'_>) -> bool {
    let fits = || program.has_account_of(mail) && program.sends_through(mail);
    mail.request_sha256.is_some() && (mail.may_have_been_accepted() || fits())
}

impl Mail {
    /// Whether any attempt may have been accepted: then nothing may say that the mail did not go out.
    pub fn may_have_been_accepted(&self) -> bool {
        self.doubts > 0
    }

    /// Whether it is frozen in a batch request, so that it goes out with the other mails or not at all.
    pub fn is_in_a_batch(&self) -> bool {
        self.request_id.as_ref().is_some_and(|id| *id != self.idempotency_key)
    }

    /// Not to be sent before (Unix ms).
    pub(super) fn due_at(&self) -> Option<i64> {
        self.next_attempt_at.max(self.not_before)
    }

    /// Whether the pace has to admit it before it gets a message.
    fn needs_admission(&self) -> bool {
        self.bulk && !self.may_have_been_accepted() && matches!(self.status, Status::Pending | Status::Retry)
    }
}

impl Program<'_> {
    fn mode_of(&self, family: &str) -> Option<Mode> {
        let kind = self.kinds.iter().find(|kind| kind.family.name == family);
        kind.map(|kind| kind.family.mode)
    }

    fn can_write(&self, mail: &Mail) -> bool {
        self.kinds.iter().any(|kind| {
            kind.family.name == mail.family && kind.family.template == mail.template.as_deref() && kind.can_be_written()
        })
    }

    fn has_account_of(&self, mail: &Mail) -> bool {
        let is_open = self.providers.open().any(|open| mail.provider.as_deref() == Some(open));
        is_open && mail.provider_scope.as_deref() == Some(self.provider_scope)
    }

    /// Whether the mail's family still uses the provider of its request. For an unknown family that is assumed.
    fn sends_through(&self, mail: &Mail) -> bool {
        let is_known = self.mode_of(&mail.family).is_some();
        !is_known || mail.provider.as_deref() == Some(self.providers.of_family(&mail.family))
    }

    /// Until when a mail that may have been accepted can be repeated without becoming a second one.
    pub fn repeated_until(&self, mail: &Mail) -> Option<Millis> {
        let is_repeated = mail.may_have_been_accepted() && mail.status.standing() == Standing::Open;
        let anchor = mail.window_anchor_at.filter(|_| is_repeated)?;
        let window = self.providers.window(mail.provider.as_deref()?);
        Some(Millis::new(anchor).plus(window.usable()))
    }
}

impl Surroundings<'_> {
    /// The pauses for this family that have run out. The first mail that goes out now is their probe.
    pub fn pauses_to_probe(&self, family: &str, now: Millis) -> impl Iterator<Item = &Pause> {
        let is_over = move |pause: &&Pause| pause.until <= now.get();
        self.pauses
            .iter()
            .filter(is_over)
            .filter(move |pause| pause.scope == "*" || pause.scope == family)
    }

    /// The pause that keeps this family back for the longest.
    fn pause_of(&self, family: &str, now: Millis) -> Option<&Pause> {
        let in_force = self
            .pauses
            .iter()
            .filter(|pause| pause.until > now.get() && (pause.scope == "*" || pause.scope == family));
        in_force.max_by_key(|pause| (pause.until, pause.scope == "*"))
    }

    /// The suppression that keeps this mail from its recipient, the widest first.
    pub fn suppression_of(&self, mail: &Mail, now: Millis) -> Option<&Suppression> {
        let in_force = self.suppressions.iter().filter(|suppression| {
            suppression.recipient_hash == mail.recipient_hash
                && (suppression.family == "*" || suppression.family == mail.family)
                && Suppression::is_in_force(suppression.lifted_at, suppression.until, now)
        });
        in_force.max_by_key(|suppression| suppression.family == "*")
    }
}

/// A time that has not come yet.
pub(super) fn later(at: Option<i64>, now: Millis) -> Option<Millis> {
    at.map(Millis::new).filter(|at| *at > now)
}

#[cfg(test)]
pub(super) mod tests;
