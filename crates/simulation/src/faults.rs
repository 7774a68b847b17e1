//! The faults that the simulation can inject, their names in the coverage report, and the random selection of faults
//! for one run. Keep the order of the lists and variants: it decides which faults a seed or a saved run selects.

use sealpost_provider_model::fault::FaultKind;

use super::choices::{Choices, RandomStream};

/// A way in which one database request fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DatabaseFault {
    /// The request never reaches the server.
    Refused,
    /// The server commits and the response is lost.
    ResponseLost,
    /// Nothing happens until the client gives up.
    Stalled,
    /// The server commits, and nothing comes back until the client gives up.
    StalledAfterCommit,
    /// The client gives up, and the server does its work later.
    Late,
    /// The write lock is taken; nothing ran.
    Busy,
    /// The server rolls the transaction back.
    Aborted,
    /// The server responds with 401, as for a wrong token.
    Unauthorized,
}

pub const DATABASE: [DatabaseFault; 8] = [
    DatabaseFault::Refused,
    DatabaseFault::ResponseLost,
    DatabaseFault::Stalled,
    DatabaseFault::StalledAfterCommit,
    DatabaseFault::Late,
    DatabaseFault::Busy,
    DatabaseFault::Aborted,
    DatabaseFault::Unauthorized,
];

impl DatabaseFault {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Refused => "database: refused",
            Self::ResponseLost => "database: answer lost after commit",
            Self::Stalled => "database: stalled",
            Self::StalledAfterCommit => "database: stalled after commit",
            Self::Late => "database: ran after the client gave up",
            Self::Busy => "database: busy",
            Self::Aborted => "database: transaction aborted",
            Self::Unauthorized => "database: unauthorized",
        }
    }
}

/// The ways in which one provider call fails, with their names in the report.
pub const PROVIDER: [(FaultKind, &str); 25] = [
    (FaultKind::ServiceUnavailable, "provider: 503"),
    (FaultKind::AcceptThenDrop, "provider: accepted, connection cut"),
    (FaultKind::AcceptThenStall, "provider: accepted, never answered"),
    (FaultKind::StallBodyAccepted, "provider: accepted, body stalled"),
    (FaultKind::TruncatedJson, "provider: accepted, JSON cut"),
    // "Key runs on" means that the idempotency key stays locked, as if the call were still running.
    (FaultKind::HoldAccepted, "provider: accepted, key runs on"),
    (FaultKind::Slow, "provider: slower than the time limit"),
    (FaultKind::OkWithoutId, "provider: 200 without id"),
    (FaultKind::OkNullId, "provider: 200 with null id"),
    (FaultKind::OkHtml, "provider: 200 with HTML"),
    (FaultKind::NoContent, "provider: 204"),
    (FaultKind::InternalError, "provider: 500"),
    (FaultKind::BadGatewayHtml, "provider: 502 with HTML"),
    (FaultKind::ConflictHtml, "provider: 409 with HTML"),
    (FaultKind::Stall, "provider: never answered"),
    (FaultKind::StallAfterHeaders, "provider: stalled after headers"),
    (FaultKind::RefuseConnection, "provider: connection refused"),
    (FaultKind::RateLimit, "provider: 429 rate"),
    (FaultKind::DailyQuota, "provider: 429 day"),
    (FaultKind::MonthlyQuota, "provider: 429 month"),
    (FaultKind::InProgress, "provider: 409 in progress"),
    (FaultKind::Conflict, "provider: 409 other payload"),
    (FaultKind::UnverifiedDomain, "provider: 403 domain"),
    (FaultKind::InvalidKey, "provider: 401 key"),
    (FaultKind::Refuse, "provider: 422"),
];

/// The name of a fault of the provider.
pub fn provider_name(kind: FaultKind) -> &'static str {
    let known = PROVIDER.iter().find(|(known, _)| *known == kind);
    known.expect("a known fault").1
}

/// A fault of the queue.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum QueueFault {
    Refused,
    ErrorAfterStoring,
    Duplicated,
    Lost,
    Reordered,
    InvalidMessage,
}

pub const QUEUE: [QueueFault; 6] = [
    QueueFault::Refused,
    QueueFault::ErrorAfterStoring,
    QueueFault::Duplicated,
    QueueFault::Lost,
    QueueFault::Reordered,
    QueueFault::InvalidMessage,
];

