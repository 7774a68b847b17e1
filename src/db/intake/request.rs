//! Records the intents of one API request. Concurrent requests of the same app may share a transaction, which
//! reduces the load on the database.

use core::cell::Cell;

use super::former::owners;
use super::known::known;
use super::need::need_of;
use super::preview::{Preview, PreviewRequest};
use super::record::{NewIntent, Options, RecordedIntent, Recording};
use super::revisions::RevisionKey;
use crate::db::facts::{Holds, HoldsHandle};
use crate::db::row::text_of;
use crate::db::shared::{Item, run_batched};
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::{DatabaseError, Guard, TransactionKind};

/// Aborts a request that reuses a deduplication key for a mail with another fingerprint (hash of recipient and
/// content).
pub const OTHER_FINGERPRINT: Guard = Guard("other_meaning");

/// A request to record.
pub struct Intake<'a> {
    /// Its distinct intents.
    pub intents: &'a [NewIntent],
    /// The keys by which a corrected mail finds its earlier revisions, which are canceled.
    pub revisions: &'a [RevisionKey],
    /// Whether it runs at once, instead of waiting to share a transaction.
    pub is_urgent: bool,
    /// The preview to read, unless other requests share the transaction or crowd its lane.
    pub preview: Option<&'a PreviewRequest<'a>>,
}

impl Intake<'_> {
    /// Whether this is a batch of the Resend-compatible API (`/emails`).
    fn is_emails_batch(&self) -> bool {
        self.intents.len() > 1 && self.intents.iter().any(|intent| intent.via_emails)
    }

    /// Names the group of requests with which this one may share a transaction; `None` if it must run alone.
    fn sharing_group(&self) -> Option<String> {
        let has_replacement = self.intents.iter().any(|intent| intent.change.is_some());
        // The statements for batches and revisions assume a single request, and a replacement ends any revision.
        if self.is_urgent || self.is_emails_batch() || !self.revisions.is_empty() || has_replacement {
            return None;
        }
        // Other statements assume a single app, so each app has its own group.
        let app_identity = owners(self.intents);
        Some(format!("intakes {}", text_of(&app_identity).unwrap_or_default()))
    }
}

/// The result of recording a request.
pub struct Recorded {
    /// The mail of each intent, new or existing.
    pub rows: Vec<RecordedIntent>,
    /// Whether the outbox is under load: the preview has found no free slot, or many requests have come lately.
    pub is_busy: bool,
    /// The pauses and suppressions that may hold the new mails back. They are not read for the Resend-compatible API
    /// (`via_emails`), whose response cannot show them.
    pub holds: Holds,
    /// The preview, if a claim would take the mail.
    pub preview: Option<Preview>,
}

impl Item for NewIntent {
    /// Every hash by which this intent can match another mail. Requests with one in common never share a transaction.
    fn touches(&self) -> Vec<String> {
        let keys = self.keys.iter().map(|key| &key.key);
        // These hashes were made under an earlier name or earlier settings of the app.
        let former = &self.former;
        let lists = [
            &self.secret_lookup_keys,
            &self.inherits_from,
            &former.shared_keys,
            &former.former_secret_lookup_keys,
        ];
        keys.chain(lists.into_iter().flatten())
            .chain(&self.send_id)
            .chain([&self.canonical_key])
            .cloned()
            .collect()
    }

    fn bytes(&self) -> usize {
        self.content_bytes
    }
}

