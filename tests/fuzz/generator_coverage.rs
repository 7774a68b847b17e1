//! Checks that the fuzz generators produce both valid and invalid inputs. A property test proves little if its parser
//! refuses every input, or accepts every input.

use proptest::prelude::*;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::TestRunner;
use sealpost::db::hrana::read_response;
use sealpost::mail::delivery::{EventRecipients, ParsedEvent};
use sealpost::mail::envelope::Envelope;
use sealpost::mail::intent::parse_intents;
use sealpost::mail::message::address;
use sealpost::mail::message::content::MailContent;
use sealpost::mail::time::Millis;
use sealpost::provider::Provider as _;
use sealpost::provider::resend::Resend;
use sealpost::provider::resend::classify::classify;
use sealpost::provider::response::ProviderResponse;
use sealpost::provider::retry_after;
use sealpost::render::template::render;

use crate::document::{apply_mutations, mutations};
use crate::{contents, envelope, hrana, intents, responses, settings, templates, times, webhooks};

/// The number of inputs that each parser gets.
const INPUTS: usize = 400;
/// The parser must accept at least this many inputs, and refuse at least as many.
const OF_EACH_MIN: usize = 30;

/// Asserts that `accepts` is true for some inputs and false for others. The seed is fixed, because this checks the
/// generator and does not search for bugs.
fn assert_mixed_results<T>(strategy: impl Strategy<Value = T>, mut accepts: impl FnMut(T) -> bool) {
    let mut runner = TestRunner::deterministic();
    let accepted = (0..INPUTS)
        .filter(|_| accepts(strategy.new_tree(&mut runner).expect("an input").current()))
        .count();
    println!("{accepted} of {INPUTS} accepted");
    assert!(
        (OF_EACH_MIN..=INPUTS - OF_EACH_MIN).contains(&accepted),
        "{accepted} of {INPUTS}"
    );
}

#[test]
fn envelopes() {
    assert_mixed_results(envelope::body(), |body| Envelope::read(body.as_deref()).is_ok());
}

#[test]
fn requests() {
    assert_mixed_results(mutations(intents::NAMES), |mutations| {
        parse_intents(
            &apply_mutations(&intents::request(), &mutations),
            &[],
            &intents::families(),
        )
        .is_ok()
    });
}

#[test]
fn addresses() {
    assert_mixed_results(crate::address::text(), |text| address::parse(&text).is_ok());
    assert_mixed_results((crate::address::email(), crate::address::name()), |(email, name)| {
        address::from_parts(&email, Some(&name)).is_ok()
    });
}

#[test]
fn headers_and_times() {
    assert_mixed_results(times::retry_header(), |header| {
        retry_after::parse(&header, Millis::new(0)).is_some()
    });
    assert_mixed_results(times::time_text(), |text| Millis::parse_rfc3339(&text).is_ok());
}

#[test]
fn responses_of_the_provider() {
    assert_mixed_results(responses::response(), |(status, retry_after, body)| {
        let response = classify(&responses::call_result(status, retry_after, body), Millis::new(0));
        matches!(response, ProviderResponse::Accepted { .. })
    });
    assert_mixed_results(responses::response(), |(status, retry_after, body)| {
        let response = classify(&responses::call_result(status, retry_after, body), Millis::new(0));
        matches!(response, ProviderResponse::Refused { .. })
    });
}

#[test]
fn responses_of_the_database() {
    assert_mixed_results(hrana::count_and_response(), |(count, body)| {
        read_response(&body, count).outcome.is_ok()
    });
}

#[test]
fn stored_contents() {
    assert_mixed_results(
        (contents::content(), mutations(contents::NAMES)),
        |(content, mutations)| {
            MailContent::from_json(&String::from_utf8_lossy(&apply_mutations(&content, &mutations))).is_ok()
        },
    );
}

#[test]
fn template_data() {
    assert_mixed_results(
        (templates::template(), mutations(templates::NAMES)),
        |(template, mutations)| {
            sealpost::mail::json::read(&apply_mutations(&templates::complete_data(), &mutations))
                .is_ok_and(|data| render(template, &data).is_ok())
        },
    );
}

#[test]
fn configured_addresses_and_tokens() {
    assert_mixed_results(settings::url(), |url| {
        settings::read(&[("DATABASE_URL", url)].into()).is_ok()
    });
    assert_mixed_results(settings::tokens(), |list| {
        settings::read(&[("PRODUCER_TOKENS", list)].into()).is_ok()
    });
    assert_mixed_results(settings::secrets(), |list| {
        settings::read(&[("KEY_SECRETS", list)].into()).is_ok()
    });
}

#[test]
fn events() {
    // Some bodies must parse as an event about a mail, and some as one that could concern several recipients.
    assert_mixed_results(webhooks::body(), |body| {
        matches!(Resend.parse_event(&body, "production"), ParsedEvent::Delivery(_))
    });
    assert_mixed_results(webhooks::body(), |body| match Resend.parse_event(&body, "production") {
        ParsedEvent::Delivery(provider_event) => matches!(provider_event.recipients, EventRecipients::Unclear),
        ParsedEvent::OtherEnvironment | ParsedEvent::NotAboutAMail | ParsedEvent::NotUnderstood(_) => false,
    });
}
