//! Renders the pages behind an unsubscribe link, in the reader's language. They name the sender and the kind of mail,
//! but never the recipient.

use maud::{DOCTYPE, PreEscaped, html};

use crate::http::message::{Request, Response};
use crate::mail::family::Family;
use crate::mail::message::{address, locale};
use crate::render::{Sender, template};

/// The most preferred languages that are considered.
const LANGUAGES_MAX: usize = 10;

/// The page to show.
#[derive(Clone, Copy)]
pub(super) enum Step {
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
    ResubscribingFailed,
}

enum Button {
    None,
    Unsubscribe,
    Resubscribe,
}

/// Renders a step's page. Its translated texts are looked up by the step's name: `ask`, `ask_heading` and `ask_button`,
/// for example.
pub(super) fn page(step: Step, family: Option<&Family>, sender: &Sender, request: &Request<'_>) -> Response {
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
    // Prefer its translated title, then its configured title, and then its name.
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
                        // It takes the place of the button that was just pressed, so the style delays it.
                        Button::Resubscribe => form.undo method="post" {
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
