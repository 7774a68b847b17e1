-- An app has submitted a higher revision of a mail for another address, so an undo must not send it to the old one.
-- Each item of :revised is a pair: a new mail's id, and the keys of its lower revisions.
--
-- {forbid_undo} marks the mails in `changed` that did not arrive.
WITH changed (id) AS (
  SELECT existing.id
  FROM json_each(:revised) item
  CROSS JOIN outbox revised ON revised.id = item.value ->> 0
  CROSS JOIN json_each(item.value -> 1) lower_key
  CROSS JOIN intent_keys known ON known.key = lower_key.value
  CROSS JOIN outbox existing ON existing.id = known.outbox_id
  WHERE existing.recipient_hash <> revised.recipient_hash
) {forbid_undo}
