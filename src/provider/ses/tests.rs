//! Tests the classification of SES responses, event parsing, and the check of SNS certificate URLs. Signatures are
//! tested in `tests/providers/`, against AWS's own signer and a certificate.

use serde_json::{Value as Json, json};

use super::*;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::mail::delivery::{BounceKind, EventRecipients};
use crate::provider::response::ThrottleKind;
use crate::provider::tests::{access, frozen};

fn error(status: u16, name: &str, message: &str) -> CallResult {
    CallResult::Response {
        status,
        headers: vec![(
            "x-amzn-errortype".to_owned(),
            format!("{name}:http://internal.example/"),
        )],
        body: Some(json!({ "message": message }).to_string().into_bytes()),
    }
}

#[test]
fn denied_access_is_about_the_sender_only_if_it_names_their_identity() {
    // Only the sender's exact address or domain blames the sender (`DomainNotVerified`). Any other identity may be a
    // recipient's (`TestingRecipient`).
    for (identity, code) in [
        ("no.reply@mail.example.org", Code::DomainNotVerified),
        ("Mail.example.org", Code::DomainNotVerified),
        ("example.org", Code::TestingRecipient),
        ("reply@mail.example.org", Code::TestingRecipient),
        ("ample.org", Code::TestingRecipient),
    ] {
        let denied = error(
            403,
            "AccessDeniedException",
            &format!("not authorized on resource `arn:identity/{identity}'"),
        );
        let responses = Ses.classify(&denied, r#"{"from":"no.reply@mail.example.org"}"#, None, Millis::new(0));
        assert_eq!(responses, [ProviderResponse::Misconfigured { code }], "{identity}");
    }
}

#[test]
fn errors_are_classified_by_name_and_message() {
    let classification = |status, name, message| {
        Ses.classify(&error(status, name, message), "", None, Millis::new(0))
            .remove(0)
    };
    for (status, name, message, code) in [
        (
            400,
            "MessageRejected",
            "Sending paused for this account.",
            Code::AccountSuspended,
        ),
        (400, "SendingPausedException", "", Code::AccountSuspended),
        (400, "MailFromDomainNotVerifiedException", "", Code::DomainNotVerified),
        (
            400,
            "MessageRejected",
            "Email address is not verified.",
            Code::TestingRecipient,
        ),
        (403, "InvalidSignatureException", "", Code::Unauthorized),
        (404, "NotFoundException", "", Code::EndpointWrong),
    ] {
        assert_eq!(
            classification(status, name, message),
            ProviderResponse::Misconfigured { code },
            "{name}"
        );
    }
    for (message, wanted) in [
        ("Maximum sending rate exceeded.", ThrottleKind::Rate),
        ("Daily message quota exceeded.", ThrottleKind::Day),
    ] {
        assert!(
            matches!(classification(400, "ThrottlingException", message), ProviderResponse::Throttled { kind, .. } if kind == wanted)
        );
    }
    // A mail is refused permanently only if the message blames it. An `Unexplained` rejection keeps it for a retry.
    let (refused, unexplained) = (
        |code| ProviderResponse::Refused { code },
        || ProviderResponse::Unexplained {
            code: Code::RefusalUnexplained,
        },
    );
    #[rustfmt::skip]
    let table = [
        ("BadRequestException", "Illegal address", refused(Code::BadRequest)),
        ("BadRequestException", "Missing required header 'To'.", refused(Code::BadRequest)),
        ("MessageRejected", "Message contains a virus.", refused(Code::RequestRefused)),
        ("MessageRejected", "Your account is under review for spam.", unexplained()),
        ("BadRequestException", "No tenant was named.", unexplained()),
        ("NewException", "", unexplained()),
    ];
    for (name, message, wanted) in table {
        assert_eq!(classification(400, name, message), wanted, "{message}");
    }
    // Without an error name, the response may be a proxy's, so the mail may have been sent.
    assert!(matches!(
        classification(400, "", ""),
        ProviderResponse::Ambiguous { .. }
    ));
}

#[test]
fn not_verified_blames_the_sender_only_if_it_names_the_sender() {
    // `frozen` encodes the test mail, which is from `post@example.com` to `ada@example.net`.
    let blames_sender = |identities: &str| {
        let message = format!(
            "Email address is not verified. The following identities failed the check in region EU-WEST-1: {identities}"
        );
        let code = Code::DomainNotVerified;
        Ses.classify(
            &error(400, "MessageRejected", &message),
            &frozen(&Ses),
            None,
            Millis::new(0),
        ) == [ProviderResponse::Misconfigured { code }]
    };
    assert!(blames_sender("ada@example.net, Northwind <post@example.com>"));
    assert!(!blames_sender("ada@example.net, outpost@example.com"));
}

/// Tags an event with `environment`, wraps it in an SNS message, and parses it as the environment `test`.
fn parse_event(mut event: Json, environment: &str) -> ParsedEvent {
    let tags = json!({ "sealpost_id": ["ntc_01234567"], "sealpost_env": [environment] });
    event["mail"] = json!({ "messageId": "0102-ab", "timestamp": "2026-01-01T00:00:00.000Z", "tags": tags });
    let envelope = json!({ "TopicArn": "ours", "Message": event.to_string() });
    Ses.parse_event(envelope.to_string().as_bytes(), "test")
}

#[test]
fn an_event_applies_to_each_listed_recipient_except_for_complaints() {
    let both = json!([{ "emailAddress": "a@example.net" }, { "emailAddress": "B <b@example.net>" }]);
    let parse_mail_event = |event| match parse_event(event, "test") {
        ParsedEvent::Delivery(event) => event,
        other @ (ParsedEvent::OtherEnvironment | ParsedEvent::NotAboutAMail | ParsedEvent::NotUnderstood(_)) => {
            panic!("{other:?}")
        }
    };
    let bounce = |subtype| json!({ "eventType": "Bounce", "bounce": { "bounceType": "Permanent", "bounceSubType": subtype, "bouncedRecipients": both } });
    let bounced = parse_mail_event(bounce("General"));
    assert_eq!(
        (bounced.bounce, bounced.tagged_id.as_deref()),
        (Some(BounceKind::Permanent), Some("ntc_01234567"))
    );
    assert!(matches!(bounced.recipients, EventRecipients::Each(each) if each.len() == 2));
    assert_eq!(
        parse_mail_event(bounce("OnAccountSuppressionList")).event_type,
        EventKind::Suppressed
    );
    // `Unclear` means that it is unknown which of the two complained.
    assert_eq!(
        parse_mail_event(json!({ "eventType": "Complaint", "complaint": { "complainedRecipients": both } })).recipients,
        EventRecipients::Unclear
    );
    assert_eq!(
        parse_event(json!({ "eventType": "Send" }), "staging"),
        ParsedEvent::OtherEnvironment
    );
}

#[test]
fn a_certificate_is_fetched_only_from_sns_and_for_our_topic() {
    let access = access(&Ses);
    let is_fetched = |topic: &str, url: &str| {
        let envelope = json!({
            "Type": "Notification", "MessageId": "m", "TopicArn": topic, "Message": "", "Timestamp": "",
            "SignatureVersion": "2", "Signature": "", "SigningCertURL": url,
        });
        sns::certificate_url(Some(&access), envelope.to_string().as_bytes()).is_ok()
    };
    let (topic, url) = (
        access.other(TOPIC).unwrap(),
        "https://sns.eu-west-1.amazonaws.com/SimpleNotificationService-1.pem",
    );
    assert!(is_fetched(topic, url));
    assert!(!is_fetched("arn:aws:sns:eu-west-1:2:events", url));
    for url in [
        "http://sns.eu-west-1.amazonaws.com/a.pem",
        "https://sns.eu-west-1.amazonaws.com.example.com/a.pem",
        "https://sns.eu-west-1.amazonaws.com@example.com/a.pem",
        "https://sns.s3.amazonaws.com/a.pem",
        "https://sns.eu-west-1.amazonaws.com/?Action=a.pem",
    ] {
        assert!(!is_fetched(topic, url), "{url}");
    }
}
