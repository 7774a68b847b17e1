//! Tests the fake provider's HTTP endpoints: Resend's API, and the control endpoints under `/_/`.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::thread;

use sealpost_provider_model::Options;
use serde_json::{Value, json};

use crate::client::{Provider, mail, response_of, send_headers};

#[test]
fn a_moved_clock_lets_a_key_run_out_and_a_reset_brings_the_time_back() {
    let provider = Provider::start();
    let first = provider.send("k").unwrap().json();
    let day_ms = 24 * 60 * 60 * 1_000;
    provider.control("POST", "/_/clock", &json!({ "advanceMs": day_ms - 60_000 }));
    assert_eq!(provider.send("k").unwrap().json(), first);
    provider.control("POST", "/_/clock", &json!({ "advanceMs": 60_000 }));
    assert_ne!(provider.send("k").unwrap().json(), first);
    assert_eq!(provider.accepted(), 2);
    provider.control("POST", "/_/clock", &json!({ "nowMs": 0 }));
    let early = provider.control("GET", "/_/state", &Value::Null)["nowMs"]
        .as_i64()
        .unwrap();
    assert!((0..60_000).contains(&early), "{early}");
    provider.control("POST", "/_/reset", &Value::Null);
    let late = provider.control("GET", "/_/state", &Value::Null)["nowMs"]
        .as_i64()
        .unwrap();
    assert!(late > day_ms);
}

#[test]
fn endpoints_and_headers_match_resend() {
    let provider = Provider::with(Options::default());
    let body = mail().to_string();
    let anonymous = provider
        .fetch("POST", "/emails", "user-agent: test/1\r\n", &body)
        .unwrap();
    assert_eq!(
        (anonymous.status, &anonymous.json()["name"]),
        (401, &json!("missing_api_key"))
    );
    let nameless = provider
        .fetch("POST", "/emails", "authorization: Bearer re_a\r\n", &body)
        .unwrap();
    assert_eq!((nameless.status, nameless.body.as_str()), (403, "error code: 1010"));
    let sent = provider.send("k").unwrap();
    assert_eq!(sent.header("ratelimit-policy"), Some("10;w=1"));
    assert_eq!(sent.header("ratelimit-remaining"), Some("9"));
    assert_eq!(sent.header("content-type"), Some("application/json; charset=utf-8"));
    let id = sent.json()["id"].as_str().unwrap().to_owned();
    assert_eq!(id.len(), 36);
    assert_eq!(&id[14..15], "4");
    let fetch = |method: &str, path: &str| provider.fetch(method, path, &send_headers("x"), "").unwrap();
    assert_eq!(fetch("GET", &format!("/emails/{id}")).json()["subject"], "Hi <b>");
    assert_eq!(fetch("GET", "/nothing").json()["name"], "not_found");
    assert_eq!(fetch("DELETE", "/emails").json()["name"], "method_not_allowed");
}

#[test]
fn a_body_beyond_the_limit_is_refused_and_listed() {
    let provider = Provider::start();
    let mut stream = TcpStream::connect(provider.address).unwrap();
    let length = 40 * 1024 * 1024 + 1;
    let head = format!(
        "POST /emails HTTP/1.1\r\nhost: a\r\nconnection: close\r\n{}content-length: {length}\r\n\r\n",
        send_headers("k")
    );
    stream.write_all(head.as_bytes()).unwrap();
    let refused = response_of(stream).unwrap();
    assert_eq!(
        (refused.status, &refused.json()["name"]),
        (413, &json!("payload_too_large"))
    );
    assert_eq!(provider.control("GET", "/_/requests", &Value::Null)[0]["status"], 413);
}

#[test]
fn invalid_and_cross_origin_control_requests_are_refused() {
    let provider = Provider::start();
    let fetch = |path: &str, headers: &str, body: &str| provider.fetch("POST", path, headers, body).unwrap().status;
    assert_eq!(fetch("/_/faults", "", r#"[{"kind":"stall"},{"kind":"nonsense"}]"#), 400);
    assert_eq!(fetch("/_/faults", "", r#"{"kind":"stall","count":0}"#), 400);
    assert_eq!(fetch("/_/clock", "", r#"{"nowMs":1,"advanceMs":1}"#), 400);
    assert_eq!(
        fetch(
            "/_/webhook",
            "",
            r#"{"url":"http://127.0.0.1:1/","secret":"whsec_***"}"#
        ),
        400
    );
    assert_eq!(fetch("/_/deliver", "", r#"{"id":"a","type":"email.sent"}"#), 409);
    assert_eq!(fetch("/_/reset", "origin: http://evil.test\r\n", ""), 403);
    assert_eq!(
        fetch("/_/reset", &format!("origin: http://{}\r\n", provider.address), ""),
        200
    );
    assert_eq!(provider.control("GET", "/_/faults", &Value::Null)["rules"], json!([]));
}

#[test]
fn provider_events_are_posted_with_their_signature() {
    let provider = Provider::start();
    let id = provider.send("k").unwrap().json()["id"].clone();
    let receiver = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/hook", receiver.local_addr().unwrap());
    let secret = "whsec_C2FVsBQIhrscChlQIMV+b5sSYspob7oD";
    provider.control("POST", "/_/webhook", &json!({ "url": url, "secret": secret }));
    let received = thread::spawn(move || {
        let (mut stream, _) = receiver.accept().unwrap();
        let mut text = String::new();
        let mut buffer = [0_u8; 4_096];
        while !text.contains("email.bounced") {
            let count = stream.read(&mut buffer).unwrap();
            assert!(count > 0, "the event ended early: {text}");
            text.push_str(std::str::from_utf8(&buffer[..count]).unwrap());
        }
        stream
            .write_all(b"HTTP/1.1 202 Accepted\r\ncontent-length: 0\r\nconnection: close\r\n\r\n")
            .unwrap();
        text
    });
    let deliver = json!({ "id": id, "type": "email.bounced", "svixId": "msg_1", "timestampS": 1_649_367_553 });
    let delivery = provider.control("POST", "/_/deliver", &deliver);
    assert_eq!(delivery["status"], 202);
    let text = received.join().unwrap();
    assert!(text.contains("svix-id: msg_1\r\n"), "{text}");
    assert!(text.contains("svix-timestamp: 1649367553\r\n"), "{text}");
    let signature = delivery["signature"].as_str().unwrap();
    assert!(text.contains(&format!("svix-signature: {signature}\r\n")), "{text}");
    let mail = provider
        .fetch(
            "GET",
            &format!("/emails/{}", id.as_str().unwrap()),
            &send_headers("x"),
            "",
        )
        .unwrap();
    assert_eq!(mail.json()["last_event"], "bounced");
}
