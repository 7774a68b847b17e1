//! Bearer tokens: only their SHA-256 is known here.

use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use super::read::SettingError;

/// Tokens of one role; several at a time, so that they can be rotated.
const TOKENS_MAX: usize = 16;

/// Characters of a token's name.
const NAME_CHARS_MAX: usize = 32;

/// The hashes of the tokens of one role. Empty means that the endpoint is closed.
#[derive(Clone, Default)]
pub struct TokenList(Vec<Token>);

#[derive(Clone)]
struct Token {
    /// What its holder is called in the operator log: the name that it was given, or the first eight digits of its hash.
    name: String,
    hash: [u8; 32],
}

impl core::fmt::Debug for TokenList {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(out, "TokenList({})", self.0.len())
    }
}

impl TokenList {
    /// Parses comma-separated SHA-256 hashes in hex, each with an optional name: `night-shift:9f86…`. An unset list closes the role.
    pub(super) fn parse(name: &'static str, text: Option<String>) -> Result<Self, SettingError> {
        let wrong = || {
            SettingError::invalid(
                name,
                "must be up to 16 SHA-256 hashes in hex, comma separated, each with or without a name and a colon before it",
            )
        };
        let Some(text) = text else {
            return Ok(Self::default());
        };
        let tokens: Vec<Token> = text.split(',').map(token).collect::<Option<_>>().ok_or_else(wrong)?;
        if tokens.len() > TOKENS_MAX {
            return Err(wrong());
        }
        Ok(Self(tokens))
    }

    /// The names of the holders; a holder with several tokens is named several times.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|token| token.name.as_str())
    }

    /// What the tokens with this name would be called without it, unless a token is called so.
    pub fn unnamed_of(&self, name: &str) -> Vec<String> {
        let own = self.0.iter().filter(|token| token.name == name);
        let unnamed = own.map(|token| unnamed(&token.hash));
        unnamed.filter(|one| self.names().all(|taken| taken != one)).collect()
    }

    /// This name, and those of [`TokenList::unnamed_of`].
    pub fn names_of(&self, name: &str) -> Vec<String> {
        [name.to_owned()].into_iter().chain(self.unnamed_of(name)).collect()
    }

    /// Whether the role has no token, so that its endpoints are closed.
    pub fn is_closed(&self) -> bool {
        self.0.is_empty()
    }

    /// What a log calls the holder of `token`; `None` where it is not one of them.
    pub fn name_of(&self, token: &str) -> Option<&str> {
        let hash: [u8; 32] = Sha256::digest(token.as_bytes()).into();
        let token = self.0.iter().find(|known| bool::from(known.hash.ct_eq(&hash)))?;
        Some(&token.name)
    }

    /// The whole hash of `token`, in hex; `None` where it is not one of them.
    pub fn hash_of(&self, token: &str) -> Option<String> {
        let hash: [u8; 32] = Sha256::digest(token.as_bytes()).into();
        self.admits(token).then(|| hex::encode(hash))
    }

    /// The whole hashes, in hex, of the tokens with this name.
    pub fn hashes_called(&self, name: &str) -> impl Iterator<Item = String> {
        self.0
            .iter()
            .filter(move |token| token.name == name)
            .map(|token| hex::encode(token.hash))
    }

    /// Whether `token` is one of them. Every hash is compared, in constant time.
    pub fn admits(&self, token: &str) -> bool {
        let hash: [u8; 32] = Sha256::digest(token.as_bytes()).into();
        self.0
            .iter()
            .fold(false, |found, known| found | bool::from(known.hash.ct_eq(&hash)))
    }
}

/// A hash, or a name and a hash. The name stands in a cookie and in a log: letters, digits, hyphens and underscores.
fn token(entry: &str) -> Option<Token> {
    let (name, hash) = match entry.split_once(':') {
        Some((name, hash)) => (Some(name.trim()), hash),
        None => (None, entry),
    };
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    if name.is_some_and(|name| name.is_empty() || name.len() > NAME_CHARS_MAX || !name.bytes().all(plain)) {
        return None;
    }
    let hash = unhex(hash.trim())?;
    Some(Token {
        name: name.map_or_else(|| unnamed(&hash), str::to_owned),
        hash,
    })
}

/// What a token without a name is called.
fn unnamed(hash: &[u8; 32]) -> String {
    hex::encode(hash.get(..4).unwrap_or_default())
}

fn unhex(text: &str) -> Option<[u8; 32]> {
    let mut bytes = [0; 32];
    hex::decode_to_slice(text, &mut bytes).ok().map(|()| bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn admits_only_whose_hash_it_knows() {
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
            list.name_of("test").map(str::to_owned)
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
