//! Unknown outcomes: lists them, looks them up at the provider, and records operators' verdicts.

use core::time::Duration;

use serde::Deserialize;

use super::handler::{Context, Failure};
use super::story::{intent_id, no_such_intent, time};
use crate::config::Config;
use crate::db::operate::operator_log::Attribution;
use crate::db::publish::Haste;
use crate::db::publish::Reservation;
use crate::db::receipts::unknown::{self, Account, Resend, UnknownRow, VerdictResult};
use crate::http::answers::ProblemDocument;
use crate::http::answers::{Time, answers};
use crate::http::lists::{Page, note, query_invalid};
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::id::{is_message_id, outbox_id};
use crate::mail::status::Status;
use crate::pipeline::look_up::{self, LookUpReport, LookUpRequest, LookUpResult};
use crate::ports::database::DatabaseError;
use crate::ports::subrequests::CONSUMER;
use crate::ports::{Clock as _, World};

/// The longest that an operator waits for a look-up: the pace's wait and a few calls that time out.
const LOOK_UP_TIME_MAX: Duration = Duration::from_secs(90);

/// Records an operator's verdict on one mail.
pub(crate) async fn resolve_one<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context { world, config, .. } = context;
    let id = intent_id(context.value)?;
    let verdict = Verdict::of(context.request)?;
    let attribution = context.operator.attribution(None, world.clock().now());
    Ok(resolve(world, config, id, &verdict, attribution).await?)
}

/// Looks one mail up at the provider.
pub(crate) async fn look_up_one<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context { world, request, .. } = context;
    let id = intent_id(context.value)?;
    if request.body != Some(&[]) {
        request.json_body::<LookUpArguments>()?;
    }
    let attribution = context.operator.attribution(None, world.clock().now());
    Ok(look_up(world, context.config, id, &attribution).await?)
}

pub(crate) async fn list<W: World>(Context { world, request, .. }: Context<'_, W>) -> Result<Response, Failure> {
    let page = match Page::of(request) {
        Ok(page) => page,
        Err(refusal) => return Ok(refusal),
    };
    let Some(after) = page.after_seq() else {
        return Ok(query_invalid());
    };
    let rows = unknown::unknown(world.database(), after, page.rows_max()).await?;
    Ok(page.answer(&rows, |row| row.seq.to_string(), item))
}

fn item(row: &UnknownRow) -> UnknownMail<'_> {
    UnknownMail {
        id: &row.id,
        seq: row.seq,
        family: &row.family,
        cause: &row.cause,
        since: time(row.updated_at),
        attempt_count: row.attempt_count,
        doubts: row.doubts,
        first_doubt_at: row.window_anchor_at.map(time),
        look_ups: row.look_ups,
        look_up_at: row
            .look_up_at
            .filter(|_| row.look_ups < look_up::LOOK_UPS_MAX)
            .map(time),
        resend_of: row.resend_of.as_deref(),
    }
}

/// A look-up has no arguments, and refuses any instead of ignoring them.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LookUpArguments {}

/// An operator's verdict on an unknown outcome.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Verdict {
    verdict: VerdictWord,
    message_id: Option<String>,
    note: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
enum VerdictWord {
    Sent,
    NotSent,
    SendAgain,
}

impl Verdict {
    /// Parses and checks the request.
    fn of(request: &Request<'_>) -> Result<Self, Response> {
        let verdict: Self = request.json_body()?;
        if note(Some(verdict.note.clone()))?.is_none() {
            return Err(Response::problem(
                RefusalCode::NoteRequired,
                "Say in note why you think so. Name nobody.",
            ));
        }
        let fits = match (verdict.kind(), &verdict.message_id) {
            (VerdictWord::Sent, Some(id)) => is_message_id(id),
            (VerdictWord::NotSent | VerdictWord::SendAgain, None) => true,
            (VerdictWord::Sent, None) | (VerdictWord::NotSent | VerdictWord::SendAgain, Some(_)) => false,
        };
        if fits {
            Ok(verdict)
        } else {
            Err(Response::problem(
                RefusalCode::MessageIdInvalid,
                "The verdict `sent` needs the provider's id of the mail as `messageId`; the others take none.",
            ))
        }
    }