impl QueueFault {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Refused => "queue: refused",
            Self::ErrorAfterStoring => "queue: stored, and answered with an error",
            Self::Duplicated => "queue: delivered twice",
            Self::Lost => "queue: message vanished",
            Self::Reordered => "queue: batch in another order",
            Self::InvalidMessage => "queue: input that nobody understands",
        }
    }
}

// The remaining faults are only counted, so they need nothing but a name.
pub const INVOCATION_CRASH: &str = "death: at an await";
pub const INSTANCE_CRASH: &str = "death: of an instance with all it does";
pub const SKIPPED_TICK: &str = "schedule: tick skipped";
pub const OVERLAPPING_TICKS: &str = "schedule: ticks overlap";
pub const CLOCK_SKEW: &str = "clocks: instances differ";
pub const MIXED_VERSIONS: &str = "versions: two at once";
pub const CALLER_TIMEOUT: &str = "caller: gave up waiting";
/// An app reuses a key with other data.
pub const CONFLICTING_REQUEST: &str = "caller: other meaning";
pub const DATABASE_OUTAGE: &str = "outage: database";
pub const PROVIDER_OUTAGE: &str = "outage: provider";
pub const QUEUE_OUTAGE: &str = "outage: queue";
pub const WORKER_SUSPENSION: &str = "worker: not run for a while";
/// A mail crashes every invocation that sends it.
pub const POISON_MAIL: &str = "death: of everybody who touches one row";

const OTHER_FAULTS: [&str; 13] = [
    INVOCATION_CRASH,
    INSTANCE_CRASH,
    SKIPPED_TICK,
    OVERLAPPING_TICKS,
    CLOCK_SKEW,
    MIXED_VERSIONS,
    CALLER_TIMEOUT,
    CONFLICTING_REQUEST,
    DATABASE_OUTAGE,
    PROVIDER_OUTAGE,
    QUEUE_OUTAGE,
    WORKER_SUSPENSION,
    POISON_MAIL,
];

/// A fault in the delivery of a provider event.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum EventFault {
    Duplicated,
    Lost,
    HoursLate,
    DaysLate,
    Immediate,
    Untagged,
    OtherEnvironment,
    UnknownMail,
    Malformed,
}

pub const PROVIDER_EVENTS: [EventFault; 9] = [
    EventFault::Duplicated,
    EventFault::Lost,
    EventFault::HoursLate,
    EventFault::DaysLate,
    EventFault::Immediate,
    EventFault::Untagged,
    EventFault::OtherEnvironment,
    EventFault::UnknownMail,
    EventFault::Malformed,
];

impl EventFault {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Duplicated => "webhook: delivered twice",
            Self::Lost => "webhook: lost",
            Self::HoursLate => "webhook: late by hours",
            Self::DaysLate => "webhook: late by days",
            Self::Immediate => "webhook: at once",
            Self::Untagged => "webhook: without our tag",
            Self::OtherEnvironment => "webhook: of another environment",
            Self::UnknownMail => "webhook: about a mail that nobody knows",
            Self::Malformed => "webhook: input that nobody understands",
        }
    }
}

/// A fault of the store for large attachments.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum FileStoreFault {
    Refused,
    ResponseLost,
}

pub const FILE_STORE: [FileStoreFault; 2] = [FileStoreFault::Refused, FileStoreFault::ResponseLost];

impl FileStoreFault {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Refused => "file store: refused",
            Self::ResponseLost => "file store: done, and the answer lost",
        }
    }
}

/// A fault of an app's webhook endpoint.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum EndpointFault {
    Refused,
    Stalled,
    ResponseLost,
    Outage,
    EventAlwaysRefused,
}

pub const APP_ENDPOINT: [EndpointFault; 5] = [
    EndpointFault::Refused,
    EndpointFault::Stalled,
    EndpointFault::ResponseLost,
    EndpointFault::Outage,
    EndpointFault::EventAlwaysRefused,
];

impl EndpointFault {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Refused => "app: refused",
            Self::Stalled => "app: never answered",
            Self::ResponseLost => "app: accepted, and the answer lost",
            Self::Outage => "app: down",
            Self::EventAlwaysRefused => "app: one event refused for good",
        }
    }
}

