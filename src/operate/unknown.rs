//! The operators' endpoints for `unknown` mails, which the provider may or may not have accepted. Sealpost does not
//! retry them, because that could send a duplicate.
//!
//! An operator can list them, search for one through the provider's API (a *look-up*), or resolve it with a *verdict*:
//!
//! - `sent`: the operator has found the provider's id for the mail, which becomes `sent`.
//! - `not_sent`: the mail becomes `failed`.
//! - `send_again`: a new mail is sent in its place, at the risk of a duplicate. The original stays `unknown`.

use core::time::Duration;

use serde::Deserialize;

use super::handler::{Context, Done, Failure, no_such_intent, time};
use super::run::NoArguments;
use crate::db::provider_events::unknown::{self, Account, Resend as NewMail, UnknownRow, VerdictResult};
use crate::db::publish::{InlineSend, MailToPublish};
use crate::http::lists::{Page, note, query_invalid};
use crate::http::message::Request;
use crate::http::responses::{Paged, ProblemDocument, Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::id::{UUID, is_provider_message_id, outbox_id, parse_message_id_header, stored_message_id};
use crate::mail::status::Status;
use crate::pipeline::look_up::{self, LookUpReport, LookUpRequest, LookUpResult};
use crate::ports::World;
use crate::ports::subrequests::CONSUMER_COST;

/// The time limit of a look-up. It allows for waiting on the rate limit, and for a few calls that time out.
const LOOK_UP_TIME_MAX: Duration = Duration::from_secs(90);

// The list of those that wait for a decision includes one whose resend has ended unsent.
pub(crate) async fn list(context: Context<'_, impl World>) -> Result<Paged<UnknownMail>, Failure> {
    let page = Page::of(context.request)?;
    let after = page.after_seq().ok_or_else(query_invalid)?;
    let Context { world, config, .. } = context;
    let rows = unknown::unknown(world.database(), config.policy, after, world.now(), page.rows_max()).await?;
    Ok(page.respond(&rows, |row| row.seq.to_string(), describe_mail))
}

fn describe_mail(row: &UnknownRow) -> UnknownMail {
    UnknownMail {
        id: row.id.clone(),
        seq: row.seq,
        family: row.family.clone(),
        cause: row.cause.clone(),
        since: time(row.updated_at),
        attempt_count: row.attempt_count,
        // The attempts that the provider may have accepted, and the time of the first.
        doubts: row.doubts,
        first_doubt_at: row.window_anchor_at.map(time),
        look_ups: row.look_ups,
        // The time of the next automatic look-up, unless all have been used up.
        look_up_at: row
            .look_up_at
            .filter(|_| row.look_ups < look_up::LOOK_UPS_MAX)
            .map(time),
        resend_of: row.resend_of.clone(),
    }
}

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
    fn parse(request: &Request<'_>) -> Result<Self, Failure> {
        let mut verdict: Self = request.json_body()?;
        verdict.message_id = verdict.message_id.map(to_stored_form);
        if note(Some(verdict.note.clone()))?.is_none() {
            return Err(Failure::refused(
                RefusalCode::NoteRequired,
                "Say in note why you think so, without personal data.",
            ));
        }
        let is_sent = verdict.verdict == VerdictWord::Sent;
        let is_id_valid = match &verdict.message_id {
            Some(id) => is_sent && is_provider_message_id(id),
            None => !is_sent,
        };
        if is_id_valid {
            Ok(verdict)
        } else {
            Err(Failure::refused(
                RefusalCode::MessageIdInvalid,
                "The verdict `sent` needs the provider's id of the email as `messageId`, Cloudflare's as '<id@domain>'; the others take none.",
            ))
        }
    }
}

/// Converts an id of Cloudflare's mail service, which is a `Message-ID` in angle brackets, to its stored form.
fn to_stored_form(id: String) -> String {
    let is_header_value = id.starts_with('<') && id.contains('@');
    // Sealpost's own `Message-ID` is no provider's id. It stays as it is, and so fails validation.
    let is_our_own = parse_message_id_header(&id).is_some();
    if is_header_value && !is_our_own {
        stored_message_id(&id).unwrap_or_default()
    } else {
        id
    }
}

