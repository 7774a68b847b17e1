-- Counts the unfinished mails that match a purge (an operator's cancellation of many mails) but cannot be canceled,
-- because they are being sent or may have been accepted. :waiting is false if the purge covers only dead letters
-- (unsent mails that wait for an operator).
--
-- `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
SELECT count(*) AS passed_over
FROM (
  SELECT 1
  FROM outbox o INDEXED BY outbox_due_single
  WHERE relay_at IS NOT NULL
    -- {skips_bulk_admission} is the index's condition. It leaves out mass mailings that wait to be queued.
    AND {skips_bulk_admission}
    AND :waiting
    AND (:family IS NULL OR family = :family)
    AND created_at BETWEEN :recorded_from AND :recorded_until
    -- {is_purgeable} is true if the mail is unsent, is not being sent, and cannot have been accepted.
    AND NOT {is_purgeable}
    -- {is_of_app} applies the operator's filter by app, if there is one.
    AND {is_of_app}
  LIMIT :counted_max
)
