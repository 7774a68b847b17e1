//! Dashboard sessions. An operator enters a token once and gets a signed cookie, and every form carries a CSRF token. A
//! session ends when it expires, at sign-out, or when its token is removed from the configuration. The database stores
//! only the sessions that were signed out. A person signed in by Cloudflare Access needs no session cookie.
//!
//! A second cookie records that the operator has chosen to see personal data, and why. A third holds the words of their
//! recent searches, which must not appear in URLs.
//!
//! Each cookie carries a `proof` of the form `expiry.signature`. `confirmation` creates a proof over the data in a
//! `ConfirmedRequest`, and `is_confirmed` checks its signature and expiry. The signing secret is `recipient_secret`,
//! which is named after its other use, hashing addresses.

use core::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::config::{Config, Token};
use crate::http::auth::Operator;
use crate::http::message::Request;
use crate::mail::proof::confirmation::{ConfirmedRequest, confirmation, is_confirmed};
use crate::mail::time::Millis;

/// Name of the cookie.
const COOKIE: &str = "sealpost_operator";
/// A session lasts one working day.
const SESSION_LIFETIME: Duration = Duration::from_secs(8 * 3_600);
/// Name of the cookie that shows personal data.
const REVEAL_COOKIE: &str = "sealpost_reveal";
/// How long personal data is shown after one request for it: enough for one support case.
pub(super) const REVEAL_LIFETIME: Duration = Duration::from_secs(15 * 60);
/// Name of the cookie with the words of a search, and how long it keeps them.
const WORDS_COOKIE: &str = "sealpost_words";
const WORDS_LIFETIME: Duration = Duration::from_secs(3_600);
/// Earlier searches stay in that cookie as long as it is below this size, which fits about ten.
const WORDS_BYTES_MAX: usize = 800;
/// Each kind of signature covers a different one of these labels, so that a CSRF token, for example, is not valid as a
/// cookie.
const SESSION_PURPOSE: &str = "/dashboard";
const CSRF_PURPOSE: &str = "/dashboard form";
const REVEAL_PURPOSE: &str = "/dashboard reveal";
const WORDS_PURPOSE: &str = "/dashboard words";

/// A signed-in operator.
pub(super) struct Session {
    /// The operator, as the operator log names them.
    pub(super) operator: Operator,
    /// The signature of the session cookie. Empty if Cloudflare Access signed the person in.
    proof: String,
}

impl Session {
    /// Returns the cookie for the holder of a token. Forging it takes both the token's hash and the signing secret, and
    /// it is valid only while the token is configured.
    pub(super) fn begin(config: &Config, token: &Token, now: Millis) -> String {
        let proof = confirmation(
            &config.recipient_secret,
            &session(&token.name, &token.hash()),
            now.plus(SESSION_LIFETIME),
        );
        cookie(
            config,
            COOKIE,
            &format!("{}.{proof}", token.name),
            SESSION_LIFETIME.as_secs(),
        )
    }

    /// The session of a person whom Cloudflare Access has signed in.
    pub(super) const fn of_person(operator: Operator) -> Self {
        Self {
            operator,
            proof: String::new(),
        }
    }

    /// Whether Cloudflare Access manages this session, so that signing out must happen there.
    pub(super) const fn uses_cloudflare_access(&self) -> bool {
        self.proof.is_empty()
    }

    /// Returns the cookie that signs out.
    pub(super) fn end(config: &Config) -> String {
        cookie(config, COOKIE, "", 0)
    }

    /// Returns the session of a request that has a valid cookie.
    pub(super) fn of(config: &Config, request: &Request<'_>, now: Millis) -> Option<Self> {
        let (name, proof) = sent_cookie(request.cookie?, COOKIE)?.split_once('.')?;
        let matches_cookie = |token: &&Token| {
            token.name == name && is_confirmed(&config.recipient_secret, &session(name, &token.hash()), proof, now)
        };
        let token = config.operators.tokens.all().iter().find(matches_cookie)?;
        // A token without a role is an admin, so the misspelt rule `helpdsk: role=support` would leave the token
        // `helpdesk` with full access. Such a token is refused.
        (!config.operators.is_blocked_by_misspelt_rule(token)).then(|| Self {
            operator: Operator::of(&config.operators, token),
            proof: proof.to_owned(),
        })
    }

    /// The id under which the database records this session's sign-out.
    pub(super) fn sign_out_id(&self) -> String {
        format!("session-{}", self.proof)
    }

    /// Returns the CSRF token for this session's forms.
    pub(super) fn csrf_token(&self, config: &Config, now: Millis) -> String {
        confirmation(
            &config.recipient_secret,
            &self.data_to_sign(CSRF_PURPOSE),
            now.plus(SESSION_LIFETIME),
        )
    }

    /// Whether a CSRF token belongs to this session and has not expired.
    pub(super) fn accepts_csrf_token(&self, config: &Config, csrf_token: &str, now: Millis) -> bool {
        is_confirmed(
            &config.recipient_secret,
            &self.data_to_sign(CSRF_PURPOSE),
            csrf_token,
            now,
        )
    }

