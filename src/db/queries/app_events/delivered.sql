-- Removes the events :seqs from the list of pending webhook posts, because the app has accepted them. It does so even
-- if another Worker has meanwhile reserved them to post them again.
DELETE FROM outbox_deliveries
WHERE event_seq IN (SELECT value FROM json_each(:seqs))
