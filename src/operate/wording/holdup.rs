//! Words an entry of `causes`: which mails are held up, until when, and what can be done for them.

use super::{Step, counted};
use crate::db::monitoring::causes::CAUSE_ROWS_MAX;
use crate::mail::explain::Remedy;
use crate::mail::pause_end::PauseEnd;
use crate::mail::providers::PAUSE_PREFIX;
pub use crate::operate::causes::Class;

/// The mails that one cause keeps from going out. A text that the entry lacks is empty.
#[derive(Debug)]
#[allow(missing_docs, reason = "the fields are those of `Holdup`")]
pub struct HeldMails<'a> {
    pub class: Class,
    pub cause: &'a str,
    pub mails: i64,
    pub family: &'a str,
    pub example: &'a str,
    pub dead_class: &'a str,
    pub paused_for: &'a str,
    pub pause_reason: &'a str,
    pub may: &'a [Remedy],
    /// Whether it shows a trouble.
    pub needs_person: bool,
}

impl<'a> HeldMails<'a> {
    /// The word before its title.
    pub const fn label(&self) -> &'static str {
        match self.class {
            Class::Provider | Class::Recovering => "Provider",
            Class::Paused => "Paused",
            Class::Queue => "Queue",
            Class::Ours => "To fix",
            Class::Lost => "Not sent",
            Class::Unknown => "Unknown",
            Class::Refused => "Refused",
            Class::App => "App",
            Class::Address => "Address",
            Class::OnPurpose if self.needs_person => "Late",
            Class::OnPurpose => "On purpose",
        }
    }

    /// Whether email goes out in spite of it. Mails that wait after an error are no trouble yet, but nor is email going
    /// out until another has got through.
    pub const fn is_harmless(&self) -> bool {
        matches!(
            self.class,
            Class::Refused | Class::Recovering | Class::Address | Class::OnPurpose
        )
    }

    /// What is held up, as in "12 emails", and the list of those mails, if there are any.
    pub fn subject(&self) -> (String, Option<Step>) {
        let list = |operation, arguments: &[(&str, &str)]| Some(Step::new("See the emails", operation, arguments));
        let provider = self.paused_for.strip_prefix(PAUSE_PREFIX);
        let through = provider.map(|name| format!(" through {name}")).unwrap_or_default();
        // A pause of all mail (`*`) has no family to filter by.
        let family = (
            "family",
            provider.map_or(self.paused_for.trim_start_matches('*'), |_| self.family),
        );
        match (self.mails, self.example) {
            (0, "") => {
                return (
                    provider.map_or("New emails".to_owned(), |name| format!("Provider {name}")),
                    None,
                );
            }
            // Bulk mail that a pause keeps out of the queue has no stored cause, and is not counted.
            (0, _) => {
                return (
                    format!("Waiting emails{through}"),
                    list("mails", &[("which", "waiting"), family]),
                );
            }
            _ => {}
        }
        let step = match self.class {
            Class::Unknown => list("unknown", &[]),
            Class::Lost => list("mails", &[("which", "unreached"), ("family", self.family)]),
            Class::App => list("undelivered_events", &[]),
            Class::Provider
            | Class::Paused
            | Class::Queue
            | Class::Ours
            | Class::Refused
            | Class::Recovering
            | Class::Address
            | Class::OnPurpose => match self.dead_class {
                "" => list("mails", &[("cause", self.cause), family]),
                class => list("dead_letters", &[("class", class)]),
            },
        };
        let more = if self.mails >= CAUSE_ROWS_MAX { " or more" } else { "" };
        (counted(self.mails, "email") + more + &through, step)
    }

    /// The code of its reason.
    pub const fn why(&self) -> &'a str {
        if self.pause_reason.is_empty() {
            self.cause
        } else {
            self.pause_reason
        }
    }

    /// The words before its time `until`, if that means anything.
    pub fn end(&self) -> Option<&'static str> {
        match PauseEnd::of(self.why()) {
            PauseEnd::Time => Some("ends"),
            PauseEnd::Probe => Some("next test"),
            PauseEnd::Never => None,
        }
    }
}

/// The actions on a group of entries with the same title.
pub fn steps(group: &[HeldMails<'_>]) -> Vec<Step> {
    // Some entries may allow no action, so use the first that does. A retry skips the mails that it cannot help.
    let actionable = group.iter().find(|held| !held.may.is_empty());
    let remedies = actionable.map(|held| held.may).unwrap_or_default();
    remedies.iter().filter_map(|remedy| step(*remedy, group)).collect()
}

/// `None` if the remedy could not help the group's mails.
fn step(remedy: Remedy, group: &[HeldMails<'_>]) -> Option<Step> {
    let first = group.first()?;
    // Besides the entries that allow no action, a retry cannot help mails that the deployed version is unable to
    // render. They resume once a version can. `outbox_id_unclaimed` means that the mail's family is missing.
    let cannot_be_retried = |held: &HeldMails<'_>| {
        held.may.is_empty()
            || matches!(
                held.cause,
                "outbox_id_unclaimed" | "template_missing" | "template_failed"
            )
    };
    Some(match remedy {
        Remedy::Resolve if group.len() == 1 && first.mails == 1 => Step::open_mail("Open the email", first.example),
        Remedy::Resolve => Step::new("See the emails", "unknown", &[]),
        Remedy::LiftPause if group.len() > 1 => Step::new("See the pauses", "pauses", &[]),
        // No pause holds a quota's backlog, but lifting `*` releases it.
        Remedy::LiftPause if first.paused_for.is_empty() => {
            Step::new("Release the backlog", "lift_pause", &[("scope", "*")])
        }
        Remedy::LiftPause => Step::new("Lift the pause", "lift_pause", &[("scope", first.paused_for)]),
        Remedy::RetryDead if !group.iter().all(cannot_be_retried) => {
            Step::new("Retry the emails", "retry_dead", &[("class", first.dead_class)])
        }
        Remedy::TryNow => Step::new("Try the emails now", "try_now", &[]),
        Remedy::RetryEvents => Step::new("Retry the events", "retry_events", &[]),
        Remedy::Cancel | Remedy::RetryDead | Remedy::LookUp | Remedy::LiftSuppression => return None,
    })
}
