ALTER TABLE alarms RENAME COLUMN apps TO causes;
ALTER TABLE alarms RENAME COLUMN unheard TO post_state;
ALTER TABLE alarms RENAME COLUMN told_at TO reported_at;
ALTER TABLE alarms RENAME COLUMN told_figure TO reported_size;
ALTER TABLE outbox_stalls RENAME COLUMN proven_after TO recent_until;
ALTER TABLE outbox_refused_mails RENAME COLUMN is_failure TO kind;

-- The mails that had still not arrived at the alarm's end, or were still refused.
ALTER TABLE outbox_ended_alarms ADD COLUMN missing INTEGER NOT NULL DEFAULT 0;

-- The figures of a subject whose mail does not arrive get names.
UPDATE alarms
SET stops = (
  SELECT json_group_array(json(iif(tally IS NULL, stop, json_set(stop, '$[6]', json_object(
    'missing', tally ->> 0, 'of', tally ->> 1, 'in_all', tally ->> 2, 'alike', tally ->> 3, 'last_at', tally ->> 4,
    'commonest', tally ->> 7, 'outbox_id', tally ->> 8, 'arrived_since', 0, 'is_half', json('true'),
    'is_quarter', json('false'), 'is_known', json('false'),
    'blames_address', json(iif(tally ->> 9 GLOB 'address*', 'true', 'false'))
  )))))
  FROM (SELECT value AS stop, value ->> 6 AS tally FROM json_each(alarms.stops))
)
WHERE json_valid(stops);

-- The sweep of a retired app stays dismissed under its new code.
INSERT INTO outbox_stalls (scope, app, code, family, reason, since, found_at, mails, ended_at, ending)
SELECT scope, app, 'sweep_stopped', family, reason, since, found_at, mails, ended_at, ending
FROM outbox_stalls
WHERE scope = 'dismissed:' AND code = 'hand_over_late';

CREATE TABLE outbox_sweeps (
  app TEXT NOT NULL PRIMARY KEY,
  -- When it first announced or reported a sweep. NULL if its sweeps are not watched.
  watched_since INTEGER,
  swept_at INTEGER,
  -- The usual time between two of its reports.
  interval_ms INTEGER,
  -- The first and the last time that the mark of a table has shut it out.
  shut_out_since INTEGER,
  shut_out_at INTEGER
) STRICT, WITHOUT ROWID;

INSERT INTO outbox_sweeps
SELECT
  family,
  max(iif(name = 'sweep', CAST(request AS INTEGER), NULL)),
  max(iif(name = 'sweep', nullif(value, 0), NULL)),
  max(iif(name = 'sweep' AND value > CAST(request AS INTEGER), value - request, NULL)),
  max(iif(name = 'shut_out', CAST(request AS INTEGER), NULL)),
  max(iif(name = 'shut_out', value, NULL))
FROM tallies
WHERE name IN ('sweep', 'shut_out')
GROUP BY family;

DELETE FROM tallies WHERE name IN ('sweep', 'shut_out');
