//! Reads and checks the bearer tokens of apps and operators. Only their SHA-256 hashes are configured, in Worker
//! secrets (Cloudflare's encrypted settings) of two forms:
//!
//! - A list: `OPERATOR_TOKENS` is `ada:9f86d081…,60303ae2…`.
//! - A single token with its restrictions: `OPERATOR_TOKEN_BO` is `bo:fd61a03a… role=support`.
//!
//! `sealpost token add` creates the second form, because Cloudflare never shows a secret again, so nothing can be
//! appended to the list.
//!
//! The first eight hex digits of a hash are the token's *id*. A token without a name, like `60303ae2`, is called by its
//! id.

use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use super::apps::{self, App};
use super::read::{Lookup, SettingError};
use crate::mail::id::is_ascii_word;
use crate::mail::sorting::StableSort as _;

/// The most tokens in one list.
const TOKENS_MAX: usize = 16;

/// The maximum length of a token's name.
const NAME_CHARS_MAX: usize = 32;

/// The tokens of the apps, or those of the operators. The apps' list also names the apps that need no token.
#[derive(Clone, Default)]
pub struct TokenList {
    tokens: Vec<Token>,
    /// The names of the single-token secrets that are ignored because their values are invalid.
    pub broken: Vec<String>,
    /// `BINDING_APPS`: the *bound* apps, which authenticate by a service binding instead of a token.
    pub bound: Vec<String>,
}

/// One token. It has no `Debug`, because its hash is an input to signatures and must not be logged.
#[derive(Clone)]
pub struct Token {
    /// What its holder is called in the operator log: the name that it was given, or the first eight digits of its hash.
    pub name: String,
    hash: [u8; 32],
    /// The name of the Worker secret that holds the token's hash, such as `OPERATOR_TOKENS`.
    pub secret_name: String,
    /// The restrictions, such as `role=support`, that follow the hash in a single-token secret; otherwise empty.
    pub(super) rules: String,
}

impl Token {
    /// The restrictions stored with the token's hash. A setting such as `PRODUCER_RULES` may override them.
    pub fn own_rules(&self) -> &str {
        &self.rules
    }

    /// Lists the restrictions that are stored with this token, but that an overriding setting has removed or loosened.
    /// `app` has the restrictions that are in force.
    pub fn dropped_by(&self, app: &App) -> Vec<String> {
        apps::parse(&self.rules).unwrap_or_default().dropped_by(app)
    }

    /// Its SHA-256 in hex.
    pub fn hash(&self) -> String {
        hex::encode(self.hash)
    }
}

impl TokenList {
    /// Reads the list `setting`, such as `OPERATOR_TOKENS`, and then the single-token secrets, such as
    /// `OPERATOR_TOKEN_BO`.
    ///
    /// A deployment cannot read single-token secrets to validate them. An invalid one is therefore listed in `broken`
    /// and ignored, instead of stopping all mail.
    pub(super) fn read(
        lookup: &dyn Lookup,
        setting: &'static str,
        are_valid_rules: fn(&str) -> bool,
    ) -> Result<Self, SettingError> {
        let mut list = Self::parse(setting, lookup.list(setting))?;
        // `OPERATOR_TOKENS` becomes `OPERATOR_TOKEN_`.
        let prefix = format!("{}_", setting.trim_end_matches('S'));
        let mut secret_names = lookup.names();
        secret_names.retain(|secret_name| secret_name.starts_with(&prefix));
        secret_names.order_by_key(String::clone);
        for secret_name in secret_names {
            let text = lookup.optional(&secret_name).unwrap_or_default();
            let (entry, rules) = text.split_once(char::is_whitespace).unwrap_or((&text, ""));
            let rules = rules.trim().to_owned();
            match token(entry, &secret_name) {
                Some(token) if are_valid_rules(&rules) => list.tokens.push(Token { rules, ..token }),
                _ => list.broken.push(secret_name),
            }
        }
        Ok(list)
    }

    fn parse(setting: &'static str, text: Option<String>) -> Result<Self, SettingError> {
        let entries = text.iter().flat_map(|text| text.split(','));
        let tokens: Option<Vec<Token>> = entries.map(|entry| token(entry, setting)).collect();
        let tokens = tokens.filter(|tokens| tokens.len() <= TOKENS_MAX).ok_or(SettingError::invalid(
            setting,
            "must be up to 16 SHA-256 hashes in hex, comma separated, each with or without a name (letters, digits, - and _) and a colon before it",
        ))?;
        Ok(Self {
            tokens,
            ..Self::default()
        })
    }

    /// All its tokens.
    pub fn all(&self) -> &[Token] {
        &self.tokens
    }

