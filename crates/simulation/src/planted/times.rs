//! Planted bugs in the times at which a mail may be sent. Its family may have a window, such as one to three days
//! before a renewal, and quiet hours in the recipient's time zone.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `breaks` is the invariant that the bug
//! must violate.

use std::sync::OnceLock;

use sealpost::config::policy::Policy;

use super::{BASE, Planted};
use crate::invariant::Invariant;

pub const ALL: [&Planted; 3] = [&HOURS_UNCHECKED_BEFORE_THE_CALL, &HOURS_IN_UTC, &FAMILY_WINDOW_IGNORED];

/// The last check of quiet hours, between recording the attempt and calling the provider, always sees noon.
static HOURS_UNCHECKED_BEFORE_THE_CALL: Planted = Planted {
    name: "quiet hours: they are not looked at before the call",
    breaks: Invariant::OnlyPermittedCalls,
    zones: |sim, who, at, offset| {
        if !sim.oracle.has_open_attempt(who) {
            return offset;
        }
        let second_of_day = i32::try_from(at.get().rem_euclid(86_400_000) / 1_000).expect("a day's seconds");
        // The UTC offset that makes this instant 12:00 local time.
        Some(43_200 - second_of_day)
    },
    ..BASE
};

/// Every time zone is treated as UTC.
static HOURS_IN_UTC: Planted = Planted {
    name: "quiet hours are read in UTC",
    breaks: Invariant::OnlyPermittedCalls,
    zones: |_, _, _, offset| offset.map(|_| 0),
    ..BASE
};

/// The families lose `window_hours`, so the intake records their mails without that window.
static FAMILY_WINDOW_IGNORED: Planted = Planted {
    name: "the intake ignores the family's window",
    breaks: Invariant::OnlyPermittedCalls,
    config: |config| {
        static WITHOUT_WINDOWS: OnceLock<Policy> = OnceLock::new();
        config.policy = WITHOUT_WINDOWS.get_or_init(|| {
            let mut kinds = Policy::installed_families();
            for kind in &mut kinds {
                kind.family.window_hours = None;
            }
            Policy::of(kinds)
        });
    },
    ..BASE
};
