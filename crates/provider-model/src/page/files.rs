//! A mail's files in the inbox: listed, downloaded, and shown in its HTML.

use std::sync::Arc;

use axum::extract::{Path, State};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use minijinja::value::Serde;
use minijinja::{Value, context};

use crate::mail::Attached;
use crate::shared::Shared;

/// The images in one mail's HTML together, in bytes: it may name a large one any number of times.
const INLINE_BYTES_MAX: usize = 32 * 1024 * 1024;
/// What a reference to an inline file begins with (RFC 2392).
const SCHEME: &str = "cid:";

/// A file as the page lists it.
pub(super) fn view(file: &Attached) -> Value {
    context! { file => Serde(file), size => file.bytes.map(size) }
}

fn size(bytes: usize) -> String {
    let (unit, name) = match bytes {
        1 => return "1 byte".to_owned(),
        0..1_024 => return format!("{bytes} bytes"),
        1_024..1_048_576 => (1_024, "KiB"),
        _ => (1_048_576, "MiB"),
    };
    let tenths = (bytes.saturating_mul(10).saturating_add(unit / 2)) / unit;
    format!("{}.{} {name}", tenths / 10, tenths % 10)
}

/// A file to save, never to show: whatever type it claims, it must not become a page of this origin.
pub(super) async fn download(State(shared): State<Arc<Shared>>, Path((id, place)): Path<(String, usize)>) -> Response {
    let model = shared.model();
    let sent = model.ledger().find(&id);
    let file = sent.and_then(|sent| sent.mail.attachments.get(place));
    let Some((name, content)) = file.and_then(|file| Some((&file.filename, file.content.clone()?))) else {
        return super::gone();
    };
    // RFC 8187 allows any byte to be percent-encoded.
    let name: String = name.bytes().map(|byte| format!("%{byte:02X}")).collect();
    let disposition = format!("attachment; filename*=UTF-8''{name}");
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream"),
        (header::CONTENT_DISPOSITION, disposition.as_str()),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::CACHE_CONTROL, "no-store"),
    ];
    (headers, content).into_response()
}

/// The HTML with a `data:` URL for each `cid:` of an inline file, so that its frame needs to load nothing.
pub(super) fn with_images(html: &str, files: &[Attached]) -> String {
    let mut shown = String::with_capacity(html.len());
    let (mut copied, mut room) = (0, INLINE_BYTES_MAX);
    for (at, _) in html.to_ascii_lowercase().match_indices(SCHEME) {
        let (Some(before), Some(after)) = (html.get(copied..at), html.get(at + SCHEME.len()..)) else {
            continue;
        };
        // Only where an attribute's value or a `url()` begins: elsewhere it is the mail's own text.
        if !before.ends_with(['"', '\'', '=', '(']) {
            continue;
        }
        let named = files.iter().find_map(|file| {
            let id = file.content_id.as_deref()?.trim_matches(['<', '>']);
            let next = after.strip_prefix(id)?.chars().next()?;
            let content = file.content.as_deref().filter(|content| content.len() <= room)?;
            (next.is_ascii_whitespace() || "\"')>".contains(next)).then_some((file, id, content))
        });
        if let Some((file, id, content)) = named {
            shown.extend([before, "data:", media_type(file), ";base64,"]);
            STANDARD.encode_string(content, &mut shown);
            copied = at + SCHEME.len() + id.len();
            room -= content.len();
        }
    }
    shown + html.get(copied..).unwrap_or_default()
}

/// Never the sender's own text. Browsers know every image by its bytes, except SVG.
fn media_type(file: &Attached) -> &'static str {
    let kind = file.content_type.as_ref().unwrap_or(&file.filename).to_lowercase();
    if kind.starts_with("image/svg+xml") || kind.ends_with(".svg") {
        "image/svg+xml"
    } else {
        "application/octet-stream"
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::attachment::check;

    #[test]
    fn only_a_whole_reference_to_an_inline_file_becomes_its_bytes() {
        let files = check(&json!([
            { "content": "QQ==", "content_id": "logo", "content_type": "image/png\"><b>" },
            { "content": "Qg==", "content_id": "<logo2>", "filename": "a.SVG" },
            { "path": "https://files.example/a.png", "content_id": "far" },
        ]))
        .unwrap();
        let shown = with_images("ä<img src=\"cid:logo\"><p style='background:url(CID:logo2)'>", &files);
        assert_eq!(
            shown,
            "ä<img src=\"data:application/octet-stream;base64,QQ==\">\
             <p style='background:url(data:image/svg+xml;base64,Qg==)'>"
        );
        let others = "<img src='cid:logo3'><img src=cid:far> Write cid:logo there. =cid:";
        assert_eq!(with_images(others, &files), others);
    }

    #[test]
    fn images_beyond_the_bound_stay_references() {
        let mut files = check(&json!([{ "content": "QQ==", "content_id": "a" }])).unwrap();
        files[0].content = Some(vec![0; INLINE_BYTES_MAX / 2 + 1]);
        let shown = with_images("<img src=cid:a><img src=cid:a>", &files);
        assert!(shown.starts_with("<img src=data:") && shown.ends_with("><img src=cid:a>"));
    }

    #[test]
    fn sizes_have_a_unit() {
        let sizes = [1, 1_023, 1_536, 12 * 1_048_576].map(size);
        assert_eq!(sizes, ["1 byte", "1023 bytes", "1.5 KiB", "12.0 MiB"]);
    }
}
