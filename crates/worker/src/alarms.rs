//! Posts alarms to `ALARM_URL`.

use core::time::Duration;

use super::net::{headers_with, post_json, time_limit};
use sealpost::ports::AlarmSink;

/// How long the receiver may take. It is short, because the cron run that raises the alarm waits for the post.
const POST_TIME_MAX: Duration = Duration::from_secs(5);

/// Posts with the Worker's `fetch`.
pub(super) struct EdgeAlarmSink;

impl AlarmSink for EdgeAlarmSink {
    async fn post(&self, url: &str, body: &str) -> bool {
        let Ok(headers) = headers_with(&[]) else {
            return false;
        };
        let response = post_json(url, headers, body, &time_limit(POST_TIME_MAX)).await;
        response.is_ok_and(|response| response.ok())
    }
}
