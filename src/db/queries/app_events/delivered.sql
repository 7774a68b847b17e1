-- Deletes the deliveries that the endpoint has accepted, whoever has leased them by now.
DELETE FROM outbox_deliveries WHERE event_seq IN (SELECT value FROM json_each(:seqs))
