//! Builds the HTTP response that downloads a mail's attachment. The file is untrusted, so the headers prevent a browser
//! from displaying or running it under the Worker's origin.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value;

use super::file::MailFile;
use crate::http::message::{RawBody, Response};
use crate::mail::message::invisible::is_direction_control;

/// The content type of a download. An API client requests it with `Accept`.
pub(super) const BYTES: &str = "application/octet-stream";

/// Responds with the file's bytes. A large file is streamed by the runtime.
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
