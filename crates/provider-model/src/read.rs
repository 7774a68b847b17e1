//! The fake provider's `GET /emails/{id}` and `GET /emails`, which return accepted mails in Resend's format.

use serde::Deserialize;
use serde_json::{Value, json};

use super::access::{Purpose, admit};
use super::json::merge;
use super::ledger::{RecordedRequest, RequestOutcome, Sent};
use super::model::{Call, Model};
use super::response::{ErrorName, Refusal, Reply};
use sealpost::mail::time::Millis;

/// Resend's limit on a page, in mails.
pub const PAGE_MAX: usize = 100;
/// The default page size.
const PAGE_DEFAULT: usize = 20;

/// The query parameters of `GET /emails`, not yet validated.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct PageQuery {
    /// 1 to [`PAGE_MAX`].
    pub limit: Option<String>,
    /// Only mails older than the one with this id.
    pub after: Option<String>,
    /// Only mails younger than the one with this id.
    pub before: Option<String>,
}

impl Model {
    /// `GET /emails/{id}`.
    pub fn get(&mut self, now: Millis, call: &Call<'_>, id: &str) -> Reply {
        let result = self.ledger.find(id).map(details).ok_or_else(not_found);
        self.respond(now, call, "GET", &format!("/emails/{id}"), result)
    }

    /// `GET /emails`: newest first, without tags, html and text.
    pub fn list(&mut self, now: Millis, call: &Call<'_>, query: &PageQuery) -> Reply {
        self.respond(now, call, "GET", "/emails", self.build_page(query))
    }

    /// Records a request that sends no mail. Responds with `result` if the API key and the rate limit allow it.
    pub(super) fn respond(
        &mut self,
        now: Millis,
        call: &Call<'_>,
        method: &str,
        path: &str,
        result: Result<Value, Refusal>,
    ) -> Reply {
        let reply = match admit(&mut self.rate, now, call, Purpose::Read) {
            Err(reply) => reply,
            Ok(decision) => decision.add_rate_headers(match result {
                Ok(body) => Reply::json(200, body),
                Err(refusal) => refusal.reply(),
            }),
        };
        self.ledger.log_request(RecordedRequest {
            outcome: if reply.status < 400 {
                RequestOutcome::Read
            } else {
                RequestOutcome::Refused
            },
            status: Some(reply.status),
            ..RecordedRequest::new(now, call, method, path)
        });
        reply
    }

    fn build_page(&self, query: &PageQuery) -> Result<Value, Refusal> {
        let limit = match &query.limit {
            None => PAGE_DEFAULT,
            Some(text) => match text.parse::<usize>() {
                Ok(limit) if (1..=PAGE_MAX).contains(&limit) => limit,
                _ => return Err(Refusal::field("The `limit` must be a number from 1 to 100.")),
            },
        };
        let index_of = |id| self.ledger.index_of(id).ok_or_else(not_found);
        let sent = self.ledger.sent();
        // `sent` is ordered oldest first, and the page newest first.
        let candidates = match (&query.after, &query.before) {
            (Some(_), Some(_)) => {
                return Err(Refusal::field(
                    "The `after` and `before` parameters cannot be used together.",
                ));
            }
            (None, None) => 0..sent.len(),
            (Some(after), None) => 0..index_of(after)?,
            (None, Some(before)) => index_of(before)? + 1..sent.len(),
        };
        let size = candidates.len().min(limit);
        // With `before`, the page holds the mails next to the cursor, rather than the newest of all.
        let start = if query.before.is_some() {
            candidates.start
        } else {
            candidates.end - size
        };
        let data: Vec<_> = sent.range(start..start + size).rev().map(summary).collect();
        Ok(json!({ "object": "list", "has_more": candidates.len() > size, "data": data }))
    }
}

fn not_found() -> Refusal {
    Refusal::new(404, ErrorName::NotFound, "Email not found")
}

/// The fields of a mail in `GET /emails`.
fn summary(sent: &Sent) -> Value {
    let mail = &sent.mail;
    let list_or_null = |addresses: &[String]| (!addresses.is_empty()).then(|| json!(addresses));
    json!({
        "id": sent.id,
        "message_id": format!("<{}@model.invalid>", sent.id),
        "to": mail.to,
        "from": mail.from,
        "created_at": created_at(sent.accepted_at),
        "subject": mail.subject,
        "bcc": list_or_null(&mail.bcc),
        "cc": list_or_null(&mail.cc),
        "reply_to": list_or_null(&mail.reply_to),
        "last_event": sent.last_event,
        "scheduled_at": mail.scheduled_at,
    })
}

/// The fields of a mail in `GET /emails/{id}`.
fn details(sent: &Sent) -> Value {
    let mut fields = summary(sent);
    merge(
        &mut fields,
        json!({ "object": "email", "html": sent.mail.html, "text": sent.mail.text }),
    );
    if !sent.mail.tags.is_empty() {
        merge(&mut fields, json!({ "tags": sent.mail.tags }));
    }
    fields
}

