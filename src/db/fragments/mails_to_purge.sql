-- Subquery: the mails among :ids that a purge (an operator's cancellation of many mails) cancels. The flags :waiting
-- and :dead say whether to include waiting mails and dead letters (unsent mails that wait for an operator).
(
  SELECT o.id, o.status, o.family
  FROM json_each(:ids) j
  CROSS JOIN outbox o ON o.id = j.value
  -- {is_purgeable} is true if the mail is unsent, is not being sent, and cannot have been accepted.
  WHERE {is_purgeable}
    AND iif(status = 'dead_letter', :dead, :waiting)
)
