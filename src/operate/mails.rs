//! `GET /v1/mails`: lists for operators the mails that are waiting, were sent, or did not reach their recipient.

use super::handler::{Context, Failure, optional_time, time};
use crate::db::operate::mails::{ListedMail, MailFilter, MailList, beginning, mails};
use crate::http::lists::{Page, query_invalid, refuse_unknown_family};
use crate::http::responses::{Paged, Time, responses};
use crate::mail::delivery::BounceType;
use crate::ports::World;

/// Where the cure of an unreached mail lies; see `fault.sql`.
pub(super) const FAULTS: &[&str] = &["address", "set_up"];

/// Lists mails.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Paged<Mail>, Failure> {
    let Context {
        world, config, request, ..
    } = context;
    let page = Page::of(request)?;
    let which = match request.parameter("which").as_deref() {
        None if ["fault", "bounceType"]
            .iter()
            .any(|name| request.parameter(name).is_some()) =>
        {
            MailList::Unreached
        }
        None | Some("waiting") => MailList::Waiting,
        Some("sent") => MailList::Sent,
        Some("unreached") => MailList::Unreached,
        Some(_) => return Err(query_invalid().into()),
    };
    // The cursor is `TIME.SEQ`: the time by which this list is sorted (`place`), and the mail's sequence number.
    let after = page.after_place(beginning(which)).ok_or_else(query_invalid)?;
    let invalid_time = || {
        Failure::invalid_query(
            "Send settledFrom and settledUntil as RFC 3339 times with an offset, with which=sent or which=unreached.",
        )
    };
    let from = optional_time(request.parameter("settledFrom").as_deref(), invalid_time)?;
    let until = optional_time(request.parameter("settledUntil").as_deref(), invalid_time)?;
    // A waiting mail has not finished (settled) yet, so these filters cannot apply to it.
    if which == MailList::Waiting && from.or(until).is_some() {
        return Err(invalid_time());
    }
    let family = request.parameter("family");
    let cause = request.parameter("cause").filter(|cause| !cause.is_empty());
    if cause.is_some() && which != MailList::Waiting {
        return Err(Failure::invalid_query("Send cause only with which=waiting."));
    }
    let fault = request.parameter("fault");
    if fault
        .as_deref()
        .is_some_and(|fault| which != MailList::Unreached || !FAULTS.contains(&fault))
    {
        return Err(Failure::invalid_query(
            "Send fault as address or set_up, with which=unreached.",
        ));
    }
    let mail_filter = MailFilter {
        bounce_type: wanted_bounce_type(request.parameter("bounceType").as_deref())?,
        fault: fault.as_deref(),
        family: family.as_deref(),
        cause: cause.as_deref(),
        from,
        until,
    };
    let rows = mails(world.database(), which, mail_filter, after, page.rows_max()).await?;
    // An empty result for a family that is not configured is probably a typo.
    refuse_unknown_family(config, family.as_deref(), rows.len())?;
    Ok(page.respond(&rows, |mail| format!("{}.{}", mail.place, mail.seq), shown))
}

/// Validates the filter `bounceType`.
pub(super) fn wanted_bounce_type(text: Option<&str>) -> Result<Option<&'static str>, Failure> {
    let invalid = || Failure::invalid_query("Send bounceType as permanent, mailbox_full, transient or undetermined.");
    text.map(|text| BounceType::of(text).map(BounceType::as_str).ok_or_else(invalid))
        .transpose()
}

/// Converts a database row to a list entry.
pub(crate) fn shown(mail: &ListedMail) -> Mail {
    let (status, cause, delivery, bounce_type) = match mail.owed.as_slice() {
        [status, cause, delivery, bounce_type] => (
            status,
            cause,
            Some(delivery).filter(|delivery| !delivery.is_empty()),
            BounceType::of(bounce_type),
        ),
        _ => (&mail.status, &mail.cause, mail.delivery.as_ref(), mail.bounce_type),
    };
    Mail {
        id: mail.id.clone(),
        seq: mail.seq,
        family: mail.family.clone(),
        status: status.clone(),
        cause: cause.clone(),
        delivery: delivery.cloned(),
        // An SMTP server refuses at once, so a `failed` or waiting mail can have a type too.
        bounce_type: bounce_type.map(BounceType::as_str),
        created_at: time(mail.created_at),
        waits_until: mail.waits_until.map(time),
        settled_at: mail.settled_at.map(time),
    }
}

// `cause` is the reason code for the mail's `status`, and `delivery` is the provider's report, such as `bounced`.
// `settled_at` is when the mail was sent or ended otherwise.
responses! {
    /// One mail in a list. An unreached mail has the result of a recipient who is still owed it.
    struct Mail {
        id: String,
        seq: i64,
        family: String,
        #[cfg_attr(feature = "schemas", schemars(with = "crate::mail::status::Status"))]
        status: String,
        cause: String,
        delivery: Option<String>,
        /// Why the recipient's side did not take it: `permanent`, `mailbox_full`, `transient` or `undetermined`.
        #[serde(skip_serializing_if = "Option::is_none")]
        bounce_type: Option<&'static str>,
        created_at: Time,
        waits_until: Option<Time>,
        settled_at: Option<Time>,
    }
}
