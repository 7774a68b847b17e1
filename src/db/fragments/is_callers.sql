-- Condition: the mail `before` is the caller's, by the names in :owners. One that is nobody's counts if it goes to the
-- same person as `j`: a page, the letterbox, an earlier version or a token that is gone may have recorded it.
(before.app IN (SELECT value FROM json_each(:owners, '$.own'))
    OR (coalesce(before.app, '') NOT IN (SELECT value FROM json_each(:owners, '$.others'))
      AND before.recipient_hash = j.value ->> 'recipient_hash'))
