//! `POST /v1/suppressions/export`: says which of a list of addresses are suppressed. The database has only hashes, so
//! the caller supplies the addresses, and the response names them by position.

use serde::Deserialize;

use super::Reason;
use super::addresses::{Addresses, positions};
use crate::config::Config;
use crate::db::operate::export::{InForce, suppressions_of};
use crate::http::responses::{Time, responses};
use crate::mail::facts::{Complaint, WITH_UNSUBSCRIBE};
use crate::mail::family::Family;
use crate::mail::sorting::distinct;
use crate::mail::time::Millis;
use crate::operate::handler::{Context, Failure, time};
use crate::ports::World;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Arguments {
    addresses: Vec<String>,
    note: Option<String>,
}

/// Logs the request, and responds with the suppressions that are in force.
pub(crate) async fn export<W: World>(context: Context<'_, W>) -> Result<ExportedSuppressions, Failure> {
    let arguments: Arguments = context.request.json_body()?;
    let addresses = Addresses::of(context.config, &arguments.addresses)?;
    let attribution = context.attribution(arguments.note.as_deref())?;
    let stored = suppressions_of(context.world.database(), &addresses.hashes(), &attribution).await?;
    let mut items = Vec::new();
    for (position, hash) in &addresses.valid {
        let first = stored.partition_point(|row| row.recipient_hash < *hash);
        for row in stored.iter().skip(first).take_while(|row| row.recipient_hash == *hash) {
            items.extend(entries_of(row, *position, context.config, attribution.now));
        }
    }
    Ok(ExportedSuppressions {
        items,
        invalid: positions(&addresses.invalid),
    })
}

/// Splits a stored suppression into entries that an import can restore, and that together stop the same mail.
///
/// Most give one. But the row of a complaint also holds what limits its exemption for requested mail: a block of all
/// mail that has yet to end, and the requested families that the person has complained about.
fn entries_of(row: &InForce, position: usize, config: &Config, now: Millis) -> Vec<ExportedSuppression> {
    let entry = |reason: &str, family: &str, until: Option<i64>, spares_requested| ExportedSuppression {
        position: az::saturating_cast(position),
        reason: reason.to_owned(),
        family: family.to_owned(),
        until: until.map(time),
        spares_requested,
    };
    // A file cannot say that she has come back to one family, so it names those that she has not.
    if let Some(freed) = &row.freed_families {
        let is_left = |family: &&Family| family.unsubscribe && freed.split(',').all(|name| name != family.name);
        let left = config.policy.families().filter(is_left);
        return Vec::from_iter(left.map(|family| entry(&row.reason, family.name, row.until, false)));
    }
    let Some(spares_from) = row.spares_from else {
        return vec![entry(&row.reason, &row.family, row.until, false)];
    };
    let complained = Reason::Complained.as_str();
    let complaint = Complaint::of(row.complained_about.as_deref(), &|name| {
        config.policy.has_unsubscribe_link(name)
    });
    let mut entries = Vec::new();
    if complaint != Complaint::AboutMailings {
        entries.push(entry(complained, &row.family, row.until, true));
    }
    if complaint != Complaint::AboutOthers {
        entries.push(entry(complained, WITH_UNSUBSCRIBE, row.until, false));
    }
    if spares_from > now.get() {
        entries.push(entry(&row.reason, &row.family, Some(spares_from), false));
    }
    let families = distinct(row.complained_about.iter().flat_map(|list| list.split([',', ':'])));
    // The entries above leave out a requested family, and one that has lost its link.
    let is_left_out =
        |family: &Family| !family.unsubscribe && (family.requested || complaint == Complaint::AboutMailings);
    let named = families
        .into_iter()
        .filter(|name| config.policy.family(name).is_some_and(is_left_out));
    entries.extend(named.map(|family| entry(complained, family, row.until, false)));
    entries
}

responses! {
    /// The suppressions that are in force for a list of addresses.
    struct ExportedSuppressions {
        /// In the order of the addresses. An address may have several.
        items: Vec<ExportedSuppression>,
        /// The positions of the addresses that are not valid.
        invalid: Vec<i64>,
    }

    /// One suppression, in the terms of an import.
    struct ExportedSuppression {
        /// The address's position in `addresses`, from 0.
        position: i64,
        reason: String,
        /// `*` for all, or `with-unsubscribe` for all that have an unsubscribe link.
        family: String,
        until: Option<Time>,
        /// Whether it lets requested families through, as a complaint does.
        spares_requested: bool,
    }
}
