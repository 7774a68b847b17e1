//! The part of the simulation's oracle (its checker of invariants) that checks suppressions, which stop mail to one
//! recipient for one family or for all (`*`). A recipient is identified by the hash of their address.
//!
//! Invariant `SuppressionsRespected` requires that a hard bounce or a complaint suppresses the recipient, and that no
//! mail is withheld without a reason. An *event* is the provider's report of such a bounce or complaint. It
//! *occurs* at the provider, is *acknowledged* when Sealpost receives it, and is then *applied* to its mail. To *lift*
//! a suppression is to end it.
//!
//! A hard bounce in these runs states no reason, so its suppression must have no end: [`Store::suppressed`] lists no
//! others. One that blames the sender suppresses nobody, and one for a full mailbox for seven days. `days/blocks.rs`
//! checks those, because drawing them here would change what the recorded seeds do.
//!
//! The "requested family" is mail that its recipient asked for, such as a password reset. A spam complaint about
//! another family does not stop it, but a bounce does.

use super::{Oracle, Recipient, ReportedEvent, State};
use crate::full_messages::{ALLOWED, REQUESTED_FAMILY};
use crate::invariant::Invariant;
use crate::store::{OutboxRow, Store};

/// Selects when a recipient's suppression was last lifted, or 0. It reads the history, because a later event clears
/// `lifted_at`.
const LIFTED_AT: &str = "SELECT coalesce(max(at), 0) FROM suppression_history
  WHERE recipient_hash = ?1 AND family = '*' AND change = 'lifted'";

/// The same for the lifts of a suppression that a bounce had set.
const BOUNCE_LIFTED_AT: &str = "SELECT coalesce(max(at), 0) FROM suppression_history
  WHERE recipient_hash = ?1 AND family = '*' AND change = 'lifted' AND reason = 'bounced'";

/// Selects when an event (in table `receipts`) was applied to its mail, for comparison with the time of a lift. A
/// deleted event gives 0, which is before any lift, and one that is not applied yet gives `i64::MAX`, which is after.
/// The parameter is the message id, a space and the event type (`news`).
const APPLIED_AT: &str = "SELECT iif(count(*) = 0, 0, coalesce(min(processed_at), 9223372036854775807))
  FROM receipts WHERE message_id || ' ' || news = ?1";

impl Oracle {
    /// Records that an operator or the recipient is about to request this recipient's suppression.
    pub fn record_manual_suppression(&self, hash: &str) {
        self.inner.borrow_mut().manually_suppressed.insert(hash.to_owned());
    }
}

impl State {
    /// Records the transaction in which each new suppression began, so that calls to the provider can be checked
    /// against it. Also checks its justification:
    ///
    /// - One for a bounce or a complaint needs an event that no lift has overruled.
    /// - The exception is an address that the provider refused as nonexistent (`unknown_users`), which needs no event.
    /// - One for any other reason, such as an unsubscription, is not checked here.
    pub(super) fn check_new_suppressions(&mut self, store: &Store) {
        let transaction = self.transactions;
        let active = store.suppressed();
        self.suppressed.retain(|suppression, _| active.contains(suppression));
        for suppression in active.iter() {
            if self.suppressed.contains_key(suppression) {
                continue;
            }
            let (hash, family) = suppression;
            // Count the recipient's active suppressions for a bounce or a complaint. `fact_at` is when that happened.
            let bounces_and_complaints = store.one_number(
                "SELECT count(*) FROM suppressions WHERE recipient_hash = ?1 AND fact_at IS NOT NULL
                   AND reason IN ('bounced', 'complained') AND lifted_at IS NULL",
                hash,
            );
            let needs_event = bounces_and_complaints > 0 && !self.responses.unknown_users.contains(hash);
            if needs_event && !self.has_new_suppressing_event(hash, store) {
                let what = "a recipient is suppressed of whom nobody said anything, or nothing new".to_owned();
                self.add_violation(Invariant::SuppressionsRespected, what);
            }
            if needs_event && family == REQUESTED_FAMILY {
                self.check_requested_suppression(hash);
            }
            self.ever_suppressed.insert(suppression.clone());
            self.suppressed.insert(suppression.clone(), transaction);
        }
    }

