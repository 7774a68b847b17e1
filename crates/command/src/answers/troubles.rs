//! Answers whether anything is wrong, and what to do about it, like the top of the dashboard's overview.

use serde_json::{Value, json};

use super::answer::Answer;
use crate::host::Host;
use crate::invocation::Invocation;
use crate::merged::ALARMS;
use crate::response::{is_set, list, number, parsed, text, texts, time};
use sealpost::mail::explain::Remedy;
use sealpost::mail::phrase::phrase;
use sealpost::mail::trouble::Trouble;
use sealpost::operate::wording::arrival::{Evidence, NEWEST_MAILS, SentMail};
use sealpost::operate::wording::holdup::{self, Class, HeldMails};
use sealpost::operate::wording::trouble::{self, HELD_UP, UNTIL_OVER, linked_mail, with_manual};
use sealpost::operate::wording::{Step, counted};

const NO_ALARM: &str = "No alarm is raised.";

/// Answers `status`: the troubles, the gravest first, their alarms, and then the held-up mails that are no trouble.
pub(super) async fn status(invocation: &Invocation<'_, impl Host>, body: &Value, answer: &mut Answer) {
    let (troubles, entries) = (Vec::from_iter(list(body, "troubles")), entries(body));
    answer.say(&verdict(invocation, body, &entries).await);
    // Entries with the same title arrive next to each other, and are shown together.
    let is_alike = |one: &Entry<'_>, next: &Entry<'_>| {
        ["title", "trouble"]
            .iter()
            .all(|name| one.json.get(name) == next.json.get(name))
    };
    let mut groups = Vec::from_iter(entries.chunk_by(is_alike));
    let has_troubles = troubles.iter().any(|listed| !is_set(listed, "isOver"));
    for listed in troubles {
        // Several troubles may have one code, and only some of them are shown by their mails.
        let kind = kind_of(listed);
        let has_mails = kind.is_none_or(|kind| !kind.entry().groups.is_empty());
        let is_its = |entry: &Entry<'_>| has_mails && entry.json.get("trouble") == listed.get("trouble");
        let own = Vec::from_iter(groups.extract_if(.., |group| group.iter().all(is_its)));
        if own.is_empty() {
            own_card(listed, kind, answer);
        }
        for group in own {
            holdup_card(group, answer);
        }
    }
    alarms(body, answer);
    if has_troubles {
        answer.say(UNTIL_OVER);
    }
    for group in groups {
        holdup_card(group, answer);
    }
    if !has_troubles {
        unreached(invocation, answer).await;
    }
}

/// Counts the mails that have not arrived but are too few for an alarm, like the overview's "Needs attention".
async fn unreached(invocation: &Invocation<'_, impl Host>, answer: &mut Answer) {
    let stats = invocation.also_ask("stats", json!({})).await.unwrap_or_default();
    if let mails @ 1.. = number(&stats, "unreached") {
        answer.say(&format!(
            "In the last 24 hours, {} did not arrive.",
            counted(mails, "email")
        ));
        answer.next_for_last(&[Step::new("See the emails", "mails", &[("which", "unreached")])]);
    }
}

/// Lists the raised alarms by their codes, which the posts name and `dismiss` takes.
fn alarms(body: &Value, answer: &mut Answer) {
    let alarms = Vec::from_iter(list(body, ALARMS));
    if alarms.is_empty() {
        return;
    }
    let verb = if alarms.len() == 1 { "is" } else { "are" };
    answer.say(&format!("{} {verb} raised:", counted(alarms.len(), "alarm")));
    for alarm in alarms {
        let (code, since) = (text(alarm, "alarm"), answer.when(alarm, "since"));
        let unheard = if is_set(alarm, "unheard") {
            " · its post has reached nobody"
        } else {
            ""
        };
        answer.detail(&format!("{code} · raised {since}{unheard}"));
        // An alarm outlasts its trouble until a tick ends it, and then nothing above says what it is about.
        if list(body, "troubles").all(|listed| text(listed, "trouble") != code) {
            answer.detail(&with_manual(text(alarm, "text")));
            answer.next_for_last(mail_step(alarm, "See one of the emails").as_slice());
        }
    }
}

/// Says in a sentence or two what a response of `causes` amounts to.
async fn verdict(invocation: &Invocation<'_, impl Host>, causes: &Value, entries: &[Entry<'_>]) -> String {
    let (over, open): (Vec<_>, Vec<_>) = list(causes, "troubles").partition(|listed| is_set(listed, "isOver"));
    let troubles = Vec::from_iter(open.iter().map(|listed| text(listed, "title")));
    let is_harmless = entries.iter().all(|entry| entry.held().is_harmless());
    match troubles.as_slice() {
        [only] => format!("1 trouble needs you: {only}."),
        [gravest, ..] => format!("{} troubles need you. The gravest: {gravest}.", troubles.len()),
        [] if !over.is_empty() && is_harmless => "No trouble needs you now.".to_owned(),
        [] if !over.is_empty() => "Some emails are not going out.".to_owned(),
        [] if list(causes, ALARMS).next().is_some() => {
            "No trouble is found now, but an alarm has not ended yet.".to_owned()
        }
        [] if !is_harmless => HELD_UP.to_owned(),
        [] => {
            let arguments = json!({ "which": "sent", "limit": NEWEST_MAILS });
            let Some(page) = invocation.also_ask("mails", arguments).await else {
                return NO_ALARM.to_owned();
            };
            let sent = Vec::from_iter(list(&page, "items").map(|mail| SentMail {
                delivery: text(mail, "delivery"),
                bounce_type: text(mail, "bounceType"),
                settled_at: time(mail, "settledAt"),
            }));
            Evidence::of(&sent, invocation.host.now()).text().concat()
        }
    }
}

