//! Notes as JSON lines.

use core::time::Duration;

use worker::Headers;

use super::net::{post, time_limit};
use crate::mail::codes::LogCode;
use crate::ports::{Field, Level, Log, line};

/// How long another system may take to accept alarms: the tick has other things to do.
const CARRY_TIME_MAX: Duration = Duration::from_secs(5);

/// Writes to the Worker's console; the platform indexes the fields of a JSON line.
#[derive(Clone, Copy, Debug)]
pub(super) struct EdgeLog;

impl Log for EdgeLog {
    fn note(&self, level: Level, code: LogCode, fields: &[(&'static str, Field<'_>)]) {
        let line = line(level, code, fields);
        match level {
            Level::Info => worker::console_log!("{line}"),
            Level::Warn => worker::console_warn!("{line}"),
            Level::Alarm => worker::console_error!("{line}"),
        }
    }

    async fn carry(&self, url: &str, alarms: &str) -> bool {
        let headers = Headers::new();
        if headers.set("content-type", "application/json").is_err() {
            return false;
        }
        let signal = time_limit(CARRY_TIME_MAX);
        let response = post(url, headers, alarms, &signal).await;
        response.is_ok_and(|response| (200..300).contains(&response.status_code()))
    }
}
