//! Decides which attachments are sent inline: only those that the HTML refers to. Mail clients do not list inline
//! files, so the recipient would never see an unreferenced one.

use percent_encoding::percent_decode_str;

use super::plain_text::without_tags;
use crate::mail::message::attachment::Attachment;

/// A file's content id, without the angle brackets that some callers add.
pub fn id_of(file: &Attachment) -> Option<&str> {
    Some(file.content_id.as_deref()?.trim_matches(['<', '>'])).filter(|id| !id.is_empty())
}

/// Pairs each file with whether the HTML contains `cid:` and its id (RFC 2392). If files share an id, only the first
/// counts.
pub fn with_shown<'a>(
    html: Option<&str>,
    files: &'a [Attachment],
) -> impl Iterator<Item = (&'a Attachment, bool)> + use<'a> {
    // Skip parsing the HTML if no file has a content id.
    let html = html.filter(|_| files.iter().any(|file| file.content_id.is_some()));
    // Escape `<` so that the whole document is parsed as text, which also decodes the entities inside attributes.
    let text = without_tags(&html.unwrap_or_default().replace('<', "&lt;"));
    // Search with and without percent-decoding, ignore case, and accept `cid:<id>` too.
    let spellings = [&*percent_decode_str(&text).decode_utf8_lossy(), &text]
        .map(|text| text.to_ascii_lowercase().replace("cid:<", "cid:"));
    let is_referenced = move |id: &str| {
        let link = format!("cid:{}", id.to_ascii_lowercase());
        // The id must end there: `cid:logo2` does not refer to `logo`.
        let continues_id = |next: char| next.is_ascii_alphanumeric() || "-_.@%".contains(next);
        spellings
            .iter()
            .flat_map(|text| text.split(&link).skip(1))
            .any(|after| !after.starts_with(continues_id))
    };
    files.iter().enumerate().map(move |(at, file)| {
        let is_first = files.iter().take(at).all(|other| id_of(other) != id_of(file));
        (file, is_first && id_of(file).is_some_and(&is_referenced))
    })
}
