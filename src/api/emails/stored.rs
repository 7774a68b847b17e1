//! Gets, lists, reschedules and cancels the mails that an app sent through the Resend-compatible API at `/emails`.
//!
//! These responses contain a mail's addresses and content. So an app sees only its own mails, and none that came
//! through Sealpost's own API (`/v1/intents`), whose one-time codes and links no response may show.
//!
//! The parameter `names` identifies the calling app's mails, which are stored under the app's name or under the id of
//! one of its tokens.

use super::errors::agent;
use super::translate::new_time_of;
use crate::config::Config;
use crate::db::emails::{self, Cursor, Email};
use crate::db::intake::limit::Limit;
use crate::db::intake::origin::{Origin, origin};
use crate::http::message::{Request, Response};
use crate::http::responses::{Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::id::normalise_id;
use crate::mail::sorting::Gather as _;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::operate::cancel;
use crate::operate::handler::{Failure, time};
use crate::pipeline::intake::default_deadlines;
use crate::pipeline::view::{MailView, ShownHead, Wording};
use crate::ports::World;

/// The default page size, the same as Resend's.
const LIMIT_DEFAULT: usize = 20;
/// The largest page size.
const LIMIT_MAX: usize = 100;

fn not_found() -> Response {
    Response::problem(
        RefusalCode::NoSuchIntent,
        "This app has sent no email with this id through /emails, or the email is past its retention.",
    )
}

/// `GET /emails/{id}`
pub(super) async fn get<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    names: &[String],
    id: &str,
) -> Result<Response, Failure> {
    let email = emails::read_email(world.database(), names, id)
        .await?
        .ok_or_else(not_found)?;
    let resend_email = to_resend_email(&email, config, request, world.now());
    Ok(Response::json(200, resend_email.ok_or_else(not_found)?))
}

/// `GET /emails`: the newest first.
pub(super) async fn list<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    app: &str,
) -> Result<Response, Failure> {
    let invalid_query = || {
        Failure::refused(
            RefusalCode::QueryInvalid,
            "Send a limit from 1 to 100, and at most one of after and before.",
        )
    };
    let limit = match request.parameter("limit").map(|limit| limit.parse()) {
        None => LIMIT_DEFAULT,
        Some(Ok(limit @ 1..=LIMIT_MAX)) => limit,
        Some(_) => return Err(invalid_query()),
    };
    let [after, before] = ["after", "before"].map(|name| request.parameter(name).map(|id| normalise_id(&id)));
    let cursor = match (&after, &before) {
        (after, None) => Cursor::OlderThan(after.as_deref()),
        (None, Some(before)) => Cursor::NewerThan(before),
        (Some(_), Some(_)) => return Err(invalid_query()),
    };
    // One extra row shows whether there is another page.
    let mut rows = emails::list(world.database(), app, cursor, limit.saturating_add(1)).await?;
    let has_more = rows.len() > limit;
    rows.truncate(limit);
    // Rows are read outwards from the cursor, so those newer than it arrive oldest first.
    if before.is_some() {
        rows.reverse();
    }
    let now = world.now();
    let data: Vec<_> = rows
        .iter()
        .filter_map(|email| Some(to_resend_email(email, config, request, now)?.listed))
        .collect();
    Ok(Response::json(
        200,
        EmailList {
            object: "list",
            has_more,
            data,
        },
    ))
}

/// `PATCH /emails/{id}`: gives a scheduled mail another time.
pub(super) async fn update<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    names: &[String],
    id: &str,
) -> Result<Response, Failure> {
    let now = world.now();
    let at = new_time_of(&request.json_body()?, now)?;
    require_own_mail(world, names, id).await?;
    // The mail's expiry time, and the period in which its recipient's mails are limited, both move with it. They depend
    // on its family, so they are computed for all families, and the SQL picks the right one.
    let deadlines = default_deadlines(world.zones(), config, at.max(now));
    let families = config.policy.families();
    let limits = families
        .filter_map(|family| Some((family.name, Limit::of(family, at.max(now))?)))
        .gather();
    let rescheduled = emails::reschedule(world.database(), names, id, at, &deadlines, &limits, now).await;
    Ok(match rescheduled {
        Ok(true) => Response {
            // The next tick may come too late for the new time.
            publishes_due: at <= now.plus(config.timing.look_ahead()),
            ..Response::json(200, ChangedEmail { object: "email", id })
        },
        Ok(false) => Response::problem(
            RefusalCode::TooLate,
            "Only an email that still waits for its scheduled time can be moved.",
        ),
        Err(error) if error.refused_by() == Some(emails::WITHIN_RECIPIENT_LIMIT) => Response::problem(
            RefusalCode::RecipientLimit,
            "The recipient has too many emails around that time (max_per_recipient). This one keeps its time.",
        ),
        Err(error) => return Err(error.into()),
    })
}

/// `POST /emails/{id}/cancel`. It succeeds only if the mail has certainly not gone out, and never will.
pub(super) async fn cancel<W: World>(world: &W, names: &[String], id: &str) -> Result<Response, Failure> {
    require_own_mail(world, names, id).await?;
    // `None`: no operator is involved.
    Ok(match cancel::cancel(world, id, None).await {
        Ok(response) if response.canceled => Response::json(200, ChangedEmail { object: "email", id }),
        Ok(_) => Response::problem(
            RefusalCode::TooLate,
            "The email is not tried again, but it may have gone out already.",
        ),
        Err(Failure::Refused(refusal)) => refusal,
        Err(failure) => return Err(failure),
    })
}

