-- Stores the details of provider events, such as a bounce message. :details lists [event id, details]. They are
-- personal data, so they are stored only while the mail's content exists, and are deleted with it. Details of opens and
-- clicks are stored only if an app reads events (`outbox_feed` has a row).
--
-- - {may_be_about_erased} is true if the details could bring back somebody whom an erasure has taken out.
-- - `letters` holds each mail's content.
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce. `news` is their type.
UPDATE receipts AS r
SET details = (SELECT j.value -> 1 FROM json_each(:details) j WHERE j.value ->> 0 = r.event_id)
WHERE event_id IN (SELECT value ->> 0 FROM json_each(:details))
  AND details IS NULL
  AND (news NOT IN ('opened', 'clicked') OR EXISTS (SELECT 1 FROM outbox_feed WHERE id = 1))
  AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = r.outbox_id)
  AND NOT {may_be_about_erased}
