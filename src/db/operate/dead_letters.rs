//! Lists and retries dead letters: mails that could not be sent, and wait for an operator to fix the cause. The same
//! retry also restores mails that failed or were purged (canceled in bulk).

use serde::{Deserialize, Serialize};

use super::lift_bounces::BounceSpan;
use super::operator_log::Attribution;
use crate::db::monitoring::figures::COUNT_MAX;
use crate::db::query::json;
use crate::db::row::{derive_with, row, words};
use crate::db::transaction::{TransactionBuilder, read_all, read_first};
use crate::mail::codes::Cause;
use crate::mail::explain::INVALID_DATA_CAUSES;
use crate::mail::owed::Skip;
use crate::mail::row_budget::{Need, Rank, RowCount};
use crate::mail::status::Status;
use crate::mail::string_enum::string_enum;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, TransactionKind};

string_enum! {
    /// The kind of fault that made a mail a dead letter.
    #[derive(Serialize, Deserialize)]
    #[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
    #[serde(rename_all = "snake_case")]
    pub enum DeadClass {
        /// The fault is in the pipeline, and the operator has to fix it.
        Pipeline = "pipeline",
        /// The provider declined this mail until its attempts were used up.
        Recipient = "recipient",
    }
}

// Lets a database column be read as one of these.
words!(DeadClass);
words!(Skip);

/// Optional filters for dead letters.
pub struct Filter<'a> {
    /// Only this class.
    pub class: Option<DeadClass>,
    /// Only this family.
    pub family: Option<&'a str>,
}

/// A dead letter.
#[derive_with(row)]
pub struct DeadLetter {
    /// The mail's id.
    pub id: String,
    /// Its position in the order in which mails were recorded.
    pub seq: i64,
    /// Its family.
    pub family: String,
    /// Where the fault lies.
    pub dead_class: DeadClass,
    /// The reason code with which it became a dead letter.
    pub cause: String,
    /// The code of the last error.
    pub last_error: Option<String>,
    /// The attempts that counted against its family's retry limit.
    pub attempt_count: u32,
    /// When the mail's row last changed (Unix ms).
    pub updated_at: i64,
}

/// Lists dead letters after this sequence number, the oldest first.
pub async fn dead_letters(
    database: &impl Database,
    filter: Filter<'_>,
    after_seq: i64,
    rows_max: i64,
) -> Result<Vec<DeadLetter>, DatabaseError> {
    read_all(
        database,
        query!(
            "operate/dead_letters",
            after_seq,
            class = filter.class.map(DeadClass::as_str),
            family = filter.family,
            rows_max
        ),
    )
    .await
}

/// A dead letter selected for a retry by a filter.
#[derive_with(row)]
pub struct Chosen {
    /// The mail.
    pub id: String,
    /// Its sequence number.
    pub seq: i64,
    /// Whether a retry would only fail again, because this deployment still cannot render the mail.
    pub is_unsendable: bool,
}

/// Chooses the next dead letters to retry, among the [`COUNT_MAX`] oldest after `after_seq`. Unsendable ones come last,
/// or they would fill every page and block the others. They are recognised with `known_templates`, this deployment's
/// templates and their versions as JSON.
pub async fn next_dead(
    database: &impl Database,
    filter: Filter<'_>,
    after_seq: i64,
    rows_max: usize,
    known_templates: &str,
) -> Result<Vec<Chosen>, DatabaseError> {
    // These failures recur until the template changes. The SQL derives `is_unsendable` from them.
    let lasting_causes = [INVALID_DATA_CAUSES.as_slice(), &[Cause::TemplateFailed.as_str()]].concat();
    let next = query!(
        "operate/next_dead",
        after_seq,
        class = filter.class.map(DeadClass::as_str),
        family = filter.family,
        looked_at_max = COUNT_MAX,
        known_templates,
        lasting_causes = json(&lasting_causes),
        rows_max
    );
    read_all(database, next).await
}

/// Selects purged, failed or bounced mails to retry.
pub struct Ended<'a> {
    /// `Canceled` for the purged ones, `Failed`, or `Sent` for the scope `bounced`.
    pub status: Status,
    /// Only this family.
    pub family: Option<&'a str>,
    /// Only mails of one app, given by all the names under which its mails are stored.
    pub app: Option<&'a [String]>,
    /// Only mails recorded at or after this time.
    pub recorded_from: Option<Millis>,
    /// Only mails recorded at or before this time.
    pub recorded_until: Option<Millis>,
    /// Only mails that ended at or after this time.
    pub ended_from: Option<Millis>,
    /// Only mails that ended at or before this time.
    pub ended_until: Option<Millis>,
    /// For the scope `bounced`: only the people whose blocks of this span were lifted.
    pub bounces: Option<&'a BounceSpan>,
    /// The names of the urgent families, as JSON.
    pub urgent_families: &'a str,
}

