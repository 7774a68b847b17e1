//! The link to a mail's file.

use super::frame::{PageContext, redirect};
use super::parts::{alert, mail_url, plain};
use super::words::refusal;
use crate::http::message::Response;
use crate::mail::id::is_outbox_id;
use crate::operate::download::download;
use crate::ports::World;

/// Answers with the file, or leads to its mail while personal data is hidden.
pub(super) async fn respond<W: World>(context: &PageContext<'_, W>) -> Response {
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
    match context.read(&visit.given.with("note", note)).await {
        Ok(file) => download(file),
        Err(refused) => visit.page(
            refused.status,
            "/mails",
            &plain("This file cannot be downloaded"),
            &alert(refusal(&refused)),
        ),
    }
}
