//! The path of a delivered batch: from envelopes to one decision for each message.
//!
//! IO steps, and what a death right after each leaves behind:
//!
//! 0. *Keep* unreadable envelopes (only if there are any). Dead after it: the messages come again and are kept under
//!    the same hash.
//! 1. *Claim* (one transaction): take what is due, and read all that decides about it. Dead after it: the mails stand in
//!    `processing`; messages and, at the lease's end, the relay bring them back, and they run alone then.
//! 2. *Open* (one transaction): write what was decided about mails that do not go out now, freeze new requests, take slots of the
//!    pace, open attempts. Dead after it: as after 1, and the open attempts may have been accepted: until the provider window
//!    closes the frozen bytes are repeated under their key, afterwards the mail is `unknown`.
//! 3. *Call* the provider, side by side. Dead after it: the same; the repetition is answered with the first id.
//! 4. *Settle* (one transaction). Dead after it: the messages are not acknowledged and come again; the claim finds
//!    settled mails and acknowledges.
//! 5. *Acknowledge or retry*, message by message, by the caller. Lost: the same as after 4.
//!
//! Between 1 and 2 the program decides (`judge`, by `next_step`), renders letters, puts mails of one family together, and plans
//! the slots. Where little of the provider window is left, steps 2 to 4 run in waves of as many requests as are called at once,
//! each wave opened by the transaction that closes the one before. Mails whose last claim ended without a settle go through steps
//! 1 to 4 one by one after all others.

mod ack_or_retry;
mod batch_requests;
mod calls;
mod next_state;
mod queue_batch;
mod render;
mod request;
mod rounds;
mod run;
mod send;
mod send_or_wait;
mod settle;
mod slots;

pub use ack_or_retry::{AckOrRetry, redelivery_delay};
pub use queue_batch::{ReceivedMessage, consume};
