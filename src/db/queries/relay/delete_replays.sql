-- Deletes old rows of `replays`, which has statistics on each backlog of mails that an app submitted. It runs when
-- DELETE_AFTER_DAYS deletes the mails that ended by :ended_until, and uses the same cutoff.
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
DELETE FROM replays
WHERE seq IN (SELECT seq FROM replays WHERE seq > 0 ORDER BY seq LIMIT :rows_max) AND at <= :ended_until
