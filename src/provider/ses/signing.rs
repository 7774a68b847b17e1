//! Signs requests to SES with AWS Signature Version 4. Only a POST without a query string is supported.
//!
//! Source: <https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html>.

use hmac::{Hmac, KeyInit as _, Mac as _};
use sha2::{Digest as _, Sha256};
use url::{Position, Url};

use super::{KEY_ID, REGION, SESSION_TOKEN};
use crate::mail::time::Millis;
use crate::provider::ProviderSettings;

const ALGORITHM: &str = "AWS4-HMAC-SHA256";

/// Returns the request's headers, including `authorization`. `body_hash` is the body's SHA-256 in hex.
///
/// `access.key` is the AWS secret access key, and `access.other` reads the remaining SES settings.
pub(super) fn headers(
    access: &ProviderSettings,
    url: &str,
    body_hash: &str,
    now: Millis,
) -> Option<Vec<(&'static str, String)>> {
    let url = Url::parse(url).ok()?;
    // Convert `2026-01-02T03:04:05.000Z` into AWS's forms `20260102` and `20260102T030405Z`.
    let digits: String = now.to_string().chars().filter(char::is_ascii_digit).collect();
    let day = digits.get(..8)?;
    let time = format!("{day}T{}Z", digits.get(8..14)?);
    // The canonical request needs the headers sorted by name.
    let mut headers = vec![
        ("content-type", "application/json".to_owned()),
        ("host", url[Position::BeforeHost..Position::AfterPort].to_owned()),
        ("x-amz-date", time.clone()),
    ];
    headers.extend(
        access
            .other(SESSION_TOKEN)
            .map(|token| ("x-amz-security-token", token.to_owned())),
    );
    let names = Vec::from_iter(headers.iter().map(|(name, _)| *name)).join(";");
    let lines: String = headers
        .iter()
        .flat_map(|(name, value)| [name, ":", value, "\n"])
        .collect();
    let canonical_request = format!("POST\n{}\n\n{lines}\n{names}\n{body_hash}", url.path());
    let scope = [day, access.other(REGION)?, "ses", "aws4_request"];
    let string_to_sign = format!(
        "{ALGORITHM}\n{time}\n{}\n{}",
        scope.join("/"),
        hex::encode(Sha256::digest(canonical_request))
    );
    // The four HMACs over the scope derive the signing key, and the fifth is the signature.
    let mut key = format!("AWS4{}", access.key).into_bytes();
    for text in scope.into_iter().chain([string_to_sign.as_str()]) {
        let mac = Hmac::<Sha256>::new_from_slice(&key).ok()?;
        key = mac.chain_update(text).finalize().into_bytes().to_vec();
    }
    let credential = format!("{}/{}", access.other(KEY_ID)?, scope.join("/"));
    let value = format!(
        "{ALGORITHM} Credential={credential}, SignedHeaders={names}, Signature={}",
        hex::encode(key)
    );
    // The platform writes `host` itself.
    headers.retain(|(name, _)| *name != "host");
    headers.push(("authorization", value));
    Some(headers)
}
