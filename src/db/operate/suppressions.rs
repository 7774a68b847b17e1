//! Lists, sets, imports and lifts suppressions for operators. A suppression blocks mail to one recipient, for one
//! family or for all. Each mail is checked against this table before it is sent.
//!
//! A recipient has one row for each family, however often they were suppressed. So that an import can be undone, the
//! row lists what it rests on, its *grounds*. If Ada is blocked until Friday and an import blocks her for good, the row
//! has two grounds, and undoing the import brings back "until Friday".
//!
//! `by` says who acts, when and why, for the operator log.

use std::collections::BTreeMap;

use super::mails::RecentMail;
use super::operator_log::Attribution;
use crate::db::query::json;
use crate::db::resubscribe::Subscriber;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::facts::Suppression;
use crate::mail::facts::WITH_UNSUBSCRIBE;
use crate::mail::row_budget::{Rank, RowCount};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// How many of the newest changes to a recipient's suppressions are returned.
const HISTORY_ROWS_MAX: i64 = 200;
/// How many of a recipient's newest mails are returned. Somebody who misses a mail usually means a recent one.
const MAILS_MAX: i64 = 20;
/// The most grounds that a row tracks separately. Without a limit, a nightly import would grow its rows for ever.
const GROUNDS_MAX: i64 = 8;
/// What one suppression of an import takes, with its history.
const IMPORTED: RowCount = RowCount::new(4, 30);

/// One suppression: a recipient, and a family or `*`.
#[allow(
    missing_docs,
    reason = "the fields are the columns of suppressions, documented in the migrations"
)]
#[derive_with(row)]
pub struct Entry {
    pub recipient_hash: String,
    pub family: String,
    /// Why mail is blocked, such as `bounced` or `complained`.
    pub reason: String,
    /// When it expires (Unix ms); `None` if it is permanent.
    pub until: Option<i64>,
    /// When it was lifted, that is, ended early (Unix ms).
    pub lifted_at: Option<i64>,
    pub created_at: i64,
    /// The mail that led to it, if any.
    pub outbox_id: Option<String>,
    pub spares_from: Option<i64>,
    pub complained_about: Option<String>,
}

impl Entry {
    /// Whether it is in force now.
    pub fn in_force(&self, now: Millis) -> bool {
        Suppression::is_in_force(self.lifted_at, self.until, now)
    }
}

/// One change to a suppression, recorded by a database trigger. `family`, `reason`, `until` and `outbox_id` mean the
/// same as in `Entry`.
#[allow(
    missing_docs,
    reason = "the fields are the columns of suppression_history, documented in the migration"
)]
#[derive_with(row)]
pub struct Change {
    pub family: String,
    /// `suppressed` or `lifted`.
    pub change: String,
    pub reason: String,
    pub until: Option<i64>,
    pub outbox_id: Option<String>,
    /// When the change happened (Unix ms).
    pub at: i64,
}

/// The recipient and family of an operation.
#[derive(Clone, Copy, Debug)]
pub struct SuppressionKey<'a> {
    /// The recipient's hash.
    pub recipient_hash: &'a str,
    /// The family; `*` for all.
    pub family: &'a str,
}

/// Lists a page of suppressions, newest first. `includes_ended` adds lifted and expired ones.
///
/// `after_at` and `after` are the cursor: the creation time and key of the previous page's last entry. The first page
/// passes the latest possible time.
pub async fn list(
    database: &impl Database,
    now: Millis,
    includes_ended: bool,
    (after_at, after): (i64, SuppressionKey<'_>),
    rows_max: i64,
) -> Result<Vec<Entry>, DatabaseError> {
    let list = query!(
        "operate/list_suppressions",
        after_at,
        after_hash = after.recipient_hash,
        after_family = after.family,
        all = includes_ended,
        now,
        rows_max
    );
    read_all(database, list).await
}

/// Reads a recipient's suppressions, their newest changes (oldest first), and the latest mails (newest first).
pub async fn look_up(
    database: &impl Database,
    recipient_hash: &str,
) -> Result<(Vec<Entry>, Vec<Change>, Vec<RecentMail>), DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let entries = transaction.fetch(query!("operate/suppressions_of", recipient_hash));
    let history = transaction.fetch(query!(
        "operate/suppression_history",
        recipient_hash,
        rows_max = HISTORY_ROWS_MAX
    ));
    let mails = transaction.fetch(query!("operate/latest_mails", recipient_hash, rows_max = MAILS_MAX));
    let results = transaction.run(database).await?;
    Ok((results.all(&entries)?, results.all(&history)?, results.all(&mails)?))
}

