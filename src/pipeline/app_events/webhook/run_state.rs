//! What one run of the webhook tells the next. The runs that start each other share the connections of one request.

use crate::mail::time::Millis;

/// The state with which a run begins. The first has the default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunState {
    /// The number of runs before this one.
    pub(super) runs_before: usize,
    /// The connections on which earlier runs still wait for answers.
    pub(super) connections: usize,
    /// The slow endpoints, by their position in the settings, which the run leaves alone meanwhile.
    pub(super) slow: Vec<usize>,
    /// When those connections are free at the latest (Unix ms).
    pub(super) until: i64,
}

impl RunState {
    /// The same without the posts that have ended by now.
    pub(super) fn at(self, now: Millis) -> Self {
        if now.get() < self.until {
            return self;
        }
        Self {
            runs_before: self.runs_before,
            ..Self::default()
        }
    }

    /// As a segment of a path: its numbers, separated by hyphens.
    pub fn to_text(&self) -> String {
        let mut text = format!("{}-{}-{}", self.runs_before, self.connections, self.until);
        text.extend(self.slow.iter().map(|at| format!("-{at}")));
        text
    }

    /// Reads what [`RunState::to_text`] wrote. Numbers that are missing are 0.
    pub fn from_text(text: &str) -> Option<Self> {
        let mut numbers = text.split('-');
        Some(Self {
            runs_before: numbers.next()?.parse().ok()?,
            connections: numbers.next().unwrap_or("0").parse().ok()?,
            until: numbers.next().unwrap_or("0").parse().ok()?,
            slow: numbers.map(|at| at.parse().ok()).collect::<Option<_>>()?,
        })
    }
}
