-- Condition: the mail `o` is unknown, and nobody waits for it: it was sent again, or it is urgent and has expired.
(o.resolved_at IS NOT NULL OR (o.status = 'unknown' AND o.not_after <= :now AND {is_urgent}))
