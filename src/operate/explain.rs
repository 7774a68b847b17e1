//! `GET /v1/explain/{id}`: explains a mail's state to an operator: why it has not been sent, what happens next, and
//! which actions are possible. The reasoning is in `mail/explain`; this handler loads the data and builds the response.

use super::handler::{Context, Failure, no_such_intent, time};
use super::mail_record::{SecondCopy, second_copy};
use crate::config::Config;
use crate::db::operate::inspect::{AttemptRow, effective_row, explanation_data};
use crate::http::responses::{Time, responses};
use crate::mail::attempt::Outcome;
use crate::mail::codes::Cause;
use crate::mail::explain::{Remedy, SOME_LIMITED, Why, explain};
use crate::mail::facts::{Mail, Pause};
use crate::mail::intent::FamilyLookup as _;
use crate::mail::message::content::MailContent;
use crate::mail::problem::FieldError;
use crate::mail::route::scope::{scope_of_fault, shown_scope};
use crate::mail::row_budget::CURE;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::wait::Wait;
use crate::pipeline::advice::aimed;
use crate::pipeline::intake::Families;
use crate::ports::{LookUp, World};
use crate::provider::{self, ProviderSettings};

/// The advice for a bulk mail that expired before it was ever queued. No reason for its wait is stored in that case.
const NEVER_QUEUED: &str = "It was a bulk email, and a pause, a hold or the rate limit kept it out of the queue.";

/// If the day's rows allow fewer bulk mails, they hold a mailing back longer than a rate limit does.
const BULK_MAILS_MIN: usize = 100;
const WAITS_FOR_ROWS: &str = "It is due, but the rest of today's database rows on Cloudflare's free plan is kept for more urgent email. Bulk email goes on as rows turn out to be left over, and after 00:00 UTC.";

const SENT_AGAIN: &str = "An operator sent it again. Its id now has the state of the new email, so look at that one.";

const UNKNOWN_AND_EXPIRED: &str = "Nobody knows whether it went out. Its deadline has passed, so it needs no decision.";

/// Explains one mail.
///
/// `explain` also works for a mail that has ended, and lists its attempts, if it had any. It shows no address or
/// content, so the role `viewer` is enough.
pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Explained, Failure> {
    let Context { world, config, .. } = context;
    let id = context.mail_id()?;
    let now = world.now();
    let stored = explanation_data(world.database(), id, config.send_settings())
        .await?
        .ok_or_else(no_such_intent)?;
    // The sending rules decide from `mail` and from the `conditions` around it, such as pauses and blocked recipients.
    // `row` has further columns of the same mail, which only the response needs.
    let (mail, conditions, row) = (stored.mail, stored.conditions, stored.row);
    // A mail may have been given up because its data does not fit the template of its family. Tell the operator what
    // today's template still rejects. `content` is loaded only for a mail that was given up, and without its
    // attachments.
    let invalid_data = stored.content.and_then(|text| {
        let families = Families::of(world, config);
        let content = MailContent::from_json(&text).ok()?;
        families
            .check_content(families.shape(&mail.family)?, &content, &[])
            .err()
    });
    let mut explanation = explain(&mail, &conditions, now);
    explanation
        .may
        .retain(|remedy| *remedy != Remedy::LookUp || can_be_looked_up(config, &mail, &stored.attempts));
    // If an operator has sent the mail again as a new one, `state_of` is the id of that replacement. Status, cause and
    // delivery then come from the replacement's row, and otherwise from the mail's own.
    let reported = effective_row(world.database(), &row).await?;
    let is_replaced = row.state_of.is_some();
    // `doubts` counts the attempts that the provider may have accepted, such as a call that timed out.
    let may_be_accepted = row.doubts > 0;
    let deadline = mail.not_after.map(Millis::new);
    let needs_verdict = config.policy.needs_verdict(&mail.family, deadline, now);
    let waits_for_rows = explanation.why == Why::WaitsForRateLimit
        && world.day_rows().is_some_and(|rows| rows.bulk_mails < BULK_MAILS_MIN);
    let text = if is_replaced {
        SENT_AGAIN
    } else if waits_for_rows {
        WAITS_FOR_ROWS
    } else if explanation.why == Why::Unknown && !needs_verdict {
        UNKNOWN_AND_EXPIRED
    } else if may_be_accepted && let Some(warning) = explanation.why.text_if_maybe_accepted() {
        warning
    } else {
        explanation.why.text_for(mail.recipients.len())
    };
    let expiry_advice = expiry_advice(&mail, row.created_at, stored.last_wait.as_deref());
    let in_force = stored.suppressions.into_iter().filter(|one| {
        let stopping = conditions.suppression_of_one(&one.recipient_hash, &mail, now);
        stopping.is_some_and(|suppression| suppression.family == one.family)
    });
    let suppressions = Vec::from_iter(in_force.map(|one| ExplainedSuppression {
        recipient_hash: one.recipient_hash,
        family: one.family,
        reason: one.reason,
    }));
    Ok(Explained {
        id: mail.id.clone(),
        family: mail.family.clone(),
        status: reported.status,
        cause: reported.cause,
        second_copy: second_copy(&row),
        state_of: row.state_of,
        delivery: reported.delivery,
        why: explanation.why,
        text,
        advice: explanation
            .advice(&mail)
            .or(expiry_advice)
            .or(waits_for_rows.then_some(CURE))
            .or((row.recipients_limited > 0).then_some(SOME_LIMITED))
            .map(|advice| aimed(advice, config)),
        held_by: stored.last_wait,
        until: explanation.until.map(Time),
        stop: explanation.stop.map(Cause::as_str),
        paused_for: explanation.pause.map(|pause| {
            let all = conditions.pauses.iter().map(|Pause { scope, reason, .. }| {
                (
                    &**scope,
                    scope_of_fault(scope, reason, config.policy.family(scope), &config.providers),
                )
            });
            shown_scope(&pause.scope, &Vec::from_iter(all))
        }),
        pause_reason: explanation.pause.map(|pause| pause.reason.clone()),
        doubts: row.doubts,
        deduplicated_until: conditions.settings.deduplicated_until(&mail).map(Time),
        recipient_hash: mail.recipient_hash.clone(),
        suppressed_for: conditions
            .suppression_of(&mail, now)
            .map(|suppression| suppression.family.clone()),
        suppressions,
        may: explanation.may,
        attempts: stored.attempts.into_iter().map(describe_attempt).collect(),
        errors: invalid_data.into_iter().collect(),
    })
}

