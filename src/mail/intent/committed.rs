//! Validates an intent that its app has already committed, as a row of an outbox or of the letterbox.
//!
//! A form's visitor often types the addresses for `cc`, `bcc` and `replyTo`, and sees no refusal after the commit. The
//! recipient would rather have the mail without a mistyped one, so it is left out, and the mail's history gets a note.

use serde_json::Value;

use super::repair::valid_mailboxes;
use super::{Checks, Intent};
use crate::mail::codes::{Cause, FieldCode};
use crate::mail::message::fields::Member;
use crate::mail::message::normalise;
use crate::mail::problem::Problem;

impl Checks<'_> {
    /// Like `alone`, but leaves out what the mail can do without.
    pub(crate) fn committed(self, sent: &Value) -> Result<Intent, Problem> {
        let problem = match self.alone(&Member::root(sent)) {
            Ok(intent) => return Ok(intent),
            Err(problem) => problem,
        };
        let mut repaired = sent.clone();
        let notes = [
            remove_invalid_entries(&mut repaired, "cc").then_some(Cause::CcLeftOut),
            remove_invalid_entries(&mut repaired, "bcc").then_some(Cause::BccLeftOut),
            remove_invalid_reply_to(&mut repaired, &problem).then_some(Cause::ReplyToLeftOut),
        ];
        if notes.iter().all(Option::is_none) {
            return Err(problem);
        }
        let mut intent = self.alone(&Member::root(&repaired))?;
        intent.notes.extend(notes.into_iter().flatten());
        Ok(intent)
    }
}

/// Returns whether it has removed one. A text with several addresses is invalid too, and is not split: its app may have
/// checked only how it ends.
fn remove_invalid_entries(mail: &mut Value, field: &str) -> bool {
    let Some(sent) = mail.get_mut(field).filter(|sent| !normalise::is_empty_value(sent)) else {
        return false;
    };
    let mut entries = normalise::list(sent.clone());
    let count = entries.len();
    entries.retain(|entry| valid_mailboxes(entry, false).is_some());
    let has_removed = entries.len() < count;
    if has_removed {
        *sent = entries.into();
    }
    has_removed
}

/// Returns whether it has removed one.
fn remove_invalid_reply_to(mail: &mut Value, problem: &Problem) -> bool {
    let mut is_removed = false;
    for error in problem
        .errors
        .iter()
        .filter(|error| error.code != FieldCode::FieldUnknown)
    {
        if let Some((parent @ ("" | "/content"), _)) = error.path.split_once("/replyTo")
            && let Some(Value::Object(fields)) = mail.pointer_mut(parent)
        {
            is_removed |= fields.remove("replyTo").is_some();
        }
    }
    is_removed
}
