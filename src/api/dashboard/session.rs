//! Who sits in front of the dashboard: an operator's token once, then a cookie that proves it, and a word in every form that
//! no other site knows. A session ends with its time, with the button, or when its token is taken out of the configuration;
//! only the ones that were ended are stored.

use core::time::Duration;

use crate::config::Config;
use crate::http::auth::Operator;
use crate::http::message::Request;
use crate::mail::proof::confirmation::{ConfirmedRequest, confirmation, is_confirmed};
use crate::mail::time::Millis;

/// Name of the cookie.
const COOKIE: &str = "sealpost_operator";
/// A working day: who comes back tomorrow shows the token again.
const SESSION: Duration = Duration::from_secs(8 * 3_600);
/// What a session's proof is about, and a form's.
const ABOUT: [&str; 2] = ["/dashboard", "/dashboard form"];

/// Somebody who signed in.
pub(super) struct Session {
    /// Whom the operator log names.
    pub(super) operator: Operator,
    proof: String,
}

impl Session {
    /// The cookie for an operator who showed a token, of which this is the whole hash. Nobody makes one who does not have it,
    /// and the secret that signs it, too; and it ends with the token.
    pub(super) fn begin(config: &Config, operator: &Operator, token_hash: &str, now: Millis) -> String {
        let order = session(&operator.name, token_hash);
        let proof = confirmation(&config.recipient_secret, &order, now.plus(SESSION));
        cookie(config, &format!("{}.{proof}", operator.name), SESSION.as_secs())
    }

    /// The cookie that takes it back.
    pub(super) fn end(config: &Config) -> String {
        cookie(config, "", 0)
    }

    /// Whoever sends this request, where they have signed in.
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

    /// Under which id it is known that it was ended.
    pub(super) fn end_id(&self) -> String {
        format!("session-{}", self.proof)
    }

    /// What every form of this session carries.
    pub(super) fn form_word(&self, config: &Config, now: Millis) -> String {
        confirmation(&config.recipient_secret, &self.form(), now.plus(SESSION))
    }

    /// Whether a form came from a page of this session.
    pub(super) fn wrote(&self, config: &Config, word: &str, now: Millis) -> bool {
        is_confirmed(&config.recipient_secret, &self.form(), word, now)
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

/// What the proof in a cookie is about.
fn session<'a>(name: &'a str, token_hash: &'a str) -> ConfirmedRequest<'a> {
    let [about, _] = ABOUT;
    ConfirmedRequest {
        operator: name,
        path: about,
        body: token_hash,
    }
}

/// Scripts cannot read it, other sites cannot have it sent, and only a local stack is without HTTPS.
fn cookie(config: &Config, value: &str, seconds: u64) -> String {
    let local = config
        .public_url
        .as_deref()
        .is_some_and(|url| url.starts_with("http://"));
    let secure = if local { "" } else { "; Secure" };
    format!("{COOKIE}={value}; Path=/dashboard; Max-Age={seconds}; HttpOnly; SameSite=Strict{secure}")
}
