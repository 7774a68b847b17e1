//! The consumer's first round trip: claim what is due, and read all that decides about it.

use std::collections::BTreeMap;

use super::standing::{self, MailState};
use crate::db::facts::Facts;
use crate::db::query::json;
use crate::db::row::row;
use crate::db::transaction::TransactionBuilder;
use crate::mail::next_step::{Mail, Program, Surroundings};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Mails that one claim takes at most beyond its first request: what is claimed is settled in one transaction.
const MAILS_MAX: i64 = 500;

/// What a claim asks for.
#[derive(Clone, Debug)]
pub struct ClaimRequest<'a> {
    /// The mails that the delivered envelopes point to, each once.
    pub ids: &'a [&'a str],
    /// Proof of this claim, fresh and secret.
    pub token: &'a str,
    /// Now.
    pub now: Millis,
    /// When the claim ends by itself.
    pub expires_at: Millis,
    /// When the relay looks at what was claimed and not settled: later, since clocks differ.
    pub relay_at: Millis,
    /// At most so many calls. A hundred mails of a family that goes out in lists are one.
    pub calls_max: usize,
    /// At most so many where a mail that has to run alone is among the ids: it must fit into the invocation, too, or a steady
    /// stream of others would keep it waiting for ever.
    pub calls_beside_suspects: usize,
    /// At most this many bytes of letters with their attachments and of requests; the first one may be larger.
    pub bytes_max: usize,
    /// Claims mails whose last claim ended without a settle, and only those.
    pub alone: bool,
    /// JSON array of families whose mails go out together.
    pub list_families: &'a str,
}

/// What a claimed mail is to say.
#[derive(Clone, Debug)]
pub struct StoredLetter {
    /// The mail.
    pub id: String,
    /// The letter as JSON; only where nothing is frozen yet.
    pub letter: Option<String>,
    /// The recipient's time zone as the letter names it; empty where nobody can tell whether it names one.
    pub time_zone: Option<String>,
    /// True where the letter names a sender.
    pub own_sender: bool,
    /// The attachments as a JSON list; only where nothing is frozen yet, and there are some.
    pub attachments: Option<String>,
}

row!(StoredLetter {
    id,
    letter,
    time_zone,
    own_sender,
    attachments
});

/// A request that is frozen, of which the claim holds every open mail.
#[derive(Clone, Debug)]
pub struct FrozenRequest {
    /// Its idempotency key.
    pub id: String,
    /// How many mails it carries.
    pub mails: usize,
    /// The bytes that go out.
    pub body: String,
    /// When the provider may first have seen it (Unix ms).
    pub first_call_at: Option<i64>,
    /// True where a mail of it is sent, or nobody knows: the provider may have accepted it.
    pub may_be_accepted: bool,
    /// True where a mail of it has ended and was not sent: it must not go out any more.
    pub has_ended_mails: bool,
}

row!(FrozenRequest {
    id,
    mails,
    body,
    first_call_at,
    may_be_accepted,
    has_ended_mails
});

/// What the claim brought.
#[derive(Clone, Debug)]
pub struct Claimed<'a> {
    /// Ours now, the most urgent first. Being in this list is the one proof of the claim.
    pub mails: Vec<Mail>,
    /// What decides about them.
    pub surroundings: Surroundings<'a>,
    /// Their letters.
    pub letters: Vec<StoredLetter>,
    /// Their frozen requests.
    pub requests: Vec<FrozenRequest>,
    /// From when on each bucket of the pace has room (Unix ms).
    pub free_at: BTreeMap<String, i64>,
    /// Where every mail of the ids stands that exists.
    pub standings: Vec<MailState>,
}

/// "Which of these mails may I decide about, and what is there to know?"
///
/// Repeatable: a second run finds what the first one took by its token, and takes no more.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn claim<'a>(
    database: &impl Database,
    request: &ClaimRequest<'_>,
    program: Program<'a>,
) -> Result<Claimed<'a>, DatabaseError> {
    struct Bucket {
        name: String,
        next_free_at: i64,
    }
    row!(Bucket { name, next_free_at });
    let token = request.token;
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(query!(
        "consume/claim",
        ids = json(&request.ids),
        token = token,
        now = request.now,
        expires_at = request.expires_at,
        relay_at = request.relay_at,
        alone = request.alone,
        list_families = request.list_families,
        calls_max = request.calls_max,
        calls_beside_suspects = request.calls_beside_suspects,
        bytes_max = request.bytes_max,
        mails_max = MAILS_MAX
    ));
    let letters = transaction.fetch(query!(
        "consume/letters",
        token = token,
        lone_deaths_max = program.lone_deaths_max
    ));
    let requests = transaction.fetch(query!(
        "consume/requests",
        token = token,
        lone_deaths_max = program.lone_deaths_max
    ));
    let buckets = transaction.fetch::<Bucket>(query!(
        "consume/pace",
        providers = json(&program.providers.open().collect::<Vec<_>>()),
        token = token
    ));
    let standings = transaction.fetch(standing::of(request.ids, token, request.now));
    let facts = Facts::fetch(&mut transaction, &[], Some(token));
    let results = transaction.run(database).await?;
    let (mails, mut surroundings) = facts.read(&results, program)?;
    surroundings.is_dequeued = true;
    let buckets = results.all(&buckets)?;
    Ok(Claimed {
        mails,
        surroundings,
        letters: results.all(&letters)?,
        requests: results.all(&requests)?,
        free_at: buckets.into_iter().map(|one| (one.name, one.next_free_at)).collect(),
        standings: results.all(&standings)?,
    })
}
