//! Decides whether waiting mails are trouble. One late mail is, unless its wait is intended or another trouble's.

use super::{Figures, Finding, LATE_MAX, Rules, Trouble};
use crate::mail::codes::Cause;
use crate::mail::codes::provider::alarms_at_once;
use crate::mail::family::Mode;
use crate::mail::flow::Stall;
use crate::mail::string_enum::string_enum;
use crate::mail::time::whole_ms;
use crate::mail::wait::is_for_a_pause;

/// How long an urgent mail may be held back before `/health` reports it. Switching to the fallback takes less.
pub const URGENT_HELD_MS_MAX: i64 = 30_000;

string_enum! {
    /// Where `troubles/waiting.sql` has found mails.
    pub enum WaitKind {
        /// Nothing holds them on purpose.
        Overdue = "overdue",
        /// In a quota's backlog.
        Backlog = "backlog",
        /// They are urgent, and are held back for longer than `URGENT_HELD_MS_MAX`.
        UrgentHeld = "urgent_held",
    }
}

/// A row of `troubles/waiting.sql`.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the fields are columns, documented in the statement")]
pub struct WaitingMails {
    pub kind: WaitKind,
    pub family: String,
    pub reason: String,
    pub due_at: i64,
    pub mails: i64,
}

pub(super) fn add(found: &mut Vec<Finding>, figures: &Figures, rules: &Rules<'_>, now: i64) {
    for mails in &figures.waiting {
        let (family, reason) = (mails.family.as_str(), mails.reason.as_str());
        let finding = |trouble, figure| Finding::new(trouble, figure, mails.due_at).about(family, "", reason);
        let pauses = || figures.pauses.iter().filter(|pause| pause.concerns(family, rules));
        // A pause that ends by itself is trouble only as a stall.
        let ends_by_itself = is_for_a_pause(reason) && !pauses().any(|pause| alarms_at_once(&pause.reason));
        if mails.kind == WaitKind::UrgentHeld && !ends_by_itself {
            found.push(finding(Trouble::UrgentMailHeld, 1));
        }

        // A sender's stall ends with its first accepted mail, but its alarm stands until the others have been retried.
        let of_sender = || {
            figures
                .stalls
                .iter()
                .filter(|stall| stall.subject.is_sender() && stall.reason == reason)
        };
        if of_sender().any(|stall| stall.ended_at.is_none_or(|end| mails.due_at <= end)) {
            if !of_sender().any(Stall::is_open) && !figures.is_dismissed(Trouble::SenderRefused, mails.due_at) {
                found.push(finding(Trouble::SenderRefused, mails.mails));
            }
            continue;
        }

        let is_ordered =
            Cause::Held == reason || (Cause::Paused == reason && pauses().any(|pause| pause.is_by_operator));
        let has_stall = figures.open_stalls().any(|stall| rules.covers(stall, family));
        let has_pause = found
            .iter()
            .any(|other| other.trouble == Trouble::SendingPaused && ["*", family].contains(&other.scope.as_str()));
        let (trouble, is_explained) = match mails.kind {
            // A held bulk mail gets no turn, so it keeps the cause of its last one.
            WaitKind::Overdue
                if rules
                    .family(family)
                    .is_some_and(|own| own.bulk && own.mode == Mode::Hold) =>
            {
                continue;
            }
            WaitKind::Overdue => (Trouble::RowsLate, has_stall),
            WaitKind::Backlog => (Trouble::QuotaBacklog, has_stall || has_pause),
            WaitKind::UrgentHeld if is_ordered => {
                let expired = figures
                    .alarm(Trouble::MailsExpired)
                    .map_or(&[][..], |alarm| &alarm.causes);
                let causes = finding(Trouble::MailsExpired, 0).causes;
                (
                    Trouble::UrgentMailLate,
                    causes.iter().any(|cause| expired.contains(cause)),
                )
            }
            WaitKind::UrgentHeld => continue,
        };
        let mut late = finding(trouble, now.saturating_sub(mails.due_at));
        // An alarm that was there first must not be called over, but has nothing new to say.
        if late.figure > whole_ms(LATE_MAX) && (!is_explained || figures.alarm(trouble).is_some()) {
            late.causes.retain(|_| !is_explained);
            found.push(late);
        }
    }
}
