-- Lists a page of the mails that ended between :from and :until and failed to reach at least one recipient, the newest
-- first. `place` and `seq` are the cursor for the next page.
--
-- All lists of mails have the same columns, so `waits_until` is present but unused.
SELECT id, seq, family, status, cause, delivery, created_at, NULL AS waits_until, settled_at, settled_at AS place
FROM unreached_mails o
WHERE (settled_at, seq) < (:after, :after_seq)
  AND settled_at BETWEEN :from AND :until
  AND (:family IS NULL OR family = :family)
  -- Leave out a mail that an operator has replaced. {from_reported_mail} is a FROM and WHERE that find `reported`: the
  -- mail to the same person whose state is reported for `o`.
  AND NOT EXISTS (SELECT 1 {from_reported_mail} AND reported.seq <> o.seq)
ORDER BY settled_at DESC, seq DESC
LIMIT :rows_max
