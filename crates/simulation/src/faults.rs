//! The faults that the simulation can inject, their names in the coverage report, and the random selection of faults
//! for one run. Other modules refer to the names by their index, so keep the order of each list.

use sealpost_provider_model::fault::FaultKind;

use super::choices::{Choices, Subject};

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

/// Faults of the queue.
pub const QUEUE: [&str; 6] = [
    "queue: refused",
    "queue: stored, and answered with an error",
    "queue: delivered twice",
    "queue: message vanished",
    "queue: batch in another order",
    "queue: input that nobody understands",
];

/// Crashes ("death"), outages, and faults of cron, clocks and callers. "Other meaning" is a key reused with other data.
pub const OTHER_FAULTS: [&str; 13] = [
    "death: at an await",
    "death: of an instance with all it does",
    "schedule: tick skipped",
    "schedule: ticks overlap",
    "clocks: instances differ",
    "versions: two at once",
    "caller: gave up waiting",
    "caller: other meaning",
    "outage: database",
    "outage: provider",
    "outage: queue",
    "worker: not run for a while",
    // A poison mail, which crashes every invocation that sends it.
    "death: of everybody who touches one row",
];

/// Faults in the delivery of provider events.
pub const WEBHOOKS: [&str; 9] = [
    "webhook: delivered twice",
    "webhook: lost",
    "webhook: late by hours",
    "webhook: late by days",
    "webhook: at once",
    "webhook: without our tag",
    "webhook: of another environment",
    "webhook: about a mail that nobody knows",
    "webhook: input that nobody understands",
];

/// Faults of the store for large attachments.
pub const FILE_STORE: [&str; 2] = ["file store: refused", "file store: done, and the answer lost"];

/// Faults of an app's webhook endpoint.
pub const APP_ENDPOINT: [&str; 5] = [
    "app: refused",
    "app: never answered",
    "app: accepted, and the answer lost",
    "app: down",
    "app: one event refused for good",
];

/// Every fault's name.
pub static ALL: std::sync::LazyLock<Vec<&'static str>> = std::sync::LazyLock::new(|| {
    let mut all: Vec<&'static str> = DATABASE.iter().map(|fault| fault.name()).collect();
    all.extend(PROVIDER.iter().map(|(_, name)| *name));
    all.extend(super::ports::smtp::FAULTS.iter().map(|(_, name, ..)| *name));
    all.extend(super::ports::ses::FAULTS.iter().map(|(_, name, _)| *name));
    all.extend(QUEUE);
    all.extend(OTHER_FAULTS);
    all.extend(super::deploys::CHANGES);
    all.extend(WEBHOOKS);
    all.extend(FILE_STORE);
    all.extend(APP_ENDPOINT);
    all
});

/// The faults enabled in one run, with their probabilities in 1,000. A few kinds at a time find more bugs than all at
/// once.
#[derive(Clone, Debug, Default)]
pub struct Mix {
    pub database: Vec<DatabaseFault>,
    pub database_permille: u32,
    pub provider: Vec<(FaultKind, &'static str)>,
    pub provider_permille: u32,
    /// Whether the provider's `Retry-After` is always one or two seconds.
    pub short_limits: bool,
    /// In the order of [`QUEUE`].
    pub queue_permille: [u32; 6],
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
        let from = choices.one(Subject::Setting, &[0, 600_000]);
        let from = i64::from(choices.below(Subject::Setting, from));
        let lasts = choices.one(Subject::Setting, &[60_000, 300_000, 1_800_000]);
        Self {
            from,
            until: from + lasts,
        }
    }

    pub fn covers(&self, since_start: i64) -> bool {
        (self.from..self.until).contains(&since_start)
    }
}

impl Mix {
    /// Selects a run's faults. Each `chance` is the number of runs in 1,000 that enable a kind of fault.
    pub fn draw(choices: &Choices) -> Self {
        let setting = Subject::Setting;
        let mut mix = Self::default();
        if choices.chance(setting, 700) {
            mix.database_permille = choices.one(setting, &[30, 80, 200]);
            mix.database = DATABASE.into_iter().filter(|_| choices.chance(setting, 400)).collect();
        }
        if choices.chance(setting, 800) {
            mix.provider_permille = choices.one(setting, &[100, 300, 600]);
            mix.provider = PROVIDER.into_iter().filter(|_| choices.chance(setting, 250)).collect();
        }
        for permille in &mut mix.queue_permille {
            if choices.chance(setting, 350) {
                *permille = choices.one(setting, &[50, 150, 300]);
            }
        }
        if choices.chance(setting, 600) {
            mix.crash_permille = choices.one(setting, &[50, 150, 300]);
        }
        if choices.chance(setting, 300) {
            mix.instance_crashes = 1 + choices.below(setting, 4);
        }
        if choices.chance(setting, 300) {
            mix.skip_permille = choices.one(setting, &[200, 500]);
        }
        if choices.chance(setting, 300) {
            mix.overlap_permille = choices.one(setting, &[200, 500]);
        }
        if choices.chance(setting, 80) {
            mix.database_outage = Some(Outage::draw(choices));
        }
        if choices.chance(setting, 250) {
            mix.provider_outage = Some((Outage::draw(choices), choices.one(setting, &PROVIDER)));
        }
        if choices.chance(setting, 80) {
            mix.queue_outage = Some(Outage::draw(choices));
        }
        if choices.chance(setting, 300) {
            mix.freeze_permille = choices.one(setting, &[50, 150]);
        }
        mix
    }
}
