//! Fuzzes the classification of Resend's responses, including a proxy's error pages. A response may count as accepted
//! or as permanently refused only if it proves that. Otherwise a mail would be falsely `sent` or `failed`.

use core::time::Duration;

use proptest::prelude::*;
use sealpost::mail::codes::provider::ProviderCode;
use sealpost::mail::id::MESSAGE_ID_CHARS_MAX;
use sealpost::mail::time::Millis;
use sealpost::ports::CallResult;
use sealpost::provider::resend::classify::classify;
use sealpost::provider::response::ProviderResponse;
use sealpost::provider::retry_after::{RETRY_AFTER_CAP, RETRY_AFTER_FLOOR, as_headers};
use serde_json::{Value, json};

use crate::document::{apply_mutations, mutations};
use crate::hostile;

/// The member names that mutations may insert.
const NAMES: &[&str] = &["id", "name", "message", "statusCode", "error", "data", "object"];

const ERROR_NAMES: &[&str] = &[
    "validation_error",
    "invalid_api_key",
    "missing_api_key",
    "restricted_api_key",
    "invalid_idempotency_key",
    "concurrent_idempotent_requests",
    "invalid_idempotent_request",
    "daily_quota_exceeded",
    "monthly_quota_exceeded",
    "rate_limit_exceeded",
    "application_error",
    "internal_server_error",
    "invalid_attachment",
    "not_found",
];

const MESSAGES: &[&str] = &[
    "API key is invalid",
    "You can only send testing emails to your own email address (a@b.example).",
    "The b.example domain is not verified.",
    "Too many requests.",
    "",
];

fn document() -> impl Strategy<Value = Value> {
    let id = prop_oneof![
        12 => Just("49a3999c-0ce1-4ea6-ab68-afcd6dc2e794".to_owned()),
        1 => "[a-zA-Z0-9._-]{0,140}",
        1 => hostile::text(),
    ];
    let error = (
        prop::sample::select(ERROR_NAMES),
        prop::sample::select(MESSAGES),
        400_u16..600,
    )
        .prop_map(|(name, message, status)| json!({ "statusCode": status, "name": name, "message": message }));
    prop_oneof![
        8 => id.prop_map(|id| json!({ "id": id })),
        3 => error,
        1 => Just(json!({ "data": { "id": "49a3999c" }, "error": null })),
        1 => Just(json!([{ "id": "49a3999c" }])),
        1 => Just(json!("49a3999c")),
    ]
}

fn body() -> impl Strategy<Value = Option<Vec<u8>>> {
    prop_oneof![
        8 => (document(), mutations(NAMES)).prop_map(|(document, mutations)| Some(apply_mutations(&document, &mutations))),
        1 => hostile::text().prop_map(|text| Some(text.into_bytes())),
        1 => prop::collection::vec(any::<u8>(), 0..80).prop_map(Some),
        1 => Just(Some(b"<html><body>502 Bad Gateway</body></html>".to_vec())),
        // Nested deeper than the JSON parser's limit of 128.
        1 => (130_usize..20_000).prop_map(|depth| Some("[".repeat(depth).into_bytes())),
        1 => Just(None),
    ]
}

/// Generates a response as (status, `Retry-After`, body).
pub fn response() -> impl Strategy<Value = (u16, Option<String>, Option<Vec<u8>>)> {
    let status = prop_oneof![
        3 => Just(200_u16),
        1 => 200_u16..300,
        2 => prop::sample::select(vec![400_u16, 403, 409, 413, 422, 429]),
        4 => 300_u16..600,
        1 => any::<u16>(),
    ];
    let retry_after = prop::option::of(prop_oneof!["[0-9]{1,30}", hostile::text()]);
    let with_matching_status =
        (document(), status.clone(), mutations(NAMES)).prop_map(|(document, status, mutations)| {
            let status = if document.get("id").is_some() { 200 } else { status };
            (status, Some(apply_mutations(&document, &mutations)))
        });
    let with_any_status = (status, body());
    let refusal = hostile::text().prop_map(|message| {
        let error = json!({ "name": "invalid_attachment", "message": message });
        (422, Some(error.to_string().into_bytes()))
    });
    (
        prop_oneof![4 => with_matching_status, 2 => with_any_status, 1 => refusal],
        retry_after,
    )
        .prop_map(|((status, body), retry_after)| (status, retry_after, body))
}

