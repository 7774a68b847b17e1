//! A backfill records mails that another system has already sent (each a `BackfilledMail`), so that Sealpost never
//! repeats them. After a backfill of "the receipt for order 17", an app's request for that receipt counts as a
//! duplicate.

use std::sync::Arc;

use crate::config::{Config, Owners};
use crate::db::intake::record::NewIntent;
use crate::mail::id::outbox_id;
use crate::mail::intent::BackfilledMail;
use crate::mail::status::Status;
use crate::pipeline::intake::{Hashes, base_row};
use crate::ports::World;

/// Marks a backfilled mail as having no fingerprint (hash of its content), so that no later intent conflicts with it.
const NO_FINGERPRINT_VERSION: u32 = 0;

/// A placeholder: the schema requires a content length even if no content is stored.
const NO_CONTENT_BYTES: usize = 1;

/// A backfilled row is never sent, so it gets the lowest priority.
const PRIORITY_LAST: u8 = 9;

/// Builds the rows of a backfill. They are in the final state `external`, and have keys but no content. The fields that
/// control sending, limits and one-time codes are left empty.
pub(super) fn rows(world: &impl World, config: &Config, mails: &[BackfilledMail]) -> Vec<NewIntent> {
    let owners = Arc::new(Owners::of_caller(config));
    mails
        .iter()
        .map(|mail| {
            let hashes = Hashes::of_family_key(config, &owners, &mail.family, &mail.identity, mail.revision);
            let key = hashes.current_key().key;
            let base = base_row(config, hashes, &mail.recipients);
            NewIntent {
                id: outbox_id(&mail.prefix, world.now(), world.random()),
                family: mail.family.clone(),
                template: config.policy.family(&mail.family).and_then(|family| family.template),
                revision: mail.revision,
                fingerprint_version: NO_FINGERPRINT_VERSION,
                fingerprint_secret_id: config.keys.primary().id().to_owned(),
                to_hashes: vec![base.recipient_hash.clone()],
                priority: PRIORITY_LAST,
                // The key for the provider, in the same format as for ordinary mails (`intake/rows.rs`).
                idempotency_key: format!("sealpost-{key}-0"),
                status: Status::External,
                cause: "backfilled",
                content_bytes: NO_CONTENT_BYTES,
                ..base
            }
        })
        .collect()
}
