//! What a stored letter says, as operators may see it: without its one-time codes and links.

use serde_json::Value;

use crate::config::Config;
use crate::mail::family::of_outbox_id;
use crate::mail::message::letter::{Body, Letter};
use crate::mail::message::unsubscribe;
use crate::render::Context;
use crate::render::template::fill;

/// Stands for a secret link. It is a link itself, so that the template takes it.
const HIDDEN_LINK: &str = "https://hidden.invalid/";
/// Stands for every other secret.
const HIDDEN_CODE: &str = "******";
/// A shorter secret is not looked for in the letter's other texts, where it would match by chance.
const SOUGHT_BYTES_MIN: usize = 4;

/// A mail's subject and parts. It has no `Debug`, because it is personal data.
#[derive(Default)]
pub(super) struct Wording {
    pub(super) subject: Option<String>,
    pub(super) html: Option<String>,
    pub(super) text: Option<String>,
}

/// What the letter of the mail `id` says; `None` if this version cannot render it.
pub(super) fn wording(id: &str, template: Option<&str>, letter: &Letter, config: &Config) -> Option<Wording> {
    let token = unsubscribe::token(&config.recipient_secret, id);
    let mut secrets: Vec<&str> = letter.secret.values().chain([&token]).map(String::as_str).collect();
    secrets.retain(|secret| secret.len() >= SOUGHT_BYTES_MIN);
    // A link may hold a code, so the longer one goes first.
    secrets.sort_by_key(|secret| core::cmp::Reverse(secret.len()));
    let hide = |text: &str| {
        let without = |text: String, secret: &&str| text.replace(secret, stand_in(secret));
        secrets.iter().fold(text.to_owned(), without)
    };
    match &letter.body {
        Body::Content(content) => Some(Wording {
            subject: Some(hide(&content.subject)),
            html: content.html.as_deref().map(hide),
            text: content.text.as_deref().map(hide),
        }),
        Body::Data(data) => {
            // The template never sees a secret, so no filter can print it in a form that is not found.
            let mut data = data.clone();
            data.values_mut().for_each(|value| change_texts(value, &hide));
            let mut hidden = letter.clone();
            for secret in hidden.secret.values_mut() {
                *secret = stand_in(secret).to_owned();
            }
            let context = Context::of(letter, of_outbox_id(id), &config.sender.company);
            let rendered = fill(template?, &hidden.template_data(&data), &context).ok()?;
            Some(Wording {
                subject: Some(letter.subject.as_deref().map_or(rendered.subject, hide)),
                html: Some(rendered.html).filter(|html| !html.is_empty()),
                text: Some(rendered.text),
            })
        }
    }
}

fn stand_in(secret: &str) -> &'static str {
    if secret.contains(':') { HIDDEN_LINK } else { HIDDEN_CODE }
}

/// Changes every text in a value, whose depth the JSON reader has bounded.
fn change_texts(value: &mut Value, change: &dyn Fn(&str) -> String) {
    match value {
        Value::String(text) => *text = change(text),
        Value::Array(items) => items.iter_mut().for_each(|item| change_texts(item, change)),
        Value::Object(members) => members.values_mut().for_each(|member| change_texts(member, change)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
