//! The trace of a simulated run: a log with virtual timestamps. The same seed gives the same trace, byte for byte.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use super::invariant::Invariant;

thread_local! {
    /// The trace of this thread's latest run. It is kept here so that it can still be read after the run panics.
    static NEWEST: RefCell<Trace> = RefCell::new(Trace::new(false, 0));
}

/// The trace of one run. Lines are always counted, but formatted and stored only on request.
#[derive(Clone, Default)]
pub struct Trace(Rc<Lines>);

#[derive(Default)]
struct Lines {
    stored_lines: Option<RefCell<Vec<String>>>,
    count: Cell<usize>,
    started_at: i64,
    now: Cell<i64>,
    /// The line number of each invariant's first violation.
    broken: RefCell<Vec<(Invariant, usize)>>,
}

impl Trace {
    fn new(keep: bool, started_at: i64) -> Self {
        Self(Rc::new(Lines {
            stored_lines: keep.then(RefCell::default),
            started_at,
            now: Cell::new(started_at),
            ..Lines::default()
        }))
    }

    /// A trace for a new run of this thread.
    pub fn begin(keep: bool, started_at: i64) -> Self {
        let trace = Self::new(keep, started_at);
        NEWEST.replace(trace.clone());
        trace
    }

    /// The trace of this thread's newest run.
    pub fn newest() -> Self {
        NEWEST.with_borrow(Clone::clone)
    }

    pub fn line(&self, now: i64, text: impl FnOnce() -> String) {
        self.0.now.set(now);
        self.0.count.set(self.0.count.get() + 1);
        if let Some(stored_lines) = &self.0.stored_lines {
            stored_lines
                .borrow_mut()
                .push(format!("{} {}", format_elapsed(now - self.0.started_at), text()));
        }
    }

    /// Adds a `BROKEN` line for a violated invariant.
    pub fn add_violation(&self, invariant: Invariant, what: &str) {
        self.append_line(&format!("BROKEN {invariant:?}: {what}"));
        let mut broken = self.0.broken.borrow_mut();
        if !broken.iter().any(|(known, _)| *known == invariant) {
            broken.push((invariant, self.count()));
        }
    }

    /// Adds a line with the timestamp of the previous line.
    pub fn append_line(&self, text: &str) {
        self.line(self.0.now.get(), || text.to_owned());
    }

    /// The line number of this invariant's first violation.
    pub fn broken_at(&self, invariant: Invariant) -> Option<usize> {
        let broken = self.0.broken.borrow();
        broken
            .iter()
            .find(|(known, _)| *known == invariant)
            .map(|(_, line)| *line)
    }

    pub fn count(&self) -> usize {
        self.0.count.get()
    }

    pub fn lines(&self) -> Vec<String> {
        self.0
            .stored_lines
            .as_ref()
            .map(|stored_lines| stored_lines.borrow().clone())
            .unwrap_or_default()
    }
}

/// `1d 02:03:04.005`, or without the day.
fn format_elapsed(ms: i64) -> String {
    let (days, ms) = (ms / 86_400_000, ms % 86_400_000);
    let clock = format!(
        "{:02}:{:02}:{:02}.{:03}",
        ms / 3_600_000,
        ms / 60_000 % 60,
        ms / 1_000 % 60,
        ms % 1_000
    );
    if days == 0 { clock } else { format!("{days}d {clock}") }
}
