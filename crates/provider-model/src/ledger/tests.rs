//! Tests the fake provider's record of requests and mails: its size limits, its JSON, and its changes for the inbox.

use std::collections::BTreeMap;

use super::*;

/// An accepted mail with `html` bytes of HTML.
fn sent(id: &str, html: usize) -> Sent {
    let mail = Mail {
        from: "a@b.cc".into(),
        to: vec!["c@d.ee".into()],
        cc: Vec::new(),
        bcc: Vec::new(),
        reply_to: Vec::new(),
        subject: String::new(),
        html: Some("x".repeat(html)),
        text: None,
        headers: BTreeMap::new(),
        tags: Vec::new(),
        scheduled_at: None,
        attachments: Vec::new(),
    };
    Sent {
        is_binding: false,
        id: id.into(),
        idempotency_key: Some("k".into()),
        body_sha256: "00".into(),
        accepted_at: Millis::new(1_500),
        last_event: "sent".into(),
        mail,
    }
}

#[test]
fn dropped_requests_are_counted_and_their_late_outcomes_are_ignored() {
    let mut ledger = Ledger::with_limits(3, 1_000);
    for _ in 0..5 {
        ledger.log_request(RecordedRequest::default());
    }
    assert_eq!(ledger.counts().requests, 5);
    assert_eq!(ledger.counts().requests_dropped, 2);
    assert_eq!(ledger.requests().len(), 3);
    // Only requests 3 to 5 are still listed, so the outcome of request 2 is ignored.
    ledger.log_outcome(2, RequestOutcome::Accepted, Some(200), None);
    ledger.log_outcome(3, RequestOutcome::Refused, Some(422), Some("id-3"));
    assert_eq!(ledger.requests()[0].n, 3);
    assert_eq!(ledger.requests()[0].outcome, RequestOutcome::Refused);
    assert_eq!(ledger.requests()[1].outcome, RequestOutcome::Running);
}

#[test]
fn dropped_mails_are_counted_and_the_others_are_still_found() {
    // Either limit allows two mails of 10 bytes: first the number of entries, then the total size.
    for (entries_max, mail_bytes_max) in [(2, 1_000), (100, 20)] {
        let mut ledger = Ledger::with_limits(entries_max, mail_bytes_max);
        for n in 0..3 {
            ledger.accept(sent(&format!("id-{n}"), 10));
        }
        assert_eq!(ledger.counts().accepted_dropped, 1);
        assert!(ledger.find("id-0").is_none());
        assert_eq!(ledger.find("id-2").unwrap().id, "id-2");
        ledger.find_mut("id-1").unwrap().last_event = "bounced".into();
        assert_eq!(ledger.sent()[0].last_event, "bounced");
    }
}

#[test]
fn a_single_mail_above_the_size_limit_is_kept() {
    let mut ledger = Ledger::with_limits(100, 20);
    ledger.accept(sent("id-0", 50));
    assert!(ledger.find("id-0").is_some());
}

#[test]
fn the_list_of_accepted_mails_has_the_agreed_shape() {
    let mut ledger = Ledger::default();
    ledger.accept(sent("id-1", 1));
    let list: serde_json::Value = serde_json::from_str(&ledger.accepted_json()).unwrap();
    assert_eq!(
        list,
        serde_json::json!([{
            "id": "id-1",
            "idempotencyKey": "k",
            "bodySha256": "00",
            "from": "a@b.cc",
            "to": ["c@d.ee"],
            "cc": [],
            "bcc": [],
            "replyTo": [],
            "subject": "",
            "headers": {},
            "tags": [],
            "scheduledAt": null,
            "acceptedAt": "1970-01-01T00:00:01.500Z",
        }])
    );
}

#[test]
fn files_count_towards_the_memory() {
    // Each file has 3 bytes ("ABC"), so only one fits the limit of 5.
    let mut ledger = Ledger::with_limits(10, 5);
    for id in ["a", "b"] {
        let mut sent = sent(id, 0);
        sent.mail.attachments = crate::attachment::check(&serde_json::json!([{ "content": "QUJD" }])).unwrap();
        ledger.accept(sent);
    }
    assert!(ledger.find("a").is_none() && ledger.find("b").is_some());
}

#[test]
fn an_inbox_gets_each_listed_mail_once_and_then_its_events() {
    let mut ledger = Ledger::with_limits(2, 1_000);
    let changes = |ledger: &mut Ledger| {
        let next = || match ledger.take_change()? {
            Change::Accepted(sent) => Some(format!("new {}", sent.id)),
            Change::Event(sent) => Some(format!("{} {}", sent.last_event, sent.id)),
        };
        core::iter::from_fn(next).collect::<Vec<_>>()
    };
    // Only two mails are kept, so `c` evicts `a`, and later `d` evicts `b`.
    for id in ["a", "b", "c"] {
        ledger.accept(sent(id, 1));
    }
    // The inbox has not fetched `c` yet, so this event is no separate change: it comes with the new mail.
    ledger.find_mut("c").unwrap().last_event = "delivered".into();
    assert_eq!(changes(&mut ledger), ["new b", "new c"]);
    for id in ["b", "c"] {
        ledger.find_mut(id).unwrap().last_event = "bounced".into();
    }
    ledger.accept(sent("d", 1));
    assert_eq!(changes(&mut ledger), ["bounced c", "new d"]);
    assert!(changes(&mut ledger).is_empty());
}
