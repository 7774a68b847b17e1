//! Gives a mail's state its colour in the dashboard.

use maud::Markup;

use super::parts::{Tone, badge};
use crate::operate::wording::lists::state_name;

pub(super) fn state_badge(state: &str) -> Markup {
    badge(state_name(state), state_tone(state))
}

fn state_tone(state: &str) -> Tone {
    match state {
        "waiting" | "delayed" => Tone::Warn,
        "sent" => Tone::Info,
        "delivered" => Tone::Good,
        "bounced" | "complained" | "failed" | "dead_letter" | "unknown" => Tone::Bad,
        _ => Tone::Plain,
    }
}

/// The colour of a step in a mail's timeline.
pub(super) fn step_tone(step: &str) -> Tone {
    match step {
        "opened" | "clicked" => Tone::Good,
        "attempt_failed" | "second_copy" | "subject_cut" => Tone::Warn,
        "cc_left_out" | "bcc_left_out" | "reply_to_left_out" | "locale_left_out" | "time_zone_left_out" => Tone::Warn,
        state => state_tone(state),
    }
}
