//! `/dashboard/file`: downloads an attachment of a mail. Attachments count as personal data, so the operator must first
//! have chosen to see such data, and the download is logged.

use super::format::refusal;
use super::frame::{PageContext, redirect};
use super::parts::{alert, mail_url, plain};
use crate::http::message::Response;
use crate::mail::id::is_outbox_id;
use crate::operate::download::download;
use crate::ports::World;

/// Responds with the attachment at `position`. While personal data is hidden, it redirects to the mail's page instead.
pub(super) async fn respond<W: World>(context: &PageContext<'_, W>) -> Response {
    let (visit, id) = (&context.visit, context.visit.given.get("id"));
    // `reveals` is set while personal data is shown, and holds the operator's reason for the log.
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
    // This runs the operation `file`, which checks access and logs the download.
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
