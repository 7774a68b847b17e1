-- Since when the oldest mail has been owed. One whose deadline has just passed is not late: a tick is about to end it.
(SELECT owed_since FROM owed_mails WHERE owed_since <= :now
    AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = owed_mails.id AND o.not_after BETWEEN :now - 120000 AND :now)
    ORDER BY owed_since LIMIT 1)
