//! Records the mails (intents) of one API request. Concurrent requests of the same app may share a transaction, which
//! reduces the load on the database.

use super::former::owners;
use super::record::{NewIntent, Options, RecordedIntent, Recording};
use super::revisions::RevisionKey;
use crate::db::facts::{Holds, HoldsHandle};
use crate::db::row::text_of;
use crate::db::shared::{Item, share};
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::{DatabaseError, Guard};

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
    /// Called just before the transaction runs, if no other request shares it.
    pub when_alone: &'a dyn Fn(),
}

/// The result of recording a request.
pub struct Recorded {
    /// The mail of each intent, new or existing.
    pub rows: Vec<RecordedIntent>,
    /// How many requests shared the transaction.
    pub requests: usize,
    /// The pauses and suppressions that may hold the new mails back. They are not read for the Resend-compatible API
    /// (`via_emails`), whose response cannot show them.
    pub holds: Holds,
}

impl Item for NewIntent {
    /// Every hash by which this intent can match another mail. Requests with one in common never share a transaction.
    fn touches(&self) -> Vec<String> {
        let keys = self.keys.iter().map(|key| &key.key);
        let former = &self.former;
        let lists = [
            &self.secret_lookup_keys,
            &former.shared_keys,
            &former.former_facts,
            &former.former_send_ids,
        ];
        keys.chain(lists.into_iter().flatten())
            .chain(&self.send_id)
            .cloned()
            .collect()
    }

    fn bytes(&self) -> usize {
        self.content_bytes
    }
}

/// Records the intents. The number of statements is fixed, except for one more per 2 MB of contents or attachments.
///
/// Safe to repeat: the ids are chosen beforehand, a mail is inserted only if its key is unknown, and the result is read
/// back by key. A second run therefore returns the same ids.
///
/// # Errors
/// If a key is reused for a different mail, [`OTHER_FINGERPRINT`] refuses the transaction.
pub async fn record(world: &impl World, intake: Intake<'_>, now: Millis) -> Result<Recorded, DatabaseError> {
    let Intake { intents, revisions, .. } = intake;
    let is_batch = intents.len() > 1 && intents.iter().any(|intent| intent.via_emails);
    // `share` calls this with `intents` alone, or with the joined intents of several requests.
    let record_list = async |list: &[NewIntent], now| {
        let options = Options {
            revisions,
            ..Options::default()
        };
        let recording = Recording::new(list, now, options);
        let mut transaction = recording.begin();
        transaction.guard(
            OTHER_FINGERPRINT,
            query!("intake/refuse_fingerprint_conflict", intents = recording.identities()),
        );
        if is_batch {
            // A batch of the Resend-compatible API has one key. If only some of its mails exist, that key was used
            // before for a shorter batch.
            transaction.guard(
                OTHER_FINGERPRINT,
                query!("intake/refuse_partly_known", intents = recording.identities()),
            );
        }
        recording.insert(&mut transaction);
        if list.len() == intents.len() {
            (intake.when_alone)();
        }
        let ids = Vec::from_iter(list.iter().filter(|mail| !mail.via_emails).map(|mail| mail.id.as_str()));
        let holds = (!ids.is_empty()).then(|| HoldsHandle::fetch(&mut transaction, &ids, None));
        let (rows, results) = recording.commit(transaction, world.database()).await?;
        Ok((rows, holds.map(|holds| holds.read(&results)).transpose()?))
    };
    // The statements for batches and revisions assume a single request, so those cannot share. Statements with
    // `:owners` assume a single app, so each app has its own lane of shared transactions.
    let may_share = !intake.is_urgent && !is_batch && revisions.is_empty();
    let lane = may_share.then(|| format!("intakes {}", text_of(&owners(intents)).unwrap_or_default()));
    let shared = share(world, lane, intents, now, record_list).await?;
    let (rows, holds) = &*shared.result;
    // The rows cover all requests. Pick this request's, which start at `shared.first`, and renumber them from 0.
    let rows_of_request = rows.iter().filter_map(|row| {
        let position = row.position.checked_sub(shared.first)?;
        (position < intents.len()).then(|| RecordedIntent {
            position,
            ..row.clone()
        })
    });
    Ok(Recorded {
        rows: rows_of_request.collect(),
        requests: shared.callers,
        holds: holds.clone().unwrap_or_default(),
    })
}
