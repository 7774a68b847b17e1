//! Reads the states of many mails at once. An app may also ask by the id of a row that it wrote into the letterbox, the
//! table from which Sealpost picks up requests.

use crate::db::furthest_results::FurthestResult;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::read_all;
use crate::mail::status::Status;
use crate::ports::database::{Database, DatabaseError};

/// The state of one requested mail.
#[derive_with(row)]
pub struct KnownStatus {
    /// The requested id, of a mail or of a letterbox row.
    pub asked: String,
    /// The mail's id. `None` for a letterbox row that has not become a mail.
    pub id: Option<String>,
    /// Its family.
    pub family: Option<String>,
    /// Its state.
    pub status: Option<Status>,
    /// Why the mail is in that state, or why the letterbox row was refused.
    pub cause: Option<String>,
    /// The delivery result that the provider reported.
    pub delivery: Option<String>,
    /// The result for each of several recipients.
    pub recipients: Vec<FurthestResult>,
    /// For a letterbox row: whether its mail has the row's own one-time code (`stored`) or an earlier one (`reused`).
    pub secret: Option<String>,
    /// When it last changed (Unix ms).
    pub updated_at: i64,
}

/// Reads the states in the order of `ids`, omitting ids that do not exist. If the calling app may see only its own
/// mails, `isolated_caller` lists the names under which those are recorded.
pub async fn states(
    database: &impl Database,
    ids: &[&str],
    isolated_caller: Option<&[String]>,
) -> Result<Vec<KnownStatus>, DatabaseError> {
    let statement = query!(
        "intake/statuses",
        ids = json(&ids),
        isolated_caller = json(&isolated_caller)
    );
    read_all(database, statement).await
}
