//! `POST /v1/suppressions/import`: blocks mail to a list of addresses, such as a former provider's bounce list. With
//! `undo`, it reverts an earlier import.

use serde::Deserialize;

use super::{ALL_FAMILIES, Reason, known_family};
use crate::config::Config;
use crate::db::operate::suppressions::{self, NewSuppressions};
use crate::http::responses::responses;
use crate::mail::codes::RefusalCode;
use crate::mail::message::address;
use crate::mail::proof::keys::recipient_hash;
use crate::operate::dry_run::is_operation_id;
use crate::operate::handler::{Context, Failure};
use crate::ports::World;

/// The most addresses of one request.
pub(crate) const ADDRESSES_MAX: usize = 1_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Arguments {
    addresses: Vec<String>,
    reason: Reason,
    family: Option<String>,
    import_id: Option<String>,
    undo: Option<bool>,
    note: Option<String>,
}

/// Imports the addresses, or undoes an import. Each reason blocks the same mails as if Sealpost had received the
/// bounce, complaint or unsubscription itself.
pub(crate) async fn import<W: World>(context: Context<'_, W>) -> Result<ImportedSuppressions, Failure> {
    let Context { world, config, .. } = context;
    let arguments: Arguments = context.request.json_body()?;
    if !(1..=ADDRESSES_MAX).contains(&arguments.addresses.len()) {
        return Err(Failure::refused(
            RefusalCode::RecipientRequired,
            "Send 1 to 1000 addresses.",
        ));
    }
    let (id, is_undo) = (arguments.import_id.as_deref(), arguments.undo == Some(true));
    // The caller may give an import an id. An undo needs that id, to tell which suppressions to revert.
    let is_id_missing = is_undo && id.is_none();
    let is_id_malformed = id.is_some_and(|id| !is_operation_id(id));
    if is_id_missing || is_id_malformed {
        return Err(Failure::invalid_selection(
            "Send importId as 8 to 100 letters, digits, dots, hyphens or underscores. An undo needs that of its import.",
        ));
    }
    let attribution = context.attribution(arguments.note.as_deref())?;
    let (mut hashes, mut invalid) = (Vec::new(), Vec::new());
    for (position, text) in (0..).zip(&arguments.addresses) {
        match address::parse(text) {
            Ok(address) => hashes.push((position, recipient_hash(&config.recipient_secret, &address))),
            Err(_) => invalid.push(position),
        }
    }
    let valid = Vec::from_iter(hashes.iter().map(|(_, hash)| hash.as_str()));
    if is_undo && let Some(id) = id {
        let (undone, unchanged) = suppressions::undo_import(world.database(), &valid, id, &attribution).await?;
        return Ok(ImportedSuppressions {
            undone: Some(undone),
            unchanged,
            invalid,
            ..ImportedSuppressions::default()
        });
    }
    let families = families(config, &arguments)?;
    let list = NewSuppressions {
        hashes: &valid,
        families: &families,
        reason: arguments.reason.as_str(),
        // A complaint that covers all families still lets through mail that the person requests, such as a password
        // reset. A complaint for one named family blocks it without exception.
        spares_requested: matches!(arguments.reason, Reason::Complained) && families == [ALL_FAMILIES],
        // An address may have been unblocked in Sealpost (its suppression was *lifted*) since the list was exported.
        // The import must not block it again, so it skips the address and reports it as `lifted`.
        overrides_lifts: false,
    };
    let counts = suppressions::import(world.database(), list, id, &attribution, context.is_dry_run).await?;
    let lifted_hashes: Vec<&str> = counts.lifted.split(',').collect();
    Ok(ImportedSuppressions {
        families: families.into_iter().map(str::to_owned).collect(),
        suppressed: counts.suppressed,
        unchanged: counts.unchanged,
        lifted: hashes
            .iter()
            .filter_map(|(position, hash)| lifted_hashes.contains(&hash.as_str()).then_some(*position))
            .collect(),
        invalid,
        undone: None,
    })
}

/// The families to block: the named one, or else all. An unsubscription blocks by default only the families that have
/// an unsubscribe link.
fn families<'a>(config: &Config, arguments: &'a Arguments) -> Result<Vec<&'a str>, Failure> {
    let families: Vec<&str> = match (arguments.reason, arguments.family.as_deref()) {
        (Reason::Unsubscribed, None) => {
            let with_link = config.policy.families().filter(|family| family.unsubscribe);
            with_link.map(|family| family.name).collect()
        }
        (_, family) => vec![known_family(config, family)?],
    };
    if families.is_empty() {
        return Err(Failure::refused(
            RefusalCode::FamilyUnknown,
            "No family has unsubscribe = true. Name the family that these people have left.",
        ));
    }
    Ok(families)
}

responses! {
    /// The result of an import. `lifted` and `invalid` are positions in `addresses`, from 0.
    #[derive(Default)]
    struct ImportedSuppressions {
        families: Vec<String>,
        suppressed: i64,
        /// How many were suppressed before; after `undo`, how many still are.
        unchanged: i64,
        lifted: Vec<i64>,
        invalid: Vec<i64>,
        /// After `undo`: for how many recipients the import was reverted.
        #[serde(skip_serializing_if = "Option::is_none")]
        undone: Option<i64>,
    }
}
