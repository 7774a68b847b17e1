-- Condition: the mail `o` is on or after this page of a search, and passes its filters.
(o.seq < :before AND (:family IS NULL OR o.family = :family) AND (:state IS NULL OR {state} = :state)
  AND o.created_at BETWEEN :from AND :until)
