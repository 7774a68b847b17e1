-- Counts what an app was refused, one for each of :refusals. A count that is no longer shown begins anew.
INSERT INTO outbox_refusals (app, code, count, first_at, last_at)
SELECT :app, value ->> 'code', count(*), :now, :now FROM json_each(:refusals) GROUP BY 2
ON CONFLICT (app, code) DO UPDATE SET count = excluded.count + iif(last_at > :shown_since, count, 0),
  first_at = iif(last_at > :shown_since, first_at, :now), last_at = max(last_at, :now)
