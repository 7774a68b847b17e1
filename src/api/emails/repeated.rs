//! A key of Resend's API: how the mails of its request are recorded under it, and how a repetition gets the first response.
//!
//! The mails that are recorded are numbered from 0, so another request with the same key always conflicts at the first one. A
//! repetition records nothing, not even a mail of a permissive batch that was refused then and would be accepted now.

use std::sync::Arc;

use super::send::EmailId;
use crate::config::{Config, Owners};
use crate::db::intake::known::{KeyedEmail, keyed_emails};
use crate::mail::intent::Intent;
use crate::mail::proof::identity::Identity;
use crate::mail::proof::keys::{emails_fingerprint, recipient_hash};
use crate::pipeline::intake::Hashes;
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, World};

/// A request with its key.
pub(super) struct Keyed {
    /// The caller's key, or a random one.
    pub(super) key: String,
    /// The hash of the whole request; empty if the key is random.
    pub(super) hash: String,
    /// The hash that releases up to 1770e08 made of it. They refused files that are sent as text, and left those out.
    pub(super) former_hash: String,
    /// How many mails it has.
    pub(super) mails: usize,
}

/// A mail of a request that some settings accept.
pub(super) struct Placed {
    /// Its place in the request.
    pub(super) index: usize,
    pub(super) intent: Intent,
}

impl Keyed {
    /// Gives the mails that are to be recorded their keys and fingerprints.
    pub(super) fn identify(&self, mails: &mut [Placed]) {
        let recorded = mails.len();
        for (number, Placed { index, intent }) in mails.iter_mut().enumerate() {
            intent.identity = self.identity(number);
            intent.emails_request = Some(self.fingerprint_input(*index, recorded));
        }
    }

    fn identity(&self, number: usize) -> Identity {
        Identity::Caller(format!("{number} {}", self.key))
    }

    /// What the fingerprint of the mail at `index` covers. Where only a part of the request is recorded, it tells which.
    fn fingerprint_input(&self, index: usize, recorded: usize) -> String {
        if recorded == self.mails || self.hash.is_empty() {
            return self.hash.clone();
        }
        format!("{} {index} of {recorded}", self.hash)
    }

    /// The place and the id of each mail that was recorded for this very request; empty if it is new. `recipients` has the place
    /// and the hashed recipient of each mail that any settings accept, first of those that today's accept.
    pub(super) async fn recorded<W: World>(
        &self,
        world: &W,
        config: &Config,
        recipients: &[(usize, String)],
    ) -> Result<Vec<(usize, EmailId)>, DatabaseError> {
        if self.hash.is_empty() {
            return Ok(Vec::new());
        }
        let owners = Arc::new(Owners::of_caller(config));
        let spaces = owners.emails_key_spaces();
        let keys_of =
            |number| Hashes::of_key(config, &owners, &spaces, &self.identity(number), 0, &|_| String::new()).keys;
        let keys: Vec<_> = (0..self.mails).map(keys_of).collect();
        let rows = keyed_emails(world.database(), &keys, world.clock().now()).await?;
        let means = |row: &KeyedEmail, fingerprint_input: &str| {
            let fingerprint_inputs = [
                fingerprint_input,
                &fingerprint_input.replacen(&self.hash, &self.former_hash, 1),
            ];
            let is_meant = |secret| {
                fingerprint_inputs
                    .iter()
                    .any(|one| emails_fingerprint(secret, one) == row.fingerprint)
            };
            config.keys.accepted().any(is_meant)
        };
        let (mut found, mut next) = (Vec::new(), 0);
        for row in &rows {
            // Each later row needs a later place.
            let mut places = next..=self.mails.saturating_sub(rows.len()).saturating_add(found.len());
            let place = if means(row, &self.hash) {
                // Releases up to 1770e08 did not record which part they took, so the recipient has to tell.
                let same = recipients
                    .iter()
                    .find(|(index, to)| places.contains(index) && *to == row.recipient_hash);
                Some(same.map_or(next, |(index, _)| *index))
            } else {
                places.find(|index| means(row, &self.fingerprint_input(*index, rows.len())))
            };
            let Some(place) = place else { return Ok(Vec::new()) };
            let (id, cause) = (row.id.clone(), row.cause.clone());
            found.push((place, EmailId { id, cause }));
            next = place.saturating_add(1);
        }
        Ok(found)
    }
}

/// The argument `recipients` of [`Keyed::recorded`].
pub(super) fn recipients<'a>(config: &Config, mails: impl Iterator<Item = &'a Placed>) -> Vec<(usize, String)> {
    let hash = |intent: &Intent| recipient_hash(&config.recipient_secret, intent.content.recipients.first());
    mails.map(|mail| (mail.index, hash(&mail.intent))).collect()
}
