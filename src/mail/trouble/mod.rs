//! The one list of what needs a person. `/health`, the alarms, `causes` and the overview all show it. It does no IO.
//!
//! SQL measures, and [`find`] turns the figures into *findings*, each an occurrence of a trouble of the catalogue.

pub mod alarm;
mod catalogue;
mod entry;
mod late;
mod lost;
mod pauses;
#[cfg(test)]
mod tests;

use core::time::Duration;

pub use catalogue::Trouble;
pub use entry::{Effect, Entry, Health, Post, Unit};
pub use late::{URGENT_HELD_MS_MAX, WaitKind, WaitingMails};
pub use lost::{LOSSES_MAX, LOST_AFTER_MS, Loss, LossKind, RefusalKind, Report};
pub use pauses::MeasuredPause;

use self::alarm::{Alarm, PostState};
use super::codes::Cause;
use super::family::Family;
use super::flow::{Ending, Stall};
use super::providers::{PAUSE_PREFIX, Providers};
use super::sorting::StableSort;
use super::time::{DAY_MS, whole_ms};

/// A mail is *late* this long after it was due.
pub const LATE_MAX: Duration = Duration::from_secs(600);
/// How many ticks may be missed before the relay counts as stopped.
const TICKS_MISSED_MAX: i64 = 5;
/// How a cause that is no single family's begins.
const ALL_MAIL: &str = "all mail";

fn all_mail_through(provider: &str) -> String {
    format!("{ALL_MAIL} through {provider}")
}

/// Returns the link to a mail in the dashboard, or only its path without `PUBLIC_URL`. Alarms link there instead of
/// including the provider's response, which may quote the mail.
pub fn mail_page(public_url: Option<&str>, id: &str) -> String {
    format!("{}/dashboard/mail/{id}", public_url.unwrap_or_default())
}

/// A trouble that needs no more than one figure.
#[derive(Clone, Debug)]
pub struct Count {
    /// What was measured.
    pub trouble: Trouble,
    /// It is 0 if all is well.
    pub figure: i64,
    /// As in a finding.
    pub causes: Vec<String>,
}

impl Count {
    /// A figure without names, or whether something is the case.
    pub fn of(trouble: Trouble, figure: impl Into<i64>) -> Self {
        Self {
            trouble,
            figure: figure.into(),
            causes: Vec::new(),
        }
    }
}

/// All that was measured.
#[derive(Default)]
pub struct Figures {
    /// The simple figures.
    pub counts: Vec<Count>,
    /// The pauses that nobody has lifted.
    pub pauses: Vec<MeasuredPause>,
    /// The open stalls, and those that have ended.
    pub stalls: Vec<Stall>,
    /// The mails that have waited too long.
    pub waiting: Vec<WaitingMails>,
    /// The last day's newest losses that no address explains.
    pub losses: Vec<Loss>,
    /// The alarms that stand.
    pub alarms: Vec<Alarm>,
    /// Those that have ended within a day.
    pub reports: Vec<Report>,
}

/// The settings by which figures are judged.
pub struct Rules<'a> {
    /// The providers.
    pub providers: &'a Providers,
    /// The deployed families.
    pub families: Vec<&'a Family>,
    /// The time between two ticks.
    pub tick_ms: i64,
    /// How many unreadable inputs are trouble; 0 if no number is.
    pub quarantined_alarm_at: i64,
    /// Whether alarms are posted, and not only logged.
    pub has_alarm_url: bool,
}

impl Rules<'_> {
    fn family(&self, name: &str) -> Option<&Family> {
        self.families.iter().copied().find(|family| family.name == name)
    }

    /// Whether a stall stands for the recorded mails of this family.
    fn covers(&self, stall: &Stall, family: &str) -> bool {
        let scope = &stall.subject.scope;
        stall.subject.app.is_empty()
            && (scope == family || scope.strip_prefix(PAUSE_PREFIX) == Some(self.providers.of_family(family)))
    }
}

/// An entry of the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Its kind.
    pub trouble: Trouble,
    /// Its size, in the trouble's unit. If that is families, a finding with a scope counts its mails instead.
    pub figure: i64,
    /// When it began (Unix ms).
    pub since: i64,
    /// Whether `/health` reports it now.
    pub fails_health: bool,
    /// What it concerns, such as `receipt (refused_by_server)`. A new one is posted although its alarm stands.
    pub causes: Vec<String>,
    /// The scope of its pause or stall, or else its family. Empty if it has none.
    pub scope: String,
    /// The family of its mails, or of one of them.
    pub family: Option<String>,
    /// Their app.
    pub app: Option<String>,
    /// The code of their error or their wait.
    pub reason: String,
    /// The wrong fields of refused mails.
    pub fields: Vec<String>,
    /// A mail whose page shows what has happened.
    pub outbox_id: Option<String>,
}

impl Finding {
    pub(crate) fn new(trouble: Trouble, figure: i64, since: i64) -> Self {
        Self {
            trouble,
            figure,
            since,
            fails_health: trouble.entry().health == Health::Fails,
            causes: Vec::new(),
            scope: String::new(),
            family: None,
            app: None,
            reason: String::new(),
            fields: Vec::new(),
            outbox_id: None,
        }
    }

