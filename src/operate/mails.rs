//! `GET /v1/mails`: which mails are owed, which went out, and which did not arrive.

use super::handler::{Context, Failure};
use super::story::time;
use crate::db::operate::mails::{ListedMail, Of, Which, beginning, mails};
use crate::http::answers::{Time, answers};
use crate::http::lists::{Page, query_invalid, refuse_unknown_family};
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;
use crate::ports::World;

/// Lists mails.
pub(crate) async fn answer<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context {
        world, config, request, ..
    } = context;
    let page = match Page::of(request) {
        Ok(page) => page,
        Err(refusal) => return Ok(refusal),
    };
    let which = match request.parameter("which").as_deref() {
        None | Some("waiting") => Which::Waiting,
        Some("sent") => Which::Sent,
        Some("unreached") => Which::Unreached,
        Some(_) => return Ok(query_invalid()),
    };
    let Some(after) = page.after_place(beginning(which)) else {
        return Ok(query_invalid());
    };
    let time = |name| {
        request
            .parameter(name)
            .as_deref()
            .map(Millis::parse_rfc3339)
            .transpose()
    };
    let (from, until) = match (time("settledFrom"), time("settledUntil")) {
        (Ok(None), Ok(None)) => (None, None),
        // A waiting mail has no time of settling to filter by.
        (Ok(from), Ok(until)) if which != Which::Waiting => (from, until),
        _ => {
            return Ok(Response::problem(
                RefusalCode::QueryInvalid,
                "Send settledFrom and settledUntil as RFC 3339 times with an offset, with which=sent or which=unreached.",
            ));
        }
    };
    let family = request.parameter("family");
    let cause = request.parameter("cause").filter(|cause| !cause.is_empty());
    if cause.is_some() && which != Which::Waiting {
        return Ok(Response::problem(
            RefusalCode::QueryInvalid,
            "Send cause with which=waiting alone.",
        ));
    }
    let of = Of {
        family: family.as_deref(),
        cause: cause.as_deref(),
        from,
        until,
    };
    let rows = mails(world.database(), which, of, after, page.rows_max()).await?;
    if let Some(refusal) = refuse_unknown_family(config, family.as_deref(), !rows.is_empty()) {
        return Ok(refusal);
    }
    Ok(page.answer(&rows, |mail| format!("{}.{}", mail.place, mail.seq), shown))
}

/// One mail, as lists have it.
pub(crate) fn shown(mail: &ListedMail) -> Mail<'_> {
    Mail {
        id: &mail.id,
        seq: mail.seq,
        family: &mail.family,
        status: &mail.status,
        cause: &mail.cause,
        delivery: mail.delivery.as_deref(),
        created_at: time(mail.created_at),
        waits_until: mail.waits_until.map(time),
        settled_at: mail.settled_at.map(time),
    }
}

answers! {
    /// One mail, as lists have it.
    struct Mail<'a> {
        id: &'a str,
        seq: i64,
        family: &'a str,
        #[cfg_attr(feature = "schemas", schemars(with = "crate::mail::status::Status"))]
        status: &'a str,
        cause: &'a str,
        delivery: Option<&'a str>,
        created_at: Time,
        waits_until: Option<Time>,
        settled_at: Option<Time>,
    }
}
