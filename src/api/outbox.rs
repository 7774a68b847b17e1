//! `POST /v1/outbox`: an app hands over the rows of the outbox in its own database, and learns which it can delete.
//! Its header `Sealpost-Sweep` says that the app will report its sweeps, or is such a report. `table_mark.rs`
//! decides whether the table is the caller's.

use futures_util::future::join;
use serde_json::Value;

use super::refusals::{RefusedMails, code_of, count_refusals};
use super::table_mark;
use crate::config::Config;
use crate::db::monitoring::refusals::Refusal;
use crate::db::monitoring::sweeps;
use crate::http::message::{Request, Response};
use crate::http::responses::responses;
use crate::mail::blame::Blame;
use crate::mail::codes::{FieldCode, LogCode, RefusalCode};
use crate::mail::intent::{BODY_BYTES_MAX, INTENTS_MAX, read_document};
use crate::mail::message::address::Address;
use crate::mail::message::fields::{self, Member, request};
use crate::mail::order::Order;
use crate::mail::problem::{Fault, FieldError, Problem, Problems};
use crate::mail::proof::keys::recipient_hash;
use crate::mail::row_budget::OVER_BUDGET;
use crate::mail::time::Millis;
use crate::mail::trouble::RefusalKind;
use crate::operate::handler::Failure;
use crate::pipeline::intake::IntakeError;
use crate::pipeline::intake::app_outbox::{Row, Verdict, record, settings_hash};
use crate::ports::database::DatabaseError;
use crate::ports::{Log as _, World};

const ROWS_EXPECTED: Fault = Fault::new(FieldCode::IntentsExpected, "Send a list of at most 100 rows.");
const TIME_EXPECTED: Fault = Fault::new(FieldCode::TimeInvalid, "Send a whole number of Unix milliseconds.");
const SEQ_EXPECTED: Fault = Fault::new(FieldCode::ReplaceInvalid, "Send a whole number.");
/// The `id` of a row that has no mail.
const NO_MAIL: &str = "none";

request! {
    /// Committed rows of an app's outbox, oldest first. An empty list only asks for `settings`, or reports a sweep.
    #[schemars(example = serde_json::json!({ "rows": [{
        "committedAt": 1_798_794_000_000_i64,
        "intent": r#"{"family":"notice","idempotencyKey":"order-1042-paid","to":"ada@example.org","content":{"subject":"Your order","text":"Thank you."}}"#,
    }] }))]
    struct OutboxRequest<'a> {
        #[schemars(length(max = INTENTS_MAX))]
        rows: Vec<OutboxRow<'static>>,
    }

    struct OutboxRow<'a> {
        /// When the app stored it, in Unix ms. The mail's delay and default deadline count from then.
        committed_at: i64,
        /// Its place in its table, which orders the rows of one key that have the same time.
        seq: Option<i64>,
        /// One intent, as a JSON text. With `"cancel": true` it has only a family and a key, and ends that key's mails.
        intent: String,
        /// Records a new mail as canceled, so that no later hand-over sends it. A known mail stays as it is.
        canceled: Option<bool>,
    }
}

pub(super) async fn respond<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Result<Response, Failure> {
    request.require_json("Send the rows as application/json.")?;
    let rows = parse(request.require_body("Send fewer rows: a request holds 4 MiB.")?)?;
    table_mark::check(world, config, request).await?;
    let (recorded, watched) = join(record(world, config, &rows), watch_sweeps(world, config, request)).await;
    match watched {
        Err(error) if rows.is_empty() => return Err(error.into()),
        // The rows matter more, and the next request says it again.
        Err(error) => world.log().warn(LogCode::DatabaseFailed, error.code()),
        Ok(()) => {}
    }
    if let Err(IntakeError::Database(DatabaseError::OverBudget)) = recorded {
        count_refusals(world, config, &over_budget(config, &rows).list).await;
    }
    let (verdicts, to_publish) = recorded?;
    let results = Vec::from_iter(verdicts.iter().map(OutboxResult::of));

    let mut refused = RefusedMails::new(config);
    for ((row, verdict), result) in rows.iter().zip(&verdicts).zip(&results) {
        let Some(OutboxRefusal { code, errors }) = result.refusal.filter(|_| !row.is_canceled) else {
            continue;
        };
        let (mail, _) = row.read().unwrap_or_default();
        let path = errors.first().map(|error| error.path.as_str());
        refused.add(&mail, family_of(&mail), code_of(code, errors), path);
        if let Some(refusal) = refused.list.last_mut() {
            note_loss(refusal, row, verdict, config);
        }
    }
    count_refusals(world, config, &refused.list).await;

    let body = OutboxResults {
        rows: results,
        settings: settings_hash(config),
    };
    Ok(Response::json(200, body).then_publish(to_publish))
}

/// Any other value of the header is ignored, so that it stops no mail.
async fn watch_sweeps(world: &impl World, config: &Config, request: &Request<'_>) -> Result<(), DatabaseError> {
    match (&config.caller, request.header("sealpost-sweep")) {
        (Some(app), Some("expected")) => sweeps::expect(world.database(), &app.name, world.now()).await,
        (Some(app), Some("done")) => sweeps::note(world.database(), &app.name, world.now()).await,
        _ => Ok(()),
    }
}

