-- Marks a person as taken out of the finished mails that have them only in `cc` or `bcc`. This is a step of
-- `sealpost forget`, which erases one person's data. It runs after the mails that have them in `to` have lost their
-- content, and the next steps remove the person from what is marked here.
--
-- The row stays, with its hash. Without it, the person's late bounce would be taken for somebody else's.
--
-- {places_of_person} lists the mails that have the person as a recipient, also under a mistyped address.
UPDATE outbox_recipients
SET is_erased = 1
WHERE (outbox_id, +recipient_hash) IN (
  SELECT place.id, place.hash
  FROM {places_of_person} place
  CROSS JOIN outbox o ON o.id = place.id
  CROSS JOIN letters l ON l.outbox_id = o.id
  WHERE NOT place.is_erased AND (o.settled_at IS NOT NULL OR {is_given_up_unknown}) AND json_valid(l.body)
)
RETURNING outbox_id