    /// The same finding, for the mails of one family. `app` and `reason` may be empty.
    fn about(self, family: &str, app: &str, reason: &str) -> Self {
        let mut cause = if family.is_empty() {
            "an invalid family name"
        } else {
            family
        }
        .to_owned();
        if !app.is_empty() {
            cause.extend([" from the app ", app]);
        }
        if !reason.is_empty() {
            cause.extend([" (", reason, ")"]);
        }
        Self {
            causes: vec![cause],
            scope: family.to_owned(),
            family: Some(family.to_owned()).filter(|family| !family.is_empty()),
            app: Some(app.to_owned()).filter(|app| !app.is_empty()),
            reason: reason.to_owned(),
            ..self
        }
    }

    /// Its place in the list: what fails `/health` comes first, and otherwise the catalogue's order holds.
    pub const fn rank(&self) -> (bool, Trouble) {
        (!self.fails_health, self.trouble)
    }
}

/// Lists the troubles, the gravest first.
pub fn find(figures: &Figures, rules: &Rules<'_>, now: i64) -> Vec<Finding> {
    let has_failed_post = figures.alarms.iter().any(|alarm| alarm.post_state == PostState::Failed);
    let unheard = Count::of(Trouble::AlarmsNotDelivered, rules.has_alarm_url && has_failed_post);
    let counts = figures.counts.iter().chain([&unheard]);
    let mut found = Vec::from_iter(counts.filter_map(|count| of_count(count, figures, rules, now)));
    found.extend(
        figures
            .open_stalls()
            .filter_map(|stall| of_stall(stall, figures, rules, now)),
    );
    found.extend(pauses::find(figures, rules, now));
    // Late and lost mails come last, since they raise nothing if another trouble explains them.
    late::add(&mut found, figures, rules, now);
    lost::add(&mut found, figures, rules, now);
    found.order_by_key(Finding::rank);
    found
}

impl Figures {
    fn open_stalls(&self) -> impl Iterator<Item = &Stall> {
        self.stalls.iter().filter(|stall| stall.is_open())
    }

    /// Whether an operator has dismissed the alarm with this trouble's code since this time.
    fn is_dismissed(&self, trouble: Trouble, since: i64) -> bool {
        let mut dismissed = self
            .stalls
            .iter()
            .filter(|stall| stall.ending == Some(Ending::Operator));
        dismissed.any(|stall| stall.code == trouble.as_str() && Some(since) <= stall.ended_at)
    }

    /// The standing alarm with this trouble's code.
    pub fn alarm(&self, trouble: Trouble) -> Option<&Alarm> {
        self.alarms.iter().find(|alarm| alarm.code == trouble.as_str())
    }
}

fn of_count(count: &Count, figures: &Figures, rules: &Rules<'_>, now: i64) -> Option<Finding> {
    let Count { trouble, figure, .. } = *count;
    let is_delay = trouble.entry().unit == Unit::Time;
    let is_trouble = if trouble == Trouble::RelayStopped {
        figure > rules.tick_ms.saturating_mul(TICKS_MISSED_MAX)
    } else if trouble == Trouble::InputQuarantined {
        (1..=figure).contains(&rules.quarantined_alarm_at)
    } else {
        figure > if is_delay { whole_ms(LATE_MAX) } else { 0 }
    };
    let since = match is_delay {
        true => now.saturating_sub(figure),
        false => figures.alarm(trouble).map_or(now, |alarm| alarm.began_at),
    };
    is_trouble.then(|| Finding {
        causes: count.causes.clone(),
        ..Finding::new(trouble, figure, since)
    })
}

fn of_stall(stall: &Stall, figures: &Figures, rules: &Rules<'_>, now: i64) -> Option<Finding> {
    let provider = stall.subject.scope.strip_prefix(PAUSE_PREFIX);
    // Refusals of only one family also stall its provider, until other mail shows that this works.
    let is_of_its_family = |other: &Stall| other.code == stall.code && other.subject.scope == stall.family;
    if provider.is_some() && stall.code == Trouble::MailsFailing && figures.open_stalls().any(is_of_its_family) {
        return None;
    }
    let mails = match provider {
        Some(provider) if rules.providers.in_use().any(|other| other != provider) => all_mail_through(provider),
        Some(_) => ALL_MAIL.to_owned(),
        None => stall.family.clone(),
    };
    let is_of_both = stall.code == Trouble::ProviderFails && Cause::ProviderDown == stall.reason.as_str();
    let trouble = if is_of_both {
        Trouble::BothProvidersFail
    } else {
        stall.code
    };
    let finding = Finding::new(trouble, stall.mails, stall.since).about(&mails, &stall.subject.app, &stall.reason);
    Some(Finding {
        fails_health: finding.fails_health || now < stall.recent_until.unwrap_or(stall.since.saturating_add(DAY_MS)),
        scope: provider.map_or(&stall.family, |_| &stall.subject.scope).clone(),
        family: finding.family.clone().filter(|_| provider.is_none()),
        outbox_id: stall.outbox_id.clone(),
        ..finding
    })
}
