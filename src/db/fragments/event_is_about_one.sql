-- Condition: the receipt `r` can only be about the recipient that it names. Where a mail has several, that takes a
-- provider whose events say whom they are about.
(r.is_exact OR NOT EXISTS (SELECT 1 FROM outbox_recipients several WHERE several.outbox_id = r.outbox_id))