/// Formats a time as Resend does: `2023-04-03 22:13:42.674981+00`.
fn created_at(at: Millis) -> String {
    match jiff::Timestamp::from_millisecond(at.get()) {
        Ok(timestamp) => timestamp.strftime("%Y-%m-%d %H:%M:%S.%6f+00").to_string(),
        Err(_) => at.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Next, Settings};

    const CALL: Call<'static> = Call {
        is_binding: false,
        authorization: Some("Bearer re_a"),
        user_agent: Some("t/1"),
        idempotency_key: None,
        body: b"",
        batch: None,
    };

    /// A model without a rate limit that has accepted the mails `id-0`, `id-1` and so on, all on 2023-04-03.
    fn with_mails(count: usize) -> Model {
        let mut model = Model::new(Settings {
            per_second: 0,
            ..Settings::default()
        });
        for n in 0..count {
            let body = format!(
                r#"{{"from":"a@acme.test","to":"b@acme.test","subject":"{n}","text":"x","tags":[{{"name":"t","value":"v"}}]}}"#
            );
            let Next::Running { ticket, .. } = model
                .arrive(
                    Millis::new(0),
                    &Call {
                        body: body.as_bytes(),
                        ..CALL
                    },
                )
                .next
            else {
                panic!("a good mail was refused")
            };
            model.finish(Millis::new(1_680_560_022_674), ticket, &format!("id-{n}"));
        }
        model
    }

    /// Returns the ids on a page, and its `has_more`.
    fn list(model: &mut Model, limit: &str, after: Option<&str>, before: Option<&str>) -> (Vec<String>, bool) {
        let query = PageQuery {
            limit: Some(limit.into()),
            after: after.map(str::to_owned),
            before: before.map(str::to_owned),
        };
        let reply = model.list(Millis::new(0), &CALL, &query);
        assert_eq!(reply.status, 200, "{}", reply.body);
        let body: Value = serde_json::from_str(&reply.body).unwrap();
        let ids = body["data"]
            .as_array()
            .unwrap()
            .iter()
            .map(|mail| mail["id"].as_str().unwrap().into())
            .collect();
        (ids, body["has_more"].as_bool().unwrap())
    }

    fn ids(numbers: &[usize]) -> Vec<String> {
        numbers.iter().map(|n| format!("id-{n}")).collect()
    }

    #[test]
    fn pages_run_from_the_newest_to_the_oldest_and_back() {
        let mut model = with_mails(5);
        assert_eq!(list(&mut model, "2", None, None), (ids(&[4, 3]), true));
        assert_eq!(list(&mut model, "2", Some("id-3"), None), (ids(&[2, 1]), true));
        assert_eq!(list(&mut model, "2", Some("id-1"), None), (ids(&[0]), false));
        assert_eq!(list(&mut model, "2", Some("id-0"), None), (ids(&[]), false));
        assert_eq!(list(&mut model, "2", None, Some("id-1")), (ids(&[3, 2]), true));
        assert_eq!(list(&mut model, "2", None, Some("id-3")), (ids(&[4]), false));
        assert_eq!(list(&mut model, "100", None, None), (ids(&[4, 3, 2, 1, 0]), false));
    }

    #[test]
    fn wrong_queries_are_refused() {
        let mut model = with_mails(1);
        let query = |limit: Option<&str>, after: Option<&str>, before: Option<&str>| PageQuery {
            limit: limit.map(str::to_owned),
            after: after.map(str::to_owned),
            before: before.map(str::to_owned),
        };
        let cases = [
            (query(Some("0"), None, None), 422),
            (query(Some("101"), None, None), 422),
            (query(Some("many"), None, None), 422),
            (query(None, Some("id-0"), Some("id-0")), 422),
            (query(None, Some("nobody"), None), 404),
        ];
        for (query, status) in cases {
            assert_eq!(model.list(Millis::new(0), &CALL, &query).status, status, "{query:?}");
        }
    }

    #[test]
    fn one_mail_is_read_whole_and_a_list_item_lacks_tags_and_content() {
        let mut model = with_mails(1);
        let one: Value = serde_json::from_str(&model.get(Millis::new(0), &CALL, "id-0").body).unwrap();
        assert_eq!(one["object"], "email");
        assert_eq!(one["text"], "x");
        assert_eq!(one["tags"], json!([{ "name": "t", "value": "v" }]));
        assert_eq!(one["created_at"], "2023-04-03 22:13:42.674000+00");
        assert_eq!(one["last_event"], "sent");
        let list: Value = serde_json::from_str(&model.list(Millis::new(0), &CALL, &PageQuery::default()).body).unwrap();
        let item = list["data"][0].as_object().unwrap();
        assert!(
            ["tags", "html", "text"]
                .iter()
                .all(|absent| !item.contains_key(*absent))
        );
        assert_eq!(model.get(Millis::new(0), &CALL, "nobody").status, 404);
    }
}
