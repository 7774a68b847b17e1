-- After an operator lifts a pause, a large backlog resumes in several steps. This statement counts the mails that have
-- yet to resume, up to :rows_max, except those that another pause holds. :scope is what was paused: one family (kind of
-- mail), or '*' for all mail.
--
-- {paused_families} is a recursive query that lists the families with paused mails, and a final NULL.
WITH RECURSIVE {paused_families}
SELECT count(*) AS remaining
FROM (
  SELECT 1
  FROM paused_families
  CROSS JOIN outbox o INDEXED BY outbox_paused
    ON o.status = 'retry' AND o.cause = 'paused' AND o.family = paused_families.family
  WHERE :scope IN ('*', paused_families.family)
    -- {family_is_paused} is true if a pause still holds all mail of the family.
    AND NOT {family_is_paused}
  LIMIT :rows_max
)