/// Suppresses a recipient, and returns the entry.
///
/// An active suppression that lasts at least as long is kept with its reason, so a complaint cannot turn into a manual
/// entry that ends tomorrow.
pub async fn suppress(
    database: &impl Database,
    key: SuppressionKey<'_>,
    reason: &'static str,
    until: Option<Millis>,
    by: &Attribution<'_>,
) -> Result<Entry, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_query!(
        "operate/log_suppress",
        by,
        action = "recipient_suppressed",
        recipient_hash = key.recipient_hash,
        family = key.family,
        until
    ));
    let mut ends = Ends::new();
    ends.insert(key.recipient_hash, until.map(Millis::get));
    let list = NewSuppressions {
        ends: &ends,
        families: &[key.family],
        reason,
        spares_requested: false,
        overrides_lifts: true,
    };
    transaction.add_all(list.statements(None, by.now));
    if key.family == WITH_UNSUBSCRIBE {
        transaction.add(query!(
            "operate/forget_family_lifts",
            recipient_hash = key.recipient_hash
        ));
    }
    let entry = transaction.fetch(entry_of(key));
    transaction.run(database).await?.one(&entry)
}

/// The hashes of recipients, each with the end of their suppression (Unix ms); `None` for never.
pub type Ends<'a> = BTreeMap<&'a str, Option<i64>>;

/// Recipients who are suppressed for one reason.
pub struct NewSuppressions<'a> {
    /// Their hashes, and until when.
    pub ends: &'a Ends<'a>,
    /// The families; `*` for all.
    pub families: &'a [&'a str],
    /// `bounced`, `complained`, `unsubscribed` or `manual`.
    pub reason: &'static str,
    /// Whether mail that they requested themselves, such as a password reset, is exempt from the suppression.
    pub spares_requested: bool,
    /// Whether a recipient whose suppression was lifted is suppressed again.
    pub overrides_lifts: bool,
}

impl NewSuppressions<'_> {
    /// Returns the statements that suppress these recipients. For an import that can be undone, `ground` is the key of
    /// the ground to record.
    fn statements(&self, ground: Option<&str>, now: Millis) -> Vec<Statement> {
        let (ends, families) = (&json(self.ends), &json(&self.families));
        vec![
            query!(
                "operate/suppress",
                ends,
                families,
                reason = self.reason,
                exempts_requested = self.spares_requested,
                ground,
                undoes_lift = self.overrides_lifts,
                now
            ),
            // Suppose that a complaint blocks Ada for good but exempts password resets, and an operator now blocks all
            // her mail until Friday. The statement above keeps the complaint, because it lasts longer. This one
            // postpones its exemption until Friday.
            query!(
                "operate/postpone_exemption",
                ends,
                families,
                exempts_requested = self.spares_requested
            ),
            query!("operate/note_second_source", ends, families, reason = self.reason, now),
        ]
    }
}

/// What an import did.
#[allow(missing_docs, reason = "the fields are the columns of import_counts.sql")]
#[derive_with(row)]
pub struct ImportCounts {
    /// For how many recipients more mail is blocked than before.
    pub suppressed: i64,
    /// How many recipients were fully covered by a suppression already.
    pub unchanged: i64,
    /// The hashes of the recipients whose suppression stays lifted, separated by commas.
    pub lifted: String,
}

/// Suppresses a list of recipients. With a `ground`, which begins with the import's id and a space, the import can be
/// [undone](undo_import). A row keeps one entry for each ground.
///
/// Repeating an import changes nothing. A dry run only counts, since rows that are rolled back are billed too.
pub async fn import(
    database: &impl Database,
    list: NewSuppressions<'_>,
    ground: Option<&str>,
    by: &Attribution<'_>,
    is_dry_run: bool,
) -> Result<ImportCounts, DatabaseError> {
    let (ends, families) = (&json(list.ends), &json(&list.families));
    let mut transaction = TransactionBuilder::write();
    transaction.can_wait(Rank::Large, IMPORTED.times(list.ends.len()).times(list.families.len()));
    let counts = transaction.fetch(query!(
        "operate/import_counts",
        ends,
        families,
        exempts_requested = list.spares_requested,
        reason = list.reason
    ));
    if is_dry_run {
        return transaction.run(database).await?.one(&counts);
    }
    transaction.add(log_query!(
        "operate/log_import",
        by,
        ends,
        families,
        exempts_requested = list.spares_requested,
        reason = list.reason
    ));
    // Add the ground to the existing rows first, while they still have the values that an undo must bring back.
    if let Some(ground) = ground {
        transaction.add(query!(
            "operate/add_import_source",
            ends,
            families,
            reason = list.reason,
            exempts_requested = list.spares_requested,
            ground,
            grounds_max = GROUNDS_MAX
        ));
    }
    transaction.add_all(list.statements(ground, by.now));
    transaction.run(database).await?.one(&counts)
}

