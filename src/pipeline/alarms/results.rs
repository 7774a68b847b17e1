//! Words the findings of the rule about results: how many of how many, what became of most, and what to do.

use crate::mail::blame::Blame;
use crate::mail::trouble::results::Outcome;
use crate::mail::trouble::{Finding, Subject};

/// Such as `8 of the last 12 emails to Gmail have not arrived. Most of them have bounced.`
pub(super) fn news(finding: &Finding) -> String {
    let Finding {
        figure, out_of, name, ..
    } = finding;
    let whose = match finding.subject {
        Subject::Domain(_) => name.trim_start_matches("email").to_owned(),
        Subject::Family(_) => format!(" of the family {name}"),
        Subject::App(_) => format!(" from the app {name}"),
        Subject::AllMail
        | Subject::Provider(_)
        | Subject::InDoubtAt(_)
        | Subject::Sender(_)
        | Subject::Requests { .. } => String::new(),
    };
    let (fate, _) = words(finding);
    format!("{figure} of the last {out_of} emails{whose} have not arrived. Most of them {fate}.")
}

/// The one thing to do.
pub(super) fn advice(finding: &Finding) -> &'static str {
    words(finding).1
}

fn words(finding: &Finding) -> (&'static str, &'static str) {
    match Outcome::of(&finding.reason).unwrap_or(Outcome::NoResult) {
        Outcome::Bounced if finding.fault.is_some_and(Blame::is_address) => (
            "have bounced for their addresses",
            "Open an email's page to see whether its address is good. If it is, follow Bounces for good addresses in docs/runbook.md.",
        ),
        Outcome::Bounced => (
            "have bounced",
            "Open an email's page, and read the bounce message there. For sending the emails again, see Bounces in docs/runbook.md.",
        ),
        Outcome::PutOff => (
            "were put off by the receiving server",
            "Look for the server's reply on an email's page, or in the provider's dashboard.",
        ),
        Outcome::NoResult | Outcome::Arrived => (
            "have no result from the provider, so they may have arrived without a report",
            "Look up one of the emails in the provider's dashboard. If it was delivered, repair the webhook.",
        ),
        Outcome::Blocked => (
            "were not sent, because a bounce or a spam report has blocked the recipient",
            "Open an email's page, and lift the block there if it is a mistake. If it is none, have the app stop writing to that address.",
        ),
        Outcome::OnProvidersList => (
            "were not sent, because the recipient is on the provider's own suppression list",
            "Take the good addresses off that list, as docs/runbook.md says under The provider's own list.",
        ),
        Outcome::Dropped => (
            "were accepted by the provider, which then did not send them",
            "Open an email's page, and fix what the provider's reason there names.",
        ),
        Outcome::Failed => (
            "were refused by the provider",
            "Open an email's page, and fix what the provider's response there objects to.",
        ),
        Outcome::Expired => (
            "have expired without going out",
            "Open an email's page to see what it waited for.",
        ),
    }
}
