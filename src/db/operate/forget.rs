//! Removes one person's data at their request, before its retention ends.

use serde::Serialize;

use super::cancel::BY_OPERATOR;
use super::operator_log::{Attribution, line};
use super::reveal::LISTED_DATA_BYTES_MAX;
use crate::config::policy::Policy;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::{TransactionBuilder, read_all, read_first};
use crate::mail::message::address::Address;
use crate::mail::message::content::MailContent;
use crate::mail::status::Status;
use crate::ports::database::{Database, DatabaseError};

/// The bytes of text that one round trip of the search reads. Its last text may go beyond that.
const PAGE_BYTES_MAX: usize = 2 * 1024 * 1024;
/// The letters to other people that one round trip looks through, and the most such round trips.
const PAGE_CONTENTS_MAX: i64 = 5_000;
const PAGES_MAX: usize = 20;

/// Who is meant.
#[derive(Clone, Copy, Debug)]
pub struct Person<'a> {
    /// The recipient's hash, as mails have it.
    pub recipient_hash: &'a str,
    /// The address, by which everything else is found.
    pub address: &'a Address,
    /// The hash of the team's address. Mails to the team name the sender of a form.
    pub team_hash: &'a str,
    /// Whether pledges and their forms stay, because accounts have to be kept for years.
    pub keeps_pledges: bool,
    /// Whether the mails that wait for them alone are canceled first.
    pub cancels_waiting: bool,
    /// Whether every letter goes that has their address. It may stand in the footer of all mails.
    pub erases_elsewhere: bool,
    /// The families, which say whose mails have secrets.
    pub policy: &'a Policy,
}

impl Person<'_> {
    /// Whether a letter has their address. In one with secrets only the sender and the reply addresses count: a link with
    /// an address at its end is itself a valid address, so a hit could confirm a guess at its code.
    fn is_named_in(&self, family: &str, body: &str) -> bool {
        match MailContent::from_json(body) {
            Ok(content) if self.policy.has_secrets(family, &content) => {
                let mut named = content.head.from.iter().chain(&content.head.reply_to);
                named.any(|other| self.address.is_in(&other.email))
            }
            _ => self.address.is_in(body),
        }
    }
}

/// How much was removed, kind by kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[allow(missing_docs, reason = "the fields are the tables, documented in the migrations")]
pub struct Removed {
    #[serde(rename = "letters")]
    pub contents: usize,
    pub attachments: usize,
    #[serde(rename = "parked")]
    pub quarantined: usize,
    pub letterbox: usize,
    pub leads: usize,
    pub applications: usize,
    pub invitations: usize,
    pub pledges: usize,
    pub form_submissions: usize,
    /// Stored requests of shared calls from which the person's mails were erased. It is left out if there were none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shared_calls: Option<usize>,
    /// Notes of refused mails to the person. It is left out if there were none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refused_mails: Option<usize>,
}

/// The mails whose data had to stay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Kept {
    /// The person's own that wait to be sent, or for an operator.
    pub unfinished: usize,
    /// Those that name the person and are not finished: mails to others, and letters in the letterbox.
    pub mentions: usize,
    /// Finished ones in a shared request that other mails may still be sent with.
    pub shared: usize,
}

/// The texts that name a person, who is not known to be their recipient.
#[derive(Debug, Default)]
struct Found {
    /// The hashes of unreadable input.
    quarantined: Vec<String>,
    /// Refused letters of the letterbox, each with the number of its edits.
    refused: Vec<(String, i64)>,
    /// How many letters wait in the letterbox.
    waiting: usize,
    /// The ids of the mails to others that are to be erased.
    naming_mails: Vec<String>,
    /// How many further mails have the address.
    elsewhere: usize,
}

/// A waiting mail that was stopped. It is `unknown` if it may have gone out, and otherwise `canceled`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are the columns of the outbox")]
#[derive_with(row)]
pub struct Stopped {
    pub id: String,
    pub status: Status,
}

/// The result of forgetting a person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forgotten {
    /// What was removed.
    pub removed: Removed,
    /// The waiting mails that were stopped.
    pub stopped: Vec<Stopped>,
    /// What had to stay.
    pub kept: Kept,
    /// How many mails to other people have the address, and were left alone.
    pub elsewhere: usize,
    /// Whether the search has reached the oldest letter.
    pub has_searched_all: bool,
    /// The keys of the removed attachments in the file store. The caller deletes their objects.
    pub objects: Vec<String>,
}