/// An import that can be undone.
#[allow(missing_docs, reason = "the fields are the columns of other_imports.sql")]
#[derive_with(row)]
pub struct UndoableImport {
    pub import_id: String,
    pub addresses: i64,
}

/// Undoes an import for these recipients. Returns how many were affected, how many are still suppressed, and the
/// imports that remain for most of them.
pub async fn undo_import(
    database: &impl Database,
    hashes: &[&str],
    id: &str,
    by: &Attribution<'_>,
) -> Result<(i64, i64, Vec<UndoableImport>), DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.can_wait(Rank::Large, IMPORTED.times(hashes.len()));
    let hashes = &json(&hashes);
    let undone = transaction.fetch(log_query!("operate/log_undo_import", by, hashes, import = id));
    transaction.add(query!("operate/undo_import_history", hashes, import = id, now = by.now));
    // Delete the suppressions that have no other ground, and recompute the others from their remaining grounds.
    transaction.add(query!("operate/undo_import_alone", hashes, import = id));
    transaction.add(query!("operate/undo_import_shared", hashes, import = id));
    let still_suppressed = transaction.fetch(query!("operate/count_suppressed", hashes, now = by.now));
    let others = transaction.fetch(query!("operate/other_imports", hashes, rows_max = GROUNDS_MAX));
    let results = transaction.run(database).await?;
    let undone = results.first(&undone)?.unwrap_or(0);
    Ok((undone, results.one(&still_suppressed)?, results.all(&others)?))
}

fn entry_of(key: SuppressionKey<'_>) -> Statement {
    query!(
        "operate/suppression",
        recipient_hash = key.recipient_hash,
        family = key.family
    )
}

/// The result of lifting a suppression.
pub enum Lifted {
    /// It is lifted, by this operation or by an earlier one that meant the same suppression.
    Done(Entry),
    /// The stored suppression has another `created_at` than the request, or a later event, and was not lifted.
    Changed,
    /// None is in force.
    NotThere,
}

/// Lifts a suppression. With `created_at`, only that very suppression is lifted, so the operation can be repeated and
/// never lifts a newer one. `has_link` says whether its family has an unsubscribe link.
pub async fn lift(
    database: &impl Database,
    key: SuppressionKey<'_>,
    has_link: bool,
    created_at: Option<Millis>,
    by: &Attribution<'_>,
) -> Result<Lifted, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    let subscriber = Subscriber {
        outbox_id: None,
        subject: Some(key),
    };
    transaction.add_all(has_link.then(|| subscriber.split_off(by.now)));
    transaction.add(log_query!(
        "operate/log_lift_suppression",
        by,
        recipient_hash = key.recipient_hash,
        family = key.family,
        created_at
    ));
    let lifted = transaction.fetch(query!(
        "operate/lift_suppression",
        recipient_hash = key.recipient_hash,
        family = key.family,
        now = by.now,
        created_at
    ));
    let stored_entry = transaction.fetch::<Entry>(entry_of(key));
    let results = transaction.run(database).await?;
    if let Some(lifted) = results.first(&lifted)? {
        return Ok(Lifted::Done(lifted));
    }
    // Nothing was lifted by this transaction. The stored row shows why.
    let stored_entry = results.first(&stored_entry)?;
    Ok(match (stored_entry, created_at) {
        (Some(entry), Some(at)) if entry.created_at != at.get() => Lifted::Changed,
        (Some(entry), Some(_)) if entry.lifted_at.is_some() => Lifted::Done(entry),
        (Some(entry), _) if entry.in_force(by.now) => Lifted::Changed,
        _ => Lifted::NotThere,
    })
}
