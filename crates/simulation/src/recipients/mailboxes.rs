//! The people of the scene, their mail servers, and the count of what the provider has taken to each of them.

use std::rc::Rc;

use sealpost::mail::message::address;

use super::{Scene, report};
use crate::invariant::Invariant::EachPersonOnce;
use crate::provider_events::{BOUNCED_FOR_SENDER, MailId, names_recipient, send_event};
use crate::run::run_until_finished;
use crate::scenes;

/// Longer than an event's way to the Worker, in ms.
const STEP_MS: i64 = 10_000;

/// What becomes of a mail to an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mailbox {
    Works,
    /// The server denies that the address exists, until it is mended.
    Denies,
    /// The server refuses the sender, until it is mended.
    RefusesSender,
    /// The server refuses the sender, and delivers the mail later all the same.
    Relents,
    /// The address does not exist.
    Mistyped,
    /// An operator has blocked the address, so no mail to it is wanted.
    Blocked,
}

/// What a person has of a mail, by the provider's account.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Has {
    /// No message has gone to them, or the last has bounced with an event that names them.
    Nothing,
    /// The last message has bounced with an event that leaves unclear who is meant.
    UnclearBounce,
    Mail,
}

/// One mail's recipient.
pub struct Person {
    /// The name of the mail's fact.
    pub mail: String,
    /// Their place among its recipients, from 1.
    pub number: usize,
    /// The app's address for them, and then each correction.
    pub addresses: Vec<(String, Mailbox)>,
    pub has: Has,
    /// Whether an operator has chosen them for a copy that the provider has yet to accept.
    pub is_chosen: bool,
    /// Whether they have got such a copy after an unclear bounce.
    pub has_explained_bounce: bool,
}

impl Person {
    pub fn name(&self) -> String {
        format!("recipient {} of {}", self.number, self.mail)
    }

    pub fn last_address(&self) -> &(String, Mailbox) {
        self.addresses.last().expect("an address")
    }

    pub fn lacks_mail(&self) -> bool {
        self.has != Has::Mail && self.last_address().1 != Mailbox::Blocked
    }
}

/// One message at the provider, for one of its recipients.
struct Message {
    scope: String,
    id: String,
    to: String,
}

impl Scene {
    /// Lets every waiting mail go out, and has the recipients' servers answer.
    pub(super) fn settle(&mut self) {
        let sim = Rc::clone(&self.sim);
        run_until_finished(&sim);
        let mut messages = Vec::new();
        for (scope, model) in sim.providers.borrow().iter() {
            for sent in model.ledger().sent() {
                if self.answered.insert(sent.id.clone()) {
                    messages.extend(sent.mail.recipients().map(|to| Message {
                        scope: scope.clone(),
                        id: sent.id.clone(),
                        to: address::parse(to).expect("an address").email,
                    }));
                }
            }
        }
        let send = |one: &Message, event| send_event(&sim, &one.scope, &one.id, &one.to, event, MailId::Included);
        let mut delivered_late = Vec::new();
        for message in &messages {
            let (event, is_delivered_late) = self.receive(message);
            send(message, event);
            delivered_late.extend(is_delivered_late.then_some(message));
        }
        scenes::wait(&sim, STEP_MS);
        for message in delivered_late {
            send(message, "delivered");
        }
        scenes::wait(&sim, STEP_MS);
    }

    /// Checks that the message was due to its recipient. Returns its event, and whether a delivery follows that.
    fn receive(&mut self, message: &Message) -> (&'static str, bool) {
        let (sim, is_mended) = (&self.sim, self.is_mended);
        let found = self.people.iter_mut().find_map(|person| {
            let (_, mailbox) = *person.addresses.iter().find(|(address, _)| *address == message.to)?;
            Some((person, mailbox))
        });
        // It is the operator's own address.
        let Some((person, mailbox)) = found else {
            return ("delivered", false);
        };
        sim.oracle.report().checked(EachPersonOnce);
        let is_chosen = std::mem::take(&mut person.is_chosen);
        person.has_explained_bounce |= is_chosen && person.has == Has::UnclearBounce;
        if person.has == Has::Mail {
            report(sim, format!("{} gets a second mail", person.name()));
        } else if person.has == Has::UnclearBounce && !is_chosen {
            report(sim, format!("{} gets a retry after an unclear bounce", person.name()));
        } else if mailbox == Mailbox::Blocked {
            report(sim, format!("{} is blocked, and gets a mail", person.name()));
        }
        let is_named = names_recipient(sim, &message.scope, &message.id, &message.to);
        let (event, is_delivered_late) = match mailbox {
            Mailbox::Mistyped => ("bounced", false),
            Mailbox::Denies if !is_mended => ("bounced", false),
            Mailbox::RefusesSender if !is_mended => (BOUNCED_FOR_SENDER, false),
            Mailbox::Relents if is_named => (BOUNCED_FOR_SENDER, true),
            Mailbox::Works | Mailbox::Denies | Mailbox::RefusesSender | Mailbox::Relents | Mailbox::Blocked => {
                ("delivered", false)
            }
        };
        person.has = match (event == "delivered" || is_delivered_late, is_named) {
            (true, _) => Has::Mail,
            (false, true) => Has::Nothing,
            (false, false) => Has::UnclearBounce,
        };
        sim.note(|| format!("{} ({mailbox:?}) has {:?}", person.name(), person.has));
        (event, is_delivered_late)
    }
}
