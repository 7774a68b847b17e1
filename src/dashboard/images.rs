//! Embeds a mail's inline images into its HTML for the dashboard's preview. The preview frame may not load anything, so
//! each `cid:` reference to an attachment is replaced by a `data:` URL.

use percent_encoding::percent_decode_str;

use super::fields::Fields;
use super::format::or_empty;
use super::frame::PageContext;
use crate::mail::message::attachment::{DATABASE_BYTES_MAX, FileContent};
use crate::operate::file::MailFile;
use crate::operate::message::ShownMessage;
use crate::ports::World;

/// The most images that are read for one page. Each costs a database round trip, and perhaps a request to the file
/// store.
const IMAGES_MAX: usize = 10;
/// The size limit of all `data:` URLs of a page together. It is needed because a mail can repeat one image any number
/// of times.
const URLS_BYTES_MAX: usize = 4 * 1024 * 1024;
/// The URL scheme that refers to an attachment by its content id (RFC 2392).
const SCHEME: &str = "cid:";

/// A mail's HTML with its images embedded.
#[derive(Default)]
pub(super) struct HtmlWithImages {
    pub(super) html: String,
    /// Whether some `cid:` reference could not be replaced.
    pub(super) lacks_images: bool,
}

/// Reads and embeds the images of `message`.
///
/// They are read through the operators' download operation, `file`, so that access is checked and logged. `mail` holds
/// the arguments that identify the mail to that operation.
pub(super) async fn with_embedded_images(
    context: &PageContext<'_, impl World>,
    message: &ShownMessage,
    mail: &Fields,
) -> HtmlWithImages {
    let html = or_empty(&message.html);
    let has_links = html.to_ascii_lowercase().contains(SCHEME);
    let files = message
        .files
        .iter()
        .filter(|file| has_links && file.inline && file.can_be_downloaded);
    // Read at most 2 MiB (the limit for a mail's files in the database), and skip an image that does not fit.
    let (mut images, mut bytes_left) = (Vec::new(), DATABASE_BYTES_MAX);
    for file in files.take(IMAGES_MAX) {
        match file.bytes.map(az::saturating_cast::<_, usize>) {
            Some(bytes) if bytes <= bytes_left => bytes_left -= bytes,
            _ => continue,
        }
        let arguments = mail.with("position", &file.position.to_string());
        images.extend(
            context
                .read::<MailFile>(&arguments)
                .await
                .ok()
                .and_then(id_and_data_url),
        );
    }
    replace_cid_links(html, &images)
}

/// Returns an image's content id and `data:` URL, if it has an id and its bytes were read.
fn id_and_data_url(MailFile { file, .. }: MailFile) -> Option<(String, String)> {
    // For a file that is still in R2, `base64` would return a placeholder.
    let FileContent::Bytes(_) = file.content else {
        return None;
    };
    // Browsers detect every format except SVG from the bytes, so `png` works for all others. This keeps the app's
    // untrusted content type out of the URL.
    let type_or_name = file.content_type.unwrap_or(file.file_name).to_ascii_lowercase();
    let format = if type_or_name.contains("svg") { "svg+xml" } else { "png" };
    Some((
        file.content_id?,
        format!("data:image/{format};base64,{}", file.content.base64()?),
    ))
}

/// Replaces each `cid:` link in an attribute or a style by the URL of the image with that id. `images` holds
/// (content id, URL) pairs, so `<img src="cid:logo">` becomes `<img src="data:image/png;base64,…">`.
fn replace_cid_links(html: &str, images: &[(String, String)]) -> HtmlWithImages {
    let (mut page, mut copied_to, mut bytes_left) = (HtmlWithImages::default(), 0, URLS_BYTES_MAX);
    for (at, _) in html.to_ascii_lowercase().match_indices(SCHEME) {
        // The range is invalid if this match lies inside the previous link.
        let Some(before) = html.get(copied_to..at) else {
            continue;
        };
        // The character before the link determines which characters can end it.
        let terminators: &[char] = match before.trim_end().chars().next_back() {
            Some('"') => &['"'],
            Some('\'') => &['\''],
            Some('(') => &[')'],
            Some('=') => &[' ', '\t', '\r', '\n', '>'],
            // Inside a style attribute, the link may be enclosed in `&quot;`.
            Some(';') => &['&'],
            _ => continue,
        };
        let link = html
            .get(at..)
            .and_then(|rest| rest.split(terminators).next())
            .unwrap_or_default();

        let raw_id = link.get(SCHEME.len()..).unwrap_or_default();
        let raw_id = raw_id.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
        // A `%` may be an escape or part of the id, so both readings count.
        let possible_ids = [&*percent_decode_str(&raw_id).decode_utf8_lossy(), &raw_id].map(normalised_id);

        let image = images
            .iter()
            .find(|(id, url)| possible_ids.contains(&normalised_id(id)) && url.len() <= bytes_left);
        bytes_left = bytes_left.saturating_sub(image.map_or(0, |(_, url)| url.len()));
        page.lacks_images |= image.is_none();
        page.html.extend([before, image.map_or(link, |(_, url)| url)]);
        copied_to = at.saturating_add(link.len());
    }
    page.html.push_str(html.get(copied_to..).unwrap_or_default());
    page
}

fn normalised_id(id: &str) -> String {
    id.trim_matches(['<', '>', ' ']).to_ascii_lowercase()
}

#[cfg(test)]
mod tests {
    use super::{URLS_BYTES_MAX, replace_cid_links};

    #[test]
    fn a_link_is_replaced_in_any_spelling_and_only_whole() {
        let images = [("a@b".to_owned(), "URL".to_owned())];
        for (html, expected, lacks_images) in [
            (
                "<img src=\"CID:A%40b\"><img src=cid:a@b>",
                "<img src=\"URL\"><img src=URL>",
                false,
            ),
            (
                "url(cid:a@b) url(&quot;cid:a@b&quot;) 'cid:<a@b>'",
                "url(URL) url(&quot;URL&quot;) 'URL'",
                false,
            ),
            ("Ä acid:a@b, cid:a@b", "Ä acid:a@b, cid:a@b", false),
            ("<img src='cid:a@b2'>", "<img src='cid:a@b2'>", true),
        ] {
            let page = replace_cid_links(html, &images);
            assert_eq!((page.html.as_str(), page.lacks_images), (expected, lacks_images));
        }
    }

    #[test]
    fn a_repeated_image_cannot_fill_the_memory() {
        let html = "<img src='cid:a'>".repeat(1_000);
        let page = replace_cid_links(&html, &[("a".to_owned(), "x".repeat(1_000_000))]);
        assert!(page.lacks_images && page.html.len() <= URLS_BYTES_MAX + html.len());
    }

    proptest::proptest! {
        #![proptest_config(proptest::test_runner::Config { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn without_images_nothing_changes(html in "(cid:|[\"'()=;& >]|\\PC){0,40}") {
            proptest::prop_assert_eq!(replace_cid_links(&html, &[]).html, html);
        }
    }
}
