-- Condition: one of the app's next 100 mails to the same person may have replaced the mail `o`, which has failed or was
-- purged (canceled in bulk by an operator).
--
-- `send_id` is the hash of an optional label, such as "digest", with which an app marks mails as interchangeable. A
-- unary plus keeps SQLite from using an index on that column.
EXISTS (
  SELECT 1
  FROM outbox later
  WHERE
    later.seq IN (
      SELECT seq
      FROM outbox
      WHERE recipient_hash = o.recipient_hash AND seq > o.seq
      ORDER BY seq
      LIMIT 100
    )
    AND (
      -- The later mail has the same label.
      +later.send_id = o.send_id
      -- Or it is a correction (a higher `revision`) of the same kind of mail. The stored hashes do not show which
      -- mail it corrects, so it may be this one.
      OR (
        +later.family = o.family
        AND later.revision > o.revision
        -- A correction from before the purge left this mail waiting, so it did not replace it.
        AND (o.status = 'failed' OR +later.created_at >= o.settled_at)
      )
    )
)
