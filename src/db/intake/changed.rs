//! Notes that an app has tried to change a mail that did not arrive, so that no retry sends it as it was.

use super::former::{lookup_json, owners};
use super::record::NewIntent;
use crate::db::query::json;
use crate::mail::time::Millis;
use crate::ports::database::Statement;

/// Marks the mails whose keys these intents use for another recipient or time. With several recipients, any
/// difference counts.
pub(in crate::db) fn mark_contradicted(intents: &[NewIntent], now: Millis) -> Statement {
    query!(
        "intake/mark_contradicted",
        intents = lookup_json(intents),
        times = json(&Vec::from_iter(intents.iter().map(|intent| intent.not_before))),
        owners = owners(intents),
        now
    )
}

/// Marks the lower revisions that were for another address. It must run after the intents are inserted.
pub(super) fn mark_readdressed(intents: &[NewIntent], now: Millis) -> Option<Statement> {
    let revised = intents.iter().filter(|intent| intent.revision > 0);
    let revised = Vec::from_iter(revised.map(|intent| (&intent.id, &intent.former.lower_revision_keys)));
    (!revised.is_empty()).then(|| query!("intake/mark_readdressed", revised = json(&revised), now))
}