/// Nobody has seen an error, so a refused row is a lost mail, unless it repeats one or its address is mistyped.
fn note_loss(refusal: &mut Refusal, row: &Row, verdict: &Verdict, config: &Config) {
    let kind = match verdict {
        Verdict::RefusedChange(objection) => {
            // Whoever has mistyped the address, the person may have lost the mail that waited.
            if refusal.fault.is_address() {
                refusal.fault = Blame::Unclear;
            }
            if objection.depends_on_settings {
                RefusalKind::ChangeForNow
            } else {
                RefusalKind::ChangeForGood
            }
        }
        Verdict::Refused(_) if refusal.fault.is_address() => RefusalKind::Harmless,
        Verdict::Refused(objection) if objection.depends_on_settings => RefusalKind::RowForNow,
        Verdict::Refused(_) => RefusalKind::RowForGood,
        Verdict::Recorded(_) | Verdict::Done | Verdict::Repeated(_) => RefusalKind::Harmless,
    };
    refusal.kind = kind as u8;
    if refusal.code == RefusalCode::KeyKnownWithOtherFingerprint.as_str() {
        "key".clone_into(&mut refusal.field);
    }
    // Sweeps may offer a row several times.
    if refusal.hashes.is_empty() && kind != RefusalKind::Harmless {
        let whole = Address {
            email: row.intent.clone(),
            name: None,
        };
        refusal
            .hashes
            .push(format!("row:{}", recipient_hash(&config.recipient_secret, &whole)));
    }
}

/// Leaves out the urgent rows, which the sweep offers again at once without the others.
fn over_budget<'a>(config: &'a Config, rows: &[Row]) -> RefusedMails<'a> {
    let mut refused = RefusedMails::new(config);
    for (mail, _) in rows.iter().filter_map(|row| row.read().ok()) {
        if !config.policy.is_urgent(family_of(&mail)) {
            refused.add(&mail, family_of(&mail), OVER_BUDGET, None);
        }
    }
    refused
}

fn family_of(mail: &Value) -> &str {
    mail.get("family").and_then(Value::as_str).unwrap_or_default()
}

fn parse(body: &[u8]) -> Result<Vec<Row>, Problem> {
    let document = read_document(body, BODY_BYTES_MAX)?;
    let (root, mut problems) = (Member::<()>::root(&document), Problems::default());
    let rows = root.open(&mut problems, OutboxRequest::take).map(|request| {
        if request.rows.get().and_then(Value::as_array).is_some_and(Vec::is_empty) {
            return Vec::new();
        }
        let entries = request.rows.entries(INTENTS_MAX, ROWS_EXPECTED, &mut problems);
        entries.filter_map(|entry| parse_row(&entry, &mut problems)).collect()
    });
    problems.into_value(rows, RefusalCode::IntentsInvalid)
}

fn parse_row(entry: &Member<'_>, problems: &mut Problems) -> Option<Row> {
    let row = entry.open(problems, OutboxRow::take)?;
    let committed_at = row
        .committed_at
        .required(problems, |at| at.as_i64().ok_or(TIME_EXPECTED));
    let seq = row.seq.optional(problems, |seq| seq.as_i64().ok_or(SEQ_EXPECTED));
    let intent = row.intent.required(problems, fields::text);
    let canceled = row.canceled.optional(problems, fields::flag);
    Some(Row {
        is_canceled: canceled == Some(true),
        order: Order {
            at: Millis::new(committed_at?),
            seq: seq.unwrap_or_default(),
        },
        intent: intent?.to_owned(),
    })
}

responses! {
    struct OutboxResults<'a> {
        /// The result for each row, in the order of the request.
        rows: Vec<OutboxResult<'a>>,
        /// A hash of the families, templates and rules that have judged the rows.
        settings: String,
    }

    /// It has either `id` or `refusal`.
    struct OutboxResult<'a> {
        /// The app can delete the row. This is the id of its mail, new or known, or `none` for a row without one, such as
        /// a cancellation.
        #[serde(skip_serializing_if = "Option::is_none")]
        id: Option<&'a str>,
        #[serde(skip_serializing_if = "Option::is_none")]
        refusal: Option<OutboxRefusal<'a>>,
        /// Whether to offer a refused row again once `settings` has changed.
        depends_on_settings: bool,
    }

    /// As for `/v1/intents`, with paths that begin at the intent.
    #[derive(Clone, Copy)]
    struct OutboxRefusal<'a> {
        code: RefusalCode,
        errors: &'a [FieldError],
    }
}

impl<'a> OutboxRefusal<'a> {
    pub(super) fn of(Problem { code, errors }: &'a Problem) -> Self {
        Self { code: *code, errors }
    }
}

impl<'a> OutboxResult<'a> {
    fn of(verdict: &'a Verdict) -> Self {
        let (id, problem, depends_on_settings) = match verdict {
            Verdict::Recorded(id) => (Some(id.as_str()), None, false),
            Verdict::Done => (Some(NO_MAIL), None, false),
            Verdict::Refused(objection) | Verdict::RefusedChange(objection) => {
                (None, Some(&objection.problem), objection.depends_on_settings)
            }
            Verdict::Repeated(problem) => (None, Some(problem), false),
        };
        Self {
            id,
            refusal: problem.map(OutboxRefusal::of),
            depends_on_settings,
        }
    }
}
