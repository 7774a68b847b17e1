//! Tests how long a mail waits after each kind of Resend response, with and without `Retry-After`.

use proptest::prelude::*;

use super::*;

fn wait_of(response: &ProviderResponse) -> Option<u64> {
    if let ProviderResponse::Throttled { wait, .. }
    | ProviderResponse::InProgress { wait }
    | ProviderResponse::Ambiguous { wait: Some(wait), .. } = response
    {
        return Some(wait.as_secs());
    }
    None
}

#[test]
fn waits() {
    const MINUTE: u64 = 60;
    const DAY: u64 = 86_400;
    let rate = Error("rate_limit_exceeded", "");
    let day = Error("daily_quota_exceeded", "");
    let month = Error("monthly_quota_exceeded", "");
    let running = Error("concurrent_idempotent_requests", "");
    // (status, body, Retry-After, expected wait in seconds). The clock is at 23:30:00, and `HTML` is a proxy's error
    // page. The defaults are 1 s for the rate limit and 5 s for a running request; waits are clamped to between 1 s and
    // a day.
    let cases = [
        (429, rate, None, Some(1)),
        (429, rate, Some("17"), Some(17)),
        (429, rate, Some("0"), Some(1)),
        (429, rate, Some("99999999999999999999"), Some(DAY)),
        (429, rate, Some("-5"), Some(1)),
        (429, rate, Some("Wed, 21 Oct 2026 23:30:20 GMT"), Some(20)),
        // A quota may free up at any time, so `Retry-After` is ignored.
        (429, day, None, Some(5 * MINUTE)),
        (429, day, Some("1"), Some(5 * MINUTE)),
        (429, day, Some("7200"), Some(5 * MINUTE)),
        (429, month, None, Some(5 * MINUTE)),
        (429, month, Some("1000000"), Some(5 * MINUTE)),
        (409, running, None, Some(5)),
        (409, running, Some("2"), Some(2)),
        (503, HTML, Some("120"), Some(120)),
        (503, HTML, None, None),
        (408, HTML, Some("3"), Some(3)),
        (400, HTML, Some("4"), Some(4)),
    ];
    for (status, body, header, seconds) in cases {
        assert_eq!(
            wait_of(&classify_response(status, body, header)),
            seconds,
            "{status} {body:?} {header:?}"
        );
    }
}

proptest! {
    #[test]
    fn no_response_makes_it_panic_or_wait_for_ever(
        status in prop_oneof![any::<u16>(), 100u16..600],
        retry_after in prop::option::of(".{0,80}"),
        body in prop::option::of(prop_oneof![
            prop::collection::vec(any::<u8>(), 0..200),
            "\\{\"(id|name|message)\":\"[^\"\\\\]{0,40}\"\\}".prop_map(String::into_bytes),
        ]),
        now in any::<i64>(),
    ) {
        let response = CallResult::Response { status, headers: crate::provider::retry_after::as_headers(retry_after), body };
        let classified = classify(&response, Millis::new(now));
        if matches!(classified, ProviderResponse::Accepted { .. }) {
            prop_assert!((200..=299).contains(&status));
        }
        if let Some(seconds) = wait_of(&classified) {
            prop_assert!((1..=86_400).contains(&seconds));
        }
    }
}
