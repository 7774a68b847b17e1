//! Finds the known intents of a request that was refused as a whole.

use super::record::NewIntent;
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::ports::database::{Database, DatabaseError, Mode, Repeat, Statement};

/// The positions of the intents whose key is known with another meaning. It is called only after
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

/// The positions of the intents that are recorded already. It is called only if some have invalid template data.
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
