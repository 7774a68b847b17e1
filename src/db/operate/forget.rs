//! Erases one person's data at their request (`sealpost forget`), without waiting for the retention period to end.
//!
//! Mails *to* the person are found by the hash of their address. Texts that merely *mention* the address have no index,
//! so there are three steps:
//!
//! 1. `search_inputs` searches unreadable (quarantined) input, the letterbox (the table where apps insert mail
//!    requests), and the team's notifications about web forms.
//! 2. `search_other_mails` searches the mails to other people.
//! 3. One transaction deletes the person's data and those mentions. Unfinished mails keep their data, and are counted
//!    in the result.
//!
//! A mail that has the person only in `cc` or `bcc` is somebody else's. It keeps its content, and the person is *taken
//! out* of it. That needs only hashes, so it is part of the same transaction, and a crash leaves nothing half done.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::cancel::BY_OPERATOR;
use super::message::LISTED_DATA_BYTES_MAX;
use super::operator_log::Attribution;
use crate::config::policy::Policy;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::{Handle, TransactionBuilder, read_all, read_first};
use crate::mail::family::HiddenFrom;
use crate::mail::json::read as read_json;
use crate::mail::message::address::Address;
use crate::mail::message::content::MailContent;
use crate::mail::sorting::Gather;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// The bytes of text that one round trip of the search reads. Its last text may go beyond that.
const PAGE_BYTES_MAX: usize = 2 * 1024 * 1024;
/// How many mails to other people one round trip searches, and the maximum number of such round trips.
const PAGE_CONTENTS_MAX: i64 = 5_000;
const PAGES_MAX: usize = 20;

/// The person to forget, with the options of the request.
#[derive(Clone, Copy)]
pub struct ErasureRequest<'a> {
    /// The hash of their address, under which their mails are stored.
    pub recipient_hash: &'a str,
    /// The address, by which everything else is found. In a restore, it is empty if it occurs nowhere in the backup.
    pub address: &'a Address,
    /// The hash of the address that receives notifications about web forms. Those mails contain the submitter's
    /// address.
    pub team_hash: &'a str,
    /// What the operator has chosen.
    pub options: ErasureOptions,
    /// The settings of the mail families, which determine whether a mail contains secrets such as one-time codes.
    pub policy: &'a Policy,
}

/// The options of an erasure. The operator log stores them as JSON.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ErasureOptions {
    /// Whether pledges (promised donations) and their forms stay, because financial records must be kept for years.
    pub keep_pledges: bool,
    /// Whether to first cancel waiting mails that have no other recipient.
    pub cancel_waiting: bool,
    /// Whether to also erase other people's mails that contain the address. This is optional, because the address might
    /// be in the footer of every mail.
    pub erase_elsewhere: bool,
}

impl ErasureRequest<'_> {
    /// Whether a mail's content contains the person's address.
    ///
    /// In a mail with secrets, only the sender and reply addresses are checked. A secret link that ends in an address,
    /// such as `/reset/CODE/ada@example.com`, is itself a valid address. An operator could otherwise search for such
    /// addresses to test guesses of the code. A mail that is hidden only from operators is searched whole, because
    /// most such mails have no secret, and an erasure must find what they say about the person.
    fn is_address_in(&self, family: &str, stored: Option<HiddenFrom>, body: &str) -> bool {
        let is_sensitive = self.policy.hidden_from(family, stored) == Some(HiddenFrom::Everybody);
        match MailContent::from_json(body) {
            Ok(content) if is_sensitive || !content.secrets().is_empty() => {
                let mut named = content.head.from.iter().chain(&content.head.reply_to);
                named.any(|other| self.address.is_in(&other.email))
            }
            _ => self.address.is_in(body),
        }
    }

    /// Whether an app's request for a mail has another recipient. If it is not JSON, any other address may be one.
    fn is_for_others(&self, request: &str) -> bool {
        let recipients = read_json(request.as_bytes()).map_or_else(
            |_| request.to_owned(),
            |json| Value::from_iter(["to", "cc", "bcc"].map(|name| json.get(name).cloned())).to_string(),
        );
        let is_other = |other: &Address| !other.email.eq_ignore_ascii_case(&self.address.email);
        Address::all_in(&recipients).iter().any(is_other)
    }
}

// The fields count rows. `leads` (demo requests), `applications` (to a programme) and `pledges` come from web forms. A
// *shared call* is a batch request to the provider, which also carries other people's mails.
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
#[derive_with(row)]
pub struct Retained {
    /// The person's own mails that wait to be sent, or wait for an operator.
    pub unfinished: usize,
    /// Unfinished mails to others, and letterbox rows, that contain the address.
    pub mentions: usize,
    /// The person's finished mails in a stored batch request that is still needed to send its other mails.
    pub shared: usize,
}

