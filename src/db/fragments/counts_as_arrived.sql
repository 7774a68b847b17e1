-- Condition: the mail `o` was delivered, or it was accepted and no report of its delivery can be expected. The table
-- `reporting` lists the providers that have reported one.
(
  o.status = 'sent' AND CASE
    WHEN o.delivery IN ('delivered', 'complained') THEN true
    WHEN o.delivery IN ('failed', 'suppressed', 'bounced') THEN false
    ELSE o.cause = 'verdict_sent' OR coalesce(o.provider, '') NOT IN (SELECT provider FROM reporting)
  END
)
