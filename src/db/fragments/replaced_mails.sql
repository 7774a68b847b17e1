-- The recursive table `mail`: the mails under :keys whose fact has a higher revision, and the mails that operators had
-- sent again in their place.
mail (id) AS (SELECT page.id
  FROM (SELECT id, revision, max(revision) OVER (PARTITION BY fact) AS highest FROM ({revisions})) AS page
  WHERE page.revision < page.highest
  UNION SELECT again.id FROM mail JOIN outbox again ON again.first_id = mail.id)
