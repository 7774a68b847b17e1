//! Reads the latest mails that `mail::trouble::results` judges, and counts the wanted mails that were not sent.

use serde_json::{Map, Value};

use crate::config::Config;
use crate::db::query::json;
use crate::db::row::{derive_with, row, words};
use crate::db::transaction::read_all;
use crate::mail::mailbox_providers::MAILBOX_PROVIDERS;
use crate::mail::message::address::{self, Address};
use crate::mail::proof::keys::domain_hash;
use crate::mail::time::Millis;
use crate::mail::trouble::results::{BUSY_MS, COUNTS_FOR_MS, Latest, MISSING_MIN, Outcome};
use crate::mail::trouble::{LATE_MAX, SAMPLE_MAILS};
use crate::ports::database::{Database, DatabaseError, Statement};

/// How many entries of each index are read in search of missing mails.
pub(super) const SCANNED_MAILS_MAX: i64 = 2_000;
/// How many of those are sorted into subjects.
const MISSING_MAILS_MAX: i64 = 1_000;
/// On the free plan, so many times fewer count for both, not counting bulk mails. Its day has few rows.
const FREE_PLAN_DIVISOR: i64 = 8;
/// How many subjects are compared with their arrivals.
const SUBJECTS_MAX: i64 = 24;
/// Among how many sent mails those are looked for. The search ends as soon as it has a sample.
const SENT_MAILS_MAX: i64 = 10_000;
/// How often a watched subject is judged anew, unless a mail has just gone missing.
const REVIEW_MS: i64 = 600_000;
/// The count of the mails that were not sent goes through this many that have not arrived.
const COUNTED_MAILS_MAX: i64 = 10_000;

words!(Outcome);
#[rustfmt::skip]
row!(Latest { subject, id, family, own_app, person, domain, at, ended_at, is_accepted, result, fault });

/// The statement that reads them. It needs the time of the last judgement, so a tick runs it before it notes its own.
pub(super) fn latest(config: &Config, now: Millis) -> Statement {
    let until = now.minus(LATE_MAX);
    let divisor = if config.is_free_plan { FREE_PLAN_DIVISOR } else { 1 };
    query!(
        "troubles/latest_results",
        now,
        until,
        since = now.get().saturating_sub(COUNTS_FOR_MS),
        busy_since = until.get().saturating_sub(BUSY_MS),
        providers = json(&Vec::from_iter(config.providers.in_use())),
        domains = json(&named_domains(config)),
        urgent_families = config.policy.urgent_names(),
        review_ms = REVIEW_MS,
        sent_max = SENT_MAILS_MAX,
        missing_min = MISSING_MIN,
        missing_max = MISSING_MAILS_MAX / divisor,
        subjects_max = SUBJECTS_MAX,
        entries_max = SCANNED_MAILS_MAX,
        scan_max = SCANNED_MAILS_MAX / divisor,
        rows_max = SAMPLE_MAILS
    )
}

/// The part of a domain's hash by which `domain_scope.sql` finds its name.
pub(super) fn hash_start(hash: &str) -> &str {
    hash.get(..12).unwrap_or(hash)
}

/// The domains that a post may name, by the start of their hashes: the senders' own with their parents, and those of the large
/// mailbox providers, which go by that name.
pub(super) fn named_domains(config: &Config) -> Map<String, Value> {
    let mut named = Map::new();
    let mut add = |domain: &str, name: &str| {
        let email = format!("@{domain}");
        let hash = domain_hash(&config.recipient_secret, &Address { email, name: None });
        named.insert(hash_start(&hash).to_owned(), name.into());
    };
    let senders = config.policy.families().filter_map(|family| family.from);
    for sender in senders.chain([config.sender.from.as_str()]).flat_map(address::parse) {
        let mut domain = sender.email.rsplit('@').next().unwrap_or_default();
        while let Some((_, parent)) = domain.split_once('.') {
            add(domain, domain);
            domain = parent;
        }
    }
    for (name, domains) in MAILBOX_PROVIDERS {
        domains.split(' ').for_each(|domain| add(domain, name));
    }
    named
}

/// The mails that are still wanted, and have ended without being sent.
#[derive_with(row)]
pub struct UnsentCount {
    /// Their number.
    pub mails: i64,
    /// How many mails were read to find them.
    pub mails_read: i64,
}

/// Counts those since this time (Unix ms).
pub async fn count_unsent(database: &impl Database, since: i64) -> Result<UnsentCount, DatabaseError> {
    let read = query!("monitoring/count_unsent", since, rows_max = COUNTED_MAILS_MAX);
    read_all(database, read).await?.pop().ok_or(DatabaseError::Shape)
}
