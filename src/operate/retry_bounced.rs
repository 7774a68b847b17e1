//! The scope `bounced` of `retry-dead`: sends again the mails that have bounced for the sender or the content, and
//! those that have caused or met a bounce's block that is lifted now. `next_bounced.sql` selects them, and
//! who has missed each. Unless that is everybody, each of them gets a copy of their own.
//!
//! The provider has accepted most of them, so each gets a copy, as from `send_again.rs`. Each copy has a transaction of
//! its own, which fails unless the mail is still owed. After a crash, a repeated request makes only the copies that are
//! missing, and the relay queues the others.

use super::audience::Audience;
use super::dead_letters::STAYS_ENDED;
use super::handler::{Context, Failure};
use super::send_again::{copy_intent, copy_key, new_row, obstacle_of};
use super::sendable::check_sendable;
use crate::db::operate::dead_letters::{EndedMail, RetryDecision};
use crate::db::operate::message::Original;
use crate::db::operate::operator_log::Attribution;
use crate::db::operate::send_again::{Occasion, original, record_copy};
use crate::db::publish::MailToPublish;
use crate::mail::owed::Skip;
use crate::mail::status::Status;
use crate::pipeline::intake::build_response;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The most copies of one request, unless its first mail needs more. Each takes up to two round trips, and may be large.
pub(super) const COPIES_MAX: usize = 20;

/// How many of these mails fit into one request.
pub(super) fn fitting(mails: &[EndedMail]) -> usize {
    let mut copies = 0;
    let fits = |mail: &&EndedMail| {
        copies += mail.recipients.len();
        copies <= COPIES_MAX
    };
    mails.iter().take_while(fits).count().max(1)
}

/// Copies these mails, and returns the decision for each and the copies to queue.
///
/// It skips a mail whose deadline has passed (`window_closed`), since its recipient has to ask for a new code or link.
pub(super) async fn copy_all(
    context: &Context<'_, impl World>,
    mails: &[&EndedMail],
    attribution: &Attribution<'_>,
) -> Result<(Vec<RetryDecision>, Vec<MailToPublish>), Failure> {
    let (mut decisions, mut to_publish) = (Vec::new(), Vec::new());
    for mail in mails {
        let (mut result, mut why) = (STAYS_ENDED, Skip::ContentGone.as_str());
        if let Some((source_mail, _, outcomes)) = original(context.world.database(), &mail.id).await? {
            for audience in Audience::of_all(&mail.recipients, &outcomes) {
                match copy_for(context, &source_mail, &audience, attribution).await? {
                    Ok(copy) => {
                        to_publish.extend(copy);
                        (result, why) = ("retried", "sent_again");
                    }
                    Err(obstacle) if result == STAYS_ENDED => why = obstacle,
                    Err(_) => {}
                }
            }
        }
        decisions.push(RetryDecision {
            id: mail.id.clone(),
            seq: mail.seq,
            result,
            why,
            was: Status::Sent,
            status: None,
        });
    }
    Ok((decisions, to_publish))
}

/// Records a copy for people who are still owed the mail. Returns what is to be queued, or the code of what has
/// prevented the copy.
async fn copy_for(
    context: &Context<'_, impl World>,
    source_mail: &Original,
    audience: &Audience,
    attribution: &Attribution<'_>,
) -> Result<Result<Vec<MailToPublish>, &'static str>, DatabaseError> {
    let Context { world, config, .. } = *context;
    let now = attribution.now;
    let addressed = check_sendable(world, config, source_mail, now).and_then(|(family, mut content)| {
        audience.readdress(&mut content, source_mail, config)?;
        Ok((family, content))
    });
    let (family, content) = match addressed {
        Ok(sendable) => sendable,
        Err((code, _)) => return Ok(Err(code.as_str())),
    };
    let intent = copy_intent(
        source_mail,
        family,
        copy_key(context, &audience.subject(source_mail)),
        content,
        now,
    );
    let copy_row = new_row(world, config, source_mail, intent, now)?;
    let (database, stands_for) = (world.database(), audience.stands_for());
    match record_copy(
        database,
        source_mail,
        &copy_row,
        stands_for,
        Occasion::Bounce,
        attribution,
    )
    .await
    {
        Ok(recorded) => {
            let accepted = build_response(&[copy_row], &recorded, config, now);
            Ok(Ok(accepted.ok_or(DatabaseError::Shape)?.to_publish))
        }
        Err(error) => obstacle_of(&error).map(|(code, _)| Err(code.as_str())).ok_or(error),
    }
}