/// Fails with "not found" unless the calling app sent this mail through `/emails`.
async fn require_own_mail<W: World>(world: &W, names: &[String], id: &str) -> Result<(), Failure> {
    match origin(world.database(), id, names).await? {
        Some(Origin::Emails) => Ok(()),
        Some(Origin::Intents) | None => Err(not_found().into()),
    }
}

/// Converts a mail into Resend's format. Returns `None` if its stored content cannot be read.
fn to_resend_email<'a>(
    email: &'a Email,
    config: &Config,
    request: &Request<'_>,
    now: Millis,
) -> Option<WholeEmail<'a>> {
    let view = MailView::for_app(&email.mail, config)?;
    let Wording { subject, html, text } = view.wording();
    // Resend's response has no member for custom headers.
    let ShownHead {
        from,
        reply_to,
        headers: _,
    } = view.head();
    let [to, cc, bcc] = view.mailboxes();
    let or_null = |list: Vec<String>| Some(list).filter(|list| !list.is_empty());
    let listed = ListedEmail {
        id: &email.mail.id,
        // `reported_id` is the mail's own id, or that of a copy that an operator sent in its place.
        message_id: view.message_id(&email.reported_id),
        from,
        to: Some(to),
        cc: or_null(cc),
        bcc: or_null(bcc),
        reply_to: or_null(reply_to),
        subject: subject.unwrap_or_default(),
        created_at: time(email.created_at),
        scheduled_at: email.not_before.map(time),
        last_event: compatible_event(agent(request), last_event(email, now)),
        sealpost: EmailState {
            status: email.status,
            cause: &email.cause,
        },
    };
    let tags = view
        .tags()
        .into_iter()
        .map(|(name, value)| EmailTag { name, value })
        .collect();
    Some(WholeEmail {
        listed,
        object: "email",
        html,
        text,
        tags,
    })
}

/// Maps a mail's state to Resend's `last_event`. Resend has no value for an unknown outcome, and both `sent` and
/// `failed` could be false, so this adds `unknown`.
fn last_event(email: &Email, now: Millis) -> &str {
    match email.status {
        Status::Pending | Status::Enqueued | Status::Retry if email.not_before > Some(now.get()) => "scheduled",
        // A dead letter is a mail whose attempts have stopped. It has not failed for good, because an operator can
        // retry it.
        Status::Pending | Status::Enqueued | Status::Retry | Status::Processing | Status::DeadLetter => "queued",
        Status::Sent => match email.delivery.as_deref() {
            // `engagement` is `opened` or `clicked`.
            Some("delivered") => email.engagement.as_deref().unwrap_or("delivered"),
            Some("delayed") => "delivery_delayed",
            Some("scheduled") | None => "sent",
            Some(delivery) => delivery,
        },
        Status::Failed | Status::Expired => "failed",
        Status::Suppressed => "suppressed",
        // Sealpost never sends these: an external mail was sent by another system, and a shadowed one is only counted.
        Status::Canceled | Status::External | Status::Shadowed => "canceled",
        Status::Unknown => "unknown",
    }
}

/// Replaces values that the SDKs for Rust and .NET (`resend-sdk`) do not know, because one such value makes them reject
/// a whole list. The substitute claims no false outcome.
fn compatible_event<'a>(agent: &str, last_event: &'a str) -> &'a str {
    match (agent.split('/').next(), last_event) {
        (Some("resend-rs" | "resend-sdk"), "unknown") => "queued",
        (Some("resend-rs"), "suppressed") => "failed",
        _ => last_event,
    }
}

/// A mail as Resend lists it.
// It is not declared with `responses!`, because Resend writes these names in snake case.
#[derive(serde::Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub(crate) struct ListedEmail<'a> {
    id: &'a str,
    message_id: Option<String>,
    from: String,
    to: Option<Vec<String>>,
    cc: Option<Vec<String>>,
    bcc: Option<Vec<String>>,
    reply_to: Option<Vec<String>>,
    subject: String,
    created_at: Time,
    scheduled_at: Option<Time>,
    last_event: &'a str,
    sealpost: EmailState<'a>,
}

responses! {
    /// One page of mails, the newest first.
    struct EmailList<'a> {
        object: &'static str,
        #[serde(rename = "has_more")]
        has_more: bool,
        data: Vec<ListedEmail<'a>>,
    }

    /// A mail that was rescheduled or canceled.
    struct ChangedEmail<'a> {
        object: &'static str,
        id: &'a str,
    }

    /// The mail's state in Sealpost's words.
    struct EmailState<'a> {
        status: Status,
        cause: &'a str,
    }

    /// A mail as Resend shows it.
    struct WholeEmail<'a> {
        #[serde(flatten)]
        listed: ListedEmail<'a>,
        object: &'static str,
        html: Option<String>,
        text: Option<String>,
        tags: Vec<EmailTag>,
    }

    /// A tag of a mail.
    struct EmailTag {
        name: String,
        value: String,
    }
}
