//! Hides one-time codes and links in unreadable input before an operator sees it.

use serde_json::Value;

use crate::config::Config;
use crate::db::stored_mail::named_by;
use crate::mail::id::is_message_id;
use crate::mail::message::letter::SECRET;
use crate::mail::message::secrets::{HIDDEN_CODE, Secrets};
use crate::mail::message::unsubscribe;
use crate::pipeline::view::MailView;
use crate::ports::database::{Database, DatabaseError};

/// The texts of an event that are tried as ids. A real event has about fifty.
const IDS_MAX: usize = 500;

/// The body of a parking entry from this source, as it may be shown.
pub(super) async fn without_secrets(
    database: &impl Database,
    config: &Config,
    source: &str,
    body: &str,
) -> Result<String, DatabaseError> {
    if source != "receipts" {
        return Ok(of_intent(body));
    }
    // The event was not understood, so any of its texts may be what names its mail.
    // A message id is stored with `_` for `@`.
    let ids = body.split(['"', '<', '>']).map(|text| text.replace('@', "_"));
    let ids: Vec<String> = ids.filter(|text| is_message_id(text)).take(IDS_MAX).collect();
    Ok(match named_by(database, &ids).await? {
        // Without a template, a mail has no secret but its unsubscribe link, and that needs no letter.
        Some(mail) if mail.template.is_none() => {
            let token = unsubscribe::token(&config.recipient_secret, &mail.id);
            Secrets::of(token.rsplit('.').next()).hide(body)
        }
        Some(mail) => MailView::of(&mail, config).map_or(HIDDEN_CODE.to_owned(), |view| view.hide_in_report(body)),
        None => body.to_owned(),
    })
}

/// A refused intent brings its own secrets, perhaps as numbers or without names. One that is no JSON is cut off before them.
fn of_intent(body: &str) -> String {
    let Some((before, _)) = body.split_once(&format!("\"{SECRET}\"")) else {
        return body.to_owned();
    };
    let intent: Value = serde_json::from_str(body).unwrap_or_default();
    let values = match intent.get(SECRET) {
        Some(Value::Object(members)) => members.values().collect(),
        Some(value) => vec![value],
        None => return format!("{before}\"{SECRET}\"{HIDDEN_CODE}"),
    };
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let values: Vec<String> = values.into_iter().filter(|value| !value.is_null()).map(text).collect();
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
            (r#"{"to":1,"secret":{"a":"482913"#, r#"{"to":1,"secret"******"#),
        ] {
            assert_eq!(of_intent(body), wanted);
        }
    }
}
