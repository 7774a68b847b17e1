//! Implements `Idempotency-Key` for `/emails`: a repeated request records nothing, and gets the same ids as the first.
//!
//! `/emails` imitates Resend's API, where a whole batch has one key, but Sealpost needs a key for each mail. So it
//! numbers the mails that it records, and gives them the keys `0 KEY`, `1 KEY` and so on. Each is stored with a
//! *fingerprint*, a hash of the whole request. A different request with the same key thus always conflicts at number 0.
//!
//! A *permissive* batch is recorded without its invalid mails, so a mail's *number* can differ from its *position* in
//! the request. So that the first response can be rebuilt, each fingerprint is then made from the text
//! `HASH {position} of {count of recorded mails}`. Here four mails are requested, and two are recorded:
//!
//! | Position | Number and key | Fingerprint made from |
//! |---|---|---|
//! | 0 | `0 KEY` | `HASH 0 of 2` |
//! | 1 and 2 (invalid) | | |
//! | 3 | `1 KEY` | `HASH 3 of 2`: position 3, and one of 2 recorded mails |
//!
//! A repetition does not record the missing mails, even if changed settings would accept them.

use std::sync::Arc;

use serde_json::Value;
use sha2::{Digest, Sha256};

use super::send::EmailId;
use crate::config::{Config, Owners};
use crate::db::intake::known::{KeyedEmail, keyed_emails};
use crate::mail::id::{Random, request_id};
use crate::mail::intent::Intent;
use crate::mail::message::attachment::{Bytes, Upload};
use crate::mail::proof::canonical::canonical;
use crate::mail::proof::identity::Identity;
use crate::mail::proof::keys::emails_fingerprint;
use crate::pipeline::intake::Hashes;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The suffix of a fingerprint that does not include its mail's position.
const NO_POSITION: &str = "";

/// A request's idempotency key, and the hashes that identify its body.
pub(super) struct KeyedRequest {
    /// The caller's key, or a random one.
    key: String,
    /// Whether the caller sent a key. Without one, no other request counts as a repetition of this one.
    has_callers_key: bool,
    /// The hash of the whole request. It is left empty unless the caller sent a key.
    pub(super) hash: String,
    /// The hash without the files that came as plain text, which some stored fingerprints have.
    former_hash: String,
    /// The length of the batch, or 1 for a single mail.
    pub(super) mail_count: usize,
}

/// A value that belongs to the mail at this position of the request.
pub(super) struct AtPosition<T> {
    pub(super) position: usize,
    pub(super) value: T,
}

impl KeyedRequest {
    pub(super) fn new(
        key: Option<&str>,
        document: &Value,
        uploads: &[Upload],
        mail_count: usize,
        random: &impl Random,
    ) -> Self {
        let has_callers_key = key.is_some();
        let (key, [hash, former_hash]) = match key {
            // The prefix keeps the callers' keys apart from the random ones.
            Some(key) => (format!("key {key}"), hashes_of(document, uploads)),
            None => (request_id(random), Default::default()),
        };
        Self {
            key,
            has_callers_key,
            hash,
            former_hash,
            mail_count,
        }
    }

    /// Gives the mails that are to be recorded their keys, and the texts from which their fingerprints are computed.
    pub(super) fn identify(&self, mails: Vec<AtPosition<Intent>>) -> Vec<Intent> {
        let recorded_count = mails.len();
        let intents = mails.into_iter().enumerate().map(|(number, mail)| Intent {
            identity: self.numbered_key(number),
            emails_request_hash: Some(self.hash.clone() + &self.position_suffix(mail.position, recorded_count)),
            ..mail.value
        });
        intents.collect()
    }

    /// The key of the mail that is recorded as this number, such as `1 KEY`.
    fn numbered_key(&self, number: usize) -> Identity {
        Identity::Caller(format!("{number} {}", self.key))
    }

    /// The text that follows the hash in a mail's fingerprint. It is empty if the whole request is recorded.
    fn position_suffix(&self, position: usize, recorded_count: usize) -> String {
        if recorded_count == self.mail_count || !self.has_callers_key {
            return NO_POSITION.to_owned();
        }
        format!(" {position} of {recorded_count}")
    }

