-- Condition: the person `o` is known not to have the mail: it has not gone to them, or has come back.
(o.status NOT IN ('sent', 'external', 'shadowed') OR coalesce(o.delivery, '') IN ('failed', 'suppressed', 'bounced'))
