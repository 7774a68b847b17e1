-- Releases unused rate limit capacity after querying a provider about mails whose outcome is unknown.
--
-- `pace.next_free_at` is when the provider may next be called. The caller reserved calls by advancing it to
-- :taken_until, but needed only those up to :used_until. If somebody else has reserved later calls since, nothing
-- changes.
UPDATE pace
SET next_free_at = :used_until
WHERE name = :provider AND next_free_at = :taken_until
