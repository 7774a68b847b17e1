//! What the invocation that recorded mails does after its response: it runs the publisher and the consumer side by side.
//!
//! All mails are published. The messages of those that are sent at once usually find them settled, and after a crash they take
//! over, as they do after the crash of any consumer.

use futures_util::future::join;

use super::consume::send_at_once;
use super::publish::{publish_again, publish_new};
use crate::config::Config;
use crate::db::publish::{InlineSend, Reservation};
use crate::ports::{Broker, World};

/// Publishes the mails, and meanwhile sends those that go at once.
pub async fn publish_and_send<W: World>(world: &W, broker: &impl Broker, config: &Config, mails: &[Reservation]) {
    let publication = publish_new(world, broker, config, mails);
    if world.database_object().is_some_and(|object| object.has_taken()) {
        return publication.await;
    }
    let (retried, ()) = join(send_at_once(world, config, mails), publication).await;
    publish_again(world, broker, &retried).await;
}

/// Runs in the database's object, for a mail that it was offered. If the mail was a duplicate, the claim finds no row.
pub async fn send_offered<W: World>(world: &W, broker: &impl Broker, config: &Config, id: String, is_urgent: bool) {
    let mail = Reservation {
        id,
        publish_count: 1,
        claim_count: 0,
        due_at: 0,
        admitted: false,
        inline_send: if is_urgent {
            InlineSend::Urgent
        } else {
            InlineSend::IfSlotFree
        },
    };
    publish_again(world, broker, &send_at_once(world, config, &[mail]).await).await;
}

/// Whether there are mails, and none has haste. Then the consumer of their messages starts the webhook.
pub fn all_wait(mails: &[Reservation]) -> bool {
    !mails.is_empty() && mails.iter().all(|mail| mail.inline_send == InlineSend::None)
}
