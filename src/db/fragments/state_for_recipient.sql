-- The end of a subquery for `told`: the mail in the place of `o`, if both are for the same one person. Pages show a
-- state beside a recipient, and a copy for somebody else says nothing about them.
FROM outbox told WHERE o.first_id IS NOT NULL AND told.seq = {in_its_place}
    AND told.recipient_hash = o.recipient_hash
    AND NOT EXISTS (SELECT 1 FROM outbox_recipients several WHERE several.outbox_id = o.id)
