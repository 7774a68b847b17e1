//! The days and seeds on which Sealpost is late or costly, as `losses.txt` records them. None may get worse.
//!
//! Every long run meets dozens of late random days. One is recorded only if it is a new kind or a new worst; the others
//! count against the ceiling.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display, Formatter};

use crate::days::{LOSSY_PREFIX, NEVER_S, RANDOM_PREFIX};
use crate::executor::Failure;
use crate::invariant::Class;

/// A seed's name is this and its number.
pub const SEED_PREFIX: &str = "seed-";
/// The seeds below this are the same in every `npm run test:release`, so they and their days may have only recorded losses.
pub const FIXED_SEEDS: u64 = 200;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/losses.txt");
const HEADING: &str = "\
# The days and seeds that Sealpost loses or once lost. `npm run simulate -- days --record` writes this file.
# A line has the run, the promise (- if it is not known), the number of cases, and the worst case in seconds or as
# a count. 999999 is a mail that never left, and a seed's cases are only counted. Never delete a line.
";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Figures {
    pub cases: usize,
    pub worst: u64,
}

impl Figures {
    const fn exceed(self, other: Self) -> bool {
        self.cases > other.cases || self.worst > other.worst
    }

    /// Orders the losses of one kind.
    const fn severity(self) -> (u64, usize) {
        (self.worst, self.cases)
    }
}

impl Display for Figures {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        match self.cases {
            0 => out.write_str("cured"),
            cases => write!(out, "{cases} {}", self.worst),
        }
    }
}

/// All cases in which one day or seed breaks one promise.
#[derive(Clone, Debug)]
pub struct Loss {
    pub run: String,
    pub promise: String,
    pub class: Class,
    pub figures: Figures,
    pub what: String,
}

impl Loss {
    pub fn of_seed(seed: u64, failures: &[Failure]) -> Vec<Self> {
        let mut by_kind = BTreeMap::new();
        for Failure { kind, what, .. } in failures {
            let loss = by_kind.entry(kind).or_insert_with(|| Self {
                run: format!("{SEED_PREFIX}{seed}"),
                promise: kind.name(),
                class: kind.class(),
                figures: Figures { cases: 0, worst: 1 },
                what: format!("({}): {what}", kind.promise()),
            });
            loss.figures.cases += 1;
        }
        by_kind.into_values().collect()
    }

    fn key(&self) -> (String, String) {
        (self.run.clone(), self.promise.clone())
    }
}

impl Display for Loss {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        write!(
            out,
            "{} breaks {} {} [{}]",
            self.run, self.promise, self.what, self.figures
        )
    }
}

/// The seed of a random day or a seed's run; `None` for a day of the table.
fn seed_of(run: &str) -> Option<u64> {
    run.strip_prefix(SEED_PREFIX)
        .or(run.strip_prefix(LOSSY_PREFIX))
        .or(run.strip_prefix(RANDOM_PREFIX))?
        .parse()
        .ok()
}

/// A loss's kind is its promise. A mail that never left is a kind of its own, or no delay could be a new worst after it.
const fn kind(promise: &str, figures: Figures) -> (&str, bool) {
    (promise, figures.worst == NEVER_S)
}

/// The recorded figures, by run and promise.
pub struct Recorded(BTreeMap<(String, String), Figures>);

impl Recorded {
    pub fn read() -> Self {
        Self::parse(&std::fs::read_to_string(FILE).expect("losses.txt is read"))
    }

    pub fn write(&self) {
        std::fs::write(FILE, format!("{HEADING}{self}")).expect("losses.txt is written");
    }

