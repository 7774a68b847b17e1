//! Shrinks a failing simulated run to the shortest trace that still fails in the same way.
//!
//! A run is determined by its *tapes*: the lists of its random decisions, one for each topic (*stream*), such as
//! latency. Zero is always the harmless decision: no fault, or the shortest wait. So the shrinker need not understand
//! the entries. It deletes, zeroes and lowers them, replays the run, and keeps each change that makes it smaller.
//! Changes are tried in a fixed order, so the result is deterministic.

pub mod self_check;

use std::collections::BTreeSet;

use super::choices::{STREAMS, Tapes};
use super::executor::{FailureKind, Ran, RunExecutor, TraceText};
use super::progress::Progress;

/// The most replays for one shrink. Each takes tens of milliseconds, so the total stays within a minute or two.
pub const RUNS_MAX: u64 = 1_500;
/// The approximate budget of steps for all replays, so that a long run is replayed less often.
const STEPS_MAX: u64 = 20_000_000;
/// The most rounds of all passes. Few shrinks improve after the third.
const ROUNDS_MAX: usize = 6;

/// The most tape entries that `remove_counted_items` assumes to belong to one counted item.
const COUNTED_MAX: usize = 6;

/// The size to minimise. Its fields are compared in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Size {
    lines_until_failure: usize,
    nonzero_decisions: usize,
    sum_of_decisions: u64,
}

/// The smallest run that was found.
pub struct Shrunk {
    pub ran: Ran,
    pub kind: FailureKind,
    /// The number of replays used.
    pub runs: u64,
}

impl Shrunk {
    /// The number of trace lines until the failure.
    pub fn line(&self) -> usize {
        self.ran
            .first_failure(self.kind)
            .map_or(self.ran.lines, |broken| broken.line)
    }

    pub fn what(&self) -> &str {
        self.ran.first_failure(self.kind).map_or("", |broken| &broken.what)
    }

    /// The trace until the failure.
    pub fn trace(&self) -> &[String] {
        &self.ran.trace[..self.line().min(self.ran.trace.len())]
    }
}

pub fn nonzero_decisions(tapes: &Tapes) -> usize {
    tapes.iter().flatten().filter(|value| **value != 0).count()
}

struct Shrinker<'a> {
    executor: &'a mut RunExecutor,
    kind: FailureKind,
    best: Tapes,
    size: Size,
    tried: BTreeSet<Tapes>,
    runs: u64,
    runs_max: u64,
    progress: Progress,
}

/// Shrinks the tapes of a failing run. Returns `None` if they produce no failure of this kind.
pub fn shrink(executor: &mut RunExecutor, tapes: &Tapes, kind: FailureKind, runs_max: u64) -> Option<Shrunk> {
    let original = executor.replay(tapes, TraceText::Discard);
    let line = original.first_failure(kind)?.line;
    let runs_max = runs_max.min(STEPS_MAX / original.report.steps.max(1));
    let mut shrinker = Shrinker {
        executor,
        kind,
        size: size(line, &original.tapes),
        best: trimmed(original.tapes),
        tried: BTreeSet::new(),
        runs: 1,
        runs_max,
        progress: Progress::of(runs_max, "runs to shrink the trace"),
    };
    for _ in 0..ROUNDS_MAX {
        let before = shrinker.size;
        shrinker.clear_tapes();
        shrinker.cut_ends();
        shrinker.zero_ranges();
        shrinker.delete_ranges();
        shrinker.lower_entries();
        shrinker.remove_counted_items();
        if shrinker.size == before || shrinker.is_out_of_runs() {
            break;
        }
    }
    let mut ran = shrinker.executor.replay(&shrinker.best, TraceText::Keep);
    ran.tapes = trimmed(ran.tapes);
    let runs = shrinker.runs + 1;
    Some(Shrunk { ran, kind, runs })
}

fn size(line: usize, tapes: &Tapes) -> Size {
    Size {
        lines_until_failure: line,
        nonzero_decisions: nonzero_decisions(tapes),
        sum_of_decisions: tapes.iter().flatten().map(|value| u64::from(*value)).sum(),
    }
}

/// Removes trailing zeros, because a replay reads zeros past the end of a tape anyway.
fn trimmed(mut tapes: Tapes) -> Tapes {
    for tape in &mut tapes {
        let end = tape.iter().rposition(|value| *value != 0).map_or(0, |at| at + 1);
        tape.truncate(end);
    }
    tapes
}

