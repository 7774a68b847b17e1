-- Schedules new mail events for posting to the apps' webhooks, with a row in `outbox_deliveries` for each. It covers
-- the next :window rows of `events` after the cursor `webhook_after`, which the single row `feed` stores.
--
-- :endpoints lists the apps that have a webhook of their own, and '' if there is a common one. For each event, the
-- first rule that fits applies:
--
-- 1. Its app has its own webhook: the event goes there.
-- 2. Its app is isolated, which keeps its events private (:isolated_apps lists such apps): the event is skipped.
-- 3. It goes to the common webhook, if there is one.
INSERT INTO outbox_deliveries (event_seq, endpoint, since, next_try_at)
-- A `next_try_at` of 0 is due at once, ahead of all retries.
SELECT seq, endpoint, :now, 0
FROM (
  SELECT
    e.seq,
    CASE
      WHEN o.app IN (SELECT value FROM json_each(:endpoints)) THEN o.app
      WHEN o.app IN (SELECT value FROM json_each(:isolated_apps)) THEN NULL
      ELSE ''
    END AS endpoint
  FROM outbox_feed feed
  CROSS JOIN events e
  CROSS JOIN outbox o ON o.id = e.outbox_id
  WHERE feed.id = 1
    AND e.seq > feed.webhook_after
    AND e.seq <= feed.webhook_after + :window
    -- Skip events from before the webhook was set up.
    AND e.at >= feed.webhook_since
    -- {is_for_app} keeps the events that apps are notified of: provider events, unsubscriptions, and outcomes such as
    -- 'sent' or 'failed'.
    AND {is_for_app}
    -- A copy for nobody is no business of the app's.
    AND o.copy_for IS NOT ''
    -- When an isolated app is renamed, its earlier mails keep the old name. Rule 2 would miss them, and their private
    -- events would reach the common webhook. {is_of_renamed_isolated_app} is true for those mails.
    AND NOT {is_of_renamed_isolated_app}
)
-- This drops the NULL of rule 2, and the '' of rule 3 if there is no common webhook.
WHERE endpoint IN (SELECT value FROM json_each(:endpoints))
