//! Reads the list of addresses in a request to import or export suppressions.

use crate::config::Config;
use crate::mail::codes::RefusalCode;
use crate::mail::message::address;
use crate::mail::proof::keys::recipient_hash;
use crate::operate::handler::Failure;

/// The most addresses of one request.
pub(crate) const ADDRESSES_MAX: usize = 1_000;

/// A request's addresses. A response names each by its position, from 0.
pub(super) struct Addresses {
    /// The position and the hash of each valid address.
    pub(super) valid: Vec<(usize, String)>,
    /// The positions of the others.
    pub(super) invalid: Vec<usize>,
}

impl Addresses {
    pub(super) fn of(config: &Config, texts: &[String]) -> Result<Self, Failure> {
        if !(1..=ADDRESSES_MAX).contains(&texts.len()) {
            return Err(Failure::refused(
                RefusalCode::RecipientRequired,
                "Send 1 to 1000 addresses.",
            ));
        }
        let (mut valid, mut invalid) = (Vec::new(), Vec::new());
        for (position, text) in texts.iter().enumerate() {
            match address::parse(text) {
                Ok(address) => valid.push((position, recipient_hash(&config.recipient_secret, &address))),
                Err(_) => invalid.push(position),
            }
        }
        Ok(Self { valid, invalid })
    }

    pub(super) fn hashes(&self) -> Vec<&str> {
        Vec::from_iter(self.valid.iter().map(|(_, hash)| hash.as_str()))
    }
}

/// Positions as a response has them.
pub(super) fn positions(list: &[usize]) -> Vec<i64> {
    Vec::from_iter(list.iter().copied().map(az::saturating_cast::<usize, i64>))
}
