//! The simulation's `planted` command, which checks that every planted (deliberately introduced) bug is detected.
//!
//! For each bug it runs one seed after another, until a run violates the invariant that the bug is meant to break.
//! Violations of other invariants do not count, and the same seed must pass without the bug.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::days::{self, DayBug};
use super::{NO_BUG, Planted, all};
use crate::choices::Choices;
use crate::days::first_violation;
use crate::oracle::Violation;
use crate::recipients;
use crate::replacing;
use crate::run;
use crate::runner::parallel_map;
use crate::store::Store;
use crate::times::races_quiet_hours;
use crate::urgent::Urgency;

/// The result of the search for one bug, printed as one line.
#[derive(Clone, Debug)]
pub struct SearchResult {
    pub name: &'static str,
    /// The id of the promise that the bug must break.
    pub promise: String,
    /// The seed that revealed the bug, if one did.
    pub seed: Option<u64>,
    pub caught: bool,
    /// The first violation of that invariant, or why the bug does not count as caught.
    pub what: String,
}

impl std::fmt::Display for SearchResult {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let promise = &self.promise;
        let found = match (self.caught, self.seed) {
            (true, Some(seed)) => format!("by seed {seed}"),
            (true, None) => "by its day".to_owned(),
            (false, _) => "NOT CAUGHT".to_owned(),
        };
        write!(out, "{promise:<4} {:<56} {found:<16} {}", self.name, self.what)
    }
}

/// Seeds that showed a bug before, each with the bug's name. `planted --remember` writes them.
const SEEN: &str = include_str!("seen.txt");

/// The path of the file that `SEEN` includes.
pub const SEEN_FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/planted/seen.txt");

/// The seed that showed a bug before.
fn remembered_seed(bug: &Planted) -> Option<u64> {
    let mut lines = SEEN.lines().filter_map(|line| line.split_once(' '));
    lines
        .find(|(_, name)| *name == bug.name)
        .and_then(|(seed, _)| seed.parse().ok())
}

/// The seeds to try for a bug: its own remembered one, those of its neighbours in the list, whose runs tend to have the
/// features that it needs, and then all from 0.
fn seeds_for(bug: &Planted) -> impl Iterator<Item = u64> {
    let mut bugs = Vec::from_iter(all().into_iter().enumerate());
    let own_place = bugs.iter().position(|(_, other)| other.name == bug.name).unwrap_or(0);
    bugs.sort_by_key(|(place, _)| place.abs_diff(own_place));
    let mut tried = BTreeSet::new();
    let remembered = bugs.into_iter().filter_map(|(_, other)| remembered_seed(other));
    remembered
        .chain(0..)
        .filter(move |seed| tried.insert(*seed) && (remembered_seed(bug) == Some(*seed) || has_feature(bug, *seed)))
}

/// Whether the seed's run has the feature with which the bug's name begins. Drawing a plan is far cheaper than a run.
fn has_feature(bug: &Planted, seed: u64) -> bool {
    let plan = run::draw_plan(&Choices::from_seed(seed));
    match bug.name.split(':').next() {
        Some("bystander") => plan.bystander.is_some(),
        Some("changes") => replacing::is_drawn(&Choices::from_seed(seed)),
        Some("cloudflare") => plan.profile.provider() == "cloudflare" && plan.full_messages.is_on,
        Some("limits") => !plan.successive_limits.is_empty(),
        Some("people") => {
            let choices = Choices::from_seed(seed);
            !replacing::is_drawn(&choices) && recipients::is_drawn(&choices)
        }
        Some("quiet hours") => plan.facts.iter().any(races_quiet_hours),
        Some("urgent") => plan.urgency != Urgency::None && plan.bystander.is_none(),
        _ => true,
    }
}