/// Records the intents, in a transaction that checks for reused keys, inserts the new mails, and reads what may hold
/// them back. The number of statements is fixed, except for one more per 2 MB of contents or attachments.
///
/// Safe to repeat: the ids are chosen beforehand, a mail is inserted only if its key is unknown, and the result is read
/// back by key. A second run therefore returns the same ids.
///
/// # Errors
/// If a key is reused for a different mail, [`OTHER_FINGERPRINT`] refuses the transaction.
pub async fn record(world: &impl World, intake: Intake<'_>, now: Millis) -> Result<Recorded, DatabaseError> {
    let Intake { intents, revisions, .. } = intake;
    let (preview, kind_of_repeat) = (Cell::new(None), Cell::new(None));
    // If requests share a transaction, `run_batched` calls the closure of only one of them, with the intents of all.
    // It can still use its own `revisions` and `is_emails_batch`, because a request with either always runs alone.
    let run_transaction = async |all_intents: &[NewIntent], now, is_crowded: bool| {
        let options = Options {
            revisions,
            ..Options::default()
        };
        let recording = Recording::new(all_intents, now, options);
        let mut transaction = recording.begin();
        if let Some(kind) = kind_of_repeat.get() {
            transaction.set_kind(kind);
        }
        transaction.guard(
            OTHER_FINGERPRINT,
            query!("intake/refuse_fingerprint_conflict", intents = recording.identities()),
        );
        if intake.is_emails_batch() {
            // A batch of the Resend-compatible API has one key. If only some of its mails exist, that key was used
            // before for a shorter batch.
            transaction.guard(
                OTHER_FINGERPRINT,
                query!("intake/refuse_partly_known", intents = recording.identities()),
            );
        }

        recording.insert(&mut transaction);
        let is_alone = all_intents.len() == intents.len();
        // A mail from `/emails` may be a code without saying so, and gives way only once it has to share a transaction.
        let mut is_busy = is_crowded && !(is_alone && intents.iter().all(|intent| intent.via_emails));
        let preview_request = intake.preview.filter(|_| is_alone && !is_busy);
        let preview_reads = preview_request.map(|request| request.fetch(&mut transaction, now));

        let with_reported_holds = all_intents.iter().filter(|mail| !mail.via_emails);
        let ids = Vec::from_iter(with_reported_holds.map(|mail| mail.id.as_str()));
        let holds = (!ids.is_empty()).then(|| HoldsHandle::fetch(&mut transaction, &ids, None));
        let (rows, results) = recording.commit(transaction, world.database()).await?;
        let holds = holds.map(|holds| holds.read(&results)).transpose()?;
        if let Some(reads) = preview_reads {
            let found = reads.into_preview(results, now)?;
            is_busy = found.is_none();
            preview.set(found);
        }
        Ok((rows, holds, is_busy))
    };

    let shared = loop {
        let group = intake.sharing_group().filter(|_| kind_of_repeat.get().is_none());
        // Work inside the Durable Object has no lanes.
        match run_batched(world, group, intents, now, &run_transaction).await {
            // Only new mails ask the budget. A repeat gets its first response, or the app would take its mails for lost.
            Err(DatabaseError::OverBudget) if kind_of_repeat.get().is_none() => {
                let known = known(world.database(), intents).await?;
                if known.is_empty() {
                    return Err(DatabaseError::OverBudget);
                }
                let is_new = |at| known.iter().all(|known| known.position != at);
                let new = intents
                    .iter()
                    .enumerate()
                    .filter_map(|(at, intent)| is_new(at).then_some(intent));
                kind_of_repeat.set(Some(
                    need_of(new).map_or(TransactionKind::Other, TransactionKind::CanWait),
                ));
            }
            result => break result?,
        }
    };
    let (rows, holds, is_busy) = &*shared.result;
    Ok(Recorded {
        rows: rows_of_request(rows, shared.first, intents.len()),
        is_busy: *is_busy,
        holds: holds.clone().unwrap_or_default(),
        preview: preview.take(),
    })
}

/// Picks one request's `count` rows, which start at position `first` of a shared transaction, and numbers them from 0.
fn rows_of_request(all_rows: &[RecordedIntent], first: usize, count: usize) -> Vec<RecordedIntent> {
    let rows = all_rows.iter().filter_map(|row| {
        let position = row.position.checked_sub(first)?;
        (position < count).then(|| RecordedIntent {
            position,
            ..row.clone()
        })
    });
    rows.collect()
}
