-- Tells an operator who has lifted the pause of :scope (a family, or '*' for all mail) how many of its mails have yet
-- to be resumed, up to :rows_max. Mails that another pause holds are not counted.
--
-- A family is a kind of mail, such as a password reset.
--
-- {paused_families} defines a table of that name: the families that have paused mails, and a final NULL.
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