    const fn kind(&self) -> VerdictWord {
        self.verdict
    }
}

async fn resolve<W: World>(
    world: &W,
    config: &Config,
    id: &str,
    verdict: &Verdict,
    attribution: Attribution<'_>,
) -> Result<Response, DatabaseError> {
    let database = world.database();
    let attribution = Attribution {
        note: Some(&verdict.note),
        ..attribution
    };
    let message_id = verdict.message_id.as_deref().unwrap_or_default();
    let (judged, resend) = match verdict.kind() {
        VerdictWord::Sent => {
            let account = Account {
                provider: config.providers.usual,
                scope: &config.provider_scope,
            };
            let judged = unknown::record_sent(database, id, message_id, &account, &attribution).await?;
            (judged, None)
        }
        VerdictWord::NotSent => (unknown::record_not_sent(database, id, &attribution).await?, None),
        VerdictWord::SendAgain => {
            // The resend keeps the prefix of the first row, even if the family's has changed since.
            let Some((prefix, _)) = id.rsplit_once('_') else {
                return Ok(no_such_intent());
            };
            let new_id = outbox_id(prefix, attribution.now, world.random());
            let relay_at = attribution.now.plus(config.timing.pending_grace);
            unknown::record_send_again(database, id, &new_id, relay_at, &attribution).await?
        }
    };
    match judged {
        VerdictResult::Done => Ok(done(id, verdict, resend, false, world.is_dry_run())),
        VerdictResult::NotUnknown => settled_before(world, id, verdict).await,
        VerdictResult::MessageIdConflict => Ok(Response::problem(
            RefusalCode::MessageIdConflict,
            "Another row has this message id. Nothing was written.",
        )),
        VerdictResult::ProofExists => Ok(Response::problem(
            RefusalCode::ProofExists,
            "The provider has taken a mail of this intent. Nothing was written. Look it up, or judge it sent.",
        )),
        VerdictResult::CalledOff => Ok(Response::problem(
            RefusalCode::CalledOff,
            "This mail was called off while it was in doubt. Nothing was written. Where it must go out after all, its producer sends it with a higher revision.",
        )),
        VerdictResult::LetterGone => Ok(Response::problem(
            RefusalCode::LetterGone,
            "The letter was removed after the retention. Nothing was written; its producer has to record it anew.",
        )),
    }
}

/// The answer to a verdict that was applied now, or earlier if `duplicate`.
fn done(id: &str, verdict: &Verdict, resend: Option<Resend>, duplicate: bool, is_dry_run: bool) -> Response {
    match (verdict.kind(), resend) {
        (VerdictWord::SendAgain, Some(resend)) => Response {
            to_publish: if duplicate || resend.publish_count == 0 {
                Vec::new()
            } else {
                vec![Reservation {
                    id: resend.id.clone(),
                    publish_count: 1,
                    claim_count: 0,
                    due_at: 0,
                    admitted: false,
                    haste: Haste::None,
                }]
            },
            ..Response::json(
                if duplicate { 200 } else { 202 },
                Resolved::SentAgain(SentAgain {
                    id: (!is_dry_run).then_some(resend.id.as_str()),
                    seq: (!is_dry_run).then_some(resend.seq),
                    status: resend.status,
                    duplicate,
                    may_duplicate: true,
                    resend_of: id,
                }),
            )
        },
        (VerdictWord::Sent, _) => Response::json(
            200,
            Resolved::Closed(Closed {
                id,
                status: Status::Sent,
                message_id: verdict.message_id.as_deref(),
                duplicate,
            }),
        ),
        (VerdictWord::NotSent | VerdictWord::SendAgain, _) => Response::json(
            200,
            Resolved::Closed(Closed {
                id,
                status: Status::Failed,
                message_id: None,
                duplicate,
            }),
        ),
    }
}

