//! Dashboard sessions. An operator enters a token once and gets a signed cookie, and every form carries a CSRF token. A
//! session ends when it expires, at sign-out, or when its token is removed from the configuration. The database stores
//! only the sessions that were signed out. A person signed in by Cloudflare Access needs no session cookie.
//!
//! Pages hide personal data until the operator chooses to see it. A second cookie records that choice, with a *note*
//! that gives the reason. A third holds the words of recent searches, which may be personal data and so must not appear
//! in URLs.
//!
//! All these values contain a *proof*, `expiry.signature`, which `confirmation` creates and `is_confirmed` checks:
//!
//! | Value           | Format               | Covers the operator's name, and |
//! |-----------------|----------------------|---------------------------------|
//! | session cookie  | `proof.masked token` | the hash of their token         |
//! | CSRF token      | `proof`              | the session cookie's proof      |
//! | note, or search | `base64(text).proof` | the session cookie's proof      |
//!
//! The signing secret is `recipient_secret`, which is named after its other use, hashing addresses.

use core::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::config::{Config, Token};
use crate::http::auth::Operator;
use crate::http::message::Request;
use crate::mail::proof::confirmation::{ConfirmedRequest, confirmation, is_confirmed};
use crate::mail::proof::mask::toggle_mask;
use crate::mail::time::Millis;

/// The session cookie. It lasts one working day.
pub(super) const SESSION: Cookie = Cookie {
    name: "sealpost_operator",
    purpose: "/dashboard",
    lifetime: Duration::from_secs(8 * 3_600),
};
/// The cookie that shows personal data, for long enough to handle one support case.
pub(super) const REVEAL: Cookie = Cookie {
    name: "sealpost_reveal",
    purpose: "/dashboard reveal",
    lifetime: Duration::from_secs(15 * 60),
};
/// The cookie with the time zone that the reader chose. It allows nothing, so it is not signed.
pub(super) const CHOSEN_ZONE: Cookie = Cookie {
    name: "sealpost_zone",
    purpose: "",
    lifetime: Duration::from_secs(365 * 86_400),
};
/// The cookie with the words of recent searches: a list of `base64.expiry.signature`, separated by `~`.
pub(super) const SEARCHES: Cookie = Cookie {
    name: "sealpost_words",
    purpose: "/dashboard words",
    lifetime: Duration::from_secs(3_600),
};
/// Earlier searches stay in that cookie as long as it is below this size, which fits about ten.
const SEARCHES_BYTES_MAX: usize = 800;
const CSRF_PURPOSE: &str = "/dashboard form";

pub(super) struct Cookie {
    name: &'static str,
    /// A label that the signature covers, so that it is not valid as another cookie or as a CSRF token.
    purpose: &'static str,
    pub(super) lifetime: Duration,
}

/// Finds a cookie's value in a `Cookie` header.
pub(super) fn cookie_value<'a>(cookies: &'a str, name: &str) -> Option<&'a str> {
    let mut cookies = cookies.split(';').filter_map(|pair| pair.trim().split_once('='));
    cookies.find(|(other, _)| *other == name).map(|(_, value)| value)
}

/// Whether this is a local stack, which alone is reached without HTTPS.
pub(super) fn is_local(config: &Config) -> bool {
    config
        .public_url
        .as_deref()
        .is_some_and(|url| url.starts_with("http://"))
}

impl Cookie {
    pub(super) fn value_in<'a>(&self, cookies: &'a str) -> Option<&'a str> {
        cookie_value(cookies, self.name)
    }

    pub(super) fn set(&self, config: &Config, value: &str) -> String {
        self.header(config, value, self.lifetime.as_secs())
    }

    /// Returns the `Set-Cookie` value that deletes this cookie.
    pub(super) fn clear(&self, config: &Config) -> String {
        self.header(config, "", 0)
    }

    /// Formats a cookie that scripts cannot read, and that needs HTTPS except on a local stack.
    ///
    /// `SameSite=Lax` lets links from other sites, such as a ticket system, work. That is safe because opening a link
    /// changes nothing.
    fn header(&self, config: &Config, value: &str, seconds: u64) -> String {
        let secure = if is_local(config) { "" } else { "; Secure" };
        format!(
            "{}={value}; Path=/dashboard; Max-Age={seconds}; HttpOnly; SameSite=Lax{secure}",
            self.name
        )
    }
}

/// A signed-in operator.
pub(super) struct Session<'a> {
    config: &'a Config,
    /// The operator, as the operator log names them.
    pub(super) operator: Operator,
    /// The session cookie's proof. All other proofs cover it, so they are valid only in this session. It is empty if
    /// Cloudflare Access signed the person in, and their proofs are then tied only to their name.
    proof: String,
}

impl<'a> Session<'a> {
    /// Returns the cookie for the person who has `entered` this token. It is valid only while the token is configured.
    ///
    /// A former admin may know the signing secret and every token's hash, so the cookie also holds the token itself. That
    /// is masked, so that a copied cookie is worth no more than its session.
    pub(super) fn begin(config: &Config, token: &Token, entered: &str, now: Millis) -> String {
        let proof = confirmation(
            &config.recipient_secret,
            &signed_data(&token.name, SESSION.purpose, &token.hash()),
            now.plus(SESSION.lifetime),
        );
        let masked = toggle_mask(&config.recipient_secret, &proof, entered.as_bytes());
        SESSION.set(config, &format!("{proof}.{}", URL_SAFE_NO_PAD.encode(masked)))
    }

