//! The same seed gives the same trace, byte for byte: in a used database and in a new one, on another thread, from its
//! own tapes, with the protocol of the database, and in another process.

use std::ops::Range;
use std::process::Command;

use sha2::{Digest, Sha256};

use super::lane::{Lane, Ran};
use super::planted::NOTHING;

/// Seeds that the short check compares.
pub const CHECK_SEEDS: u64 = 3;

/// One number for everything that some seeds did.
pub fn digest(seeds: Range<u64>, lane: Lane) -> String {
    digest_of(traced(seeds, lane))
}

fn traced(seeds: Range<u64>, mut lane: Lane) -> impl Iterator<Item = Ran> {
    seeds.map(move |seed| lane.seed(seed, true))
}

fn digest_of(runs: impl IntoIterator<Item = Ran>) -> String {
    let mut hash = Sha256::new();
    for ran in runs {
        hash.update(format!("{ran:?}"));
    }
    let bytes: [u8; 32] = hash.finalize().into();
    hex::encode(bytes)
}

/// Runs some seeds again and again; the error says where two runs of one seed part.
pub fn compare(seeds: Range<u64>) -> Result<(), String> {
    let run = || traced(seeds.clone(), Lane::new(&NOTHING)).collect::<Vec<Ran>>();
    let (all, others) = std::thread::scope(|scope| {
        let other = scope.spawn(run);
        (run(), other.join().expect("the other thread"))
    });
    let mut used = Lane::new(&NOTHING);
    for (((seed, first), second), mirror) in seeds.clone().zip(&all).zip(&others).zip(all.iter().rev()) {
        same(seed, "on another thread", first, second)?;
        // Backwards and twice: what a run leaves in its database must not matter.
        let other = seeds.end - 1 - (seed - seeds.start);
        if used.seed(other, false).lines != mirror.lines {
            return Err(format!("seed {other} runs otherwise where nobody keeps its trace"));
        }
        same(
            seed,
            "from its tapes, after another run",
            first,
            &used.tapes(&first.tapes, true),
        )?;
        same(seed, "in a new database", first, &Lane::new(&NOTHING).seed(seed, true))?;
    }
    let here = digest_of(all);
    let with_protocol = digest(seeds.clone(), Lane::new(&NOTHING).with_protocol());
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

/// The digest that a new process comes to.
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

fn same(seed: u64, how: &str, first: &Ran, second: &Ran) -> Result<(), String> {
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

/// A few seeds run the same each time, and the comparison itself sees a difference.
pub fn check_same() {
    compare(0..CHECK_SEEDS).expect("a run depends on its seed alone");
    let mut lane = Lane::new(&NOTHING);
    let (one, other) = (lane.seed(0, true), lane.seed(1, true));
    assert!(same(0, "", &one, &one).is_ok());
    assert!(same(0, "as another seed", &one, &other).is_err_and(|error| error.contains("otherwise as another")));
    assert!(one.trace.len() > 10 && one.lines == one.trace.len());
    assert_ne!(digest_of([one]), digest_of([other]));
}