/// A mail that matches the selection.
#[derive_with(row)]
pub struct EndedMail {
    /// Its id.
    pub id: String,
    /// Its sequence number.
    pub seq: i64,
    /// Set if the mail must not be retried.
    pub why_not_retryable: Option<Skip>,
    /// For the scope `bounced`: the hashes of those who are to get it.
    pub recipients: Vec<String>,
}

/// Reads whether these mails may be retried.
pub async fn obstacles(database: &impl Database, ids: &[&str]) -> Result<Vec<EndedMail>, DatabaseError> {
    read_all(database, query!("operate/obstacles", ids = json(&ids))).await
}

/// Chooses the next page of those mails, after the mail `after_seq`.
pub async fn next_ended(
    database: &impl Database,
    filter: &Ended<'_>,
    after_seq: i64,
    rows_max: usize,
    now: Millis,
) -> Result<Vec<EndedMail>, DatabaseError> {
    let (family, app) = (filter.family, filter.app.map(|names| json(&names)));
    let [recorded_from, ended_from] =
        [filter.recorded_from, filter.ended_from].map(|time| time.map_or(i64::MIN, Millis::get));
    let [recorded_until, ended_until] =
        [filter.recorded_until, filter.ended_until].map(|time| time.map_or(i64::MAX, Millis::get));
    #[rustfmt::skip]
    let next = if filter.status == Status::Sent {
        let (bounced_from, bounced_until) = filter.bounces.map(|span| (span.from.get(), span.until.get())).unzip();
        let domain = filter.bounces.and_then(|span| span.domain.as_deref());
        query!("operate/next_bounced", now, bounced_from, bounced_until, domain, urgent_families = filter.urgent_families, family, app, recorded_from, recorded_until, ended_from, ended_until, after_seq, rows_max)
    } else {
        let status = filter.status.as_str();
        query!("operate/next_ended", status, family, app, recorded_from, recorded_until, ended_from, ended_until, after_seq, rows_max)
    };
    read_all(database, next).await
}

/// The id of the mail with this sequence number.
pub async fn id_of(database: &impl Database, seq: i64) -> Result<Option<String>, DatabaseError> {
    read_first(database, query!("operate/id_of", seq)).await
}

/// The decision about one mail that an operator wants to retry.
#[derive(Serialize)]
pub struct RetryDecision {
    /// The mail.
    pub id: String,
    /// Its sequence number.
    pub seq: i64,
    /// The result shown to the operator. Besides `retried`, the mail may end as `suppressed`, `expired` or `canceled`,
    /// or remain unchanged (`still_unreadable`, `stays`, `not_dead`).
    pub result: &'static str,
    /// The reason code, or the mail's current state if the result is `not_dead`.
    pub why: &'static str,
    /// The expected state. The decision is written only if the mail is still in it.
    pub was: Status,
    /// Its next state; `None` if it stays as it is.
    pub status: Option<Status>,
}

/// What it takes to make a mail wait again, without its sending.
const RETRIED_MAIL: RowCount = RowCount::new(20, 100);

/// Applies the decisions and records them in the operator log. Returns the ids of the mails that it changed; a mail
/// that has left its expected state is skipped.
pub async fn retry_dead(
    database: &impl Database,
    decisions: &[RetryDecision],
    by: &Attribution<'_>,
) -> Result<Vec<String>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    if decisions.len() > 1 {
        transaction.set_kind(TransactionKind::CanWait(Need {
            rank: Rank::Large,
            rows: RETRIED_MAIL.times(decisions.len()),
            mails: az::saturating_cast(decisions.len()),
            due_at: 0,
        }));
    }
    let decisions = &json(&decisions);
    transaction.add(log_query!(
        "operate/log_retry_dead",
        by,
        decisions,
        selection = by.selection
    ));
    let changed_ids = transaction.fetch(query!("operate/retry_dead", decisions, now = by.now));
    // A mail whose stored provider request was deleted when it ended has to be rendered again.
    transaction.add(query!("operate/detach_deleted_requests", decisions, now = by.now));
    transaction.run(database).await?.all(&changed_ids)
}
