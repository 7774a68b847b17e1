//! Tests of flows: ready-made endpoints that store a business record, such as an invitation, in one transaction with
//! its mails.

mod applications;
mod forms;
mod letterbox;
pub mod renewals;
mod vectors;

use sealpost_testkit::{TestWorld, config_with};

/// The origin of the website that may post forms.
pub const FORM_ORIGIN: &str = "https://www.example.com";

/// Returns a world that accepts forms from `FORM_ORIGIN`.
pub async fn world_with_forms() -> TestWorld {
    let settings = [("FORM_ORIGINS", FORM_ORIGIN), ("TEAM_MAIL", "Team <team@example.com>")];
    TestWorld::with(config_with(&settings)).await
}