/// Whether the body is an acceptance as Resend documents it: an object with a valid `id`.
fn has_usable_id(body: Option<&[u8]>) -> bool {
    let json: Option<Value> = body.and_then(|body| serde_json::from_slice(body).ok());
    json.as_ref()
        .and_then(Value::as_object)
        .and_then(|members| members.get("id"))
        .and_then(Value::as_str)
        .is_some_and(|id| {
            (1..=MESSAGE_ID_CHARS_MAX).contains(&id.len())
                && id
                    .chars()
                    .all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'))
                && id.chars().any(|c| c.is_ascii_alphanumeric())
        })
}

/// Builds the result of a provider call from the parts that `response` generates.
pub fn call_result(status: u16, retry_after: Option<String>, body: Option<Vec<u8>>) -> CallResult {
    let headers = as_headers(retry_after);
    CallResult::Response { status, headers, body }
}

fn is_valid_wait(wait: Duration) -> bool {
    (RETRY_AFTER_FLOOR..=RETRY_AFTER_CAP).contains(&wait)
}

proptest! {
    #[test]
    fn only_a_2xx_with_a_usable_id_is_an_acceptance((status, retry_after, body) in response(), now in any::<i64>()) {
        let proves_acceptance = (200..=299).contains(&status) && has_usable_id(body.as_deref());
        let response = call_result(status, retry_after, body.clone());
        let classified = classify(&response, Millis::new(now));
        prop_assert_eq!(matches!(classified, ProviderResponse::Accepted { .. }), proves_acceptance, "{:?}", classified);
        match &classified {
            ProviderResponse::Accepted { message_id } => {
                // The id occurs literally in the body, unless that has JSON escapes.
                let text = String::from_utf8(body.unwrap()).unwrap();
                prop_assert!(text.contains(message_id.as_str()) || text.contains('\\'));
            }
            // These classes mean that the mail was not accepted, which only a 3xx or 4xx status proves.
            ProviderResponse::Refused { .. }
            | ProviderResponse::Unexplained { .. }
            | ProviderResponse::Misconfigured { .. } => prop_assert!((300..=499).contains(&status)),
            ProviderResponse::Malformed { .. } => prop_assert!(status == 400 || status == 422),
            ProviderResponse::Declined { .. } => prop_assert_eq!(status, 451),
            ProviderResponse::Throttled { wait, .. } => prop_assert!(status == 429 && is_valid_wait(*wait)),
            ProviderResponse::InProgress { wait } => prop_assert!(status == 409 && is_valid_wait(*wait)),
            // This class means an outage that certainly accepted nothing, which no response of Resend proves.
            ProviderResponse::Unavailable { .. } => prop_assert!(false, "over HTTP nothing proves that"),
            ProviderResponse::PayloadConflict => prop_assert_eq!(status, 409),
            ProviderResponse::Ambiguous { wait, .. } => prop_assert!(wait.is_none_or(is_valid_wait)),
        }
        // A 5xx or a 2xx without an id may have been accepted, whatever is in it.
        if !(300..=499).contains(&status) && !proves_acceptance {
            let ambiguous = matches!(classified, ProviderResponse::Ambiguous { .. });
            prop_assert!(ambiguous);
        }
        if !proves_acceptance {
            prop_assert!(hostile::debug_hides_input(&classified));
        }
    }

    #[test]
    fn a_permanent_refusal_needs_a_json_error_or_a_413((status, retry_after, body) in response()) {
        let is_object = body.as_deref().is_some_and(|body| {
            serde_json::from_slice::<Value>(body).is_ok_and(|json| json.is_object())
        });
        let classified = classify(&call_result(status, retry_after, body), Millis::new(0));
        if let ProviderResponse::Refused { code } = classified {
            prop_assert!(is_object || status == 413, "{status} {code:?}");
            prop_assert!(ProviderCode::ALL.contains(&code));
        }
    }
}
