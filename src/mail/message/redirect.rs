//! Builds the `X-Sealpost-Original-*` headers. When a test environment redirects a mail to `REDIRECT_TO`, they show the
//! tester who would have received it.

use super::headers::HEADER_VALUE_BYTES_MAX;
use super::recipients::{Recipients, Role};

const HEADERS: [(Role, &str); 3] = [
    (Role::To, "X-Sealpost-Original-To"),
    (Role::Cc, "X-Sealpost-Original-Cc"),
    (Role::Bcc, "X-Sealpost-Original-Bcc"),
];

/// The space on a header line that is reserved for the name and a suffix such as ` (and 49 more)`.
const RESERVED_BYTES: usize = 48;

/// Returns headers that list the `original` recipients at the positions `replaced`, which count through `to`, `cc` and
/// `bcc`.
///
/// To keep `bcc` private, it is listed only if the redirect address is the sole recipient in `sent_to`.
pub fn headers(original: &Recipients, replaced: &[usize], sent_to: &Recipients) -> Vec<(String, String)> {
    let mut headers = Vec::new();
    for (role, name) in HEADERS {
        let mut emails = Vec::new();
        for (position, (recipient_role, address)) in original.iter().enumerate() {
            if recipient_role == role && replaced.contains(&position) {
                emails.push(address.email.as_str());
            }
        }
        let is_private = role == Role::Bcc && sent_to.are_several();
        if !emails.is_empty() && !is_private {
            headers.push((name.to_owned(), line(&emails)));
        }
    }
    headers
}

/// Joins as many addresses as fit on one header line, and counts the rest.
fn line(emails: &[&str]) -> String {
    let mut bytes = RESERVED_BYTES;
    let fits = |email: &&&str| {
        bytes = bytes.saturating_add(email.len()).saturating_add(", ".len());
        bytes <= HEADER_VALUE_BYTES_MAX
    };
    let shown: Vec<&str> = emails.iter().take_while(fits).copied().collect();
    match emails.len().saturating_sub(shown.len()) {
        0 => shown.join(", "),
        more => format!("{} (and {more} more)", shown.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_list_is_truncated_with_a_count() {
        let email = format!("{}@example.org", "a".repeat(64));
        let line = line(&[email.as_str(); 50]);
        // An address and its separator take 78 bytes, so 12 fit into the available 950.
        assert_eq!(line, [email.as_str(); 12].join(", ") + " (and 38 more)");
    }
}
