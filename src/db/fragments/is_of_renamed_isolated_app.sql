-- Condition: the mail `o` belongs to an app that keeps its deduplication keys and events private, and was stored before
-- that app was renamed.
--
-- Example: `shop` is renamed to `store`. Its old mails still have the name `shop`, which is not among the current names
-- (:apps). They are recognised by the id of an API token, which :isolated_apps lists for all such apps.
(
  o.app NOT IN (SELECT value FROM json_each(:apps))
  AND EXISTS (
    SELECT 1
    FROM json_each(o.app_tokens) token
    WHERE token.value IN (SELECT value FROM json_each(:isolated_apps))
  )
)