/// The search results: texts that contain the address, apart from mails to the person.
#[derive(Default)]
struct Mentions {
    /// The hashes of unreadable input.
    quarantined: Vec<String>,
    /// Invalid letterbox rows, as (id, edit count). The count detects a row that changed after the search.
    invalid_letterbox_rows: Vec<(String, i64)>,
    /// How many of those rows are for other people too.
    invalid_rows_for_others: usize,
    /// How many letterbox rows have yet to be processed.
    waiting_letterbox_rows: usize,
    /// The ids of the mails to others that are to be erased.
    mails_to_erase: Vec<String>,
    /// How many other mails contain the address, but are not to be erased.
    mails_kept: usize,
    /// Whether the search hit `PAGES_MAX` before reaching the oldest mail.
    is_cut_short: bool,
}

/// A waiting mail that was stopped. It is `unknown` if it may have gone out, and otherwise `canceled`.
#[derive_with(row)]
pub struct Stopped {
    /// The mail's id.
    pub id: String,
    /// Its state now.
    pub status: Status,
}

/// The result of forgetting a person.
pub struct Erasure {
    /// What was removed.
    pub removed: Removed,
    /// How many mails of other people the person was taken out of.
    pub taken_out: usize,
    /// How many of the removed mails and letterbox rows were for other people too.
    pub lost_by_others: usize,
    /// The waiting mails that were stopped.
    pub stopped: Vec<Stopped>,
    /// What had to stay.
    pub retained: Retained,
    /// How many mails to other people have the address, and were left alone.
    pub elsewhere: usize,
    /// False if the search hit `PAGES_MAX` before reaching the oldest mail.
    pub has_searched_all: bool,
    /// The keys of the removed attachments in the file store. The caller deletes their objects.
    pub objects: Vec<String>,
}

/// Deletes the content of finished mails, quarantined input, and the person's forms, invitations and similar records.
///
/// The mails' ids, states and times remain. So do suppressions, which store only a hash and must keep blocking mail.
///
/// The operation can be repeated after a lost response. It then removes what has arrived since.
pub async fn forget(
    database: &impl Database,
    request: ErasureRequest<'_>,
    by: &Attribution<'_>,
) -> Result<Erasure, DatabaseError> {
    let found = search(database, request, true).await?;
    let options = serde_json::to_string(&request.options).unwrap_or_default();
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_erasure(&by.with_selection(&options), request.recipient_hash));
    erase(database, transaction, request, found, by.now).await
}

/// Repeats an erasure in a restored database, as part of `transaction`.
pub(in crate::db) async fn forget_again(
    database: &impl Database,
    transaction: TransactionBuilder,
    request: ErasureRequest<'_>,
    now: Millis,
) -> Result<Retained, DatabaseError> {
    // Nobody reads how many mails to other people stay, so those are searched only in order to erase them.
    let found = search(database, request, request.options.erase_elsewhere).await?;
    Ok(erase(database, transaction, request, found, now).await?.retained)
}

/// The statement that logs an erasure. `by.selection` has its options.
pub(in crate::db) fn log_erasure(by: &Attribution<'_>, recipient_hash: &str) -> Statement {
    log_query!("operate/log_erasure", by, recipient_hash, selection = by.selection)
}

async fn search(
    database: &impl Database,
    request: ErasureRequest<'_>,
    reads_other_mails: bool,
) -> Result<Mentions, DatabaseError> {
    if request.address.email.is_empty() {
        return Ok(Mentions::default());
    }
    let mut found = search_inputs(database, request).await?;
    if reads_other_mails {
        found.is_cut_short = !search_other_mails(database, request, &mut found).await?;
    }
    Ok(found)
}

