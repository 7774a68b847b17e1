//! The fake provider's record of every request that it received and every mail that it accepted.
//!
//! Tests inspect it, and the local inbox polls it for changes.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use serde::{Serialize, Serializer};

use super::call::Call;
use super::fault::FaultKind;
use super::keys::BodyHash;
use super::mail::Mail;
use sealpost::mail::time::Millis;

/// The maximum length of each list. Older entries are dropped, and `Counts` reports how many.
pub const ENTRIES_MAX: usize = 200_000;
/// The maximum total size of the stored mails' text and files. Beyond it, the oldest mails are dropped and counted.
pub const MAIL_BYTES_MAX: usize = 512 * 1024 * 1024;

/// The outcome of a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RequestOutcome {
    /// The request has not finished yet.
    #[default]
    Running,
    /// A mail went out.
    Accepted,
    /// The idempotency key had been used with the same body, so the first id was returned and no mail was sent.
    Replayed,
    /// The provider's own rules refused it.
    Refused,
    /// An injected fault hit the request, and no mail went out.
    Faulted,
    /// A successful `GET`.
    Read,
}

/// A recorded request.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RecordedRequest {
    /// The request's number, counted from 1 since the last reset.
    pub n: u64,
    /// When it came in.
    #[serde(serialize_with = "rfc3339")]
    pub at: Millis,
    /// HTTP method.
    pub method: String,
    /// Path with its query.
    pub path: String,
    /// The `Idempotency-Key` header as received.
    pub idempotency_key: Option<String>,
    /// SHA-256 of the body in lower-case hexadecimal; `None` for a read.
    pub body_sha256: Option<BodyHash>,
    /// The status that went out; `None` while there is none, and where the response was withheld.
    pub status: Option<u16>,
    /// The recipients.
    pub to: Vec<String>,
    /// The outcome of the request.
    pub outcome: RequestOutcome,
    /// The injected fault that hit the request.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fault: Option<FaultKind>,
    /// The id of the accepted or replayed mail. For a batch, the response body with all ids.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
}

impl RecordedRequest {
    /// A request that has just arrived. [`Ledger::log_request`] assigns its number.
    pub(super) fn new(at: Millis, call: &Call<'_>, method: &str, path: &str) -> Self {
        Self {
            at,
            method: method.to_owned(),
            path: path.to_owned(),
            idempotency_key: call.idempotency_key.map(str::to_owned),
            ..Self::default()
        }
    }
}

/// An accepted mail. It serialises as an entry of `GET /_/accepted`.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Sent {
    /// The provider's message id.
    pub id: String,
    /// The idempotency key of the request that sent it.
    pub idempotency_key: Option<String>,
    /// SHA-256 of the request body.
    pub body_sha256: BodyHash,
    /// The mail's addresses and content.
    #[serde(flatten)]
    pub mail: Mail,
    /// When it was accepted.
    #[serde(serialize_with = "rfc3339")]
    pub accepted_at: Millis,
    /// Resend's `last_event`.
    #[serde(skip)]
    pub last_event: String,
    /// Whether the mail was sent through Cloudflare's email binding instead of Resend's API.
    #[serde(skip)]
    pub is_binding: bool,
}

/// A change that the local inbox has not fetched yet.
pub(super) enum Change<'a> {
    /// A new mail.
    Accepted(&'a Sent),
    /// A mail that was fetched before, and has a new `last_event`.
    Event(&'a Sent),
}

/// The numbers of recorded and dropped entries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Counts {
    /// Requests seen since the last reset.
    pub requests: u64,
    /// Mails accepted since the last reset.
    pub accepted: u64,
    /// Requests no longer listed.
    pub requests_dropped: u64,
    /// Mails no longer listed.
    pub accepted_dropped: u64,
}

/// The lists of requests and accepted mails, each oldest first.
///
/// A mail's *position* is the number of mails accepted before it, and never changes. Its *index* in `sent` does: after
/// two old mails have been dropped, position 5 is at index 3.
pub struct Ledger {
    entries_max: usize,
    mail_bytes_max: usize,
    requests: VecDeque<RecordedRequest>,
    sent: VecDeque<Sent>,
    /// The position of each listed mail, by its id.
    position: BTreeMap<String, u64>,
    counts: Counts,
    sent_bytes: usize,
    /// The position of the first mail that the inbox has not fetched.
    next_unfetched: u64,
    /// The positions of the mails that have had an event since the inbox fetched them.
    changed: BTreeSet<u64>,
}

impl Default for Ledger {
    fn default() -> Self {
        Self::with_limits(ENTRIES_MAX, MAIL_BYTES_MAX)
    }
}

