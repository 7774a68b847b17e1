//! The operators' endpoints for suppressions, which block mail to a recipient for one family or for all.
//!
//! An address is personal data. It is accepted only in a request body, never in a URL, and responses contain only its
//! hash.

mod addresses;
mod export;
mod import;
mod lift_bounces;

use futures_util::future::try_join;
use serde::Deserialize;

pub(crate) use self::addresses::ADDRESSES_MAX;
pub(crate) use self::export::{ExportedSuppressions, export};
pub(crate) use self::import::{ImportedSuppressions, import};
pub(crate) use self::lift_bounces::{LiftedBounces, lift_bounces};
use super::causes::refused::RefusedMail;
use super::handler::{Context, Failure, optional_time, time};
use crate::config::Config;
use crate::db::monitoring::refusals;
use crate::db::operate::mails::RecentMail;
use crate::db::operate::suppressions::{self, Change, Entry, Lifted, SuppressionKey};
use crate::http::lists::{Page, is_sha256, note, query_invalid};
use crate::http::responses::{Paged, Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::delivery::EventKind;
use crate::mail::facts::{Complaint, WITH_UNSUBSCRIBE};
use crate::mail::message::address::{self, Address};
use crate::mail::proof::keys::recipient_hash;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::World;

const ALL_FAMILIES: &str = "*";

pub(crate) async fn list<W: World>(
    Context {
        world, config, request, ..
    }: Context<'_, W>,
) -> Result<Paged<Suppression>, Failure> {
    let page = Page::of(request)?;
    let includes_ended = match request.parameter("all").as_deref() {
        None | Some("false") => false,
        Some("true") => true,
        Some(_) => return Err(query_invalid().into()),
    };
    // The cursor, `HASH.FAMILY.CREATED_AT`, names the last entry of the previous page. The newest entries come first.
    let parts = Vec::from_iter(page.after.iter().flat_map(|cursor| cursor.splitn(3, '.')));
    let (cursor_time, recipient_hash, family) = match parts[..] {
        [] => (i64::MAX, "", ""),
        [hash, family, at] => (at.parse().map_err(|_| query_invalid())?, hash, family),
        _ => return Err(query_invalid().into()),
    };
    let after = (cursor_time, SuppressionKey { recipient_hash, family });
    let now = world.now();
    let entries = suppressions::list(world.database(), now, includes_ended, after, page.rows_max()).await?;
    let cursor_of = |entry: &Entry| format!("{}.{}.{}", entry.recipient_hash, entry.family, entry.created_at);
    Ok(page.respond(&entries, cursor_of, |entry| describe_suppression(entry, config, now)))
}

/// Names a recipient by exactly one of the two members.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct RecipientArguments {
    address: Option<String>,
    recipient_hash: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct SuppressArguments {
    address: Option<String>,
    recipient_hash: Option<String>,
    family: Option<String>,
    #[serde(default)]
    reason: Reason,
    until: Option<String>,
    note: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct LiftArguments {
    address: Option<String>,
    recipient_hash: Option<String>,
    family: Option<String>,
    created_at: Option<String>,
    note: Option<String>,
}

/// Why somebody is suppressed; the words are those of the database column.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Reason {
    Bounced,
    Complained,
    Unsubscribed,
    #[default]
    Manual,
}

impl Reason {
    const fn as_str(self) -> &'static str {
        match self {
            Self::Bounced => "bounced",
            Self::Complained => "complained",
            Self::Unsubscribed => "unsubscribed",
            Self::Manual => "manual",
        }
    }
}

/// Parses the argument `address`.
pub(super) fn parse_address(text: &str) -> Result<Address, Failure> {
    address::parse(text).map_err(|_| {
        Failure::refused(
            RefusalCode::AddressInvalid,
            "Send one address, in the format of an email's to field.",
        )
    })
}

/// Returns the recipient's hash from the address or the hash in the request.
fn recipient_hash_of(config: &Config, address: Option<String>, hash: Option<String>) -> Result<String, Failure> {
    match (address, hash) {
        (Some(text), None) => Ok(recipient_hash(&config.recipient_secret, &parse_address(&text)?)),
        (None, Some(hash)) if is_sha256(&hash) => Ok(hash.to_ascii_lowercase()),
        _ => Err(Failure::refused(
            RefusalCode::RecipientRequired,
            "Send exactly one of address and recipientHash; a hash has 64 hexadecimal digits.",
        )),
    }
}

