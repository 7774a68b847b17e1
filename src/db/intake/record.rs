//! Records new mails with their keys, contents and attachments, all in one transaction.
//!
//! Apps repeat requests, and a repeat must not create a second mail. So each intent has a *key* that names what the
//! mail is about, such as order 7. The first intent with that key is inserted. A later one inserts nothing, and gets
//! the first one's mail as its result.
//!
//! Keys are stored only as hashes. A hash depends on a *hashing secret* (`KEY_SECRETS`), and on a *namespace*, which
//! can keep one app's keys apart from another's. Secrets are rotated and apps are renamed, so an intent carries one
//! hash for each combination under which order 7 may already be stored.

use core::time::Duration;
use std::sync::Arc;

use libsql::Value;
use serde::Serialize;

use super::changed::mark_readdressed;
use super::changes::{self, Change, Commit};
use super::former::{self, Former};
use super::identities::identities;
use super::limit::{self, Limit};
use super::need::need_of;
use super::revisions::{self, RevisionKey};
use super::send_secrets;
use crate::db::daily;
use crate::db::lists::{CONTENT_PARAMETERS, lists};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{Results, TransactionBuilder};
use crate::mail::codes::Cause;
use crate::mail::daily::DailyLimit;
use crate::mail::facts::Recipient;
use crate::mail::message::attachment::Bytes;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, TransactionKind};

/// A mail to insert. The SQL reads its JSON form, and the fields that serde skips go to statements of their own.
#[derive(Clone, Default, Serialize)]
pub struct NewIntent {
    /// The id it gets if it is new.
    pub id: String,
    /// Its family.
    pub family: String,
    /// Its template, unless the app supplied the finished content.
    pub template: Option<&'static str>,
    /// The number that an app raises to send another mail with the same key.
    pub revision: u32,
    /// A hash of recipient and content, made with the first hashing secret. It reveals a key that is reused for a
    /// different mail.
    pub fingerprint: String,
    /// The encoding of the fingerprint.
    pub fingerprint_version: u32,
    /// The id of the secret that the fingerprint was hashed with.
    pub fingerprint_secret_id: String,
    /// The hash of the first recipient's address, under a secret of its own.
    pub recipient_hash: String,
    /// The hash of the recipient's domain, under the same secret.
    pub domain_hash: String,
    /// All its recipients, if it has several; otherwise none.
    #[serde(skip)]
    pub recipients: Vec<Recipient>,
    /// The hashes of the addresses in `to`.
    pub to_hashes: Vec<String>,
    /// Whether recipients request this family's mails themselves, as with a password reset.
    pub requested: bool,
    /// The result of `Policy::with_unsubscribe`, by which SQL tells whether a suppression stops it.
    #[serde(skip)]
    pub with_link: Vec<&'static str>,
    /// Its family's limit on mails to one person (`max_per_recipient`), if that applies to it.
    #[serde(skip)]
    pub limit: Option<Limit>,
    /// Its app's daily quota (`per_day`).
    #[serde(skip)]
    pub daily_limit: Option<DailyLimit>,
    /// The app that records it.
    pub app: Option<String>,
    /// For a named app: prefixes of its tokens' hashes, which identify it after a rename.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub app_tokens: Vec<String>,
    /// Whether it came through Sealpost's Resend-compatible API (`/emails`), whose keys last a day.
    pub via_emails: bool,
    /// The id of the first mail of its batch, if the batch can go out in one provider call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub batch_of: Option<String>,
    /// Its hashes under its app's earlier name or settings, by which a repeat finds a mail from before the change.
    #[serde(skip)]
    pub former: Former,
    /// The family's priority, 0 to 9; 0 goes first.
    pub priority: u8,
    /// Whether it is bulk mail, which the relay queues gradually.
    pub bulk: bool,
    /// The value by which the provider recognises a repeated call. It is not the intent's key.
    pub idempotency_key: String,
    /// `pending`, `shadowed` if its family only records mails without sending them, or `expired` if it cannot go out
    /// before `not_after`.
    pub status: Status,
    /// Why it is in that state.
    pub cause: &'static str,
    /// When the relay queues the mail if it is still waiting (Unix ms). `None` if it is recorded in a final state.
    pub relay_at: Option<i64>,
    /// How often it has been queued: 1 if the request that records it also queues it, otherwise 0.
    pub publish_count: u8,
    /// The earliest time to send it (Unix ms).
    pub not_before: Option<i64>,
    /// When it expires (Unix ms).
    pub not_after: Option<i64>,
    /// The content as JSON. It is bound as a separate argument.
    #[serde(skip)]
    pub content: Arc<str>,
    /// The text for partial-match searches. If `None`, the search derives it later.
    pub search_text: Option<String>,
    /// From whom its content stays hidden, whatever its family says later: a word of `HiddenFrom`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hidden_from: Option<&'static str>,
    /// The size of the content and the attachments.
    #[serde(rename = "letter_bytes")]
    pub content_bytes: usize,
    /// The attachments, in order. They are bound as separate arguments.
    #[serde(skip)]
    pub attachments: Arc<[NewAttachment]>,
    /// The key's hashes: one for each secret and each namespace that the app has used. The first that is already stored
    /// identifies the existing mail.
    pub keys: Vec<NewKey>,
    /// The hashes of the key's other spellings, which are looked up if none of `keys` is stored.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub spellings: Vec<String>,
    /// A hash that all spellings of the key share, to compare intents with each other.
    #[serde(skip)]
    pub canonical_key: String,
    /// The hash of the `id` that the app gave the intent, and of its recipients. If a waiting mail has the same one, no
    /// second mail is created.
    pub send_id: Option<String>,
    /// Hashes of the key without the revision, by which later revisions reuse this mail's one-time codes and links.
    /// Empty if the mail can have none.
    #[serde(skip)]
    pub secret_lookup_keys: Vec<String>,
    /// For a revision without codes and links: the `secret_lookup_keys` of all spellings of its key.
    #[serde(skip)]
    pub inherits_from: Vec<String>,
    /// The confidential part of its content (one-time codes and links), as canonical JSON. It is unrelated to the
    /// hashing secrets.
    #[serde(rename = "secret")]
    pub secret_content: Option<String>,
    /// How many exact copies of this intent follow in the request.
    pub copies: u32,
    /// Whether it is only looked up and never inserted, because an earlier intent of the request has the same key or
    /// the current settings refuse it.
    pub skips_insert: bool,
    /// Whether an earlier intent of the request has the same key but a different fingerprint, as when one request
    /// addresses order 7 to both Ann and Bob. No stored mail would reveal that conflict yet.
    pub contradicts: bool,
    /// For its history: what happened to its row in an app's outbox and what was left out of it, and when (Unix ms).
    #[serde(skip)]
    pub notes: Vec<(Cause, i64)>,
    /// A hash of its language, time zone and due time, in which a replacement may differ too.
    pub timing_hash: String,
    /// Its place among the requests of its key, if it is a row of an outbox or a replacement.
    #[serde(flatten)]
    pub commit: Option<Commit>,
    /// Set if it replaces the earlier mails of its key.
    #[serde(skip)]
    pub change: Option<Change>,
}

