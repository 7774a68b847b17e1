//! The part of the simulation's oracle (its checker of invariants) that checks the recipients and attachments in each
//! request to a provider. A fact is a business event that should cause one mail, which its `ExpectedMail` describes.
//!
//! - The request has every attachment, and every recipient in the right field. A recipient may be left out only if they
//!   are suppressed (blocked), over their limit of mails, or not on the allow list.
//! - A finished mail that is copied or retried has the same recipients, except one in `cc` or `bcc` who was erased.
//! - With an allow list, the request names only allowed addresses.
//! - No `bcc` address is visible to the other recipients.

use serde_json::Value as Json;

use super::{ExpectedMail, Oracle, State};
use crate::full_messages::ALLOWED;
use crate::invariant::Invariant;
use crate::store::{OutboxRow, Store};

/// Starts the placeholder for a large file in a frozen request (the body that is stored before the first call). The
/// placeholder ends at the next quotation mark.
const FILE_PLACEHOLDER: &str = r"\u0000file ";
/// A file that is longer than this in base64 goes to the file store.
const SMALL_BYTES_MAX: usize = 64 * 1024;

/// One recipient of a fact.
#[derive(Clone, Debug)]
pub struct Recipient {
    /// `to`, `cc` or `bcc`.
    pub field: &'static str,
    pub address: String,
    pub hash: String,
}

impl ExpectedMail {
    /// Whether `text` contains the address of any recipient of this fact.
    pub(super) fn has_recipient_in(&self, text: &str) -> bool {
        self.recipients
            .iter()
            .any(|recipient| text.contains(&recipient.address))
    }
}

impl Oracle {
    /// Returns the rows that have this address among their recipients.
    pub fn rows_to(&self, address: &str) -> Vec<OutboxRow> {
        let state = self.inner.borrow();
        let has_it = |row: &&OutboxRow| state.recipients_of(row).iter().any(|one| one.address == address);
        state.rows.values().filter(has_it).cloned().collect()
    }

    /// Records that an operator's erasure of this person may reach the rows up to this one.
    pub fn record_erasure(&self, address: &str, seq: i64) {
        self.inner
            .borrow_mut()
            .erased_until_seq
            .insert(address.to_lowercase(), seq);
    }

    /// Whether this row's mail has the person in `cc` or `bcc`, and not in `to`.
    pub fn is_only_copied(&self, row: &OutboxRow, address: &str) -> bool {
        let state = self.inner.borrow();
        let recipients = state
            .expected_mail_of(row)
            .into_iter()
            .flat_map(|mail| &mail.recipients);
        let mut own = recipients
            .filter(|one| one.address.eq_ignore_ascii_case(address))
            .peekable();
        own.peek().is_some() && own.all(|one| one.field != "to")
    }

    /// Whether an operator has asked to erase anybody.
    pub fn has_erasures(&self) -> bool {
        !self.inner.borrow().erased_until_seq.is_empty()
    }

    /// Checks that a request by a version with `ALLOWED_RECIPIENTS` contains only allowed addresses.
    pub fn check_allowed_recipients(&self, body: &str) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::SuppressionsRespected);
        let mut all = state.facts.values().flat_map(|expected_mail| &expected_mail.recipients);
        if all.any(|recipient| !recipient.address.ends_with(ALLOWED) && body.contains(&recipient.address)) {
            state.add_violation(
                Invariant::SuppressionsRespected,
                "a call names somebody who is not allowed".to_owned(),
            );
        }
    }
}

impl State {
    pub(super) fn expected_mail_of(&self, row: &OutboxRow) -> Option<&ExpectedMail> {
        let of_fact = || self.facts.get(self.fact_of.get(&row.id)?);
        self.expected_of_row.get(&row.id).or_else(of_fact)
    }

    /// Says whom a copy or a retry of the row `source` must reach: the one person whom it is for, in `to`, or else
    /// everybody, except those whom an erasure has taken out of `source` while that was finished.
    pub(super) fn narrow_recipients(&mut self, row: &OutboxRow, source: &OutboxRow, store: &Store) {
        let is_for_all = row.copy_for.is_none() && self.fact_of.get(&row.id) == self.fact_of.get(&source.id);
        let Some(mut mail) = self.expected_mail_of(if is_for_all { source } else { row }).cloned() else {
            return;
        };
        let is_finished = source.relay_at.is_none() && source.status != "dead_letter";
        let content = store
            .one_text("SELECT body FROM letters WHERE outbox_id = ?1", &row.id)
            .unwrap_or_default();
        if row.copy_for.is_some() {
            mail.recipients.retain(|one| one.hash == row.recipient_hash);
            for recipient in &mut mail.recipients {
                recipient.field = "to";
            }
        }
        mail.recipients.retain(|one| {
            let was_erased = is_finished && self.erased_until_seq.get(&one.address.to_lowercase()) >= Some(&source.seq);
            one.field == "to" || !was_erased || content.contains(&one.address)
        });
        self.expected_of_row.insert(row.id.clone(), mail);
    }

