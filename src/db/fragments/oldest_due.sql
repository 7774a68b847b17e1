-- Expression: when the longest-waiting unsent mail became due, or NULL. A mail whose deadline passed in the last two
-- minutes (120000 ms) does not count as late, because the relay is about to have it expired.
--
-- `owed_since` is when a mail became due.
(
  SELECT owed_since
  FROM owed_mails
  WHERE owed_since <= :now
    AND NOT EXISTS (
      SELECT 1
      FROM outbox o
      WHERE o.id = owed_mails.id AND o.not_after BETWEEN :now - 120000 AND :now
    )
  ORDER BY owed_since
  LIMIT 1
)
