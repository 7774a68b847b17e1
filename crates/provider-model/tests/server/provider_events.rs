//! Tests that the fake provider posts signed events ("sent", "delivered", "bounced") to a webhook, retries them, and
//! counts them in `/_/state`.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::mpsc::{Receiver, channel};
use std::thread;

use sealpost_provider_model::courier::{FIRST_WAIT_MS, RETRY_WAITS_MS};
use sealpost_provider_model::webhook::sign;
use serde_json::{Value, json};

use crate::client::{Provider, TIMEOUT, is_silent, response_of, send_headers};

const SECRET: &str = "whsec_C2FVsBQIhrscChlQIMV+b5sSYspob7oD";

/// A webhook receiver that responds only when the test calls `next`.
struct Hook {
    url: String,
    arrived: Receiver<TcpStream>,
}

/// One event as it arrived.
#[derive(Debug)]
struct Event {
    id: String,
    timestamp: String,
    signature: String,
    body: String,
}

impl Event {
    fn kind(&self) -> String {
        let event: Value = serde_json::from_str(&self.body).unwrap();
        event["type"].as_str().unwrap().to_owned()
    }

    fn is_signed(&self) -> bool {
        let timestamp = self.timestamp.parse().unwrap();
        sign(SECRET, &self.id, timestamp, &self.body).unwrap() == self.signature
    }
}

impl Hook {
    fn open() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}/hook", listener.local_addr().unwrap());
        let (sender, arrived) = channel();
        thread::spawn(move || {
            while let Ok((stream, _)) = listener.accept() {
                if sender.send(stream).is_err() {
                    break;
                }
            }
        });
        Self { url, arrived }
    }

    /// Waits for the next event, and responds to it with this status.
    fn next(&self, status: u16) -> Event {
        let stream = self.arrived.recv_timeout(TIMEOUT).expect("an event");
        stream.set_read_timeout(Some(TIMEOUT)).unwrap();
        let mut reader = BufReader::new(stream);
        let head: Vec<String> = reader
            .by_ref()
            .lines()
            .map(|line| line.unwrap())
            .take_while(|line| !line.is_empty())
            .collect();
        let header = |name: &str| {
            let found = head
                .iter()
                .find_map(|line| line.split_once(": ").filter(|(known, _)| *known == name));
            found.expect("a header").1.to_owned()
        };
        let mut body = vec![0; header("content-length").parse().unwrap()];
        reader.read_exact(&mut body).unwrap();
        let response = format!("HTTP/1.1 {status} Said\r\ncontent-length: 0\r\nconnection: close\r\n\r\n");
        reader.into_inner().write_all(response.as_bytes()).unwrap();
        Event {
            id: header("svix-id"),
            timestamp: header("svix-timestamp"),
            signature: header("svix-signature"),
            body: String::from_utf8(body).unwrap(),
        }
    }
}

/// Starts a provider that automatically posts the events of every accepted mail to `url`.
fn with_automatic_events(url: &str) -> Provider {
    let provider = Provider::start();
    provider.control(
        "POST",
        "/_/webhook",
        &json!({ "url": url, "secret": SECRET, "auto": true }),
    );
    provider
}

/// Sends a mail, and advances the clock until its events are due.
fn send(provider: &Provider, to: &str) {
    let mail = json!({ "from": "a@acme.test", "to": to, "subject": "s", "text": "t" });
    let sent = provider
        .fetch("POST", "/emails", &send_headers(to), &mail.to_string())
        .unwrap();
    assert_eq!(sent.status, 200, "{}", sent.body);
    provider.control("POST", "/_/clock", &json!({ "advanceMs": FIRST_WAIT_MS }));
}

/// Waits until the event counters (`news` in `/_/state`) have these values, and the others are 0.
fn wait_for_event_counts(provider: &Provider, counts: &[(&str, u64)]) {
    let mut wanted = json!({ "sent": 0, "refused": 0, "givenUp": 0, "waiting": 0 });
    for &(name, count) in counts {
        wanted[name] = json!(count);
    }
    provider.until("/_/state", |state| state["news"] == wanted);
}

#[test]
fn an_accepted_mail_gets_its_events_automatically() {
    let hook = Hook::open();
    let provider = with_automatic_events(&hook.url);
    send(&provider, "Bo <bounced+today@resend.dev>");
    let events = [hook.next(200), hook.next(202)];
    assert_eq!(events.each_ref().map(Event::kind), ["email.sent", "email.bounced"]);
    assert!(events.iter().all(Event::is_signed));
    assert_ne!(events[0].id, events[1].id);
    wait_for_event_counts(&provider, &[("sent", 2)]);
}