/// What a suppression covers: the family that the argument names, or else what its reason stops. Somebody who has
/// unsubscribed still gets her receipts.
fn scope_of<'a>(config: &Config, reason: Reason, family: Option<&'a str>) -> Result<&'a str, Failure> {
    match (family, reason) {
        (None, Reason::Unsubscribed) if !config.policy.families().any(|family| family.unsubscribe) => {
            Err(Failure::refused(
                RefusalCode::FamilyUnknown,
                "No family has unsubscribe = true, so this would stop nothing. Name the family that these people have left.",
            ))
        }
        (Some(WITH_UNSUBSCRIBE), _) | (None, Reason::Unsubscribed) => Ok(WITH_UNSUBSCRIBE),
        _ => known_family(config, family),
    }
}

/// Checks that an argument names a configured family or `*`, which is also the default.
pub(super) fn known_family<'a>(config: &Config, family: Option<&'a str>) -> Result<&'a str, Failure> {
    let family = family.unwrap_or(ALL_FAMILIES);
    if family != ALL_FAMILIES && config.policy.family(family).is_none() {
        return Err(Failure::refused(
            RefusalCode::FamilyUnknown,
            "Send a family of this version, or * for all.",
        ));
    }
    Ok(family)
}

pub(crate) async fn suppress<W: World>(context: Context<'_, W>) -> Result<Suppression, Failure> {
    let Context { world, config, .. } = context;
    let now = world.now();
    let arguments: SuppressArguments = context.request.json_body()?;
    if arguments
        .address
        .as_deref()
        .is_some_and(|text| text.trim_start().starts_with("*@"))
    {
        return Err(Failure::refused(
            RefusalCode::AddressInvalid,
            "Send one person's address. A whole domain cannot be suppressed, so refuse it in your app.",
        ));
    }
    let recipient_hash = recipient_hash_of(config, arguments.address, arguments.recipient_hash)?;
    let family = scope_of(config, arguments.reason, arguments.family.as_deref())?;
    let invalid_until = || {
        Failure::refused(
            RefusalCode::UntilInvalid,
            "Send an RFC 3339 time with an offset that is still to come, or leave until out.",
        )
    };
    let until = optional_time(arguments.until.as_deref(), invalid_until)?;
    if until.is_some_and(|at| at <= now) {
        return Err(invalid_until());
    }
    let note = note(arguments.note)?;
    let key = SuppressionKey {
        recipient_hash: &recipient_hash,
        family,
    };
    let attribution = context.operator.attribution(note.as_deref(), now);
    let entry = suppressions::suppress(world.database(), key, arguments.reason.as_str(), until, &attribution).await?;
    Ok(describe_suppression(&entry, config, now))
}

/// Ends a suppression. With `createdAt`, it fails if a newer suppression has replaced the one that the operator saw.
pub(crate) async fn lift<W: World>(context: Context<'_, W>) -> Result<Suppression, Failure> {
    let now = context.world.now();
    let arguments: LiftArguments = context.request.json_body()?;
    let recipient_hash = recipient_hash_of(context.config, arguments.address, arguments.recipient_hash)?;
    let created_at = optional_time(arguments.created_at.as_deref(), || {
        Failure::refused(
            RefusalCode::CreatedAtInvalid,
            "Send createdAt as the list or the look-up shows it, or leave it out.",
        )
    })?;
    let note = note(arguments.note)?;
    let key = SuppressionKey {
        recipient_hash: &recipient_hash,
        // Any family is accepted, because one that was removed may have left entries.
        family: arguments.family.as_deref().unwrap_or(ALL_FAMILIES),
    };
    let attribution = context.operator.attribution(note.as_deref(), now);
    let has_link = context.config.policy.has_unsubscribe_link(key.family);
    match suppressions::lift(context.world.database(), key, has_link, created_at, &attribution).await? {
        Lifted::Done(entry) => Ok(describe_suppression(&entry, context.config, now)),
        Lifted::Changed => Err(Failure::refused(
            RefusalCode::SuppressionChanged,
            "The suppression does not match createdAt, or a bounce or complaint has arrived meanwhile. Nothing was lifted; look it up and decide anew.",
        )),
        Lifted::NotThere => Err(Failure::refused(
            RefusalCode::NoSuchSuppression,
            "No suppression of this recipient and family is in force. Leave the family out for a bounce or a complaint, and name with-unsubscribe for an imported unsubscriber. `sealpost explain ADDRESS` shows the command for each suppression.",
        )),
    }
}

