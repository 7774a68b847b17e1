//! Turns validated intents into the rows to insert, with their ids, hashes, sending times and initial states. It writes
//! nothing, and the database later skips the duplicates.
//!
//! The row also decides who puts the mail into the queue. A password reset that is due now is queued by the request
//! itself. A reminder for tomorrow is left to the relay, which queues each mail that is still waiting at its
//! `relay_at`. Defaults such as priority and deadline come from the mail's family.
//!
//! An intent that the current settings refuse (`refusal`) gets a row too, because it may repeat a request that earlier
//! settings accepted. That row serves only to look up the existing mail, and is never inserted.

use std::sync::Arc;

use super::keys::Hashes;
use super::send_times::{SendTimes, send_times};
use crate::config::{Config, Owners};
use crate::db::intake::limit::Limit;
use crate::db::intake::record::{NewAttachment, NewIntent};
use crate::db::stored_mail::StoredMail;
use crate::mail::codes::Cause;
use crate::mail::facts::Recipient;
use crate::mail::family::{Family, HiddenFrom, Mode};
use crate::mail::id::outbox_id;
use crate::mail::intent::{Intent, MailKey, SECRET_BYTES_MAX, SECRET_NAME_BYTES_MAX, SECRETS_MAX};
use crate::mail::message::attachment::{
    Attachment, FileContent, REQUEST_DATABASE_BYTES_MAX, SMALL_FILE_BYTES_MAX, StoredFile, base64_len,
};
use crate::mail::message::recipients::{Recipients, Role};
use crate::mail::order::REQUESTED_AT_MIN;
use crate::mail::proof::keys::{FINGERPRINT_VERSION, domain_hash, recipient_hash, timing_hash};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::files::object_key;
use crate::pipeline::view::MailView;
use crate::ports::World;

/// A corrected version of a mail (a *revision*) may inherit the earlier one's one-time codes and links. This is the
/// most bytes that they add to its content, with their names and JSON punctuation.
const INHERITED_CODES_BYTES_MAX: usize = SECRETS_MAX * (SECRET_BYTES_MAX + SECRET_NAME_BYTES_MAX + 8);
/// The priority of a row without a family: the column's own default.
const PRIORITY_DEFAULT: u8 = 5;

/// Makes a row with a new id for each intent. Large files go to the file store, if there is one.
pub(crate) fn new_intents(world: &impl World, config: &Config, intents: &[Intent], now: Millis) -> Vec<NewIntent> {
    let has_store = world.file_store().is_some();
    build_rows(world, config, intents, &[], now, has_store)
}

/// Like `new_intents`, for intents that apps wrote into a table earlier, at the times in `requested_at`. Delays and
/// default deadlines count from those times, and all files stay in the database.
pub(crate) fn new_intents_without_store(
    world: &impl World,
    config: &Config,
    intents: &[Intent],
    requested_at: &[Millis],
    now: Millis,
) -> Vec<NewIntent> {
    build_rows(world, config, intents, requested_at, now, false)
}

/// An intent without a plausible entry in `requested_at` was requested `now`.
fn build_rows(
    world: &impl World,
    config: &Config,
    intents: &[Intent],
    requested_at: &[Millis],
    now: Millis,
    has_store: bool,
) -> Vec<NewIntent> {
    let owners = Arc::new(Owners::of_caller(config));
    let mut database_space = REQUEST_DATABASE_BYTES_MAX;
    let mut new: Vec<NewIntent> = Vec::with_capacity(intents.len());
    for (index, intent) in intents.iter().enumerate() {
        let id = outbox_id(&intent.prefix, world.id_time().unwrap_or(now), world.id_random());
        let attachments = place_attachments(config, intent, &id, has_store, &mut database_space);
        // A deadline counts from the row's time, unless that is in the future or before September 2001, which happens
        // if the app stores seconds instead of milliseconds.
        let is_plausible = |at: &Millis| (REQUESTED_AT_MIN..now).contains(at);
        let requested_at = requested_at.get(index).copied().filter(is_plausible).unwrap_or(now);
        let times = send_times(world.zones(), config, intent, requested_at, now);
        let hashes = Hashes::of_intent(config, &owners, intent);
        let mut row = mail_row(config, intent, hashes, times, id, attachments, now);
        row.timing_hash = timing_hash(&config.recipient_secret, intent, requested_at);
        // Mails of one `/emails/batch` request may share a provider call, unless they have attachments (which batch
        // calls do not support) or are bulk (which the relay schedules).
        let provider = config.providers.of_family(&row.family);
        let may_share = !row.bulk && row.attachments.is_empty() && config.is_batched(&row.family, provider, true);
        if row.via_emails && intents.len() > 1 && may_share {
            // The id of the request's first mail names the batch.
            row.batch_of = Some(new.first().unwrap_or(&row).id.clone());
        }
        new.push(row);
    }
    new
}

