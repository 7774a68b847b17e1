//! Simulates a crash of the Worker by dropping a future at an `await`, as happens when the platform evicts an isolate.

use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;

/// Runs `work`, and drops it at the first suspension at which `should_crash` returns true. Returns `None` after such a
/// crash.
///
/// A predicate that counts its calls lets a test crash at each `await` in turn.
pub async fn crash_when<F: Future>(mut should_crash: impl FnMut() -> bool, work: F) -> Option<F::Output> {
    let mut work = pin!(work);
    poll_fn(move |context| match work.as_mut().poll(context) {
        Poll::Ready(output) => Poll::Ready(Some(output)),
        Poll::Pending if should_crash() => Poll::Ready(None),
        Poll::Pending => Poll::Pending,
    })
    .await
}
