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
        ("550 5.7.26 Unauthenticated email is not accepted due to domain's DMARC policy", Authentication),
        ("550 5.7.1 Service unavailable; client [192.0.2.1] blocked using a list", Reputation),
        ("554 5.7.1 Message rejected as spam", Content),
        ("550 Invalid mailbox: account is disabled", MailboxDisabled),
        ("554 5.2.122 Hourly limit reached", Address),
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

fn bounce(details: &[(&str, &str)]) -> Blame {
    let owned = |(name, text): &(&str, &str)| ((*name).to_owned(), (*text).to_owned());
    of_bounce(&details.iter().map(owned).collect())
}

#[test]
fn a_bounce_shows_a_dead_address_only_by_a_final_reply_about_the_recipient() {
    use Blame::*;
    #[rustfmt::skip]
    let replies = [
        ("550 5.1.1 Empfaenger unbekannt", NoSuchAddress),
        ("550 5.7.1 That user does not exist (in reply to RCPT TO command)", NoSuchAddress),
        ("550 5.2.1 Addressee unknown, relay=[192.0.2.1]", NoSuchAddress),
        ("554 This user doesn't have a mail.example account", NoSuchAddress),
        ("550 5.4.1 Recipient address rejected: Access denied", NoSuchAddress),
        ("550 Action not taken: mailbox unavailable", NoSuchAddress),
        ("550 5.4.4 Invalid domain", NoSuchAddress),
        ("556 No mail here", NoSuchAddress),
        ("550 The account has been suspended", MailboxDisabled),
        ("550 Mailbox blocked due to inactivity", MailboxDisabled),
        ("540 5.7.1 Blocked", MailboxDisabled),
        ("550 Account temporarily disabled", Address),
        ("450 4.1.1 User unknown", Address),
        ("550 Mailbox unavailable", Address),
        ("550 5.2.1 Not now", Address),
        ("554 5.7.1 Relay access denied", Address),
        ("554 5.2.122 Hourly limit reached", Address),
        ("451 4.7.1 Your IP is greylisted", Address),
        ("552 Account is over its quota", MailboxFull),
        ("550 Mailbox exceeds its size", MailboxFull),
        ("554 4.4.7 Message expired.<452 4.2.2 Postfach voll>", MailboxFull),
        ("554 4.4.7 Message expired.<421 4.4.0 Unable to lookup DNS>", Address),
        ("554 4.4.7 Message expired.<421 4.7.28 Slow down>", Reputation),
        ("550 Too many unknown recipients", Reputation),
        ("550 5.1.1 Your IP is on a block list", Reputation),
        ("421 Unusual rate of email from your SPF domain", Reputation),
        ("550 5.7.26 No", Authentication),
        ("550 5.1.8 Domain not found", Authentication),
        ("550 5.1.1 Looks like spam", Content),
        ("550 5.1.1 Message refused", Policy),
        ("5.1.0 Unknown address error 550-'5.7.1 No'", Policy),
        ("550 Failed for a recipient (ada@example.com:blocked)", Policy),
        ("540 5.7.1 Sender blocked", Policy),
        ("550 Domain not found", Unclear),
        ("550 Certificate not found", Unclear),
        ("451 4.7.1 Try again later", Unclear),
        // These words only resemble an objection to the sender.
        ("451 4.4.4 Mail received as unauthenticated, for a tenant with no mail-enabled subscriptions", Address),
        ("554 4.4.7 Message expired.<451 4.4.4 Mail received as unauthenticated>", Address),
        ("unable to get mx info: failed to get IPs from PTR record: lookup <nil>: unrecognized address", Address),
        ("550 5.1.2 Host unknown (non-authoritative answer)", NoSuchAddress),
        ("550 5.7.1 Unauthenticated email is refused", Authentication),
        ("550 5.1.1 Not authorized", Policy),
        ("521 This domain does not accept mail", Address),
        ("550 This domain does not accept mail from you", Policy),
        // Cloudflare's forms.
        ("Permanent Unknown error: permanent error (550): 5.1.1 No such user", NoSuchAddress),
        ("Permanent Unknown error: permanent error (550): Domain not found", Unclear),
        ("Permanent Unknown error: permanent error (556): No mail here", NoSuchAddress),
        ("Unknown error: error (450): User unknown", Address),
        ("Permanent: no available upstream: unknown public suffix: example.invalid", NoSuchAddress),
        ("Transient: no available upstream", Address),
        ("Permanent: no available upstream: timed out", Unclear),
        // Apple's relay.
        ("550 5.1.1 bad mailbox name", Policy),
        ("550 5.1.1 <a@privaterelay.appleid.com>: unauthorized sender", Policy),
        ("550 5.1.1 <a@privaterelay.appleid.com>: user not found", NoSuchAddress),
        ("Error after initial connection: 554 Go away", Policy),
        ("Error after initial connection: 421 Busy", Unclear),
        ("550 No such user<ada@example.com>", NoSuchAddress),
    ];
    for (text, blame) in replies {
        assert_eq!(bounce(&[("message", text)]), blame, "{text}");
    }
}

