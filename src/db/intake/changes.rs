//! Applies *changes*: an app's requests to replace or cancel the mails of a key.
//!
//! `outbox_key_changes` has the last change of each key. One statement decides whether a change is later than that, and
//! stores there which mails it ends and which mail the key has afterwards. The others carry that out, so all of them can
//! run again, also for a change that is repeated or late.

use libsql::Value;
use serde::Serialize;

use super::record::{NewIntent, NewKey};
use crate::config::Owners;
use crate::db::operate::cancel::BY_APP;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::order::Order;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// A request to end the earlier mails of a key.
#[derive(Clone)]
pub struct Change {
    /// The hashes of the key with revision 0, under which the change is stored.
    pub stored_keys: Vec<String>,
    /// All hashes of the key with revision 0, in every spelling.
    pub first_keys: Vec<String>,
    /// The hashes of its other revisions.
    pub revision_keys: Vec<String>,
    /// The hashes from when an isolated app shared its keys. They may find another app's mail.
    pub shared_keys: Vec<String>,
    /// Its place among the requests of its key.
    pub order: Order,
    /// A mail that came without an order is earlier if it was asked for by this time.
    pub unordered_until: Millis,
    /// A hash of the request, by which its repetition is known.
    pub request_hash: String,
    /// Whether it may be offered again, as a refused one may. It ends the earlier mails all the same.
    pub is_open: bool,
}

/// The mail that a change brings, if any, and what is known about its key's mails without looking them up.
#[derive(Default)]
pub(in crate::db) struct Mails<'a> {
    pub id: Option<&'a str>,
    /// An earlier mail with one of these and the same timing is equal to it.
    pub fingerprints: Vec<&'a String>,
    pub timing_hash: Option<&'a str>,
    pub not_before: Option<i64>,
    /// Earlier mails of the key, to which its hashes may no longer point.
    pub known_ids: Vec<String>,
}

impl<'a> Mails<'a> {
    fn of(replacement: &'a NewIntent) -> Self {
        let fingerprints = replacement.keys.iter().filter_map(|key| key.fingerprint.as_ref());
        Self {
            id: Some(&replacement.id),
            fingerprints: fingerprints.collect(),
            timing_hash: Some(&replacement.timing_hash),
            not_before: replacement.not_before,
            known_ids: Vec::new(),
        }
    }
}

/// What tells SQL whether a later change has overtaken a mail.
#[derive(Clone, Serialize)]
pub struct Commit {
    committed_at: i64,
    committed_seq: i64,
    /// For a revision: the hashes of its key with revision 0.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    first_keys: Vec<String>,
}

impl Commit {
    /// `first_keys` are empty unless the mail is a revision.
    pub const fn new(order: Order, first_keys: Vec<String>) -> Self {
        Self {
            committed_at: order.at.get(),
            committed_seq: order.seq,
            first_keys,
        }
    }
}

/// What the statements that carry a change out need of it.
#[derive(Serialize)]
struct Summary<'a> {
    key: Option<&'a String>,
    first_keys: &'a [String],
    request_hash: &'a str,
}

/// A replacement's change, with the hashes of its key.
#[derive(Serialize)]
struct Replacement<'a> {
    #[serde(flatten)]
    change: Summary<'a>,
    keys: &'a [NewKey],
}

impl Change {
    fn summary(&self) -> Summary<'_> {
        Summary {
            key: self.stored_keys.first(),
            first_keys: &self.first_keys,
            request_hash: &self.request_hash,
        }
    }

    fn decide(&self, mails: &Mails<'_>, owners: &Owners) -> Statement {
        query!(
            "intake/decide_change",
            stored_keys = json(&self.stored_keys),
            first_keys = json(&self.first_keys),
            revision_keys = json(&self.revision_keys),
            shared_keys = json(&self.shared_keys),
            owners = json(owners),
            at = self.order.at,
            seq = self.order.seq,
            unordered_until = self.unordered_until,
            request_hash = &self.request_hash,
            is_open = self.is_open,
            id = mails.id,
            fingerprints = json(&mails.fingerprints),
            timing_hash = mails.timing_hash,
            not_before = mails.not_before,
            known_ids = json(&mails.known_ids)
        )
    }
}