/// `None` for a trouble that is not in the catalogue.
fn kind_of(listed: &Value) -> Option<Trouble> {
    let is_listed = |kind: &Trouble| *kind == text(listed, "trouble") && kind.entry().title == text(listed, "title");
    Trouble::ALL.into_iter().find(is_listed)
}

/// Shows a trouble that no waiting mails show.
fn own_card(listed: &Value, kind: Option<Trouble>, answer: &mut Answer) {
    answer.say(&format!(
        "[{}] {}",
        trouble::label(is_set(listed, "isPosted"), is_set(listed, "isOver")),
        text(listed, "title")
    ));
    let joined = |name| Vec::from_iter(texts(listed, name)).join(", ");
    let labelled = |label: &str, value: String| {
        if value.is_empty() {
            value
        } else {
            format!("{label} {value}")
        }
    };
    let line = [
        text(listed, "trouble").to_owned(),
        text(listed, "size").to_owned(),
        joined("concerns"),
        labelled("wrong or missing:", joined("fields")),
        labelled("began", answer.when(listed, "since")),
    ];
    answer.detail(&Vec::from_iter(line.into_iter().filter(|part| !part.is_empty())).join(" · "));
    let (advice, mut steps) = match kind.zip(time(listed, "since")) {
        Some((kind, since)) => trouble::advice(kind, text(listed, "text"), since),
        None => (text(listed, "text"), Vec::new()),
    };
    steps.splice(..0, mail_step(listed, "See one of the emails"));
    answer.detail(&with_manual(advice));
    answer.next_for_last(&steps);
}

/// An entry of the response's `items`.
struct Entry<'a> {
    json: &'a Value,
    may: Vec<Remedy>,
}

fn entries(causes: &Value) -> Vec<Entry<'_>> {
    // This one is listed among the troubles too, and has no mails.
    let held = list(causes, "items").filter(|json| Trouble::AlarmsNotDelivered != text(json, "cause"));
    Vec::from_iter(held.map(|json| Entry {
        json,
        may: parsed(json, "may").unwrap_or_default(),
    }))
}

impl Entry<'_> {
    fn held(&self) -> HeldMails<'_> {
        let json = self.json;
        HeldMails {
            class: parsed(json, "class").unwrap_or(Class::Ours),
            cause: text(json, "cause"),
            mails: number(json, "mails"),
            family: text(json, "family"),
            example: text(json, "example"),
            dead_class: text(json, "deadClass"),
            paused_for: text(json, "pausedFor"),
            pause_reason: text(json, "pauseReason"),
            may: &self.may,
            needs_person: json.get("trouble").is_some(),
        }
    }
}

/// Shows entries with the same title: a line for each, and the actions on all of them.
fn holdup_card(group: &[Entry<'_>], answer: &mut Answer) {
    let Some(first) = group.first() else { return };
    answer.say(&format!("[{}] {}", first.held().label(), text(first.json, "title")));
    let mut steps = Vec::new();
    for entry in group {
        if entry.json.get("app").is_some() {
            refusal_lines(entry.json, answer);
            continue;
        }
        let (held, json) = (entry.held(), entry.json);
        let (mut line, mail_list) = held.subject();
        if !held.family.is_empty() {
            line.extend([" of the family ", held.family]);
        }
        line.extend([" · ", &phrase(held.why()), " · began ", &answer.when(json, "since")]);
        if let Some(end) = held.end().filter(|_| answer.is_future(json, "until")) {
            line.extend([" · ", end, " ", &answer.when(json, "until")]);
        }
        answer.detail(&line);
        steps.extend(mail_step(json, "See the response").into_iter().chain(mail_list));
    }
    answer.detail(&with_manual(text(first.json, "text")));
    steps.extend(holdup::steps(&Vec::from_iter(group.iter().map(Entry::held))));
    let mut distinct: Vec<Step> = Vec::new();
    for step in steps {
        if distinct.iter().all(|other| other.page != step.page) {
            distinct.push(step);
        }
    }
    answer.next_for_last(&distinct);
}

/// Describes the requests of one app that were refused with one code.
fn refusal_lines(json: &Value, answer: &mut Answer) {
    let count = match number(json, "requests") {
        0 => counted(number(json, "mails"), "email"),
        requests => counted(requests, "request"),
    };
    let (app, code) = (text(json, "app"), text(json, "cause"));
    let [first, last] = ["since", "lastAt"].map(|name| answer.when(json, name));
    answer.detail(&format!("{count} from “{app}” · {code} · began {first} · last {last}"));
    for family in list(json, "families") {
        let fields = Vec::from_iter(texts(family, "fields")).join(", ");
        let parts = [("Family", text(family, "family")), ("Wrong or missing", &fields)];
        let given = parts.iter().filter(|(_, value)| !value.is_empty());
        answer.detail(&Vec::from_iter(given.map(|(label, value)| format!("{label}: {value}"))).join(" · "));
    }
    answer.detail(text(json, "explanation"));
}

fn mail_step(entry: &Value, label: &str) -> Option<Step> {
    linked_mail(text(entry, "link")).map(|id| Step::open_mail(label, id))
}
