-- How many mails the order to lift leaves asleep. A pause that is in force behind it is another one, whose
-- mails wait for its end.
WITH RECURSIVE aside (family) AS (
  SELECT min(family) FROM paused_mails
  UNION ALL SELECT (SELECT min(family) FROM paused_mails WHERE family > aside.family) FROM aside
    WHERE family IS NOT NULL)
SELECT count(*) AS remaining FROM (SELECT 1 FROM aside CROSS JOIN outbox o INDEXED BY outbox_paused
    ON o.status = 'retry' AND o.cause = 'paused' AND o.family = aside.family
  WHERE :scope IN ('*', aside.family) AND NOT EXISTS (SELECT 1 FROM pauses p
    WHERE p.scope IN ('*', aside.family) AND p.until > :now)
  LIMIT :rows_max)