/// Searches for every bug whose name contains `named`, with up to `seeds_max` seeds for each.
/// The results and their order are deterministic.
pub fn run_all(seeds_max: u64, named: &str) -> Vec<SearchResult> {
    let bugs: Vec<&'static Planted> = all().into_iter().filter(|bug| bug.name.contains(named)).collect();
    // `parallel_map` takes a job count, a constructor of per-thread state (none here), and the job.
    let mut results = parallel_map(bugs.len(), || (), |(), at| hunt(bugs[at], seeds_max));
    // A seed that also fails without the bug proves nothing.
    let seeds: BTreeSet<u64> = results
        .iter()
        .filter(|result| result.caught)
        .filter_map(|result| result.seed)
        .collect();
    let seeds: Vec<u64> = seeds.into_iter().collect();
    let passes = parallel_map(
        seeds.len(),
        || Rc::new(Store::open(&[], &[])),
        |store, at| violations(seeds[at], store, &NO_BUG).is_empty(),
    );
    for (seed, _) in seeds.into_iter().zip(passes).filter(|(_, passes)| !passes) {
        for result in results.iter_mut().filter(|result| result.seed == Some(seed)) {
            result.caught = false;
            result.what = format!("the program itself fails seed {seed}");
        }
    }
    let day_bugs = Vec::from_iter(days::ALL.iter().filter(|bug| bug.name.contains(named)));
    results.extend(parallel_map(day_bugs.len(), || (), |(), at| play_day(day_bugs[at])));
    results
}

fn play_day(bug: &DayBug) -> SearchResult {
    let violation = |sql| first_violation(bug.day, bug.breaks, &Rc::new(Store::open(&[], sql)));
    let (caught, what) = match violation(bug.sql) {
        None => (false, "the promise is kept".to_owned()),
        Some(_) if violation(&[]).is_some() => (false, "the program itself breaks the promise".to_owned()),
        Some(what) => (true, what),
    };
    SearchResult {
        name: bug.name,
        promise: bug.breaks.to_owned(),
        seed: None,
        caught,
        what: format!("{}: {what}", bug.day),
    }
}

fn violations(seed: u64, store: &Rc<Store>, planted: &'static Planted) -> Vec<Violation> {
    run::run(Choices::from_seed(seed), store, planted, false).violations
}

fn hunt(bug: &'static Planted, seeds_max: u64) -> SearchResult {
    let store = Rc::new(Store::open(bug.schema, bug.sql));
    let mut other_invariants = BTreeSet::new();
    let mut result = SearchResult {
        name: bug.name,
        promise: format!("{:?}", bug.breaks),
        seed: None,
        caught: false,
        what: String::new(),
    };
    for seed in seeds_for(bug).take(seeds_max as usize) {
        let violations = violations(seed, &store, bug);
        // A run that never ends is reported as a violation too, but is no evidence of this bug.
        let expected_violation = violations
            .iter()
            .find(|violation| violation.invariant == bug.breaks && violation.what != run::NEVER_ENDS);
        if let Some(expected_violation) = expected_violation {
            result.caught = true;
            result.seed = Some(seed);
            result.what.clone_from(&expected_violation.what);
            break;
        }
        other_invariants.extend(violations.into_iter().map(|violation| violation.invariant));
    }
    // The seed that catches a bug need not run every statement that the bug changes. `check_pieces` finds them all.
    if !result.caught {
        result.what = match store.missing_piece() {
            Some(missing) => format!("no statement has the text {missing:?}"),
            None => format!("broken instead: {other_invariants:?}"),
        };
    }
    result
}

/// Checks, without running a seed, that each piece of SQL that a bug replaces exists, and that the changed statements
/// compile.
///
/// [`Store::open`] panics if a piece of the schema is missing.
pub fn check_pieces() {
    let statements = sealpost_testkit::internals::statements();
    let mut default_store = Store::open(&[], &[]);
    let mut missing = Vec::new();
    let bugs = all().into_iter().map(|bug| (bug.name, bug.schema, bug.sql));
    for (name, schema, rewrites) in bugs.chain(days::ALL.iter().map(|bug| (bug.name, NO_BUG.schema, bug.sql))) {
        let mut altered_store = (!schema.is_empty()).then(|| Store::open(schema, &[]));
        let store = altered_store.as_mut().unwrap_or(&mut default_store);
        store.plant(rewrites);
        // A restore's statements use tables that exist only while it runs.
        for (_, sql) in statements.iter().filter(|(file, _)| file.contains("create_kept_")) {
            store.create_table(sql);
        }
        for (file, sql) in &statements {
            if let Err(error) = store.try_rewrites(sql) {
                panic!("{name:?} breaks {file}: {error}");
            }
        }
        missing.extend(store.missing_piece().map(|piece| (name, piece)));
    }
    assert!(missing.is_empty(), "no statement has these pieces: {missing:#?}");
}
