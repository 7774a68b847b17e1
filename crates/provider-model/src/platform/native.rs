//! Time, tasks and HTTP posts for the fake provider when it runs natively, on tokio.

pub(crate) use tokio::time::sleep;

use super::{Duration, SignedEvent, WEBHOOK_MS_MAX};

/// The machine's time in Unix milliseconds.
pub(crate) fn wall_ms() -> i64 {
    jiff::Timestamp::now().as_millisecond()
}

/// Runs a task that continues even if the caller is dropped. Returns `None` if the task ends without a result.
pub(crate) async fn run_detached<T: Send + 'static>(task: impl Future<Output = T> + Send + 'static) -> Option<T> {
    tokio::spawn(task).await.ok()
}

/// Posts an event once, and returns the receiver's status.
pub(crate) async fn post(provider_event: SignedEvent) -> Result<u16, String> {
    let posted = tokio::task::spawn_blocking(move || {
        let agent: ureq::Agent = ureq::Agent::config_builder()
            .timeout_global(Some(Duration::from_millis(WEBHOOK_MS_MAX.into())))
            .http_status_as_error(false)
            .max_redirects(0)
            .proxy(None)
            .build()
            .into();
        let mut request = agent.post(&provider_event.url);
        for (name, value) in provider_event.headers() {
            request = request.header(name, value);
        }
        request
            .send(&provider_event.body)
            .map(|response| response.status().as_u16())
    });
    let posted = posted.await.map_err(|error| error.to_string())?;
    posted.map_err(|error| format!("the receiver did not respond: {error}"))
}
