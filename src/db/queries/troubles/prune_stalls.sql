-- Deletes the stalls of senders and apps that ended before :kept_since. A provider's or a family's stays, since its old
-- failures would otherwise count again.
DELETE FROM outbox_stalls WHERE ended_at < :kept_since AND code IN ('sender_refused', 'requests_refused')
