//! Implements `Idempotency-Key` for `/emails`: a repeated request records nothing, and gets the same ids as the first.
//!
//! Resend has one key for a whole batch, whereas Sealpost needs one for each mail. So the recorded mails get the keys
//! `0 KEY`, `1 KEY` and so on. Each is stored with a *fingerprint*, a hash of the whole request. A different request
//! with the same key therefore always conflicts at number 0.
//!
//! A *permissive* batch is recorded without its invalid mails. If the second of three mails is invalid, the numbers 0
//! and 1 stand for the positions 0 and 2. The fingerprints then include the positions, so that the first response can
//! be rebuilt. A repetition does not record the missing mail, even if changed settings would accept it.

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

/// A request's idempotency key, and the hashes that identify its body.
pub(super) struct KeyedRequest {
    /// The caller's key, or a random one.
    pub(super) key: String,
    /// The hash of the whole request; empty if the key is random.
    pub(super) hash: String,
    /// The hash as old releases (up to commit 1770e08) computed it, which left out files sent as plain text. It is
    /// needed to recognise the requests that they recorded.
    pub(super) former_hash: String,
    /// The number of mails in the request.
    pub(super) mails: usize,
}

/// A well-formed mail of a request. The current settings may still refuse it.
pub(super) struct IndexedMail {
    /// The mail's position in the request.
    pub(super) index: usize,
    /// The mail in Sealpost's own request format.
    pub(super) intent: Intent,
}

impl KeyedRequest {
    /// Gives the mails that are to be recorded their keys and fingerprints.
    pub(super) fn identify(&self, mails: &mut [IndexedMail]) {
        let recorded_count = mails.len();
        for (number, IndexedMail { index, intent }) in mails.iter_mut().enumerate() {
            intent.identity = self.identity(number);
            intent.emails_request = Some(self.fingerprint_input(*index, recorded_count));
        }
    }

    fn identity(&self, number: usize) -> Identity {
        Identity::Caller(format!("{number} {}", self.key))
    }

    /// Returns the text from which the fingerprint of the mail at `index` is computed. If only some mails are recorded,
    /// it includes the position and the number of recorded mails.
    fn fingerprint_input(&self, index: usize, recorded_count: usize) -> String {
        if recorded_count == self.mails || self.hash.is_empty() {
            return self.hash.clone();
        }
        format!("{} {index} of {recorded_count}", self.hash)
    }

    /// Returns the position and id of each mail that an identical earlier request recorded, or nothing if there was
    /// none.
    ///
    /// `recipients` has the position and hashed recipient of each well-formed mail. The mails that the current settings
    /// accept come first, so they are preferred if several have the same recipient.
    pub(super) async fn recorded<W: World>(
        &self,
        world: &W,
        config: &Config,
        recipients: &[(usize, String)],
    ) -> Result<Vec<(usize, EmailId)>, DatabaseError> {
        if self.hash.is_empty() {
            return Ok(Vec::new());
        }
        // Keys are stored as hashes, in a namespace for each app. Compute the hashes of `0 KEY`, `1 KEY` and so on. The
        // last two arguments are a revision, which `/emails` does not use, and a fingerprint, which the lookup does not
        // need.
        let owners = Arc::new(Owners::of_caller(config));
        let spaces = owners.emails_key_spaces();
        let keys_of =
            |number| Hashes::of_key(config, &owners, &spaces, &self.identity(number), 0, &|_| String::new()).keys;
        let keys: Vec<_> = (0..self.mails).map(keys_of).collect();
        let rows = keyed_emails(world.database(), &keys, world.clock().now()).await?;
        // A stored fingerprint may have been made from either hash of the request, and with an earlier secret.
        let has_fingerprint = |row: &KeyedEmail, fingerprint_input: &str| {
            let fingerprint_inputs = [
                fingerprint_input,
                &fingerprint_input.replacen(&self.hash, &self.former_hash, 1),
            ];
            let matches_with_secret = |secret| {
                fingerprint_inputs
                    .iter()
                    .any(|input| emails_fingerprint(secret, input) == row.fingerprint)
            };
            config.keys.accepted().any(matches_with_secret)
        };
        let (mut found, mut next_position) = (Vec::new(), 0);
        for row in &rows {
            // The rows are in the order of the request. So this row's position follows that of the previous row, and
            // must leave one position for each remaining row. With 5 mails and 3 rows, the first row is at 0, 1 or 2.
            let mut positions = next_position..=self.mails.saturating_sub(rows.len()).saturating_add(found.len());
            let position = if has_fingerprint(row, &self.hash) {
                // This fingerprint has no position: either the whole request was recorded, or a release up to 1770e08
                // recorded a part of it. Find the position by the recipient.
                let same_recipient = recipients
                    .iter()
                    .find(|(index, to)| positions.contains(index) && *to == row.recipient_hash);
                Some(same_recipient.map_or(next_position, |(index, _)| *index))
            } else {
                positions.find(|index| has_fingerprint(row, &self.fingerprint_input(*index, rows.len())))
            };
            // If no position gives the row's fingerprint, the key was used for a different request.
            let Some(position) = position else {
                return Ok(Vec::new());
            };
            let (id, cause) = (row.id.clone(), row.cause.clone());
            found.push((position, EmailId { id, cause }));
            next_position = position.saturating_add(1);
        }
        Ok(found)
    }
}

/// Builds the argument `recipients` of [`KeyedRequest::recorded`].
pub(super) fn recipients<'a>(config: &Config, mails: impl Iterator<Item = &'a IndexedMail>) -> Vec<(usize, String)> {
    let hash = |intent: &Intent| recipient_hash(&config.recipient_secret, intent.content.recipients.first());
    mails.map(|mail| (mail.index, hash(&mail.intent))).collect()
}