/// Responds with one recipient's suppressions and their history, latest mails, and refused requests.
pub(crate) async fn look_up<W: World>(context: Context<'_, W>) -> Result<Recipient, Failure> {
    let arguments: RecipientArguments = context.request.json_body()?;
    let hash = recipient_hash_of(context.config, arguments.address, arguments.recipient_hash)?;
    let now = context.world.now();
    let database = context.world.database();
    let ((entries, history, mails), refused) = try_join(
        suppressions::look_up(database, &hash),
        refusals::of_recipient(database, &hash),
    )
    .await?;
    let entries: Vec<_> = entries
        .iter()
        .map(|entry| describe_suppression(entry, context.config, now))
        .collect();
    Ok(Recipient {
        history: Vec::from_iter(history.into_iter().map(|change| describe_change(change, &entries))),
        entries,
        mails: mails.into_iter().map(|row| describe_mail(row, &hash)).collect(),
        refused: refused.into_iter().map(RefusedMail::from).collect(),
        recipient_hash: hash,
    })
}

fn describe_suppression(entry: &Entry, config: &Config, now: Millis) -> Suppression {
    let complaint = Complaint::of(entry.complained_about.as_deref(), &|name| {
        config.policy.has_unsubscribe_link(name)
    });
    let is_narrow = complaint == Complaint::AboutMailings && entry.spares_from.is_some_and(|from| from <= now.get());
    Suppression {
        recipient_hash: entry.recipient_hash.clone(),
        family: entry.family.clone(),
        stops: if is_narrow { WITH_UNSUBSCRIBE } else { &entry.family }.to_owned(),
        reason: entry.reason.clone(),
        in_force: entry.in_force(now),
        until: entry.until.map(time),
        lifted_at: entry.lifted_at.map(time),
        created_at: time(entry.created_at),
        outbox_id: entry.outbox_id.clone(),
    }
}

fn describe_change(change: Change, entries: &[Suppression]) -> SuppressionChange {
    // Only the entry knows which families a complaint was about.
    let entry = entries
        .iter()
        .find(|entry| entry.family == change.family && entry.reason == change.reason);
    SuppressionChange {
        change: change.change,
        stops: entry.map_or(&change.family, |entry| &entry.stops).clone(),
        family: change.family,
        reason: change.reason,
        until: change.until.map(time),
        outbox_id: change.outbox_id,
        at: time(change.at),
    }
}

/// Describes a mail with its result for the recipient `hash`, which can differ from that of its other recipients.
fn describe_mail(mail: RecentMail, hash: &str) -> RecipientMail {
    let outcome = mail.outcomes.of(Some(hash));
    RecipientMail {
        id: mail.id,
        family: mail.family,
        status: outcome.status,
        cause: outcome.cause,
        delivery: outcome.delivery.map(EventKind::as_str),
        created_at: time(mail.created_at),
    }
}

responses! {
    /// One recipient's suppressions and latest mails.
    struct Recipient {
        recipient_hash: String,
        entries: Vec<Suppression>,
        history: Vec<SuppressionChange>,
        mails: Vec<RecipientMail>,
        refused: Vec<RefusedMail>,
    }

    /// A recipient to whom mail is blocked.
    struct Suppression {
        recipient_hash: String,
        /// A family, `with-unsubscribe` for all that have an unsubscribe link, or `*`. A lift names it.
        family: String,
        /// The same, except that a complaint about mail with an unsubscribe link stops only `with-unsubscribe`.
        stops: String,
        reason: String,
        in_force: bool,
        until: Option<Time>,
        lifted_at: Option<Time>,
        created_at: Time,
        outbox_id: Option<String>,
    }

    /// One change of a suppression.
    struct SuppressionChange {
        change: String,
        family: String,
        /// The same, except that a complaint about mail with an unsubscribe link stops only `with-unsubscribe`.
        stops: String,
        reason: String,
        until: Option<Time>,
        outbox_id: Option<String>,
        at: Time,
    }

    /// One mail to a recipient.
    struct RecipientMail {
        id: String,
        family: String,
        status: Status,
        cause: String,
        delivery: Option<&'static str>,
        created_at: Time,
    }
}
