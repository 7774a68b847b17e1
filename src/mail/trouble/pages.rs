//! The dashboard's pages and buttons to which the catalogue's entries lead.

pub(super) const WAITING: &str = "mails?which=waiting";
pub(super) const UNREACHED: &str = "mails?which=unreached";
pub(super) const SET_UP_FAULTS: &str = "mails?which=unreached&fault=set_up";
pub(super) const WITHOUT_RESULT: &str = "mails?which=sent";
pub(super) const RUN_RELAY: Option<(&str, &str)> = Some(("tick", "Run the relay once"));
pub(super) const SEE_TOKENS: Option<(&str, &str)> = Some(("tokens", "See the tokens"));
pub(super) const SEE_REFUSED: Option<(&str, &str)> = Some(("refused", "See the refused emails"));
