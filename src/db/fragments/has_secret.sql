-- Condition: the content of the mail `o` has a member called `secret` (a one-time code or link), at any depth. It is
-- false once the content is deleted.
--
-- `letters` holds each mail's content.
EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id AND instr(body, '"secret":'))
