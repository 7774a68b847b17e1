//! A test program that calls a local Sealpost through Resend's SDK for Rust. `../programs.ts` builds and runs it.
//!
//! Each line of standard input is a call as JSON, such as `{"call": "get", "id": "…"}`. The program makes that call,
//! and prints a line with `{"data": …}` or `{"error": …}`.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use resend_rs::types::{CreateAttachment, CreateEmailBaseOptions as Mail, Tag, UpdateEmailOptions};
use resend_rs::{Resend, Value, events::try_parse_event, json, list_opts::ListOptions};

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn list(value: &Value) -> impl Iterator<Item = &Value> + Send {
    value.as_array().into_iter().flatten()
}

fn file(spec: &Value) -> CreateAttachment {
    let file = CreateAttachment::from_content(BASE64_STANDARD.decode(text(&spec["content"])).unwrap())
        .with_filename(text(&spec["filename"]))
        .with_content_type(text(&spec["content_type"]));
    match spec["content_id"].as_str() {
        Some(id) => file.with_content_id(id),
        None => file,
    }
}

fn mail(spec: &Value) -> Mail {
    let mail = Mail::new(text(&spec["from"]), list(&spec["to"]).map(text), text(&spec["subject"]));
    let members = spec.as_object().unwrap().iter();
    members.fold(mail, |mail, (name, value)| match name.as_str() {
        "text" => mail.with_text(text(value)),
        "html" => mail.with_html(text(value)),
        "reply_to" => mail.with_reply(text(value)),
        "scheduled_at" => mail.with_scheduled_at(text(value)),
        "cc" => list(value).map(text).fold(mail, Mail::with_cc),
        "bcc" => list(value).map(text).fold(mail, Mail::with_bcc),
        "attachments" => mail.with_attachments(list(value).map(file)),
        "tags" => list(value).fold(mail, |mail, tag| {
            mail.with_tag(Tag::new(text(&tag["name"]), text(&tag["value"])))
        }),
        "headers" => {
            (value.as_object().unwrap().iter()).fold(mail, |mail, (name, line)| mail.with_header(name, text(line)))
        }
        _ => mail,
    })
}

fn answer(resend: &Resend, call: &Value) -> resend_rs::Result<Value> {
    let (emails, id) = (&resend.emails, text(&call["id"]));
    Ok(match (text(&call["call"]), call["key"].as_str()) {
        ("send", None) => json!(emails.send(mail(&call["mail"]))?.id),
        ("send", Some(key)) => json!(emails.send(mail(&call["mail"]).with_idempotency_key(key))?.id),
        ("batch", _) => {
            let sent = resend.batch.send(Vec::from_iter(list(&call["mails"]).map(mail)))?;
            sent.iter().map(|mail| json!(mail.id)).collect()
        }
        ("list", _) => {
            let page = emails.list(ListOptions::default().with_limit(call["limit"].as_u64().unwrap() as u8))?;
            page.data.iter().map(|mail| json!(mail.id)).collect()
        }
        ("update", _) => json!(emails.update(
            id,
            UpdateEmailOptions::new().with_scheduled_at(text(&call["scheduled_at"]))
        )?),
        ("cancel", _) => json!(emails.cancel(id)?),
        ("event", _) => json!(try_parse_event(text(&call["body"]))?),
        _ => json!(emails.get(id)?),
    })
}

fn main() {
    let resend = Resend::default();
    assert!(resend.base_url().starts_with("http://127.0.0.1:"));
    for line in std::io::stdin().lines() {
        let answer = match answer(&resend, &serde_json::from_str(&line.unwrap()).unwrap()) {
            Ok(data) => json!({ "data": data }),
            Err(resend_rs::Error::Resend(error)) => json!({ "error": format!("{} {error}", error.status_code) }),
            Err(error) => json!({ "error": format!("{error:?}") }),
        };
        println!("{answer}");
    }
}
