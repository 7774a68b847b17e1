//! The simulated store for large attachments (R2 in production).
//!
//! A request can be refused, or can take effect and lose its response. A missing file that a mail still needs is
//! reported to the oracle, the invariant checker, as a violation of `NothingLost`.

use std::rc::Rc;

use sealpost::mail::time::Millis;
use sealpost::ports::file_store::StoreError;
use sealpost::ports::memory::Budget;
use sealpost_in_memory::files::{Bucket, Objects, Operation};

use crate::choices::RandomStream;
use crate::faults::{FILE_STORE, FileStoreFault};
use crate::invariant::Invariant;
use crate::oracle::Invocation;
use crate::sim::Sim;

const MEMORY_PRESSURE_ROUNDS: u32 = 12;
const MEMORY_PRESSURE_INTERVAL_MS: i64 = 7_000;

/// In runs with store faults, imitates other invocations that reserve all memory for files and are killed before
/// releasing it.
pub fn start_memory_pressure(sim: &Rc<Sim>) {
    if sim.plan.full_messages.store_permille == 0 {
        return;
    }
    let world = Rc::clone(sim);
    sim.kernel.spawn(async move {
        // Dropping a holder would release its memory, so keep them all. Each round requests everything, and then 4 MiB.
        let mut abandoned_holders = Vec::new();
        for _ in (0..MEMORY_PRESSURE_ROUNDS).take_while(|_| !world.faults_are_over.get()) {
            for bytes in [usize::MAX, 4 * 1024 * 1024] {
                let holder = world.memory.holder("stranger");
                holder.ask(Budget::Files, bytes, Millis::new(world.now()));
                abandoned_holders.push(holder);
            }
            world.kernel.sleep(MEMORY_PRESSURE_INTERVAL_MS).await;
        }
    });
}

pub struct SimFileStore {
    pub(super) sim: Rc<Sim>,
    pub(super) who: Invocation,
}

impl Bucket for SimFileStore {
    /// One round trip, with two awaits. A crash at the first means that the request never arrives; a crash at the
    /// second, that the response is never read.
    async fn request<T>(
        &self,
        operation: Operation<'_>,
        work: impl FnOnce(&mut Objects, Millis) -> T,
    ) -> Result<T, StoreError> {
        let (sim, choices) = (&self.sim, &self.sim.choices);
        let name = match operation {
            Operation::Put(key) => {
                sim.oracle.check_no_personal_data("the key of a file", key);
                "file store: put"
            }
            Operation::Get(_) => "file store: get",
            Operation::Delete(_) => "file store: delete",
            Operation::List => "file store: list",
        };
        let fails = !sim.faults_are_over.get()
            && choices.chance(RandomStream::FullMessages, sim.plan.full_messages.store_permille);
        let fault = fails.then(|| choices.one(RandomStream::FullMessages, &FILE_STORE));
        sim.kernel.sleep(sim.latency()).await;
        sim.note(|| {
            format!(
                "#{} {name}, {}",
                self.who.invocation,
                fault.map_or("answered", FileStoreFault::name)
            )
        });
        sim.oracle.report().count_situation(name);
        if let Some(fault) = fault {
            sim.count_fault(fault.name());
        }
        let done = (fault != Some(FileStoreFault::Refused)).then(|| {
            let mut objects = sim.objects.borrow_mut();
            match operation {
                Operation::Get(key) if !objects.contains_key(key) => self.check_unreferenced(key),
                Operation::Delete(keys) => keys.iter().for_each(|key| self.check_unreferenced(key)),
                Operation::Put(_) | Operation::Get(_) | Operation::List => {}
            }
            work(&mut objects, Millis::new(sim.now()))
        });
        sim.response_delay(sim.latency()).await;
        match done {
            Some(response) if !fails => Ok(response),
            _ => Err(StoreError),
        }
    }
}

impl SimFileStore {
    /// Checks that no attachment refers to an object that is missing or being deleted.
    fn check_unreferenced(&self, key: &str) {
        const NAMED: &str = "SELECT count(*) FROM attachments WHERE instr(body, ?1) > 0";
        self.sim.oracle.report().checked(Invariant::NothingLost);
        if self.sim.store.one_number(NAMED, key) > 0 {
            let what = format!("the file {key} is gone, and a row names it");
            self.sim.oracle.report_violation(Invariant::NothingLost, what);
        }
    }
}
