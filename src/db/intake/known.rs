//! Which intents of a request are recorded already: asked where the request as a whole was refused.

use super::record::NewIntent;
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::ports::database::{Database, DatabaseError, Mode, Repeat, Statement};

/// "Which of these have a known key with another meaning?" Asked only after
/// [`MeaningConflict`](super::record::Recorded::MeaningConflict).
///
/// # Errors
/// [`DatabaseError`].
pub async fn conflicting_positions(
    database: &impl Database,
    intents: &[NewIntent],
) -> Result<Vec<usize>, DatabaseError> {
    positions(database, query!("intake/other_meanings", intents = json(&intents))).await
}

/// "Which of these are recorded already?" Asked only where a template cannot write some of them.
///
/// # Errors
/// [`DatabaseError`].
pub async fn known_positions(database: &impl Database, intents: &[NewIntent]) -> Result<Vec<usize>, DatabaseError> {
    positions(database, query!("intake/known", intents = json(&intents))).await
}

async fn positions(database: &impl Database, question: Statement) -> Result<Vec<usize>, DatabaseError> {
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Read, Repeat::Safe);
    let positions = transaction.fetch(question);
    transaction.run(database).await?.all(&positions)
}
