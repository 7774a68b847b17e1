//! `/v1/unsubscribe/{token}`: the recipient's own endpoint. The token authorises the request; there is no cookie, sign-in or redirect.
//!
//! GET changes nothing, because scanners open every link of a mail. POST unsubscribes whatever its body is: a mail program sends
//! `List-Unsubscribe=One-Click` in either form encoding (RFC 8058, section 3.2), and our page sends an empty form. The one
//! exception is the button on the final page, which resubscribes.

use super::page::page;
use crate::config::Config;
use crate::db::extras::resubscribe::{Subscriber, resubscribe};
use crate::db::extras::unsubscribe::unsubscribe;
use crate::http::message::{Request, Response};
use crate::mail::codes::LogCode;
use crate::mail::message::unsubscribe::verify;
use crate::operate::failure::database_failed;
use crate::ports::{Clock as _, Field, Level, Log as _, World};

/// Answers a recipient or their mail program. Every answer is a page without personal data.
pub(crate) async fn answer<W: World>(world: &W, config: &Config, request: &Request<'_>, token: &str) -> Response {
    let Some(outbox_id) = verify(&config.recipient_secret, token) else {
        return Response::page(404, NOT_OURS);
    };
    if request.method != "POST" {
        return Response::page(200, ASK);
    }
    if request.body == Some(AGAIN.as_bytes()) {
        let subscriber = Subscriber::OfMail(outbox_id);
        return match resubscribe(world.database(), subscriber, world.clock().now()).await {
            Ok(None) => Response::page(200, BACK),
            Ok(Some(_)) => Response::page(200, STILL_KEPT),
            Err(error) => {
                database_failed(world, &error);
                Response::page(503, NOT_AGAIN).with_header("retry-after", RETRY_AFTER_SECONDS)
            }
        };
    }
    match unsubscribe(world.database(), outbox_id, world.clock().now()).await {
        Ok(Some(done)) => {
            let ended = Field::Number(i64::try_from(done.ended).unwrap_or(i64::MAX));
            world.log().write(
                Level::Info,
                LogCode::RecipientUnsubscribed,
                &[("outboxId", Field::Id(outbox_id)), ("rows", ended)],
            );
            for id in &done.unknown {
                world
                    .log()
                    .write(Level::Alarm, LogCode::OutcomeUnknown, &[("outboxId", Field::Id(id))]);
            }
            Response::page(200, DONE)
        }
        Ok(None) => Response::page(404, NOT_OURS),
        Err(error) => {
            // The caller of this endpoint is a person or their mail program: they get the same advice for every failure.
            database_failed(world, &error);
            Response::page(503, TRY_AGAIN).with_header("retry-after", RETRY_AFTER_SECONDS)
        }
    }
}

/// `Retry-After` after a database failure, most of which pass within a minute.
const RETRY_AFTER_SECONDS: &str = "60";

/// The body that the resubscribe button posts.
const AGAIN: &str = "again=yes";

const ASK: &str = page!(
    "Stop these mails?",
    "<p>You will get no more mails of this kind. Other mails will still reach you.</p>",
    "<form method=\"post\"><button type=\"submit\">Stop these mails</button></form>"
);

const DONE: &str = page!(
    "Done",
    "<p>You will get no more mails of this kind.</p>",
    "<p class=\"aside\">One that was already on its way may still arrive.</p>",
    "<form method=\"post\"><button type=\"submit\" name=\"again\" value=\"yes\">Send them again</button></form>"
);

const BACK: &str = page!("Welcome back", "<p>You will get these mails again.</p>");

const STILL_KEPT: &str = page!(
    "Something else keeps these mails back",
    "<p>A mail to you came back, or was marked as unwanted. Please write to us, and we will look into it.</p>"
);

const NOT_OURS: &str = page!(
    "This link does not work",
    "<p>It may have been cut off on its way here. Please open it from the mail once more.</p>"
);

const TRY_AGAIN: &str = page!(
    "That did not work",
    "<p>This is our fault. Please try again in a minute.</p>",
    "<form method=\"post\"><button type=\"submit\">Try again</button></form>"
);

const NOT_AGAIN: &str = page!(
    "That did not work",
    "<p>This is our fault. Please try again in a minute.</p>",
    "<form method=\"post\"><button type=\"submit\" name=\"again\" value=\"yes\">Try again</button></form>"
);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_whole_and_loads_nothing() {
        for page in [ASK, DONE, BACK, STILL_KEPT, NOT_OURS, TRY_AGAIN, NOT_AGAIN] {
            for part in [
                "<!doctype html>",
                "lang=\"en\"",
                "width=device-width",
                "prefers-color-scheme: dark",
            ] {
                assert!(page.contains(part), "{part}");
            }
            for outside in ["<script", "http", "src=", "href=", "url(", "@import", "<input"] {
                assert!(!page.contains(outside), "{outside}");
            }
            assert!(page.matches("<button").count() <= 1);
        }
    }
}
