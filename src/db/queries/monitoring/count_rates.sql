-- Adds the new rows of `events`, the history of all mails, to the daily delivery statistics. It runs every minute. In
-- the same transaction, move_rates.sql records how far it has read, so that no event is counted twice.
--
-- Besides the outcomes, the statistics record how long mails waited from being due until a provider accepted them.
-- `timed` counts the mails whose wait is known, and `waited_ms` is the sum of their waits. `in_1s` counts those that
-- waited at most a second, and likewise for the other `in_` columns.
INSERT INTO outbox_rates
SELECT *
-- {uncounted_rates} sums the next uncounted events by day and kind of mail, in the columns of `outbox_rates`.
FROM ({uncounted_rates}) AS uncounted
-- Without a WHERE clause, SQLite would read the following ON as part of a join.
WHERE true
ON CONFLICT (day, family) DO UPDATE
SET
  sent = sent + excluded.sent, delivered = delivered + excluded.delivered, bounced = bounced + excluded.bounced,
  complained = complained + excluded.complained, timed = timed + excluded.timed,
  waited_ms = waited_ms + excluded.waited_ms, in_250ms = in_250ms + excluded.in_250ms,
  in_500ms = in_500ms + excluded.in_500ms, in_1s = in_1s + excluded.in_1s, in_2s = in_2s + excluded.in_2s,
  in_5s = in_5s + excluded.in_5s, in_15s = in_15s + excluded.in_15s, in_1m = in_1m + excluded.in_1m,
  in_5m = in_5m + excluded.in_5m, in_1h = in_1h + excluded.in_1h, in_1d = in_1d + excluded.in_1d,
  further = further + excluded.further
