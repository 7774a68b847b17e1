//! Extracts the sender, recipients and subject from a frozen request (the stored body of a provider call). Each
//! provider has its own body format, so the rest of the program uses this summary, for example to check the recipient
//! allow list.

use core::fmt;

use serde::de::{MapAccess, Visitor};
use serde::{Deserializer as _, Serializer};
use serde_json::{Map, Value as Json};

use super::json::as_list;
use crate::mail::message::address;
use crate::mail::message::recipients::AllowList;

/// The summary of a single mail can be read from this many characters at the start of its body. A body may have
/// megabytes, so a statement that finds many bodies fetches only this much of each.
pub const SUMMARY_CHARS_MAX: usize = 16 * 1024;

/// Sender, recipients and subject of one mail in a frozen request; `None` where one cannot be read. They are personal
/// data: compare them, and neither store nor log them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MailSummary {
    /// The sender's address, with or without a name.
    pub from: Option<String>,
    /// The addresses in `to`, `cc` and `bcc`, in that order, with or without names.
    pub recipients: Vec<String>,
    /// The subject.
    pub subject: Option<String>,
    /// The added headers, by name and value. A body that is cut off may lack them.
    pub headers: Vec<(String, String)>,
}

impl MailSummary {
    /// Whether the allow list permits every recipient, and every address in the headers.
    pub fn is_within(&self, allowed: &AllowList) -> bool {
        let admits = |mailbox: &String| address::parse(mailbox).is_ok_and(|address| allowed.admits(&address.email));
        self.recipients.iter().all(admits)
            && self
                .headers
                .iter()
                .all(|(name, value)| allowed.admits_header(name, value))
    }
}

/// Summarises a mail from its JSON members. Members that are missing or have another type are left empty.
pub(super) fn summarize_members(mail: &Json) -> MailSummary {
    let text = |name: &str| mail.get(name)?.as_str().map(str::to_owned);
    let recipients = ["to", "cc", "bcc"]
        .into_iter()
        .filter_map(|name| mail.get(name))
        .flat_map(as_list);
    let headers = mail.get("headers").and_then(Json::as_object).into_iter().flatten();
    MailSummary {
        from: text("from"),
        recipients: recipients.filter_map(Json::as_str).map(str::to_owned).collect(),
        subject: text("subject"),
        headers: headers
            .filter_map(|(name, value)| Some((name.clone(), value.as_str()?.to_owned())))
            .collect(),
    }
}

/// Serialises a list with one element as a string, and any other list as an array.
pub(super) fn one_or_list<S: Serializer>(list: &[String], out: S) -> Result<S::Ok, S::Error> {
    match list {
        [one] => out.serialize_str(one),
        several => out.collect_seq(several),
    }
}

/// The members of a JSON object that are complete in `text`, which may be cut off anywhere.
pub(super) fn leading_members(text: &str) -> Json {
    struct Collect<'a>(&'a mut Map<String, Json>);

    impl<'de> Visitor<'de> for Collect<'_> {
        type Value = ();

        fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
            out.write_str("an object")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<(), A::Error> {
            while let Some((name, value)) = object.next_entry()? {
                self.0.insert(name, value);
            }
            Ok(())
        }
    }

    let mut members = Map::new();
    // A text that is cut off ends in an error, and the members before the cut are collected by then.
    let mut reader = serde_json::Deserializer::from_str(text);
    reader.deserialize_map(Collect(&mut members)).unwrap_or_default();
    members.into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::provider::cloudflare::Cloudflare;
    use crate::provider::resend::Resend;
    use crate::provider::{ALL, Provider as _};

    #[test]
    fn a_body_that_is_cut_off_in_its_text_has_a_summary() {
        let head = r#"{"from":"a@example.com","to":"b@example.com","subject":"\"Hi\"","html":"<p>Hel"#;
        let summary = MailSummary {
            from: Some("a@example.com".to_owned()),
            recipients: vec!["b@example.com".to_owned()],
            subject: Some("\"Hi\"".to_owned()),
            headers: Vec::new(),
        };
        for provider in ALL {
            assert_eq!(provider.summarize(head), core::slice::from_ref(&summary));
            assert_eq!(provider.summarize("no JSON"), [MailSummary::default()]);
        }
    }

    #[test]
    fn a_sender_with_a_name_is_read() {
        let summaries = Cloudflare.summarize(r#"{"from":{"email":"a@example.com","name":"A"}}"#);
        assert_eq!(summaries[0].from.as_deref(), Some("a@example.com"));
    }

    #[test]
    fn a_batch_is_its_mails_own_bytes_and_has_a_summary_for_each() {
        let batching = Resend.batching().unwrap();
        let body = batching.join(&[r#"{"subject":"a"}"#, "{}"]);
        assert_eq!(body, r#"[{"subject":"a"},{}]"#);
        // Three bodies of two bytes each, plus the brackets and commas.
        assert_eq!(batching.join(&["{}"; 3]).len(), 3 * 2 + batching.overhead_bytes(3));
        let subjects: Vec<_> = Resend.summarize(&body).into_iter().map(|mail| mail.subject).collect();
        assert_eq!(subjects, [Some("a".to_owned()), None]);
    }
}
