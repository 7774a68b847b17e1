//! The store for large files as a worker reaches it.

use std::collections::BTreeMap;
use std::rc::Rc;

use sealpost::mail::message::attachment::Bytes;
use sealpost::mail::time::Millis;
use sealpost::ports::file_store::{FileStore, Listed, Listing, StoreError};
use sealpost::ports::memory::Budget;

use crate::choices::Subject;
use crate::faults::FILE_STORE;
use crate::oracle::Who;
use crate::report::Invariant;
use crate::sim::Sim;

/// The objects by their keys, each with the time at which it was written.
pub type Objects = BTreeMap<String, (Bytes, Millis)>;

/// How often strangers take the memory for files, in ms, and how many times.
const STRANGERS: (i64, u32) = (7_000, 12);

/// Where the store has faults, strangers ask for all the memory for files. The platform ends them, so they give nothing back.
pub fn take_memory(sim: &Rc<Sim>) {
    if sim.setting.whole.store_permille == 0 {
        return;
    }
    let world = Rc::clone(sim);
    sim.kernel.spawn(0, async move {
        let mut ended = Vec::new();
        for _ in (0..STRANGERS.1).take_while(|_| !world.quiet.get()) {
            for bytes in [usize::MAX, 4 * 1024 * 1024] {
                let holder = world.memory.holder("stranger");
                holder.ask(Budget::Files, bytes, Millis::new(world.now()));
                ended.push(holder);
            }
            world.kernel.sleep(STRANGERS.0).await;
        }
    });
}

pub struct SimFileStore {
    pub(super) sim: Rc<Sim>,
    pub(super) who: Who,
}

impl SimFileStore {
    /// There are two awaits. A Worker that dies at the first never reaches the store; one that dies at the second never reads
    /// the answer.
    async fn request<T>(&self, name: &'static str, work: impl FnOnce(&mut Objects) -> T) -> Result<T, StoreError> {
        let (sim, choices) = (&self.sim, &self.sim.choices);
        let fails = !sim.quiet.get() && choices.chance(Subject::Whole, sim.setting.whole.store_permille);
        let fault = fails.then(|| choices.one(Subject::Whole, &FILE_STORE));
        sim.kernel.sleep(sim.latency()).await;
        sim.note(|| format!("#{} {name}, {}", self.who.invocation, fault.unwrap_or("answered")));
        sim.oracle.report().event(name);
        fault.inspect(|fault| sim.counted(fault));
        let done = (fault != Some(FILE_STORE[0])).then(|| work(&mut sim.objects.borrow_mut()));
        sim.way_back(sim.latency()).await;
        done.filter(|_| !fails).ok_or(StoreError)
    }

    /// An object is not there, or about to go: no row may name it.
    fn is_gone(&self, key: &str) {
        const NAMED: &str = "SELECT count(*) FROM attachments WHERE instr(body, ?1) > 0";
        self.sim.oracle.report().checked(Invariant::I1);
        if self.sim.store.one_number(NAMED, key) > 0 {
            let what = format!("the file {key} is gone, and a row names it");
            self.sim.oracle.violation(Invariant::I1, what);
        }
    }
}

impl FileStore for SimFileStore {
    async fn put(&self, key: &str, bytes: &Bytes) -> Result<(), StoreError> {
        self.sim.oracle.public_text("the key of a file", key);
        let put = |objects: &mut Objects| {
            objects.insert(key.to_owned(), (bytes.clone(), Millis::new(self.sim.now())));
        };
        self.request("file store: put", put).await
    }

    async fn get(&self, key: &str, _: usize) -> Result<Option<Bytes>, StoreError> {
        let get = |objects: &mut Objects| {
            if !objects.contains_key(key) {
                self.is_gone(key);
            }
            objects.get(key).map(|(bytes, _)| bytes.clone())
        };
        self.request("file store: get", get).await
    }

    async fn delete(&self, keys: &[String]) -> Result<(), StoreError> {
        let delete = |objects: &mut Objects| {
            for key in keys {
                self.is_gone(key);
                objects.remove(key);
            }
        };
        self.request("file store: delete", delete).await
    }

    async fn list(&self, prefix: &str, after: &str, limit: usize) -> Result<Listing, StoreError> {
        let list = |objects: &mut Objects| {
            let mut found = objects
                .iter()
                .filter(|(key, _)| key.starts_with(prefix) && key.as_str() > after);
            let page = found.by_ref().take(limit).map(|(key, (_, written_at))| Listed {
                key: key.clone(),
                written_at: *written_at,
            });
            Listing {
                objects: page.collect(),
                has_more: found.next().is_some(),
            }
        };
        self.request("file store: list", list).await
    }
}
