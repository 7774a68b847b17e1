//! Ordinary days, which Sealpost and the rival both play: the rival is an app that calls its provider itself.
//!
//! The rest of the simulation breaks everything and asks whether mail is safe. Here only the provider has limits and
//! faults, and the question is whether a user would have been better off without Sealpost. Start reading at `fixed.rs`
//! for the days, and at `promises.rs` for what must hold.

mod accepted;
mod account;
mod address;
mod aftermath;
mod arrival;
pub mod arrival_check;
mod blocks;
mod breach;
mod clock;
mod concern;
mod day;
mod event_bodies;
mod event_weeks;
mod events;
mod excuses;
pub mod failing_database;
mod fixed;
mod growth;
mod guesses;
mod http;
mod invocation;
mod lossy;
mod outbox;
mod partial;
mod project;
mod promises;
mod queue;
mod quiet;
mod random;
mod rates;
mod record;
mod reports;
mod results;
pub mod results_check;
mod rival;
pub mod self_check;
mod smtp;
mod table;
mod trouble;
mod views;
mod weeks;

use std::collections::BTreeSet;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

use clap::{Args, ValueEnum};

pub use self::breach::NEVER_S;
use self::day::Day;
pub use self::lossy::NAME_PREFIX as LOSSY_PREFIX;
use self::promises::PROMISES;
pub use self::random::NAME_PREFIX as RANDOM_PREFIX;
use self::record::Record;
use crate::ceiling;
use crate::executor::{RunExecutor, TraceText};
use crate::invariant::Class;
use crate::losses::{FIXED_SEEDS, Figures, Loss, Recorded, SEED_PREFIX};
use crate::planted::NO_BUG;
use crate::runner::parallel_map;
use crate::stop;
use crate::store::Store;

/// In the mode `seeds`, one seed in so many also makes a random day of each kind.
const SEEDS_PER_DAY: u64 = 10;

/// The arguments of the mode `days`.
#[derive(Debug, Args)]
pub struct DayArgs {
    /// A day's name, a part of several names, random-SEED, random-lossy-SEED or seed-SEED. Without it, the table and
    /// all of losses.txt.
    name: Option<String>,
    /// Prints the calls, queue messages and changes of state, and every violation.
    #[arg(long, requires = "name")]
    trace: bool,
    /// Prints only what the team's chat gets, with the times.
    #[arg(long, requires = "name", conflicts_with_all = ["trace", "record"])]
    posts: bool,
    /// Plays this many random days of each kind instead.
    #[arg(long, value_name = "COUNT", conflicts_with = "name")]
    random: Option<u64>,
    /// With --random: the first seed.
    #[arg(long, requires = "random", default_value_t = 0)]
    from: u64,
    /// Leaves out the table's long days, and most plays with another family first.
    #[arg(long, conflicts_with_all = ["name", "random"])]
    quick: bool,
    /// Writes new losses and better figures into losses.txt. A random day or seed is added only if it is a new kind or
    /// a new worst.
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "lower", conflicts_with = "random")]
    record: Option<Recording>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Recording {
    /// A worse figure is not written, and fails the run.
    Lower,
    /// Worse figures are written too, and each is printed.
    Raise,
}

/// What is printed about one play or seed.
#[derive(Default)]
struct Verdict {
    trace: Vec<String>,
    posts: Vec<String>,
    name: String,
    row: Option<table::Row>,
    /// One for each broken promise.
    losses: Vec<Loss>,
}