    fn parse(text: &str) -> Self {
        let entry = |line: &str| {
            let (run, promise, figures) = match Vec::from_iter(line.split(' '))[..] {
                [run, promise, "cured"] => (run, promise, Figures::default()),
                [run, promise, cases, worst] => (
                    run,
                    promise,
                    Figures {
                        cases: cases.parse().ok()?,
                        worst: worst.parse().ok()?,
                    },
                ),
                _ => return None,
            };
            Some(((run.to_owned(), promise.to_owned()), figures))
        };
        let lines = text.lines().filter(|line| !line.starts_with('#'));
        Self(
            lines
                .map(|line| entry(line).unwrap_or_else(|| panic!("losses.txt has a bad line: {line}")))
                .collect(),
        )
    }

    pub fn runs(&self) -> BTreeSet<&str> {
        self.0.keys().map(|(run, _)| run.as_str()).collect()
    }

    /// Whether the tests play this run again and again, so that each of its losses must be recorded.
    fn is_replayed(&self, run: &str) -> bool {
        seed_of(run).is_none_or(|seed| seed < FIXED_SEEDS) || self.0.keys().any(|(known, _)| known == run)
    }

    /// Whether this loss only counts against the ceiling.
    pub fn only_counts(&self, loss: &Loss) -> bool {
        loss.class == Class::Lateness && !self.is_replayed(&loss.run)
    }

    /// For each kind, the worst loss of the runs that are not replayed, unless a recorded random run is as bad.
    fn worth_recording<'a>(&self, losses: &'a [Loss]) -> Vec<&'a Loss> {
        let mut worst = BTreeMap::new();
        for ((_, promise), figures) in self.0.iter().filter(|((run, _), _)| seed_of(run).is_some()) {
            let (severity, _) = worst.entry(kind(promise, *figures)).or_insert(((0, 0), None));
            *severity = figures.severity().max(*severity);
        }
        for loss in losses.iter().filter(|loss| self.only_counts(loss)) {
            let known = worst.entry(kind(&loss.promise, loss.figures)).or_default();
            if loss.figures.severity() > known.0 {
                *known = (loss.figures.severity(), Some(loss));
            }
        }
        worst.into_values().filter_map(|(_, loss)| loss).collect()
    }

    /// Says which of the late runs that are not replayed need recording, and how. It is empty if there are no such runs.
    pub fn advice(&self, losses: &[Loss]) -> Vec<String> {
        let line = |loss: &Loss| {
            format!(
                "NEW KIND OR WORST: {loss}\n  npm run simulate -- days {} --record",
                loss.run
            )
        };
        let mut lines = Vec::from_iter(self.worth_recording(losses).into_iter().map(line));
        if lines.is_empty() && losses.iter().any(|loss| self.only_counts(loss)) {
            lines.push("nothing to record: no late random day or seed is a new kind or a new worst".to_owned());
        }
        lines
    }

    /// Why this loss fails the run, if it does.
    pub fn objection(&self, loss: &Loss) -> Option<String> {
        match (loss.class, self.0.get(&loss.key())) {
            (Class::Safety, _) => Some("UNSAFE".to_owned()),
            (Class::Lateness, None) => Some("NEW".to_owned()),
            (Class::Lateness, Some(known)) => loss.figures.exceed(*known).then(|| format!("WORSE than [{known}]")),
        }
    }

    /// Takes the figures of the runs that were played, and returns a line for each change.
    pub fn update(&mut self, played: &[&str], losses: &[Loss], may_raise: bool) -> Vec<String> {
        let replayed = self.0.keys().filter(|(run, _)| played.contains(&run.as_str()));
        let mut present = BTreeMap::from_iter(replayed.map(|key| (key.clone(), Figures::default())));
        let news = self.worth_recording(losses);
        let is_kept = |loss: &&Loss| self.is_replayed(&loss.run) || news.iter().any(|new| new.run == loss.run);
        present.extend(losses.iter().filter(is_kept).map(|loss| (loss.key(), loss.figures)));
        // An unsafe run proves no cure, since it may have ended early.
        present.retain(|(run, _), _| {
            !losses
                .iter()
                .any(|loss| loss.run == *run && loss.class == Class::Safety)
        });
        let mut changes = Vec::new();
        for (key, figures) in present {
            let change = match self.0.get(&key) {
                None => "added".to_owned(),
                Some(known) if figures.exceed(*known) && may_raise => format!("RAISED from [{known}]"),
                Some(known) if figures.exceed(*known) || figures == *known => continue,
                Some(known) => format!("lowered from [{known}]"),
            };
            changes.push(format!("{change}: {} {} [{figures}]", key.0, key.1));
            self.0.insert(key, figures);
        }
        changes
    }
}

