-- Counts the mails of :scope (a family, or '*' for all) that consumers have claimed, and that may still be sent despite
-- an operator's new pause. Claims expire soon, so it checks only the first 1000 mails by the relay's schedule.
--
-- `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
SELECT count(*) AS under_way
FROM (SELECT status, family FROM outbox WHERE relay_at IS NOT NULL ORDER BY relay_at, seq LIMIT 1000)
WHERE status = 'processing' AND (:scope = '*' OR family = :scope)
