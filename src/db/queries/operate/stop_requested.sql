-- Makes existing suppressions that exempt `requested` families block those too, for as long as an operator's new
-- suppression lasts. It runs after suppress.sql, which leaves a longer suppression, such as a complaint, unchanged.
--
-- If :until is NULL, max() is NULL, which ends the exemption for good. With :spares, the new suppression has the same
-- exemption, and nothing changes.
--
-- From `spares_from` on, a suppression lets `requested` families, such as password resets, through.
UPDATE suppressions
SET spares_from = max(spares_from, :until)
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes))
  AND family IN (SELECT value FROM json_each(:families))
  AND spares_from IS NOT NULL
  AND lifted_at IS NULL
  AND NOT :spares
