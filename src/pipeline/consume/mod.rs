//! The consumer: handles a batch of queue messages, sends their mails, and acknowledges or retries each message.
//!
//! Its IO steps, and what a crash right after each leaves behind:
//!
//! 0. *Quarantine* unreadable messages. After a crash they are redelivered and stored under the same hash.
//! 1. *Claim* (one transaction, `run.rs`): lease the mails that are due, and read everything needed to decide about
//!    them. After a crash the mails stay in `processing` until the lease expires, and then return as poison messages
//!    (see below).
//! 2. *Open* (one transaction, `send.rs`): update the mails that do not go out now, freeze new requests, reserve
//!    rate-limit slots, and record the attempts as open. After a crash the provider may or may not have been called.
//!    The frozen bytes are then retried with the same idempotency key until that expires, after which the mail's status
//!    is `unknown`: it may or may not have gone out.
//! 3. *Call* the provider, concurrently (`calls.rs`). A crash is handled as after step 2, and the provider responds to
//!    the retry with the original message id. An SMTP attempt is ambiguous only from its last step on (`handover.rs`).
//! 4. *Settle* (one transaction, `settle.rs`): write each mail's new state. After a crash the messages are redelivered,
//!    and the claim finds the mails settled and acknowledges them.
//! 5. *Acknowledge or retry* each message; the caller does that. A lost acknowledgement is handled as after step 4.
//!
//! Between steps 1 and 2 the consumer decides which requests go out (`send_or_wait.rs`, `daily_limit.rs`), chooses
//! their providers (`mail/route/`), renders them, merges them into batches, reads their attachments (`files.rs`) and
//! plans their slots. `decide/` interprets each response for its mail and for the circuit breaker (`breaker/`).
//!
//! Steps 2 and 3 run in rounds of the calls that are about to begin (`rounds.rs`). The
//! transaction that opens a round also writes the results of the previous one.
//!
//! A mail that a pause holds sleeps without a queue message (`hold.rs`). A run that has met a pause therefore wakes the
//! next such mails after step 4 (`wake.rs`).
//!
//! An inline send (`pipeline/inline_send.rs`) runs steps 1 to 4 in the invocation that recorded the mails
//! (`inline.rs`).
//!
//! A *poison message* is that of a mail whose last claim ended without a settle, so the mail may be what crashed the
//! Worker. Each goes through steps 1 to 4 in isolation, after all other mails. It is given up after several such runs,
//! unless the database was failing meanwhile (`claim.sql`).

mod ack_or_retry;
mod batch_requests;
mod breaker;
mod calls;
mod comeback;
mod daily_limit;
mod decide;
mod files;
mod gather_case;
mod handover;
mod health_check;
mod hold;
mod inline;
mod next_state;
mod refused_recipients;
mod render;
mod request;
mod round_runner;
mod rounds;
mod run;
mod send;
mod send_or_wait;
mod settle;
mod slots;
mod wake;

pub use ack_or_retry::{AckOrRetry, ReceivedMessage, redelivery_delay};
pub(super) use health_check::check_provider;
pub(super) use inline::send_inline;
pub use run::consume;
pub(super) use wake::test_pauses;
