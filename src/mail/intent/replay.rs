//! Parses the body of a replay: intents as at the intake, and the replay's name.

use serde_json::Value;

use super::request::{REVISION_INVALID, check_family, is_field};
use super::{BODY_BYTES_MAX, FamilyLookup, FamilyShape, Intent, IntentRequest, read_document, refuse_too_many_files};
use crate::mail::codes::{FieldCode, RefusalCode};
use crate::mail::message::attachment::Upload;
use crate::mail::message::fields::{self, Fields};
use crate::mail::message::recipients::{self, Recipients};
use crate::mail::problem::{Fault, Pointer, Problem, Problems};
use crate::mail::proof::identity::{self, Identity};

/// Intents in one request of a replay. An operator drives it, and 4 MiB hold this many usual letters.
pub const REPLAY_INTENTS_MAX: usize = 500;

/// Characters of a replay's name; it stands in logs and in events.
pub const BATCH_CHARS_MAX: usize = 64;

const LIST_EXPECTED: Fault = Fault::new(FieldCode::ReplayIntentsExpected, "Send a list of 1 to 500 intents.");
const BATCH_INVALID: Fault = Fault::new(
    FieldCode::ReplayBatchInvalid,
    "Send a name of 1 to 64 letters, digits, dots, underscores and hyphens that names nobody.",
);
const MODE_INVALID: Fault = Fault::new(
    FieldCode::ReplayModeInvalid,
    "Send send or backfill, or leave the field out.",
);
const FLAG_EXPECTED: Fault = Fault::new(FieldCode::FlagExpected, "Send true or false, or leave the field out.");

/// What a replay does with facts that are new.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayMode {
    /// Records their mails for sending, as the intake does.
    Send,
    /// Records that another system sent them.
    Backfill,
}

impl ReplayMode {
    /// The word in JSON and in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Send => "send",
            Self::Backfill => "backfill",
        }
    }
}

/// An intent without its content: all that is kept of a mail that another system sent.
#[derive(Clone, PartialEq, Eq)]
pub struct Fact {
    /// The family's name.
    pub family: String,
    /// The prefix of its row's id.
    pub prefix: String,
    /// The business key or the caller's key.
    pub identity: Identity,
    /// Counted by the producer.
    pub revision: u32,
    /// Who got the mail.
    pub recipients: Recipients,
}

/// The entries of a replay, by its mode.
#[derive(Clone, PartialEq, Eq)]
pub enum Replayed {
    /// Mails that are owed.
    Intents(Vec<Intent>),
    /// Mails that another system sent.
    Facts(Vec<Fact>),
}

/// One request of a replay.
#[derive(Clone, PartialEq, Eq)]
pub struct ReplayRequest {
    /// The name of the replay: 1 to [`BATCH_CHARS_MAX`] letters, digits, dots, underscores and hyphens.
    pub batch: String,
    /// Whether it is a dry run, which only counts.
    pub dry_run: bool,
    /// Its entries.
    pub replayed: Replayed,
}

/// Reads `{"batch": ..., "mode": ..., "dryRun": ..., "intents": [...]}`: the request, or everything that is wrong with it.
///
/// # Errors
/// As for [`super::parse_intents`].
pub fn parse_replay(body: &[u8], uploads: &[Upload], families: &dyn FamilyLookup) -> Result<ReplayRequest, Problem> {
    let root = Pointer::default();
    let document = read_document(body, BODY_BYTES_MAX)?;
    let mut problems = Problems::default();
    let request = check(&document, &root, uploads, families, &mut problems);
    problems.into_result(RefusalCode::IntentsInvalid)?;
    let mut request = request.ok_or_else(|| Problem::new(RefusalCode::IntentsInvalid))?;
    if let Replayed::Intents(intents) = &mut request.replayed {
        refuse_too_many_files(intents, families);
    }
    Ok(request)
}

fn check(
    document: &Value,
    root: &Pointer,
    uploads: &[Upload],
    families: &dyn FamilyLookup,
    problems: &mut Problems,
) -> Option<ReplayRequest> {
    let known = |name: &str| matches!(name, "batch" | "mode" | "dryRun" | "intents");
    let fields = Fields::open(document, root, known, problems)?;
    let batch = fields.required("batch", problems, batch);
    let mode = fields.optional("mode", problems, |value| match fields::text(value)? {
        "send" => Ok(ReplayMode::Send),
        "backfill" => Ok(ReplayMode::Backfill),
        _ => Err(MODE_INVALID),
    });
    let dry_run = fields.optional("dryRun", problems, |value| value.as_bool().ok_or(FLAG_EXPECTED));
    let list = fields.required("intents", problems, |value| match value.as_array() {
        Some(list) if (1..=REPLAY_INTENTS_MAX).contains(&list.len()) => Ok(list),
        _ => Err(LIST_EXPECTED),
    });
    let place = fields.place("intents");
    let replayed = match mode.unwrap_or(ReplayMode::Send) {
        ReplayMode::Send => Replayed::Intents(each(list?, &place, problems, |request, problems| {
            IntentRequest { uploads, ..request }.check(families, problems)
        })),
        ReplayMode::Backfill => Replayed::Facts(each(list?, &place, problems, |request, problems| {
            fact(&request, families, problems)
        })),
    };
    Some(ReplayRequest {
        batch: batch?,
        dry_run: dry_run.unwrap_or(false),
        replayed,
    })
}

/// Checks a replay's name, which must be safe in a log, an event and a path.
fn batch(value: &Value) -> Result<String, Fault> {
    let text = fields::text(value)?;
    is_batch(text).then(|| text.to_owned()).ok_or(BATCH_INVALID)
}

/// Whether a text can be the name of a replay at all.
pub(crate) fn is_batch(text: &str) -> bool {
    let legal = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'_' | b'-');
    (1..=BATCH_CHARS_MAX).contains(&text.len()) && text.bytes().all(legal)
}

fn each<'a, T>(
    list: &'a [Value],
    place: &Pointer,
    problems: &mut Problems,
    check: impl Fn(IntentRequest<'a>, &mut Problems) -> Option<T>,
) -> Vec<T> {
    let mut checked = Vec::with_capacity(list.len());
    for (index, value) in list.iter().enumerate() {
        if problems.is_full() {
            break;
        }
        let request = IntentRequest {
            place: place.index(index),
            ..IntentRequest::new(value)
        };
        checked.extend(check(request, problems));
    }
    checked
}

/// Checks an entry of a backfill. Its content is not checked, because it is not stored.
fn fact(request: &IntentRequest<'_>, families: &dyn FamilyLookup, problems: &mut Problems) -> Option<Fact> {
    let fields = Fields::open(request.value, &request.place, is_field, problems)?;
    let family = check_family(&fields, families, problems);
    let identity = identity::check(&fields, family.map(FamilyShape::key_fields), problems);
    let revision = fields.optional("revision", problems, |value| {
        let number = value.as_u64().and_then(|number| u32::try_from(number).ok());
        number.ok_or(REVISION_INVALID)
    });
    let recipients = recipients::check(&fields, false, problems);
    let family = family?;
    Some(Fact {
        family: family.name.clone(),
        prefix: family.prefix.clone(),
        identity: identity?,
        revision: revision.unwrap_or(0),
        recipients: recipients?,
    })
}
