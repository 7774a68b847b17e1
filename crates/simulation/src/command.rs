//! The simulation's command line, reached with `npm run simulate -- ...`.
//!
//! The same binary is run by `cargo test`. If the arguments name no mode, it treats them as test filters and runs the
//! harness's self-tests.

use std::hash::{BuildHasher as _, RandomState};
use std::process::ExitCode;

use clap::error::ErrorKind;
use clap::{Args, CommandFactory, Parser, Subcommand};

use super::executor::RunExecutor;
use super::planted::Planted;
use super::{checks, days, determinism, exhaustive, finds, interleave, planted, runner, seeds};

#[derive(Debug, Parser)]
#[command(
    name = "simulation",
    bin_name = "npm run simulate --",
    disable_help_subcommand = true
)]
struct Cli {
    #[command(subcommand)]
    mode: Mode,
}

#[derive(Debug, Subcommand)]
enum Mode {
    /// Runs one simulation for each seed. The word `seeds` may be left out.
    Seeds(SeedArgs),
    /// Plays ordinary days beside an app that calls its provider itself, and prints a table.
    Days(days::DayArgs),
    /// Replays every saved run that once found a bug.
    Finds,
    /// Runs some seeds several times and compares their traces.
    Same(RangeArgs),
    /// Checks that the simulation catches each planted (deliberately inserted) bug.
    Planted(PlantedArgs),
    /// Injects every fault at every step of every code path.
    ///
    /// One argument filters the paths by name. A path's full name and a fault plan repeat one run with its trace.
    Exhaustive(TrailingArgs),
    /// Runs pairs of invocations on one mail in every order, up to a bound.
    ///
    /// One argument filters the pairs by name. A pair's full name, granularity, provider response and scheduling
    /// decisions repeat one run with its trace.
    Interleavings(TrailingArgs),
    /// Prints a hash of the results of some seeds, to compare them between processes.
    #[command(hide = true)]
    Digest(RangeArgs),
}

#[derive(Debug, Args)]
struct PlantedArgs {
    /// The most seeds to try for each bug.
    #[arg(long, default_value_t = 8_000)]
    seeds: u64,
    /// Tries only the bugs whose name contains this text.
    #[arg(long, default_value = "", hide_default_value = true)]
    only: String,
    /// Saves the seeds that caught the bugs, so that later runs try them first.
    #[arg(long, conflicts_with = "only")]
    remember: bool,
}

#[derive(Debug, Args)]
struct TrailingArgs {
    #[arg(trailing_var_arg = true)]
    words: Vec<String>,
}

#[derive(Debug, Args)]
struct RangeArgs {
    /// The first seed.
    #[arg(long, default_value_t = 0)]
    from: u64,
    /// How many seeds.
    #[arg(long, default_value_t = 50)]
    seeds: u64,
}

/// The arguments of the `seeds` mode.
#[derive(Debug, Args)]
pub struct SeedArgs {
    /// How many seeds.
    #[arg(long, default_value_t = 1_000)]
    pub seeds: u64,
    /// The first seed; without it, a new one each time.
    #[arg(long, default_value_t = new_seed(), hide_default_value = true)]
    pub from: u64,
    /// Starts no further seed after this many minutes.
    #[arg(long)]
    pub minutes: Option<u64>,
    /// Runs only this seed.
    #[arg(long, conflicts_with_all = ["seeds", "from"])]
    pub seed: Option<u64>,
    /// Prints the run's full trace.
    #[arg(long)]
    pub trace: bool,
    /// Searches for the shortest trace that violates the same invariant. With many seeds, uses each invariant's first
    /// violation.
    #[arg(long)]
    pub shrink: bool,
    /// Writes the shrunk run to crates/simulation/finds/NAME.txt.
    #[arg(long, value_name = "NAME")]
    pub keep: Option<String>,
    /// With --keep: what went wrong and why.
    #[arg(long, requires = "keep", default_value = "", hide_default_value = true)]
    pub why: String,
    /// With --keep: the subject of the commit that fixed the bug.
    #[arg(long, requires = "keep", default_value = "", hide_default_value = true)]
    pub fixed_by: String,
    /// Inserts this bug on purpose, to show what a violation looks like.
    #[arg(long, value_name = "NAME", conflicts_with = "keep", value_parser = planted_bug)]
    pub planted: Option<&'static Planted>,
    /// Sends every transaction through the database's wire protocol.
    #[arg(long, conflicts_with = "planted")]
    pub with_protocol: bool,
    /// The number of threads; by default, one for each core.
    #[arg(long, default_value_t = runner::threads(), hide_default_value = true)]
    pub threads: usize,
}

