//! The scheduler of the simulation's search for races, which runs two tasks in every order.
//!
//! At each step it picks a numbered option: continue the current task (0), switch to the other, or switch after a
//! standstill. In a standstill the clock jumps so far that all claims (consumers' temporary locks on mails) expire. A
//! run is thus a list of numbers. Like an odometer, the next run increments the last decision that has an untried
//! option.

use crate::kernel::TaskId;

/// Makes and records the scheduling decisions of one run.
#[derive(Default)]
pub struct Decider {
    /// The decisions to replay. After them, option 0 is always chosen.
    pub prefix: Vec<usize>,
    /// Each decision so far: the chosen option, and the number of options.
    pub taken: Vec<(usize, usize)>,
    /// The task that ran last.
    pub current: Option<TaskId>,
    /// How often this run may still switch away from a task that could continue.
    pub switches_left: usize,
    /// How many of those switches may still come with a standstill.
    pub standstills_left: usize,
}

impl Decider {
    /// Returns the waiting task that runs next, and whether a standstill comes first.
    pub fn decide(&mut self, waiting: &[TaskId]) -> (TaskId, bool) {
        let mut options = Vec::new();
        match self.current.filter(|task| waiting.contains(task)) {
            // No current task can continue, so choosing any other does not count as a switch.
            None => options.extend_from_slice(waiting),
            Some(current) => {
                options.push(current);
                if self.switches_left > 0 {
                    options.extend(waiting.iter().copied().filter(|task| *task != current));
                }
            }
        }
        // Each switch is offered a second time, with a standstill. The `exhaustive` search covers standstills without a
        // switch.
        let switch_count = options.len().saturating_sub(1);
        let current_can_continue = self.current.is_some_and(|current| waiting.contains(&current));
        let count = options.len()
            + if current_can_continue && self.standstills_left > 0 {
                switch_count
            } else {
                0
            };
        let chosen = self.prefix.get(self.taken.len()).copied().unwrap_or(0);
        self.taken.push((chosen, count));
        let stands_still = chosen >= options.len();
        // With two tasks, `options` is [current, other], and decision 2 selects `options[1]` after a standstill.
        let task = options[if stands_still { chosen - switch_count } else { chosen }];
        if self
            .current
            .is_some_and(|current| current != task && waiting.contains(&current))
        {
            self.switches_left -= 1;
        }
        if stands_still {
            self.standstills_left -= 1;
        }
        self.current = Some(task);
        (task, stands_still)
    }

    /// Returns the next run's prefix in depth-first order, or `None` when all orders have been tried.
    pub fn next(&self) -> Option<Vec<usize>> {
        let at = self.taken.iter().rposition(|(chosen, count)| chosen + 1 < *count)?;
        let mut prefix: Vec<usize> = self.taken[..=at].iter().map(|(chosen, _)| *chosen).collect();
        prefix[at] += 1;
        Some(prefix)
    }
}