#[test]
fn repeated_and_refused_requests_cause_no_events() {
    let hook = Hook::open();
    let provider = with_automatic_events(&hook.url);
    provider.fault(json!({ "kind": "security_error", "match": { "to": "never" } }));
    let mail = json!({ "from": "a@acme.test", "to": "never@acme.test", "subject": "s", "text": "t" });
    let refused = provider
        .fetch("POST", "/emails", &send_headers("k"), &mail.to_string())
        .unwrap();
    assert_eq!(
        (refused.status, &refused.json()["name"]),
        (451, &json!("security_error"))
    );
    for _ in 0..2 {
        send(&provider, "ada@acme.test");
    }
    assert_eq!(
        [hook.next(200).kind(), hook.next(200).kind()],
        ["email.sent", "email.delivered"]
    );
    wait_for_event_counts(&provider, &[("sent", 2)]);
}

#[test]
fn no_events_are_posted_without_auto() {
    let hook = Hook::open();
    let provider = Provider::start();
    provider.control("POST", "/_/webhook", &json!({ "url": hook.url, "secret": SECRET }));
    send(&provider, "ada@acme.test");
    wait_for_event_counts(&provider, &[]);
    assert!(hook.arrived.try_recv().is_err());
}

#[test]
fn an_event_without_a_2xx_response_is_retried_unchanged() {
    let hook = Hook::open();
    let provider = with_automatic_events(&hook.url);
    send(&provider, "ada@acme.test");
    let first = hook.next(500);
    assert_eq!(hook.next(204).kind(), "email.delivered");
    wait_for_event_counts(&provider, &[("sent", 1), ("refused", 1), ("waiting", 1)]);
    provider.control("POST", "/_/clock", &json!({ "advanceMs": RETRY_WAITS_MS[0] }));
    let again = hook.next(200);
    assert_eq!((&again.id, &again.body), (&first.id, &first.body));
    assert!(first.is_signed() && again.is_signed());
    wait_for_event_counts(&provider, &[("sent", 2), ("refused", 1)]);
}

#[test]
fn events_for_an_unreachable_receiver_are_finally_dropped() {
    // A port that was free a moment ago, and that nobody listens at.
    let nobody = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let provider = with_automatic_events(&format!("http://{nobody}/"));
    send(&provider, "ada@acme.test");
    let mut refused = 2;
    for wait_ms in RETRY_WAITS_MS {
        wait_for_event_counts(&provider, &[("refused", refused), ("waiting", 2)]);
        provider.control("POST", "/_/clock", &json!({ "advanceMs": wait_ms }));
        refused += 2;
    }
    wait_for_event_counts(&provider, &[("refused", refused), ("givenUp", 2)]);
}

#[test]
fn events_can_arrive_before_the_response_to_the_send() {
    let hook = Hook::open();
    let provider = with_automatic_events(&hook.url);
    provider.fault(json!({ "kind": "hold_accepted" }));
    let stream = provider.open_send("k");
    provider.until("/_/faults", |now| now["held"] == 1);
    provider.control("POST", "/_/clock", &json!({ "advanceMs": FIRST_WAIT_MS }));
    assert_eq!(
        [hook.next(200).kind(), hook.next(200).kind()],
        ["email.sent", "email.delivered"]
    );
    assert!(is_silent(&stream));
    provider.control("POST", "/_/release", &Value::Null);
    assert_eq!(response_of(stream).unwrap().status, 200);
}

#[test]
fn a_bounce_can_be_requested_for_one_of_several_recipients() {
    let (provider, hook) = (Provider::start(), Hook::open());
    provider.control("POST", "/_/webhook", &json!({ "url": hook.url, "secret": SECRET }));
    let mail = json!({ "from": "a@acme.test", "to": "b@acme.test", "bcc": "c@acme.test", "subject": "s", "text": "t" });
    let sent = provider
        .fetch("POST", "/binding", "", &mail.to_string())
        .unwrap()
        .json();
    let deliver = |recipient: &str| {
        let deliver = json!({ "id": sent["messageId"], "type": "email.bounced", "recipient": recipient });
        provider.open("POST", "/_/deliver", "", &deliver.to_string())
    };
    assert_eq!(
        response_of(deliver("d@acme.test")).unwrap().json()["error"],
        "webhook_recipient_unknown"
    );
    let pending = deliver("C@acme.test");
    let event: Value = serde_json::from_str(&hook.next(200).body).unwrap();
    assert_eq!(event["payload"]["recipient"], "c@acme.test");
    assert_eq!(response_of(pending).unwrap().json()["status"], 200);
}