/// Adds the deletions to `transaction`, and runs it.
async fn erase(
    database: &impl Database,
    mut transaction: TransactionBuilder,
    request: ErasureRequest<'_>,
    found: Mentions,
    now: Millis,
) -> Result<Erasure, DatabaseError> {
    let recipient_hash = request.recipient_hash;
    let mentioning_ids = &json(&found.mails_to_erase);
    // Forms are stored under the address without its dots and `+tag`, so both spellings are needed.
    let (email, without_tag_and_dots) = (&request.address.lowercase(), &request.address.without_tag_and_dots());
    // `add` and `fetch` only collect statements. `fetch` returns a handle, with which the rows are read after `run`.
    // Canceling comes first, because only finished mails are erased.
    let stopped = request.options.cancel_waiting.then(|| {
        transaction.fetch(query!(
            "operate/forget_waiting",
            recipient_hash,
            now,
            cause = BY_OPERATOR
        ))
    });

    // Erase every stored part of the person's mails, and of the other mails that the search has selected.
    transaction.add(query!(
        "operate/forget_requests",
        urgent_families = request.policy.urgent_names(),
        recipient_hash,
        mentioning_ids,
        now
    ));
    let lost_by_others = transaction.fetch(query!("operate/count_lost_by_others", recipient_hash, mentioning_ids));
    let attachments = transaction.fetch(query!("operate/forget_attachments", recipient_hash, mentioning_ids));
    transaction.add(query!("operate/forget_secrets", recipient_hash, mentioning_ids));
    let contents = transaction.fetch(query!("operate/forget_contents", recipient_hash, mentioning_ids));

    // Take the person out of the mails that are left, which have them only in `cc` or `bcc`.
    let taken_out = take_out(&mut transaction, request, now);

    // Both kinds of mail lose their search text, and their part of a batch request that is never sent again.
    transaction.add(query!("operate/forget_search_texts", recipient_hash, mentioning_ids));
    let shared_calls = transaction.fetch(query!("operate/forget_in_requests", recipient_hash, mentioning_ids));

    // Erase the input that never became a mail.
    let quarantined = transaction.fetch(query!(
        "operate/forget_quarantined",
        hashes = json(&found.quarantined),
        now
    ));
    let letterbox = transaction.fetch(query!(
        "operate/forget_letterbox",
        letters = json(&found.invalid_letterbox_rows),
        now
    ));
    let refused_mails = transaction.fetch(query!("operate/forget_refused_mails", recipient_hash));

    // Erase the records of web forms and invitations.
    let leads = transaction.fetch(query!("operate/forget_lead", email));
    let invitations = transaction.fetch(query!("operate/forget_invitations", email));
    let applications = transaction.fetch(query!("operate/forget_applications", email, without_tag_and_dots));
    let pledges = transaction.fetch(query!(
        "operate/forget_pledges",
        email,
        without_tag_and_dots,
        keeps_pledges = request.options.keep_pledges
    ));
    let form_submissions = transaction.fetch(query!(
        "operate/forget_forms",
        email,
        without_tag_and_dots,
        keeps_pledges = request.options.keep_pledges
    ));

    let retained = transaction.fetch(query!("operate/count_not_erased", recipient_hash, mentioning_ids));
    let results = transaction.run(database).await?;

    let attachments: Vec<String> = results.all(&attachments)?;
    // A mail can have the person twice.
    let taken_out: BTreeSet<String> = results.all(&taken_out)?.into_iter().gather();
    let mut retained: Retained = results.one(&retained)?;
    let erased_rows = results.count(&letterbox)?;
    // An invalid letterbox row that was edited or processed since the search has not been erased. It is reported as
    // retained, like the rows that still wait, and the next run finds it.
    let changed_rows = found.invalid_letterbox_rows.len().saturating_sub(erased_rows);
    retained.mentions += found.waiting_letterbox_rows + changed_rows;

    Ok(Erasure {
        removed: Removed {
            contents: results.count(&contents)?,
            attachments: attachments.len(),
            quarantined: results.count(&quarantined)?,
            letterbox: erased_rows,
            leads: results.count(&leads)?,
            invitations: results.count(&invitations)?,
            applications: results.count(&applications)?,
            pledges: results.count(&pledges)?,
            form_submissions: results.count(&form_submissions)?,
            refused_mails: Some(results.count(&refused_mails)?).filter(|count| *count > 0),
            shared_calls: Some(results.count(&shared_calls)?).filter(|count| *count > 0),
        },
        taken_out: taken_out.len(),
        lost_by_others: results.one::<usize>(&lost_by_others)? + found.invalid_rows_for_others.min(erased_rows),
        stopped: results.all_or_empty(stopped)?,
        retained,
        elsewhere: found.mails_kept,
        has_searched_all: !found.is_cut_short,
        // An attachment that was stored in the database has an empty key.
        objects: attachments.into_iter().filter(|key| !key.is_empty()).collect(),
    })
}

/// Adds the statements that take the person out of finished mails. The handle has a mail's id for each of their entries.
fn take_out(transaction: &mut TransactionBuilder, request: ErasureRequest<'_>, now: Millis) -> Handle<String> {
    let (recipient_hash, urgent_families) = (request.recipient_hash, request.policy.urgent_names());
    let taken_out = transaction.fetch(query!(
        "operate/forget_recipients",
        recipient_hash,
        urgent_families,
        now
    ));
    transaction.add(query!("operate/forget_in_replies", recipient_hash));
    transaction.add(query!("operate/forget_in_details", recipient_hash));
    transaction.add(query!("operate/forget_in_contents", recipient_hash));
    transaction.add(query!(
        "operate/forget_unused_requests",
        recipient_hash,
        urgent_families,
        now
    ));
    taken_out
}

