-- Adds the mails or requests that the API refused (:refusals) to an app's counts by error code, for the dashboard. A
-- count whose last refusal is too old to be shown (:shown_since) starts again from zero.
INSERT INTO outbox_refusals (app, code, count, first_at, last_at)
SELECT :app, value ->> 'code', count(*), :now, :now
FROM json_each(:refusals)
GROUP BY 2
ON CONFLICT (app, code) DO UPDATE
SET
  count = excluded.count + iif(last_at > :shown_since, count, 0),
  first_at = iif(last_at > :shown_since, first_at, :now),
  last_at = max(last_at, :now)
