-- Counts the mails that `sealpost forget` is about to erase, and that are somebody else's too. These have a recipient
-- who is neither the person nor erased already.
--
-- - {mails_to_forget} lists the ids of the finished mails that have the person in `to` or mention them.
-- - {places_of_person} lists the mails that have the person as a recipient, also under a mistyped address.
SELECT count(DISTINCT o.id)
FROM outbox o
LEFT JOIN outbox_recipients other ON other.outbox_id = o.id
WHERE o.id IN {mails_to_forget}
  AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)
  AND other.is_erased IS NOT 1
  AND o.id || coalesce(other.recipient_hash, o.recipient_hash) NOT IN (SELECT id || hash FROM {places_of_person})
