-- Condition: the mail `o` passes the filters of an operator's search, and is older than the page cursor :before. A
-- filter that is NULL matches every mail.
(
  o.seq < :before
  AND (:family IS NULL OR o.family = :family)
  AND (:apps IS NULL OR o.app IN (SELECT value FROM json_each(:apps)))
  -- These two filters have an exception. A mail may have bounced for Ann but reached Bob, so in a search for one
  -- person, a mail with several recipients or excluded ones (`left_out`) passes here, and Rust filters it afterwards.
  AND (
    -- {state} is the state that operators see, such as 'waiting' or 'bounced'.
    ((:state IS NULL OR {state} = :state) AND (:bounce_type IS NULL OR {reported_bounce_type} = :bounce_type))
    OR (
      :recipient_hash IS NOT NULL
      AND (o.left_out IS NOT NULL OR EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id))
    )
  )
  AND o.created_at BETWEEN :from AND :until
)
