//! The consumer's last round trip: it writes the outcomes of the calls, and the pause that follows from them.

use super::change::{self, Change};
use super::providers::{ProviderStates, Written};
use super::standing::MailState;
use crate::db::operate::pauses::passing;
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::db::waits::doubling_waits;
use crate::db::watch::alarms::{PauseAlarm, Raised};
use crate::mail::attempt::Outcome;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Mode, Repeat};
use crate::provider::code::ends_by_itself;

/// The wait after a probe that met a transient error, in ms. Each further one in a row adds as much: after a minute of
/// errors the wait is a quarter of a minute, after an hour two minutes. Each round costs a claim or two for every
/// waiting mail.
const PROBE_STEP_MS: i64 = 2_000;
/// The longest such wait, in ms.
const PROBE_WAIT_MS_MAX: i64 = 300_000;

/// A reason not to send anything for a while.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewPause {
    /// Families, or `*` for everything.
    pub scopes: Vec<String>,
    /// A code of ours.
    pub reason: &'static str,
    /// The first length of the pause, in ms. It doubles with each strike up to `cap_ms`. If the provider named a time,
    /// both are that time.
    pub base_ms: i64,
    /// No pause is longer, in ms.
    pub cap_ms: i64,
}

/// What a settle found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Settled {
    /// The mails' states after the settle.
    pub standings: Vec<MailState>,
    /// What became of the pause that was asked for.
    pub pause: Option<PauseNow>,
    /// The alarm that this settle has raised, where its pause needs a person.
    pub alarms: Vec<Raised>,
    /// The providers whose own pause has begun or ended.
    pub changed_providers: Vec<&'static str>,
}

/// Whether the pause that a settle asked for is new. Only a new one is worth an alarm: the operator need not be told
/// again with every probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PauseNow {
    /// This settle began it.
    New {
        /// Why.
        reason: &'static str,
    },
    /// It was there already, and was renewed at most.
    Known {
        /// Why it was asked for.
        reason: &'static str,
    },
}

/// Writes the outcomes of the calls, and sets or renews a pause.
///
/// Repeatable, as the changes are. A pause that another Worker wrote at the same moment is not a second strike.
///
/// # Errors
/// [`DatabaseError`]; the caller halves the list and tries again, or leaves the mails to their lease.
pub async fn settle(
    database: &impl Database,
    token: &str,
    now: Millis,
    changes: &[Change],
    pause: Option<&NewPause>,
    providers: &ProviderStates,
    probed_pauses: &[String],
) -> Result<Settled, DatabaseError> {
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Write, Repeat::Safe);
    let states = change::add(&mut transaction, token, now, changes, probed_pauses);
    let providers = Written::add(&mut transaction, providers, now);
    let pause = pause.map(|pause| {
        transaction.add(query!(
            "consume/pause",
            scopes = json(&pause.scopes),
            reason = pause.reason,
            now = now,
            waits = doubling_waits(pause.base_ms, pause.cap_ms),
            passing = passing(),
            token = token
        ));
        let begun = transaction.fetch::<bool>(query!("consume/pause_begun", scopes = json(&pause.scopes), now = now));
        (pause.reason, begun)
    });
    let needs_a_person = pause.as_ref().is_some_and(|(reason, _)| !ends_by_itself(reason));
    let alarm = needs_a_person.then(|| PauseAlarm::raise(&mut transaction, now));
    let undecided: Vec<&Change> = changes
        .iter()
        .filter(|change| matches!(change.outcome, Some(Outcome::Ambiguous | Outcome::Throttled)))
        .filter(|change| !change.went_elsewhere && change.error.is_some_and(ends_by_itself))
        .collect();
    if !undecided.is_empty() {
        transaction.add(query!(
            "consume/repeat_probe",
            changes = json(&undecided),
            passing = passing(),
            step_ms = PROBE_STEP_MS,
            cap_ms = PROBE_WAIT_MS_MAX,
            now = now,
            token = token
        ));
    }
    // All answers are evaluated, so a probe that this claim still holds has proved nothing.
    let concerns_pauses = pause.is_some() || change::concern_pauses(changes, probed_pauses);
    let woken = concerns_pauses.then(|| change::update_pauses(&mut transaction, &[], token, now));
    let results = transaction.run(database).await?;
    let pause = match pause {
        None => None,
        Some((reason, begun)) if results.first(&begun)? == Some(true) => Some(PauseNow::New { reason }),
        Some((reason, _)) => Some(PauseNow::Known { reason }),
    };
    // A mail that met the fault of a pause that was lifted meanwhile is woken at once, after its state was read.
    let woken = woken.map_or(Ok(Vec::new()), |woken| results.all(&woken))?;
    let mut standings = change::read(&results, states.as_ref())?;
    for mail in standings.iter_mut().filter(|mail| woken.contains(&mail.id)) {
        mail.due_at = now.get();
    }
    Ok(Settled {
        standings,
        pause,
        changed_providers: providers.changed(&results)?,
        alarms: alarm.map_or(Ok(Vec::new()), |alarm| alarm.read(&results))?,
    })
}
