-- Condition: the provider event `r` may be about somebody whom an erasure has taken out of its mail.
--
-- {recipient_is_certain} is false if the event may just repeat the mail's `to`, whoever was affected.
EXISTS (
  SELECT 1
  FROM outbox_recipients erased
  WHERE erased.outbox_id = r.outbox_id AND erased.is_erased
    AND (coalesce(+erased.recipient_hash = r.recipient_hash, 1) OR NOT {recipient_is_certain})
)
