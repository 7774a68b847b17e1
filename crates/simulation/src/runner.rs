//! Runs the simulation for a range of seeds on several threads. Results are reported in seed order, so the output does
//! not depend on the number of threads. Each thread has a `RunExecutor`, which executes runs in its own database.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::mpsc::{RecvTimeoutError, sync_channel};
use std::time::Duration;

use super::executor::{Failure, RunExecutor, TraceText};
use super::planted::{NO_BUG, Planted};
use super::report::Report;

/// How many seeds a thread takes at a time. Kept small, so that a request to stop takes effect soon.
const CHUNK: u64 = 8;
/// The capacity of the channel for finished chunks.
const WAITING_MAX: usize = 64;
/// How often the callback is called while no result arrives.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// A violation or panic, and the seed that produced it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeedFailure {
    pub seed: u64,
    pub broken: Failure,
}

/// The results of consecutive seeds.
pub struct Chunk {
    pub seeds: Range<u64>,
    pub report: Report,
    pub found: Vec<SeedFailure>,
}

/// The argument of the progress callback.
pub enum Update {
    /// More seeds are done; chunks come in order and without a gap.
    Done(Chunk),
    /// No new result has arrived.
    Waiting,
}

/// As many threads as the machine runs at once.
pub fn threads() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// Runs the seeds until all are done or `stop` is set. Chunks that have started are still finished and reported.
pub fn run(
    seeds: Range<u64>,
    threads: usize,
    executor: impl Fn() -> RunExecutor + Sync,
    stop: &AtomicBool,
    mut on_update: impl FnMut(Update),
) {
    let next = AtomicU64::new(seeds.start);
    let (send, receive) = sync_channel::<Chunk>(WAITING_MAX);
    std::thread::scope(|scope| {
        for _ in 0..threads.max(1) {
            let (send, executor, next, end) = (send.clone(), &executor, &next, seeds.end);
            scope.spawn(move || {
                let mut executor = executor();
                while !stop.load(Ordering::Relaxed) {
                    let from = next.fetch_add(CHUNK, Ordering::Relaxed);
                    if from >= end || send.send(chunk(&mut executor, from..end.min(from + CHUNK))).is_err() {
                        return;
                    }
                }
            });
        }
        // The channel closes when the last thread ends. Until then, buffer the chunks that finish out of order.
        drop(send);
        let (mut out_of_order, mut next_seed) = (BTreeMap::new(), seeds.start);
        loop {
            match receive.recv_timeout(POLL_INTERVAL) {
                Ok(chunk) => {
                    out_of_order.insert(chunk.seeds.start, chunk);
                    while let Some(chunk) = out_of_order.remove(&next_seed) {
                        next_seed = chunk.seeds.end;
                        on_update(Update::Done(chunk));
                    }
                }
                Err(RecvTimeoutError::Timeout) => on_update(Update::Waiting),
                Err(RecvTimeoutError::Disconnected) => return,
            }
        }
    });
}

fn chunk(executor: &mut RunExecutor, seeds: Range<u64>) -> Chunk {
    let (mut report, mut found) = (Report::default(), Vec::new());
    for seed in seeds.clone() {
        let ran = executor.run_seed(seed, TraceText::Discard);
        report.add(&ran.report);
        found.extend(ran.broken.into_iter().map(|broken| SeedFailure { seed, broken }));
    }
    Chunk { seeds, report, found }
}

/// Calls `work` for each index below `count` on all cores, and returns the results in order. Each thread creates its
/// own state once, and passes it to `work`.
pub fn parallel_map<L, T: Send>(
    count: usize,
    thread_state: impl Fn() -> L + Sync,
    work: impl Fn(&L, usize) -> T + Sync,
) -> Vec<T> {
    let next = AtomicUsize::new(0);
    let done: Mutex<BTreeMap<usize, T>> = Mutex::default();
    std::thread::scope(|scope| {
        for _ in 0..threads() {
            scope.spawn(|| {
                let thread_state = thread_state();
                loop {
                    let at = next.fetch_add(1, Ordering::Relaxed);
                    if at >= count {
                        return;
                    }
                    let result = work(&thread_state, at);
                    done.lock().expect("no thread panics").insert(at, result);
                }
            });
        }
    });
    done.into_inner().expect("no thread panics").into_values().collect()
}

/// Self-test: one thread and three give the same totals and failures in the same order, even if runs panic.
pub fn check_threads() {
    let never = AtomicBool::new(false);
    let all = |threads| {
        let (mut report, mut found, mut next_seed) = (Report::default(), Vec::new(), 5);
        // These 17 seeds make two full chunks and a partial one. `PANICS` is a deliberate bug that makes runs panic.
        run(
            5..22,
            threads,
            || RunExecutor::new(&super::shrink::self_check::PANICS),
            &never,
            |update| {
                if let Update::Done(chunk) = update {
                    assert_eq!(chunk.seeds.start, next_seed, "in order and without a gap");
                    next_seed = chunk.seeds.end;
                    report.add(&chunk.report);
                    found.extend(chunk.found);
                }
            },
        );
        assert_eq!(next_seed, 22);
        (report, found)
    };
    let (one, three) = (all(1), all(3));
    assert_eq!(one, three);
    assert_eq!(one.0.seeds, 17);
    assert!(one.1.iter().any(|found| found.broken.what.contains("planted panic")));
}

/// Self-test: after a request to stop, the reported seeds are a prefix of the range, without gaps.
pub fn check_stop() {
    // A deliberate bug that makes each run panic early, which keeps this test fast.
    static ENDS_AT_ONCE: Planted = Planted {
        config: |_| panic!("planted panic"),
        ..NO_BUG
    };
    let stop = AtomicBool::new(false);
    let mut next_seed = 0;
    run(
        0..1_000_000,
        2,
        || RunExecutor::new(&ENDS_AT_ONCE),
        &stop,
        |update| {
            if let Update::Done(chunk) = update {
                assert_eq!(chunk.seeds.start, next_seed);
                next_seed = chunk.seeds.end;
                stop.store(true, Ordering::Relaxed);
            }
        },
    );
    // At least the first chunk is reported, and those that were under way, but nowhere near all seeds.
    assert!((CHUNK..1_000).contains(&next_seed));
}