/// Whether any provider that may have accepted the mail has an API for looking it up.
fn can_be_looked_up(config: &Config, mail: &Mail, attempts: &[AttemptRow]) -> bool {
    let provider = config.providers.of_mail(&mail.family, mail.provider.as_deref());
    let ambiguous_attempts = attempts
        .iter()
        .filter(|attempt| attempt.outcome.is_none_or(Outcome::is_ambiguous));
    let names = ambiguous_attempts
        .filter_map(|attempt| attempt.provider.as_deref())
        .chain([provider]);
    names.filter_map(provider::named).any(|provider| {
        // Build a dummy request, which is never sent. A provider without such an API returns `None`.
        let first_page = LookUp::Page { after: None };
        provider
            .look_up_call(&ProviderSettings::default(), &first_page)
            .is_some()
    })
}

/// Says what held an expired mail back. `last_wait` is the reason code of its last wait. It is `None` if the mail has
/// not expired, or if no wait was stored.
fn expiry_advice(mail: &Mail, created_at: i64, last_wait: Option<&str>) -> Option<&'static str> {
    if let Some(cause) = last_wait {
        // `Wait` has a sentence for each reason, except for an ordinary retry backoff.
        return Some(Wait::entry_of(cause).map_or("It waited for another attempt.", |entry| entry.history));
    }
    // A mail whose deadline (`not_after`) had already passed at its creation never waited at all.
    (mail.status == Status::Expired && mail.bulk && mail.not_after > Some(created_at)).then_some(NEVER_QUEUED)
}

fn describe_attempt(attempt: AttemptRow) -> ExplainedAttempt {
    ExplainedAttempt {
        opened_at: time(attempt.opened_at),
        outcome: attempt.outcome,
        code: attempt.error,
        provider: attempt.provider,
        // An unfinished or ambiguous attempt may have succeeded. `was_offered` is false only if an SMTP session
        // ended before the server could accept the mail.
        may_have_gone_out: attempt.outcome == Some(Outcome::Accepted)
            || attempt.was_offered && attempt.outcome.is_none_or(Outcome::is_ambiguous),
    }
}

responses! {
    /// One call to the provider.
    struct ExplainedAttempt {
        opened_at: Time,
        outcome: Option<Outcome>,
        code: Option<String>,
        /// The provider that was called, if the attempt is stored with it.
        #[serde(skip_serializing_if = "Option::is_none")]
        provider: Option<String>,
        may_have_gone_out: bool,
    }

    /// A suppression that keeps such a mail from one of its recipients now.
    struct ExplainedSuppression {
        recipient_hash: String,
        /// A family, `with-unsubscribe`, or `*` for all.
        family: String,
        /// `bounced`, `complained`, `unsubscribed` or `manual`.
        reason: String,
    }

    /// A mail's state, what happens next, and the actions that are possible now.
    struct Explained {
        id: String,
        family: String,
        status: Status,
        cause: String,
        /// The id of its replacement, if the state shown is that mail's. The attempts are still its own.
        #[serde(skip_serializing_if = "Option::is_none")]
        state_of: Option<String>,
        delivery: Option<String>,
        why: Why,
        text: &'static str,
        /// What to do about an unrecognised refusal, or about recipients who were over their limit. For an expired
        /// mail, what held it.
        #[serde(skip_serializing_if = "Option::is_none")]
        advice: Option<String>,
        /// The cause for which an expired mail last waited.
        #[serde(skip_serializing_if = "Option::is_none")]
        held_by: Option<String>,
        // Set if the mail is sent a second time, because its family prefers a duplicate to a loss.
        #[serde(skip_serializing_if = "Option::is_none")]
        second_copy: Option<SecondCopy>,
        // When the state changes by itself, if that is known.
        until: Option<Time>,
        // Why the mail will be stopped instead of sent.
        stop: Option<&'static str>,
        // The scope of the pause that blocks the mail: a family, a provider or all mail.
        paused_for: Option<String>,
        pause_reason: Option<String>,
        doubts: u32,
        // Until when the provider would recognise a retry as a duplicate.
        #[serde(rename = "repeatedUntil")]
        deduplicated_until: Option<Time>,
        recipient_hash: String,
        // The family for which the recipient is blocked, or `*` for all.
        suppressed_for: Option<String>,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        suppressions: Vec<ExplainedSuppression>,
        // The actions that an operator can take.
        may: Vec<Remedy>,
        attempts: Vec<ExplainedAttempt>,
        errors: Vec<FieldError>,
    }
}