    /// The session of a person whom Cloudflare Access has signed in.
    pub(super) const fn of_person(config: &'a Config, operator: Operator) -> Self {
        Self {
            config,
            operator,
            proof: String::new(),
        }
    }

    /// Whether Cloudflare Access manages this session, so that signing out must happen there.
    pub(super) const fn uses_cloudflare_access(&self) -> bool {
        self.proof.is_empty()
    }

    /// Returns the session of a request that has a valid cookie.
    pub(super) fn of(config: &'a Config, request: &Request<'_>, now: Millis) -> Option<Self> {
        let (proof, masked) = SESSION.value_in(request.cookie?)?.rsplit_once('.')?;
        let entered = toggle_mask(&config.recipient_secret, proof, &URL_SAFE_NO_PAD.decode(masked).ok()?);
        let is_signed_for = |token: &&Token| {
            is_confirmed(
                &config.recipient_secret,
                &signed_data(&token.name, SESSION.purpose, &token.hash()),
                proof,
                now,
            )
        };
        let tokens = &config.operators.tokens;
        let token = tokens.find(str::from_utf8(&entered).ok()?).filter(is_signed_for)?;
        // A token without a role is an admin, so the misspelt rule `helpdsk: role=support` would leave the token
        // `helpdesk` with full access. Such a token is refused.
        (!config.operators.is_blocked_by_misspelt_rule(token)).then(|| Self {
            config,
            operator: Operator::of(&config.operators, token),
            proof: proof.to_owned(),
        })
    }

    /// The id under which the database records this session's sign-out.
    pub(super) fn sign_out_id(&self) -> String {
        format!("session-{}", self.proof)
    }

    /// Returns the CSRF token for this session's forms.
    pub(super) fn csrf_token(&self, now: Millis) -> String {
        self.sign(CSRF_PURPOSE, now.plus(SESSION.lifetime))
    }

    /// Whether a CSRF token belongs to this session and has not expired.
    pub(super) fn accepts_csrf_token(&self, csrf_token: &str, now: Millis) -> bool {
        self.has_signed(CSRF_PURPOSE, csrf_token, now)
    }

    /// Returns the cookie that shows personal data in this session. `note` goes into the operator log with each view.
    pub(super) fn reveal(&self, note: &str, now: Millis) -> String {
        REVEAL.set(self.config, &self.encode(&REVEAL, note, now))
    }

    /// Returns the note, which may be empty, if this session shows personal data.
    pub(super) fn reveal_note(&self, cookies: &str, now: Millis) -> Option<String> {
        self.decode(&REVEAL, REVEAL.value_in(cookies)?, now)
    }

    /// Adds a search to the earlier ones in `cookies`. Returns the new cookie, and the number that identifies the
    /// search in a URL, which is its expiry time.
    pub(super) fn remember_search(&self, cookies: &str, words: &str, now: Millis) -> (String, String) {
        let mut value = self.encode(&SEARCHES, words, now);
        for earlier in SEARCHES.value_in(cookies).unwrap_or_default().split('~') {
            if self.decode(&SEARCHES, earlier, now).is_some()
                && value.len().saturating_add(earlier.len()) < SEARCHES_BYTES_MAX
            {
                value = format!("{value}~{earlier}");
            }
        }
        (
            SEARCHES.set(self.config, &value),
            now.plus(SEARCHES.lifetime).get().to_string(),
        )
    }

    /// Returns the words of this session's search with this number.
    pub(super) fn words(&self, cookies: &str, number: &str, now: Millis) -> Option<String> {
        let mut searches = SEARCHES.value_in(cookies)?.split('~');
        let search = searches.find(|search| search.split('.').nth(1) == Some(number))?;
        self.decode(&SEARCHES, search, now)
    }

    /// Encodes a text for this cookie, as `base64.proof`.
    fn encode(&self, cookie: &Cookie, text: &str, now: Millis) -> String {
        let proof = self.sign(cookie.purpose, now.plus(cookie.lifetime));
        format!("{}.{proof}", URL_SAFE_NO_PAD.encode(text))
    }

    /// Returns the text of an encoded value, if its proof is valid for this session.
    fn decode(&self, cookie: &Cookie, value: &str, now: Millis) -> Option<String> {
        let (text, proof) = value.split_once('.')?;
        let text = String::from_utf8(URL_SAFE_NO_PAD.decode(text).ok()?).ok()?;
        self.has_signed(cookie.purpose, proof, now).then_some(text)
    }

    fn sign(&self, purpose: &'static str, expiry: Millis) -> String {
        confirmation(
            &self.config.recipient_secret,
            &signed_data(&self.operator.name, purpose, &self.proof),
            expiry,
        )
    }

    fn has_signed(&self, purpose: &'static str, proof: &str, now: Millis) -> bool {
        is_confirmed(
            &self.config.recipient_secret,
            &signed_data(&self.operator.name, purpose, &self.proof),
            proof,
            now,
        )
    }
}

/// Returns what a proof signs: whose it is, what it is for, and the token or session that it is `bound_to`.
const fn signed_data<'a>(operator: &'a str, purpose: &'a str, bound_to: &'a str) -> ConfirmedRequest<'a> {
    ConfirmedRequest {
        operator,
        path: purpose,
        body: bound_to,
    }
}
