//! Suppressions: who must not be written to, since when and why. An address is personal data: it comes in a body, never
//! in a path or a query, and only its hash goes back.

use serde::Deserialize;

use super::handler::{Context, Failure};
use super::story::time;
use crate::config::Config;
use crate::db::operate::mails::Latest;
use crate::db::operate::suppressions::{self, Change, Entry, Lifted, List, Subject};
use crate::http::answers::{Paged, Time, answers};
use crate::http::lists::{Page, is_sha256, note, query_invalid};
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::mail::delivery::EventKind;
use crate::mail::message::address;
use crate::mail::proof::keys::recipient_hash;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::{Clock as _, World};

/// Every family.
const ALL_FAMILIES: &str = "*";
/// The most addresses of one request.
pub(crate) const ADDRESSES_MAX: usize = 1_000;

pub(crate) async fn list<W: World>(
    Context { world, request, .. }: Context<'_, W>,
) -> Result<Paged<Suppression>, Failure> {
    let page = Page::of(request)?;
    let listed = match request.parameter("all").as_deref() {
        None | Some("false") => suppressions::Listed::InForce,
        Some("true") => suppressions::Listed::All,
        Some(_) => return Err(query_invalid().into()),
    };
    let after = match page.after.as_deref().map(|cursor| cursor.split_once('.')) {
        None => None,
        Some(Some((recipient_hash, family))) => Some(Subject { recipient_hash, family }),
        Some(None) => return Err(query_invalid().into()),
    };
    let now = world.clock().now();
    let entries = suppressions::list(world.database(), now, listed, after, page.rows_max()).await?;
    Ok(page.answer(
        &entries,
        |entry| format!("{}.{}", entry.recipient_hash, entry.family),
        |entry| shown(entry, now),
    ))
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

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ImportArguments {
    addresses: Vec<String>,
    reason: Reason,
    family: Option<String>,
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

/// Returns the recipient's hash from the address or the hash in the request.
fn recipient_hash_of(config: &Config, address: Option<&str>, hash: Option<&str>) -> Result<String, Response> {
    match (address, hash) {
        (Some(text), None) => match address::parse(text) {
            Ok(address) => Ok(recipient_hash(&config.recipient_secret, &address)),
            Err(_) => Err(Response::problem(
                RefusalCode::AddressInvalid,
                "Send one address, as an intent has it in to.",
            )),
        },
        (None, Some(hash)) if is_sha256(hash) => Ok(hash.to_ascii_lowercase()),
        (None, Some(_)) | (None, None) | (Some(_), Some(_)) => Err(Response::problem(
            RefusalCode::RecipientRequired,
            "Send exactly one of address and recipientHash; a hash has 64 hexadecimal digits.",
        )),
    }
}

fn known_family<'a>(config: &Config, family: Option<&'a str>) -> Result<&'a str, Response> {
    let family = family.unwrap_or(ALL_FAMILIES);
    if family != ALL_FAMILIES && config.policy.family(family).is_none() {
        return Err(Response::problem(
            RefusalCode::FamilyUnknown,
            "Send a family of this version, or * for all.",
        ));
    }
    Ok(family)
}

pub(crate) async fn suppress<W: World>(context: Context<'_, W>) -> Result<Suppression, Failure> {
    let Context { world, config, .. } = context;
    let now = world.clock().now();
    let arguments: SuppressArguments = context.request.json_body()?;
    let recipient_hash = recipient_hash_of(
        config,
        arguments.address.as_deref(),
        arguments.recipient_hash.as_deref(),
    )?;
    let family = known_family(config, arguments.family.as_deref())?;
    let until = arguments.until.as_deref().map(Millis::parse_rfc3339).transpose();
    let Some(until) = until.ok().filter(|until| until.is_none_or(|at| at > now)) else {
        return Err(Failure::refused(
            RefusalCode::UntilInvalid,
            "Send an RFC 3339 time with an offset that is still to come, or leave until out.",
        ));
    };
    let note = note(arguments.note)?;
    let subject = Subject {
        recipient_hash: &recipient_hash,
        family,
    };
    let attribution = context.operator.attribution(note.as_deref(), now);
    let entry = suppressions::suppress(
        world.database(),
        subject,
        arguments.reason.as_str(),
        until,
        &attribution,
    )
    .await?;
    Ok(shown(&entry, now))
}

