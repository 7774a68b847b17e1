//! Tests the SMTP protocol on a single connection: buffering, extensions, login, reply parsing and TLS failures.
//!
//! `send` and `converse` send a number of mails to a mock server that plays back the given replies, and return the
//! results and a transcript of the client's writes. In it, `[connect]` marks a new connection, and `[handover]` the
//! callback that records the attempt before the final dot. `SUCCESS_REPLIES` is the script of a successful send; tests
//! replace its entry `EHLO`, the reply that lists the server's extensions.

use core::cell::Cell;

use super::*;

/// Sends this message to a server with these extensions. Returns what was written.
fn written(message: &str, extensions: &str) -> String {
    let mut body: serde_json::Value = serde_json::from_str(&frozen(&Smtp)).unwrap();
    body["parts"] = serde_json::json!([{ "text": message }]);
    let offer = format!("250-hi\r\n250-{extensions}\r\n250 AUTH PLAIN");
    let script = [&SUCCESS_REPLIES[..EHLO], &[&offer], &SUCCESS_REPLIES[AUTH..]].concat();
    converse(&script, &body.to_string(), 1, RetryStage::JustStarted, Some(TIMEOUT)).1
}

#[test]
fn a_short_message_is_buffered_until_the_final_dot() {
    // 8 kB stay in the client's 16 KiB buffer until the final dot, and 32 kB do not. DSN is an irrelevant extension.
    let [short, long] = [2_000, 8_000].map(|lines| "ab\r\n".repeat(lines));
    assert!(written(&short, "DSN").contains(&format!("DATA\r\n[handover]{short}.\r\n")));
    assert!(written(&long, "DSN").contains(&format!("DATA\r\n{long}[handover].\r\n")));
}

#[test]
fn the_size_is_announced_to_a_server_that_asks() {
    assert!(written("Hello\r\n", "size 1000").contains("MAIL FROM:<post@example.com> SIZE=7\r\n"));
}

#[test]
fn auth_login_is_used_if_plain_is_not_offered() {
    let login = ["250-hi\r\n250 AUTH=LOGIN", "334 user", "334 password"];
    let (responses, written) = send(
        &[&SUCCESS_REPLIES[..EHLO], &login, &SUCCESS_REPLIES[AUTH..]].concat(),
        1,
    );
    assert_eq!(classification(&responses[0]), "Accepted");
    // The user `ada` and the password `p@ss`, in base64.
    assert!(written.contains("AUTH LOGIN\r\nYWRh\r\ncEBzcw==\r\nMAIL"), "{written}");
}

#[test]
fn nothing_more_is_written_to_a_server_that_waits_for_a_refused_message() {
    // The server refuses the first mail's only recipient, but accepts its pipelined DATA. It would read any further
    // command as message text, so the second mail must open a new connection.
    let rest = [
        "250-hi\r\n250-PIPELINING\r\n250 AUTH PLAIN",
        "235 ok",
        "250 ok",
        "550 no",
        "354 go on",
    ];
    let body = body_with_recipients(&["a@example.net"], &[]);
    let (_, written) = converse(
        &[&SUCCESS_REPLIES[..EHLO], &rest].concat(),
        &body,
        2,
        RetryStage::JustStarted,
        None,
    );
    assert!(written.ends_with("DATA\r\n[connect]"), "{written}");
}

#[test]
fn a_reply_may_be_long_but_not_endless() {
    // The limit for one reply is 32 KiB.
    for (bytes, wanted) in [(30_000, "Accepted"), (40_000, "Unavailable Unreachable")] {
        let start = format!("220-{}", "a".repeat(bytes));
        let (responses, _) = send(&[&[&*start], &SUCCESS_REPLIES[..]].concat(), 1);
        assert_eq!(classification(&responses[0]), wanted);
    }
}

#[test]
fn a_reply_has_one_code_of_three_digits() {
    for garbled in ["2500 ok\r\n", "550-no\r\n250 ok\r\n"] {
        assert!(matches!(read(garbled.as_bytes()), Read::Garbled), "{garbled}");
    }
}

#[test]
fn a_status_is_three_numbers() {
    for (text, wanted) in [
        ("5.1.10 no", Some("5.1.10")),
        ("mx.example.com no", None),
        ("192.0.2.1 no", None),
    ] {
        let text = text.to_owned();
        assert_eq!(Reply { code: 550, text }.status(), wanted);
    }
}

/// A server that accepts only plain connections, or none if the script is `None`.
struct PlainOnly {
    script: Option<Script>,
    attempts: Cell<usize>,
}

impl Sockets for PlainOnly {
    type Socket = Script;

    async fn connect(&self, _host: &str, _port: u16, security: Security) -> Result<Script, Broken> {
        assert!(
            self.attempts.replace(self.attempts.get() + 1) < 2,
            "it connects a third time"
        );
        if security != Security::Plain {
            return Err(Broken);
        }
        self.script.clone().ok_or(Broken)
    }
}

#[test]
fn a_bad_certificate_is_distinguished_from_a_server_that_is_down() {
    let (script, body) = (Script::default(), frozen(&Smtp));
    let mail = Mime::of(Assembled::new(&body, &[])).unwrap();
    for (url, is_up, wanted) in [
        ("smtps://a:b@host", true, "Misconfigured TlsFailed"),
        ("smtps://a:b@host", false, "Unavailable Unreachable"),
        // With STARTTLS, connecting involves no certificate.
        ("smtp://a:b@host", true, "Unavailable Unreachable"),
    ] {
        let client = Client::new(PlainOnly {
            script: is_up.then(|| script.clone()),
            attempts: Cell::new(0),
        });
        let response = client
            .send(&Server::parse(url).unwrap(), &mail, &script, TIMEOUT)
            .now_or_never();
        assert_eq!(classification(&response.unwrap()), wanted, "{url}");
    }
    // Nothing was written to the unencrypted connection.
    assert_eq!(script.transcript.take(), "");
}
