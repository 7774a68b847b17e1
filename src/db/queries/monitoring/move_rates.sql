-- Advances the cursor of the delivery statistics past the rows of `events`, at most :window, that count_rates.sql has
-- just counted. It writes nothing if there were none.
--
-- {last_counted_event_seq} is the `seq` of the last event that the delivery statistics have counted.
INSERT INTO outbox_rates_position (id, counted)
SELECT 1, min({last_counted_event_seq} + :window, (SELECT max(seq) FROM events))
WHERE {last_counted_event_seq} < (SELECT max(seq) FROM events)
ON CONFLICT (id) DO UPDATE
SET counted = excluded.counted
