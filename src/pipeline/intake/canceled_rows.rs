//! A row that its app has canceled is recorded as a canceled mail. Its key is then used, so a sweep that has read the
//! row already cannot send it. That also holds for a row that is refused now, since a deployment may cure it.

use serde_json::{Value, json};

use crate::config::Config;
use crate::db::intake::record::NewIntent;
use crate::mail::codes::Cause;
use crate::mail::intent::{FamilyLookup, Intent, parse_intent};
use crate::mail::status::Status;

/// Stands for a refused row's recipient if that is not valid either.
const NO_RECIPIENT: &str = "canceled@sealpost.invalid";
/// The id prefix for a family that is not deployed. A project's prefixes have at least three letters.
const NO_FAMILY_PREFIX: &str = "no";

/// The mail to record for a refused row. It lacks the row's content, which no settings have judged. There is none if
/// the key is invalid, or if the family is not the app's: apps may share keys, so it could stop another app's mail.
pub(super) fn placeholder(row: &Value, families: &dyn FamilyLookup, config: &Config) -> Option<Intent> {
    let with_recipient = |to: Option<&Value>| {
        let mail = json!({
            "family": row.get("family"), "revision": row.get("revision"),
            "key": row.get("key"), "idempotencyKey": row.get("idempotencyKey"), "to": to,
            "content": { "subject": "Canceled", "text": "Canceled" },
        });
        parse_intent(&mail, families).ok()
    };
    let mut intent = with_recipient(row.get("to")).or_else(|| with_recipient(Some(&NO_RECIPIENT.into())))?;
    let family = config.policy.family(&intent.family);
    intent.prefix = family.map_or(NO_FAMILY_PREFIX, |family| family.prefix).into();
    (intent.refusal, intent.missing_codes) = (None, None);
    let is_allowed = config.caller.as_ref().is_none_or(|app| app.may_use(&intent.family));
    is_allowed.then_some(intent)
}

/// Lets a new mail begin as canceled. It merges with no other, so its key is stored in any case.
pub(super) fn mark_as_canceled(row: &mut NewIntent) {
    (row.status, row.cause) = (Status::Canceled, Cause::CanceledByProducer.as_str());
    (row.relay_at, row.publish_count, row.send_id) = (None, 0, None);
    row.former.former_send_ids.clear();
}

/// Completes the row of a [`placeholder`]. It has no content that an operator could send, and no codes for a later
/// revision to repeat.
pub(super) fn keep_only_key(row: &mut NewIntent) {
    (row.content, row.search_text) = ("".into(), None);
    row.secret_lookup_keys.clear();
    row.inherits_from.clear();
    row.former.former_secret_lookup_keys.clear();
}