/// Removes the content of finished mails, unreadable input, and the rows of the flows. The mails stay as ids, states
/// and times. The suppressions stay by hash, so that they still apply.
///
/// The operation can be repeated after a lost response. It then removes what has arrived since.
pub async fn forget(
    database: &impl Database,
    person: Person<'_>,
    by: &Attribution<'_>,
) -> Result<Forgotten, DatabaseError> {
    let mut found = search(database, person).await?;
    let has_searched_all = search_contents(database, person, &mut found).await?;
    let (recipient_hash, naming_mails) = (person.recipient_hash, json(&found.naming_mails));
    let (email, counted_as) = (person.address.hash_input(), person.address.counted_as());
    let (email, counted_as) = (email.as_str(), counted_as.as_str());
    let mut transaction = TransactionBuilder::write();
    let stopped = person.cancels_waiting.then(|| {
        transaction.fetch(query!(
            "operate/forget_waiting",
            recipient_hash = recipient_hash,
            now = by.now,
            cause = BY_OPERATOR
        ))
    });
    transaction.add(query!(
        "operate/forget_search_texts",
        recipient_hash = recipient_hash,
        naming_mails = &naming_mails
    ));
    let attachments = transaction.fetch(query!(
        "operate/forget_attachments",
        recipient_hash = recipient_hash,
        naming_mails = &naming_mails
    ));
    transaction.add(query!(
        "operate/forget_secrets",
        recipient_hash = recipient_hash,
        naming_mails = &naming_mails
    ));
    transaction.add(query!(
        "operate/forget_requests",
        recipient_hash = recipient_hash,
        naming_mails = &naming_mails
    ));
    let shared_calls = transaction.fetch(query!(
        "operate/forget_in_requests",
        recipient_hash = recipient_hash,
        naming_mails = &naming_mails
    ));
    let contents = transaction.fetch(query!(
        "operate/forget_contents",
        recipient_hash = recipient_hash,
        naming_mails = &naming_mails
    ));
    let quarantined = transaction.fetch(query!(
        "operate/forget_quarantined",
        hashes = json(&found.quarantined),
        now = by.now
    ));
    let letterbox = transaction.fetch(query!(
        "operate/forget_letterbox",
        letters = json(&found.refused),
        now = by.now
    ));
    let refused_mails = transaction.fetch(query!("operate/forget_refused_mails", recipient_hash = recipient_hash));
    let leads = transaction.fetch(query!("operate/forget_lead", email = email));
    let invitations = transaction.fetch(query!("operate/forget_invitations", email = email));
    let applications = transaction.fetch(query!(
        "operate/forget_applications",
        email = email,
        counted_as = counted_as
    ));
    let pledges = transaction.fetch(query!(
        "operate/forget_pledges",
        email = email,
        counted_as = counted_as,
        keeps_pledges = person.keeps_pledges
    ));
    let form_submissions = transaction.fetch(query!(
        "operate/forget_forms",
        email = email,
        counted_as = counted_as,
        keeps_pledges = person.keeps_pledges
    ));
    let kept = transaction.fetch(query!(
        "operate/still_owed_to",
        recipient_hash = recipient_hash,
        naming_mails = &naming_mails
    ));
    transaction.add(line(by, "person_forgotten", person.recipient_hash, "forgotten"));
    let results = transaction.run(database).await?;
    let attachments: Vec<String> = results.all(&attachments)?;
    let kept: Kept = results.one(&kept)?;
    let letterbox = results.count(&letterbox)?;
    // A refused letter that has been changed or adopted since it was read is found by the next run.
    let in_letterbox = found
        .waiting
        .saturating_add(found.refused.len().saturating_sub(letterbox));
    Ok(Forgotten {
        removed: Removed {
            contents: results.count(&contents)?,
            attachments: attachments.len(),
            quarantined: results.count(&quarantined)?,
            letterbox,
            leads: results.count(&leads)?,
            invitations: results.count(&invitations)?,
            applications: results.count(&applications)?,
            pledges: results.count(&pledges)?,
            form_submissions: results.count(&form_submissions)?,
            refused_mails: Some(results.count(&refused_mails)?).filter(|count| *count > 0),
            shared_calls: Some(results.count(&shared_calls)?).filter(|count| *count > 0),
        },
        stopped: stopped.map_or(Ok(Vec::new()), |stopped| results.all(&stopped))?,
        kept: Kept {
            mentions: kept.mentions.saturating_add(in_letterbox),
            ..kept
        },
        elsewhere: found.elsewhere,
        has_searched_all,
        objects: attachments.into_iter().filter(|key| !key.is_empty()).collect(),
    })
}

