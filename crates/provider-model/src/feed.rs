//! Passes the mails that the fake provider accepted, and their events, to the local inbox in `npm/local/inbox/`.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use super::ledger::Change;
use super::shared::Shared;

/// Returns each accepted mail once, and later its events. It does no work unless it is polled.
pub struct Feed(pub(super) Arc<Shared>);

impl Feed {
    /// The next change as JSON: `id` and `lastEvent`. A new mail also has `mail` as `/_/accepted` lists it, `html`,
    /// `text`, and in `contents` each of its files in base64.
    pub fn take(&self) -> Option<String> {
        let change = match self.0.model().ledger.take_change()? {
            Change::Event(sent) => json!({ "id": sent.id, "lastEvent": sent.last_event }),
            Change::Accepted(sent) => {
                let files = sent.mail.attachments.iter();
                let contents = files.map(|file| file.content.as_ref().map(|bytes| STANDARD.encode(bytes)));
                json!({
                    "id": sent.id,
                    "lastEvent": sent.last_event,
                    "mail": sent,
                    "html": sent.mail.html,
                    "text": sent.mail.text,
                    "contents": contents.collect::<Vec<_>>(),
                })
            }
        };
        Some(change.to_string())
    }
}
