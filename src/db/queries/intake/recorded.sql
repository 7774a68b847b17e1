-- Reads the data for the response, at the end of the transaction that stores an app's mails. Each item `requested` of
-- the JSON list :intents is one requested mail. `o` is the mail that it resulted in: a new one, or the existing one if
-- `requested` is a duplicate.
SELECT
  -- This `key` is the index in the JSON list, and not a deduplication key.
  requested.key AS position, o.id, o.seq, reported.status, reported.cause AS status_cause, reported.not_before,
  iif(o.status = 'canceled', coalesce(
    (SELECT at FROM events WHERE outbox_id = o.id AND cause = 'committed' ORDER BY seq LIMIT 1), o.created_at
  ), NULL) AS canceled_mail_asked_at,
  iif(o.status = 'canceled', EXISTS ({later_changes}), 0) AS is_overtaken,
  -- Whether `requested` was merged into `o` because the app gave both the same label, such as "digest". Here and
  -- below, iif() saves the look-up, which AND would not.
  iif(o.send_id IS NULL, 0, {merged_fingerprint} IS NOT NULL) AS is_merged,
  -- Set if the recipient's limit has stopped the mail, or the app's daily quota delays it.
  iif(o.cause IN ('recipient_limit', 'app_limit'), o.cause, NULL) AS limit_cause,
  -- `changed`: the deduplication key was used before for a different mail. An ordinary request is refused for that
  -- before it gets here. Only if the app submits a backlog (:replay is set) is the conflict reported instead.
  iif(:replay IS NULL, 0, {fingerprint_conflict}) AS changed,
  -- Whether the mail has this request's one-time code or link ('stored'), an earlier one ('reused'), or none.
  {secret_origin} AS secret
FROM json_each(:intents) requested
JOIN outbox o ON o.id = {mail_by_key}
-- `reported` is normally `o`. But if `o` failed and an operator sent a replacement, it is the replacement.
CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
ORDER BY requested.key