/// Each reason stops what it would stop if Sealpost had seen the bounce, the complaint or the unsubscription itself.
pub(crate) async fn import<W: World>(context: Context<'_, W>) -> Result<ImportedSuppressions, Failure> {
    let Context { world, config, .. } = context;
    let arguments: ImportArguments = context.request.json_body()?;
    if !(1..=ADDRESSES_MAX).contains(&arguments.addresses.len()) {
        return Err(Failure::refused(
            RefusalCode::RecipientRequired,
            "Send 1 to 1000 addresses.",
        ));
    }
    let families: Vec<&str> = match (arguments.reason, arguments.family.as_deref()) {
        (Reason::Unsubscribed, None) => {
            let with_link = config.policy.families().filter(|family| family.unsubscribe);
            with_link.map(|family| family.name).collect()
        }
        (_, family) => vec![known_family(config, family)?],
    };
    if families.is_empty() {
        return Err(Failure::refused(
            RefusalCode::FamilyUnknown,
            "No family has unsubscribe = true. Name the family that these people have left.",
        ));
    }
    let note = note(arguments.note)?;
    let hash = |text: &String| Some(recipient_hash(&config.recipient_secret, &address::parse(text).ok()?));
    let hashes: Vec<Option<String>> = arguments.addresses.iter().map(hash).collect();
    let valid: Vec<&str> = hashes.iter().filter_map(Option::as_deref).collect();
    let list = List {
        hashes: &valid,
        families: &families,
        reason: arguments.reason.as_str(),
        spares_requested: matches!(arguments.reason, Reason::Complained) && families == [ALL_FAMILIES],
    };
    let attribution = context.operator.attribution(note.as_deref(), world.clock().now());
    let counts = suppressions::import(world.database(), list, &attribution).await?;
    let lifted_hashes: Vec<&str> = counts.lifted.split(',').collect();
    let (mut invalid, mut lifted) = (Vec::new(), Vec::new());
    for (position, hash) in (0..).zip(&hashes) {
        match hash.as_deref() {
            None => invalid.push(position),
            Some(hash) if lifted_hashes.contains(&hash) => lifted.push(position),
            Some(_) => {}
        }
    }
    Ok(ImportedSuppressions {
        families: families.into_iter().map(str::to_owned).collect(),
        suppressed: counts.suppressed,
        unchanged: counts.unchanged,
        lifted,
        invalid,
    })
}

pub(crate) async fn lift<W: World>(context: Context<'_, W>) -> Result<Suppression, Failure> {
    let Context { world, config, .. } = context;
    let now = world.clock().now();
    let arguments: LiftArguments = context.request.json_body()?;
    let recipient_hash = recipient_hash_of(
        config,
        arguments.address.as_deref(),
        arguments.recipient_hash.as_deref(),
    )?;
    let Ok(created_at) = arguments.created_at.as_deref().map(Millis::parse_rfc3339).transpose() else {
        return Err(Failure::refused(
            RefusalCode::CreatedAtInvalid,
            "Send createdAt as the list or the look-up shows it, or leave it out.",
        ));
    };
    let note = note(arguments.note)?;
    let subject = Subject {
        recipient_hash: &recipient_hash,
        // Any family is accepted, because one that was removed may have left entries.
        family: arguments.family.as_deref().unwrap_or(ALL_FAMILIES),
    };
    let attribution = context.operator.attribution(note.as_deref(), now);
    match suppressions::lift(world.database(), subject, created_at, &attribution).await? {
        Lifted::Done(entry) => Ok(shown(&entry, now)),
        Lifted::Changed => Err(Failure::refused(
            RefusalCode::SuppressionChanged,
            "The suppression is another one than createdAt names. Nothing was lifted; look it up and decide anew.",
        )),
        Lifted::NotThere => Err(Failure::refused(
            RefusalCode::NoSuchSuppression,
            "No suppression of this recipient and family is in force.",
        )),
    }
}

pub(crate) async fn look_up<W: World>(context: Context<'_, W>) -> Result<Recipient, Failure> {
    let Context { world, config, .. } = context;
    let arguments: RecipientArguments = context.request.json_body()?;
    let hash = recipient_hash_of(
        config,
        arguments.address.as_deref(),
        arguments.recipient_hash.as_deref(),
    )?;
    let now = world.clock().now();
    let (entries, history, mails) = suppressions::look_up(world.database(), &hash).await?;
    Ok(Recipient {
        recipient_hash: hash.clone(),
        entries: entries.iter().map(|entry| shown(entry, now)).collect(),
        history: history.iter().map(change).collect(),
        mails: mails.iter().map(|one| mail(one, &hash)).collect(),
    })
}

fn shown(entry: &Entry, now: Millis) -> Suppression {
    Suppression {
        recipient_hash: entry.recipient_hash.clone(),
        family: entry.family.clone(),
        reason: entry.reason.clone(),
        in_force: entry.in_force(now),
        until: entry.until.map(time),
        lifted_at: entry.lifted_at.map(time),
        created_at: time(entry.created_at),
        outbox_id: entry.outbox_id.clone(),
    }
}

fn change(change: &Change) -> SuppressionChange {
    SuppressionChange {
        change: change.change.clone(),
        family: change.family.clone(),
        reason: change.reason.clone(),
        until: change.until.map(time),
        outbox_id: change.outbox_id.clone(),
        at: time(change.at),
    }
}

fn mail(mail: &Latest, hash: &str) -> RecipientMail {
    let reached = mail.reach.of(Some(hash));
    RecipientMail {
        id: mail.id.clone(),
        family: mail.family.clone(),
        status: reached.status,
        cause: reached.cause(&mail.cause).to_owned(),
        delivery: reached.delivery.map(EventKind::as_str),
        created_at: time(mail.created_at),
    }
}

answers! {
    /// One recipient's suppressions and latest mails.
    struct Recipient {
        recipient_hash: String,
        entries: Vec<Suppression>,
        history: Vec<SuppressionChange>,
        mails: Vec<RecipientMail>,
    }

    /// A recipient who must not be written to.
    struct Suppression {
        recipient_hash: String,
        family: String,
        reason: String,
        in_force: bool,
        until: Option<Time>,
        lifted_at: Option<Time>,
        created_at: Time,
        outbox_id: Option<String>,
    }

    /// What became of a list. `lifted` and `invalid` are positions in `addresses`, from 0.
    struct ImportedSuppressions {
        families: Vec<String>,
        suppressed: i64,
        unchanged: i64,
        lifted: Vec<i64>,
        invalid: Vec<i64>,
    }

    /// One change of a suppression.
    struct SuppressionChange {
        change: String,
        family: String,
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
