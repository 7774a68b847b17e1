//! Budgets the memory for request bodies and attachments among the concurrent invocations of one Worker instance. An
//! instance has 128 MB, and the platform kills all its invocations if that is exceeded.
//!
//! An invocation (a *holder*) reserves a *share* of a budget before it loads data. If too little is free, it gets a
//! place in a waiting line, in which apps take turns. Nothing here blocks: the holder polls until its share is granted.

use core::cell::RefCell;
use core::pin::pin;
use core::time::Duration;
use std::rc::Rc;

use futures_util::future::select;

use super::Clock;
use crate::mail::message::attachment::ATTACHMENT_BYTES_MAX;
use crate::mail::time::Millis;

/// Each budget exceeds its largest share by this much (4 MiB), so that small shares fit alongside a large one.
const SPARE_BYTES: usize = 4 * 1024 * 1024;
/// An entry that is not renewed for this long is ignored, because an invocation that the platform has killed releases
/// nothing.
const SILENCE_MAX: Duration = Duration::from_secs(5);
/// How often a share is renewed while its holder works.
const RENEWAL: Duration = Duration::from_secs(1);
/// After this long a silent entry is removed. Until then it counts again if its holder was only late.
const FORGOTTEN_AFTER: Duration = Duration::from_secs(120);
/// The holder id under which queue consumers wait in line. They share it, so that a later invocation can take over the
/// place.
const WAITING_CONSUMERS_ID: u64 = 0;
/// The consumers take their turns together, like one app with this name.
const CONSUMERS_APP: &str = "";

/// The uses of memory. Each has its own budget, so that text never waits for files. Holders reserve them in this order,
/// which prevents deadlocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Budget {
    /// The text of a request without large files.
    Text,
    /// Files on their way into the file store or to the provider.
    Files,
    /// The temporary copies of a request's data that exist while it is written to the database.
    Copies,
}

impl Budget {
    /// The largest share. Larger requests are capped to this.
    pub const fn share_bytes_max(self) -> usize {
        match self {
            Self::Text => 8 * 1024 * 1024,
            Self::Files => ATTACHMENT_BYTES_MAX,
            Self::Copies => 20 * 1024 * 1024,
        }
    }

    const fn fits(self, bytes: usize) -> bool {
        bytes <= self.share_bytes_max() + SPARE_BYTES
    }
}

/// The kind of invocation that is waiting for a holder's memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Waiter {
    /// No invocation is waiting.
    Nobody,
    /// Another request of the same app.
    SameApp,
    /// Another app, or a consumer.
    OtherApp,
}

/// A share, or a place in the line for one.
struct Entry {
    /// The id of the invocation that it belongs to.
    holder: u64,
    app: String,
    budget: Budget,
    bytes: usize,
    /// The line is sorted by round, and an app has one entry in each. If app A asks three times and then B once, the
    /// line is A, B (round 1), A (round 2), A (round 3).
    round: u64,
    is_granted: bool,
    asked_at: Millis,
    renewed_at: Millis,
}

impl Entry {
    fn counts_for(&self, budget: Budget, now: Millis) -> bool {
        self.budget == budget && self.is_alive(now)
    }

    fn is_alive(&self, now: Millis) -> bool {
        now.since(self.renewed_at) <= SILENCE_MAX
    }
}

#[derive(Default)]
struct Ledger {
    /// In the order of their turns.
    entries: Vec<Entry>,
    last_holder_id: u64,
    /// The latest round in which a share was granted.
    round: u64,
    /// The number of uploads that lost their share for being too slow.
    stalled: usize,
    /// When a request last gave up waiting.
    refused_at: Option<Millis>,
}