    /// Returns the facts that have a recipient's address in `text`.
    pub(super) fn facts_in(&self, text: &str) -> Vec<String> {
        let facts = self.facts.iter().filter(|(_, mail)| mail.has_recipient_in(text));
        facts.map(|(name, _)| name.clone()).collect()
    }

    /// Returns the recipients that the app submitted for this row.
    pub(super) fn recipients_of(&self, row: &OutboxRow) -> &[Recipient] {
        self.expected_mail_of(row).map_or(&[], |mail| &mail.recipients)
    }

    /// Checks that a request body has this fact's attachments and recipients.
    pub(super) fn check_recipients_and_files(&mut self, fact: &str, key: &str, body: &str) {
        let row_id = self.row_of_fact_under_key(key, fact);
        let of_row = row_id.and_then(|id| self.expected_of_row.get(&id));
        let expected_mail = of_row.unwrap_or_else(|| &self.facts[fact]).clone();
        if expected_mail.recipients.len() == 1 && expected_mail.files.is_empty() {
            return;
        }
        let request: Json = serde_json::from_str(body).unwrap_or_default();
        // A batch call's body is an array of mails.
        let mails = request.as_array().cloned().unwrap_or_else(|| vec![request]);
        let belongs_to_fact = |mail: &Json| expected_mail.has_recipient_in(&mail["to"].to_string());
        let mail = mails.iter().find(|mail| belongs_to_fact(mail)).unwrap_or(&Json::Null);
        self.report.checked(Invariant::NothingLost);
        // Files are in `attachments`, or in `parts` if the request describes a MIME message.
        let attachments = mail["attachments"].as_array().into_iter().flatten();
        let parts = mail["parts"].as_array().into_iter().flatten();
        let sent_files = attachments
            .map(|attachment| &attachment["content"])
            .chain(parts.filter_map(|part| part.get("file")));
        if !sent_files.eq(&expected_mail.files) {
            self.add_violation(
                Invariant::NothingLost,
                format!("{fact} goes out without its own attachments"),
            );
        }
        for recipient in &expected_mail.recipients {
            let is_in_own_field = mail[recipient.field].to_string().contains(&recipient.address);
            // A `bcc` address may occur once in the `bcc` field of each mail of its fact, and nowhere else in the body.
            // A batch can hold several such mails, like the original and the copy that an operator has sent.
            let has_it_in_bcc = |mail: &&Json| mail["bcc"].to_string().contains(&recipient.address);
            let own_mails = mails.iter().filter(|mail| belongs_to_fact(mail));
            let occurrences_max = own_mails.filter(has_it_in_bcc).count();
            if recipient.field == "bcc" && body.matches(&recipient.address).count() > occurrences_max {
                self.add_violation(
                    Invariant::NoPersonalDataLeak,
                    format!("{fact} shows a bcc recipient to the others"),
                );
            }
            if !is_in_own_field && self.may_be_left_out(recipient, expected_mail.family) {
                self.report.count_situation("recipients: one was left out");
            } else if !is_in_own_field {
                self.add_violation(
                    Invariant::NothingLost,
                    format!("{fact} goes out without somebody in {}", recipient.field),
                );
            }
        }
    }

    /// Records in `assembled` the body that every call must send for a newly frozen request, by replacing its
    /// placeholders with the files. A request without placeholders gets no entry, because calls send it unchanged and
    /// can be checked against its hash.
    pub(super) fn record_frozen_request(&mut self, row: &OutboxRow, store: &Store) {
        const BODY: &str =
            "SELECT r.body FROM outbox o JOIN provider_requests r ON r.id = o.request_id WHERE o.id = ?1";
        let (Some(expected_mail), Some(request_hash)) = (self.expected_mail_of(row).cloned(), &row.request_hash) else {
            return;
        };
        let large = expected_mail.files.iter().filter(|file| file.len() > SMALL_BYTES_MAX);
        let mut body = store.one_text(BODY, &row.id).unwrap_or_default();
        for file in large {
            let Some(from) = body.find(FILE_PLACEHOLDER) else {
                return;
            };
            let length = body[from..].find('"').unwrap_or_default();
            body.replace_range(from..from + length, file);
            self.assembled.insert(request_hash.clone(), body.clone());
        }
    }
}
