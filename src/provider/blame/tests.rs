use proptest::prelude::*;
use serde_json::json;

use super::*;

#[test]
fn the_words_of_a_reply_blame_the_address_or_the_set_up_or_nobody() {
    use Blame::*;
    #[rustfmt::skip]
    let replies = [
        ("5.0.0 smtp; 550 5.1.1 User unknown at 5.6.7.8", NoSuchAddress),
        ("550 5.7.1 No such user here", NoSuchAddress),
        ("450 4.1.2 <a@b.example>: Recipient address rejected: Domain not found", Address),
        ("550 The mail server could not deliver mail to a@b.example. The account or domain may not exist, they may be blacklisted, or missing the proper dns entries.", Address),
        ("550 Unrouteable address", Address),
        ("550 5.4.1 Recipient address rejected: Access denied. AS(201806281)", Address),
        ("450 4.2.0 Recipient address rejected: Greylisted, see http://postgrey.example/help", Address),
        ("450 4.2.1 The recipient has exceeded message rate limit", Address),
        ("550 5.2.1 The email account that you tried to reach is inactive.", MailboxDisabled),
        ("451 Temporarily unable to process your email. Please try again later.", Address),
        ("550 Mailbox is full / Blocks limit exceeded / Inode limit exceeded", MailboxFull),
        ("550 5.2.1 This mailbox has been blocked due to inactivity", Address),
        ("452-4.2.2 Postfach voll", MailboxFull),
        ("552 5.2.2 Your mailbox is full", MailboxFull),
        ("552 User is Over Quota", MailboxFull),
        ("Invalid `to` field. The email address needs to follow the `email@example.com` format.", Address),
        ("Transaction failed: Illegal address", Address),
        ("Invalid address: fromage@example", Address),
        ("Invalid `reply_to` field. The email address needs to follow the format.", Policy),
        ("From address is not allowed", Policy),
        ("550 5.1.1 Sender address rejected: User unknown in virtual mailbox table", Policy),
        ("550 5.2.0 <mail@example.com> From: Domain is invalid", Policy),
        ("554 5.2.2 Submission quota exceeded", Policy),
        ("554 5.7.1 Recipient address rejected: Access denied", Policy),
        ("550 5.7.26 Unauthenticated email is not accepted due to domain's DMARC policy", Policy),
        ("550 5.7.1 Service unavailable; client [192.0.2.1] blocked using a list", Policy),
        ("552 5.3.4 Message size exceeds fixed limit", TooLarge),
        ("550 The account does not exist or is suspended", SetUp),
        ("550 Too many recipients this hour", SetUp),
        ("550 Administrative prohibition", Unclear),
        ("450 4.2.22 Try again at 4.2.2.1.5", Unclear),
    ];
    for (text, blame) in replies {
        assert_eq!(of_text(text), blame, "{text}");
    }
}

#[test]
fn a_bounce_is_blamed_by_the_servers_words_and_not_by_the_providers_advice() {
    let advice = "A hard bounce can have a negative impact on your reputation as a sender.";
    for (subtype, diagnosis, blame) in [
        ("General", None, Blame::Unclear),
        ("MailboxFull", None, Blame::MailboxFull),
        ("General", Some("smtp; 550 5.1.1 user unknown"), Blame::NoSuchAddress),
        ("ContentRejected", Some("smtp; 550 no"), Blame::Policy),
    ] {
        let named = [
            ("subType", Some(subtype)),
            ("message", Some(advice)),
            ("diagnosticCode", diagnosis),
        ];
        let details = named
            .into_iter()
            .filter_map(|(name, text)| Some((name.to_owned(), text?.to_owned())));
        assert_eq!(of_bounce(&details.collect()), blame, "{subtype}");
    }
}

#[test]
fn the_address_is_blamed_for_several_recipients_only_if_it_is_for_each() {
    use Blame::{Address, MailboxFull, NoSuchAddress, Policy};
    for (blames, expected) in [
        ([MailboxFull, MailboxFull], MailboxFull),
        ([MailboxFull, NoSuchAddress], Address),
        ([MailboxFull, Policy], Policy),
        ([Policy, NoSuchAddress], Policy),
    ] {
        assert_eq!(of_all(blames.into_iter()), Some(expected));
    }
}

#[test]
fn our_own_refusal_blames_the_address_only_for_what_a_visitor_may_have_typed_as_recipient() {
    for (code, field, value, blame) in [
        ("family_unknown", "family", json!("refund"), Blame::SetUp),
        ("required", "key.order", json!(null), Blame::SetUp),
        ("address_domain", "content.from", json!("a@b"), Blame::SetUp),
        ("address_domain", "to", json!("Ada <ada@example>"), Blame::Address),
        ("address_at_missing", "to.*", json!({ "email": "asdf" }), Blame::Address),
        ("address_at_missing", "to", json!("Ada <undefined>"), Blame::Unclear),
        ("address_domain", "bcc", json!("archive@example"), Blame::Unclear),
        ("template_data_incomplete", "data.to", json!("x"), Blame::Unclear),
    ] {
        assert_eq!(of_own_refusal(code, field, Some(&value)), blame, "{code} {field}");
    }
}

proptest! {
    #[test]
    fn a_text_that_names_the_sender_never_blames_the_address(
        before in "[ -~]{0,40}",
        fault in "5\\.1\\.1 User unknown|4\\.2\\.2 Mailbox full|Domain not found",
        sender in "Sender|SPF|your IP|blocked",
    ) {
        let text = format!("{before} {fault} ({sender})");
        prop_assert!(of_text(&fault).is_address() && !of_text(&text).is_address());
    }
}
