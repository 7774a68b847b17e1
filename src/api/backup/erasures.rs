//! Repeats, at the end of a restore, the erasures of personal data that its backup lacks.
//!
//! The operator log has only the hash of an erased address, and `forget` needs the address to find forms and mentions.
//! Whatever is left to erase contains it. So the command sends the words of its file that may be addresses to the step
//! `erasures`, and passes on those that match.

use serde_json::{Value as Json, json};

use super::StepContext;
use crate::db::backup::kept;
use crate::db::operate::forget::ErasureRequest;
use crate::mail::message::address::Address;
use crate::mail::proof::keys::recipient_hash;
use crate::operate::forget::team_hash;
use crate::operate::handler::Failure;
use crate::ports::database::Database;

impl<D: Database> StepContext<'_, D> {
    /// The addresses in the argument `words`, each with its hash.
    fn hashed_addresses(&self) -> impl Iterator<Item = (String, Address)> {
        let addresses = self.arguments.words.iter().flat_map(|word| Address::all_in(word));
        addresses.map(|address| (recipient_hash(&self.config.recipient_secret, &address), address))
    }

    /// Counts the erasures to repeat, and returns those of their addresses that occur in `words`.
    pub(super) async fn erasures(&self) -> Result<Json, Failure> {
        let erasures = kept::erasures(self.database, &self.arguments.backup, u32::MAX).await?;
        let erased = self
            .hashed_addresses()
            .filter(|(hash, _)| erasures.iter().any(|erasure| erasure.recipient_hash == *hash));
        let addresses = Vec::from_iter(erased.map(|(_, address)| address.lowercase()));
        Ok(json!({ "count": erasures.len(), "addresses": addresses }))
    }

    /// Repeats one erasure; `None` if none is left. The response names the person's hash if some data had to stay.
    pub(super) async fn repeat_erasure(&self) -> Result<Option<Json>, Failure> {
        let backup = &self.arguments.backup;
        let Some(erasure) = kept::erasures(self.database, backup, 1).await?.pop() else {
            return Ok(None);
        };
        let hash = &erasure.recipient_hash;
        let found = self.hashed_addresses().find(|(other, _)| other == hash);
        let nowhere = Address {
            email: String::new(),
            name: None,
        };
        let request = ErasureRequest {
            recipient_hash: hash,
            address: &found.map_or(nowhere, |(_, address)| address),
            team_hash: &team_hash(self.config, hash),
            options: erasure.options(),
            policy: self.config.policy,
        };
        let retained = kept::repeat_erasure(self.database, backup, &erasure, request, self.by.now).await?;
        let is_partial = retained.unfinished + retained.mentions + retained.shared > 0;
        Ok(Some(json!({ "partlyErased": is_partial.then_some(hash) })))
    }
}
