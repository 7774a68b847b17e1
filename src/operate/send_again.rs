//! `POST /v1/intents/{id}/send-again`: an operator sends a copy of a finished mail, to the same recipients, one of
//! them, or a corrected address.
//!
//! The copy is a new mail with the original's content, attachments and family. If the original is a dead letter (it
//! could not be sent, and waits for an operator), the copy replaces it. The steps are:
//!
//! 1. If the request repeats an `orderId` (the operator's idempotency key), return the copy that was made for it.
//! 2. Check that the original may still be sent (`sendable.rs`), and build the copy as if its app had submitted it.
//! 3. Record the copy. That transaction fails if the original has changed since it was read.

use serde::Deserialize;

use super::audience::{Audience, Chosen};
use super::handler::{Context, Done, Failure, no_such_intent};
use super::sendable::{CONTENT_GONE, Obstacle, check_sendable};
use crate::config::Config;
use crate::db::facts::read_for_mails;
use crate::db::intake::record::NewIntent;
use crate::db::operate::message::{CopyRow, Original};
use crate::db::operate::send_again::{
    CONTENT_EXISTS, FIRST_COPY, NOT_SUPPRESSED, ONE_COPY_EACH, ORIGINAL_UNCHANGED, Occasion, original, record_copy,
};
use crate::http::lists::note;
use crate::http::responses::{ProblemDocument, responses};
use crate::mail::codes::{Cause, RefusalCode};
use crate::mail::family::{Family, HiddenFrom};
use crate::mail::id::{UUID, is_uuid, request_id};
use crate::mail::intent::{Intent, Window};
use crate::mail::message::address;
use crate::mail::message::content::MailContent;
use crate::mail::message::headers::MESSAGE_ID;
use crate::mail::owed::Skip;
use crate::mail::proof::identity::{Identity, KeyValue};
use crate::mail::proof::keys::{business_key, recipient_hash};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::intake::{build_response, new_intents};
use crate::ports::World;
use crate::ports::database::DatabaseError;

pub(crate) use super::sendable::CanSendAgain;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct SendAgainArguments {
    /// Sends the copy only to this address, which may be a new one.
    to: Option<String>,
    /// Sends the copy only to the original's recipient with this address hash. It cannot be combined with `to`.
    recipient_hash: Option<String>,
    /// Whose address `to` is: a recipient's address, hash or number, or `nobody`.
    whose: Option<String>,
    /// The operator's comment for the log.
    note: Option<String>,
}

/// Sends a mail again.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Done<NewCopy>, Failure> {
    let Context { world, config, .. } = context;
    let id = context.mail_id()?;
    let arguments: SendAgainArguments = context.request.json_body()?;
    let note = note(arguments.note)?;
    let to = arguments.to.as_deref().map(address::parse).transpose().map_err(|_| {
        Failure::refused(
            RefusalCode::AddressInvalid,
            "Send one address as to, or leave it out for the same recipients.",
        )
    })?;
    let (source_mail, copies, outcomes) = original(world.database(), id).await?.ok_or_else(no_such_intent)?;
    let refused = |(code, detail): Obstacle| -> Failure {
        let problem = ProblemDocument::new(code, detail);
        problem.of_mail(source_mail.status, &source_mail.cause).into()
    };

    let identity = copy_key(&context, id);
    let chosen = Chosen {
        to,
        recipient_hash: arguments.recipient_hash,
        whose: arguments.whose,
    };
    let audience = Audience::of(chosen, &outcomes, config).map_err(refused)?;
    // If this request is a repeat, the first one has already canceled the dead letter with `ReplacedByCopy`.
    let was_dead_letter =
        source_mail.status == Status::DeadLetter || Cause::ReplacedByCopy == source_mail.cause.as_str();
    let replaces_dead_letter = was_dead_letter && source_mail.is_replaced_by_copy_for(audience.stands_for());
    if let Some(copy) = find_earlier_copy(&identity, &source_mail, &copies, config) {
        if !audience.got(copy, &source_mail) {
            return Err(refused(ORDER_ID_REUSED));
        }
        return Ok(Done::from(NewCopy {
            id: Some(copy.id.clone()),
            seq: Some(copy.seq),
            status: copy.status,
            duplicate: true,
            recipients: None,
            not_owed: None,
            warning: None,
            resend_of: id.to_owned(),
            replaces_dead_letter,
        }));
    }

    let now = world.now();
    let (family, mut content) = check_sendable(world, config, &source_mail, now).map_err(refused)?;
    let has_new_address = audience
        .readdress(&mut content, &source_mail, config)
        .map_err(refused)?;
    let recipients = predict_recipients(world, config, id, &content, now).await?;
    let is_left_out = |hash: &str| recipients.iter().any(|one| one.left_out && one.recipient_hash == hash);
    let (not_owed, warning) = audience.objection(&outcomes, is_left_out);
    let intent = copy_intent(&source_mail, family, identity, content, now);
    let copy_row = new_row(world, config, &source_mail, intent, now)?;

    let occasion = if has_new_address {
        Occasion::OtherAddress
    } else {
        Occasion::SameAddress
    };
    let attribution = context.operator.attribution(note.as_deref(), now);
    let stands_for = audience.stands_for();
    let recorded = record_copy(
        world.database(),
        &source_mail,
        &copy_row,
        stands_for,
        occasion,
        &attribution,
    )
    .await
    .map_err(|error| obstacle_of(&error).map_or_else(|| error.into(), refused))?;

    // `build_response` gives the state and queue message of each newly recorded mail, here only of the copy.
    let accepted = build_response(&[copy_row], &recorded, config, now).ok_or(DatabaseError::Shape)?;
    let mail = accepted.mails.first().ok_or(DatabaseError::Shape)?;
    let is_stored = !world.is_dry_run();
    let response = NewCopy {
        id: is_stored.then(|| mail.id.clone()),
        seq: is_stored.then_some(mail.seq),
        status: mail.status,
        duplicate: false,
        recipients: Some(recipients),
        not_owed: not_owed.map(Skip::as_str),
        warning,
        resend_of: id.to_owned(),
        replaces_dead_letter,
    };
    Ok(Done {
        status: 202,
        to_publish: accepted.to_publish,
        ..response.into()
    })
}