/// Stores a verdict. For `send_again`, this records a new mail with the same content.
pub(crate) async fn resolve(context: Context<'_, impl World>) -> Result<Done<Resolved>, Failure> {
    let Context { world, config, .. } = context;
    let id = context.mail_id()?;
    let verdict = &Verdict::parse(context.request)?;
    let attribution = context.attribution(Some(&verdict.note))?;
    let database = world.database();
    let message_id = verdict.message_id.as_deref().unwrap_or_default();
    let (outcome, new_mail) = match verdict.verdict {
        VerdictWord::Sent => {
            let account = Account {
                provider: config.providers.usual,
                scope: &config.provider_scope,
            };
            let outcome = unknown::record_sent(database, id, message_id, &account, &attribution).await?;
            (outcome, None)
        }
        VerdictWord::NotSent => (unknown::record_not_sent(database, id, &attribution).await?, None),
        VerdictWord::SendAgain => {
            // The new mail's id gets the original's prefix (`ntc` in `ntc_123`), even if the configured prefix has
            // changed since. An id without a prefix is a UUID, and so is the new one.
            let prefix = id.rsplit_once('_').map_or(UUID, |(prefix, _)| prefix);
            let new_id = outbox_id(prefix, attribution.now, world.random());
            // If this request fails to queue the new mail, the job that runs every minute queues it from this time on.
            let fallback_queue_at = attribution.now.plus(config.timing.pending_grace);
            unknown::record_send_again(database, id, &new_id, fallback_queue_at, &attribution).await?
        }
    };
    let applied = if world.is_dry_run() {
        Applied::InDryRun
    } else {
        Applied::Now
    };
    match outcome {
        VerdictResult::Done => Ok(verdict_response(id, verdict, new_mail, applied)),
        VerdictResult::NotUnknown => respond_to_late_verdict(world, id, verdict).await,
        VerdictResult::MessageIdConflict => Err(Failure::refused(
            RefusalCode::MessageIdConflict,
            "Another row has this message id. Nothing was written.",
        )),
        VerdictResult::ProofExists => Err(Failure::refused(
            RefusalCode::ProofExists,
            "The provider has accepted this email. Nothing was written. Look it up, or give the verdict sent.",
        )),
        VerdictResult::Canceled => Err(Failure::refused(
            RefusalCode::CalledOff,
            "This email was canceled after an attempt that may have succeeded. Nothing was written. If it must go out after all, the app has to send it with a higher revision.",
        )),
        VerdictResult::ContentGone => Err(Failure::refused(
            RefusalCode::ContentGone,
            "The content is gone, as after the retention or a restore. Nothing was written; the app has to send it again under a new key.",
        )),
    }
}

/// When a verdict was applied.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Applied {
    Now,
    InDryRun,
    Before,
}

/// Builds the response to a verdict. It describes the original mail after `sent` or `not_sent`, and `new_mail` after
/// `send_again`.
///
/// `duplicate` means that this verdict was already recorded, whereas `may_duplicate` warns that the recipient may get
/// the mail twice.
fn verdict_response(id: &str, verdict: &Verdict, new_mail: Option<NewMail>, applied: Applied) -> Done<Resolved> {
    let duplicate = applied == Applied::Before;
    let (VerdictWord::SendAgain, Some(new_mail)) = (verdict.verdict, new_mail) else {
        let is_sent = verdict.verdict == VerdictWord::Sent;
        let closed = Closed {
            id: id.to_owned(),
            status: if is_sent { Status::Sent } else { Status::Failed },
            message_id: verdict.message_id.clone(),
            duplicate,
        };
        return Resolved::Closed(closed).into();
    };
    // A dry run returns no id, because its new mail was rolled back.
    let shows_id = applied != Applied::InDryRun;
    let response = SentAgain {
        id: shows_id.then(|| new_mail.id.clone()),
        seq: shows_id.then_some(new_mail.seq),
        status: new_mail.status,
        duplicate,
        may_duplicate: true,
        resend_of: id.to_owned(),
    };
    // `to_publish` is put into the queue after the response. Recording the new mail has reserved it for that, by
    // setting `publish_count` to 1. A bulk mail is not reserved: it is queued later, as the rate limit allows.
    let is_reserved = new_mail.publish_count != 0;
    let to_publish = (!duplicate && is_reserved).then_some(MailToPublish {
        id: new_mail.id,
        publish_count: 1,
        claim_count: 0,
        due_at: 0,
        is_bulk_admission: false,
        inline_send: InlineSend::None,
        preview: None,
    });
    Done {
        status: if duplicate { 200 } else { 202 },
        to_publish: to_publish.into_iter().collect(),
        ..Resolved::SentAgain(response).into()
    }
}

