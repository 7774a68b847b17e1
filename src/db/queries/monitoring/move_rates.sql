-- Advances the cursor of the delivery statistics past the rows of `events`, at most :window, that count_rates.sql has
-- just counted. It writes nothing if there were none.
--
-- {counted_events} is the `seq` of the last event that the delivery statistics have counted.
INSERT INTO outbox_rates_position (id, counted)
SELECT 1, min({counted_events} + :window, (SELECT max(seq) FROM events))
WHERE {counted_events} < (SELECT max(seq) FROM events)
ON CONFLICT (id) DO UPDATE
SET counted = excluded.counted
