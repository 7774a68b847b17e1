//! Turns a trouble's advice, which is written for a post, into a text and next steps.

use core::time::Duration;

use super::{MANUAL, Step};
use crate::mail::time::Millis;
use crate::mail::trouble::Trouble;

/// A post offers no action that sends mail, so its advice about bounces ends with this.
const SENDING_AGAIN: &str = " For sending the emails again, see Bounces in docs/runbook.md.";
/// Advice with these words is about mails that have no result yet, and so are only in the list of sent mails.
const STILL_AT_PROVIDER: &str = "in the provider's dashboard";
/// An alarm counts only its newest mails, so sending again begins this long before them.
const BEFORE_ALARM: Duration = Duration::from_secs(86_400);

/// Follows a list of troubles.
pub const UNTIL_OVER: &str = "A trouble is listed until it is over. After a fix, that can take five minutes, and may need an email that gets through. A high rate is listed for up to seven days.";

/// Stands for the sentence on whether email arrives, while an entry that is not harmless is no trouble yet.
pub const HELD_UP: &str = "Some emails are not going out, but no alarm is raised.";

/// The word before a trouble's title.
pub const fn label(is_posted: bool, is_over: bool) -> &'static str {
    match (is_over, is_posted) {
        (true, _) => "Over",
        (false, true) => "Alarm",
        (false, false) => "To fix",
    }
}

/// Returns what to do about a trouble that began at `since`, given its `text` in `causes`. Where that only points to
/// another command or to the runbook, a step takes its place.
pub fn advice(trouble: Trouble, text: &str, since: Millis) -> (&str, Vec<Step>) {
    let entry = trouble.entry();
    let (mut text, mut label) = (text, page_label(entry.page).to_owned());
    if let Some((what, rest)) = pointer(entry.advice) {
        (text, label) = (rest, format!("See {what}"));
    }
    let mut steps = Vec::from_iter(entry.action.map(|(page, label)| Step::new(label, page, &[])));
    // Any mails that wait for a failing provider have their own card, which takes the place of this advice.
    if !entry.page.is_empty() && trouble != Trouble::ProviderFails {
        let page = if text.contains(STILL_AT_PROVIDER) {
            "mails?which=sent"
        } else {
            entry.page
        };
        steps.push(Step::new(&label, page, &[]));
    }
    if let Some(cure) = text.strip_suffix(SENDING_AGAIN) {
        text = cure;
        let selection = [
            ("scope", "bounced"),
            ("endedFrom", &*since.minus(BEFORE_ALARM).to_string()),
        ];
        steps.push(Step::new(
            "After the fix, send bounced emails again",
            "retry_dead",
            &selection,
        ));
    }
    if entry.may_dismiss {
        steps.push(Step::new("Dismiss", "dismiss", &[("alarm", trouble.as_str())]));
    }
    (text, steps)
}

/// Splits advice that begins with "Run `sealpost …` to see": into what is seen there, and the other sentences.
fn pointer(advice: &'static str) -> Option<(&'static str, &'static str)> {
    let (_, sentences) = advice.strip_prefix("Run `sealpost ")?.split_once("` to see ")?;
    let (what, rest) = sentences.split_once('.')?;
    Some((what, rest.trim_start()))
}

fn page_label(page: &str) -> &'static str {
    match page {
        "pauses" => "See the pauses",
        "reconciliation" => "See the daily check",
        _ => "See the emails",
    }
}

/// Says where the pages are that a text names.
pub fn with_manual(text: &str) -> String {
    text.replace(" docs/", &format!(" {MANUAL}/"))
}

/// The id in a link to a mail's page. The link's host is that of `PUBLIC_URL`, where the reader may not be signed in.
pub fn linked_mail(link: &str) -> Option<&str> {
    Some(link.rsplit_once('/')?.1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::operate::catalogue::Operation;

    fn advised(trouble: Trouble) -> (&'static str, Vec<Step>) {
        advice(trouble, trouble.entry().advice, Millis::new(2 * 86_400_000))
    }

    #[test]
    fn no_advice_names_a_command_that_has_a_page() {
        for trouble in Trouble::ALL {
            for command in advised(trouble).0.split("`sealpost ").skip(1) {
                let name = command.split([' ', '`']).next().unwrap().replace('-', "_");
                // Nobody presses a button every minute.
                let is_repeated = trouble == Trouble::RelayStopped;
                let has_page =
                    Operation::named(&name).is_some() || ["status", "events", "quarantine"].contains(&&*name);
                assert!(!has_page || is_repeated, "{trouble}: {name}");
            }
        }
    }

    #[test]
    fn a_pointer_becomes_a_step() {
        let step = Step::new("See the endpoint's response", "undelivered_events", &[]);
        assert_eq!(advised(Trouble::WebhookFails), ("Email still goes out.", vec![step]));

        let (text, steps) = advised(Trouble::MailsBounced);
        assert!(text.ends_with("objects to."), "{text}");
        assert_eq!(
            Vec::from_iter(steps.iter().map(|step| &step.page)),
            [
                "mails?which=unreached&fault=set_up",
                "retry_dead?scope=bounced&endedFrom=1970-01-02T00%3A00%3A00.000Z",
                "dismiss?alarm=mails_bounced"
            ]
        );
    }
}
