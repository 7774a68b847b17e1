//! The source of every random decision in a simulated run.
//!
//! Decisions are drawn from a seed and recorded on *tapes*: lists of the numbers drawn, one list for each stream.
//! Replaying the tapes repeats the run exactly.
//!
//! Zero is always the harmless choice: no fault, the shortest wait, the first of a list. So the shrinker can simplify a
//! failing run by cutting or zeroing its tapes, without understanding the numbers.

use std::cell::RefCell;
use std::rc::Rc;

use sealpost_testkit::{Seeded, scramble};

/// The decisions on one topic. Each has its own tape, so that changing one topic's decisions does not shift the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RandomStream {
    /// The plan of the run: its mails, Worker versions and enabled faults.
    RunPlan,
    /// The timing and contents of apps' requests.
    Callers,
    /// Faults of the database connection.
    Database,
    /// Faults of the provider.
    Provider,
    /// Delays and faults of the queue.
    Queue,
    /// Skipped and overlapping cron ticks, and the instance that runs an invocation.
    Schedule,
    /// Crashes of invocations and instances.
    Crashes,
    /// Suppressions and pauses that are written directly into the database.
    Operators,
    /// Network latency.
    Latency,
    /// Provider events, and requests by operators and recipients.
    EventsAndPeople,
    /// Send windows, quiet hours and the run's start time.
    Times,
    /// App-chosen ids, replays, backfills and revisions.
    Deduplication,
    /// Rate limits, operators' pauses, and the recovery from a pause.
    RateLimits,
    /// Mail requests that apps write directly into the database.
    Letterbox,
    /// Several recipients, large files and their store, Resend's API.
    FullMessages,
    /// Events for apps, and faults in posting or polling them.
    Apps,
    /// Urgent mails, batched provider calls, and crashes after a response.
    Urgent,
    /// Deployments with other settings, and the requests that are repeated across them.
    Deploys,
    /// Which versions have a fallback provider, and outages of a single provider.
    Fallback,
    /// The choice of SMTP or SES, `at_least_once`, and the scenario in `outage.rs`.
    Routes,
    /// Shared transactions, and many requests at once.
    Rush,
    /// The limits `max_per_recipient` and `per_day`, and the mails that reach them.
    Limits,
    /// Junk addresses, loops and mailings, which must not delay legitimate mail.
    Bystander,
    /// Mails that bounce, and are sent again together.
    Bounces,
    /// Everything in the scene in which an app replaces and cancels its mails.
    Changes,
    /// Everything in the scene in which mails go to several people.
    Recipients,
}

/// The names of the tapes in saved runs (`finds/*.txt`), in the order of `RandomStream`.
pub const TAPE_NAMES: [&str; STREAMS] = [
    "setting",
    "callers",
    "database",
    "provider",
    "queue",
    "schedule",
    "deaths",
    "operators",
    "latency",
    "news",
    "times",
    "ledger",
    "pace",
    "letters",
    "whole",
    "apps",
    "urgent",
    "deploys",
    "fallback",
    "routes",
    "rush",
    "limits",
    "bystander",
    "bounces",
    "changes",
    "recipients",
];

/// How many streams there are.
pub const STREAMS: usize = 26;

/// The tapes of one run.
pub type Tapes = [Vec<u32>; STREAMS];

enum Source {
    Random(Seeded),
    Tape(Vec<u32>),
}

/// The state of one stream's decisions.
struct Track {
    source: Source,
    /// The numbers drawn so far.
    taken: Vec<u32>,
}

/// The source of all decisions. Clones share their state, so a clone can still return the tapes after a run panics.
#[derive(Clone)]
pub struct Choices {
    tracks: Rc<RefCell<Vec<Track>>>,
    /// If set, this stream stands in for all others.
    sole_stream: Option<RandomStream>,
}

impl Choices {
    /// Decisions drawn from a seed.
    pub fn from_seed(seed: u64) -> Self {
        // Hash the seed with the stream's index, so that each stream gets its own sequence.
        let seed_of = |stream| scramble(seed.wrapping_mul(31).wrapping_add(stream as u64 + 1));
        Self::new(|stream| Source::Random(Seeded::new(seed_of(stream))))
    }

    /// Replays decisions from tapes. Past the end of a tape, every decision is zero.
    pub fn from_tapes(tapes: &Tapes) -> Self {
        Self::new(|stream| Source::Tape(tapes[stream].clone()))
    }

    fn new(source_of: impl Fn(usize) -> Source) -> Self {
        let tracks = (0..STREAMS).map(|stream| Track {
            source: source_of(stream),
            taken: Vec::new(),
        });
        Self {
            tracks: Rc::new(RefCell::new(tracks.collect())),
            sole_stream: None,
        }
    }

    /// A clone that draws every decision from `stream`, whichever stream it is asked for.
    pub fn all_from(&self, stream: RandomStream) -> Self {
        Self {
            sole_stream: Some(stream),
            ..self.clone()
        }
    }

    /// A number below `bound`.
    pub fn below(&self, stream: RandomStream, bound: u32) -> u32 {
        let bound = bound.max(1);
        let track = &mut self.tracks.borrow_mut()[self.sole_stream.unwrap_or(stream) as usize];
        let drawn = match &track.source {
            Source::Random(random) => u32::try_from(random.number() >> 32).expect("32 bits"),
            Source::Tape(tape) => tape.get(track.taken.len()).copied().unwrap_or(0),
        } % bound;
        track.taken.push(drawn);
        drawn
    }

    /// Returns true with a probability of `permille` in 1,000.
    pub fn chance(&self, stream: RandomStream, permille: u32) -> bool {
        // The high numbers mean true, so that a zero on the tape means false.
        self.below(stream, 1_000) >= 1_000 - permille.min(1_000)
    }

    /// Picks an element of the list. A zero on the tape picks the first.
    pub fn one<T: Copy>(&self, stream: RandomStream, list: &[T]) -> T {
        list[self.below(stream, u32::try_from(list.len()).expect("short")) as usize]
    }

    /// Returns the decisions made so far.
    pub fn tapes(&self) -> Tapes {
        let tracks = self.tracks.borrow();
        std::array::from_fn(|stream| tracks[stream].taken.clone())
    }
}