fn end_earlier_mails(summaries: &[Summary<'_>], now: Millis) -> [Statement; 2] {
    let changes = &json(&summaries);
    [
        query!("intake/cancel_changed", changes, now, cause = BY_APP),
        query!("intake/mark_changed", changes, now),
    ]
}

/// Returns the statements for the replacements among `intents`. They run before the insert, which then finds a key
/// unknown exactly if its replacement is to be sent.
pub(super) fn make_room(intents: &[NewIntent], now: Millis) -> Vec<Statement> {
    let replacements = intents.iter().filter(|intent| !intent.skips_insert);
    let replacements = Vec::from_iter(replacements.filter_map(|mail| Some((mail, mail.change.as_ref()?))));
    if replacements.is_empty() {
        return Vec::new();
    }
    let summaries = Vec::from_iter(replacements.iter().map(|(_, change)| change.summary()));
    let changes = &json(&summaries);
    let keys = replacements.iter().map(|(mail, change)| Replacement {
        change: change.summary(),
        keys: &mail.keys,
    });
    let decisions = replacements
        .iter()
        .map(|(mail, change)| change.decide(&Mails::of(mail), &mail.former.owners));
    let rest = [
        query!("intake/release_changed_keys", changes),
        query!("intake/link_kept_mails", replacements = json(&Vec::from_iter(keys))),
        query!("intake/unmark_kept_mails", changes),
        query!("intake/note_replaced", changes),
    ];
    decisions
        .chain(end_earlier_mails(&summaries, now))
        .chain(rest)
        .collect()
}

/// Returns the statements that apply changes from before a restore to the backup's mails, as if they arrived now.
pub(in crate::db) fn apply_again(kept: &[(Change, Mails<'_>)], now: Millis) -> Vec<Statement> {
    let summaries = Vec::from_iter(kept.iter().map(|(change, _)| change.summary()));
    let those = |is_meant: fn(&Mails<'_>) -> bool| {
        let meant = kept.iter().filter(|(_, mails)| is_meant(mails));
        json(&Vec::from_iter(meant.map(|(change, _)| change.summary())))
    };
    let changes = &those(|mails| mails.id.is_some());
    let keys = &json(&Vec::from_iter(kept.iter().flat_map(|(change, _)| &change.stored_keys)));
    let decisions = (kept.iter()).map(|(change, mails)| change.decide(mails, &Owners::default()));
    let rest = [
        query!("backup/reopen_changes", keys),
        query!("intake/release_changed_keys", changes),
        // Only a dropped mail has fingerprints. One that the restore keeps may have been called off after its change.
        query!(
            "intake/unmark_kept_mails",
            changes = those(|mails| !mails.fingerprints.is_empty())
        ),
        query!("intake/note_replaced", changes),
    ];
    decisions
        .chain(end_earlier_mails(&summaries, now))
        .chain(rest)
        .collect()
}

/// Returns the statement that cancels the new mails whose rows come after a later change. It runs after the insert.
pub(super) fn cancel_overtaken(intents: &[NewIntent], identities: &Value, now: Millis) -> Option<Statement> {
    let has_rows = intents.iter().any(|intent| intent.commit.is_some());
    has_rows.then(|| query!("intake/cancel_overtaken", intents = identities, now, cause = BY_APP))
}

/// What a change without a new mail has done.
#[derive_with(row)]
pub struct Ending {
    /// Whether it is refused and still its key's last change. Otherwise its row is no longer needed.
    pub is_open: bool,
    /// Whether it has stopped a mail.
    pub has_stopped_mail: bool,
}

/// Applies changes that bring no mail, each to another key, and returns what each has done. Safe to repeat.
pub async fn end(
    database: &impl Database,
    changes: &[Change],
    owners: &Owners,
    now: Millis,
) -> Result<Vec<Ending>, DatabaseError> {
    let summaries = Vec::from_iter(changes.iter().map(Change::summary));
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add_all(changes.iter().map(|change| change.decide(&Mails::default(), owners)));
    transaction.add_all(end_earlier_mails(&summaries, now));
    let endings = query!("intake/endings", changes = json(&summaries));
    transaction.query(database, endings).await?.decode()
}
