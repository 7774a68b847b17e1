//! Applies the rules of [`normalise`] to the JSON of an intent that is invalid as it was sent.
//!
//! A valid intent is never touched, so no rule can change its fingerprint or its bytes. A value that cannot be repaired
//! stays as it was sent, so that its error has the path that the app knows.

use serde_json::{Map, Value};

use super::IntentRequest;
use crate::mail::message::attachment::ATTACHMENTS_MAX;
use crate::mail::message::fields::Member;
use crate::mail::message::normalise::{self, is_empty_value};
use crate::mail::problem::Problems;

type Fields = Map<String, Value>;

/// Runs `check` on an intent, and if that finds errors, on its repaired form instead.
pub(super) fn as_sent_or_repaired<T>(
    sent: &Member<'_, IntentRequest<'_>>,
    problems: &mut Problems,
    check: impl Fn(&Member<'_, IntentRequest<'_>>, &mut Problems) -> Option<T>,
) -> Option<T> {
    let mut errors = Problems::default();
    let checked = check(sent, &mut errors);
    // A mail from `/emails` has no JSON here. It was normalised when it was translated.
    if errors.found() > 0
        && let Some(Value::Object(intent)) = sent.get()
    {
        return check(
            &Member::new(sent.path.clone(), Some(&repaired(intent.clone()))),
            problems,
        );
    }
    problems.append(errors);
    checked
}

fn repaired(mut intent: Fields) -> Value {
    // Recipients are never split: somebody who types `victim@example.org, me@example.org` into a sign-in form must not
    // get the victim's code.
    if let Some(to) = intent.get_mut("to") {
        let repaired = addresses(to.clone(), false);
        if !is_empty_value(&repaired) {
            *to = repaired;
        }
    }
    for name in ["cc", "bcc"] {
        repair(&mut intent, name, |value| addresses(value, false));
    }
    repair(&mut intent, "subject", normalise::subject);
    repair(&mut intent, "tags", |tags| {
        normalise::named_tags(tags.clone()).unwrap_or(tags)
    });
    repair(&mut intent, "attachments", |files| normalise::list(files).into());

    let content = intent.get_mut("content").and_then(Value::as_object_mut);
    let mut content = content.map(core::mem::take).unwrap_or_default();
    repair_content(&mut content);
    repair_head(&mut intent, &mut content);
    if let Some(Value::Array(files)) = intent.get_mut("attachments") {
        for file in files.iter_mut().take(ATTACHMENTS_MAX).filter_map(Value::as_object_mut) {
            repair_file(file, content.get_mut("html"));
        }
    }
    if let Some(Value::Object(place)) = intent.get_mut("content") {
        *place = content;
    }
    intent.into()
}

/// Changes an optional field, and removes it if it is or becomes empty.
fn repair(fields: &mut Fields, name: &str, change: impl FnOnce(Value) -> Value) {
    let is_filled = |value: &Value| !is_empty_value(value);
    if let Some(value) = fields.remove(name).filter(is_filled).map(change).filter(is_filled) {
        fields.insert(name.to_owned(), value);
    }
}

/// The repaired addresses of a list's entry, if all are valid. `may_split` allows several addresses in one string.
pub(super) fn valid_mailboxes(entry: &Value, may_split: bool) -> Option<Vec<Value>> {
    let found = normalise::list(normalise::mailboxes(vec![entry.clone()].into()));
    let are_valid = found.iter().all(|mailbox| normalise::parsed(mailbox).is_some());
    (are_valid && (may_split || found.len() <= 1)).then_some(found)
}

/// Repairs one address or a list.
fn addresses(sent: Value, may_split: bool) -> Value {
    let valid_mailboxes = |entry: &Value| valid_mailboxes(entry, may_split);
    let entries = normalise::list(sent.clone());
    if entries.len() > normalise::MAILBOXES_MAX {
        return sent;
    }
    if let Some(lists) = entries.iter().map(valid_mailboxes).collect::<Option<Vec<_>>>() {
        return match lists.concat().as_slice() {
            [one] if !sent.is_array() => one.clone(),
            all => all.into(),
        };
    }
    if !sent.is_array() {
        return sent;
    }
    // The list will be refused. Each entry keeps its index, and those that can be repaired are not blamed.
    let in_place = |entry| {
        valid_mailboxes(&entry)
            .and_then(|mut found| found.pop())
            .unwrap_or(entry)
    };
    entries.into_iter().map(in_place).collect()
}

fn repair_content(content: &mut Fields) {
    if let Some(subject) = content.get_mut("subject").filter(|subject| !is_empty_value(subject)) {
        *subject = normalise::subject(subject.take());
    }
    for (part, other) in [("html", "text"), ("text", "html")] {
        if content.get(other).is_some_and(|other| !is_empty_value(other)) {
            repair(content, part, |value| value);
        }
    }
}

/// Repairs `from`, `replyTo` and `headers`, each of which may be in the intent or in its content.
fn repair_head(intent: &mut Fields, content: &mut Fields) {
    for fields in [&mut *intent, &mut *content] {
        repair(fields, "from", |from| {
            let sender = normalise::sender(from.clone());
            let is_repaired = is_empty_value(&sender) || normalise::parsed(&sender).is_some();
            if is_repaired { sender } else { from }
        });
        repair(fields, "replyTo", |value| addresses(value, true));
        repair(fields, "headers", normalise::headers);
    }
    let field = |name: &str| content.get(name).or(intent.get(name)).cloned();
    let address_fields = ["from", "to", "cc", "bcc"].map(field);
    let mut reply_to = field("replyTo").map(normalise::list).unwrap_or_default();
    let count_before = reply_to.len();
    if let Some(Value::Object(headers)) = content.get_mut("headers").or(intent.get_mut("headers")) {
        normalise::remove_reserved_headers(headers, address_fields.each_ref().map(Option::as_ref), &mut reply_to);
    }
    if reply_to.len() > count_before {
        let fields = if content.contains_key("replyTo") {
            content
        } else {
            intent
        };
        fields.insert("replyTo".to_owned(), reply_to.into());
    }
}

fn repair_file(file: &mut Fields, html: Option<&mut Value>) {
    for name in ["filename", "path", "contentId"] {
        repair(file, name, |value| value);
    }
    if file.contains_key("path") {
        repair(file, "content", |value| value);
    }
    let name = normalise::file_name(file.get("filename"), file.get("path"));
    file.insert("filename".to_owned(), name);
    repair(file, "contentType", normalise::content_type);
    if let Some(Value::String(id)) = file.get_mut("contentId")
        && let Some(new_id) = normalise::replacement_content_id(id)
    {
        if let Some(Value::String(html)) = html {
            *html = normalise::with_content_id(html, id, &new_id);
        }
        *id = new_id;
    }
}
