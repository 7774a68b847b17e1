-- Query: the recipients whom the mail `outbox` omits when its provider request is `discarded` and built again. The
-- result is a JSON list of their positions, or NULL if there are none.
SELECT nullif(json_group_array(recipient.position), '[]')
FROM outbox_recipients recipient
LEFT JOIN outbox_recipient_counts counted USING (outbox_id, recipient_hash)
WHERE recipient.outbox_id = outbox.id
  AND (
    -- The person has had too many mails.
    counted.stopped_at IS NOT NULL
    -- The discarded request may have gone out without the person, who is then still owed the mail.
    OR outbox.doubts > 0 AND recipient.cause IN ('recipient_suppressed', 'copies_left_out')
    -- The sending Worker has chosen to omit the person.
    OR recipient.position IN (SELECT value FROM json_each(discarded.omitted_from_retry))
  )