/// Handles a verdict on a mail that is already resolved or not unknown. A repeated verdict gets the same response, and
/// any other is refused.
async fn respond_to_late_verdict(world: &impl World, id: &str, verdict: &Verdict) -> Result<Done<Resolved>, Failure> {
    let (row, new_mail) = unknown::verdict_state(world.database(), id)
        .await?
        .ok_or_else(no_such_intent)?;
    let is_same_verdict = match verdict.verdict {
        VerdictWord::Sent => row.status == Status::Sent && row.provider_message_id == verdict.message_id,
        VerdictWord::NotSent => row.status == Status::Failed && row.cause == "verdict_not_sent",
        VerdictWord::SendAgain => new_mail.is_some(),
    };
    if is_same_verdict {
        Ok(verdict_response(id, verdict, new_mail, Applied::Before))
    } else {
        Err(not_unknown(row.status, &row.cause))
    }
}

fn not_unknown(status: Status, cause: &str) -> Failure {
    let detail = "This email has no unknown outcome to resolve. Nothing was written.";
    ProblemDocument::new(RefusalCode::NotUnknown, detail)
        .of_mail(status, cause)
        .into()
}

/// Looks one mail up at the provider.
pub(crate) async fn look_up(context: Context<'_, impl World>) -> Result<LookedUp, Failure> {
    let Context {
        world, config, request, ..
    } = context;
    let id = context.mail_id()?;
    if request.body != Some(&[]) {
        request.json_body::<NoArguments>()?;
    }
    let attribution = context.attribution(None)?;
    // Cloudflare limits the subrequests of one invocation. Reserve as many for database work as a queue consumer needs,
    // and allow the rest for calls to the provider.
    let calls = az::saturating_cast(config.timing.subrequests().left_after(CONSUMER_COST));
    let look_up_request = LookUpRequest {
        attribution: Some(&attribution),
        // A dry run makes no calls, because calls and their use of the rate limit cannot be rolled back.
        calls_max: if world.is_dry_run() {
            0
        } else {
            look_up::CALLS_MAX.min(calls)
        },
        ends_at: attribution.now.plus(LOOK_UP_TIME_MAX),
    };
    let reports = look_up::look_up(world, config, &[id], &look_up_request).await?;
    if let Some(report) = reports.into_iter().next() {
        let mut response = look_up_response(report);
        if world.is_dry_run() {
            response.result = "not_asked";
            response.why = "A dry run does not call the provider, so it is not known yet whether it has this email.";
        }
        return Ok(response);
    }
    // No report means that the mail is not, or no longer, an unresolved unknown one.
    let (row, _) = unknown::verdict_state(world.database(), id)
        .await?
        .ok_or_else(no_such_intent)?;
    if row.status != Status::Sent {
        return Err(not_unknown(row.status, &row.cause));
    }
    // The mail was proved sent earlier, in whatever way.
    Ok(look_up_response(LookUpReport {
        id: id.to_owned(),
        conclusion: LookUpResult::Sent,
        message_id: row.provider_message_id,
        pages: 0,
        candidates: 0,
    }))
}

fn look_up_response(report: LookUpReport) -> LookedUp {
    LookedUp {
        id: report.id,
        result: report.conclusion.code(),
        message_id: report.message_id,
        looked: Looked {
            pages: report.pages,
            candidates: report.candidates,
        },
        why: report.conclusion.why(),
    }
}

/// The result of a verdict.
#[derive(serde::Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub(crate) enum Resolved {
    SentAgain(SentAgain),
    Closed(Closed),
}

responses! {
    /// A mail that may or may not have been sent.
    struct UnknownMail {
        id: String,
        seq: i64,
        family: String,
        cause: String,
        since: Time,
        attempt_count: u32,
        doubts: u32,
        first_doubt_at: Option<Time>,
        look_ups: u32,
        look_up_at: Option<Time>,
        resend_of: Option<String>,
    }

    /// The new mail of the verdict `send_again`. In a dry run it has no id yet.
    struct SentAgain {
        id: Option<String>,
        seq: Option<i64>,
        status: Status,
        duplicate: bool,
        may_duplicate: bool,
        resend_of: String,
    }

    /// A mail after the verdict `sent` or `not_sent`.
    struct Closed {
        id: String,
        status: Status,
        #[serde(skip_serializing_if = "Option::is_none")]
        message_id: Option<String>,
        duplicate: bool,
    }

    /// How much of the provider's list was read.
    struct Looked {
        pages: usize,
        candidates: usize,
    }

    /// The result of a look-up at the provider.
    struct LookedUp {
        id: String,
        result: &'static str,
        message_id: Option<String>,
        looked: Looked,
        why: &'static str,
    }
}
