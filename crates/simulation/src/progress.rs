//! Prints the progress of a long simulation to stderr. The results go to stdout, which thus does not depend on timing
//! or on the number of threads.

use std::time::{Duration, Instant};

/// The interval between two progress lines.
const EVERY: Duration = Duration::from_secs(5);

/// The progress of one long job.
pub struct Progress {
    began: Instant,
    printed_at: Instant,
    unit: &'static str,
    total: u64,
    done: u64,
    /// The number of violations so far, or `None` if this job does not count them.
    violations: Option<u64>,
}

impl Progress {
    pub fn of(total: u64, unit: &'static str) -> Self {
        let now = now();
        Self {
            began: now,
            printed_at: now,
            unit,
            total,
            done: 0,
            violations: None,
        }
    }

    /// Like `of`, but the line also shows the number of violations.
    pub fn with_violations(total: u64, unit: &'static str) -> Self {
        Self {
            violations: Some(0),
            ..Self::of(total, unit)
        }
    }

    /// Adds finished units, and the violations found in them.
    pub fn add(&mut self, done: u64, violations: u64) {
        self.done += done;
        self.violations = self.violations.map(|before| before + violations);
    }

    /// Prints a progress line if the interval has passed.
    pub fn tick(&mut self) {
        if self.printed_at.elapsed() < EVERY {
            return;
        }
        self.printed_at = now();
        eprintln!("  {}", self.line(self.began.elapsed()));
    }

    /// The average number of units finished per second.
    pub fn per_second(&self) -> f64 {
        self.done as f64 / self.began.elapsed().as_secs_f64().max(0.001)
    }

    /// Whether the job has been running for at least this many minutes.
    pub fn took(&self, minutes: u64) -> bool {
        self.began.elapsed().as_secs() >= minutes.saturating_mul(60)
    }

    fn line(&self, elapsed: Duration) -> String {
        let speed = self.done as f64 / elapsed.as_secs_f64().max(0.001);
        let left = if self.done == 0 {
            "time left unknown".to_owned()
        } else {
            let left = self.total.saturating_sub(self.done) as f64 / speed;
            format!("about {} left", format_duration(left as u64))
        };
        let violations = self
            .violations
            .map(|violations| format!("{violations} violations so far, "))
            .unwrap_or_default();
        format!(
            "{} of {} {}, {speed:.1} a second, {violations}{left}",
            self.done, self.total, self.unit
        )
    }
}

#[allow(
    clippy::disallowed_methods,
    reason = "a person waits in real time; no run can see it"
)]
fn now() -> Instant {
    Instant::now()
}

/// Formats a duration as seconds, minutes or hours.
pub fn format_duration(seconds: u64) -> String {
    match seconds {
        0..=99 => format!("{seconds} s"),
        100..=5_999 => format!("{} min", seconds.div_ceil(60)),
        _ => format!("{:.1} h", seconds as f64 / 3_600.0),
    }
}

/// Self-test of the progress line, before and after the first results.
pub fn check_progress() {
    let mut progress = Progress::with_violations(1_000, "seeds");
    assert!(progress.line(Duration::from_secs(3)).ends_with("time left unknown"));
    progress.add(200, 3);
    assert_eq!(
        progress.line(Duration::from_secs(10)),
        "200 of 1000 seeds, 20.0 a second, 3 violations so far, about 40 s left"
    );
    assert_eq!(format_duration(7_200), "2.0 h");
}
