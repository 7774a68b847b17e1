-- Expression: the id of the latest resend of the unknown mail :id, or NULL. A mail has at most one direct resend, so
-- after one that has ended unsent, the next is linked to that one.
(
  WITH RECURSIVE resends (id, seq, status) AS (
    SELECT id, seq, status FROM outbox WHERE copy_of = :id AND resend > 0
    UNION ALL
    SELECT later.id, later.seq, later.status
    FROM resends
    CROSS JOIN outbox later ON later.copy_of = resends.id AND later.resend > 0
    WHERE resends.status IN ('failed', 'suppressed', 'expired', 'canceled')
  )
  SELECT id FROM resends ORDER BY seq DESC LIMIT 1
)
