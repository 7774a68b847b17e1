-- Defines the recursive table `mail`: the mails under :keys that a higher revision replaces, and the mails that
-- operators sent in their place. A fact is what a key identifies, such as an order, and a higher revision corrects the
-- mail about it.
--
-- `first_id` links an original mail and the mails that operators sent in its place.
mail (id) AS (
  SELECT page.id
  FROM (SELECT id, revision, max(revision) OVER (PARTITION BY fact) AS highest FROM ({revisions})) AS page
  WHERE page.revision < page.highest
  UNION
  SELECT again.id
  FROM mail
  JOIN outbox again ON again.first_id = mail.id
)
