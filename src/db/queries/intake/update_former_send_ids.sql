-- Rehashes the `send_id` of an app's unfinished mails after its name or settings have changed. It runs before a
-- request's mails are stored.
--
-- Example: the app `shop` labels a mail "digest", so that further requests with that label create no second mail while
-- it waits. `send_id` is the label's hash. After the app is renamed, the label has another hash, which the waiting mail
-- must get too.
--
-- Each item of the JSON list :intents is one `requested` mail. It has the current hash in `send_id`, and the earlier
-- ones in `former_send_ids`.
--
-- {mail_by_former_send_id} finds the app's unfinished mail whose `send_id` is an earlier hash of the label of
-- `requested`.
UPDATE outbox
SET send_id = rehashed.send_id
FROM (
  SELECT ({mail_by_former_send_id}) AS id, requested.value ->> 'send_id' AS send_id FROM json_each(:intents) requested
) AS rehashed
WHERE outbox.id = rehashed.id
