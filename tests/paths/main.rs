//! Integration tests that follow mails from the request to the provider.
//!
//! Each test builds a `TestWorld` (see `crates/testkit`): the Worker's own code, the real database engine behind its
//! real wire format, and models of the queue and the provider, all in one process. Time stands still unless the test
//! advances it. `record` submits mails, `consume_all_once` runs the queue's consumer, and `tick` runs the relay.
#![allow(
    unreachable_pub,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::string_slice,
    reason = "a test stops where something is not as expected, in its helpers too"
)]

mod access;
mod accurate_reports;
mod admission;
mod advice;
mod app_outbox;
mod apps;
mod arrival;
mod attachments;
mod backups;
mod batches;
mod blame;
mod bounce_types;
mod bound_apps;
mod browser;
mod cancel;
mod causes;
mod claim;
mod cloudflare;
mod copies;
mod crashes;
mod daily_limit;
mod dashboard;
mod dashboard_leads_on;
mod dead_letters;
mod deduplication;
mod deletion;
mod deployments;
mod doubt;
mod drain;
mod edge_cases;
mod emails;
mod erasure;
mod fallback;
mod feed;
mod file_store;
mod find;
mod flows;
mod forgotten;
mod free_plan;
mod freeze;
mod groups;
mod growth;
mod guards;
mod happy;
mod health;
mod held_mails;
mod hrana;
mod intake;
mod json_reads;
mod key_states;
mod latest_event;
mod left_out;
mod lift_bounces;
mod lone_mail;
mod longest_wait;
mod look_up;
mod memory;
mod message;
mod migrations;
mod monitoring;
mod offered_steps;
mod one_pause;
mod one_state;
mod operations;
mod overview;
mod pasted;
mod pause_on_bounces;
mod pauses;
mod people;
mod people_events;
mod plan_limit;
mod plans;
mod privacy;
mod provider_events;
mod quota;
mod rate_limit;
mod rates;
mod readme;
mod recipient_limit;
mod recipients;
mod reconciliation;
mod refusals_shown;
mod refused_recipients;
mod refused_requests;
mod relay;
mod replacing;
mod requested;
mod resend_handlers;
mod resend_proxy;
mod responses;
mod results;
mod retry_bounced;
mod retry_dead;
mod roles;
mod rows_read;
mod search;
mod send_again;
mod sensitive;
mod ses_events;
mod shared_calls;
mod silence;
mod sleeping;
mod smtp;
mod spellings;
mod staging;
mod stalls;
mod support;
mod suppressions;
mod sweeps;
mod table_marks;
mod thundering_herd;
mod time;
mod troubles;
mod true_now;
mod two_copies;
mod undo;
mod unknown;
mod unsubscribers;
mod urgent;
mod view;
mod webhook;
mod webhook_fairness;
