//! Lists and resolves `unknown` mails, which the provider may or may not have accepted. Sealpost does not retry them,
//! because that could send a duplicate. An operator gives a *verdict* instead: `sent`, `not_sent` or `send_again`.
//!
//! Each verdict is one transaction, which checks that the mail is still unresolved and writes the operator log. It is
//! not retried if the database's response is lost. The operator repeats the request, and sees whether it was applied.

use super::events::{match_early_events, recompute_delivery, record_left_out};
use crate::config::policy::Policy;
use crate::db::operate::operator_log::{Attribution, log_entry};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard, Statement};

/// A mail with an unknown outcome, without personal data. Times are Unix ms.
#[derive_with(row)]
pub struct UnknownRow {
    /// The mail's id.
    pub id: String,
    /// Its sequence number, which rises in the order of recording.
    pub seq: i64,
    /// Its family.
    pub family: String,
    /// The reason code for its state.
    pub cause: String,
    /// When it last changed.
    pub updated_at: i64,
    /// The number of attempts to send it.
    pub attempt_count: u32,
    /// The number of attempts that the provider may have accepted.
    pub doubts: u32,
    /// When the provider may first have seen the mail.
    pub window_anchor_at: Option<i64>,
    /// How often Sealpost has searched for it in the provider's list of sent mails.
    pub look_ups: u32,
    /// When the next such search is due.
    pub look_up_at: Option<i64>,
    /// If an operator created it by resending an earlier `unknown` mail: that mail's id.
    pub resend_of: Option<String>,
}

/// Lists the unknown mails that wait for a decision, after the sequence number `after` and in that order.
pub async fn unknown(
    database: &impl Database,
    policy: &Policy,
    after: i64,
    now: Millis,
    rows_max: i64,
) -> Result<Vec<UnknownRow>, DatabaseError> {
    let urgent_families = policy.urgent_names();
    let page = query!("provider_events/unknown", urgent_families, after, now, rows_max);
    read_all(database, page).await
}

/// The result of applying a verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VerdictResult {
    /// It was carried out now.
    Done,
    /// The mail needs no verdict; [`verdict_state`] reads its state. Nothing was written.
    NotUnknown,
    /// The message id belongs to another row. Nothing was written.
    MessageIdConflict,
    /// The mail's content has been deleted, so it cannot be sent again. Nothing was written.
    ContentGone,
    /// There is proof that the provider accepted the mail, which contradicts `not_sent`. Nothing was written.
    ProofExists,
    /// Somebody canceled the mail when it may already have been accepted. Nothing was written.
    Canceled,
}

/// Refuses a verdict about a mail that is not `unknown`, or is resolved already.
const STILL_UNKNOWN: Guard = Guard("still_unknown");
/// The unique index refuses a message id that another mail has.
const MESSAGE_ID_FREE: Guard = Guard("message_id_free");
/// Refuses `not_sent` if the provider is known to have accepted the mail.
const NO_PROOF: Guard = Guard("no_proof");
/// Refuses `send_again` if the mail's content has been deleted.
const CONTENT_EXISTS: Guard = Guard("letter_there");
/// Refuses `send_again` if somebody has canceled the mail.
const NOT_CANCELED: Guard = Guard("not_called_off");

/// The provider account that this deployment sends through.
pub struct Account<'a> {
    /// The provider.
    pub provider: &'a str,
    /// The account there.
    pub scope: &'a str,
}

/// Applies the verdict `sent`: the provider has the mail under `message_id`. `account` is stored if the mail has no
/// provider yet.
///
/// # Errors
/// [`DatabaseError`]. After `Ambiguous`, repeating the operation shows whether it was carried out.
pub async fn record_sent(
    database: &impl Database,
    id: &str,
    message_id: &str,
    account: &Account<'_>,
    by: &Attribution<'_>,
) -> Result<VerdictResult, DatabaseError> {
    let mut transaction = while_unknown(id);
    transaction.guard(
        MESSAGE_ID_FREE,
        query!(
            "provider_events/verdict_sent",
            id,
            message_id,
            now = by.now,
            provider = account.provider,
            provider_scope = account.scope
        ),
    );
    transaction.add(log_entry(by, "unknown_resolve", id, "sent"));
    // Events about this mail may have arrived while its message id was not known.
    let sent_mails = serde_json::json!([{ "id": id, "message_id": message_id }]);
    transaction.add(record_left_out(&json(&sent_mails), by.now));
    transaction.add_all(match_early_events(&json(&sent_mails), by.now));
    // Recompute the mail's delivery result, because a mail server may have refused some of its recipients.
    transaction.add(recompute_delivery(by.now, None, Some(id)));
    transaction
        .run(database)
        .await
        .map_or_else(refusal, |_| Ok(VerdictResult::Done))
}