/// Answers a verdict on a mail that is not unknown. A repeated verdict gets the same answer, and any other is refused.
async fn settled_before<W: World>(world: &W, id: &str, verdict: &Verdict) -> Result<Response, DatabaseError> {
    let Some((row, resend)) = unknown::standing(world.database(), id).await? else {
        return Ok(no_such_intent());
    };
    let same = match verdict.kind() {
        VerdictWord::Sent => row.status == Status::Sent && row.provider_message_id == verdict.message_id,
        VerdictWord::NotSent => row.status == Status::Failed && row.cause == "verdict_not_sent",
        VerdictWord::SendAgain => resend.is_some(),
    };
    Ok(if same {
        done(id, verdict, resend, true, false)
    } else {
        not_unknown(row.status, &row.cause)
    })
}

fn not_unknown(status: Status, cause: &str) -> Response {
    let detail = "This intent is not in the quarantine. Nothing was written.";
    ProblemDocument::new(RefusalCode::NotUnknown, detail)
        .of_mail(status, cause)
        .into()
}

async fn look_up<W: World>(
    world: &W,
    config: &Config,
    id: &str,
    attribution: &Attribution<'_>,
) -> Result<Response, DatabaseError> {
    let calls = az::saturating_cast(config.timing.subrequests().beyond(CONSUMER));
    let look_up_request = LookUpRequest {
        attribution: Some(attribution),
        // A dry run makes no calls, because calls and slots of the pace cannot be rolled back.
        calls_max: if world.is_dry_run() {
            0
        } else {
            look_up::CALLS_MAX.min(calls)
        },
        ends_at: attribution.now.plus(LOOK_UP_TIME_MAX),
    };
    let reports = look_up::look_up(world, config, &[id], &look_up_request).await?;
    if let Some(report) = reports.into_iter().next() {
        let mut answer = looked_up(&report);
        if world.is_dry_run() {
            answer.result = "not_asked";
            answer.why = "The provider is asked in earnest alone: whether it has this mail is not known yet.";
        }
        return Ok(Response::json(200, answer));
    }
    Ok(match unknown::standing(world.database(), id).await? {
        None => no_such_intent(),
        // The mail was proved sent earlier, in whatever way.
        Some((row, _)) if row.status == Status::Sent => Response::json(
            200,
            looked_up(&LookUpReport {
                id: id.to_owned(),
                conclusion: LookUpResult::Sent,
                message_id: row.provider_message_id,
                pages: 0,
                candidates: 0,
            }),
        ),
        Some((row, _)) => not_unknown(row.status, &row.cause),
    })
}

fn looked_up(report: &LookUpReport) -> LookedUp<'_> {
    LookedUp {
        id: &report.id,
        result: report.conclusion.code(),
        message_id: report.message_id.as_deref(),
        looked: Looked {
            pages: report.pages,
            candidates: report.candidates,
        },
        why: report.conclusion.why(),
    }
}

/// What a verdict came to.
#[derive(serde::Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub(crate) enum Resolved<'a> {
    SentAgain(SentAgain<'a>),
    Closed(Closed<'a>),
}

answers! {
    /// A mail of which nobody knows whether it went out.
    struct UnknownMail<'a> {
        id: &'a str,
        seq: i64,
        family: &'a str,
        cause: &'a str,
        since: Time,
        attempt_count: u32,
        doubts: u32,
        first_doubt_at: Option<Time>,
        look_ups: u32,
        look_up_at: Option<Time>,
        resend_of: Option<&'a str>,
    }

    /// The new mail of the verdict `send_again`. In a dry run it has no id yet.
    struct SentAgain<'a> {
        id: Option<&'a str>,
        seq: Option<i64>,
        status: Status,
        duplicate: bool,
        may_duplicate: bool,
        resend_of: &'a str,
    }

    /// A mail after the verdict `sent` or `not_sent`.
    struct Closed<'a> {
        id: &'a str,
        status: Status,
        #[serde(skip_serializing_if = "Option::is_none")]
        message_id: Option<&'a str>,
        duplicate: bool,
    }

    /// How much of the provider's list was read.
    struct Looked {
        pages: usize,
        candidates: usize,
    }

    /// What the provider has of a mail.
    struct LookedUp<'a> {
        id: &'a str,
        result: &'static str,
        message_id: Option<&'a str>,
        looked: Looked,
        why: &'static str,
    }
}
