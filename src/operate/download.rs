//! A mail's file as a download. Whatever the file claims to be, no browser shows or runs it under the Worker's origin.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value;

use super::file::MailFile;
use crate::http::message::{RawBody, Response};
use crate::mail::message::invisible::is_direction_control;

/// The type of a download. A caller of the API asks for it with `Accept`.
pub(super) const BYTES: &str = "application/octet-stream";

/// Answers with the bytes. The platform streams those of a large file.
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
    .with_header("cache-control", "no-store")
}
