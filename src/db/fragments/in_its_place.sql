-- The `seq` of the mail whose state the app is told for the mail `o`: its own, or that of the newest copy that an
-- operator made in the place of this dead letter.
iif(o.cause <> 'replaced_by_copy', o.seq, (WITH RECURSIVE later (id, cause, seq) AS (SELECT o.id, o.cause, o.seq
      UNION ALL SELECT c.id, c.cause, c.seq FROM later JOIN outbox c ON c.copy_of = later.id
      WHERE later.cause = 'replaced_by_copy')
    SELECT max(seq) FROM later))