impl Shrinker<'_> {
    fn is_out_of_runs(&self) -> bool {
        // Stop a little early, so that the final replay fits in the budget.
        self.runs + 2 >= self.runs_max
    }

    /// Replays a candidate, and keeps it if it fails in the same way and is smaller. Returns whether it was kept.
    fn try_one(&mut self, candidate: Tapes) -> bool {
        let candidate = trimmed(candidate);
        if self.is_out_of_runs() || candidate == self.best || !self.tried.insert(candidate.clone()) {
            return false;
        }
        let ran = self.executor.replay(&candidate, TraceText::Discard);
        self.runs += 1;
        self.progress.add(1, 0);
        self.progress.tick();
        let Some(line) = ran.first_failure(self.kind).map(|broken| broken.line) else {
            return false;
        };
        // Measure the decisions that the run really drew, which may be fewer than the candidate has.
        let read = trimmed(ran.tapes);
        let size = size(line, &read);
        let better = size < self.size;
        if better {
            (self.best, self.size) = (read, size);
        }
        better
    }

    /// Returns a copy of the best tapes, with `change` applied to the tape at index `stream`.
    fn changed_tapes(&self, stream: usize, change: impl FnOnce(&mut Vec<u32>)) -> Tapes {
        let mut tapes = self.best.clone();
        change(&mut tapes[stream]);
        tapes
    }

    /// Tries to clear each whole tape.
    fn clear_tapes(&mut self) {
        for stream in 0..STREAMS {
            self.try_one(self.changed_tapes(stream, Vec::clear));
        }
    }

    /// Tries to cut off the end of each tape.
    fn cut_ends(&mut self) {
        for stream in 0..STREAMS {
            let mut cut = self.best[stream].len() / 2;
            while cut > 0 && !self.is_out_of_runs() {
                let keep = self.best[stream].len().saturating_sub(cut);
                if !self.try_one(self.changed_tapes(stream, |tape| tape.truncate(keep))) {
                    cut /= 2;
                }
                cut = cut.min(self.best[stream].len());
            }
        }
    }

    /// Tries to zero ranges of entries, halving their length down to one.
    fn zero_ranges(&mut self) {
        self.try_on_ranges(|tape, from, to| tape[from..to].fill(0));
    }

    /// Tries to delete ranges of entries, halving their length down to one.
    fn delete_ranges(&mut self) {
        self.try_on_ranges(|tape, from, to| {
            tape.drain(from..to);
        });
    }

    fn try_on_ranges(&mut self, change: impl Fn(&mut Vec<u32>, usize, usize)) {
        for stream in 0..STREAMS {
            let mut length = self.best[stream].len().div_ceil(2);
            while length > 0 && !self.is_out_of_runs() {
                let mut from = 0;
                while from < self.best[stream].len() {
                    let to = (from + length).min(self.best[stream].len());
                    let harmless = self.best[stream][from..to].iter().all(|value| *value == 0);
                    let kept = !harmless && self.try_one(self.changed_tapes(stream, |tape| change(tape, from, to)));
                    // After a deletion, the next range has moved to this position.
                    from = if kept { from } else { to };
                }
                length /= 2;
            }
        }
    }

    /// Tries smaller values for single entries.
    fn lower_entries(&mut self) {
        for stream in 0..STREAMS {
            let mut at = 0;
            while at < self.best[stream].len() && !self.is_out_of_runs() {
                let value = self.best[stream][at];
                let lower = [1, value / 2, value.saturating_sub(1)];
                let lowered = lower
                    .into_iter()
                    .filter(|lower| *lower > 0 && *lower < value)
                    .any(|lower| self.try_one(self.changed_tapes(stream, |tape| tape[at] = lower)));
                // Stay on an entry while it shrinks. A 2 has just become 1, and zero is tried by another pass.
                if !lowered || value <= 2 {
                    at += 1;
                }
            }
        }
    }

    /// Tries to remove one item from a list that was drawn as a count followed by its items. For example, `2 7 7 9 9`
    /// (two items of two decisions each) becomes `1 9 9`. Any entry might be such a count, so each is tried.
    fn remove_counted_items(&mut self) {
        for stream in 0..STREAMS {
            let mut at = 0;
            while at < self.best[stream].len() && !self.is_out_of_runs() {
                let rest = self.best[stream].len() - at - 1;
                let removed = self.best[stream][at] > 0
                    && (1..=rest.min(COUNTED_MAX)).any(|count| {
                        self.try_one(self.changed_tapes(stream, |tape| {
                            tape[at] -= 1;
                            tape.drain(at + 1..=at + count);
                        }))
                    });
                if !removed {
                    at += 1;
                }
            }
        }
    }
}
