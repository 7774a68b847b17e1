//! The consumer: handles a batch of queue messages, sends their mails, and acknowledges or retries each message.
//!
//! Its IO steps, and what a crash right after each leaves behind:
//!
//! 0. *Park* unreadable messages, if there are any. After a crash they come again and are parked under the same hash.
//! 1. *Claim* (one transaction, `run.rs`): lease the mails that are due, and read all that decides about them. After a
//!    crash the mails stay in `processing`. Their messages, or the relay at the lease's end, bring them back as poison
//!    messages.
//! 2. *Open* (one transaction, `send.rs`): write the changes of mails that do not go out now, freeze new requests, take
//!    slots of the pace, and open attempts. After a crash it is as after 1, and the open attempts are ambiguous: the
//!    frozen bytes are repeated under their key until the provider's window closes, and then the mail is `unknown`.
//! 3. *Call* the provider, concurrently (`calls.rs`). After a crash it is the same, and the provider answers the
//!    repetition with the first message id. An attempt at a mail server is ambiguous only from its last step on (`handover.rs`).
//! 4. *Settle* (one transaction, `settle.rs`): write each mail's new state. After a crash the messages come again, and
//!    the claim finds settled mails and acknowledges them.
//! 5. *Acknowledge or retry* each message; the caller does that. If it is lost, it is as after 4.
//!
//! Between 1 and 2 the consumer decides which requests go out (`send_or_wait.rs`, `daily_limit.rs`), chooses their providers (`mail/route/`), renders them,
//! merges them into batch requests, reads their stored files (`files.rs`) and plans their slots.
//! `decide/` says what a response means for its mail and for the circuit breaker (`breaker/`).
//!
//! If little of the provider's window is left, steps 2 and 3 run in several rounds (`rounds.rs`). The transaction that
//! opens a round also writes the results of the one before.
//!
//! Mails with haste (`pipeline/inline_send.rs`) go through steps 1 to 4 in the invocation that recorded them (`at_once.rs`).
//!
//! A *poison message* is that of a mail whose last claim ended without a settle, so the mail may be what crashed the
//! Worker. Each goes through steps 1 to 4 in isolation, after all other mails.

mod ack_or_retry;
mod at_once;
mod batch_requests;
mod breaker;
mod calls;
mod daily_limit;
mod decide;
mod files;
mod handover;
mod health_check;
mod next_state;
mod queue_batch;
mod refused_recipients;
mod render;
mod request;
mod rounds;
mod run;
mod send;
mod send_or_wait;
mod settle;
mod slots;

pub use ack_or_retry::{AckOrRetry, redelivery_delay};
pub(super) use at_once::send_at_once;
pub(super) use health_check::check_paused_providers;
pub use queue_batch::{ReceivedMessage, consume};
