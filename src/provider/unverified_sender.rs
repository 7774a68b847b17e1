//! Tells an unverified sender from an unverified recipient. Amazon SES reports both with the same errors, over its API
//! and over SMTP, so the error's text is searched for the mail's sender.

use super::response::{ProviderResponse, misconfigured};
use super::summary::{leading_members, summarize_members};
use crate::mail::codes::provider::ProviderCode;
use crate::ports::CallResult;

/// Changes "unverified recipient" (`TestingRecipient`) to "unverified sender" (`DomainNotVerified`) if the error names
/// the sender of the stored request `body`.
pub(crate) fn reclassify(classification: ProviderResponse, response: &CallResult, body: &str) -> ProviderResponse {
    if classification == misconfigured(ProviderCode::TestingRecipient)
        && let CallResult::Response { body: Some(error), .. } = response
        && let Some(from) = summarize_members(&leading_members(body)).from
        && names_sender(error, &from)
    {
        return misconfigured(ProviderCode::DomainNotVerified);
    }
    classification
}

/// Whether an error names the sender, either as `…identity/example.com` or in a list of addresses that are "not
/// verified".
fn names_sender(error: &[u8], from: &str) -> bool {
    // The error is raw JSON, in which the `<` and `>` around an address may be escaped.
    let error_text = String::from_utf8_lossy(error)
        .replace("\\u003c", " ")
        .replace("\\u003e", " ");
    if let Some((_, rest)) = error_text.split_once("identity/") {
        // An SES identity is an address or a domain. A parent of the sender's domain does not count, because it could
        // be a recipient's.
        let identity = rest
            .split([' ', '\'', '`', '"', '\\'])
            .next()
            .unwrap_or_default()
            .to_ascii_lowercase();
        let from = from.to_ascii_lowercase();
        return from == identity || from.ends_with(&format!("@{identity}"));
    }
    error_text.contains("not verified")
        && error_text
            .split([' ', ',', '<', '>', '"'])
            .any(|word| word.eq_ignore_ascii_case(from))
}
