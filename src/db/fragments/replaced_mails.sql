-- Defines the recursive table `mail`: the mails that a correction has made obsolete. For example, an app submits
-- revision 1 of a mail with the key `order-7`, and corrects it with revision 2. Revision 1 is then obsolete.
--
-- {revisions} lists the stored revisions for the current request. Those of the same mail have the same `key_group`.
mail (id) AS (
  SELECT revised.id
  FROM (SELECT id, revision, max(revision) OVER (PARTITION BY key_group) AS highest FROM ({revisions})) AS revised
  WHERE revised.revision < revised.highest
  UNION
  -- Add the mails that operators sent in place of an obsolete one. Their `first_id` is the original's id.
  SELECT replacement.id
  FROM mail
  JOIN outbox replacement ON replacement.first_id = mail.id
)
