//! Writes log lines as JSON.

use sealpost::mail::codes::LogCode;
use sealpost::ports::{Field, Level, Log, line};

/// Writes to the Worker's console; the platform indexes the fields of a JSON line.
pub(super) struct EdgeLog;

impl Log for EdgeLog {
    fn write(&self, level: Level, code: LogCode, fields: &[(&'static str, Field<'_>)]) {
        let line = line(level, code, fields);
        match level {
            Level::Info => worker::console_log!("{line}"),
            Level::Warn => worker::console_warn!("{line}"),
            Level::Alarm => worker::console_error!("{line}"),
        }
    }
}
