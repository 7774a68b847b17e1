//! The intake's one round trip. It writes the mails with their keys, letters and first events, or nothing.

use core::time::Duration;
use std::sync::Arc;

use libsql::Value;
use serde::Serialize;

use super::former::{self, Former};
use super::identities::identities;
use super::limit::{self, Limit};
use super::revisions::{self, RevisionKey};
use super::send_secrets;
use crate::db::daily;
use crate::db::lists::{CONTENT_PARAMETERS, lists};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{Results, TransactionBuilder};
use crate::mail::daily::DailyLimit;
use crate::mail::facts::Recipient;
use crate::mail::message::attachment::Bytes;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// A mail to insert, with its key under each accepted secret.
#[derive(Clone, Debug, Serialize)]
pub struct NewIntent {
    /// The id it gets if it is new.
    pub id: String,
    /// Its family.
    pub family: String,
    /// Its template, unless its content is ready.
    pub template: Option<&'static str>,
    /// The producer's revision.
    pub revision: u32,
    /// The hash of its meaning, under the first secret.
    pub fingerprint: String,
    /// The encoding of the fingerprint.
    pub fingerprint_version: u32,
    /// The secret of the fingerprint.
    pub fingerprint_secret_id: String,
    /// The hash of the first recipient's address, under a secret of its own.
    pub recipient_hash: String,
    /// The hash of the recipient's domain, under the same secret.
    pub domain_hash: String,
    /// All its recipients, if it has several; otherwise none.
    #[serde(skip)]
    pub recipients: Vec<Recipient>,
    /// The hashes of those in `to`.
    pub to_hashes: Vec<String>,
    /// Whether its family is mail that people ask for.
    pub requested: bool,
    /// Its family's `max_per_recipient`, if that applies to it.
    #[serde(skip)]
    pub limit: Option<Limit>,
    /// Its app's `per_day`.
    #[serde(skip)]
    pub daily_limit: Option<DailyLimit>,
    /// The app that records it.
    pub app: Option<String>,
    /// Where that app has a name: the beginnings of its tokens' hashes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub app_tokens: Vec<String>,
    /// Whether it came through Resend's API, whose keys last a day.
    pub via_emails: bool,
    /// The first mail of the batch that it came in, where they can share a call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub batch_of: Option<String>,
    /// How it was hashed if its app had another name or rule.
    #[serde(skip)]
    pub former: Former,
    /// The family's priority, 0 to 9; 0 goes first.
    pub priority: u8,
    /// True if the relay admits it to the queue.
    pub bulk: bool,
    /// The idempotency key that is sent to the provider.
    pub idempotency_key: String,
    /// `pending`, `shadowed` for a family in shadow mode, or `expired` if it can never go out within its window.
    pub status: Status,
    /// Why it is in that state.
    pub cause: &'static str,
    /// Its first reservation: when the relay may look (Unix ms). Absent for a row that is settled.
    pub relay_at: Option<i64>,
    /// 1 if the intake itself publishes it, otherwise 0.
    pub publish_count: u8,
    /// Not before (Unix ms).
    pub not_before: Option<i64>,
    /// Not at or after (Unix ms).
    pub not_after: Option<i64>,
    /// The letter as JSON. It travels in a list of its own.
    #[serde(skip)]
    pub content: Arc<str>,
    /// What a search by parts looks through, unless the search has to make that itself.
    pub search_text: Option<String>,
    /// Its length, with that of its attachments.
    #[serde(rename = "letter_bytes")]
    pub content_bytes: usize,
    /// The attachments in their order. They travel in lists of their own.
    #[serde(skip)]
    pub attachments: Arc<[NewAttachment]>,
    /// One for each accepted secret and key space. The first that is known finds its mail.
    pub keys: Vec<NewKey>,
    /// Hash of the caller's name of this send.
    pub send_id: Option<String>,
    /// The fact without its revision, one per accepted secret; empty where its mail can have no secret.
    pub facts: Vec<String>,
    /// The codes and links of its letter as canonical JSON.
    pub secret: Option<String>,
    /// How many exact copies of this intent follow in the request.
    pub copies: u32,
    /// True if it is answered, but never recorded: an earlier intent of the request has the same fact, or today's settings
    /// refuse it.
    pub again: bool,
    /// True if that earlier intent has another meaning.
    pub contradicts: bool,
}

/// An attachment to insert.
#[derive(Clone, Debug)]
pub struct NewAttachment {
    /// Its row as JSON.
    pub body: String,
    /// Its key and its bytes, where they go into the file store. They must be there before the row is written.
    pub object: Option<(String, Bytes)>,
}

/// An intent's key and fingerprint under one secret.
#[derive(Clone, Debug, Default, Serialize)]
pub struct NewKey {
    /// The business key.
    pub key: String,
    /// The secret that made it.
    pub secret_id: String,
    /// The fingerprint by the same secret. Only the keys of the current key space have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fingerprint: Option<String>,
    /// True if it is only looked for, and a new mail does not get it.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub is_sought: bool,
}

impl NewIntent {
    /// The key under which it is recorded if it is new.
    pub fn key(&self) -> &str {
        let first = self.keys.iter().find(|key| !key.is_sought);
        first.map_or("", |first| &first.key)
    }
}