impl SeedArgs {
    /// Creates one thread's executor of runs, configured by these arguments.
    pub fn executor(&self) -> RunExecutor {
        let executor = RunExecutor::new(self.planted.unwrap_or(&planted::NO_BUG));
        if self.with_protocol {
            executor.with_protocol()
        } else {
            executor
        }
    }

    /// The flags to append to a suggested command, so that it repeats the run under the same conditions.
    pub fn suffix(&self) -> String {
        let bug = self.planted.map(|bug| format!(" --planted {:?}", bug.name));
        let protocol = self.with_protocol.then(|| " --with-protocol".to_owned());
        bug.into_iter().chain(protocol).collect()
    }
}

/// A seed from the system's randomness, short enough to type.
fn new_seed() -> u64 {
    RandomState::new().hash_one(()) % 1_000_000_000
}

/// Looks up a planted bug by name. The error lists all names.
fn planted_bug(name: &str) -> Result<&'static Planted, String> {
    let mut bugs = planted::all();
    // Add the two bugs that exist for the self-tests.
    bugs.extend([&super::shrink::self_check::FORGETS, &super::shrink::self_check::PANICS]);
    let names: Vec<&str> = bugs.iter().map(|bug| bug.name).collect();
    let found = bugs.iter().copied().find(|bug| bug.name == name);
    found.ok_or_else(|| format!("there are:\n  {}", names.join("\n  ")))
}

/// The first arguments that select a mode.
const MODES: [&str; 10] = [
    "seeds",
    "days",
    "finds",
    "same",
    "planted",
    "exhaustive",
    "interleavings",
    "digest",
    "--help",
    "help",
];

/// What the arguments ask for.
#[derive(Debug)]
enum Job {
    Simulate(Mode),
    /// Run the self-tests whose names contain one of these filters.
    SelfTests(Vec<String>),
}

fn parse_arguments(mut words: Vec<String>) -> Result<Job, clap::Error> {
    let first = words.first().map(String::as_str).unwrap_or_default();
    // These three flags imply the mode `seeds`.
    let seeds = first
        .split('=')
        .next()
        .is_some_and(|word| ["--seeds", "--seed", "--from"].contains(&word));
    if seeds {
        words.insert(0, "seeds".to_owned());
    } else if !MODES.contains(&first) {
        // Run by `cargo test`: ignore its flags, such as `--nocapture`.
        words.retain(|word| !word.starts_with('-'));
        return Ok(Job::SelfTests(words));
    }
    let Cli { mode } = Cli::try_parse_from(std::iter::once("simulation".to_owned()).chain(words))?;
    if let Mode::Seeds(seeds) = &mode
        && seeds.seed.is_none()
        && (seeds.trace || seeds.keep.is_some())
    {
        let what = "--trace and --keep are about one seed: name it with --seed";
        return Err(Cli::command().error(ErrorKind::MissingRequiredArgument, what));
    }
    Ok(Job::Simulate(mode))
}

