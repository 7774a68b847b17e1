//! Tests the SMTP client against a mock server that plays back scripted replies. `tests/providers/` tests it against
//! real servers.
//!
//! The *final dot* is the line that ends a message; the server cannot accept the mail before it. `frozen(&Smtp)`
//! returns the request body of the test mail.

mod connection;
mod pool;
mod replies;
mod reports;

use core::cell::RefCell;
use core::future::pending;
use core::time::Duration;
use std::collections::VecDeque;
use std::rc::Rc;

use futures_util::FutureExt as _;
use proptest::prelude::*;

use super::reply::{Read, Reply, read};
use super::*;
use crate::mail::proof::frozen::Assembled;
use crate::ports::Clock;
use crate::ports::handover::{Handover, RetryStage};
use crate::ports::socket::{Broken, Security, Socket, Sockets};
use crate::provider::tests::frozen;

/// A mock server. Its clones share their state, and serve as its connections.
#[derive(Clone, Default)]
struct Script {
    /// Each read returns the next reply, and fails when none is left.
    replies: Rc<RefCell<VecDeque<String>>>,
    /// The client's writes, with markers such as `[connect]`.
    transcript: Rc<RefCell<String>>,
}

impl Sockets for Script {
    type Socket = Self;

    async fn connect(&self, _host: &str, _port: u16, _security: Security) -> Result<Self, Broken> {
        *self.transcript.borrow_mut() += "[connect]";
        assert!(
            self.transcript.borrow().matches("[connect]").count() < 10,
            "it connects without end"
        );
        Ok(self.clone())
    }
}

impl Clock for Script {
    fn now(&self) -> Millis {
        Millis::new(0)
    }

    async fn sleep(&self, _duration: Duration) {
        pending().await
    }
}

impl Socket for Script {
    async fn read(&mut self) -> Result<Vec<u8>, Broken> {
        let reply = self.replies.borrow_mut().pop_front().ok_or(Broken)?;
        Ok(format!("{reply}\r\n").into_bytes())
    }

    async fn write(&mut self, bytes: &[u8]) -> Result<(), Broken> {
        *self.transcript.borrow_mut() += str::from_utf8(bytes).unwrap();
        Ok(())
    }

    async fn start_tls(&mut self) -> Result<(), Broken> {
        *self.transcript.borrow_mut() += "[tls]";
        Ok(())
    }

    fn close_after(self, bytes: &[u8]) {
        *self.transcript.borrow_mut() += str::from_utf8(bytes).unwrap();
    }
}

/// Mocks the callback before the final dot, and adds `[handover]` to the transcript.
struct MockHandover {
    script: Script,
    /// How long the mail has been retried.
    waited: RetryStage,
    /// `None` cancels the mail.
    final_reply_timeout: Option<Duration>,
}

impl Handover for MockHandover {
    fn retry_stage(&self) -> RetryStage {
        self.waited
    }

    async fn before_last_step(&self) -> Option<Duration> {
        *self.script.transcript.borrow_mut() += "[handover]";
        self.final_reply_timeout
    }
}

const TIMEOUT: Duration = Duration::from_secs(10);
const URL: &str = "smtp://ada:p%40ss@mail.example.com";
/// The replies of a successful send: greeting, EHLO, STARTTLS, EHLO, AUTH, MAIL, three times RCPT, DATA, and the final
/// dot.
const SUCCESS_REPLIES: [&str; 11] = [
    "220 hi",
    "250-hi\r\n250 STARTTLS",
    "220 go on",
    "250-hi\r\n250 AUTH LOGIN PLAIN",
    "235 ok",
    "250 ok",
    "250 ok",
    "250 ok",
    "250 ok",
    "354 go on",
    "250 2.0.0 Ok: queued as 4XyZ",
];
// Indexes into the replies above.
const GREETING: usize = 0;
const FIRST_EHLO: usize = 1;
const STARTTLS: usize = 2;
const EHLO: usize = 3;
const AUTH: usize = 4;
const SENDER: usize = 5;
const TO: usize = 6;
const CC: usize = 7;
const DATA: usize = 9;
const END: usize = 10;

/// Sends the test mail, which has one recipient each in `to`, `cc` and `bcc`, `mails` times. Returns the responses and
/// the transcript.
fn send(replies: &[&str], mails: usize) -> (Vec<CallResult>, String) {
    converse(replies, &frozen(&Smtp), mails, RetryStage::JustStarted, Some(TIMEOUT))
}