/// An attachment to insert.
pub struct NewAttachment {
    /// Its row as JSON.
    pub body: String,
    /// Its name in the file store and its bytes, if it is kept there. It must be uploaded before the row is written.
    pub object: Option<(String, Bytes)>,
}

/// An intent's key and fingerprint under one hashing secret.
#[derive(Clone, Default, Serialize)]
pub struct NewKey {
    /// The hash of the intent's key.
    pub key: String,
    /// The id of the hashing secret that `key` was made with.
    pub secret_id: String,
    /// The fingerprint, hashed with the same secret. One key for each secret has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fingerprint: Option<String>,
    /// Beside it, the fingerprint of version 1, which leaves one-time codes and links out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fingerprint_without_codes: Option<String>,
    /// True if the key is only used to look up earlier mails, and is not stored for a new one.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub is_lookup_only: bool,
}

impl NewIntent {
    /// Whether the request that records the mail also queues it, instead of leaving that to the relay.
    pub fn is_queued_by_request(&self) -> bool {
        self.publish_count == 1
    }

    /// The version under which SQL compares its fingerprint. A replacement has 0, which conflicts with no mail.
    pub(super) const fn compared_version(&self) -> u32 {
        if self.change.is_some() {
            0
        } else {
            self.fingerprint_version
        }
    }

    /// The key under which it is recorded if it is new.
    pub fn key(&self) -> &str {
        let first = self.keys.iter().find(|key| !key.is_lookup_only);
        first.map_or("", |first| &first.key)
    }
}

/// The mail that an intent resulted in: a new one, or the existing one for a duplicate.
#[derive(Clone)]
#[derive_with(row)]
pub struct RecordedIntent {
    /// Its position in the request.
    pub position: usize,
    /// The mail's id.
    pub id: String,
    /// The mail's sequence number in the outbox.
    pub seq: i64,
    /// Its state now.
    pub status: Status,
    /// The cause of that state.
    pub status_cause: String,
    /// The time for which it is scheduled (Unix ms).
    pub not_before: Option<i64>,
    /// If it is canceled: when the app had committed it, or else when it was recorded (Unix ms).
    pub canceled_mail_asked_at: Option<i64>,
    /// If it is canceled: whether the app has replaced or canceled the key since it committed the intent's row.
    pub is_overtaken: bool,
    /// The cause, if `max_per_recipient` has stopped the mail or `per_day` holds it.
    pub limit_cause: Option<String>,
    /// Whether the intent was merged into another's mail by `send_id`, now or when it first came.
    pub is_merged: bool,
    /// Whether the key is already stored with a different fingerprint. Only a replay (a backlog that an app submits)
    /// reports this; other requests are refused.
    pub changed: bool,
    /// `stored` if the mail has this request's one-time codes and links, `reused` if it has an earlier request's.
    pub secret: Option<String>,
}