impl Ledger {
    fn alive(&self, budget: Budget, now: Millis) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(move |entry| entry.counts_for(budget, now))
    }

    fn granted(&self, budget: Budget, now: Millis) -> impl Iterator<Item = &Entry> {
        self.alive(budget, now).filter(|entry| entry.is_granted)
    }

    /// Puts a new entry into the line, and returns its place.
    fn join(&mut self, holder: u64, app: &str, budget: Budget, bytes: usize, now: Millis) -> usize {
        self.entries
            .retain(|entry| now.since(entry.renewed_at) <= FORGOTTEN_AFTER);
        // The entry goes into the round after the app's latest one, or after the current round if that is later.
        let app_entries = self.alive(budget, now).filter(|entry| entry.app == app);
        let round = app_entries.fold(self.round, |round, entry| round.max(entry.round)) + 1;
        let place = self.entries.partition_point(|entry| entry.round <= round);
        let entry = Entry {
            holder,
            app: app.to_owned(),
            budget,
            bytes,
            round,
            is_granted: false,
            asked_at: now,
            renewed_at: now,
        };
        self.entries.insert(place, entry);
        place
    }

    /// Whether the entry at `place` can be granted now.
    ///
    /// It must fit, and may overtake an earlier waiter only if that does not delay the waiter. Suppose that 10 of 24
    /// MiB are in use, and a share of 20 waits for them. Later shares are granted up to a total of 4 MiB, although 14
    /// are free, so that the 20 fit as soon as the 10 are released.
    fn can_grant(&self, place: usize, budget: Budget, bytes: usize, now: Millis) -> bool {
        let granted_bytes: usize = self.granted(budget, now).map(|entry| entry.bytes).sum();
        if !budget.fits(granted_bytes + bytes) {
            return false;
        }
        // Go through the line from the front. Each waiter must fit beside the shares that have overtaken it: those
        // granted further back in the line, and the new one.
        let mut bytes_behind = granted_bytes + bytes;
        let ahead = self.entries.iter().take(place);
        for earlier in ahead.filter(|entry| entry.counts_for(budget, now)) {
            if earlier.is_granted {
                bytes_behind -= earlier.bytes;
            } else if !budget.fits(bytes_behind + earlier.bytes) {
                return false;
            }
        }
        true
    }

    /// Joins the line or renews the place in it, and returns the entry if it is granted now.
    fn request(&mut self, holder: u64, app: &str, budget: Budget, bytes: usize, now: Millis) -> Option<&mut Entry> {
        let bytes = bytes.min(budget.share_bytes_max());
        let is_same_request = |entry: &Entry| (entry.holder, entry.budget, entry.bytes) == (holder, budget, bytes);
        let existing_place = self.entries.iter().position(is_same_request);
        let place = existing_place.unwrap_or_else(|| self.join(holder, app, budget, bytes, now));
        let is_granted = self.can_grant(place, budget, bytes, now);
        let entry = self.entries.get_mut(place)?;
        // An entry that had expired starts its wait afresh.
        if !entry.is_alive(now) {
            entry.is_granted = false;
            entry.asked_at = now;
        }
        entry.renewed_at = now;
        if !is_granted {
            return None;
        }
        self.round = self.round.max(entry.round);
        entry.is_granted = true;
        Some(entry)
    }
}

/// The memory of one instance. A clone is the same memory.
#[derive(Clone, Default)]
pub struct Memory(Rc<RefCell<Ledger>>);

/// How the memory of an instance is used.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// The bytes of all shares.
    pub reserved_bytes: usize,
    /// Requests and mails that wait for a share.
    pub waiting: usize,
    /// Since when the first of them waits.
    pub waiting_since: Option<Millis>,
    /// The number of uploads that lost their share for being too slow, since the instance started.
    pub stalled: usize,
    /// When a request last gave up waiting.
    pub refused_at: Option<Millis>,
}

impl Memory {
    /// A holder for a request of this app. It has no share yet.
    pub fn holder(&self, app: &str) -> MemoryReservation {
        let mut ledger = self.0.borrow_mut();
        ledger.last_holder_id += 1;
        MemoryReservation {
            memory: self.clone(),
            id: ledger.last_holder_id,
            app: app.to_owned(),
        }
    }

    /// Reserves memory for a queue consumer's attachments, if enough is free now.
    ///
    /// A consumer never waits, since that would delay its other mails. The mail is retried by another invocation, which
    /// would start at the back of the line each time. So the place is kept for a few seconds under an id that all
    /// consumers share, and the next one that asks for the same number of bytes takes it over.
    pub fn share_for_consumer(&self, bytes: usize, now: Millis) -> Option<MemoryReservation> {
        // Dropping the holder borrows the ledger, so the holder is declared first and dropped last.
        let holder = self.holder(CONSUMERS_APP);
        let mut ledger = self.0.borrow_mut();
        let granted = ledger.request(WAITING_CONSUMERS_ID, CONSUMERS_APP, Budget::Files, bytes, now)?;
        // Transfer a granted entry from the consumers' shared id to this holder, whose drop then frees it.
        granted.holder = holder.id;
        Some(holder)
    }

    /// Counts an upload that has lost its share.
    pub fn note_stalled(&self) {
        self.0.borrow_mut().stalled += 1;
    }

    /// Notes that a request has given up waiting.
    pub fn note_refused(&self, now: Millis) {
        self.0.borrow_mut().refused_at = Some(now);
    }

    /// How it is used now.
    pub fn usage(&self, now: Millis) -> Usage {
        let ledger = self.0.borrow();
        let alive = ledger.entries.iter().filter(|entry| entry.is_alive(now));
        let (granted, waiting): (Vec<_>, Vec<_>) = alive.partition(|entry| entry.is_granted);
        Usage {
            reserved_bytes: granted.iter().map(|entry| entry.bytes).sum(),
            waiting: waiting.len(),
            waiting_since: waiting.iter().map(|entry| entry.asked_at).min(),
            stalled: ledger.stalled,
            refused_at: ledger.refused_at,
        }
    }
}

/// A holder's handle on its shares and its places in the line. It starts with none, and dropping it gives all back.
pub struct MemoryReservation {
    memory: Memory,
    id: u64,
    app: String,
}

impl MemoryReservation {
    /// Requests a share, and returns whether it is granted. If not, the holder has a place in the line, and must call
    /// this again soon.
    pub fn ask(&self, budget: Budget, bytes: usize, now: Millis) -> bool {
        let mut ledger = self.memory.0.borrow_mut();
        let is_granted = ledger.request(self.id, &self.app, budget, bytes, now).is_some();
        drop(ledger);
        self.renew(now);
        is_granted
    }

