//! Optional features: flows of several mails, and replays of backlogs.

pub mod flows;
pub mod replay;
