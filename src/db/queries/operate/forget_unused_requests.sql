-- Deletes the stored provider requests of the unknown mails that a person is taken out of, unless another mail still
-- needs them. This is a step of `sealpost forget`, which erases one person's data.
--
-- A trigger deletes a request when its last mail ends or loses its content (`letter_gone`), and these mails do neither.
DELETE FROM provider_requests
WHERE id IN (SELECT request_id FROM outbox WHERE id IN {mails_taken_out_of})
  AND NOT EXISTS (
    SELECT 1
    FROM outbox o
    WHERE o.request_id = provider_requests.id AND o.settled_at IS NULL AND o.letter_gone = 0
      AND {is_given_up_unknown} IS NOT TRUE
  )
