//! Builds requests for Resend's batch endpoint, and classifies its responses. The request is a JSON array of mails, and
//! the response lists their ids.

use super::classify::classify;
use crate::mail::time::Millis;
use crate::ports::CallResult;
use crate::provider::Batching;
use crate::provider::json::{array_at, response_json, text_at};
use crate::provider::response::ProviderResponse;

/// A batch request is the JSON array of its mails' own bodies, byte for byte and in their order.
pub(super) struct JsonArray;

impl Batching for JsonArray {
    fn join(&self, bodies: &[&str]) -> String {
        format!("[{}]", bodies.join(","))
    }

    fn overhead_bytes(&self, mails: usize) -> usize {
        // Two brackets, and one comma fewer than there are mails.
        mails.saturating_add(1)
    }
}

/// Classifies the response to a batch request for each of its mails, in order.
///
/// An error applies to the whole batch, because Resend accepts all mails or none. A success lists one id for each mail.
/// If that list has the wrong length, every mail is ambiguous (it may have been sent). So is a mail whose id is
/// unusable or occurs twice.
pub(super) fn classify_batch(response: &CallResult, mails: usize, now: Millis) -> Vec<ProviderResponse> {
    if !matches!(response.status(), Some(200..=299)) {
        return vec![classify(response, now); mails];
    }
    let json = response_json(response);
    let entries = array_at(&json, "/data");
    if entries.len() != mails {
        return vec![ProviderResponse::from_message_id(None); mails];
    }
    let ids: Vec<_> = entries.iter().map(|entry| text_at(entry, "/id")).collect();
    let is_unique = |id: &&str| ids.iter().flatten().filter(|other| *other == id).count() == 1;
    ids.iter()
        .map(|id| ProviderResponse::from_message_id(id.filter(is_unique)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn http_response(status: u16, body: &str) -> CallResult {
        CallResult::Response {
            status,
            headers: Vec::new(),
            body: Some(body.as_bytes().to_vec()),
        }
    }

    /// Returns each mail's id if it was accepted, `-` if it is ambiguous, and `?` otherwise.
    fn outcomes(status: u16, body: &str, mails: usize) -> Vec<String> {
        classify_batch(&http_response(status, body), mails, Millis::new(0))
            .into_iter()
            .map(|response| match response {
                ProviderResponse::Accepted { message_id } => message_id,
                ProviderResponse::Ambiguous { .. } => "-".to_owned(),
                ProviderResponse::Refused { .. }
                | ProviderResponse::Malformed { .. }
                | ProviderResponse::Declined { .. }
                | ProviderResponse::Unexplained { .. }
                | ProviderResponse::Throttled { .. }
                | ProviderResponse::Misconfigured { .. }
                | ProviderResponse::Unavailable { .. }
                | ProviderResponse::InProgress { .. }
                | ProviderResponse::PayloadConflict => "?".to_owned(),
            })
            .collect()
    }

    #[test]
    fn ids_are_given_in_their_order() {
        assert_eq!(outcomes(200, r#"{"data":[{"id":"a"},{"id":"b"}]}"#, 2), ["a", "b"]);
    }

    #[test]
    fn an_id_list_of_the_wrong_length_makes_all_mails_ambiguous() {
        for body in [
            r#"{"data":[{"id":"a"}]}"#,
            r#"{"data":[{"id":"a"},{"id":"b"},{"id":"c"}]}"#,
            r#"{"data":[]}"#,
            r#"{"id":"a"}"#,
            r#"[{"id":"a"},{"id":"b"}]"#,
            r#"{"data":{"id":"a"}}"#,
            "",
            "<html>",
        ] {
            assert_eq!(outcomes(200, body, 2), ["-", "-"], "{body}");
        }
        assert_eq!(
            classify_batch(
                &CallResult::Response {
                    status: 200,
                    headers: Vec::new(),
                    body: None
                },
                2,
                Millis::new(0)
            )
            .len(),
            2
        );
    }

    #[test]
    fn a_missing_id_makes_only_that_mail_ambiguous() {
        let body = r#"{"data":[{"id":"a"},{"id":null},{},{"id":"b c"},{"id":""},"e",null,{"id":"g"}]}"#;
        assert_eq!(outcomes(200, body, 8), ["a", "-", "-", "-", "-", "-", "-", "g"]);
    }

    #[test]
    fn mails_with_a_duplicate_id_are_ambiguous() {
        let body = r#"{"data":[{"id":"a"},{"id":"b"},{"id":"a"},{"id":"c"},{"id":"a"}]}"#;
        assert_eq!(outcomes(200, body, 5), ["-", "b", "-", "c", "-"]);
    }

    #[test]
    fn an_error_applies_to_the_whole_batch() {
        assert_eq!(outcomes(422, r#"{"name":"validation_error"}"#, 2), ["?", "?"]);
        assert_eq!(outcomes(500, r#"{"data":[{"id":"a"},{"id":"b"}]}"#, 2), ["-", "-"]);
        let all = classify_batch(&CallResult::TimedOut, 3, Millis::new(0));
        assert_eq!(all, vec![classify(&CallResult::TimedOut, Millis::new(0)); 3]);
    }
}
