//! Posts alarms to `ALARM_URL`.

use core::time::Duration;

use super::net::{headers_with, post, time_limit};
use sealpost::ports::AlarmSink;

/// How long the receiver may take. It is short, because the cron run that raises the alarm waits for the post.
const POST_TIME_MAX: Duration = Duration::from_secs(5);

/// Posts with the Worker's `fetch`.
pub(super) struct EdgeAlarmSink;

impl AlarmSink for EdgeAlarmSink {
    async fn post(&self, url: &str, body: &str) -> bool {
        let Ok(headers) = headers_with(&[("content-type", "application/json".to_owned())]) else {
            return false;
        };
        let signal = time_limit(POST_TIME_MAX);
        let response = post(url, headers, body, &signal).await;
        response.is_ok_and(|response| response.ok())
    }
}
