//! The pages that show what one operation answers: where each stands in the menu, and how it introduces itself.

use core::cell::RefCell;

use maud::{Markup, html};
use serde_json::Value;

use super::fields::Fields;
use super::forms::TRIAL_NOTE;
use super::frame::{PageContext, Visit};
use super::members::Members as _;
use super::outcomes::has_effect;
use super::parts::{alert, button, link, paging, plain};
use super::words::refusal;
use super::{attention, controls, logs, personal, rates};
use crate::http::message::Response;
use crate::ports::World;

/// The most dry runs for the buttons of one page. Each costs a round trip or two.
const TRIALS_MAX: usize = 10;

/// What a list shows.
pub(super) struct Listed<'a> {
    pub(super) visit: &'a Visit<'a>,
    pub(super) answer: &'a Value,
    /// The recipients and subjects of the entries' mails; null while personal data is hidden.
    pub(super) revealed: &'a Value,
    /// The actions that the page would like to offer, and the URLs of those whose dry run has an effect.
    wanted: RefCell<Vec<(&'static str, Fields)>>,
    working: Vec<String>,
}

impl Listed<'_> {
    /// The button of an action of which only a dry run can tell whether it works. It is empty until that has run, and if it fails.
    pub(super) fn tried(&self, name: &'static str, fields: Fields, text: &str) -> Markup {
        let url = fields.url(name);
        self.wanted.borrow_mut().push((name, fields));
        html! { @if self.working.contains(&url) { (button(&url, text)) } }
    }
}

/// One such page.
pub(super) struct List {
    /// The operation, whose name is the page's path.
    name: &'static str,
    /// A field of the query, and the value that selects this page among those of the operation.
    only: Option<(&'static str, &'static str)>,
    tab: &'static str,
    title: &'static str,
    about: &'static str,
    /// The member of an entry that holds the id of a mail whose personal data the page can show; empty if there is none.
    mail: &'static str,
    render: fn(&Listed<'_>) -> Markup,
}

const LISTS: [List; 19] = [
    List {
        name: "mails",
        only: Some(("which", "unreached")),
        tab: "/mails?which=unreached",
        title: "Mails that did not arrive",
        about: "These mails bounced, failed, expired or were suppressed, for at least one recipient. Open one to see why, and to send it again.",
        mail: "id",
        render: attention::ended,
    },
    List {
        name: "mails",
        only: Some(("which", "sent")),
        tab: "/mails",
        title: "Sent mails",
        about: "The provider has accepted these mails.",
        mail: "id",
        render: attention::ended,
    },
    List {
        name: "mails",
        only: None,
        tab: "/mails",
        title: "Waiting mails",
        about: "These mails have not gone out yet. Those whose turn comes first are at the top.",
        mail: "id",
        render: attention::waiting,
    },
    List {
        name: "unknown",
        only: None,
        tab: "/unknown",
        title: "Mails with an unknown outcome",
        about: "The provider may have accepted these mails, but its answer was lost. Sealpost does not risk sending them twice. Open each one and decide.",
        mail: "id",
        render: attention::unknown,
    },
    List {
        name: "dead_letters",
        only: Some(("class", "recipient")),
        tab: "/dead_letters?class=recipient",
        title: "Declined mails",
        about: "The provider declined these mails until their tries were used up. None of them went out.",
        mail: "id",
        render: attention::dead_letters,
    },
    List {
        name: "dead_letters",
        only: None,
        tab: "/dead_letters?class=pipeline",
        title: "Dead letters",
        about: "These mails did not go out, and cannot go on by themselves. Fix the cause and retry them, or cancel them.",
        mail: "id",
        render: attention::dead_letters,
    },
    List {
        name: "undelivered",
        only: None,
        tab: "/undelivered",
        title: "Mails without a delivery report",
        about: "The provider accepted these mails, and has reported neither a delivery nor a bounce. If every mail is here, check the provider's webhook.",
        mail: "id",
        render: attention::undelivered,
    },
    List {
        name: "parking",
        only: None,
        tab: "/parking",
        title: "Unreadable input",
        about: "Sealpost keeps every queue message, provider event and letter that it cannot understand. Once its cause is fixed, you can have it read again. Otherwise, discard it.",
        mail: "",
        render: attention::parking,
    },
    List {
        name: "parked",
        only: None,
        tab: "/parking",
        title: "One unreadable input",
        about: "This is the input as it arrived.",
        mail: "",
        render: attention::parked,
    },
    List {
        name: "undelivered_events",
        only: None,
        tab: "/undelivered_events",
        title: "Events that the app has not accepted",
        about: "The app's webhook endpoint refused these events, or did not answer. The mails are not affected. Each event is tried for about a day.",
        mail: "",
        render: attention::events,
    },
    List {
        name: "rates",
        only: None,
        tab: "/rates",
        title: "Rates",
        about: "A mail counts on the day (UTC) on which the provider accepted it. Bounces and complaints can still arrive for the last days.",
        mail: "",
        render: rates::render,
    },
    List {
        name: "suppressions",
        only: None,
        tab: "/suppressions",
        title: "Suppressions",
        about: "Sealpost sends nothing to these recipients. It stores a hash in place of each address. To check one person, search for their address.",
        mail: "outboxId",
        render: controls::suppressions,
    },
    List {
        name: "pauses",
        only: None,
        tab: "/pauses",
        title: "Pauses",
        about: "During a pause, mails are recorded and wait. Sealpost also pauses by itself when the provider refuses every call.",
        mail: "",
        render: controls::pauses,
    },
    List {
        name: "queues",
        only: None,
        tab: "/queues",
        title: "Families",
        about: "A family is a kind of mail. To change one, edit families.toml and deploy.",
        mail: "",
        render: controls::families,
    },
    List {
        name: "audit",
        only: None,
        tab: "/audit",
        title: "Operator log",
        about: "Every change by an operator, and every view of personal data.",
        mail: "",
        render: logs::audit,
    },
    List {
        name: "reconciliation",
        only: None,
        tab: "/reconciliation",
        title: "Daily check",
        about: "Once a day, Sealpost checks that every recorded mail is still in the database, and that the provider has reported on every mail that it accepted.",
        mail: "",
        render: logs::days,
    },
    List {
        name: "differences",
        only: None,
        tab: "/reconciliation",
        title: "What did not add up",
        about: "These are the findings of one daily check.",
        mail: "",
        render: logs::differences,
    },
    List {
        name: "replays",
        only: None,
        tab: "/replays",
        title: "Replays",
        about: "In a replay, an app hands over a backlog of mails once more. Sealpost records only those that it does not know.",
        mail: "",
        render: logs::replays,
    },
    List {
        name: "replay",
        only: None,
        tab: "/replays",
        title: "One replay",
        about: "This is what the requests of one replay came to.",
        mail: "",
        render: logs::replays,
    },
];

impl List {
    pub(super) fn of(name: &str, given: &Fields) -> Option<&'static Self> {
        let is_meant = |list: &&Self| list.only.is_none_or(|(field, value)| given.get(field) == value);
        // A page about one entry shows the whole list if the URL names none.
        let name = match name {
            "parked" if !given.has("hash") => "parking",
            "differences" if !given.has("day") => "reconciliation",
            "replay" if !given.has("batch") => "replays",
            other => other,
        };
        LISTS.iter().filter(|list| list.name == name).find(is_meant)
    }
}