    /// Whether a stored mail's fingerprint was made from this request and `suffix`. Fingerprints are keyed with a
    /// secret that may have been rotated since, so each accepted secret is tried, with both versions of the hash.
    fn has_fingerprint(&self, config: &Config, row: &KeyedEmail, suffix: &str) -> bool {
        [&self.hash, &self.former_hash].iter().any(|hash| {
            let input = format!("{hash}{suffix}");
            config
                .keys
                .accepted()
                .any(|secret| emails_fingerprint(secret, &input) == row.fingerprint)
        })
    }

    /// Returns the mails that an identical earlier request recorded, or nothing if there was none.
    ///
    /// This is asked before a request is refused: the settings may have changed since it first succeeded, and its
    /// repetition must still get the same ids. `recipient_hashes` has the recipient of each well-formed mail.
    pub(super) async fn recorded_earlier<W: World>(
        &self,
        world: &W,
        config: &Config,
        recipient_hashes: &[AtPosition<String>],
    ) -> Result<Vec<AtPosition<EmailId>>, DatabaseError> {
        if !self.has_callers_key {
            return Ok(Vec::new());
        }
        // Keys are stored as hashes, in a namespace for each app. The revision is part of a key, and is always 0 for
        // `/emails`.
        let owners = Arc::new(Owners::of_caller(config));
        let spaces = owners.emails_key_spaces();
        let revision = 0;
        let keys_of = |number| {
            let key = self.numbered_key(number);
            Hashes::of_key(config, &owners, &spaces, &key, core::slice::from_ref(&key), revision).keys
        };
        let keys: Vec<_> = (0..self.mail_count).map(keys_of).collect();
        let rows = keyed_emails(world.database(), &keys, world.now()).await?;
        Ok(self
            .assign_positions(config, rows, recipient_hashes)
            .unwrap_or_default())
    }

    /// Finds the position in this request of each mail that is stored under its key. There are four cases:
    ///
    /// 1. The whole request was recorded. The fingerprint has no position, and the only candidate is the mail's number.
    /// 2. A part of it was recorded, with no position in the fingerprint. The mail gets the first
    ///    candidate position that has its recipient or, failing that, the earliest.
    /// 3. A part of it was recorded, with the position. That cannot be read from a hash, so each candidate is tried.
    /// 4. The caller has reused another request's key. No fingerprint matches, and the result is `None`.
    fn assign_positions(
        &self,
        config: &Config,
        rows: Vec<KeyedEmail>,
        recipient_hashes: &[AtPosition<String>],
    ) -> Option<Vec<AtPosition<EmailId>>> {
        let recorded_count = rows.len();
        let mut found = Vec::new();
        // The rows are in the order of the request, so each mail comes after the previous one. Its position is its
        // number plus the mails left out before it. If 2 were left out in all, number 0 is at position 0, 1 or 2.
        let mut earliest = 0;
        let left_out_count = self.mail_count.saturating_sub(recorded_count);
        for (number, row) in rows.into_iter().enumerate() {
            let mut candidates = earliest..=number.saturating_add(left_out_count);
            let position = if self.has_fingerprint(config, &row, NO_POSITION) {
                // Cases 1 and 2.
                recipient_hashes
                    .iter()
                    .find(|hash| candidates.contains(&hash.position) && hash.value == row.recipient_hash)
                    .map_or(earliest, |hash| hash.position)
            } else {
                // Case 3, or case 4 if no candidate matches.
                candidates.find(|&candidate| {
                    let suffix = self.position_suffix(candidate, recorded_count);
                    self.has_fingerprint(config, &row, &suffix)
                })?
            };
            let value = EmailId {
                id: row.id,
                cause: row.cause,
            };
            found.push(AtPosition { position, value });
            earliest = position.saturating_add(1);
        }
        Some(found)
    }
}

/// Hashes a request and its files twice: with all of them, and without those in plain text. A time such as
/// `in 5 minutes` is hashed as written, so a later repetition has the same hash.
fn hashes_of(document: &Value, uploads: &[Upload]) -> [String; 2] {
    let mut hash = Sha256::new_with_prefix(canonical(document));
    let mut former = hash.clone();
    for upload in uploads {
        let file = upload.bytes().map(Bytes::sha256_hex).unwrap_or_default();
        hash.update(&file);
        if let Upload::Read(_) = upload {
            former.update(&file);
        }
    }
    [hash, former].map(|hash| hex::encode(hash.finalize()))
}
