-- Expression for monitoring delays: when the longest-waiting unsent mail became due, or NULL. The view `owed_mails` has
-- the unsent mails that are not held back on purpose, and `owed_since` is when each is due.
(
  SELECT owed_since
  FROM owed_mails
  WHERE owed_since <= :now
    -- Ignore a mail whose deadline passed in the last two minutes, because it is about to be marked as expired.
    AND NOT EXISTS (
      SELECT 1
      FROM outbox o
      WHERE o.id = owed_mails.id AND o.not_after BETWEEN :now - 120000 AND :now
    )
  ORDER BY owed_since
  LIMIT 1
)