/// The row that an intent becomes if its key, such as an order number, is new. The mail reaches the queue as follows:
///
/// - If it is an ordinary mail that is due before the relay's next run, this request queues it, with a delay if
///   needed. The relay steps in after `pending_grace`, in case the request has crashed.
/// - If it is due later, the relay queues it then.
/// - If it is bulk (part of a mass mailing), the relay queues it as the rate limit allows.
/// - If its family is on hold, it is left to the relay: at its scheduled time, or else after `pending_grace`.
/// - If it will never be sent, as when it has already expired, it has no `relay_at`, and nobody queues it.
fn mail_row(
    config: &Config,
    intent: &Intent,
    hashes: Hashes,
    times: SendTimes,
    id: String,
    attachments: Vec<NewAttachment>,
    now: Millis,
) -> NewIntent {
    let not_before = times.not_before;
    let via_emails = intent.emails_request_hash.is_some();
    let current_key = hashes.current_key();
    let family = config.policy.family(&intent.family);

    let (status, cause) = initial_state(family.map_or(Mode::Live, |family| family.mode), times);
    let bulk = family.is_some_and(|family| family.bulk);
    let is_due_before_relay = not_before.is_none_or(|at| at < now.plus(config.timing.tick));
    let is_queued_now = cause == Cause::Recorded && !bulk && is_due_before_relay;
    let mut relay_at = not_before.unwrap_or(now).max(now);
    if is_queued_now || (cause == Cause::Held && not_before.is_none()) {
        relay_at = relay_at.plus(config.timing.pending_grace);
    }

    let content = intent.content.to_json();
    let attachment_bytes: usize = attachments.iter().map(encoded_bytes).sum();
    let mut content_bytes = content.len() + attachment_bytes;
    // A revision finds the codes to inherit only when it is recorded. Their size is unknown, so assume the most.
    if !hashes.inherits_from.is_empty() {
        content_bytes += INHERITED_CODES_BYTES_MAX;
    }

    let base = base_row(config, hashes, &intent.content.recipients);
    let template = family.and_then(|family| family.template);
    // The provider's idempotency key is derived from the intent's key, so that it recognises even a mail that was lost
    // and recorded again. A key of the Resend-compatible API (`/emails`) may be reused after a day, so there the mail's
    // id is used.
    let provider_key = if via_emails { &id } else { &current_key.key };
    NewIntent {
        family: intent.family.clone(),
        template,
        search_text: search_text(config, intent, template),
        hidden_from: family.and_then(Family::hidden_from).map(HiddenFrom::as_str),
        revision: intent.revision,
        fingerprint: current_key.fingerprint.unwrap_or_default(),
        fingerprint_version: FINGERPRINT_VERSION,
        fingerprint_secret_id: current_key.secret_id,
        // Whether recipients ask for such mail themselves, as with a password reset. Unrelated to `requested_at`.
        requested: family.is_some_and(|family| family.requested),
        limit: family.and_then(|family| Limit::of(family, times.due)),
        daily_limit: config
            .daily_limits
            .iter()
            // The first of a limit's names is the app's current one.
            .find(|limit| limit.names.first() == base.app.as_ref())
            .cloned(),
        via_emails,
        priority: family.map_or(PRIORITY_DEFAULT, |family| family.priority),
        bulk,
        // The final 0 counts operators' resends.
        idempotency_key: format!("sealpost-{provider_key}-0"),
        id,
        status,
        cause: cause.as_str(),
        relay_at: (status == Status::Pending).then_some(relay_at.get()),
        // How often the mail has been queued. The queueing by this request is counted in advance.
        publish_count: u8::from(is_queued_now),
        not_before: not_before.map(Millis::get),
        not_after: times.not_after.map(Millis::get),
        content_bytes,
        content: content.into(),
        attachments: attachments.into(),
        secret_content: intent.content.secret_json(),
        skips_insert: intent.refusal.is_some(),
        notes: intent.notes.iter().map(|&note| (note, now.get())).collect(),
        ..base
    }
}

/// A family in shadow mode records mails and never sends them. One on hold keeps them waiting.
fn initial_state(mode: Mode, times: SendTimes) -> (Status, Cause) {
    match mode {
        Mode::Shadow => (Status::Shadowed, Cause::ShadowMode),
        Mode::Live | Mode::Hold if times.expires_first => (Status::Expired, Cause::WindowMissed),
        Mode::Hold => (Status::Pending, Cause::Held),
        Mode::Live => (Status::Pending, Cause::Recorded),
    }
}

