//! Words the findings of the rule about results: how many of how many, what became of most, and what to do.

use crate::mail::sorting::StableSort;
use crate::mail::trouble::results::{Outcome, Tally};
use crate::mail::trouble::{Finding, Subject, the_app};

/// The results of so many subjects get sentences of their own.
const SUBJECTS_MAX: usize = 3;
/// So many arrivals in a row may show a cure.
const CURED_MAILS_MIN: i64 = 6;

/// The sentences about all mail, the new subjects and the worst others, the worst first. Equal figures are said once.
pub(super) fn news(findings: &[&Finding]) -> String {
    let mut shown = findings.to_vec();
    let share = |finding: &Finding| -1_000 * finding.figure / finding.out_of.max(1);
    shown.order_by_key(|own| {
        (
            own.subject != Subject::AllMail,
            own.is_known,
            share(own),
            own.outbox_id.clone(),
        )
    });
    shown.dedup_by_key(|finding| (finding.figure, finding.out_of, finding.outbox_id.clone()));
    shown.truncate(SUBJECTS_MAX);
    shown.order_by_key(|finding| share(finding));
    Vec::from_iter(shown.into_iter().filter_map(sentences)).join(" ")
}

/// Such as `8 of the last 12 emails to Gmail have not arrived. 7 of them bounced.`
fn sentences(finding: &Finding) -> Option<String> {
    let (name, tally) = (&finding.name, finding.tally.as_ref()?);
    let whose = match finding.subject {
        Subject::Domain(_) => name.trim_start_matches("email").to_owned(),
        Subject::Family(_) => format!(" of the family {name}"),
        Subject::App(_) => format!(" from {}", the_app(name)),
        Subject::AllMail
        | Subject::Provider(_)
        | Subject::InDoubtAt(_)
        | Subject::Sender(_)
        | Subject::Requests { .. } => String::new(),
    };
    let Tally { missing, of, alike, .. } = tally;
    let (how_many, fate) = (
        if alike == missing {
            "All".to_owned()
        } else {
            alike.to_string()
        },
        words(tally).0,
    );
    let cure = match tally.arrived_since {
        arrived @ CURED_MAILS_MIN.. => format!(" The latest {arrived} have arrived."),
        _ => String::new(),
    };
    Some(format!(
        "{missing} of the last {of} emails{whose} have not arrived. {how_many} of them {fate}.{cure}"
    ))
}

/// The one thing to do.
pub(super) fn advice(tally: &Tally) -> &'static str {
    words(tally).1
}

fn words(tally: &Tally) -> (&'static str, &'static str) {
    match tally.commonest {
        Outcome::Bounced if tally.blames_address => (
            "bounced for the address",
            "Open an email's page to see whether its address is good. If it is, follow Bounces for good addresses in docs/runbook.md. If bots enter such addresses, protect the app's form.",
        ),
        Outcome::Bounced => (
            "bounced",
            "Open an email's page, and read the bounce message there. For sending the emails again, see Bounces in docs/runbook.md.",
        ),
        Outcome::AddressRefused => (
            "could not go out, because the provider refused the address",
            "Open an email's page for its address and the provider's response. If bots enter such addresses, protect the app's form.",
        ),
        Outcome::PutOff => (
            "got the reply to try again later",
            "Look for the server's reply on an email's page, or in the provider's dashboard.",
        ),
        Outcome::NoResult | Outcome::Arrived => (
            "got no result from the provider, and so may have arrived without a report",
            "Look up one of the emails in the provider's dashboard. If it was delivered, repair the webhook.",
        ),
        Outcome::Blocked => (
            "missed somebody, because a bounce or a spam report has blocked the recipient",
            "Open an email's page to see who is blocked, and follow Blocked recipients in docs/runbook.md.",
        ),
        Outcome::OnProvidersList => (
            "did not go out, because the recipient is on the provider's own suppression list",
            "Open an email's page to see who is on it, and follow Blocked recipients in docs/runbook.md.",
        ),
        Outcome::Dropped => (
            "got dropped by the provider after it had accepted the email",
            "Open an email's page, and fix what the provider's reason there names.",
        ),
        Outcome::Failed => (
            "got a refusal from the provider",
            "Open an email's page, and fix what the provider's response there objects to.",
        ),
        Outcome::Expired => (
            "expired without going out",
            "Open an email's page to see what it waited for.",
        ),
    }
}
