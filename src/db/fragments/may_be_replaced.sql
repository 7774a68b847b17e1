-- Condition: the app may have replaced the mail `o` with a newer one. An operator must then not retry `o`, because the
-- recipient could get an outdated mail after the current one.
--
-- `o` has failed, bounced or been purged (canceled in bulk by an operator), and `settled_at` is when it ended.
-- Only the next 100 mails to its first recipient, and to its originals', are examined, whomever `o` stands for. `seq`
-- numbers the mails in order of creation.
--
-- A unary plus keeps SQLite from using an index on that column.
EXISTS (
  SELECT 1
  FROM outbox own
  CROSS JOIN outbox later ON later.seq IN (
    SELECT seq FROM outbox WHERE recipient_hash = own.recipient_hash AND seq > o.seq ORDER BY seq LIMIT 100
  )
  WHERE own.id IN (
      WITH RECURSIVE line (id) AS (SELECT o.id UNION SELECT copy_of FROM line CROSS JOIN outbox USING (id))
      SELECT id FROM line
    )
    AND (
      -- Both mails have the same label, such as "digest", with which an app marks mails as interchangeable. `send_id`
      -- is the label's hash.
      +later.send_id = o.send_id
      -- Or it is a correction (a higher `revision`) of the same kind of mail. The stored hashes do not show which
      -- mail it corrects, so it may be this one.
      OR (
        +later.family = o.family
        AND later.revision > o.revision
        -- A correction cancels the mail that it corrects if that is still waiting. A purged mail waited until the
        -- purge, so corrections from before then were for other mails. For any other mail, any correction counts.
        AND (o.status <> 'canceled' OR +later.created_at >= o.settled_at)
      )
    )
)
