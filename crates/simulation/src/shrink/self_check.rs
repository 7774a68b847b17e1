//! Tests the shrinker, which simplifies a failing simulated run, on bugs that are planted on purpose. A run's *tapes*
//! are its recorded random decisions, and its *trace* is its log. The shrinker replays the run with decisions removed
//! or set to zero, and keeps the edits with which it still fails.
//!
//! A run's result is a `Ran`. Its list `broken` has the failures: panics, and violations of an invariant (a "promise").

use sealpost::pipeline::consume::AckOrRetry;
use sealpost::ports::CallResult;

use super::{nonzero_decisions, shrink};
use crate::executor::{FailureKind, Ran, RunExecutor, TraceText};
use crate::invariant::Invariant;
use crate::planted::{NO_BUG, Planted};

/// A deliberate bug for the self-tests: the consumer acknowledges every message, even one that needs a retry.
pub static FORGETS: Planted = Planted {
    name: "acknowledges everything",
    breaks: Invariant::AckAfterWrite,
    decisions: |decisions| decisions.into_iter().map(|_| AckOrRetry::Acknowledge).collect(),
    ..NO_BUG
};

/// A deliberate bug for the self-tests: a panic on any response of the provider.
pub static PANICS: Planted = Planted {
    name: "panics",
    response: |response| match response {
        CallResult::TimedOut | CallResult::Disconnected => response,
        CallResult::Response { .. } => panic!("planted panic"),
    },
    ..NO_BUG
};

/// The replay budget in self-tests, which only need the trace to get much shorter.
const CHECK_RUNS_MAX: u64 = 250;
/// The most seeds that a self-test tries to trigger its bug.
const CHECK_SEEDS_MAX: u64 = 200;

/// The self-test starts from a trace with at least this many lines before the failure.
const CHECK_LINES_MIN: usize = 60;

/// Returns the first seed that fails with this kind, and its result.
pub fn first_broken(executor: &mut RunExecutor, kind: FailureKind) -> (u64, Ran) {
    (0..CHECK_SEEDS_MAX)
        .map(|seed| (seed, executor.run_seed(seed, TraceText::Discard)))
        .find(|(_, ran)| ran.first_failure(kind).is_some())
        .expect("the planted bug shows itself soon")
}

/// Self-test: shrinking makes a trace much shorter, preserves the violation, and is deterministic.
pub fn check_shrinks() {
    let (kind, mut executor) = (FailureKind::Violation(FORGETS.breaks), RunExecutor::new(&FORGETS));
    // Pick a run that fails late, so that there is something to remove.
    let long = (0..CHECK_SEEDS_MAX)
        .map(|seed| executor.run_seed(seed, TraceText::Discard))
        .find(|ran| {
            ran.first_failure(kind)
                .is_some_and(|broken| broken.line >= CHECK_LINES_MIN)
        })
        .expect("some seed breaks the promise late");
    let shrunk = shrink(&mut executor, &long.tapes, kind, CHECK_RUNS_MAX).expect("it breaks the promise");
    let again =
        shrink(&mut RunExecutor::new(&FORGETS), &long.tapes, kind, CHECK_RUNS_MAX).expect("it breaks the promise");
    assert_eq!(shrunk.ran, again.ran, "shrinking is no game of chance");
    assert!(shrunk.runs <= CHECK_RUNS_MAX);
    assert!(shrunk.ran.first_failure(kind).is_some());
    // `line` is the trace line at which a run fails. At most half of the lines up to it may remain, and a quarter of
    // the non-zero decisions.
    assert!(
        shrunk.line() * 2 <= long.first_failure(kind).expect("broken").line,
        "{}",
        shrunk.line()
    );
    assert!(nonzero_decisions(&shrunk.ran.tapes) * 4 <= nonzero_decisions(&long.tapes));
    // The trace ends with the violation. I11 is the number of `AckAfterWrite`.
    assert!(shrunk.trace().last().is_some_and(|line| line.contains("BROKEN I11")));
    // Without the bug, the same decisions give a clean run.
    assert!(
        RunExecutor::new(&NO_BUG)
            .replay(&shrunk.ran.tapes, TraceText::Discard)
            .broken
            .is_empty()
    );
}

/// Self-test: a panic is caught, later runs still work, and the panicking run can be shrunk.
pub fn check_panics() {
    let mut executor = RunExecutor::new(&PANICS);
    let (_, long) = first_broken(&mut executor, FailureKind::Panic);
    assert!(long.broken[0].what.contains("planted panic"), "{:?}", long.broken);
    let shrunk = shrink(&mut executor, &long.tapes, FailureKind::Panic, CHECK_RUNS_MAX).expect("it panics");
    assert!(shrunk.line() < long.lines && !shrunk.trace().is_empty());
    assert!(shrink(&mut RunExecutor::new(&NO_BUG), &long.tapes, FailureKind::Panic, 10).is_none());
}