    /// Returns the cookie that shows personal data in this session. `note` goes into the operator log with each view.
    pub(super) fn reveal(&self, config: &Config, note: &str, now: Millis) -> String {
        let proof = confirmation(
            &config.recipient_secret,
            &self.data_to_sign(REVEAL_PURPOSE),
            now.plus(REVEAL_LIFETIME),
        );
        let value = format!("{}.{proof}", URL_SAFE_NO_PAD.encode(note));
        cookie(config, REVEAL_COOKIE, &value, REVEAL_LIFETIME.as_secs())
    }

    /// Returns the cookie that hides personal data again.
    pub(super) fn hide(config: &Config) -> String {
        cookie(config, REVEAL_COOKIE, "", 0)
    }

    /// Returns the note, which may be empty, if this session shows personal data.
    pub(super) fn reveals(&self, config: &Config, request: &Request<'_>, now: Millis) -> Option<String> {
        self.verified_text(
            config,
            sent_cookie(request.cookie?, REVEAL_COOKIE)?,
            REVEAL_PURPOSE,
            now,
        )
    }

    /// Adds a search to the earlier ones in `cookies`. Returns the new cookie, and the number that identifies the
    /// search in a URL, which is its expiry time.
    pub(super) fn remember_search(&self, config: &Config, cookies: &str, words: &str, now: Millis) -> (String, String) {
        let ends = now.plus(WORDS_LIFETIME);
        let proof = confirmation(&config.recipient_secret, &self.data_to_sign(WORDS_PURPOSE), ends);
        let mut value = format!("{}.{proof}", URL_SAFE_NO_PAD.encode(words));
        for earlier in sent_cookie(cookies, WORDS_COOKIE).unwrap_or_default().split('~') {
            if self.verified_text(config, earlier, WORDS_PURPOSE, now).is_some()
                && value.len().saturating_add(earlier.len()) < WORDS_BYTES_MAX
            {
                value = format!("{value}~{earlier}");
            }
        }
        (
            cookie(config, WORDS_COOKIE, &value, WORDS_LIFETIME.as_secs()),
            ends.get().to_string(),
        )
    }

    /// Returns the cookie that clears the stored searches.
    pub(super) fn clear_searches_cookie(config: &Config) -> String {
        cookie(config, WORDS_COOKIE, "", 0)
    }

    /// Returns the words of this session's search with this number.
    pub(super) fn words(&self, config: &Config, cookies: &str, number: &str, now: Millis) -> Option<String> {
        // The cookie is a list of `base64.expiry.signature`, separated by `~`.
        let mut searches = sent_cookie(cookies, WORDS_COOKIE)?.split('~');
        self.verified_text(
            config,
            searches.find(|search| search.split('.').nth(1) == Some(number))?,
            WORDS_PURPOSE,
            now,
        )
    }

    /// Decodes a value of the form `base64.proof`. Returns its text if the proof is valid for this session.
    fn verified_text(&self, config: &Config, cookie: &str, purpose: &'static str, now: Millis) -> Option<String> {
        let (text, proof) = cookie.split_once('.')?;
        let text = String::from_utf8(URL_SAFE_NO_PAD.decode(text).ok()?).ok()?;
        is_confirmed(&config.recipient_secret, &self.data_to_sign(purpose), proof, now).then_some(text)
    }

    /// Returns the data to sign for this purpose. It includes the session's own proof, which ties the signature to the
    /// session.
    fn data_to_sign(&self, purpose: &'static str) -> ConfirmedRequest<'_> {
        ConfirmedRequest {
            operator: &self.operator.name,
            path: purpose,
            body: &self.proof,
        }
    }
}

/// Returns the data that the session cookie's signature covers.
fn session<'a>(name: &'a str, token_hash: &'a str) -> ConfirmedRequest<'a> {
    ConfirmedRequest {
        operator: name,
        path: SESSION_PURPOSE,
        body: token_hash,
    }
}

fn sent_cookie<'a>(cookies: &'a str, name: &str) -> Option<&'a str> {
    let mut cookies = cookies.split(';').filter_map(|pair| pair.trim().split_once('='));
    cookies.find(|(other, _)| *other == name).map(|(_, value)| value)
}

/// Formats a cookie that scripts cannot read, and that needs HTTPS except on a local stack.
///
/// `SameSite=Lax` lets links from other sites, such as a ticket system, work. That is safe because opening a link
/// changes nothing.
fn cookie(config: &Config, name: &str, value: &str, seconds: u64) -> String {
    let local = config
        .public_url
        .as_deref()
        .is_some_and(|url| url.starts_with("http://"));
    let secure = if local { "" } else { "; Secure" };
    format!("{name}={value}; Path=/dashboard; Max-Age={seconds}; HttpOnly; SameSite=Lax{secure}")
}
