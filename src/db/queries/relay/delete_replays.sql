-- Deletes the oldest statistics of backlog replays once DELETE_AFTER_DAYS may have deleted their mails (:ended_until).
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
DELETE FROM replays
WHERE seq IN (SELECT seq FROM replays WHERE seq > 0 ORDER BY seq LIMIT :rows_max) AND at <= :ended_until
