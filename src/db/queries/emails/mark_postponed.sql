-- An app wants its mail :id at the time :at, so an undo must not send it at another.
--
-- {forbid_undo} marks the mails in `changed` that did not arrive.
WITH changed (id) AS (
  SELECT id
  FROM outbox
  WHERE id = :id AND app IN (SELECT value FROM json_each(:names)) AND not_before IS NOT :at
) {forbid_undo}