impl Ledger {
    /// Creates an empty ledger with these limits on each list's length and on the mails' total size.
    pub fn with_limits(entries_max: usize, mail_bytes_max: usize) -> Self {
        Self {
            entries_max,
            mail_bytes_max,
            requests: VecDeque::new(),
            sent: VecDeque::new(),
            position: BTreeMap::new(),
            counts: Counts::default(),
            sent_bytes: 0,
            next_unfetched: 0,
            changed: BTreeSet::new(),
        }
    }

    /// Records a request. Assigns `request.n` and returns it.
    pub fn log_request(&mut self, mut request: RecordedRequest) -> u64 {
        self.counts.requests += 1;
        request.n = self.counts.requests;
        self.requests.push_back(request);
        if self.requests.len() > self.entries_max {
            self.requests.pop_front();
            self.counts.requests_dropped += 1;
        }
        self.counts.requests
    }

    /// Records the outcome of request `n`, unless that request has been dropped.
    pub fn log_outcome(&mut self, n: u64, outcome: RequestOutcome, status: Option<u16>, id: Option<&str>) {
        // Requests are numbered from 1, so this is the number of the oldest one that is still listed.
        let first = self.counts.requests_dropped + 1;
        let index = n.checked_sub(first).and_then(|index| usize::try_from(index).ok());
        if let Some(request) = index.and_then(|index| self.requests.get_mut(index)) {
            request.outcome = outcome;
            request.status = status;
            request.id = id.map(str::to_owned);
        }
    }

    /// Records an accepted mail, and drops the oldest mails if a limit is exceeded.
    pub fn accept(&mut self, sent: Sent) {
        self.position.insert(sent.id.clone(), self.counts.accepted);
        self.counts.accepted += 1;
        self.sent_bytes += size_bytes(&sent);
        self.sent.push_back(sent);
        // The newest mail is kept even if it alone exceeds the size limit.
        while self.sent.len() > self.entries_max || (self.sent_bytes > self.mail_bytes_max && self.sent.len() > 1) {
            let Some(oldest) = self.sent.pop_front() else { return };
            self.position.remove(&oldest.id);
            self.sent_bytes -= size_bytes(&oldest);
            self.counts.accepted_dropped += 1;
        }
    }

    /// Every listed request, oldest first.
    pub fn requests(&self) -> &VecDeque<RecordedRequest> {
        &self.requests
    }

    /// Every listed mail, oldest first.
    pub fn sent(&self) -> &VecDeque<Sent> {
        &self.sent
    }

    /// The index of a mail in the list that `sent` returns.
    pub fn index_of(&self, id: &str) -> Option<usize> {
        let position = self.position.get(id)?.checked_sub(self.counts.accepted_dropped)?;
        usize::try_from(position).ok()
    }

    /// A mail by its id.
    pub fn find(&self, id: &str) -> Option<&Sent> {
        self.sent.get(self.index_of(id)?)
    }

    /// Finds a mail in order to update its `last_event`, and marks it as changed for the inbox.
    pub fn find_mut(&mut self, id: &str) -> Option<&mut Sent> {
        let index = self.index_of(id)?;
        // A mail that the inbox has not fetched yet needs no mark: it will be returned with its latest event.
        let position = *self.position.get(id)?;
        if position < self.next_unfetched {
            self.changed.insert(position);
        }
        self.sent.get_mut(index)
    }

    /// Returns the next change for the inbox. Each change is returned once.
    pub(super) fn take_change(&mut self) -> Option<Change<'_>> {
        let dropped = self.counts.accepted_dropped;
        let at = |position: u64| self.sent.get(usize::try_from(position.checked_sub(dropped)?).ok()?);
        while let Some(position) = self.changed.pop_first() {
            if let Some(sent) = at(position) {
                return Some(Change::Event(sent));
            }
        }
        let position = self.next_unfetched.max(dropped);
        let sent = at(position)?;
        self.next_unfetched = position + 1;
        Some(Change::Accepted(sent))
    }

    /// The numbers of recorded and dropped entries.
    pub fn counts(&self) -> Counts {
        self.counts
    }

    /// The accepted mails as a JSON array, oldest first.
    pub fn accepted_json(&self) -> String {
        // Strings and numbers always serialise.
        serde_json::to_string(&self.sent).unwrap_or_default()
    }
}

/// The size of a mail's text and files, in bytes.
fn size_bytes(sent: &Sent) -> usize {
    let html = sent.mail.html.as_ref().map_or(0, String::len);
    let text = sent.mail.text.as_ref().map_or(0, String::len);
    let files = sent.mail.attachments.iter().filter_map(|file| file.bytes);
    html + text + sent.mail.subject.len() + files.sum::<usize>()
}

fn rfc3339<S: Serializer>(at: &Millis, out: S) -> Result<S::Ok, S::Error> {
    out.collect_str(at)
}

#[cfg(test)]
mod tests;
