//! Tells the operators what Resend's API has refused, since many apps ignore the SDK's error.

use core::pin::pin;
use core::time::Duration;

use futures_util::future::{Either, select};

use crate::config::Config;
use crate::db::watch::refusals;
use crate::mail::codes::{LogCode, RefusalCode};
use crate::mail::problem::FieldError;
use crate::ports::{Clock as _, Field, Level, Log as _, World};

/// How long an answer waits for the count. A batch's other mails are recorded, and an app that gives up might send them again.
const PATIENCE: Duration = Duration::from_secs(1);

/// The code under which a refusal is counted: that of its first wrong field, if it has one.
pub(super) fn code_of(code: RefusalCode, errors: &[FieldError]) -> &'static str {
    match errors.first() {
        Some(error) if code != RefusalCode::KeyKnownWithOtherMeaning => error.code.as_str(),
        _ => code.as_str(),
    }
}

/// Counts the caller's refused mails or requests, one for each code. If that fails, only the log has them.
pub(super) async fn count_refusals<W: World>(world: &W, config: &Config, codes: &[&'static str]) {
    let (Some(app), Some(first)) = (&config.caller, codes.first()) else {
        return;
    };
    let fields = [
        ("app", Field::Id(&app.name)),
        ("error", Field::Code(first)),
        ("count", Field::count(codes.len())),
    ];
    world.log().write(Level::Warn, LogCode::AppRefused, &fields);
    let counting = pin!(refusals::count(world.database(), &app.name, codes, world.clock().now()));
    if let Either::Left((Err(error), _)) = select(counting, pin!(world.clock().sleep(PATIENCE))).await {
        world.log().warn(LogCode::DatabaseFailed, error.code());
    }
}