/// Runs the mode that the arguments select.
pub fn main() -> ExitCode {
    let mode = match parse_arguments(std::env::args().skip(1).collect()) {
        Ok(Job::Simulate(mode)) => mode,
        Ok(Job::SelfTests(filters)) => return exit_code(checks::run(&filters)),
        Err(error) => error.exit(),
    };
    match mode {
        Mode::Seeds(words) => seeds::run(&words),
        Mode::Days(words) => exit_code(days::main(&words)),
        Mode::Finds => exit_code(replay()),
        Mode::Same(RangeArgs { from, seeds }) => exit_code(compare(from, seeds)),
        Mode::Planted(words) => exit_code(catch_planted_bugs(&words)),
        Mode::Exhaustive(TrailingArgs { words }) => {
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            exit_code(match words.as_slice() {
                [] => exhaustive::main(""),
                [only] => exhaustive::main(only),
                [name, plan @ ..] => exhaustive::repeat(name, plan),
            })
        }
        Mode::Interleavings(TrailingArgs { words }) => {
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            exit_code(match words.as_slice() {
                [] => interleave::main(""),
                [name, grain, response, decisions] => interleave::repeat(name, grain, response, decisions),
                [only, ..] => interleave::main(only),
            })
        }
        Mode::Digest(RangeArgs { from, seeds }) => {
            println!(
                "{}",
                determinism::digest(from..from + seeds, RunExecutor::new(&planted::NO_BUG))
            );
            ExitCode::SUCCESS
        }
    }
}

fn exit_code(good: bool) -> ExitCode {
    if good { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Replays the saved runs, and returns whether all of them pass.
fn replay() -> bool {
    let (count, failures) = finds::replay(&finds::folder(), &planted::NO_BUG);
    for line in &failures {
        println!("{line}");
    }
    println!("{count} finds run again, {} of them wrong", failures.len());
    failures.is_empty()
}

/// Searches for a seed that exposes each planted bug, and returns whether all were caught.
fn catch_planted_bugs(args: &PlantedArgs) -> bool {
    let lines = planted::run_all(args.seeds, &args.only);
    let caught = lines.iter().filter(|line| line.caught).count();
    for line in &lines {
        println!("{line}");
    }
    if args.remember {
        let seen: String = lines
            .iter()
            .filter(|line| line.caught)
            .filter_map(|line| Some(format!("{} {}\n", line.seed?, line.name)))
            .collect();
        std::fs::write(planted::SEEN_FILE, seen).expect("the seeds are written");
    }
    println!("{} planted bugs, {caught} caught", lines.len());
    caught == lines.len() && caught > 0
}

fn compare(from: u64, seeds: u64) -> bool {
    let compared = determinism::compare(from..from + seeds);
    match &compared {
        Ok(()) => println!("{seeds} seeds ran the same each time"),
        Err(error) => println!("{error}"),
    }
    compared.is_ok()
}

/// Self-test: parses valid commands and the arguments of `cargo test`, and rejects invalid combinations.
pub fn check_arguments() {
    let words = |text: &str| parse_arguments(text.split_whitespace().map(str::to_owned).collect());
    let seeds = |text: &str| match words(text) {
        Ok(Job::Simulate(Mode::Seeds(words))) => words,
        other => panic!("{text}: {other:?}"),
    };
    assert_eq!(seeds("--seeds 10000").seeds, 10_000);
    assert_ne!(new_seed(), new_seed());
    assert_eq!(seeds("--seeds=5 --from 7").from, 7);
    assert!(seeds("--seeds 5 --shrink").shrink);
    assert!(seeds("seeds --seed 9 --trace").trace);
    assert!(matches!(words("finds"), Ok(Job::Simulate(Mode::Finds))));
    for filters in ["", "some_test --nocapture", "some_test -q --test-threads=1"] {
        assert!(
            matches!(words(filters), Ok(Job::SelfTests(names)) if names.len() <= 1 && names.iter().all(|n| n == "some_test"))
        );
    }
    for wrong in [
        "--seeds many",
        "--seeds 5 --trace",
        "--seed 5 --from 6",
        "--seed 5 --seeds 6",
        "finds again",
    ] {
        assert!(words(wrong).is_err(), "{wrong}");
    }
}
