//! Records a mail that repeats another, with the intake's own statements.

use super::message::{CopyRow, Original};
use super::operator_log::{Attribution, line};
use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::status::Status;
use crate::ports::database::{Database, DatabaseError, Guard};

/// Refuses the copy of a letter that was erased since it was read. A letter and its files go together, so it also keeps the copy
/// from naming an object that the sweep may take.
pub const CONTENT_THERE: Guard = Guard("letter_there");
/// Refuses a mail to somebody who is suppressed.
pub const NOT_SUPPRESSED: Guard = Guard("not_suppressed");
/// Refuses the copy of a mail whose state has changed since it was read.
pub const AS_IT_WAS_READ: Guard = Guard("as_it_was_read");
/// Refuses a second copy of a dead letter for the same person.
pub const ONE_COPY_EACH: Guard = Guard("one_copy_each");

/// Reads a mail with its letter, and the mails as which it was sent again; `None` if there is no such mail.
pub async fn original(database: &impl Database, id: &str) -> Result<Option<(Original, Vec<CopyRow>)>, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let original = transaction.fetch(query!("operate/original", id = id));
    let copies = transaction.fetch(query!("operate/copies", id = id));
    let results = transaction.run(database).await?;
    Ok(results.first(&original)?.zip(Some(results.all(&copies)?)))
}

/// Records the new mail with the files of the mail `id`, which was read in this state, and logs it with this result. A dead
/// letter ends in the same transaction, so that only its copy can go out.
///
/// # Errors
/// [`DatabaseError`], also where one of the guards above refuses.
pub async fn record_copy(
    database: &impl Database,
    (id, status): (&str, Status),
    new: &NewIntent,
    result: &str,
    by: &Attribution<'_>,
) -> Result<Vec<RecordedIntent>, DatabaseError> {
    let options = Options {
        skips_counters: true,
        ..Options::default()
    };
    let recording = Recording::new(core::slice::from_ref(new), by.now, options);
    let mut transaction = TransactionBuilder::write();
    transaction.guard(
        AS_IT_WAS_READ,
        query!("operate/as_it_was_read", id = id, status = status.as_str()),
    );
    transaction.guard(CONTENT_THERE, query!("provider_events/content_there", id = id));
    transaction.guard(
        NOT_SUPPRESSED,
        query!("operate/not_suppressed", intents = json(&[new]), now = by.now),
    );
    recording.insert(&mut transaction);
    transaction.add(query!("operate/store_first_event", new_id = new.id.as_str()));
    transaction.add(query!("operate/name_original", id = id, new_id = new.id.as_str()));
    if status == Status::DeadLetter {
        transaction.add(query!("operate/replace_dead", id = id, now = by.now));
    }
    // A later revision must repeat the codes that go out with the copy.
    transaction.add(query!(
        "provider_events/copy_secrets",
        id = id,
        new_id = new.id.as_str()
    ));
    transaction.guard(
        ONE_COPY_EACH,
        query!("operate/one_copy_each", id = id, new_id = new.id.as_str()),
    );
    transaction.add(query!(
        "provider_events/copy_attachments",
        id = id,
        new_id = new.id.as_str()
    ));
    transaction.add(line(by, "mail_sent_again", id, result));
    Ok(recording.commit(transaction, database).await?.0)
}
