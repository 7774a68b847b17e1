//! Words the list of troubles for `causes` and the overview, with one entry for the findings of each kind.

use crate::config::Config;
use crate::http::responses::{Time, responses};
use crate::mail::sorting::distinct;
use crate::mail::trouble::alarm::causes_of;
use crate::mail::trouble::{Finding, Level, Trouble, mail_page};
use crate::operate::handler::time;
use crate::pipeline::alarms::{action, aimed, event, main_finding, size};

pub(crate) fn list(findings: &[Finding], config: &Config) -> Vec<ListedTrouble> {
    let findings = Vec::from_iter(findings);
    let kinds = findings.chunk_by(|one, next| one.rank() == next.rank());
    kinds.filter_map(|kind| entry(kind, config)).collect()
}

fn entry(findings: &[&Finding], config: &Config) -> Option<ListedTrouble> {
    let main = main_finding(findings)?;
    let trouble = main.trouble;
    let fields = distinct(findings.iter().flat_map(|finding| &finding.fields).map(String::as_str));
    // Other troubles have their cures in the entries of their waiting mails.
    let advice = if main.level == Level::Result {
        event(main, findings) + " " + &action(main, config)
    } else if [Trouble::MailsBounced, Trouble::MailsDeferred, Trouble::EventsMissing].contains(&trouble) {
        action(main, config)
    } else {
        trouble.entry().advice.to_owned()
    };
    Some(ListedTrouble {
        trouble,
        title: trouble.entry().title,
        text: aimed(&advice, config),
        size: size(trouble, findings),
        since: time(findings.iter().map(|finding| finding.since).min()?),
        concerns: causes_of(findings),
        fields: fields.into_iter().map(str::to_owned).collect(),
        fails_health: main.fails_health,
        is_posted: findings.iter().any(|finding| finding.is_posted),
        link: main
            .outbox_id
            .as_ref()
            .map(|id| mail_page(config.public_url.as_deref(), id)),
    })
}

responses! {
    /// Something that needs a person. Several entries may have one code.
    struct ListedTrouble {
        trouble: Trouble,
        title: &'static str,
        text: String,
        /// For people, as in `12 mails`.
        size: Option<String>,
        /// The present time, if its beginning is not known.
        since: Time,
        /// For people, as in `receipt (refused_by_server)`.
        concerns: Vec<String>,
        /// The wrong or missing fields of refused mails.
        fields: Vec<String>,
        /// Whether `/health` reports it now.
        fails_health: bool,
        /// Whether it is an alarm. It is not while a graver one stands for its mails.
        is_posted: bool,
        /// The page of one of its mails; only its path without `PUBLIC_URL`.
        link: Option<String>,
    }
}
