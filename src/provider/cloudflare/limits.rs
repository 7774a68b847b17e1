//! The limits for which the service refuses a mail, so that the intake can refuse it first.
//!
//! Sources: <https://developers.cloudflare.com/email-service/reference/headers/> and
//! <https://developers.cloudflare.com/email-service/platform/limits/>.

use std::collections::BTreeMap;

use crate::mail::codes::FieldCode;
use crate::mail::message::attachment::{ATTACHMENT_BYTES_MAX, ATTACHMENTS_MAX};
use crate::mail::message::headers::{HEADER_NAME_BYTES_MAX, HEADER_VALUE_BYTES_MAX};
use crate::mail::problem::Fault;
use crate::render::template::{LETTER_BYTES_MAX, SUBJECT_BYTES_MAX};

/// Bytes of all headers, each with `: ` and its line break.
const HEADERS_BYTES_MAX: usize = 16 * 1024;
/// Headers whose names do not begin with `X-`.
const LISTED_HEADERS_MAX: usize = 20;
/// Bytes of our header that names the mail, with the longest id and environment.
const ID_HEADER_BYTES: usize = 146;
/// Bytes of the two headers of an unsubscribe link, with the longest `PUBLIC_URL`.
const LINK_HEADERS_BYTES: usize = 700;

// The service's other limits are wider than those that hold for every mail: a header's name and value, the subject, the number of
// files, and 5 MiB for the message, with its files in lines of base64 and every byte of its text spelled with three.
const _: () = {
    assert!(HEADER_NAME_BYTES_MAX <= 100 && HEADER_VALUE_BYTES_MAX <= 2_048);
    assert!(SUBJECT_BYTES_MAX <= 998 && ATTACHMENTS_MAX <= 32);
    assert!(ATTACHMENT_BYTES_MAX.div_ceil(57) * 78 + LETTER_BYTES_MAX * 3 + HEADERS_BYTES_MAX < 5 * 1024 * 1024);
};

/// Headers that it takes beside those that begin with `X-`, in lower case.
const HEADERS_TAKEN: [&str; 20] = [
    "archived-at",
    "auto-submitted",
    "comments",
    "expires",
    "importance",
    "in-reply-to",
    "keywords",
    "list-archive",
    "list-help",
    "list-id",
    "list-owner",
    "list-post",
    "list-subscribe",
    "organization",
    "precedence",
    "priority",
    "references",
    "reply-by",
    "require-recipient-valid-since",
    "sensitivity",
];

/// Those of them that take certain values only.
const VALUES_TAKEN: [(&str, [&str; 3], Fault); 5] = [
    (
        "auto-submitted",
        ["auto-generated", "auto-replied", "auto-notified"],
        value_not_taken(
            "Send auto-generated, auto-replied or auto-notified: the provider of this family takes no other value.",
        ),
    ),
    (
        "importance",
        ["high", "normal", "low"],
        value_not_taken("Send high, normal or low: the provider of this family takes no other value."),
    ),
    (
        "precedence",
        ["bulk", "list", "junk"],
        value_not_taken("Send bulk, list or junk: the provider of this family takes no other value."),
    ),
    (
        "priority",
        ["normal", "non-urgent", "urgent"],
        value_not_taken("Send normal, non-urgent or urgent: the provider of this family takes no other value."),
    ),
    (
        "sensitivity",
        ["personal", "private", "company-confidential"],
        value_not_taken(
            "Send personal, private or company-confidential: the provider of this family takes no other value.",
        ),
    ),
];

const NOT_TAKEN: Fault = Fault::new(
    FieldCode::HeaderNotTaken,
    "Remove this header: the provider of this family takes no such one. Names that begin with X- are taken.",
);
const TOO_LARGE: Fault = Fault::new(
    FieldCode::HeaderNotTaken,
    "Send fewer or shorter headers: the provider of this family takes 16 KB of them, of which Sealpost's own may need 850 bytes.",
);
const TOO_MANY: Fault = Fault::new(
    FieldCode::HeaderNotTaken,
    "Send at most 18 headers that do not begin with X-: the provider of this family takes 20, and the unsubscribe link needs two.",
);

const fn value_not_taken(detail: &'static str) -> Fault {
    Fault::new(FieldCode::HeaderNotTaken, detail)
}

/// The first header that the service would refuse, or with which all of them together pass a limit.
pub(super) fn refused_header(headers: &BTreeMap<String, String>, has_unsubscribe_link: bool) -> Option<(&str, Fault)> {
    let (mut bytes, mut listed): (usize, usize) = if has_unsubscribe_link {
        (ID_HEADER_BYTES + LINK_HEADERS_BYTES, 2)
    } else {
        (ID_HEADER_BYTES, 0)
    };
    headers.iter().find_map(|(name, value)| {
        let lower = name.to_ascii_lowercase();
        bytes = [name.len(), value.len(), ": \r\n".len()]
            .into_iter()
            .fold(bytes, usize::saturating_add);
        listed = listed.saturating_add(usize::from(!lower.starts_with("x-")));
        let fault = fault_of(&lower, value)
            .or((bytes > HEADERS_BYTES_MAX).then_some(TOO_LARGE))
            .or((listed > LISTED_HEADERS_MAX).then_some(TOO_MANY))?;
        Some((name.as_str(), fault))
    })
}

/// What is wrong with one header, whose name is in lower case.
fn fault_of(name: &str, value: &str) -> Option<Fault> {
    let legal = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    let is_taken = match name.strip_prefix("x-") {
        Some(rest) => !rest.is_empty() && rest.bytes().all(legal),
        None => HEADERS_TAKEN.contains(&name),
    };
    if !is_taken {
        return Some(NOT_TAKEN);
    }
    let (_, values, fault) = VALUES_TAKEN.into_iter().find(|(known, ..)| *known == name)?;
    (!values.iter().any(|taken| value.trim().eq_ignore_ascii_case(taken))).then_some(fault)
}
