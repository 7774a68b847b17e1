//! `POST /v1/suppressions/import`: blocks mail to a list of addresses, such as a former provider's bounce list. With
//! `undo`, it reverts an earlier import.

use serde::Deserialize;

use super::addresses::{Addresses, positions};
use super::{ALL_FAMILIES, Reason, scope_of};
use crate::db::operate::suppressions::{self, Ends, NewSuppressions};
use crate::http::responses::responses;
use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;
use crate::operate::dry_run::is_operation_id;
use crate::operate::handler::{Context, Failure};
use crate::ports::World;

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Arguments {
    addresses: Vec<String>,
    reason: Reason,
    family: Option<String>,
    until: Option<Vec<String>>,
    stops_requested: Option<bool>,
    import_id: Option<String>,
    undo: Option<bool>,
    note: Option<String>,
}

/// Imports the addresses, or undoes an import. Each reason blocks the same mails as if Sealpost had received the
/// bounce, complaint or unsubscription itself.
pub(crate) async fn import<W: World>(context: Context<'_, W>) -> Result<ImportedSuppressions, Failure> {
    let Context { world, config, .. } = context;
    let arguments: Arguments = context.request.json_body()?;
    let addresses = Addresses::of(config, &arguments.addresses)?;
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
    let invalid = positions(&addresses.invalid);
    if is_undo && let Some(id) = id {
        let (undone, unchanged, others) =
            suppressions::undo_import(world.database(), &addresses.hashes(), id, &attribution).await?;
        let others = others.into_iter().map(|other| OtherImport {
            import_id: other.import_id,
            addresses: other.addresses,
        });
        return Ok(ImportedSuppressions {
            undone: Some(undone),
            unchanged,
            invalid,
            other_imports: unless_empty(others.collect()),
            ..ImportedSuppressions::default()
        });
    }
    let families = [scope_of(config, arguments.reason, arguments.family.as_deref())?];
    let (ends, ended) = ends(&addresses, &times(&arguments)?, attribution.now);
    let list = NewSuppressions {
        ends: &ends,
        families: &families,
        reason: arguments.reason.as_str(),
        // A complaint that covers all families still lets through mail that the person requests, such as a password
        // reset. A complaint for one named family blocks it without exception.
        spares_requested: matches!(arguments.reason, Reason::Complained)
            && families == [ALL_FAMILIES]
            && arguments.stops_requested != Some(true),
        // An address may have been unblocked in Sealpost (its suppression was *lifted*) since the list was exported.
        // The import must not block it again, so it skips the address and reports it as `lifted`.
        overrides_lifts: false,
    };
    let ground = id.map(|id| ground(id, &arguments));
    let counts = suppressions::import(
        world.database(),
        list,
        ground.as_deref(),
        &attribution,
        context.is_dry_run,
    )
    .await?;
    let lifted_hashes: Vec<&str> = counts.lifted.split(',').collect();
    let lifted = addresses.valid.iter();
    let lifted = lifted.filter_map(|(position, hash)| lifted_hashes.contains(&hash.as_str()).then_some(*position));
    Ok(ImportedSuppressions {
        families: families.into_iter().map(str::to_owned).collect(),
        suppressed: counts.suppressed,
        unchanged: counts.unchanged,
        lifted: positions(&Vec::from_iter(lifted)),
        invalid,
        ended: unless_empty(positions(&ended)),
        ..ImportedSuppressions::default()
    })
}

fn unless_empty<T>(list: Vec<T>) -> Option<Vec<T>> {
    Some(list).filter(|list| !list.is_empty())
}

/// The key under which the suppressions remember this request. One import may have several requests for a person, such
/// as a complaint for good and a block of all mail until Friday. Each needs its own key, or it would replace the
/// other's ground, and the undo of another import would bring back too little.
fn ground(id: &str, arguments: &Arguments) -> String {
    let mark = |applies: bool, word| if applies { word } else { "" };
    let timed = mark(arguments.until.is_some(), " timed");
    let strict = mark(arguments.stops_requested == Some(true), " strict");
    format!("{id} {}{timed}{strict}", arguments.reason.as_str())
}

/// Parses `until`, which has a time for each address. Without it, the list is empty.
fn times(arguments: &Arguments) -> Result<Vec<Millis>, Failure> {
    let Some(texts) = &arguments.until else {
        return Ok(Vec::new());
    };
    let times: Option<Vec<Millis>> = texts.iter().map(|text| Millis::parse_rfc3339(text).ok()).collect();
    let times = times.filter(|times| times.len() == arguments.addresses.len());
    times.ok_or_else(|| {
        Failure::refused(
            RefusalCode::UntilInvalid,
            "Send until as a list with an RFC 3339 time for each address, or leave it out.",
        )
    })
}

/// Returns each recipient's latest end, and the positions of the addresses whose end has passed.
fn ends<'a>(addresses: &'a Addresses, times: &[Millis], now: Millis) -> (Ends<'a>, Vec<usize>) {
    let (mut ends, mut ended) = (Ends::new(), Vec::new());
    for (position, hash) in &addresses.valid {
        let until = times.get(*position).map(|until| until.get());
        if until.is_some_and(|until| until <= now.get()) {
            ended.push(*position);
        } else {
            // Either all addresses have a time or none has, so `None` is never compared with one.
            let latest = ends.entry(hash.as_str()).or_insert(until);
            *latest = until.max(*latest);
        }
    }
    (ends, ended)
}

responses! {
    /// The result of an import. `lifted`, `invalid` and `ended` are positions in `addresses`, from 0.
    #[derive(Default)]
    struct ImportedSuppressions {
        families: Vec<String>,
        suppressed: i64,
        /// How many were suppressed before; after `undo`, how many still are.
        unchanged: i64,
        lifted: Vec<i64>,
        invalid: Vec<i64>,
        /// Those whose `until` has passed, if there are any.
        #[serde(skip_serializing_if = "Option::is_none")]
        ended: Option<Vec<i64>>,
        /// After `undo`: for how many recipients the import was reverted.
        #[serde(skip_serializing_if = "Option::is_none")]
        undone: Option<i64>,
        /// After `undo`: the imports that still have the most of these addresses, if there are any.
        #[serde(skip_serializing_if = "Option::is_none")]
        other_imports: Option<Vec<OtherImport>>,
    }

    /// An import that can be taken back.
    struct OtherImport {
        import_id: String,
        /// How many of the request's addresses it has.
        addresses: i64,
    }
}