    /// The names of all tokens and bound apps. A name is repeated if it has several tokens, or also a binding.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.tokens
            .iter()
            .map(|token| &token.name)
            .chain(&self.bound)
            .map(String::as_str)
    }

    /// The ids of the tokens with this name, by which an app's mails are still recognised after it is named or renamed.
    /// An id that is in use as a name, like that of an unnamed token, is left out: it stands for that name's holder.
    pub fn token_ids_of(&self, name: &str) -> Vec<String> {
        let named_tokens = self.tokens.iter().filter(|token| token.name == name);
        let ids = named_tokens.map(|token| token_id(&token.hash));
        ids.filter(|id| !self.has_name(id)).collect()
    }

    /// Everything under which one app's mails may be stored: its name, then the ids of its tokens. For the entry
    /// `shop:9f86d081…`, that is `shop` and `9f86d081`.
    pub fn names_of(&self, name: &str) -> Vec<String> {
        [name.to_owned()].into_iter().chain(self.token_ids_of(name)).collect()
    }

    /// The names and token ids of everybody who can still authenticate, by a token or by a binding.
    ///
    /// `sealpost token remove` may leave a placeholder that preserves a token's name, id and rules under a made-up
    /// hash. Nobody can authenticate with a placeholder, so it is skipped.
    pub fn usable_names(&self) -> Vec<String> {
        // A placeholder's hash has 16 zero bytes after the 4 bytes of its id.
        let is_placeholder = |token: &Token| token.hash[4..20] == [0; 16];
        self.tokens
            .iter()
            .filter(|token| !is_placeholder(token))
            .flat_map(|token| [token.name.clone(), token_id(&token.hash)])
            .chain(self.bound.iter().flat_map(|name| self.names_of(name)))
            .collect()
    }

    /// Whether this token comes first and has no name, like the initial token that `sealpost deploy` creates.
    pub(super) fn is_first_and_unnamed(&self, token: &Token) -> bool {
        token.name == token_id(&token.hash) && self.tokens.first().is_some_and(|first| first.hash == token.hash)
    }

    /// Whether there is no token, so that its endpoints are closed.
    pub fn is_closed(&self) -> bool {
        self.tokens.is_empty()
    }

    /// Finds the entry for a presented token. Hashes are compared in constant time.
    pub fn find(&self, token: &str) -> Option<&Token> {
        let hash: [u8; 32] = Sha256::digest(token).into();
        self.tokens.iter().find(|known| bool::from(known.hash.ct_eq(&hash)))
    }

    /// Whether a token or a bound app has this name.
    pub fn has_name(&self, name: &str) -> bool {
        self.names().any(|other| other == name)
    }

    /// Whether the presented token is in the list.
    pub fn admits(&self, token: &str) -> bool {
        self.find(token).is_some()
    }
}

/// Whether this is a valid token name. Names appear in cookies and logs, so only letters, digits, `-` and `_` are
/// allowed.
pub fn is_name(name: &str) -> bool {
    name.len() <= NAME_CHARS_MAX && is_ascii_word(name, b"-_")
}

/// Parses an entry of the form `hash` or `name:hash`. `secret_name` is the setting that it came from.
fn token(entry: &str, secret_name: &str) -> Option<Token> {
    let (name, hash) = match entry.split_once(':') {
        Some((name, hash)) if is_name(name.trim()) => (Some(name.trim()), hash),
        Some(_) => return None,
        None => (None, entry),
    };
    let hash = hex::FromHex::from_hex(hash.trim()).ok()?;
    Some(Token {
        name: name.map_or_else(|| token_id(&hash), str::to_owned),
        hash,
        secret_name: secret_name.to_owned(),
        rules: String::new(),
    })
}

/// The token's id: the first eight hex digits of its hash.
fn token_id(hash: &[u8; 32]) -> String {
    hex::encode(&hash[..4])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_token_with_a_listed_hash_is_admitted() {
        // The SHA-256 of the token "test".
        let hash = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
        let list = TokenList::parse("X", Some(format!("{hash}, {}", "0".repeat(64)))).unwrap();
        assert!(list.admits("test"));
        assert!(!list.admits("test "));
        assert!(!list.admits(hash), "the hash is not the token");
        assert!(!TokenList::default().admits(""));
        assert!(TokenList::parse("X", Some("test".into())).is_err());
        assert!(TokenList::parse("X", Some("+f".repeat(32))).is_err());
    }

    #[test]
    fn a_token_is_called_by_its_name_or_by_its_hash() {
        let hash = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
        let name_of = |entry: &str| {
            let list = TokenList::parse("X", Some(entry.to_owned())).ok()?;
            Some(list.find("test")?.name.clone())
        };
        assert_eq!(name_of(hash).as_deref(), Some("9f86d081"));
        assert_eq!(
            name_of(&format!("{}, night-shift : {hash}", "0".repeat(64))).as_deref(),
            Some("night-shift")
        );
        for wrong in [":", "ada@example.com:", "a.b:", &format!("{}:", "x".repeat(33))] {
            assert_eq!(name_of(&format!("{wrong}{hash}")), None, "{wrong}");
        }
    }
}
