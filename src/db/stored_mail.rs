//! The columns needed to display a stored mail, shared by all queries that show one.

use crate::db::query::json;
use crate::db::row::{derive_with, json_lists, parts, row};
use crate::db::transaction::read_first;
use crate::mail::recipient_results::{Reach, RecipientEvent};
use crate::ports::database::{Database, DatabaseError};
use crate::provider;

parts!(Reach, StoredMail);
row!(Reach {
    status,
    delivery,
    hashes,
    left_out,
    limited,
    has_only_refusals,
    provider_events
});

json_lists!(String, RecipientEvent);

/// A mail with its content. It has no `Debug`, because it is personal data.
#[derive(Clone, Default)]
#[allow(missing_docs, reason = "the fields are the columns of the fragment stored_mail")]
#[derive_with(row)]
pub struct StoredMail {
    pub id: String,
    pub family: String,
    pub template: Option<String>,
    pub template_version: Option<String>,
    pub revision: u32,
    /// The positions of the recipients who were left out when it was sent.
    pub left_out: Vec<usize>,
    /// The content as JSON, unless it has been deleted. Lists read it without HTML and text.
    pub content: Option<String>,
}

/// Reads a mail that has one of these texts as its id, or as its id at a provider.
pub async fn named_by(database: &impl Database, texts: &[String]) -> Result<Option<StoredMail>, DatabaseError> {
    let providers = provider::ALL.map(|provider| provider.name());
    let statement = query!("operate/named_mail", texts = json(&texts), providers = json(&providers));
    read_first(database, statement).await
}