#[test]
fn a_bounce_is_blamed_by_the_servers_words_and_not_by_the_providers_advice() {
    use Blame::*;
    let advice = "A hard bounce can have a negative impact on your reputation as a sender.";
    for (subtype, diagnosis, blame) in [
        ("General", "", Unstated),
        ("General", "smtp; 550 no", Unclear),
        ("General", "smtp; 550 5.1.1 user unknown", NoSuchAddress),
        ("General", "X-Postfix; timed out", Unclear),
        ("General", "SPF failed", Authentication),
        (
            "General",
            "smtp; 553 http://www.spamhaus.example/query?ip=192.0.2.1",
            Reputation,
        ),
        (
            "General",
            "smtp; 550 The account or domain may not exist. 550 Sender verify failed",
            Authentication,
        ),
        (
            "General",
            "smtp; 550 5.1.1 Recipient address rejected: http://lists.example/reputation/?ip=192.0.2.1",
            Reputation,
        ),
        (
            "General",
            "smtp; 550-Verification failed for <shop@example.com> 550-No Such User Here",
            Authentication,
        ),
        (
            "General",
            "smtp; 550 5.1.1 <absorbs@example.com> unknown",
            NoSuchAddress,
        ),
        ("NoEmail", "", NoSuchAddress),
        ("NoEmail", "smtp; 550 no", Unclear),
        ("MailboxFull", "", MailboxFull),
        ("ContentRejected", "smtp; 550 no", Content),
        (
            "OnAccountSuppressionList",
            "Not sent: see your account",
            OnProvidersList,
        ),
    ] {
        let at_resend = [("subType", subtype), ("message", advice), ("diagnosticCode", diagnosis)];
        let at_ses = [("subType", subtype), ("message", diagnosis)];
        assert_eq!(
            [bounce(&at_resend), bounce(&at_ses)],
            [blame; 2],
            "{subtype} {diagnosis}"
        );
    }
    assert_eq!(bounce(&[]), Unstated);
    assert_eq!(bounce(&[("message", advice)]), Unstated);
    assert_eq!(
        bounce(&[("message", "A bounce message: the inbox was full.")]),
        MailboxFull
    );
    assert_eq!(bounce(&[("subType", "SpamDetected")]), Reputation);
}

#[test]
fn a_listed_reply_has_the_blame_of_a_bounce_and_shows_whether_it_is_soft() {
    use Verdict::*;
    for (text, verdict, has_code) in [
        ("smtp; 550 5.7.1 User unknown", Dead, true),
        ("Unknown domain", Dead, false),
        ("550 DMARC failure", Sender, true),
        ("5.7.1 listed", Sender, true),
        ("Too many emails", Sender, false),
        ("552 Over quota", Full, true),
        ("smtp;450 User unknown", Temporary, true),
        ("4.0.0 No", Temporary, true),
        ("550 5.2.1 The user is receiving mail too fast", Temporary, true),
        ("See ticket 451", Temporary, false),
        ("554 5.7.1 Relay access denied", Other, true),
        ("550 Refused, ask <ada@example.com>", Other, true),
        ("2026-01-05 10:00:00 -0400", Other, false),
        ("452 4.2.2 Over quota", Temporary, true),
        ("This contact's address generated a hard bounce", Unstated, false),
        ("", Unstated, false),
    ] {
        assert_eq!(of_listed(text), ListedReply { verdict, has_code }, "{text}");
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
        sender in "Sender|SPF|your IP|blocked|spam|reputation",
    ) {
        let text = format!("550 {before} {fault} ({sender})");
        prop_assert!(of_text(&fault).is_address() && !of_text(&text).is_address());
        prop_assert!(bounce(&[("message", &fault)]).is_address());
        prop_assert_eq!(bounce(&[("subType", "NoEmail"), ("message", &text)]).fault(), "set_up");
    }

    #[test]
    fn cloudflares_form_of_a_reply_has_the_same_blame(
        code in 400..600_u16,
        words in "(5\\.[0-7]\\.[0-3] )?((user|domain|mailbox|unknown|not found|full|blocked|inactive|spam|no) ){0,4}",
    ) {
        let passed_on = format!("Permanent Unknown error: permanent error ({code}): {words}");
        prop_assert_eq!(bounce(&[("message", &passed_on)]), bounce(&[("message", &format!("{code} {words}"))]));
    }

    #[test]
    fn a_servers_reply_is_never_taken_for_the_providers_bare_word(code in 400..600_u16, words in ".{0,60}") {
        let text = format!("{code} {words}");
        prop_assert_ne!(bounce(&[("subType", "General"), ("message", &text)]), Blame::Unstated);
    }
}
