//! Dashboard sessions. An operator shows a token once and gets a signed cookie, and every form carries a CSRF token. A session
//! ends when it expires, at sign-out, or when its token is removed from the configuration. Only signed-out sessions are stored.
//!
//! A second signed cookie says that the operator has asked to see personal data, and why.

use core::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::config::Config;
use crate::http::auth::Operator;
use crate::http::message::Request;
use crate::mail::proof::confirmation::{ConfirmedRequest, confirmation, is_confirmed};
use crate::mail::time::Millis;

/// Name of the cookie.
const COOKIE: &str = "sealpost_operator";
/// A session lasts one working day.
const SESSION: Duration = Duration::from_secs(8 * 3_600);
/// Name of the cookie that shows personal data.
const REVEAL_COOKIE: &str = "sealpost_reveal";
/// How long personal data is shown after one request for it: enough for one support case.
pub(super) const REVEAL: Duration = Duration::from_secs(15 * 60);
/// The paths that are signed into the two cookies and into a CSRF token. They differ, so that none can pass for another.
const SESSION_PATH: &str = "/dashboard";
const FORM_PATH: &str = "/dashboard form";
const REVEAL_PATH: &str = "/dashboard reveal";

/// Somebody who signed in.
pub(super) struct Session {
    /// The operator, as the operator log names them.
    pub(super) operator: Operator,
    proof: String,
}

impl Session {
    /// Returns the cookie for an operator whose token has this hash. Forging it takes both the hash and the signing secret, and
    /// it is valid only while the token is configured.
    pub(super) fn begin(config: &Config, operator: &Operator, token_hash: &str, now: Millis) -> String {
        let signed = session(&operator.name, token_hash);
        let proof = confirmation(&config.recipient_secret, &signed, now.plus(SESSION));
        cookie(config, COOKIE, &format!("{}.{proof}", operator.name), SESSION.as_secs())
    }

    /// Returns the cookie that signs out.
    pub(super) fn end(config: &Config) -> String {
        cookie(config, COOKIE, "", 0)
    }

    /// Returns the session of a request that has a valid cookie.
    pub(super) fn of(config: &Config, request: &Request<'_>, now: Millis) -> Option<Self> {
        let (name, proof) = sent_cookie(request, COOKIE)?.split_once('.')?;
        let good = config
            .operators
            .hashes_called(name)
            .any(|hash| is_confirmed(&config.recipient_secret, &session(name, &hash), proof, now));
        good.then(|| Self {
            operator: Operator { name: name.to_owned() },
            proof: proof.to_owned(),
        })
    }

    /// The id under which the database records this session's sign-out.
    pub(super) fn end_id(&self) -> String {
        format!("session-{}", self.proof)
    }

    /// Returns the CSRF token for this session's forms.
    pub(super) fn csrf_token(&self, config: &Config, now: Millis) -> String {
        confirmation(&config.recipient_secret, &self.signed(FORM_PATH), now.plus(SESSION))
    }

    /// Whether a CSRF token belongs to this session and has not expired.
    pub(super) fn accepts_csrf_token(&self, config: &Config, csrf_token: &str, now: Millis) -> bool {
        is_confirmed(&config.recipient_secret, &self.signed(FORM_PATH), csrf_token, now)
    }

    /// Returns the cookie that shows personal data in this session. `note` goes into the operator log with each view.
    pub(super) fn reveal(&self, config: &Config, note: &str, now: Millis) -> String {
        let proof = confirmation(&config.recipient_secret, &self.signed(REVEAL_PATH), now.plus(REVEAL));
        let value = format!("{}.{proof}", URL_SAFE_NO_PAD.encode(note));
        cookie(config, REVEAL_COOKIE, &value, REVEAL.as_secs())
    }

    /// Returns the cookie that hides personal data again.
    pub(super) fn hide(config: &Config) -> String {
        cookie(config, REVEAL_COOKIE, "", 0)
    }

    /// Returns the note, which may be empty, if this session shows personal data.
    pub(super) fn reveals(&self, config: &Config, request: &Request<'_>, now: Millis) -> Option<String> {
        let (note, proof) = sent_cookie(request, REVEAL_COOKIE)?.split_once('.')?;
        let note = String::from_utf8(URL_SAFE_NO_PAD.decode(note).ok()?).ok()?;
        is_confirmed(&config.recipient_secret, &self.signed(REVEAL_PATH), proof, now).then_some(note)
    }

    fn signed(&self, path: &'static str) -> ConfirmedRequest<'_> {
        ConfirmedRequest {
            operator: &self.operator.name,
            path,
            body: &self.proof,
        }
    }
}

/// What the cookie's signature covers.
fn session<'a>(name: &'a str, token_hash: &'a str) -> ConfirmedRequest<'a> {
    ConfirmedRequest {
        operator: name,
        path: SESSION_PATH,
        body: token_hash,
    }
}

fn sent_cookie<'a>(request: &Request<'a>, name: &str) -> Option<&'a str> {
    let mut cookies = request
        .cookie?
        .split(';')
        .filter_map(|pair| pair.trim().split_once('='));
    cookies.find(|(other, _)| *other == name).map(|(_, value)| value)
}

/// Formats a cookie. Scripts cannot read it, other sites cannot have it sent, and it needs HTTPS except on a local stack.
fn cookie(config: &Config, name: &str, value: &str, seconds: u64) -> String {
    let local = config
        .public_url
        .as_deref()
        .is_some_and(|url| url.starts_with("http://"));
    let secure = if local { "" } else { "; Secure" };
    format!("{name}={value}; Path=/dashboard; Max-Age={seconds}; HttpOnly; SameSite=Strict{secure}")
}
