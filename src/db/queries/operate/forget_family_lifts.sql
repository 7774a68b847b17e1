-- Runs when an operator unsubscribes a recipient from all families with a link. A single family's earlier lift would
-- free that family, so it goes. The history keeps it.
DELETE FROM suppressions
WHERE recipient_hash = :recipient_hash AND family NOT IN ('*', 'with-unsubscribe') AND lifted_at IS NOT NULL
