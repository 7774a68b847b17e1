//! Turns validated intents (an app's requests for mails) into the rows to insert, with their ids, hashes, sending times
//! and initial states. It writes nothing, and the database later skips the duplicates.
//!
//! The row also decides who puts the mail into the queue. A password reset that is due now is queued by the request
//! itself. A reminder for tomorrow is left to the *relay*, a job that runs every minute and queues each mail that is
//! still waiting at its `relay_at`. Defaults such as priority and deadline come from the mail's *family* (its kind).
//!
//! An intent's *key*, such as an order number, identifies duplicates. The `idempotency_key` does the same at the
//! provider, whereas a `store_key` is only a file's name. A mail's `secret` is its one-time codes and links, whereas
//! `recipient_secret` and `secret_id` refer to the deployment's hashing secrets.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::keys::Hashes;
use crate::config::{Config, Owners};
use crate::db::intake::limit::Limit;
use crate::db::intake::record::{NewAttachment, NewIntent};
use crate::db::stored_mail::StoredMail;
use crate::mail::codes::Cause;
use crate::mail::facts::Recipient;
use crate::mail::family::{Family, Mode};
use crate::mail::id::outbox_id;
use crate::mail::intent::{Intent, SECRET_BYTES_MAX, SECRET_NAME_BYTES_MAX, SECRETS_MAX};
use crate::mail::message::attachment::{
    Attachment, FileContent, REQUEST_DATABASE_BYTES_MAX, SMALL_FILE_BYTES_MAX, StoredFile, base64_len,
};
use crate::mail::message::recipients::{Recipients, Role};
use crate::mail::proof::keys::{FINGERPRINT_VERSION, domain_hash, recipient_hash};
use crate::mail::search::SearchText;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::files::object_key;
use crate::pipeline::quiet_hours::QuietHours;
use crate::pipeline::view::MailView;
use crate::ports::{World, Zones};

/// The most bytes by which content can grow when it inherits an earlier revision's codes and links, with their names
/// and JSON punctuation.
const INHERITED_SECRET_BYTES_MAX: usize = SECRETS_MAX * (SECRET_BYTES_MAX + SECRET_NAME_BYTES_MAX + 8);
/// The priority of a row without a family: the column's own default.
const PRIORITY_DEFAULT: u8 = 5;

/// Makes a row with a new id for each intent. Large files go to the file store, if there is one.
pub(crate) fn new_intents(world: &impl World, config: &Config, intents: &[Intent], now: Millis) -> Vec<NewIntent> {
    build_rows(world, config, intents, &[], now, world.file_store().is_some())
}

/// Like `new_intents`, for intents that apps wrote into the database earlier, at the times in `requested_at`. Default
/// deadlines count from those times, and all files stay in the database.
pub(crate) fn new_intents_without_store(
    world: &impl World,
    config: &Config,
    intents: &[Intent],
    requested_at: &[Millis],
    now: Millis,
) -> Vec<NewIntent> {
    build_rows(world, config, intents, requested_at, now, false)
}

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
        let id = outbox_id(&intent.prefix, now, world.random());
        let mut attachments = Vec::new();
        // An intent that the settings refuse is never inserted, so its files are not needed.
        if intent.refusal.is_none() {
            for (position, attachment) in intent.attachments.iter().enumerate() {
                let size = attachment.content.size();
                // Small files stay in the database, until the request has used up its allowance there.
                let store_key = if has_store && size > SMALL_FILE_BYTES_MAX.min(database_space) {
                    Some(object_key(config, &id, position))
                } else {
                    database_space = database_space.saturating_sub(size);
                    None
                };
                attachments.push(new_attachment(attachment, store_key));
            }
        }
        let requested_at = requested_at.get(index).copied().unwrap_or(now);
        let times = send_times(world.zones(), config, intent, requested_at, now);
        let hashes = Hashes::of_intent(config, &owners, intent);
        let mut row = new_intent(config, intent, hashes, times, id, attachments, now);
        // Mails of one `/emails/batch` request may share a provider call, unless they have attachments (which batch
        // calls do not support) or are bulk (which the relay schedules).
        let may_share = !row.bulk && row.attachments.is_empty() && config.providers.takes_batches_of(&row.family);
        if row.via_emails && intents.len() > 1 && may_share {
            row.batch_of = Some(new.first().unwrap_or(&row).id.clone());
        }
        new.push(row);
    }
    new
}