/// How long a key of Resend's API is remembered, as at Resend.
pub(in crate::db) const EMAILS_KEY_LIFETIME: Duration = Duration::from_secs(24 * 3_600);

/// Options for corrections, replays (backlogs that an app submits) and other special callers.
#[derive(Default)]
pub(in crate::db) struct Options<'a> {
    /// The keys of mails whose lower revisions are to be canceled.
    pub(in crate::db) revisions: &'a [RevisionKey],
    /// The value of `replay_batch` in new rows. With it, [`RecordedIntent::changed`] is reported.
    pub(in crate::db) replay_batch: Option<&'a str>,
    /// Whether to leave the family's counters unchanged.
    pub(in crate::db) skips_counters: bool,
}

/// Builds the part of a transaction that records mails.
///
/// The caller begins a transaction, adds its guards (statements that may abort it), calls [`insert`](Self::insert),
/// adds its own statements, and calls [`commit`](Self::commit). An intent with a known key is a duplicate whatever its
/// content, unless a guard refuses it.
pub(in crate::db) struct Recording<'a> {
    intents: &'a [NewIntent],
    /// The intents as JSON, reduced to little more than what identifies each.
    identities: Value,
    now: Millis,
    options: Options<'a>,
}

#[derive(Serialize)]
struct ContentRow<'a> {
    id: &'a str,
}

#[derive(Serialize)]
struct AttachmentRow<'a> {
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

    /// Begins a repeatable transaction, which first expires old keys and links keys from the app's earlier settings.
    /// Every request of an app or a form begins this way.
    pub(in crate::db) fn begin(&self) -> TransactionBuilder {
        let mut transaction = TransactionBuilder::repeatable_write();
        transaction.set_kind(need_of(self.intents).map_or(TransactionKind::Other, TransactionKind::CanWait));
        if self.intents.iter().any(|intent| intent.via_emails) {
            let recorded_until = self.now.minus(EMAILS_KEY_LIFETIME);
            transaction.add(query!("intake/expire_keys", intents = &self.identities, recorded_until));
        }
        transaction.add_all(former::link_earlier_mails(self.intents));
        transaction.add_all(changes::make_room(self.intents, self.now));
        transaction
    }

    /// Adds the statements that insert the new mails with their keys, contents and attachments.
    pub(in crate::db) fn insert(&self, transaction: &mut TransactionBuilder) {
        let (intents, now) = (self.intents, self.now);
        let (mut contents, mut attachments, mut recipients) = (Vec::new(), Vec::new(), Vec::new());
        for intent in intents.iter().filter(|intent| !intent.skips_insert) {
            let id = &intent.id;
            if !intent.content.is_empty() {
                contents.push((ContentRow { id }, &*intent.content));
            }
            for (position, file) in intent.attachments.iter().enumerate() {
                let object = file.object.as_ref().map(|(key, _)| key.as_str());
                attachments.push((AttachmentRow { id, position, object }, file.body.as_str()));
            }
            if !intent.recipients.is_empty() {
                recipients.push((id, &intent.recipients));
            }
        }
        transaction.add(query!(
            "intake/record_mails",
            intents = json(&intents),
            now,
            replay = self.options.replay_batch
        ));
        transaction.add(query!("intake/record_keys", intents = &self.identities));
        if intents.iter().any(|intent| intent.send_id.is_some()) {
            transaction.add(query!("intake/record_merged_keys", intents = &self.identities));
        }
        if !recipients.is_empty() {
            transaction.add(query!("intake/record_recipients", recipients = json(&recipients)));
        }
        // `lists` packs the long texts into as few SQL arguments as the database's size limit allows.
        for contents in lists(contents) {
            transaction.add(contents.bind(query!("intake/record_contents"), CONTENT_PARAMETERS));
        }
        for attached in lists(attachments) {
            transaction.add(query!(
                "intake/record_attachments",
                attachments = attached.items,
                long_text = attached.long_text
            ));
        }
        // Stop the mails that exceed their family's limit for one recipient.
        transaction.add_all(limit::statement(intents, self.options.revisions, now));
        // Hold back the mails that exceed their app's daily quota.
        daily::hold_new(transaction, intents, now);
        transaction.add_all(revisions::statements(self.options.revisions, intents, now));
        transaction.add_all(mark_readdressed(intents, now));
        transaction.add_all(send_secrets::statements(intents, &self.identities));
        let mut notes = Vec::new();
        for intent in intents {
            notes.extend(intent.notes.iter().map(|(cause, at)| (&intent.id, cause.as_str(), at)));
        }
        if !notes.is_empty() {
            transaction.add(query!("intake/record_notes", notes = json(&notes)));
        }
        transaction.add_all(changes::cancel_overtaken(intents, &self.identities, now));
        if !self.options.skips_counters {
            transaction.add(query!("intake/count_duplicates", intents = &self.identities));
            if intents.iter().any(|intent| intent.status == Status::Shadowed) {
                transaction.add(query!("intake/count_shadowed", intents = &self.identities, now));
            }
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
