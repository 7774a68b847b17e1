-- Condition: the receipt `r` can only be about the recipient that it names. Unless the provider always names whom it
-- means, an event may list the mail's whole `to` whoever is meant. So it is unclear if it names the only address in
-- `to` of a mail that went to others as well.
(r.is_exact OR NOT EXISTS (SELECT 1 FROM outbox_recipients several WHERE several.outbox_id = r.outbox_id)
    OR (SELECT coalesce(max(got.recipient_hash = r.recipient_hash) AND (count(DISTINCT got.recipient_hash) = 1
        OR max(got.is_to AND got.recipient_hash <> r.recipient_hash)), 0)
      FROM outbox sent CROSS JOIN outbox_recipients got ON got.outbox_id = sent.id
      WHERE sent.id = r.outbox_id AND got.position NOT IN (SELECT value FROM json_each(sent.left_out))))
