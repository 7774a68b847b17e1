-- Caches the normalised texts against which an operator's search matches mails, after a search had to build them.
-- :texts lists [seq, text] for each mail. A mail whose content has been deleted meanwhile is skipped, because the text
-- is personal data. So is one that an erasure has taken somebody out of, who may still be in this text.
--
-- `letters` holds each mail's content.
UPDATE outbox
SET search_text = j.value ->> 1
FROM json_each(:texts) j
WHERE outbox.seq = j.value ->> 0 AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = outbox.id)
  AND NOT EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = outbox.id AND is_erased)