/// The row of an attachment. If `key` is given, the bytes go to the file store under that name.
fn new_attachment(attachment: &Attachment, key: Option<String>) -> NewAttachment {
    let (Some(key), FileContent::Bytes(bytes)) = (key, &attachment.content) else {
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
    let (recipient_hash, domain_hash) = hashed
        .first()
        .map(|first| (first.hash.clone(), first.domain_hash.clone()))
        .unwrap_or_default();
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
        keys: hashes.keys,
        // The hash of the app's optional label for the mail. While the mail waits, that label creates no second one.
        send_id: hashes.send_id,
        secret_lookup_keys: hashes.secret_lookup_keys,
        // The hashes under the app's earlier name or settings, which find the mails recorded back then.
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

/// When a new mail may be sent.
#[derive(Clone, Copy, Debug)]
struct SendTimes {
    /// The time for which the app asked, regardless of quiet hours and of any delay in recording the mail.
    due: Millis,
    /// The earliest sending time: the start of the period that the app allows (the window) or the end of its delay,
    /// moved past any quiet hours.
    not_before: Option<Millis>,
    /// Whether the mail expires before it may be sent.
    expires_first: bool,
    /// The end of its window, or else its family's default deadline.
    not_after: Option<Millis>,
}

/// The first time from `at` on that is outside the family's quiet hours. If the time zone is invalid, it returns `at`;
/// the queue consumer later sets such a mail aside for an operator.
fn outside_quiet_hours(zones: &impl Zones, family: &Family, zone: Option<&str>, at: Millis) -> Millis {
    QuietHours::of(family, zone)
        .and_then(|hours| hours.earliest_call_at(zones, at))
        .unwrap_or(at)
}

/// By family, the default deadline (Unix ms) of a mail that is scheduled for `at` and names no time zone.
pub(crate) fn default_deadlines(zones: &impl Zones, config: &Config, at: Millis) -> BTreeMap<&'static str, i64> {
    let deadlines = config.policy.families().filter_map(|family| {
        let deadline = family.default_deadline(outside_quiet_hours(zones, family, None, at))?;
        Some((family.name, deadline.get()))
    });
    deadlines.collect()
}

/// Combines window, delay, quiet hours and the default deadline.
///
/// Suppose a mail is requested at 22:00 with a delay of an hour. Its family is quiet from 21:00 to 07:00, and lets
/// mails expire after two hours. The mail is then `due` at 23:00, and is sent not before 07:00 and not after 09:00.
fn send_times(zones: &impl Zones, config: &Config, intent: &Intent, requested_at: Millis, now: Millis) -> SendTimes {
    let family = config.policy.family(&intent.family);
    let zone = intent.content.time_zone.as_deref();
    let after_quiet_hours = |at| family.map_or(at, |family| outside_quiet_hours(zones, family, zone, at));

    let opens = intent.window.opens.max(intent.delay.map(|delay| now.plus(delay)));
    let earliest = opens.unwrap_or(now).max(now);
    let permitted = after_quiet_hours(earliest);
    let not_before = if permitted > earliest { Some(permitted) } else { opens };

    // Recording a mail late must not extend its deadline, so this counts from `requested_at` instead of `now`.
    let due = opens.unwrap_or(requested_at).max(requested_at);
    let not_after = intent
        .window
        .closes
        .or_else(|| family?.default_deadline(after_quiet_hours(due)));
    let expires_first = not_after.is_some_and(|end| permitted >= end);
    SendTimes {
        due,
        // The database requires `not_before < not_after`, so a mail that is never sent keeps its window's start.
        not_before: if expires_first { intent.window.opens } else { not_before },
        expires_first,
        not_after,
    }
}

/// The row that an intent becomes if its key is new.
fn new_intent(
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

    // A family in shadow mode records mails and never sends them. One on hold keeps them waiting.
    let (status, cause) = match family.map(|family| family.mode) {
        Some(Mode::Shadow) => (Status::Shadowed, Cause::ShadowMode),
        Some(Mode::Live | Mode::Hold) | None if times.expires_first => (Status::Expired, Cause::WindowMissed),
        Some(Mode::Hold) => (Status::Pending, Cause::Held),
        Some(Mode::Live) | None => (Status::Pending, Cause::Recorded),
    };
    // A mail that is due before the relay's next run is queued at once, with a delay. The relay queues later mails when
    // they are due, and bulk mails as the rate limit allows.
    let bulk = family.is_some_and(|family| family.bulk);
    let is_queued_now =
        cause == Cause::Recorded && !bulk && not_before.is_none_or(|at| at < now.plus(config.timing.tick));
    let mut relay_at = not_before.unwrap_or(now).max(now);
    if is_queued_now || (cause == Cause::Held && not_before.is_none()) {
        // The relay waits a little, because this request queues the mail itself, or the mail is on hold.
        relay_at = relay_at.plus(config.timing.pending_grace);
    }

    let content = intent.content.to_json();
    // A later version of a mail (a revision) may take over the earlier one's one-time codes, which adds to its size.
    let may_inherit_secrets = intent.revision > 0 && !hashes.secret_lookup_keys.is_empty();
    let inherited_bytes_max = if may_inherit_secrets {
        INHERITED_SECRET_BYTES_MAX
    } else {
        0
    };
    let attachment_bytes: usize = attachments.iter().map(encoded_bytes).sum();
    let base = base_row(config, hashes, &intent.content.recipients);

    // Operators search the mail as they would see it, with its codes and links masked.
    let template = family.and_then(|family| family.template);
    let stored = StoredMail {
        family: intent.family.clone(),
        template: template.map(str::to_owned),
        revision: intent.revision,
        ..StoredMail::default()
    };
    let search_text = intent
        .refusal
        .is_none()
        .then(|| MailView::of_content(&stored, &intent.content, config).search_text());

    // The provider's idempotency key is derived from the intent's key, so that it recognises even a mail that was lost
    // and recorded again. A key of the Resend-compatible API (`/emails`) may be reused after a day, so there the mail's
    // id is used.
    let provider_key = if via_emails { &id } else { &current_key.key };
    NewIntent {
        family: stored.family,
        template,
        search_text: search_text.and_then(SearchText::into_stored),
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
        publish_count: u8::from(is_queued_now),
        not_before: not_before.map(Millis::get),
        not_after: times.not_after.map(Millis::get),
        content_bytes: content
            .len()
            .saturating_add(inherited_bytes_max)
            .saturating_add(attachment_bytes),
        content: content.into(),
        attachments: attachments.into(),
        secret_content: intent.content.secret_json(),
        // `duplicates.rs` later sets this too if an earlier intent of the request has the same key. It counts exact
        // repeats in the first row's `copies`, and marks a repeat with other content as `contradicts`.
        skips_insert: intent.refusal.is_some(),
        ..base
    }
}