    /// Keeps at most this many bytes of a share.
    pub fn shrink(&self, budget: Budget, bytes: usize) {
        self.memory.0.borrow_mut().entries.retain_mut(|entry| {
            if entry.holder == self.id && entry.budget == budget {
                entry.bytes = entry.bytes.min(bytes);
            }
            entry.bytes > 0
        });
    }

    /// Shows that the invocation is still running.
    pub fn renew(&self, now: Millis) {
        let mut ledger = self.memory.0.borrow_mut();
        for entry in ledger.entries.iter_mut().filter(|entry| entry.holder == self.id) {
            entry.renewed_at = now;
        }
    }

    /// Returns the kind of waiter that this holder's share blocks, so that a slow upload can be made to yield.
    ///
    /// Larger shares are blamed first. If shares of 10 and 2 MiB are granted out of 24, and one of 20 waits, only the
    /// 10 block it: once they are released, it fits beside the 2.
    pub fn waiter(&self, budget: Budget, now: Millis) -> Waiter {
        let ledger = self.memory.0.borrow();
        let Some(our_share) = ledger.granted(budget, now).find(|entry| entry.holder == self.id) else {
            return Waiter::Nobody;
        };
        // The memory that would still be in use if all shares larger than ours were released.
        let bytes_without_larger: usize = ledger
            .granted(budget, now)
            .map(|entry| entry.bytes)
            .filter(|bytes| *bytes <= our_share.bytes)
            .sum();
        let mut blocked = Waiter::Nobody;
        for entry in ledger.alive(budget, now) {
            if !entry.is_granted && !budget.fits(bytes_without_larger + entry.bytes) {
                if entry.app != our_share.app {
                    return Waiter::OtherApp;
                }
                blocked = Waiter::SameApp;
            }
        }
        blocked
    }
}

impl Drop for MemoryReservation {
    fn drop(&mut self) {
        let mut ledger = self.memory.0.borrow_mut();
        ledger.entries.retain(|entry| entry.holder != self.id);
    }
}

/// Does `work`, and renews the holder's shares meanwhile.
pub async fn holding<T>(holder: Option<&MemoryReservation>, clock: &impl Clock, work: impl Future<Output = T>) -> T {
    let renewals = async {
        let Some(holder) = holder else {
            return core::future::pending().await;
        };
        loop {
            holder.renew(clock.now());
            clock.sleep(RENEWAL).await;
        }
    };
    let (result, _) = select(pin!(work), pin!(renewals)).await.factor_first();
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: usize = 1024 * 1024;
    const NOW: Millis = Millis::new(0);

    /// Requests `mib` MiB of the budget for files, which has 24 MiB. Returns the holder, and whether it was granted.
    fn request_share(memory: &Memory, app: &str, mib: usize) -> (MemoryReservation, bool) {
        let holder = memory.holder(app);
        let is_granted = holder.ask(Budget::Files, mib * MIB, NOW);
        (holder, is_granted)
    }

    #[test]
    fn small_shares_overtake_a_large_waiter_without_delaying_it() {
        let memory = Memory::default();
        let (first, _) = request_share(&memory, "a", 10);
        let (large, is_granted) = request_share(&memory, "b", 20);
        // The 20 MiB must wait for the first 10. Only 4 MiB fit beside them, so two small shares may overtake.
        let small: Vec<_> = ["c", "d", "e", "f"].map(|app| request_share(&memory, app, 2)).into();
        let granted: Vec<bool> = small.iter().map(|(_, is_granted)| *is_granted).collect();
        assert_eq!((is_granted, granted), (false, vec![true, true, false, false]));
        assert_eq!(first.waiter(Budget::Files, NOW), Waiter::OtherApp);
        assert_eq!(small[0].0.waiter(Budget::Files, NOW), Waiter::Nobody);
        drop(first);
        assert!(!small[2].0.ask(Budget::Files, 2 * MIB, NOW));
        assert!(large.ask(Budget::Files, 20 * MIB, NOW));
    }

    #[test]
    fn a_consumer_keeps_its_turn_for_some_seconds() {
        let memory = Memory::default();
        let (first, _) = request_share(&memory, "a", 20);
        assert!(memory.share_for_consumer(20 * MIB, NOW).is_none());
        drop(first);
        // The memory is free, but the consumer is still ahead in the line. Its retry succeeds, and is dropped at once.
        let (later, is_granted) = request_share(&memory, "a", 20);
        assert!(!is_granted);
        assert!(memory.share_for_consumer(20 * MIB, NOW).is_some());
        // Another consumer joins the line behind `later`, and never retries. Its place expires.
        assert!(memory.share_for_consumer(19 * MIB, NOW).is_none());
        assert!(later.ask(Budget::Files, 20 * MIB, NOW));
        drop(later);
        let after_expiry = NOW.plus(SILENCE_MAX * 2);
        assert!(memory.holder("a").ask(Budget::Files, 20 * MIB, after_expiry));
    }
}
