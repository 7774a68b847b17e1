//! Redacts quarantined input before an operator sees it.
//!
//! The quarantine holds input that Sealpost could not read: queue messages, provider events and apps' intents. One-time
//! codes and links in it are masked. If it may belong to a family whose mails no operator may read, only its *outline*
//! is shown: its family, recipient, type and time.

use serde_json::Value;

use crate::config::Config;
use crate::db::stored_mail::named_by as find_mail_by_any_id;
use crate::mail::envelope::Envelope;
use crate::mail::family::{Family, HiddenFrom};
use crate::mail::id::is_provider_message_id;
use crate::mail::message::content::SECRET;
use crate::mail::message::secrets::{HIDDEN_CODE, Secrets, values_in};
use crate::pipeline::view::MailView;
use crate::ports::database::{Database, DatabaseError};

/// How many strings of a provider event are tried as mail ids at most. A real event has about fifty.
const IDS_MAX: usize = 500;

/// The `source` of an entry that holds a provider's event.
pub(super) const PROVIDER_EVENT: &str = "receipts";
/// The `source` of an entry that only points to an unreadable stored mail.
pub(super) const STORED_MAIL: &str = "outbox";

/// Returns the redacted body of a quarantine entry. There are three cases:
///
/// - A mere reference to a mail has none of its text, and can be shown.
/// - An intent names its family, and lists the values to mask in its `secret` field.
/// - A provider's event may quote its mail, so the stored mail is looked up to learn its family and secrets.
pub(super) async fn without_secrets(
    database: &impl Database,
    config: &Config,
    source: &str,
    body: &str,
) -> Result<String, DatabaseError> {
    // An `Envelope` is a queue message, which only refers to a mail.
    let has_no_mail_text = body.is_empty() || source == STORED_MAIL || Envelope::read(Some(body)).is_ok();
    if has_no_mail_text {
        return Ok(mask_secret_field(body));
    }
    let most_hidden = config.policy.families().filter_map(Family::hidden_from).max();
    if source != PROVIDER_EVENT {
        let intent: Value = serde_json::from_str(body).unwrap_or_default();
        let family = intent.get("family").and_then(Value::as_str);
        // Input without a family may be of any, but has not come through Resend's API, which quarantines nothing.
        let is_hidden = family.map_or(most_hidden == Some(HiddenFrom::Everybody), |family| {
            config.policy.hidden_from(family, None).is_some()
        });
        return Ok(if is_hidden {
            outline(body)
        } else {
            mask_secret_field(body)
        });
    }
    // The event could not be parsed, so any string in it may be the id of its mail. Message ids are stored with `_` in
    // place of `@`.
    let ids = body.split(['"', '\\', '<', '>']).map(|text| text.replace('@', "_"));
    let ids: Vec<String> = ids.filter(|text| is_provider_message_id(text)).take(IDS_MAX).collect();
    Ok(match find_mail_by_any_id(database, &ids).await? {
        Some(mail) => match MailView::of(&mail, config) {
            Some(view) if !view.is_withheld() => view.hide_in_report(body),
            // The mail is withheld from operators, or it is unreadable and so its secrets are unknown.
            Some(_) | None => outline(body),
        },
        // The event may be about a mail of any family.
        None if most_hidden.is_some() => outline(body),
        // Without a mail, the only known secrets are the Worker's own.
        None => config.credentials.secrets.hide(body),
    })
}

/// Masks all values of a JSON object except its family, recipient, type and time. Any other text is masked entirely.
fn outline(body: &str) -> String {
    let Ok(Value::Object(mut members)) = serde_json::from_str(body) else {
        return HIDDEN_CODE.to_owned();
    };
    for (name, value) in &mut members {
        if !value.is_string() || !["family", "to", "type", "eventType", "created_at"].contains(&name.as_str()) {
            *value = HIDDEN_CODE.into();
        }
    }
    Value::Object(members).to_string()
}

/// Masks every occurrence of the values in an intent's `secret` field, whatever their JSON type. If the field cannot be
/// parsed, the text is cut off where it begins.
fn mask_secret_field(body: &str) -> String {
    let Some((before, _)) = body.split_once(&format!("\"{SECRET}\"")) else {
        return body.to_owned();
    };
    let intent: Value = serde_json::from_str(body).unwrap_or_default();
    let found = [intent.get(SECRET), intent.pointer("/data/secret")];
    if found == [None, None] {
        return format!("{before}\"{SECRET}\"{HIDDEN_CODE}");
    }
    let values: Vec<String> = found.into_iter().flatten().flat_map(values_in).collect();
    Secrets::of(values.iter().map(String::as_str)).hide(body)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refused_intent_shows_all_but_its_secrets() {
        for (body, wanted) in [
            (r#"{"to":"482913"}"#, r#"{"to":"482913"}"#),
            (
                r#"{"secret":{"a":482913},"b":"482913"}"#,
                r#"{"secret":{"a":******},"b":"******"}"#,
            ),
            (r#"{"secret":"482913","to":1}"#, r#"{"secret":"******","to":1}"#),
            (
                r#"{"a":"4829","data":{"secret":["4829"]}}"#,
                r#"{"a":"******","data":{"secret":["******"]}}"#,
            ),
            (r#"{"to":1,"secret":{"a":"482913"#, r#"{"to":1,"secret"******"#),
        ] {
            assert_eq!(mask_secret_field(body), wanted);
        }
    }
}
