//! Tests which recipient a Resend event is attributed to. A wrong guess would suppress an address that never bounced.

use super::*;
use crate::mail::message::recipients::RECIPIENTS_MAX;

/// Parses a bounce whose `data` has these members. Returns the address that it is attributed to, `None` if it could be
/// any of several, or "nobody" if it has no valid address.
fn bounced(changes: &Value) -> Option<String> {
    match parse_mail_event("email.bounced", changes).recipients {
        EventRecipients::One(address) => Some(address.lowercase()),
        EventRecipients::Unclear => None,
        EventRecipients::Each(_) => Some("each".to_owned()),
        EventRecipients::Nobody => Some("nobody".to_owned()),
    }
}

#[test]
fn one_recipient_is_named_however_it_is_written() {
    for to in [
        json!("a@example.com"),
        json!(["a@example.com"]),
        json!(["A <A@Example.com>"]),
        json!(["a@example.com", " A@EXAMPLE.COM ", "\"A\" <a@example.com>"]),
    ] {
        assert_eq!(bounced(&json!({ "to": to })).as_deref(), Some("a@example.com"), "{to}");
    }
    let idn = bounced(&json!({ "to": "a@b\u{fc}cher.example" }));
    assert_eq!(idn.as_deref(), Some("a@xn--bcher-kva.example"));
    for to in [
        json!(null),
        json!([]),
        json!([null]),
        json!(["x"]),
        json!([5]),
        json!(""),
    ] {
        assert_eq!(bounced(&json!({ "to": to })).as_deref(), Some("nobody"), "{to}");
    }
}

#[test]
fn of_several_recipients_only_the_one_that_the_bounce_mentions_is_named() {
    let to = json!(["a@example.com", "b@example.com"]);
    let attributed_to = |bounce: Value| bounced(&json!({ "to": to, "bounce": bounce }));
    for text in [
        "smtp; 550 5.1.1 <A@example.com>: no such user",
        "a@example.com",
        "user a@example.com.",
        "\na@example.com\n",
        "(a@example.com)",
    ] {
        assert_eq!(
            attributed_to(json!({ "message": text })).as_deref(),
            Some("a@example.com"),
            "{text}"
        );
        assert_eq!(
            attributed_to(json!({ "diagnosticCode": [text] })).as_deref(),
            Some("a@example.com")
        );
        assert_eq!(
            attributed_to(json!({ text: { "status": 5 } })).as_deref(),
            Some("a@example.com")
        );
    }
    for bounce in [
        json!(null),
        json!({}),
        json!({ "message": "no such user" }),
        json!({ "message": "a@example.com and b@example.com" }),
        // Other addresses, most of which contain a recipient's address as a substring.
        json!({ "message": "ba@example.com" }),
        json!({ "message": "x.a@example.com" }),
        json!({ "message": "a@example.com.au" }),
        json!({ "message": "a@example.company" }),
        json!({ "message": "\u{e9}a@example.com" }),
        json!({ "message": "c@example.com" }),
    ] {
        assert_eq!(attributed_to(bounce.clone()), None, "{bounce}");
    }
    // A complaint is attributed only by its `complaint` member, never by `bounce`.
    let complained = |detail: Value| parse_mail_event("email.complained", &detail).recipients;
    let named = complained(json!({ "to": to, "complaint": { "recipient": "b@example.com" } }));
    assert!(matches!(named, EventRecipients::One(address) if address.email == "b@example.com"));
    let named = complained(json!({ "to": to, "bounce": { "recipient": "b@example.com" } }));
    assert_eq!(named, EventRecipients::Unclear);
}

#[test]
fn an_unparsable_entry_still_counts_as_a_recipient() {
    for other in [
        json!("not an address"),
        json!(5),
        json!({ "email": "b@example.com" }),
        json!(["b@example.com"]),
    ] {
        let to = json!(["a@example.com", other]);
        assert_eq!(bounced(&json!({ "to": to })), None, "{to}");
        let bounce = json!({ "message": "<a@example.com> is unknown" });
        let named = bounced(&json!({ "to": to, "bounce": bounce }));
        assert_eq!(named.as_deref(), Some("a@example.com"));
    }
}

#[test]
fn an_event_over_the_recipient_limit_is_not_attributed() {
    // All entries are the same address, but one beyond the limit is not read, and so could be somebody else.
    let to = |count: usize, entry: &str| json!({ "to": vec![entry; count] });
    let one = "a@example.com";
    assert_eq!(bounced(&to(RECIPIENTS_MAX, one)).as_deref(), Some(one));
    assert_eq!(bounced(&to(RECIPIENTS_MAX + 1, one)), None);
}
