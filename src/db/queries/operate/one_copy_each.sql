-- Keeps operators from sending a dead letter (an unsent mail that waits for an operator) to the same person twice. It
-- runs after the copy :new_id of the mail :id has been inserted.
--
-- Example: the dead letter A was copied to Ann as B. Another copy of A to Ann is refused if B was sent or still may be.
-- A copy to Bob is allowed. Copies can be copied too: if B failed and a second copy C reached Ann, a copy of B to Ann
-- must also be refused. The query finds C by walking up from B to A, and then looking at all copies of A.
--
-- If the SELECT finds a row, the new copy is refused: any insert into `guards` violates a constraint, which aborts the
-- transaction. If it finds none, the copy stays.
INSERT INTO guards (broken)
WITH RECURSIVE unsent (id, copy_of) AS (
  -- `unsent` is the new copy, its original, that mail's original, and so on. The chain stops before a mail that was
  -- sent (by another system, if 'external'), because a copy of that is meant as a second mail.
  SELECT :new_id, :id
  UNION ALL
  SELECT original.id, original.copy_of
  FROM unsent
  CROSS JOIN outbox original ON original.id = unsent.copy_of
  WHERE original.status NOT IN ('sent', 'external')
),
-- The mails of that chain that are dead letters, or were until they were copied.
dead_originals AS (
  SELECT outbox.id
  FROM unsent
  CROSS JOIN outbox USING (id)
  WHERE cause = 'replaced_by_copy' OR status = 'dead_letter'
),
new_recipients AS (
  -- `outbox` has a mail's first recipient. Only a mail with several has rows in `outbox_recipients`.
  SELECT recipient_hash FROM outbox WHERE id = :new_id
  UNION ALL
  SELECT recipient_hash FROM outbox_recipients WHERE outbox_id = :new_id
)
SELECT 'copied'
FROM dead_originals o
WHERE EXISTS (
  SELECT 1
  -- {live_copies} lists the copies of `o` that were sent or still may be, with a row for each recipient.
  FROM ({live_copies}) AS live
  -- Look for one that shares a recipient with the new copy. Skip the chain, or the new copy would be refused because of
  -- itself or of a mail that it replaces.
  WHERE live.id NOT IN (SELECT id FROM unsent)
    AND live.recipient_hash IN new_recipients
)
LIMIT 1
