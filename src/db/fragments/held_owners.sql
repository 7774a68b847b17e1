-- The apps whose mails wait for per_day, once for each set of tokens, with the first mail in line.
(WITH RECURSIVE held (name) AS (
      SELECT * FROM (SELECT owner FROM outbox_over_limit WHERE owner > '' ORDER BY owner LIMIT 1)
      UNION ALL SELECT (SELECT owner FROM outbox_over_limit WHERE owner > name ORDER BY owner LIMIT 1)
      FROM held WHERE name IS NOT NULL)
    SELECT name, sample.seq, sample.app FROM held
      CROSS JOIN outbox sample
        ON sample.seq = (SELECT seq FROM outbox_over_limit WHERE owner = name ORDER BY bulk, priority, seq))
