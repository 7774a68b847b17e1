-- Records which recipients did not get a mail that was, or may have been, accepted for the others: for example, when an
-- SMTP server refused one of three addresses. It runs when a Worker saves its results.
--
-- Each item `c` of :changes has a mail's `id`, and those recipients' positions in `unreached_recipients`, which is
-- stored as `left_out`.
UPDATE outbox
SET left_out = c.value ->> 'unreached_recipients'
FROM json_each(:changes) c
-- Comparing the message ids skips the result if a different attempt is the one recorded as accepted.
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS c.value ->> 'message_id'
