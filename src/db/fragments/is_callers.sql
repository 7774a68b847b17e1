-- Condition: the mail `before` is the caller's, by the names in :owners. That includes a mail to the same person as `j`
-- under a name that no token has any more, because the caller may have been renamed.
(before.app IN (SELECT value FROM json_each(:owners, '$.own'))
    OR (before.app IS NOT NULL AND before.app NOT IN (SELECT value FROM json_each(:owners, '$.others'))
      AND before.recipient_hash = j.value ->> 'recipient_hash'))
