//! Reads the samples of accepted mails that `mail::trouble::arrival` judges.

use super::results::{hash_start, named_domains};
use crate::config::Config;
use crate::db::query::json;
use crate::db::row::row;
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::mail::time::{DAY_MS, Millis};
use crate::mail::trouble::arrival::{Accepted, DELIVERIES_PER_SILENT_MAIL, RECENT_MS, SEVERAL_PEOPLE};
use crate::mail::trouble::{LATE_MAX, SAMPLE_MAILS};
use crate::ports::database::DatabaseError;

/// The sample of mails without a result is larger, because those that are put off for no fault take places in it.
const WITHOUT_RESULT_MAILS: i64 = 2 * SAMPLE_MAILS;
/// It is taken from so many, which may be a mailing's. So are the deliveries between two of them.
const SCANNED_MAILS_MAX: i64 = 160;
/// So many deliveries show that those two are far apart.
const COUNTED_DELIVERIES_MAX: i64 = 4 * DELIVERIES_PER_SILENT_MAIL;

#[rustfmt::skip]
row!(Accepted {
    id, family, provider, person, domain, accepted_at, delivery, reported_at, fault, is_owed, is_overtaken,
    delivered_before
});

/// The statements that read them.
pub(super) struct Reading([Handle<Accepted>; 2]);

impl Reading {
    pub(super) fn add(transaction: &mut TransactionBuilder, config: &Config, now: Millis) -> Self {
        let ago = |ms: i64| now.get().saturating_sub(ms);
        let day_ago = ago(DAY_MS);
        let samples = [
            query!("troubles/bounced", day_ago, rows_max = SAMPLE_MAILS),
            query!(
                "troubles/without_result",
                day_ago,
                until = now.minus(LATE_MAX),
                scan_max = SCANNED_MAILS_MAX,
                providers = json(&Vec::from_iter(config.providers.in_use())),
                since = ago(RECENT_MS),
                people_min = SEVERAL_PEOPLE,
                rows_max = WITHOUT_RESULT_MAILS,
                counted_max = COUNTED_DELIVERIES_MAX
            ),
        ];
        Self(samples.map(|read| transaction.fetch(read)))
    }

    pub(super) fn read(&self, results: &Results, config: &Config) -> Result<Vec<Accepted>, DatabaseError> {
        let [bounced, without_result] = &self.0;
        let mut mails = [results.all(bounced)?, results.all(without_result)?].concat();
        let mut named = None;
        for mail in &mut mails {
            let name = named
                .get_or_insert_with(|| named_domains(config))
                .get(hash_start(&mail.domain));
            if let Some(name) = name.and_then(|name| name.as_str()) {
                name.clone_into(&mut mail.domain);
            }
        }
        Ok(mails)
    }
}
