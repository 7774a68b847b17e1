//! `/dashboard/file`: downloads an attachment of a mail. Attachments count as personal data, so the operator must first
//! have chosen to see such data, and the download is logged.

use super::frame::{PageContext, redirect};
use super::parts::{mail_url, refusal_alert};
use crate::http::message::Response;
use crate::mail::id::is_outbox_id;
use crate::operate::file::download;
use crate::ports::World;

/// Responds with the attachment at `position`. While personal data is hidden, it redirects to the mail's page instead.
pub(super) async fn respond<W: World>(context: &PageContext<'_, W>) -> Response {
    let (visit, id) = (&context.visit, context.visit.params.get("id"));
    if visit.reveal_note.is_none() || visit.is_posted || !visit.params.has("position") {
        return redirect(&if is_outbox_id(id) {
            mail_url(id)
        } else {
            "/dashboard/mails".to_owned()
        });
    }
    // This runs the operation `file`, which checks access and logs the download.
    match context.read(&visit.params.with("note", visit.note())).await {
        Ok(file) => download(file),
        Err(refused) => visit.page(
            refused.status,
            "mails",
            &"This file cannot be downloaded",
            &refusal_alert(&refused),
        ),
    }
}
