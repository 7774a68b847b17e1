-- Condition: the mail `o` passes the filters of an operator's search, and is older than the page cursor :before. A
-- filter that is NULL matches every mail.
--
-- `left_out` lists the positions of the recipients who are excluded from the mail.
(
  o.seq < :before
  AND (:family IS NULL OR o.family = :family)
  AND (:apps IS NULL OR o.app IN (SELECT value FROM json_each(:apps)))
  -- In a search for a person, a mail whose state can differ by recipient always passes. Rust filters it afterwards.
  AND (
    :state IS NULL
    -- {state} is the state that operators see, such as 'waiting' or 'bounced'.
    OR {state} = :state
    OR (
      :recipient_hash IS NOT NULL
      AND (o.left_out IS NOT NULL OR EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id))
    )
  )
  AND o.created_at BETWEEN :from AND :until
)