    /// Whether an event calls for this recipient's suppression, and no lift has overruled it.
    ///
    /// For example, a mail bounces at 10:00, and an operator lifts the suppression at 11:00. If the provider reports
    /// that bounce again, the lift must stand. So some event must have occurred later than all those that Sealpost had
    /// acknowledged and applied before the lift. `skew_ms` allows for clocks that differ. A bounce from before the lift
    /// of another bounce never counts, however late it is reported.
    fn has_new_suppressing_event(&self, hash: &str, store: &Store) -> bool {
        let suppresses_recipient = |reported: &&ReportedEvent| reported.suppresses.as_deref() == Some(hash);
        let bounce_lifted_at = store.one_number(BOUNCE_LIFTED_AT, hash);
        let counts = |reported: &&ReportedEvent| reported.event_type != "bounced" || reported.at >= bounce_lifted_at;
        let occurred_events = self.occurred_events.iter().filter(suppresses_recipient).filter(counts);
        let Some(latest_event_at) = occurred_events.map(|reported| reported.at).max() else {
            return false;
        };
        let lifted_at = store.one_number(LIFTED_AT, hash);
        let acknowledged = self.acknowledged_events.values().flatten().filter(suppresses_recipient);
        let mut overruled = acknowledged.filter(|reported| {
            let id_and_type = format!("{} {}", reported.message_id, reported.event_type);
            reported.acknowledged_at + self.settings.skew_ms < lifted_at
                && store.one_number(APPLIED_AT, &id_and_type) < lifted_at
        });
        overruled.all(|reported| reported.at < latest_event_at)
    }

    /// Checks that a suppression of the requested family has a stronger reason than a complaint about another family.
    fn check_requested_suppression(&mut self, hash: &str) {
        let mut suppressing_events = self
            .occurred_events
            .iter()
            .filter(|event| event.suppresses.as_deref() == Some(hash));
        if !self.manually_suppressed.contains(hash)
            && !suppressing_events.any(|event| self.suppresses_requested_mail(event))
        {
            let what = "requested mail is stopped, and nobody said anything against it".to_owned();
            self.add_violation(Invariant::SuppressionsRespected, what);
        }
    }

    /// Whether a suppressing event also stops the requested family.
    fn suppresses_requested_mail(&self, event: &ReportedEvent) -> bool {
        let row = self
            .row_by_message_id
            .get(&event.message_id)
            .and_then(|id| self.rows.get(id));
        event.event_type == "bounced" || row.is_some_and(|row| row.family == REQUESTED_FAMILY)
    }

    /// Checks that an acknowledged event about `row` has suppressed the recipient with this hash.
    pub(super) fn check_event_has_suppressed(
        &mut self,
        event: &ReportedEvent,
        hash: &str,
        row: &OutboxRow,
        store: &Store,
    ) {
        self.report.checked(Invariant::SuppressionsRespected);
        let is_suppressed = self.is_suppressed(hash, "*")
            && (self.is_suppressed(hash, REQUESTED_FAMILY) || !self.suppresses_requested_mail(event));
        let may_be_lifted_since = store.one_number(LIFTED_AT, hash) + self.settings.skew_ms >= event.at;
        if !is_suppressed && !may_be_lifted_since {
            let what = format!("{} said {}, and may be written to", row.id, event.event_type);
            self.add_violation(Invariant::SuppressionsRespected, what);
        }
    }

    pub(super) fn is_suppressed(&self, hash: &str, scope: &str) -> bool {
        self.suppressed.contains_key(&(hash.to_owned(), scope.to_owned()))
    }

    /// Checks that a `suppressed` mail has no recipient in `to` who may get it.
    pub(super) fn check_suppression_justified(&mut self, row: &OutboxRow) {
        let mut recipients = self.recipients_of(row).iter();
        if recipients.any(|recipient| recipient.field == "to" && !self.may_be_left_out(recipient, &row.family)) {
            let what = format!("{} is suppressed, and somebody in to may get it", row.id);
            self.add_violation(Invariant::SuppressionsRespected, what);
        }
    }

    /// If the request `body` names suppressed recipients of this mail, returns the transaction in which the earliest of
    /// those suppressions began.
    pub(super) fn suppressed_since(&self, row: &OutboxRow, body: &str) -> Option<u64> {
        let named = self.expected_mail_of(row)?.recipients.iter();
        let named = named.filter(|recipient| body.contains(&recipient.address));
        let stops = named.flat_map(|recipient| suppression_keys(&recipient.hash, &row.family));
        stops.filter_map(|key| self.suppressed.get(&key).copied()).min()
    }

    /// Whether a request may omit this recipient: the run has an allow list and the address is outside its domain
    /// (`ALLOWED`), or the address was over its limit, or it was suppressed at some time.
    pub(super) fn may_be_left_out(&self, recipient: &Recipient, family: &str) -> bool {
        (self.settings.is_restricted && !recipient.address.ends_with(ALLOWED))
            || self.recipient_limit.stopped.contains(&recipient.address)
            || suppression_keys(&recipient.hash, family).any(|key| self.ever_suppressed.contains(&key))
    }
}

/// Returns the (hash, scope) entries that would suppress a mail of this family.
///
/// The scope `*` means all families. It is omitted for the requested family, because [`Store::suppressed`] lists that
/// family separately whenever a general suppression covers it.
fn suppression_keys(hash: &str, family: &str) -> impl Iterator<Item = (String, String)> {
    let scopes = [family].into_iter().chain((family != REQUESTED_FAMILY).then_some("*"));
    scopes.map(move |scope| (hash.to_owned(), scope.to_owned()))
}