/// The newest stored mail that has the address with this hash.
pub async fn newest_content(
    database: &impl Database,
    recipient_hash: &str,
) -> Result<Option<StoredMail>, DatabaseError> {
    read_first(
        database,
        query!(
            "operate/newest_content",
            recipient_hash,
            data_bytes_max = LISTED_DATA_BYTES_MAX
        ),
    )
    .await
}

/// Searches the quarantine, the letterbox and form notifications. SQL preselects by two fragments of the address, and
/// Rust checks for the whole address.
async fn search_inputs(database: &impl Database, request: ErasureRequest<'_>) -> Result<Mentions, DatabaseError> {
    #[derive_with(row)]
    struct Text {
        kind: String,
        id: String,
        edits: i64,
        bytes: usize,
        text: String,
    }
    let [local_word, domain_label] = &request.address.literal_parts();
    let mut found = Mentions::default();
    let (mut after_kind, mut after_id) = (String::new(), String::new());
    loop {
        let page = query!(
            "operate/texts_to_search",
            recipient_hash = request.recipient_hash,
            team_hash = request.team_hash,
            local_word,
            domain_label,
            after_kind = &after_kind,
            after_id = &after_id,
            bytes_max = PAGE_BYTES_MAX
        );
        let mut page_bytes = 0;
        let texts: Vec<Text> = read_all(database, page).await?;
        for candidate in texts {
            page_bytes += candidate.bytes;
            let (kind, id) = (candidate.kind, candidate.id);
            if request.address.is_in(&candidate.text) {
                match kind.as_str() {
                    "parked" => found.quarantined.push(id.clone()),
                    "refused" => {
                        found.invalid_letterbox_rows.push((id.clone(), candidate.edits));
                        found.invalid_rows_for_others += usize::from(request.is_for_others(&candidate.text));
                    }
                    "waiting" => found.waiting_letterbox_rows += 1,
                    // The remaining kind is a form notification.
                    _ => found.mails_to_erase.push(id.clone()),
                }
            }
            (after_kind, after_id) = (kind, id);
        }
        // Only the size limit cuts a page short, so a page below it is the last.
        if page_bytes < PAGE_BYTES_MAX {
            return Ok(found);
        }
    }
}

/// Searches mails to other people for the address, newest first, and adds the hits to `found`. Returns whether every
/// mail was searched.
///
/// A page covers `PAGE_CONTENTS_MAX` mails, but only its hits are returned. They do not show where the page ended, so a
/// second statement finds the start of the next one.
async fn search_other_mails(
    database: &impl Database,
    request: ErasureRequest<'_>,
    found: &mut Mentions,
) -> Result<bool, DatabaseError> {
    #[derive_with(row)]
    struct Hit {
        /// The content's rowid, which serves as the cursor.
        place: i64,
        bytes: usize,
        id: String,
        family: String,
        hidden_from: Option<HiddenFrom>,
        body: String,
    }
    let email = request.address.lowercase();
    // SQL looks only for the part before a Punycode label, because the text may spell that domain in Unicode.
    let literal = email.split("xn--").next().unwrap_or_default();
    let mut page_start = i64::MAX;
    for _ in 0..PAGES_MAX {
        let mut transaction = TransactionBuilder::read();
        let hits = transaction.fetch(query!(
            "operate/contents_to_search",
            first = page_start,
            rows_max = PAGE_CONTENTS_MAX,
            literal,
            recipient_hash = request.recipient_hash,
            bytes_max = PAGE_BYTES_MAX
        ));
        let row_after_page = transaction.fetch(query!(
            "operate/content_after",
            first = page_start,
            rows_max = PAGE_CONTENTS_MAX
        ));
        let results = transaction.run(database).await?;
        let mut next_page_start: Option<i64> = results.first(&row_after_page)?;
        let mut page_bytes = 0;
        for hit in results.all::<Hit>(&hits)? {
            page_bytes += hit.bytes;
            if page_bytes >= PAGE_BYTES_MAX {
                // The size limit has cut this page short, so the next one starts just below this hit.
                next_page_start = Some(hit.place - 1);
            }
            if !request.is_address_in(&hit.family, hit.hidden_from, &hit.body) || found.mails_to_erase.contains(&hit.id)
            {
                continue;
            }
            if request.options.erase_elsewhere {
                found.mails_to_erase.push(hit.id);
            } else {
                found.mails_kept += 1;
            }
        }
        let Some(next) = next_page_start else { return Ok(true) };
        page_start = next;
    }
    Ok(false)
}
