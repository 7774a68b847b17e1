-- retry -> retry, due now, for the mails that wait for a provider, after an operator has lifted the pause of one.
UPDATE outbox SET cause = 'pause_lifted', next_attempt_at = :now, relay_at = min(relay_at, :now), updated_at = :now
WHERE seq IN (SELECT seq FROM outbox INDEXED BY outbox_tries
  WHERE status = 'retry' AND next_attempt_at > :now AND cause = 'provider_down' LIMIT :rows_max)
RETURNING id