/// The mail of an intent: a new one, or the one that was there.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct RecordedIntent {
    /// Its position in the request.
    pub position: usize,
    /// The row.
    pub id: String,
    /// Its place in the order of publication.
    pub seq: i64,
    /// Its state now.
    pub status: Status,
    /// The cause of that state.
    pub status_cause: String,
    /// The time for which it is scheduled (Unix ms).
    pub not_before: Option<i64>,
    /// Only if `max_per_recipient` has stopped it, or `per_day` holds it: that cause. The Durable Object looks for the word, too.
    pub cause: Option<String>,
    /// True if it was found by its key. Otherwise only the name of its send matched, and the fact has no mail of its
    /// own.
    pub by_key: bool,
    /// True if its key is known with another meaning. Only replays report this; a plain intake is refused then.
    pub changed: bool,
    /// Whose codes and links its letter has: `stored` for the request's own, `reused` for those of an earlier one.
    pub secret: Option<String>,
}

/// How long a key of Resend's API is remembered, as at Resend.
pub(super) const EMAILS_KEY_TIME: Duration = Duration::from_secs(24 * 3_600);

/// How one recording differs from a plain one.
#[derive(Default)]
pub(in crate::db) struct Options<'a> {
    /// The keys of facts whose lower revisions are to be canceled.
    pub(in crate::db) revisions: &'a [RevisionKey],
    /// The value of `replay_batch` in new rows. With it, [`RecordedIntent::changed`] is reported.
    pub(in crate::db) replay_batch: Option<&'a str>,
    /// Leaves the tallies alone.
    pub(in crate::db) skips_counters: bool,
}

/// The intake's part of a transaction. The caller adds its guards, calls [`insert`](Self::insert), adds its extra statements, and
/// calls [`commit`](Self::commit). An intent whose key is known is a duplicate, whatever its letter says, unless a guard of the
/// caller refuses it.
pub(in crate::db) struct Recording<'a> {
    intents: &'a [NewIntent],
    identities: Value,
    now: Millis,
    options: Options<'a>,
}

#[derive(Serialize)]
struct ContentRow<'a> {
    id: &'a str,
}

#[derive(Serialize)]
struct Attached<'a> {
    id: &'a str,
    position: usize,
    object: Option<&'a str>,
}

impl<'a> Recording<'a> {
    pub(in crate::db) fn new(intents: &'a [NewIntent], now: Millis, options: Options<'a>) -> Self {
        Self {
            intents,
            identities: identities(intents),
            now,
            options,
        }
    }

    /// The argument `:intents` for statements that only need to tell whether an intent is known.
    pub(in crate::db) const fn identities(&self) -> &Value {
        &self.identities
    }

    /// Begins a repeatable transaction with the statements that decide which keys count as known. Every request of an app or a
    /// page begins this way.
    pub(in crate::db) fn begin(&self) -> TransactionBuilder {
        let mut transaction = TransactionBuilder::repeatable_write();
        if self.intents.iter().any(|intent| intent.via_emails) {
            let recorded_until = self.now.minus(EMAILS_KEY_TIME);
            transaction.add(query!(
                "intake/expire_keys",
                intents = &self.identities,
                recorded_until = recorded_until
            ));
        }
        transaction.add_all(former::claims(self.intents));
        transaction
    }

    /// Adds the statements that insert the new mails with their keys, letters and attachments.
    pub(in crate::db) fn insert(&self, transaction: &mut TransactionBuilder) {
        let (intents, now) = (self.intents, self.now);
        let recorded = || intents.iter().filter(|intent| !intent.again);
        let contents = recorded()
            .filter(|intent| !intent.content.is_empty())
            .map(|intent| (ContentRow { id: &intent.id }, &*intent.content));
        let attached = recorded().flat_map(|intent| {
            let bodies = intent.attachments.iter().enumerate();
            bodies.map(|(position, file)| {
                let object = file.object.as_ref().map(|(key, _)| key.as_str());
                (
                    Attached {
                        id: &intent.id,
                        position,
                        object,
                    },
                    file.body.as_str(),
                )
            })
        });
        let several = recorded().filter(|intent| !intent.recipients.is_empty());
        let recipients: Vec<_> = several.map(|intent| (&intent.id, &intent.recipients)).collect();
        transaction.add(query!(
            "intake/record_mails",
            intents = json(&intents),
            now = now,
            replay = self.options.replay_batch
        ));
        transaction.add(query!("intake/record_keys", intents = &self.identities));
        if !recipients.is_empty() {
            transaction.add(query!("intake/record_recipients", recipients = json(&recipients)));
        }
        for contents in lists(contents) {
            transaction.add(contents.bind(query!("intake/record_contents"), CONTENT_PARAMETERS));
        }
        for attached in lists(attached) {
            transaction.add(query!(
                "intake/record_attachments",
                attachments = attached.items,
                long_text = attached.long_text
            ));
        }
        if let Some(statement) = limit::statement(intents, self.options.revisions, now) {
            transaction.add(statement);
        }
        daily::hold_new(transaction, intents, now);
        // Revisions come before secrets: a correction need not repeat the link of a mail that never goes out.
        transaction.add_all(revisions::statements(self.options.revisions, intents, now));
        transaction.add_all(send_secrets::statements(intents, &self.identities));
        if !self.options.skips_counters {
            transaction.add(query!("intake/count_duplicates", intents = &self.identities, now = now));
        }
    }

    /// Runs the transaction. Returns the row of each intent, and the results of the caller's extra statements.
    pub(in crate::db) async fn commit(
        self,
        mut transaction: TransactionBuilder,
        database: &impl Database,
    ) -> Result<(Vec<RecordedIntent>, Results), DatabaseError> {
        let recorded = transaction.fetch(query!(
            "intake/recorded",
            intents = self.identities,
            replay = self.options.replay_batch
        ));
        let results = transaction.run(database).await?;
        Ok((results.all(&recorded)?, results))
    }
}
