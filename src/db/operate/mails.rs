//! The paginated lists behind `GET /v1/mails`: waiting mails, sent mails, and mails that did not reach their recipient.

use crate::db::row::{derive_with, row};
use crate::db::transaction::{read_all, read_if_spare};
use crate::mail::delivery::BounceType;
use crate::mail::recipient_results::RecipientResults;
use crate::mail::row_budget::RowCount;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Reading as many mails as a Durable Object holds on the free plan.
pub(in crate::db) const ALL_MAILS: RowCount = RowCount::new(0, 600_000);

/// The list to read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MailList {
    /// Unfinished mails, in the order in which they are due to be queued.
    Waiting,
    /// Mails that the provider accepted, newest first.
    Sent,
    /// Mails that ended without reaching the recipient: refused, bounced, suppressed or expired. The newest first.
    Unreached,
}

/// One mail.
#[derive_with(row)]
pub struct ListedMail {
    /// The mail's id.
    pub id: String,
    /// Its position in the order in which mails were recorded.
    pub seq: i64,
    /// Its family.
    pub family: String,
    /// Sealpost's own state of the mail, such as `retry` or `sent`.
    pub status: String,
    /// The reason code for that status.
    pub cause: String,
    /// The result that the provider reported, such as `delivered` or `bounced`.
    pub delivery: Option<String>,
    /// Why the recipient's side did not take it.
    pub bounce_type: Option<BounceType>,
    /// For an unreached mail with several recipients: the status, cause, delivery and bounce type of one who is still
    /// owed it. A missing one is ''.
    pub owed: Vec<String>,
    /// When it was recorded (Unix ms).
    pub created_at: i64,
    /// Not to be sent before (Unix ms).
    pub waits_until: Option<i64>,
    /// When it went out, or ended otherwise (Unix ms).
    pub settled_at: Option<i64>,
    /// The value by which the list is sorted. Together with `seq` it forms the cursor.
    pub place: i64,
}

/// An entry in the list of one recipient's latest mails.
#[derive_with(row)]
pub struct RecentMail {
    /// The mail's id.
    pub id: String,
    /// Its family.
    pub family: String,
    /// When it was recorded (Unix ms).
    pub created_at: i64,
    /// The mail's outcome for each of its recipients.
    pub outcomes: RecipientResults,
}

/// The cursor before the first mail of this list, as (`place`, `seq`). Waiting mails are sorted in ascending order, and
/// the others in descending order.
pub const fn beginning(which: MailList) -> (i64, i64) {
    match which {
        MailList::Waiting => (i64::MIN, 0),
        MailList::Sent | MailList::Unreached => (i64::MAX, 0),
    }
}

/// Optional filters for a list.
pub struct MailFilter<'a> {
    /// Only mails of this family.
    pub family: Option<&'a str>,
    /// For waiting mails: only those with this cause or last error.
    pub cause: Option<&'a str>,
    /// Only mails with this [`BounceType`].
    pub bounce_type: Option<&'a str>,
    /// For unreached mails: `address` or `set_up`.
    pub fault: Option<&'a str>,
    /// Only mails that finished at or after this time.
    pub from: Option<Millis>,
    /// Only mails that finished at or before this time.
    pub until: Option<Millis>,
}

/// Lists mails after the cursor. `from` and `until` are ignored for waiting mails, which have not finished.
pub async fn mails(
    database: &impl Database,
    which: MailList,
    filter: MailFilter<'_>,
    (after, after_seq): (i64, i64),
    rows_max: i64,
) -> Result<Vec<ListedMail>, DatabaseError> {
    let MailFilter {
        family,
        cause,
        bounce_type,
        fault,
        ..
    } = filter;
    let from = filter.from.map_or(0, Millis::get);
    let until = filter.until.map_or(i64::MAX, Millis::get);
    let list = match which {
        MailList::Waiting => query!(
            "operate/waiting_mails",
            after,
            after_seq,
            family,
            bounce_type,
            cause,
            rows_max
        ),
        MailList::Sent => query!(
            "operate/sent_mails",
            after,
            after_seq,
            family,
            bounce_type,
            rows_max,
            from,
            until
        ),
        MailList::Unreached => query!(
            "operate/unreached_mails",
            after,
            after_seq,
            family,
            bounce_type,
            fault,
            rows_max,
            from,
            until
        ),
    };
    // No index leads to the finished mails of a family or a bounce type.
    if family.or(bounce_type).is_some() && which != MailList::Waiting {
        return read_if_spare(database, ALL_MAILS, list).await?.decode();
    }
    read_all(database, list).await
}