/// The precondition of `record_copy` that did not hold, if that is the error.
///
/// Of a dead letter, another copy for the same person is refused with `already_sent_again`, unless the first copy ended
/// unsent.
pub(super) fn obstacle_of(error: &DatabaseError) -> Option<Obstacle> {
    match error.refused_by()? {
        ORIGINAL_UNCHANGED => Some(CHANGED),
        ONE_COPY_EACH | FIRST_COPY => Some(REPLACED),
        CONTENT_EXISTS => Some(CONTENT_GONE),
        NOT_SUPPRESSED => Some(SUPPRESSED),
        _ => None,
    }
}

/// Builds the copy's deduplication key from the original's id and the `orderId` (`operation_id`), so that a repeated
/// request finds the same copy. Without an `orderId` a random id is used, so every request makes a new copy.
pub(super) fn copy_key(context: &Context<'_, impl World>, id: &str) -> Identity {
    let operation_id = context
        .operation_id
        .map_or_else(|| request_id(context.world.random()), str::to_owned);
    // This cannot collide with an app's key, because their field names never contain a space.
    Identity::Tuple(vec![(format!("again {id}"), KeyValue::Text(operation_id))])
}

/// Finds the copy that an earlier request made with this deduplication key (`identity`). A mail's `idempotency_key`
/// contains that key's hash.
fn find_earlier_copy<'a>(
    identity: &Identity,
    source_mail: &Original,
    copies: &'a [CopyRow],
    config: &Config,
) -> Option<&'a CopyRow> {
    // The hashing secret may have been rotated, so try each one. A copy always has revision 0.
    config.keys.accepted().find_map(|secret| {
        let key = business_key(secret, &source_mail.stored.family, identity, 0);
        copies.iter().find(|copy| copy.idempotency_key.contains(&key))
    })
}

/// Predicts which recipients of the copy will be left out because of a suppression or `ALLOWED_RECIPIENTS`.
async fn predict_recipients(
    world: &impl World,
    config: &Config,
    id: &str,
    content: &MailContent,
    now: Millis,
) -> Result<Vec<CopyRecipient>, DatabaseError> {
    // Load the suppressions (in `conditions`) and the original (the only one of `mails`), against which they are
    // matched. A single recipient needs no query, because `record_copy` refuses the copy if they are suppressed.
    let mails_and_conditions = if content.recipients.are_several() {
        Some(read_for_mails(world.database(), &[id], config.send_settings()).await?)
    } else {
        None
    };
    let hash_of = |address| recipient_hash(&config.recipient_secret, address);
    let suppression_of = |address| {
        let (mails, conditions) = mails_and_conditions.as_ref()?;
        conditions.suppression_of_one(&hash_of(address), mails.first()?, now)
    };
    let recipients = || content.recipients.iter().enumerate();
    let suppressed_positions =
        Vec::from_iter(recipients().filter_map(|(position, (_, address))| suppression_of(address).and(Some(position))));
    // This is `None` if the mail can go to nobody.
    let selection = content
        .recipients
        .select(&suppressed_positions, config.allowed_recipients.as_ref());
    let predictions = recipients().map(|(position, (_, address))| CopyRecipient {
        recipient_hash: hash_of(address),
        left_out: selection
            .as_ref()
            .is_none_or(|(_, left_out)| left_out.contains(&position)),
        suppressed_for: suppression_of(address).map(|suppression| suppression.family.clone()),
    });
    Ok(predictions.collect())
}

