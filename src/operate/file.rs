//! `POST /v1/intents/{id}/file`: returns one attachment of a mail to an operator. The access is logged first.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use serde_json::Value;

use super::handler::{Context, Failure};
use crate::db::operate::message::file;
use crate::http::message::{RawBody, Response};
use crate::http::responses::responses;
use crate::mail::codes::RefusalCode;
use crate::mail::message::attachment::{Attachment, DATABASE_BYTES_MAX, FileContent};
use crate::mail::message::invisible::is_direction_control;
use crate::pipeline::view::MailView;
use crate::ports::World;
use crate::ports::file_store::FileStore as _;

/// The content type of a download. An API client requests it with `Accept`.
pub(super) const BYTES: &str = "application/octet-stream";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FileArguments {
    // The attachment's position among the mail's files.
    position: u8,
    // The operator's reason, for the log.
    note: Option<String>,
}

/// Logs the access, and responds with the file.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<MailFile, Failure> {
    let id = context.mail_id()?;
    let FileArguments { position, note } = context.request.json_body()?;
    let attribution = context.attribution(note.as_deref())?;
    let gone = || Failure::refused(RefusalCode::NoSuchContent, "This file is not stored, or not any more.");
    // This transaction writes the operator log, and reads the mail and the attachment's stored JSON.
    let (mail, json) = file(context.world.database(), id, position, &attribution)
        .await?
        .ok_or_else(gone)?;
    if MailView::of(&mail, context.config).ok_or_else(gone)?.has_secrets() {
        let detail = "This email is hidden from operators, or has one-time codes or links, which its files may contain. Send it again instead.";
        return Err(Failure::refused(RefusalCode::FileWithheld, detail));
    }
    // The parser expects a list, hence the brackets. An attachment that is only a URL has no bytes to return.
    let files = Attachment::list_from_json(&format!("[{json}]")).unwrap_or_default();
    let mut file = files
        .into_iter()
        .find(|file| file.content.url().is_none())
        .ok_or_else(gone)?;
    // `Stored` means that the bytes are in the R2 bucket, and not in the database.
    if let FileContent::Stored(stored) = &file.content {
        let unavailable = || Failure::refused(RefusalCode::FilesUnavailable, "R2 did not give the file. Try again.");
        let store = context.world.file_store().ok_or_else(unavailable)?;
        // Load only small files. A larger one in base64 could use up the memory needed for sending, so it is only
        // available as a streamed download.
        if stored.bytes <= DATABASE_BYTES_MAX {
            let bytes = store.get(&stored.key, stored.bytes).await.map_err(|_| unavailable())?;
            file.content = FileContent::Bytes(bytes.ok_or_else(gone)?);
        }
    }
    Ok(MailFile {
        name: file.file_name.clone(),
        content_type: file.content_type.clone(),
        bytes: file.content.size(),
        content: if matches!(file.content, FileContent::Bytes(_)) {
            file.content.base64()
        } else {
            None
        },
        file,
    })
}

/// Responds with the file's bytes. A large file is streamed by the runtime.
///
/// The file is untrusted, so the headers prevent a browser from displaying or running it under the Worker's origin.
pub(crate) fn download(MailFile { name, file, .. }: MailFile) -> Response {
    let name = name.replace(is_direction_control, "");
    // RFC 6266.
    let disposition = format!(
        "attachment; filename*=UTF-8''{}",
        utf8_percent_encode(&name, NON_ALPHANUMERIC)
    );
    Response {
        content_type: BYTES,
        content: Some(RawBody::File(file).into()),
        ..Response::json(200, Value::Null)
    }
    .with_header("content-disposition", disposition)
    .with_header("content-security-policy", "default-src 'none'; sandbox")
    .uncached()
}

responses! {
    /// One file of a mail.
    struct MailFile {
        name: String,
        /// As the app gave it. Do not let a browser act on it.
        content_type: Option<String>,
        bytes: usize,
        /// In base64. Null for a file over 2 MiB: ask for its bytes with `Accept: application/octet-stream`.
        content: Option<String>,
        #[serde(skip)]
        file: Attachment,
    }
}