/// Sends the request `body` `mails` times against the scripted replies. Returns the responses and the transcript.
///
/// A `final_reply_timeout` of `None` cancels the mail before the final dot.
fn converse(
    replies: &[&str],
    body: &str,
    mails: usize,
    retry_stage: RetryStage,
    final_reply_timeout: Option<Duration>,
) -> (Vec<CallResult>, String) {
    let script = Script::default();
    script
        .replies
        .borrow_mut()
        .extend(replies.iter().map(|reply| (*reply).to_owned()));
    let client = Client::new(script.clone());
    let mock_handover = MockHandover {
        script: script.clone(),
        waited: retry_stage,
        final_reply_timeout,
    };
    let server = Server::parse(URL).unwrap();
    let mail = Mime::of(Assembled::new(body, &[])).unwrap();
    let responses = Vec::from_iter((0..mails).map(|_| {
        client
            .send_in_dialogue(&server, &mail, &script, TIMEOUT, &mock_handover)
            .now_or_never()
            .unwrap()
    }));
    drop(client);
    (responses, script.transcript.take())
}

/// Classifies a response, and formats it as variant and code, such as `Misconfigured TlsFailed`.
fn classification(response: &CallResult) -> String {
    let shown = format!("{:?}", Smtp.classify(response, "", None, Millis::new(0)).remove(0));
    let words = shown
        .split(|found: char| !found.is_alphanumeric())
        .filter(|word| word.starts_with(char::is_uppercase));
    Vec::from_iter(words.take(2)).join(" ")
}

/// Returns the test mail's request body with other recipients.
fn body_with_recipients(to: &[&str], bcc: &[&str]) -> String {
    let mut body: serde_json::Value = serde_json::from_str(&frozen(&Smtp)).unwrap();
    (body["to"], body["cc"], body["bcc"]) = (to.into(), serde_json::json!([]), bcc.into());
    body.to_string()
}

/// Sends one mail with the successful script, in which the reply at `step` is replaced.
fn send_with_reply(step: usize, reply: &str) -> (CallResult, String) {
    let mut replies = SUCCESS_REPLIES.to_vec();
    replies.splice(step..=step, [reply]);
    let (mut responses, written) = send(&replies, 1);
    (responses.remove(0), written)
}

#[test]
fn mails_share_a_connection_and_the_password_is_written_only_under_tls() {
    let (responses, written) = send(&[&SUCCESS_REPLIES[..], &SUCCESS_REPLIES[SENDER..]].concat(), 2);
    let accepted = ProviderResponse::Accepted {
        message_id: "ntc_01234567.4XyZ".to_owned(),
    };
    assert_eq!(Smtp.classify(&responses[1], "", None, Millis::new(0)), [accepted]);
    let start = "[connect]EHLO example.com\r\nSTARTTLS\r\n[tls]EHLO example.com\r\nAUTH PLAIN AGFkYQBwQHNz\r\nMAIL FROM:<post@example.com>\r\nRCPT TO:<ada@example.net>\r\nRCPT TO:<bo@example.net>\r\nRCPT TO:<hidden@example.net>\r\nDATA\r\n[handover]Date: ";
    assert!(
        written.starts_with(start) && written.ends_with("\r\n.\r\nQUIT\r\n"),
        "{written}"
    );
    // There is one connection. Each mail names its `bcc` only in `RCPT TO`, and has one line with an escaped dot.
    assert_eq!(
        ["[connect]", "hidden@", "\r\n..\r\n"].map(|text| written.matches(text).count()),
        [1, 2, 2]
    );

    // If the reply to the first EHLO offers no STARTTLS, the client does not log in.
    let (response, written) = send_with_reply(FIRST_EHLO, "250-hi\r\n250 AUTH PLAIN");
    assert_eq!(
        (classification(&response).as_str(), written.contains("AUTH")),
        ("Misconfigured TlsFailed", false)
    );
    // A reply injected before the TLS handshake is discarded.
    assert_eq!(
        classification(&send_with_reply(STARTTLS, "220 go on\r\n554 slipped in").0),
        "Accepted"
    );
}

#[test]
fn a_connection_that_has_ended_between_two_mails_is_replaced() {
    let (responses, written) = send(
        &[&SUCCESS_REPLIES[..], &["421 idle for too long"], &SUCCESS_REPLIES[..]].concat(),
        2,
    );
    assert_eq!(
        (
            classification(&responses[1]).as_str(),
            written.matches("[connect]").count()
        ),
        ("Accepted", 2)
    );
}

#[test]
fn a_disconnect_is_ambiguous_only_after_the_final_dot() {
    // The server disconnects at each step in turn. From `RCPT TO` on, the mail could be the cause (`Unexplained`);
    // before that, the server counts as down (`Unavailable`).
    for step in 0..=END {
        let (responses, written) = send(&SUCCESS_REPLIES[..step], 1);
        let wanted = if step == END {
            "Ambiguous Disconnected"
        } else if step >= TO {
            "Unexplained Unreachable"
        } else {
            "Unavailable Unreachable"
        };
        assert_eq!(
            (classification(&responses[0]).as_str(), written.contains("\r\n.\r\n")),
            (wanted, step == END)
        );
    }
}