impl Display for Recorded {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        self.0
            .iter()
            .try_for_each(|((run, promise), figures)| writeln!(out, "{run} {promise} {figures}"))
    }
}

/// A loss for the self-tests.
pub fn sample(run: &str, cases: usize, worst: u64) -> Loss {
    Loss {
        run: run.to_owned(),
        promise: "R1".to_owned(),
        class: Class::Lateness,
        figures: Figures { cases, worst },
        what: String::new(),
    }
}

/// Self-test: figures fall, rise only on request, and are never removed.
pub fn check_recording() {
    let mut recorded = Recorded::parse("a R1 2 9\nb R1 2 9\nc R1 2 9\nd R1 2 9\n");
    let losses = [
        sample("a", 2, 8),
        sample("b", 1, 10),
        sample("e", 1, 1),
        Loss {
            class: Class::Safety,
            ..sample("f", 1, 1)
        },
    ];
    assert_eq!(
        losses.each_ref().map(|loss| recorded.objection(loss).is_some()),
        [false, true, true, true]
    );
    recorded.update(&["a", "b", "c", "e", "f"], &losses, false);
    assert_eq!(
        recorded.to_string(),
        "a R1 2 8\nb R1 2 9\nc R1 cured\nd R1 2 9\ne R1 1 1\n"
    );
    for worse in [sample("a", 3, 1), sample("c", 1, 1)] {
        assert!(recorded.objection(&worse).is_some());
    }
    assert_eq!(
        recorded.update(&["b"], &losses, true),
        ["RAISED from [2 9]: b R1 [1 10]"]
    );
}

/// Self-test: of the late random runs, only a new kind or a new worst is recorded.
pub fn check_news() {
    let known = "a R1 9 99\nrandom-500 R1 2 9\nrandom-510 R1 1 999999\nrandom-510 R2 cured\n";
    let of = |promise: &str, run| Loss {
        promise: promise.to_owned(),
        ..sample(run, 1, 1)
    };
    let added = |losses: &[Loss]| {
        Recorded::parse(known)
            .update(&[], losses, false)
            .join("; ")
            .replace("added: ", "")
    };
    let usual = [
        sample("random-600", 2, 9),
        sample("seed-601", 5, 8),
        sample("random-610", 1, NEVER_S),
    ];
    assert_eq!(added(&usual), "");
    assert!(Recorded::parse(known).advice(&usual)[0].starts_with("nothing to record"));

    let worse = [
        sample("random-600", 1, 10),
        sample("random-610", 1, 12),
        sample("random-620", 1, 11),
    ];
    assert_eq!(added(&worse), "random-610 R1 [1 12]");
    assert!(matches!(&Recorded::parse(known).advice(&worse)[..], [line] if line.ends_with("days random-610 --record")));
    assert_eq!(added(&[sample("seed-601", 3, 9)]), "seed-601 R1 [3 9]");
    assert_eq!(
        added(&[of("R3", "seed-601"), of("R3", "seed-602")]),
        "seed-601 R3 [1 1]"
    );
    // A cured kind is new again. Its run will be replayed, so its usual losses are recorded with it.
    assert_eq!(
        added(&[of("R2", "random-600"), of("R1", "random-600")]),
        "random-600 R1 [1 1]; random-600 R2 [1 1]"
    );
    assert_eq!(added(&[of("R1", "random-10")]), "random-10 R1 [1 1]");
}
