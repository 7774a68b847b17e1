-- Keeps a form's mails from being sent twice if the same submission (:id) arrives by two routes.
--
-- Example: Ann's form arrives from a web page, and its mail (`existing`) is stored under the deduplication key X. An
-- app then forwards the same form, and its key for that mail is Y. This statement runs first and points Y at the
-- existing mail in `intent_keys`, so the app's mail counts as a duplicate.
--
-- Each item `mail` of :mails is one of the form's mails. `key` is the caller's key (Y), `secret_id` names the secret
-- that hashed it, and `other_route_keys` lists the keys that the other routes would have used (X).
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT mail.value ->> 'key', mail.value ->> 'secret_id', known.outbox_id
FROM json_each(:mails) mail
JOIN json_each(mail.value, '$.other_route_keys') other_key
-- `known` is the row that points X at its mail.
CROSS JOIN intent_keys known ON known.key = other_key.value
CROSS JOIN outbox existing ON existing.id = known.outbox_id
-- An unrelated form with the same id could also have produced X, so link only if this very submission is stored. (If
-- the stored one had other fields, the transaction would already have been refused.)
WHERE EXISTS (SELECT 1 FROM form_submissions WHERE id = :id)
  -- If Ann's data was erased, the submission is gone. This condition then checks that `existing` is not another app's
  -- mail, and that the same person filled in its form.
  OR ({is_mail_of_same_form})
ON CONFLICT (key) DO NOTHING