/// Shows a list.
pub(super) async fn show<W: World>(context: &PageContext<'_, W>, list: &List) -> Response {
    let visit = &context.visit;
    let answer = match list.name {
        "parked" if visit.reveals.is_none() => Value::Null,
        name => context.read(name, &visit.given).await,
    };
    let revealed = personal::of_mails(context, answer.items(), list.mail).await;
    let mut listed = Listed {
        visit,
        answer: &answer,
        revealed: &revealed,
        wanted: RefCell::default(),
        working: Vec::new(),
    };
    let page = render(list, &listed);
    for (name, fields) in listed.wanted.take().into_iter().take(TRIALS_MAX) {
        // A purge would cancel a thousand mails only to roll that back.
        let trial = fields
            .with("note", TRIAL_NOTE)
            .with("limit", if name == "purge" { "1" } else { "" });
        if has_effect(name, &context.read(name, &trial).await) {
            listed.working.push(fields.url(name));
        }
    }
    if listed.working.is_empty() {
        page
    } else {
        render(list, &listed)
    }
}

fn render(list: &List, listed: &Listed<'_>) -> Response {
    let Listed { visit, answer, .. } = listed;
    let body = html! {
        p.lead { (list.about) }
        @if answer.is_refusal() {
            (alert(refusal(answer)))
            p { (link(&format!("/dashboard{}", list.tab), "Show the whole list")) }
        } @else {
            ((list.render)(listed))
            (paging(list.name, &visit.given, answer))
        }
    };
    visit.page(status(answer), list.tab, &plain(list.title), &body)
}

/// The HTTP status of a page that shows this answer.
pub(super) fn status(answer: &Value) -> u16 {
    let refused = u16::try_from(answer.number("status")).ok();
    refused.filter(|_| answer.is_refusal()).unwrap_or(200)
}
