//! A mail's file as a download. Whatever the file claims to be, no browser shows or runs it under the dashboard's origin.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value;

use super::frame::{PageContext, redirect};
use super::parts::{alert, mail_url, plain};
use super::words::refusal;
use crate::http::message::{Content, Response};
use crate::mail::id::is_outbox_id;
use crate::mail::message::invisible::is_direction_control;
use crate::operate::file::MailFile;
use crate::ports::World;

/// Answers with the file, or leads to its mail while personal data is hidden.
pub(super) async fn answer<W: World>(context: &PageContext<'_, W>) -> Response {
    let (visit, id) = (&context.visit, context.visit.given.get("id"));
    let Some(note) = visit
        .reveals
        .as_ref()
        .filter(|_| !visit.is_posted && visit.given.has("position"))
    else {
        return redirect(&if is_outbox_id(id) {
            mail_url(id)
        } else {
            "/dashboard/mails".to_owned()
        });
    };
    let MailFile { name, file, .. } = match context.read(&visit.given.with("note", note)).await {
        Ok(file) => file,
        Err(refused) => {
            return visit.page(
                refused.status,
                "/mails",
                &plain("This file cannot be downloaded"),
                &alert(refusal(&refused)),
            );
        }
    };
    let name = name.replace(is_direction_control, "");
    // RFC 6266.
    let disposition = format!(
        "attachment; filename*=UTF-8''{}",
        utf8_percent_encode(&name, NON_ALPHANUMERIC)
    );
    Response {
        content_type: "application/octet-stream",
        content: Some(Content::File(file).into()),
        ..Response::json(200, Value::Null)
    }
    .with_header("content-disposition", disposition)
    .with_header("content-security-policy", "default-src 'none'; sandbox")
    .with_header("cache-control", "no-store")
}
