//! Flows: business rows and mails in one transaction, at the routes that the pages of an app use.

mod applications;
mod forms;
mod letterbox;
pub mod renewals;
mod vectors;

use sealpost_testkit::{TestWorld, config_with};

pub const PAGE: &str = "https://www.example.com";

/// A world whose pages may send forms.
pub async fn world() -> TestWorld {
    let settings = [("FORM_ORIGINS", PAGE), ("TEAM_MAIL", "Team <team@example.com>")];
    TestWorld::with(config_with(&settings)).await
}
