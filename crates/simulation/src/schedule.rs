//! Schedules the background activity of a simulated run's fault phase: ticks (runs) of the relay, which is the Worker's
//! cron job, crashes and restarts of Worker instances, and operators' suppressions and pauses.

use std::rc::Rc;

use sealpost::pipeline::relay::tick;

use super::apps;
use super::choices::RandomStream;
use super::faults::{CLOCK_SKEW, INSTANCE_CRASH, INVOCATION_CRASH, MIXED_VERSIONS, OVERLAPPING_TICKS, SKIPPED_TICK};
use super::kernel::TaskId;
use super::oracle::Role;
use super::plan::HELD_FAMILY;
use super::ports::Worker;
use super::sim::Sim;

/// The interval of the cron trigger.
pub const TICK_MS: i64 = 60_000;

/// Runs longer than this have a tick only every ten minutes.
const SPARSE_FROM_MS: i64 = 40 * TICK_MS;

/// Spawns the tasks for all of this activity.
pub fn start(sim: &Rc<Sim>) {
    let world = Rc::clone(sim);
    sim.kernel.spawn(async move {
        while !world.faults_are_over.get() {
            // A long run sees fewer ticks: most would find nothing.
            let sparse = world.plan.fault_phase_ms > SPARSE_FROM_MS;
            world.kernel.sleep(if sparse { 10 * TICK_MS } else { TICK_MS }).await;
            let Some(faults) = world.active_faults() else { return };
            if world.choices.chance(RandomStream::Schedule, faults.skip_permille) {
                world.count_fault(SKIPPED_TICK);
                continue;
            }
            start_tick(&world);
            if world.choices.chance(RandomStream::Schedule, faults.overlap_permille) {
                world.count_fault(OVERLAPPING_TICKS);
                start_tick(&world);
            }
        }
    });
    let fault_phase_ms = u32::try_from(sim.plan.fault_phase_ms).expect("hours");
    for _ in 0..sim.plan.faults.instance_crashes {
        let at = i64::from(sim.choices.below(RandomStream::Crashes, fault_phase_ms));
        sim.spawn_after(at, async move |world| {
            restart(&world);
        });
    }
    for _ in 0..sim.plan.suppressions {
        let at = i64::from(sim.choices.below(RandomStream::Operators, fault_phase_ms));
        // Suppress the recipient of a random fact (a business event for which an app requests a mail).
        let which = sim.choices.below(
            RandomStream::Operators,
            u32::try_from(sim.plan.facts.len()).expect("few"),
        );
        sim.spawn_after(at, async move |world| {
            world.suppress(&world.plan.facts[which as usize].to);
        });
    }
    for _ in 0..sim.plan.pauses {
        let at = i64::from(sim.choices.below(RandomStream::Operators, fault_phase_ms));
        // Pause all mail (`*`) or one mail type.
        let scope = sim
            .choices
            .one(RandomStream::Operators, &["*", "notice", "invitation", HELD_FAMILY]);
        let lasts = sim.choices.one(RandomStream::Operators, &[60_000, 600_000, 3_600_000]);
        sim.spawn_after(at, async move |world| {
            world.pause(scope, lasts);
        });
    }
    count_versions(sim);
}

/// Notes in the coverage report whether the instances differ in their version or their clock.
fn count_versions(sim: &Rc<Sim>) {
    let instances = sim.instances.borrow();
    if instances
        .iter()
        .any(|instance| instance.version != instances[0].version)
    {
        sim.count_fault(MIXED_VERSIONS);
    }
    if instances.iter().any(|instance| instance.skew != instances[0].skew) {
        sim.count_fault(CLOCK_SKEW);
    }
}

/// Starts one tick of the relay on a random instance. During the fault phase, the tick may crash.
pub fn start_tick(sim: &Rc<Sim>) -> TaskId {
    let (_, instance) = sim.any_instance();
    let worker = Worker::new(sim, Role::Relay, instance);
    let invocation = worker.who.invocation;
    sim.note(|| format!("the schedule fires #{invocation} ({})", instance.version.name()));
    // The await, from the first to the tenth, at which the tick crashes, if it does.
    let crashes_in = sim.draw_crash(RandomStream::Crashes, 10);
    let world = Rc::clone(sim);
    let on_crash: Box<dyn FnOnce()> = Box::new(move || {
        world.count_fault(INVOCATION_CRASH);
        world.note(|| format!("#{invocation} dies"));
    });
    sim.kernel
        .spawn_crashable(instance.task_group, crashes_in, Some(on_crash), async move {
            let config = worker.config();
            tick(&worker, &worker.broker(), &config).await;
            apps::start_webhook(&worker.sim);
        })
}

/// Crashes an instance with all its invocations, and restarts it, possibly with another version.
fn restart(sim: &Rc<Sim>) {
    if sim.faults_are_over.get() {
        return;
    }
    let (at, instance) = sim.any_instance();
    let version = sim.choices.one(RandomStream::Crashes, &sim.plan.versions);
    sim.count_fault(INSTANCE_CRASH);
    sim.note(|| {
        format!(
            "instance {at} dies ({}) and comes back ({})",
            instance.version.name(),
            version.name()
        )
    });
    sim.kernel.kill_group(instance.task_group);
    {
        let mut instances = sim.instances.borrow_mut();
        // An unused task group, which makes this a new isolate.
        instances[at].task_group += 1_000;
        instances[at].version = version;
    }
    count_versions(sim);
}
