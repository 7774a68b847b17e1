//! The consumer's last round trip: what the calls came to, and the pause that follows from it.

use super::change::{self, Change};
use super::standing::MailState;
use crate::db::query::json;
use crate::db::row::{row, rows_at};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Transaction};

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
        begun: u8,
    }
    row!(Begun { begun });
    let (mut statements, standing_at) = change::statements(token, now, changes);
    let begun_at = statements.len().saturating_add(1);
    if let Some(pause) = pause {
        statements.extend([
            query!(
                "deliver/pause",
                scopes = json(&pause.scopes),
                reason = pause.reason,
                now = now,
                base_ms = pause.base_ms,
                cap_ms = pause.cap_ms,
                token = token
            ),
            query!("deliver/pause_begun", scopes = json(&pause.scopes), now = now),
        ]);
    }
    let tried = changes.iter().filter(|change| !change.went_elsewhere);
    let ids: Vec<&str> = tried.map(|change| change.id.as_str()).collect();
    statements.extend(change::pauses_after(&ids, token, now));
    let results = database.run(Transaction::repeatable_write(statements)).await?;
    let pause = match pause {
        None => None,
        Some(NewPause { reason, .. }) => {
            let begun = rows_at::<Begun>(&results, begun_at)?;
            Some(if begun.iter().any(|row| row.begun == 1) {
                PauseNow::New { reason }
            } else {
                PauseNow::Known { reason }
            })
        }
    };
    Ok(Settled {
        standings: change::read(&results, standing_at)?,
        pause,
    })
}
