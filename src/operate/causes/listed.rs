//! Words the list of troubles for `causes` and the overview, with one entry for the findings of each kind.

use crate::config::Config;
use crate::http::responses::{Time, responses};
use crate::mail::rates::{BOUNCES, COMPLAINTS, as_percent, per_million};
use crate::mail::sorting::distinct;
use crate::mail::trouble::alarm::causes_of;
use crate::mail::trouble::{Finding, Level, Trouble, Unit, mail_page};
use crate::operate::handler::time;
use crate::operate::troubles::Troubles;
use crate::pipeline::advice::aimed;
use crate::pipeline::alarms::{action, event, main_finding, size};
use crate::provider::lowest_tolerance;

pub(crate) fn list(troubles: &Troubles, config: &Config) -> Vec<ListedTrouble> {
    let entries = |findings: Vec<&Finding>| {
        let kinds = findings.chunk_by(|one, next| one.rank() == next.rank());
        Vec::from_iter(kinds.filter_map(|kind| entry(kind, config)))
    };
    let (open, over) = troubles.open_and_over(config);
    let mut listed = entries(open);
    listed.extend(entries(over).into_iter().map(|entry| ListedTrouble {
        title: "A trouble is over, and its alarm is still watched",
        text: "The alarm ends by itself when the emails that it has delayed have left. If the trouble came twice within an hour, it ends after an hour without it.".to_owned(),
        size: None,
        is_over: true,
        ..entry
    }));
    listed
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
    let is_posted = findings.iter().any(|finding| finding.is_posted);
    let rate = (trouble.entry().unit == Unit::Rate).then(|| per_million(main.figure, main.out_of) / 100);
    let is_over_limit = rate.is_some_and(|per_10000| per_10000 >= rate_limit(trouble, config));
    Some(ListedTrouble {
        trouble,
        title: trouble.entry().title,
        text: aimed(&advice, config),
        size: size(trouble, findings).map(|size| match rate {
            Some(per_10000) => format!("{size}, {}% of the recent ones", as_percent(per_10000)),
            None => size,
        }),
        since: time(findings.iter().map(|finding| finding.since).min()?),
        concerns: causes_of(findings),
        fields: fields.into_iter().map(str::to_owned).collect(),
        fails_health: main.fails_health,
        is_posted,
        is_over: false,
        is_grave: main.fails_health || is_over_limit || (is_posted && !trouble.is_warning()),
        link: main
            .outbox_id
            .as_ref()
            .map(|id| mail_page(config.public_url.as_deref(), id)),
    })
}

/// The bounces or complaints per 10,000 mails at which the provider may stop the account.
fn rate_limit(trouble: Trouble, config: &Config) -> i64 {
    let tolerance = lowest_tolerance(config.providers.in_use());
    if trouble == BOUNCES.alarm {
        tolerance.map_or(BOUNCES.per_10000, |tolerance| tolerance.bounces)
    } else {
        tolerance.map_or(COMPLAINTS.per_10000, |tolerance| tolerance.complaints)
    }
}

responses! {
    /// Something that needs a person, unless it is over. Several entries may have one code.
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
        /// Whether its cause has ended, and it is listed only because its alarm still stands. It then needs nobody.
        is_over: bool,
        // Whether email is held up or lost, or the account is at risk. Only the dashboard shows it.
        #[serde(skip)]
        is_grave: bool,
        /// The page of one of its mails; only its path without `PUBLIC_URL`.
        link: Option<String>,
    }
}
