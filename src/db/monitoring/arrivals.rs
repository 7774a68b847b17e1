//! Reads the samples of accepted mails that `mail::trouble::arrival` judges.

use crate::config::Config;
use crate::db::query::json;
use crate::db::row::row;
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::mail::mailbox_providers::MAILBOX_PROVIDERS;
use crate::mail::message::address::Address;
use crate::mail::proof::keys::domain_hash;
use crate::mail::time::{DAY_MS, Millis};
use crate::mail::trouble::arrival::{
    Accepted, Arrivals, DELIVERIES_PER_SILENT_MAIL, LastDelivery, RECENT_MS, SEVERAL_PEOPLE,
};
use crate::mail::trouble::{LATE_MAX, SAMPLE_MAILS};
use crate::ports::database::DatabaseError;

/// The sample of mails without a result is larger, because those that are put off and not urgent take places in it.
const WITHOUT_RESULT_MAILS: i64 = 2 * SAMPLE_MAILS;
/// For how long the last accepted mails are read.
const LAST_FOR_MS: i64 = 7 * DAY_MS;

#[rustfmt::skip]
row!(Accepted {
    id, family, provider, person, domain, accepted_at, delivery, reported_at, fault, is_owed, delivered_meanwhile
});
row!(LastDelivery { provider, accepted_at });

/// The statements that read them.
pub(super) struct Reading {
    samples: [Handle<Accepted>; 3],
    deliveries: Handle<LastDelivery>,
}

impl Reading {
    pub(super) fn add(transaction: &mut TransactionBuilder, config: &Config, now: Millis) -> Self {
        let ago = |ms: i64| now.get().saturating_sub(ms);
        let (until, rows_max) = (now.minus(LATE_MAX), SAMPLE_MAILS);
        let samples = [
            query!("troubles/bounced", rows_max, day_ago = ago(DAY_MS)),
            query!(
                "troubles/without_result",
                until,
                providers = json(&Vec::from_iter(config.providers.in_use())),
                since = ago(RECENT_MS),
                people_min = SEVERAL_PEOPLE,
                rows_max = WITHOUT_RESULT_MAILS,
                counted_max = WITHOUT_RESULT_MAILS * (DELIVERIES_PER_SILENT_MAIL + 1)
            ),
            query!("troubles/last_accepted", until, rows_max, since = ago(LAST_FOR_MS)),
        ];
        Self {
            samples: samples.map(|read| transaction.fetch(read)),
            deliveries: transaction.fetch(query!("troubles/deliveries")),
        }
    }

    pub(super) fn read(&self, results: &Results, config: &Config) -> Result<Arrivals, DatabaseError> {
        let [bounced, without_result, last] = &self.samples;
        let mut arrivals = Arrivals {
            bounced: results.all(bounced)?,
            without_result: results.all(without_result)?,
            last: results.all(last)?,
            deliveries: results.all(&self.deliveries)?,
        };
        let samples = [&mut arrivals.bounced, &mut arrivals.without_result, &mut arrivals.last];
        name_mailbox_providers(&mut Vec::from_iter(samples.into_iter().flatten()), config);
        Ok(arrivals)
    }
}

/// Replaces the hash of each large mailbox provider's domain with its name.
fn name_mailbox_providers(mails: &mut [&mut Accepted], config: &Config) {
    if mails.is_empty() {
        return;
    }
    for (name, domains) in MAILBOX_PROVIDERS {
        for domain in domains.split(' ') {
            let email = format!("@{domain}");
            let hash = domain_hash(&config.recipient_secret, &Address { email, name: None });
            for mail in mails.iter_mut().filter(|mail| mail.domain == hash) {
                name.clone_into(&mut mail.domain);
            }
        }
    }
}