/// Prints the table and the losses, and returns whether everything was played and no loss is new or worse.
pub fn main(args: &DayArgs) -> bool {
    let mut recorded = Recorded::read();
    let names = chosen(args, &recorded);
    if names.is_empty() {
        let mut names = Vec::from_iter(fixed::all().iter().map(|day| day_of(&day.name).to_owned()));
        names.dedup();
        eprintln!("error: no such day; there are:\n  {}", names.join("\n  "));
        return false;
    }
    let verdicts = judge_all(&names, args.trace);
    if args.posts {
        print_posts(&verdicts);
        return verdicts.iter().filter(|verdict| verdict.row.is_some()).count() == names.len();
    }
    print_table(&verdicts, args.name.is_some() || args.random.is_some());
    let losses = Vec::from_iter(verdicts.iter().flat_map(|verdict| verdict.losses.clone()));
    if let Some(recording) = args.record {
        let played = Vec::from_iter(verdicts.iter().map(|verdict| verdict.name.as_str()));
        for change in recorded.update(&played, &losses, recording == Recording::Raise) {
            println!("{change}");
        }
        recorded.write();
    }
    let mut objections = 0;
    for loss in &losses {
        if recorded.only_counts(loss) {
            println!("late or costly: {loss}");
            continue;
        }
        let objection = recorded.objection(loss);
        println!("{}: {loss}", objection.as_deref().unwrap_or("known"));
        objections += usize::from(objection.is_some());
    }
    recorded.advice(&losses).iter().for_each(|line| println!("{line}"));
    let (passes, counts) = match args.random {
        Some(count) => ceiling::judge(&losses, count * SEEDS_PER_DAY),
        None => (
            objections == 0,
            format!("{} losses, {objections} of them unsafe, new or worse", losses.len()),
        ),
    };
    if !passes {
        println!("all that happened on a day: npm run simulate -- days NAME --trace");
    }
    println!("{} days and seeds, {counts}", verdicts.len());
    passes && verdicts.len() == names.len()
}

/// The names of the plays and seeds that the arguments ask for.
fn chosen(args: &DayArgs, recorded: &Recorded) -> Vec<String> {
    match (&args.name, args.random) {
        (_, Some(count)) => (args.from..args.from.saturating_add(count))
            .flat_map(random_names)
            .collect(),
        (Some(name), _) if seed_in(name).is_some() => vec![name.clone()],
        (Some(name), _) => named(name).into_iter().map(|day| day.name).collect(),
        (None, None) => {
            let table = fixed::all();
            let mut others = BTreeSet::from_iter(recorded.runs().into_iter().map(str::to_owned));
            others.retain(|name| table.iter().all(|day| day.name != *name));
            if args.record.is_some() {
                others.extend(with_day(0..FIXED_SEEDS).flat_map(random_names));
            }
            let table = table.iter().filter(|day| !args.quick || fixed::is_quick(day));
            table.map(|day| day.name.clone()).chain(others).collect()
        }
    }
}

fn print_table(verdicts: &[Verdict], has_random_days: bool) {
    verdicts
        .iter()
        .flat_map(|verdict| &verdict.trace)
        .for_each(|line| println!("{line}"));
    println!("{}", table::heading());
    for plays in verdicts.chunk_by(|one, next| day_of(&one.name) == day_of(&next.name)) {
        let (name, rows) = (&plays[0].name, Vec::from_iter(plays.iter().flat_map(|play| &play.row)));
        if !rows.is_empty() && (has_random_days || !name.starts_with(random::NAME_PREFIX)) {
            println!("{}", table::worst_line(name, &rows));
        }
    }
    println!();
}

fn print_posts(verdicts: &[Verdict]) {
    for verdict in verdicts {
        if verdicts.len() > 1 {
            println!("# {}\n", verdict.name);
        }
        verdict.posts.iter().for_each(|post| println!("{post}"));
    }
}

fn with_day(seeds: Range<u64>) -> impl Iterator<Item = u64> {
    seeds.filter(|seed| seed.is_multiple_of(SEEDS_PER_DAY))
}

fn random_names(seed: u64) -> [String; 2] {
    [random::name(seed), lossy::name(seed)]
}

fn seed_in(name: &str) -> Option<u64> {
    name.strip_prefix(SEED_PREFIX)?.parse().ok()
}

/// Plays the random days that belong to these seeds, and returns their losses.
pub fn check_seeds(seeds: Range<u64>) -> Vec<Loss> {
    let verdicts = judge_all(&Vec::from_iter(with_day(seeds).flat_map(random_names)), false);
    verdicts.into_iter().flat_map(|verdict| verdict.losses).collect()
}