/// The newest stored mail to the recipient with this hash.
pub async fn newest_content(
    database: &impl Database,
    recipient_hash: &str,
) -> Result<Option<StoredMail>, DatabaseError> {
    read_first(
        database,
        query!(
            "operate/newest_content",
            recipient_hash = recipient_hash,
            data_bytes_max = LISTED_DATA_BYTES_MAX
        ),
    )
    .await
}

/// Reads the texts that may name a person, and finds those that have the whole address. It changes nothing.
async fn search(database: &impl Database, person: Person<'_>) -> Result<Found, DatabaseError> {
    #[derive_with(row)]
    struct Text {
        kind: String,
        id: String,
        edits: i64,
        bytes: usize,
        text: String,
    }
    let [word, label] = person.address.literal_parts();
    let (mut found, mut after) = (Found::default(), (String::new(), String::new()));
    loop {
        let page = query!(
            "operate/texts_to_search",
            recipient_hash = person.recipient_hash,
            team_hash = person.team_hash,
            word = word.as_str(),
            label = label.as_str(),
            after_kind = after.0.as_str(),
            after_id = after.1.as_str(),
            bytes_max = PAGE_BYTES_MAX
        );
        let mut bytes = 0usize;
        let texts: Vec<Text> = read_all(database, page).await?;
        for one in texts {
            bytes = bytes.saturating_add(one.bytes);
            let (kind, id) = (one.kind, one.id);
            match kind.as_str() {
                _ if !person.address.is_in(&one.text) => {}
                "parked" => found.quarantined.push(id.clone()),
                "refused" => found.refused.push((id.clone(), one.edits)),
                "waiting" => found.waiting = found.waiting.saturating_add(1),
                _ => found.naming_mails.push(id.clone()),
            }
            after = (kind, id);
        }
        if bytes < PAGE_BYTES_MAX {
            return Ok(found);
        }
    }
}

/// Adds the mails to other people that have the address, and returns whether it has seen all.
async fn search_contents(
    database: &impl Database,
    person: Person<'_>,
    found: &mut Found,
) -> Result<bool, DatabaseError> {
    #[derive_with(row)]
    struct Hit {
        place: i64,
        bytes: usize,
        id: String,
        family: String,
        body: String,
    }
    let email = person.address.hash_input();
    // A text may spell an international domain in its own letters.
    let literal = email.split("xn--").next().unwrap_or_default();
    let mut first = i64::MAX;
    for _ in 0..PAGES_MAX {
        let mut transaction = TransactionBuilder::read();
        let hits = transaction.fetch(query!(
            "operate/contents_to_search",
            first = first,
            rows_max = PAGE_CONTENTS_MAX,
            literal = literal,
            recipient_hash = person.recipient_hash,
            bytes_max = PAGE_BYTES_MAX
        ));
        let after = transaction.fetch(query!(
            "operate/content_after",
            first = first,
            rows_max = PAGE_CONTENTS_MAX
        ));
        let results = transaction.run(database).await?;
        let (mut next, mut bytes): (Option<i64>, usize) = (results.first(&after)?, 0);
        for hit in results.all::<Hit>(&hits)? {
            bytes = bytes.saturating_add(hit.bytes);
            if bytes >= PAGE_BYTES_MAX {
                next = Some(hit.place.saturating_sub(1));
            }
            if !person.is_named_in(&hit.family, &hit.body) || found.naming_mails.contains(&hit.id) {
                continue;
            }
            if person.erases_elsewhere {
                found.naming_mails.push(hit.id);
            } else {
                found.elsewhere = found.elsewhere.saturating_add(1);
            }
        }
        let Some(next) = next else { return Ok(true) };
        first = next;
    }
    Ok(false)
}