#[test]
fn without_a_handover_the_connection_is_cut_before_the_dot() {
    let (_, written) = converse(&SUCCESS_REPLIES, &frozen(&Smtp), 1, RetryStage::JustStarted, None);
    assert!(written.ends_with("DATA\r\n[handover]"), "{written}");
}

#[test]
fn pipelined_replies_of_a_refused_mail_do_not_affect_the_next_mail() {
    let opening = [
        &SUCCESS_REPLIES[..EHLO],
        &["250-hi\r\n250-PIPELINING\r\n250 AUTH PLAIN", "235 ok"],
    ]
    .concat();
    let (refused_replies, accepted_replies) = (
        ["250 ok", "550 No such user"],
        ["250 ok", "250 ok", "354 go on", "250 ok"],
    );
    // Some servers accept DATA (354) even without a valid recipient, which forces a new connection.
    for (between, connections) in [
        (vec!["554 nobody", "250 reset"], 1),
        ([&["354 go on"], &opening[..]].concat(), 2),
    ] {
        let script = [&opening[..], &refused_replies, &between, &accepted_replies].concat();
        let (responses, written) = converse(
            &script,
            &body_with_recipients(&["a@example.net"], &[]),
            2,
            RetryStage::JustStarted,
            Some(TIMEOUT),
        );
        assert_eq!(
            Vec::from_iter(responses.iter().map(classification)),
            ["Refused RecipientUnknown", "Accepted"]
        );
        // Both mails pipeline DATA, but only the second writes a message and its final dot.
        assert_eq!(
            ["[connect]", "DATA\r\n", "\r\n.\r\n"].map(|text| written.matches(text).count()),
            [connections, 2, 1]
        );
    }
}

#[test]
fn a_health_check_ends_after_the_sender() {
    let body = Smtp.health_check("Northwind <post@example.com>");
    let (responses, written) = converse(&SUCCESS_REPLIES, &body, 1, RetryStage::JustStarted, None);
    // A health check has no recipient, so this refusal is its successful result.
    assert_eq!(classification(&responses[0]), "Refused MissingRequiredField");
    assert!(written.ends_with("MAIL FROM:<post@example.com>\r\nRSET\r\nQUIT\r\n"));
    // If the server rejects the sender, the check fails.
    let (responses, _) = converse(
        &[&SUCCESS_REPLIES[..SENDER], &["550 no"]].concat(),
        &body,
        1,
        RetryStage::JustStarted,
        None,
    );
    assert_eq!(classification(&responses[0]), "Unavailable RefusalUnexplained");
}

#[test]
fn only_a_server_on_this_machine_is_reached_without_tls() {
    let security = |url| Server::parse(url).ok().map(|server| (server.security, server.port));
    assert_eq!(security("smtps://a:b@Mail.example.com"), Some((Security::Tls, 465)));
    assert_eq!(
        security("smtp://127.0.0.1.example.com:2587/"),
        Some((Security::StartTls, 2587))
    );
    assert_eq!(security("smtp://127.0.0.1:25"), Some((Security::Plain, 25)));
    assert_eq!(security("smtp://localhost?starttls"), Some((Security::StartTls, 587)));
    // Users often leave the @ of their login as it is.
    let login = Server::parse("smtps://ada@example.com:p:w@host").unwrap().login;
    assert_eq!(login, Some(("ada@example.com".to_owned(), "p:w".to_owned())));
    for wrong in [
        "host:465",
        "https://host",
        // Cloudflare blocks port 25.
        "smtp://a:b@host:25",
        "smtp://a@host",
        "smtp://a%40host",
        "smtp://a:1/b@host",
        "smtp://a:1#b@host",
        "smtp://host?tls=no",
    ] {
        assert_eq!(security(wrong), None, "{wrong}");
    }
}

proptest! {
    #[test]
    fn a_reply_is_read_once_it_is_whole(code in 200u16..600, lines in prop::collection::vec("[ -~]{0,30}[!-~]", 1..5), rest in ".{0,20}") {
        let last = lines.len() - 1;
        let text = String::from_iter(lines.iter().enumerate().map(|(at, line)| format!("{code}{}{line}\r\n", if at == last { ' ' } else { '-' })));
        for end in 0..text.len() {
            prop_assert!(matches!(read(&text.as_bytes()[..end]), Read::Partial));
        }
        let wanted = Reply { code, text: lines.join("\n") };
        let is_read = matches!(read((text.clone() + &rest).as_bytes()), Read::Whole(reply, bytes) if reply == wanted && bytes == text.len());
        prop_assert!(is_read);
    }

    #[test]
    fn a_parsed_reply_never_extends_beyond_the_input(bytes in prop::collection::vec(prop::sample::select(&b"259- \r\nx\xff"[..]), 0..30)) {
        if let Read::Whole(reply, length) = read(&bytes) {
            prop_assert!(length <= bytes.len() && (200..600).contains(&reply.code));
        }
    }
}
