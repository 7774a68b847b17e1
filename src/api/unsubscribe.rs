//! `/v1/unsubscribe/{token}`: the target of a mail's unsubscribe link. The signed token names the mail and authorises
//! the request, so there is no cookie, sign-in or redirect. Unsubscribing creates a *suppression*, which blocks one
//! family for the recipient.
//!
//! - GET only asks for confirmation, because scanners open every link of a mail.
//! - POST from the button on the final page resubscribes.
//! - Any other POST unsubscribes, whatever its body. A mail program sends `List-Unsubscribe=One-Click` in either form
//!   encoding (RFC 8058, section 3.2), and our page sends an empty form.

use super::unsubscribe_page::{Step, page};
use crate::config::Config;
use crate::db::operate::suppressions::SuppressionKey;
use crate::db::resubscribe::{Subscriber, resubscribe};
use crate::db::unsubscribe::{subscription_of, unsubscribe};
use crate::http::message::{Request, Response};
use crate::mail::codes::LogCode;
use crate::mail::family;
use crate::mail::id::is_uuid;
use crate::mail::message::unsubscribe::{SUBJECT_PARAMETER, verify, verify_subject};
use crate::operate::failure::database_failed;
use crate::ports::{Field, Level, Log as _, World};

/// Handles a request of a recipient or their mail program. Every response is a page without personal data.
pub(crate) async fn respond<W: World>(world: &W, config: &Config, request: &Request<'_>, token: &str) -> Response {
    // The mail's id, or `None` if the token's signature is invalid.
    let outbox_id = verify(&config.recipient_secret, token);
    // A link's *subject* says who unsubscribes from what: it is the signed recipient hash and family. With it, the link
    // still works after the mail has been deleted. Some links in sent mails have none.
    let signed_subject = request.parameter(SUBJECT_PARAMETER).unwrap_or_default();
    let subject = outbox_id
        .and_then(|id| verify_subject(&config.recipient_secret, id, &signed_subject))
        .map(|(family, recipient_hash)| SuppressionKey { recipient_hash, family });
    let subscriber = Subscriber { outbox_id, subject };
    let family = match outbox_id {
        // The page names the mail's family. An ordinary id starts with its family's prefix, but a UUID, which the
        // Resend-compatible API can give a mail, needs a lookup. If that fails, the page only lacks the family's title.
        Some(id) if is_uuid(id) => {
            let found = subscription_of(world.database(), subscriber).await;
            found.ok().flatten().and_then(|found| family::find(&found.family))
        }
        id => id.and_then(family::of_outbox_id),
    };
    let page = |step| page(step, family, &config.sender, request);
    let Some(outbox_id) = outbox_id else {
        return page(Step::Invalid);
    };
    if request.method != "POST" {
        return page(Step::Ask);
    }
    let failure_page = |step, error| {
        // This call only logs the error. A recipient gets the same page for every kind of failure.
        database_failed(world, &error);
        page(step).with_header("retry-after", RETRY_AFTER_SECONDS)
    };
    if request.body == Some(RESUBSCRIBE_BODY.as_bytes()) {
        return match resubscribe(world.database(), subscriber, world.now()).await {
            // No suppression is left.
            Ok(None) => page(Step::Resubscribed),
            // Another suppression, such as one after a bounce, still blocks the recipient.
            Ok(Some(_reason)) => page(Step::Blocked),
            Err(error) => failure_page(Step::ResubscribingFailed, error),
        };
    }
    // Anybody who has a link can repeat it, and must not use up the day's rows that way.
    if config.is_free_plan {
        match subscription_of(world.database(), subscriber).await {
            Ok(Some(found)) if found.has_ended => {
                return Response {
                    is_repeat: true,
                    ..page(Step::Done)
                };
            }
            Ok(Some(_)) => {}
            Ok(None) => return page(Step::Invalid),
            Err(error) => return failure_page(Step::Failed, error),
        }
    }
    match unsubscribe(world.database(), subscriber, world.now()).await {
        Ok(Some(done)) => {
            // The number of waiting mails that the unsubscription has stopped.
            let ended = Field::count(done.ended);
            world.log().write(
                Level::Info,
                LogCode::RecipientUnsubscribed,
                &[("outboxId", Field::Id(outbox_id)), ("rows", ended)],
            );
            // These mails were stopped after an attempt that the provider may have accepted, so nobody knows whether
            // they went out.
            for id in &done.unknown {
                world.log().about_mail(Level::Alarm, LogCode::OutcomeUnknown, id);
            }
            page(Step::Done)
        }
        // The link has no subject and its mail cannot be found, so the recipient is unknown.
        Ok(None) => page(Step::Invalid),
        Err(error) => failure_page(Step::Failed, error),
    }
}

/// `Retry-After` after a database failure, most of which pass within a minute.
const RETRY_AFTER_SECONDS: &str = "60";

/// The body that the resubscribe button posts.
const RESUBSCRIBE_BODY: &str = "again=yes";
