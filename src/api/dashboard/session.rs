//! Dashboard sessions. An operator shows a token once and gets a signed cookie, and every form carries a CSRF token. A session
//! ends when it expires, at sign-out, or when its token is removed from the configuration. Only signed-out sessions are stored.

use core::time::Duration;

use crate::config::Config;
use crate::http::auth::Operator;
use crate::http::message::Request;
use crate::mail::proof::confirmation::{ConfirmedRequest, confirmation, is_confirmed};
use crate::mail::time::Millis;

/// Name of the cookie.
const COOKIE: &str = "sealpost_operator";
/// A session lasts one working day.
const SESSION: Duration = Duration::from_secs(8 * 3_600);
/// The paths that are signed into the session's cookie and into a CSRF token. They differ, so that neither can pass for the other.
const ABOUT: [&str; 2] = ["/dashboard", "/dashboard form"];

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
        cookie(config, &format!("{}.{proof}", operator.name), SESSION.as_secs())
    }

    /// Returns the cookie that signs out.
    pub(super) fn end(config: &Config) -> String {
        cookie(config, "", 0)
    }

    /// Returns the session of a request that has a valid cookie.
    pub(super) fn of(config: &Config, request: &Request<'_>, now: Millis) -> Option<Self> {
        let cookies = request
            .cookie?
            .split(';')
            .filter_map(|pair| pair.trim().split_once('='));
        let (_, value) = cookies.into_iter().find(|(name, _)| *name == COOKIE)?;
        let (name, proof) = value.split_once('.')?;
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
        confirmation(&config.recipient_secret, &self.form(), now.plus(SESSION))
    }

    /// Whether a CSRF token belongs to this session and has not expired.
    pub(super) fn accepts_csrf_token(&self, config: &Config, csrf_token: &str, now: Millis) -> bool {
        is_confirmed(&config.recipient_secret, &self.form(), csrf_token, now)
    }

    fn form(&self) -> ConfirmedRequest<'_> {
        let [_, about] = ABOUT;
        ConfirmedRequest {
            operator: &self.operator.name,
            path: about,
            body: &self.proof,
        }
    }
}

/// What the cookie's signature covers.
fn session<'a>(name: &'a str, token_hash: &'a str) -> ConfirmedRequest<'a> {
    let [about, _] = ABOUT;
    ConfirmedRequest {
        operator: name,
        path: about,
        body: token_hash,
    }
}

/// Formats the cookie. Scripts cannot read it, other sites cannot have it sent, and it needs HTTPS except on a local stack.
fn cookie(config: &Config, value: &str, seconds: u64) -> String {
    let local = config
        .public_url
        .as_deref()
        .is_some_and(|url| url.starts_with("http://"));
    let secure = if local { "" } else { "; Secure" };
    format!("{COOKIE}={value}; Path=/dashboard; Max-Age={seconds}; HttpOnly; SameSite=Strict{secure}")
}
