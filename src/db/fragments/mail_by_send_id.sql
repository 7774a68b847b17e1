-- Expression: the id of the oldest unfinished mail with the same `send_id` as the `requested` mail, or NULL.
-- `send_id` is the hash of an optional label from the app, and of the recipients: ten requests to Ann labelled "digest"
-- result in one mail while the first still waits.
--
-- `relay_at` is set only while a mail is unfinished (waiting or being sent).
(
  SELECT unfinished.id
  FROM outbox unfinished
  WHERE unfinished.send_id = requested.value ->> 'send_id' AND unfinished.relay_at IS NOT NULL
  ORDER BY unfinished.seq
  LIMIT 1
)
