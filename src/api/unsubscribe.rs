//! `/v1/unsubscribe/{token}`: the target of a mail's unsubscribe link. The signed token names the mail and authorises
//! the request, so there is no cookie, sign-in or redirect. Unsubscribing creates a *suppression*, which blocks one
//! *family* (kind of mail, such as a newsletter) for the recipient.
//!
//! - GET only asks for confirmation, because scanners open every link of a mail.
//! - POST from the button on the final page resubscribes.
//! - Any other POST unsubscribes, whatever its body. A mail program sends `List-Unsubscribe=One-Click` in either form
//!   encoding (RFC 8058, section 3.2), and our page sends an empty form.

use maud::{DOCTYPE, PreEscaped, html};

use crate::config::Config;
use crate::db::operate::suppressions::SuppressionKey;
use crate::db::resubscribe::{Subscriber, resubscribe};
use crate::db::unsubscribe::{family_of, unsubscribe};
use crate::http::message::{Request, Response};
use crate::mail::codes::LogCode;
use crate::mail::family::{self, Family};
use crate::mail::id::is_uuid;
use crate::mail::message::unsubscribe::{SUBJECT_PARAMETER, verify, verify_subject};
use crate::mail::message::{address, locale};
use crate::operate::failure::database_failed;
use crate::ports::{Field, Level, Log as _, World};
use crate::render::{Sender, template};

/// `Retry-After` after a database failure, most of which pass within a minute.
const RETRY_AFTER_SECONDS: &str = "60";
/// The body that the resubscribe button posts.
const RESUBSCRIBE_BODY: &str = "again=yes";
/// The most preferred languages that are considered.
const LANGUAGES_MAX: usize = 10;

/// Handles a request of a recipient or their mail program. Every response is a page without personal data.
pub(crate) async fn respond<W: World>(world: &W, config: &Config, request: &Request<'_>, token: &str) -> Response {
    // The mail's id, or `None` if the token's signature is invalid.
    let outbox_id = verify(&config.recipient_secret, token);
    // A link's *subject* says who unsubscribes from what: it is the signed recipient hash and family. With it, the link
    // still works after the mail has been deleted. Links from older releases have none.
    let signed_subject = request.parameter(SUBJECT_PARAMETER).unwrap_or_default();
    let subject = outbox_id
        .and_then(|id| verify_subject(&config.recipient_secret, id, &signed_subject))
        .map(|(family, recipient_hash)| SuppressionKey { recipient_hash, family });
    let subscriber = Subscriber { outbox_id, subject };
    let family = match outbox_id {
        // The page names the mail's family. An ordinary id starts with its family's prefix, but a UUID, which the
        // Resend-compatible API can give a mail, needs a lookup. If that fails, the page only lacks the family's title.
        Some(id) if is_uuid(id) => {
            let name = family_of(world.database(), subscriber).await;
            name.ok().flatten().and_then(|name| family::find(&name))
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

/// The page to show.
#[derive(Clone, Copy)]
enum Step {
    /// Asks whether to unsubscribe.
    Ask,
    /// The recipient is unsubscribed.
    Done,
    /// The recipient is subscribed again.
    Resubscribed,
    /// The recipient wanted to resubscribe, but another suppression still blocks their mail.
    Blocked,
    /// The link is not valid.
    Invalid,
    /// A database error prevented unsubscribing.
    Failed,
    /// A database error prevented resubscribing.
    ResubscribingFailed,
}

enum Button {
    None,
    Unsubscribe,
    Resubscribe,
}

/// Renders a step's page in the reader's language. It names the sender and the kind of mail, but never the recipient.
///
/// The translated texts are looked up by the step's name: `ask`, `ask_heading` and `ask_button`, for example.
fn page(step: Step, family: Option<&Family>, sender: &Sender, request: &Request<'_>) -> Response {
    let (status, name, button) = match step {
        Step::Ask => (200, "ask", Button::Unsubscribe),
        Step::Done => (200, "done", Button::Resubscribe),
        Step::Resubscribed => (200, "back", Button::None),
        Step::Blocked => (200, "blocked", Button::None),
        Step::Invalid => (404, "invalid", Button::None),
        Step::Failed => (503, "failed", Button::Unsubscribe),
        Step::ResubscribingFailed => (503, "failed", Button::Resubscribe),
    };
    let (texts, lang) =
        template::templates().unsubscribe_page(&languages(request), family.and_then(|family| family.locale));
    let find = |name: &str| texts?.get(name).cloned();
    // The family is the kind of mail. Prefer its translated title, then its configured title, and then its name.
    let title = family.map_or_else(String::new, |family| {
        let explicit_title = find(&format!("titles.{}", family.name)).or(family.title.map(str::to_owned));
        explicit_title.unwrap_or_else(|| family.name.replace('_', " "))
    });
    let from = family.and_then(|family| address::parse(family.from?).ok()?.name);
    let text = |suffix: &str| {
        let text = find(&format!("{name}{suffix}")).unwrap_or_default();
        let text = text.replace("{sender}", from.as_ref().unwrap_or(&sender.company));
        text.replace("{title}", &title)
    };
    let page = html! {
        (DOCTYPE)
        html lang=(lang) dir=(locale::direction(&lang)) {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                meta name="robots" content="noindex";
                title { (text("_heading")) }
                style { (PreEscaped(include_str!("page.css"))) }
            }
            body {
                main {
                    h1 { (text("_heading")) }
                    p { (text("")) }
                    @match button {
                        Button::None => {}
                        Button::Unsubscribe => form method="post" { button type="submit" { (text("_button")) } },
                        Button::Resubscribe => form method="post" {
                            button type="submit" name="again" value="yes" { (text("_button")) }
                        },
                    }
                }
            }
        }
    };
    Response::page(status, page.into_string())
}

/// Returns the preferred languages: first the mail's language, which is in the link, and then the browser's.
fn languages(request: &Request<'_>) -> Vec<String> {
    let of_mail = request.parameter("lang").and_then(|tag| locale::parse(&tag));
    let accepted = request.header("accept-language").unwrap_or_default().split(',');
    let of_browser = accepted.filter_map(|entry| locale::parse(entry.split(';').next()?.trim()));
    of_mail.into_iter().chain(of_browser).take(LANGUAGES_MAX).collect()
}
