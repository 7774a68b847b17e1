-- Condition: the mail is no longer meant for the person `o`, who was erased, or left out on purpose.
(
  o.is_erased OR o.status = 'suppressed' AND {is_stopped_on_purpose}
  -- Only an erasure deletes a mail's content before its retention ends.
  OR o.settled_at IS NOT NULL AND o.pruned_at IS NULL AND NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)
)