/// Applies the verdict `not_sent`: the mail becomes `failed`, and its ambiguous attempts count as not accepted. Later
/// proof from the provider still changes the mail to `sent`.
pub async fn record_not_sent(
    database: &impl Database,
    id: &str,
    by: &Attribution<'_>,
) -> Result<VerdictResult, DatabaseError> {
    let mut transaction = while_unknown(id);
    transaction.guard(NO_PROOF, query!("provider_events/no_proof", id));
    transaction.add_all([
        query!("provider_events/rule_out", id, now = by.now),
        query!("provider_events/verdict_not_sent", id, now = by.now),
        log_entry(by, "unknown_resolve", id, "not_sent"),
    ]);
    transaction
        .run(database)
        .await
        .map_or_else(refusal, |_| Ok(VerdictResult::Done))
}

/// The new mail that the verdict `send_again` creates.
#[derive_with(row)]
pub struct Resend {
    /// Its id.
    pub id: String,
    /// Its sequence number.
    pub seq: i64,
    /// Its state.
    pub status: Status,
    /// How often it has been reserved for queueing; 0 if that is left to the relay.
    pub publish_count: i64,
}

/// Applies the verdict `send_again`, although the mail may have arrived.
///
/// It creates a `pending` mail with the id `new_id` and a new idempotency key. The old mail stays `unknown`, and is
/// marked as resolved. The caller queues the new mail; if it has not by `relay_at`, the relay does. A bulk mail is
/// always left to the relay, which queues it within the rate limit.
pub async fn record_send_again(
    database: &impl Database,
    id: &str,
    new_id: &str,
    relay_at: Millis,
    by: &Attribution<'_>,
) -> Result<(VerdictResult, Option<Resend>), DatabaseError> {
    let mut transaction = while_unknown(id);
    transaction.guard(CONTENT_EXISTS, query!("provider_events/refuse_without_content", id));
    transaction.guard(NOT_CANCELED, query!("provider_events/not_canceled", id));
    transaction.add_all([
        query!("provider_events/send_again", id, new_id, now = by.now, relay_at),
        query!("provider_events/copy_content", id, new_id),
        query!("provider_events/copy_recipients", id, new_id),
        query!("operate/link_copy_to_secrets", id, new_id),
        query!("provider_events/copy_attachments", id, new_id),
        query!("provider_events/resolve", id, now = by.now),
        log_entry(by, "unknown_resolve", id, "send_again"),
    ]);
    let resend = transaction.fetch(resend_of(id));
    match transaction.run(database).await {
        Ok(results) => Ok((VerdictResult::Done, Some(results.one(&resend)?))),
        Err(error) => Ok((refusal(error)?, None)),
    }
}

/// Begins a verdict's transaction, which is refused unless the mail takes a verdict.
fn while_unknown(id: &str) -> TransactionBuilder {
    let mut transaction = TransactionBuilder::write();
    transaction.guard(STILL_UNKNOWN, query!("provider_events/still_unknown", id));
    transaction
}

/// Converts a failed guard (a statement that aborts the transaction) to its result, and passes any other error on.
fn refusal(error: DatabaseError) -> Result<VerdictResult, DatabaseError> {
    match error.refused_by() {
        Some(STILL_UNKNOWN) => Ok(VerdictResult::NotUnknown),
        Some(MESSAGE_ID_FREE) => Ok(VerdictResult::MessageIdConflict),
        Some(NO_PROOF) => Ok(VerdictResult::ProofExists),
        Some(CONTENT_EXISTS) => Ok(VerdictResult::ContentGone),
        Some(NOT_CANCELED) => Ok(VerdictResult::Canceled),
        _ => Err(error),
    }
}

/// The state of a mail that needs no verdict.
#[derive_with(row)]
pub struct Verdict {
    /// Its state.
    pub status: Status,
    /// The reason code for that state.
    pub cause: String,
    /// The provider's id, where it has one.
    pub provider_message_id: Option<String>,
}

/// Reads a mail's state, and any new mail that `send_again` created from it. `None` if there is no such mail.
pub async fn verdict_state(
    database: &impl Database,
    id: &str,
) -> Result<Option<(Verdict, Option<Resend>)>, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let verdict = transaction.fetch(query!("provider_events/verdict_state", id));
    let resend = transaction.fetch(resend_of(id));
    let results = transaction.run(database).await?;
    let resend = results.first(&resend)?;
    Ok(results.first(&verdict)?.map(|verdict| (verdict, resend)))
}

fn resend_of(id: &str) -> Statement {
    query!("provider_events/resend_of", id)
}
