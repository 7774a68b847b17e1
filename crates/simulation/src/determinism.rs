//! Checks that the simulation is deterministic.
//!
//! A seed must give the same trace, byte for byte: in a reused database and a new one, on another thread, replayed from
//! its tapes (its recorded random decisions), through the database's wire protocol, and in another process.

use std::ops::Range;
use std::process::Command;

use sha2::{Digest, Sha256};

use super::executor::{Ran, RunExecutor, TraceText};
use super::planted::NO_BUG;

/// The number of seeds that the self-test compares.
pub const CHECK_SEEDS: u64 = 3;

/// A hash of the complete results of these seeds.
pub fn digest(seeds: Range<u64>, executor: RunExecutor) -> String {
    digest_of(traced(seeds, executor))
}

fn traced(seeds: Range<u64>, mut executor: RunExecutor) -> impl Iterator<Item = Ran> {
    seeds.map(move |seed| executor.run_seed(seed, TraceText::Keep))
}

fn digest_of(runs: impl IntoIterator<Item = Ran>) -> String {
    let mut hash = Sha256::new();
    for ran in runs {
        hash.update(format!("{ran:?}"));
    }
    let bytes: [u8; 32] = hash.finalize().into();
    hex::encode(bytes)
}

/// Runs the seeds in each way that the module comment lists. The error describes the first difference.
pub fn compare(seeds: Range<u64>) -> Result<(), String> {
    let run = || traced(seeds.clone(), RunExecutor::new(&NO_BUG)).collect::<Vec<Ran>>();
    let (baseline, other_thread_runs) = std::thread::scope(|scope| {
        let other = scope.spawn(run);
        (run(), other.join().expect("the other thread"))
    });
    for ((seed, expected), actual) in seeds.clone().zip(&baseline).zip(&other_thread_runs) {
        require_equal(seed, "on another thread", expected, actual)?;
    }
    let by_seed = Vec::from_iter(seeds.clone().zip(&baseline));
    compare_replays(&by_seed)?;
    for (seed, expected) in by_seed {
        require_equal(
            seed,
            "in a new database",
            expected,
            &RunExecutor::new(&NO_BUG).run_seed(seed, TraceText::Keep),
        )?;
    }
    compare_digests(seeds, &digest_of(baseline))
}

/// Replays each run from its tapes, right after another seed has used the same database.
fn compare_replays(baseline: &[(u64, &Ran)]) -> Result<(), String> {
    let mut executor = RunExecutor::new(&NO_BUG);
    let others = baseline.iter().rev();
    for (&(seed, expected), &(other_seed, other_expected)) in baseline.iter().zip(others) {
        compare_untraced(&mut executor, other_seed, other_expected)?;
        let replayed = executor.replay(&expected.tapes, TraceText::Keep);
        require_equal(seed, "from its tapes, after another run", expected, &replayed)?;
    }
    Ok(())
}

/// Runs a seed without keeping its trace, which must not change the number of trace lines.
fn compare_untraced(executor: &mut RunExecutor, seed: u64, expected: &Ran) -> Result<(), String> {
    if executor.run_seed(seed, TraceText::Discard).lines != expected.lines {
        return Err(format!("seed {seed} runs otherwise where nobody keeps its trace"));
    }
    Ok(())
}

/// Compares the digest `here` with those from another process and through the database's wire protocol.
fn compare_digests(seeds: Range<u64>, here: &str) -> Result<(), String> {
    let with_protocol = digest(seeds.clone(), RunExecutor::new(&NO_BUG).with_protocol());
    for (how, there) in [
        ("another process", digest_elsewhere(&seeds)?),
        ("a lane with the protocol", with_protocol),
    ] {
        if here != there {
            return Err(format!(
                "{how} runs the same seeds otherwise: {here} here, {there:?} there"
            ));
        }
    }
    Ok(())
}

/// Computes the digest in a new process.
fn digest_elsewhere(seeds: &Range<u64>) -> Result<String, String> {
    let count = seeds.end - seeds.start;
    let program = std::env::current_exe().map_err(|error| error.to_string())?;
    let other = Command::new(program)
        .args([
            "digest",
            "--from",
            &seeds.start.to_string(),
            "--seeds",
            &count.to_string(),
        ])
        .output()
        .map_err(|error| error.to_string())?;
    Ok(String::from_utf8_lossy(&other.stdout).trim().to_owned())
}

fn require_equal(seed: u64, how: &str, first: &Ran, second: &Ran) -> Result<(), String> {
    if first == second {
        return Ok(());
    }
    let differs = first.trace.iter().zip(&second.trace).find(|(one, other)| one != other);
    let at = differs.map_or_else(
        || format!("{} and {} lines of trace", first.trace.len(), second.trace.len()),
        |(one, other)| format!("\n  {one}\n  {other}"),
    );
    Err(format!("seed {seed} runs otherwise {how}: {at}"))
}

/// Self-test: a few seeds are deterministic, and the comparison does detect different runs.
pub fn check_same() {
    compare(0..CHECK_SEEDS).expect("a run depends on its seed alone");
    let mut executor = RunExecutor::new(&NO_BUG);
    let (one, other) = (
        executor.run_seed(0, TraceText::Keep),
        executor.run_seed(1, TraceText::Keep),
    );
    assert!(require_equal(0, "", &one, &one).is_ok());
    assert!(
        require_equal(0, "as another seed", &one, &other).is_err_and(|error| error.contains("otherwise as another"))
    );
    assert!(one.trace.len() > 10 && one.lines == one.trace.len());
    assert_ne!(digest_of([one]), digest_of([other]));
}
