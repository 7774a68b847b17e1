//! The consumer's last round trip: what the calls came to, and the pause that follows from it.

use super::change::{self, Change};
use super::standing::MailState;
use crate::db::operate::pauses::passing;
use crate::db::query::json;
use crate::db::row::{row, rows_at};
use crate::db::watch::alarms::{self, Raised};
use crate::mail::attempt::Outcome;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Transaction};
use crate::provider::code::passes;

/// The wait after a probe that met a passing error, in ms. Each further one in a row adds as much: after a minute of errors
/// the wait is a quarter of a minute, after an hour two minutes. Each round costs a claim or two for every waiting mail.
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
    /// How long the provider asked for, in ms; doubled with each strike where the provider named no time.
    pub base_ms: i64,
    /// No pause is longer, in ms.
    pub cap_ms: i64,
}

/// What a settle found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Settled {
    /// Where each mail stands now.
    pub standings: Vec<MailState>,
    /// What became of the pause that was asked for.
    pub pause: Option<PauseNow>,
    /// The alarm that this settle has raised, where its pause needs a person.
    pub alarms: Vec<Raised>,
}

/// A pause after a settle that asked for one. Only a new one is worth an alarm: who knows of a fault does not need
/// to hear of it with every mail that tries whether it is over.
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

/// "This is how the calls ended."
///
/// Repeatable, as changes are; a pause that others wrote in the same moment is not a second strike.
///
/// # Errors
/// [`DatabaseError`]; the caller halves the list and tries again, or leaves the mails to their lease.
pub async fn settle(
    database: &impl Database,
    token: &str,
    now: Millis,
    changes: &[Change],
    pause: Option<&NewPause>,
) -> Result<Settled, DatabaseError> {
    struct Begun {
        begun: bool,
    }
    row!(Begun { begun });
    struct Woken {
        id: String,
    }
    row!(Woken { id });
    let (mut statements, standing_at) = change::statements(token, now, changes);
    let begun_at = statements.len().saturating_add(1);
    if let Some(pause) = pause {
        statements.extend([
            query!(
                "consume/pause",
                scopes = json(&pause.scopes),
                reason = pause.reason,
                now = now,
                base_ms = pause.base_ms,
                cap_ms = pause.cap_ms,
                passing = passing(),
                token = token
            ),
            query!("consume/pause_begun", scopes = json(&pause.scopes), now = now),
        ]);
    }
    let alarm_at = pause.filter(|pause| !passes(pause.reason)).map(|_| statements.len());
    if alarm_at.is_some() {
        statements.extend(alarms::of_pause(now));
    }
    let undecided: Vec<&Change> = changes
        .iter()
        .filter(|change| matches!(change.outcome, Some(Outcome::Ambiguous | Outcome::Throttled)))
        .filter(|change| !change.went_elsewhere && change.error.is_some_and(passes))
        .collect();
    if !undecided.is_empty() {
        statements.push(query!(
            "consume/repeat_probe",
            changes = json(&undecided),
            passing = passing(),
            step_ms = PROBE_STEP_MS,
            cap_ms = PROBE_WAIT_MS_MAX,
            now = now,
            token = token
        ));
    }
    // Every answer has had its say: a probe that is still this claim's has proved nothing.
    statements.extend(change::pauses_after(&[], token, now));
    let woken_at = statements.len().saturating_sub(1);
    let results = database.run(Transaction::repeatable_write(statements)).await?;
    let pause = match pause {
        None => None,
        Some(NewPause { reason, .. }) => {
            let begun = rows_at::<Begun>(&results, begun_at)?;
            Some(if begun.iter().any(|row| row.begun) {
                PauseNow::New { reason }
            } else {
                PauseNow::Known { reason }
            })
        }
    };
    // A mail that met the fault of a pause that was lifted meanwhile is woken at once, after its state was read.
    let woken: Vec<Woken> = rows_at(&results, woken_at)?;
    let mut standings = change::read(&results, standing_at)?;
    for mail in standings
        .iter_mut()
        .filter(|mail| woken.iter().any(|woken| woken.id == mail.id))
    {
        mail.due_at = now.get();
    }
    Ok(Settled {
        standings,
        pause,
        alarms: alarm_at.map_or(Ok(Vec::new()), |at| alarms::raised_by_pause(&results, at))?,
    })
}