/// Every fault's name.
pub static ALL: std::sync::LazyLock<Vec<&'static str>> = std::sync::LazyLock::new(|| {
    let mut all: Vec<&'static str> = DATABASE.iter().map(|fault| fault.name()).collect();
    all.extend(PROVIDER.iter().map(|(_, name)| *name));
    all.extend(super::ports::smtp::FAULTS.iter().map(|fault| fault.name));
    all.extend(super::ports::ses::FAULTS.iter().map(|fault| fault.name));
    all.extend(QUEUE.map(QueueFault::name));
    all.extend(OTHER_FAULTS);
    all.extend(super::deploys::CHANGES.map(|(name, _)| name));
    all.extend(PROVIDER_EVENTS.map(EventFault::name));
    all.extend(FILE_STORE.map(FileStoreFault::name));
    all.extend(APP_ENDPOINT.map(EndpointFault::name));
    all
});

/// The faults enabled in one run, with their probabilities in 1,000. A few kinds at a time find more bugs than all at
/// once.
#[derive(Clone, Debug, Default)]
pub struct EnabledFaults {
    pub database: Vec<DatabaseFault>,
    pub database_permille: u32,
    pub provider: Vec<(FaultKind, &'static str)>,
    pub provider_permille: u32,
    /// Whether the provider's `Retry-After` is always one or two seconds.
    pub short_limits: bool,
    /// Indexed by [`QueueFault`].
    pub queue_permille: [u32; QUEUE.len()],
    /// The probability that an invocation crashes.
    pub crash_permille: u32,
    /// How many times a whole instance crashes.
    pub instance_crashes: u32,
    /// The probability that a cron tick is skipped.
    pub skip_permille: u32,
    /// The probability that two cron ticks run at once.
    pub overlap_permille: u32,
    /// The probability that the Worker is suspended for a while before or after a database request.
    pub freeze_permille: u32,
    /// During one of these three outages, every request to that service fails.
    pub database_outage: Option<Outage>,
    pub provider_outage: Option<(Outage, (FaultKind, &'static str))>,
    pub queue_outage: Option<Outage>,
}

/// A period in which a service is down, in ms since the run's start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    pub from: i64,
    pub until: i64,
}

impl Outage {
    fn draw(choices: &Choices) -> Self {
        // Half of the outages begin with the run, when most mails make their first attempts.
        let from = choices.one(RandomStream::RunPlan, &[0, 600_000]);
        let from = i64::from(choices.below(RandomStream::RunPlan, from));
        let lasts = choices.one(RandomStream::RunPlan, &[60_000, 300_000, 1_800_000]);
        Self {
            from,
            until: from + lasts,
        }
    }

    pub fn covers(&self, since_start: i64) -> bool {
        (self.from..self.until).contains(&since_start)
    }
}

impl EnabledFaults {
    /// Selects a run's faults. Each `chance` is the number of runs in 1,000 that enable a kind of fault.
    pub fn draw(choices: &Choices) -> Self {
        let plan = RandomStream::RunPlan;
        let mut faults = Self::default();
        if choices.chance(plan, 700) {
            faults.database_permille = choices.one(plan, &[30, 80, 200]);
            faults.database = DATABASE.into_iter().filter(|_| choices.chance(plan, 400)).collect();
        }
        if choices.chance(plan, 800) {
            faults.provider_permille = choices.one(plan, &[100, 300, 600]);
            faults.provider = PROVIDER.into_iter().filter(|_| choices.chance(plan, 250)).collect();
        }
        for permille in &mut faults.queue_permille {
            if choices.chance(plan, 350) {
                *permille = choices.one(plan, &[50, 150, 300]);
            }
        }
        if choices.chance(plan, 600) {
            faults.crash_permille = choices.one(plan, &[50, 150, 300]);
        }
        if choices.chance(plan, 300) {
            faults.instance_crashes = 1 + choices.below(plan, 4);
        }
        if choices.chance(plan, 300) {
            faults.skip_permille = choices.one(plan, &[200, 500]);
        }
        if choices.chance(plan, 300) {
            faults.overlap_permille = choices.one(plan, &[200, 500]);
        }
        if choices.chance(plan, 80) {
            faults.database_outage = Some(Outage::draw(choices));
        }
        if choices.chance(plan, 250) {
            faults.provider_outage = Some((Outage::draw(choices), choices.one(plan, &PROVIDER)));
        }
        if choices.chance(plan, 80) {
            faults.queue_outage = Some(Outage::draw(choices));
        }
        if choices.chance(plan, 300) {
            faults.freeze_permille = choices.one(plan, &[50, 150]);
        }
        faults
    }
}