/// Operators search the mail as they would see it, with its codes and links masked.
fn search_text(config: &Config, intent: &Intent, template: Option<&str>) -> Option<String> {
    if intent.refusal.is_some() {
        return None;
    }
    let stored = StoredMail {
        family: intent.family.clone(),
        template: template.map(str::to_owned),
        revision: intent.revision,
        ..StoredMail::default()
    };
    MailView::of_content(&stored, &intent.content, config)
        .search_text()
        .into_stored()
}

/// Makes the rows for the attachments of the mail `id`. Small files stay in the database, until the request has used up
/// its `database_space`. The others go to the file store, if there is one.
fn place_attachments(
    config: &Config,
    intent: &Intent,
    id: &str,
    has_store: bool,
    database_space: &mut usize,
) -> Vec<NewAttachment> {
    let mut rows = Vec::new();
    // An intent that the settings refuse is never inserted, so its files are not needed.
    if intent.refusal.is_none() {
        for (position, attachment) in intent.attachments.iter().enumerate() {
            let size = attachment.content.size();
            let stored_name = if has_store && size > SMALL_FILE_BYTES_MAX.min(*database_space) {
                Some(object_key(config, id, position))
            } else {
                *database_space = database_space.saturating_sub(size);
                None
            };
            rows.push(new_attachment(attachment, stored_name));
        }
    }
    rows
}

/// The row of an attachment. If `stored_name` is given, the bytes go to the file store under that name.
fn new_attachment(attachment: &Attachment, stored_name: Option<String>) -> NewAttachment {
    let (Some(key), FileContent::Bytes(bytes)) = (stored_name, &attachment.content) else {
        return NewAttachment {
            body: attachment.to_json(),
            object: None,
        };
    };
    let content = FileContent::Stored(StoredFile {
        key: key.clone(),
        bytes: bytes.len(),
        sha256: bytes.sha256_hex(),
    });
    NewAttachment {
        body: Attachment {
            content,
            ..attachment.clone()
        }
        .to_json(),
        object: Some((key, bytes.clone())),
    }
}

/// The size of an attachment's row, plus that of its bytes in base64 if those are in the file store.
fn encoded_bytes(file: &NewAttachment) -> usize {
    file.body.len() + file.object.as_ref().map_or(0, |(_, bytes)| base64_len(bytes.len()))
}

/// Returns a row with what every mail has: its app, and the hashes of its keys and recipients. The rest is empty.
pub(crate) fn base_row(config: &Config, hashes: Hashes, recipients: &Recipients) -> NewIntent {
    let hashed = Vec::from_iter(recipients.iter().map(|(role, address)| Recipient {
        hash: recipient_hash(&config.recipient_secret, address),
        domain_hash: domain_hash(&config.recipient_secret, address),
        is_to: role == Role::To,
    }));
    let first = hashed
        .first()
        .map(|first| (first.hash.clone(), first.domain_hash.clone()));
    let (recipient_hash, domain_hash) = first.unwrap_or_default();
    NewIntent {
        recipient_hash,
        domain_hash,
        to_hashes: hashed
            .iter()
            .filter(|recipient| recipient.is_to)
            .map(|recipient| recipient.hash.clone())
            .collect(),
        // A single recipient is stored only in the fields above.
        recipients: if recipients.are_several() { hashed } else { Vec::new() },
        app: config.caller.as_ref().map(|app| app.name.clone()),
        app_tokens: config.caller_tokens(),
        with_link: config.policy.with_unsubscribe(),
        keys: hashes.keys,
        spellings: hashes.spellings,
        canonical_key: hashes.canonical_key,
        // The hash of the app's optional label for the mail. While the mail waits, that label creates no second one.
        send_id: hashes.send_id,
        secret_lookup_keys: hashes.revisionless_keys,
        inherits_from: hashes.inherits_from,
        // The hashes under the app's earlier name or settings, which find the mails recorded back then.
        former: hashes.former,
        ..NewIntent::default()
    }
}

/// A row that only serves to find the calling app's mail with this key.
pub(crate) fn lookup_row(config: &Config, key: &MailKey) -> NewIntent {
    let owners = Arc::new(Owners::of_caller(config));
    let hashes = Hashes::of_family_key(config, &owners, &key.family, &key.identity, key.revision);
    NewIntent {
        keys: hashes.keys,
        spellings: hashes.spellings,
        former: hashes.former,
        ..NewIntent::default()
    }
}

/// Marks the rows as bulk mails, whatever their family. The relay then queues them gradually, so that current mails do
/// not wait behind a backlog.
pub(crate) fn mark_as_bulk(mut new: Vec<NewIntent>, now: Millis) -> Vec<NewIntent> {
    for row in new.iter_mut().filter(|row| row.status == Status::Pending) {
        row.bulk = true;
        row.publish_count = 0;
        row.relay_at = Some(row.not_before.map_or(now.get(), |at| at.max(now.get())));
    }
    new
}
