//! Merges new requests of one family into batch requests, so that up to a hundred mails go out in one call.

use super::request::{ClaimedMail, ProviderRequest, RequestBody};
use crate::config::Config;
use crate::mail::id::batch_id;
use crate::mail::order::Order;
use crate::mail::proof::frozen::freeze;
use crate::mail::time::Millis;
use crate::ports::World;
use crate::provider::{self, BATCH_BYTES_MAX, Batching, MAILS_MAX};

/// Merges the new requests that may be batched, into batches as large as the provider and the database allow. A request
/// that is left over goes out by itself. The order stays, the most urgent first: a batch takes the place of its first mail.
///
/// A batch is repeated only while none of its recipients has quiet hours. So mails are batched only if their UTC
/// offsets agree for as long as a repetition may be needed. The world has about forty offsets. For the same reason a
/// mail that expires within that time shares a call only with mails that expire with it, unless it is bulk.
pub(super) fn merge_into_batches(
    requests: Vec<ProviderRequest>,
    world: &impl World,
    config: &Config,
    now: Millis,
) -> Vec<ProviderRequest> {
    let offsets = |claimed: &ClaimedMail, provider: &str| {
        let between = (now, now.plus(config.providers.window(provider).usable()));
        Some(claimed.hours.as_ref()?.utc_offsets(world.zones(), between))
    };
    let near_end = |claimed: &ClaimedMail, provider: &str| {
        let repeated_until = now.plus(config.providers.window(provider).length);
        claimed
            .mail
            .not_after
            .filter(|end| !claimed.mail.bulk && *end < repeated_until.get())
    };
    let may_be_batched = |claimed: &ClaimedMail| {
        claimed.shares_with().is_some() && config.providers.takes_batches_of(&claimed.mail.family)
    };
    let first_mail = |request: &ProviderRequest| request.mails.first().map(|claimed| claimed.mail.seq);
    let order: Vec<_> = requests.iter().map(first_mail).collect();
    let (batchable, mut requests): (Vec<ProviderRequest>, Vec<ProviderRequest>) = requests
        .into_iter()
        .partition(|request| matches!(request.body, RequestBody::New(_)) && request.mails.iter().all(may_be_batched));
    let mut batchable: Vec<_> = batchable
        .into_iter()
        .map(|request| {
            let claimed = request.mails.first();
            let group_key = claimed.map(|claimed| {
                (
                    claimed.mail.family.clone(),
                    request.provider,
                    claimed.shares_with(),
                    offsets(claimed, request.provider),
                    near_end(claimed, request.provider),
                )
            });
            (group_key, request)
        })
        .collect();
    batchable.order_by(|(one, _), (other, _)| one.cmp(other));
    let mut group: Vec<ProviderRequest> = Vec::new();
    let (mut bytes, mut current_key) = (0usize, None);
    for (group_key, request) in batchable {
        let own = request.body().len();
        let mails = group.len().saturating_add(1);
        let overhead = batching_of(request.provider).map_or(0, |batching| batching.overhead_bytes(mails));
        let together = bytes.saturating_add(own).saturating_add(overhead);
        let fits = group.len() < MAILS_MAX && together <= BATCH_BYTES_MAX;
        if !group.is_empty() && (!fits || current_key.as_ref() != Some(&group_key)) {
            requests.extend(merge(core::mem::take(&mut group), world));
            bytes = 0;
        }
        current_key = Some(group_key);
        bytes = bytes.saturating_add(own);
        group.push(request);
    }
    requests.extend(merge(group, world));
    requests.order_by_key(|request| order.iter().position(|first| *first == first_mail(request)));
    requests
}

fn batching_of(provider: &str) -> Option<&'static dyn Batching> {
    provider::named(provider)?.batching()
}

/// Makes one batch request of a group. A group of one keeps its own bytes and key.
fn merge(requests: Vec<ProviderRequest>, world: &impl World) -> Vec<ProviderRequest> {
    let [first, _, ..] = requests.as_slice() else {
        return requests;
    };
    let provider = first.provider;
    let Some(batching) = batching_of(provider) else {
        return requests;
    };
    let bodies: Vec<&str> = requests.iter().map(ProviderRequest::body).collect();
    let frozen = freeze(batching.join(&bodies));
    let mails = requests.into_iter().flat_map(|request| request.mails).enumerate();
    let mails: Vec<ClaimedMail> = mails
        .map(|(position, claimed)| ClaimedMail { position, ..claimed })
        .collect();
    let batch_size = Some(mails.len());
    vec![ProviderRequest::new(
        batch_id(world.random()),
        provider,
        RequestBody::New(frozen),
        mails,
        batch_size,
    )]
}