/// Plays a day on a store that may have a planted bug, and says if it breaks this promise worse than is recorded.
pub fn first_violation(day: &str, id: &str, store: &Rc<Store>) -> Option<String> {
    let mut losses = judge(named(day).first().expect("a day"), store, false)
        .losses
        .into_iter();
    let loss = losses.find(|loss| loss.promise == id)?;
    Recorded::read().objection(&loss).map(|_| loss.what)
}

/// A play's name without the family that was put first.
fn day_of(play: &str) -> &str {
    play.split_once(fixed::FAMILY_SEPARATOR).map_or(play, |(day, _)| day)
}

fn named(name: &str) -> Vec<Day> {
    if let Some(seed) = name.strip_prefix(lossy::NAME_PREFIX) {
        return Vec::from_iter(seed.parse().map(lossy::day));
    }
    if let Some(seed) = name.strip_prefix(random::NAME_PREFIX) {
        return Vec::from_iter(seed.parse().map(random::day));
    }
    let days = fixed::all();
    let is_whole_name = days.iter().any(|day| day.name == name);
    let is_meant = |day: &&Day| day.name == name || (!is_whole_name && day.name.contains(name));
    days.iter().filter(is_meant).cloned().collect()
}

fn open_store() -> Rc<Store> {
    Rc::new(Store::open(&[], &[]))
}

fn judge_all(names: &[String], keeps_trace: bool) -> Vec<Verdict> {
    let verdicts = parallel_map(names.len(), open_store, |store, index| {
        (!stop::is_requested()).then(|| judge_named(&names[index], store, keeps_trace))
    });
    verdicts.into_iter().flatten().collect()
}

fn judge_named(name: &str, store: &Rc<Store>, keeps_trace: bool) -> Verdict {
    let Some(seed) = seed_in(name) else {
        let day = named(name).into_iter().find(|day| day.name == name);
        return judge(
            &day.unwrap_or_else(|| panic!("{name} is in losses.txt, so that day must stay")),
            store,
            keeps_trace,
        );
    };
    let ran = RunExecutor::new(&NO_BUG).run_seed(
        seed,
        if keeps_trace {
            TraceText::Keep
        } else {
            TraceText::Discard
        },
    );
    Verdict {
        name: name.to_owned(),
        trace: ran.trace,
        posts: Vec::new(),
        row: None,
        losses: Loss::of_seed(seed, &ran.broken),
    }
}

fn judge(day: &Day, store: &Rc<Store>, keeps_trace: bool) -> Verdict {
    let Day {
        name,
        provider,
        limit,
        fault,
        fallback,
        mishap,
        ..
    } = day;
    let mut verdict = Verdict {
        name: name.clone(),
        ..Verdict::default()
    };
    let Ok(mut record) = catch_unwind(AssertUnwindSafe(|| Record::play(day, store, keeps_trace))) else {
        verdict.losses.push(Loss {
            run: name.clone(),
            promise: "panic".to_owned(),
            class: Class::Safety,
            figures: Figures { cases: 1, worst: 1 },
            what: "(the program never panics)".to_owned(),
        });
        return verdict;
    };
    if keeps_trace {
        verdict.trace.push(format!(
            "day {name}: {provider:?}, limit {limit:?}, fault {fault:?}, fallback {fallback:?}, mishap {mishap:?}"
        ));
        verdict.trace.append(&mut record.trace);
    }
    for promise in PROMISES {
        let (id, words, cases) = (promise.id, promise.words, promise.violations(&record));
        let Some(worst) = cases.iter().max_by_key(|case| case.figure) else {
            continue;
        };
        verdict.losses.push(Loss {
            run: name.clone(),
            promise: id.to_owned(),
            class: promise.class,
            figures: Figures {
                cases: cases.len(),
                worst: worst.figure,
            },
            what: format!("({words}): {}", worst.what),
        });
        if keeps_trace {
            verdict
                .trace
                .extend(cases.iter().map(|case| format!("BROKEN {id}: {}", case.what)));
        }
    }
    verdict.row = Some(table::row(&record));
    verdict.posts = record.reports.posts;
    verdict
}
