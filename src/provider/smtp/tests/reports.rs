//! Tests what the SMTP provider reports to its callers: capabilities, advice, quoted refusals, message ids and refused
//! recipients. The server's replies are made up, and the expected results are model-labelled.
//!
//! The helpers send one mail to a mock server that plays back `SUCCESS_REPLIES`, with some replies replaced. `SENDER`,
//! `TO`, `CC`, `DATA` and `END` index the replies to MAIL FROM, the first two RCPT TO, DATA and the final dot. A result
//! is a class and a code; `Unexplained` keeps the mail, because it is unclear whether it or our account is at fault.

use super::*;
use crate::mail::message::attachment::{Attachment, FileContent};

#[test]
fn the_provider_reports_its_capabilities() {
    let channels = EventChannels {
        has_webhook_secrets: false,
        has_queue: false,
    };
    // A server may allow one sender of a domain and refuse another.
    assert!(Smtp.uses_smtp() && Smtp.authorises_each_sender());
    // SMTP has no delivery events, so nothing needs to be configured for them.
    assert!(!Smtp.reports_delivery() && Smtp.has_events_configured(&ProviderSettings::default(), channels));
}

#[test]
fn an_attachment_given_as_a_url_is_rejected() {
    let file = Attachment {
        file_name: "a.txt".to_owned(),
        content_type: None,
        content_id: None,
        content: FileContent::Url("https://example.com/a.txt".to_owned()),
    };
    let mail = Outline {
        head: &Default::default(),
        has_unsubscribe_link: false,
        reply_addresses: 0,
        parts: None,
        attachments: &[file],
    };
    assert!(Smtp.cannot_carry(&mail).is_some());
}

#[test]
fn each_mistake_in_the_set_up_has_its_remedy() {
    for (code, word) in [
        ("unauthorized", "password"),
        ("tls_failed", "certificate"),
        ("testing_recipient", "relay"),
        ("forbidden", "refuses the connection"),
    ] {
        assert!(Smtp.remedy(code).unwrap().contains(word), "{code}");
    }
}

#[test]
fn refusals_are_quoted_once_except_for_the_login() {
    for (step, reply, wanted) in [
        (END, "250 ok", None),
        // The reply to AUTH may quote the password.
        (AUTH, "535 p@ss is wrong", None),
        (END, "554 spam", Some("554 spam")),
        (CC, "450 later", Some("bo@example.net: 450 later")),
    ] {
        let (response, _) = send_with_reply(step, reply);
        assert_eq!(Smtp.error_text(&response).as_deref(), wanted);
    }
}

#[test]
fn the_servers_id_is_kept_only_if_it_is_a_short_plain_word() {
    // The server's queue id is appended to our mail id, if it has at most 60 safe characters.
    for (word, suffix) in [("1a-B_2", ".1a-B_2"), ("<a@b>", ""), (&"a".repeat(61), "")] {
        let (response, _) = send_with_reply(END, &format!("250 OK id={word}"));
        let message_id = format!("ntc_01234567{suffix}");
        assert_eq!(
            Smtp.classify(&response, "", None, Millis::new(0)),
            [ProviderResponse::Accepted { message_id }]
        );
    }
}

#[test]
fn a_deferred_cc_is_reported_only_if_the_mail_is_sent() {
    // A 4xx defers the `cc`. After three attempts (`SeveralAttempts`), the client stops waiting and goes on without it.
    // If the mail is then not accepted, a retry may still reach the `cc`, so it must not be reported as refused.
    for (cc_reply, end_reply, wanted, refused_count) in [
        ("400 no", "250 ok", "Accepted", 1),
        ("400 no", "400 no", "Unexplained RefusalUnexplained", 0),
        ("450 4.1.1 Address verification in progress", "250 ok", "Accepted", 1),
        ("354 out of step", "250 ok", "Unexplained Unreachable", 0),
    ] {
        let mut script = SUCCESS_REPLIES;
        (script[CC], script[END]) = (cc_reply, end_reply);
        // Send the test mail (`frozen`) once, and allow `TIMEOUT` for the final reply.
        let (responses, _) = converse(&script, &frozen(&Smtp), 1, RetryStage::SeveralAttempts, Some(TIMEOUT));
        let found = (
            &*classification(&responses[0]),
            Smtp.refused_recipients(&responses[0]).len(),
        );
        assert_eq!(found, (wanted, refused_count), "{cc_reply}, {end_reply}");
    }
}

#[test]
fn one_keyword_or_status_can_decide_the_classification() {
    let (sender, unexplained) = ("Misconfigured DomainNotVerified", "Unexplained RefusalUnexplained");
    for (step, reply, wanted) in [
        (SENDER, "452 no room", unexplained),
        (SENDER, "550 Authenticate first", "Unexplained Unauthorized"),
        (SENDER, "550 Domain not allowed", sender),
        // The statuses 5.1.7 and 5.1.8 mean a bad sender address.
        (TO, "553 5.1.7 no", sender),
        (TO, "553 5.1.8 no", sender),
        (TO, "550 Sender address is over its limit", unexplained),
        (TO, "550 Sender address refused by this recipient", unexplained),
        (
            TO,
            "550 5.1.1 User unknown, check your spelling",
            "Refused RecipientUnknown",
        ),
        // Each of these three could be about our account as well as the recipient's.
        (TO, "550 5.1.1 You may not write here", unexplained),
        (TO, "552 5.2.2 Quota exceeded", unexplained),
        (TO, "550 Disabled", unexplained),
        (DATA, "421 closing", "Unexplained ServiceUnavailable"),
        (DATA, "554 spam", unexplained),
        (END, "554 Message rejected as spam: SPF failed", unexplained),
        // `identity/` is Amazon SES's wording when our account may mail only certain recipients.
        (
            END,
            "554 Not arn:aws:ses:r:1:identity/a.example",
            "Misconfigured TestingRecipient",
        ),
        (
            END,
            "550 No verified Sender Identity. Visit https://a.example/sender-identity/",
            sender,
        ),
    ] {
        // Repeat the reply, because the mail has three recipients.
        let (responses, _) = send(&[&SUCCESS_REPLIES[..step], &[reply; 3]].concat(), 1);
        assert_eq!(classification(&responses[0]), wanted, "{reply}");
    }
}

#[test]
fn nobody_is_left_out_for_a_fault_of_ours_however_long_the_mail_has_waited() {
    for reply in ["452 Too many recipients", "550 Relay denied"] {
        let mut script = SUCCESS_REPLIES;
        script[CC] = reply;
        // Even after the longest wait, the client quits at the refused `cc` instead of sending to the others.
        let (_, written) = converse(&script, &frozen(&Smtp), 1, RetryStage::LastChance, Some(TIMEOUT));
        assert!(written.ends_with("RCPT TO:<bo@example.net>\r\nQUIT\r\n"), "{written}");
    }
}
