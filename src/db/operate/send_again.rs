//! The queries behind `sealpost send-again`, which records a copy of a finished mail as a new mail.
//!
//! The handler reads and checks the original in one transaction, and writes the copy in another. In between, somebody
//! may retry the original or erase its recipient's data. The write therefore has *guards*: statements that abort the
//! transaction if a precondition no longer holds.

use super::message::{CopyRow, Original};
use super::operator_log::{Attribution, log_entry};
use crate::db::intake::former::lookup_json;
use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::transaction::TransactionBuilder;
use crate::mail::recipient_results::RecipientResults;
use crate::mail::status::Status;
use crate::ports::database::{Database, DatabaseError, Guard};

/// Aborts if the original's content was erased since it was read. Content and attachments are erased together, so the
/// copy also cannot refer to a file in R2 that is about to be deleted.
pub const CONTENT_EXISTS: Guard = Guard("letter_there");
/// Aborts if the recipient is on the suppression list.
pub const NOT_SUPPRESSED: Guard = Guard("not_suppressed");
/// Aborts if the original's state has changed since it was read.
pub const ORIGINAL_UNCHANGED: Guard = Guard("as_it_was_read");
/// Aborts if the original is a dead letter (a mail that was given up) and this recipient already has a copy.
pub const ONE_COPY_EACH: Guard = Guard("one_copy_each");

/// Aborts the copy of one of many bounced mails if that is no longer owed.
pub const FIRST_COPY: Guard = Guard("first_copy");

/// In place of a recipient's hash: the copy stands for none of them.
pub const NOBODY: &str = "";

impl Original {
    /// Whether a copy for this recipient, or for all, can take the mail's place.
    pub fn is_replaced_by_copy_for(&self, recipient: Option<&str>) -> bool {
        recipient.is_none_or(|hash| hash == self.recipient_hash)
    }
}

/// Why a copy is made.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Occasion {
    /// An operator has chosen this mail.
    SameAddress,
    /// An operator has chosen this mail, and a new recipient.
    OtherAddress,
    /// It is one of many that have bounced.
    Bounce,
}

/// A mail with its content, its existing copies, and the result for each of its recipients.
pub type Source = (Original, Vec<CopyRow>, RecipientResults);

/// Reads a mail that is to be sent again; `None` if there is no such mail.
pub async fn original(database: &impl Database, id: &str) -> Result<Option<Source>, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let original = transaction.fetch(query!("operate/original", id));
    let copies = transaction.fetch(query!("operate/copies", id));
    let outcomes = transaction.fetch(query!("operate/reach", id));
    let results = transaction.run(database).await?;
    let copies = results.all(&copies)?;
    let found = results.first(&original)?.zip(results.first(&outcomes)?);
    Ok(found.map(|(original, outcomes)| (original, copies, outcomes)))
}

/// Records `new` as a copy of the mail `id`, with the same attachments, and writes that to the operator log.
///
/// `original` is that mail as it was read. `stands_for` is the hash of its recipient whom the copy is for, '' if it is
/// for nobody, or `None` if for all. A dead letter is canceled by a copy for its first recipient, which takes its place.
///
/// # Errors
/// [`DatabaseError`], also where one of the guards above refuses.
pub async fn record_copy(
    database: &impl Database,
    original: &Original,
    new: &NewIntent,
    stands_for: Option<&str>,
    occasion: Occasion,
    by: &Attribution<'_>,
) -> Result<Vec<RecordedIntent>, DatabaseError> {
    let (id, status) = (original.stored.id.as_str(), original.status);
    let options = Options {
        // These counters are metrics about apps' requests, such as the number of duplicates. A copy is no such request.
        skips_counters: true,
        ..Options::default()
    };
    let recording = Recording::new(core::slice::from_ref(new), by.now, options);
    let mut transaction = TransactionBuilder::write();
    transaction.guard(
        ORIGINAL_UNCHANGED,
        query!("operate/refuse_changed_mail", id, status = status.as_str()),
    );
    transaction.guard(CONTENT_EXISTS, query!("provider_events/refuse_without_content", id));
    transaction.guard(
        NOT_SUPPRESSED,
        query!(
            "operate/not_suppressed",
            intents = lookup_json(core::slice::from_ref(new)),
            now = by.now
        ),
    );
    if occasion == Occasion::Bounce {
        transaction.guard(
            FIRST_COPY,
            query!("operate/refuse_second_copy", id, recipient_hash = stands_for),
        );
    }
    recording.insert(&mut transaction);
    let new_id = &new.id;
    // Store the copy's `recorded` event, whose sequence number shows whether the copy was made before or after other
    // mails' events. Then point the copy to the original.
    transaction.add(query!("operate/store_first_event", new_id));
    transaction.add(query!("operate/link_copy", id, new_id, stands_for));
    if status == Status::DeadLetter && original.is_replaced_by_copy_for(stands_for) {
        transaction.add(query!("operate/replace_dead", id, now = by.now));
    }
    // Link the copy to the original's one-time codes, so that a later corrected version of the mail repeats the same
    // codes.
    transaction.add(query!("operate/link_copy_to_secrets", id, new_id));
    // This guard reads the copy's recipients from its rows, so it cannot run before the insert like the others.
    if stands_for != Some(NOBODY) {
        transaction.guard(ONE_COPY_EACH, query!("operate/one_copy_each", id, new_id));
    }
    if occasion != Occasion::OtherAddress {
        transaction.guard(ORIGINAL_UNCHANGED, query!("operate/refuse_copy_to_erased", id, new_id));
    }
    transaction.add(query!("provider_events/copy_attachments", id, new_id));
    let result = match occasion {
        Occasion::OtherAddress => "other_address",
        Occasion::SameAddress | Occasion::Bounce => "same_address",
    };
    transaction.add(log_entry(by, "mail_sent_again", id, result));
    Ok(recording.commit(transaction, database).await?.0)
}
