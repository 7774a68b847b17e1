//! The deterministic simulation: runs the Worker's own code and SQL against simulated providers, queues and clocks,
//! with injected faults and crashes.
//!
//! Every random decision of a run follows from one number, the seed, so a failure can be repeated exactly. The *oracle*
//! observes the run and checks invariants such as "no second mail". Start reading at `run.rs` for the phases of a run
//! and `invariant.rs` for the invariants. docs/internals/testing.md describes the commands.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::string_slice,
    reason = "a test stops where something is not as expected, in its helpers too"
)]
#![allow(unreachable_pub, reason = "a test binary exports nothing")]

mod after_response;
mod apps;
mod bounced_mails;
mod bystander;
mod callers;
mod campaign;
mod ceiling;
mod checks;
mod choices;
mod command;
mod days;
mod deduplication;
mod deploys;
mod determinism;
mod endpoints;
mod executor;
mod exhaustive;
mod fallback;
mod faults;
mod finds;
mod full_messages;
mod group_commit;
mod interleave;
mod invariant;
mod kernel;
mod letterbox;
mod limits;
mod losses;
mod oracle;
mod outage;
mod overdue;
mod pausing;
mod people;
mod plan;
mod planted;
mod ports;
mod progress;
mod provider_events;
mod queue;
mod rate_limited;
mod recipients;
mod recovery;
mod replacing;
mod report;
mod run;
mod runner;
mod rush;
mod scenes;
mod schedule;
mod script;
mod seeds;
mod shrink;
mod sim;
mod stage;
mod stop;
mod store;
mod times;
mod trace;
mod urgent;

fn main() -> std::process::ExitCode {
    command::main()
}