/// Builds the intent for the copy, as an app would have submitted it.
pub(super) fn copy_intent(
    source_mail: &Original,
    family: &Family,
    identity: Identity,
    mut content: MailContent,
    now: Millis,
) -> Intent {
    // Remove the original's Message-ID, because mailboxes discard a mail whose id they have already seen.
    content
        .head
        .headers
        .retain(|name, _| !name.eq_ignore_ascii_case(MESSAGE_ID));
    let window = Window {
        opens: source_mail.not_before.map(Millis::new).filter(|at| *at > now),
        closes: source_mail.not_after.map(Millis::new),
    };
    Intent {
        family: family.name.to_owned(),
        // An app whose mail has a UUID may be unable to read any other id in its events.
        prefix: if is_uuid(&source_mail.stored.id) {
            UUID
        } else {
            family.prefix
        }
        .to_owned(),
        identity,
        revision: 0,
        content,
        notes: Vec::new(),
        // The next three fields serve to compare an app's repeated request with its first, so a copy needs none.
        fingerprint_body: None,
        optional_members_json: None,
        emails_request_hash: None,
        // `record_copy` copies the attachments within the database.
        attachments: Vec::new(),
        not_before: window.opens,
        not_after: window.closes,
        window,
        delay: None,
        send_id: None,
        replaces: None,
        refusal: None,
        missing_codes: None,
    }
}

/// Builds the copy's database row. It belongs to the original's app, and its size includes the attachments, which SQL
/// copies.
pub(super) fn new_row(
    world: &impl World,
    config: &Config,
    source_mail: &Original,
    intent: Intent,
    now: Millis,
) -> Result<NewIntent, DatabaseError> {
    let row = new_intents(world, config, &[intent], now).pop();
    let row = row.ok_or(DatabaseError::Shape)?;
    let file_bytes = source_mail
        .content_bytes
        .saturating_sub(source_mail.stored.content.as_ref().map_or(0, String::len));
    let original = &source_mail.stored;
    let hidden_from = config.policy.hidden_from(&original.family, original.hidden_from);
    let hidden_from = hidden_from.map(HiddenFrom::as_str);
    Ok(NewIntent {
        hidden_from,
        // The text was built for the family as it is today, and may have a subject that stays hidden.
        search_text: row.search_text.filter(|_| row.hidden_from == hidden_from),
        app: source_mail.app.clone(),
        content_bytes: row.content_bytes.saturating_add(file_bytes),
        // These rows link a mail to its one-time codes. `record_copy` copies them from the original.
        secret_lookup_keys: Vec::new(),
        // The copy is exempt from `max_per_recipient`, so support can reach a person whose limit somebody else has used
        // up.
        limit: None,
        ..row
    })
}

const CHANGED: Obstacle = (
    RefusalCode::NotFinished,
    "The state of this email has just changed, perhaps because somebody retried it or sent it again. Look at it first.",
);
const REPLACED: Obstacle = (
    RefusalCode::AlreadySentAgain,
    "This dead letter was sent again before, and that email takes its place. If the recipient needs one more, send that email again.",
);
const SUPPRESSED: Obstacle = (
    RefusalCode::RecipientSuppressed,
    "This recipient must not be written to. Send it to a corrected address, or lift the suppression first.",
);
const ORDER_ID_REUSED: Obstacle = (
    RefusalCode::OperationKnown,
    "With this orderId the email was sent to other recipients. Nothing was changed now; choose a new orderId.",
);

responses! {
    /// A recipient of the new mail.
    struct CopyRecipient {
        recipient_hash: String,
        /// Whether a suppression or `ALLOWED_RECIPIENTS` keeps the mail from them, as things stand.
        left_out: bool,
        /// The family of that suppression, or `*`.
        suppressed_for: Option<String>,
    }

    /// The new copy of a mail.
    struct NewCopy {
        /// Null in a dry run.
        id: Option<String>,
        seq: Option<i64>,
        status: Status,
        /// Whether an earlier request with this `orderId` has recorded it.
        duplicate: bool,
        /// By position. A duplicate does not have them.
        #[serde(skip_serializing_if = "Option::is_none")]
        recipients: Option<Vec<CopyRecipient>>,
        /// Set if somebody whom it stands for was no longer owed the original: `called_off`, `arrived` or `already_sent_again`. The copy goes out
        /// all the same.
        #[serde(skip_serializing_if = "Option::is_none")]
        not_owed: Option<&'static str>,
        /// For a person: that it may be unwanted, or a second mail for somebody who gets it.
        #[serde(skip_serializing_if = "Option::is_none")]
        warning: Option<&'static str>,
        /// The original mail.
        resend_of: String,
        /// Whether the first mail was a dead letter. It is canceled then, and cannot be retried any more.
        replaces_dead_letter: bool,
    }
}
