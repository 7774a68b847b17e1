-- Reserves rate limit capacity before querying a provider about the mails :ids, whose outcome is unknown (a look-up).
-- Mails that an operator has sent again (`resolved_at`) are skipped. With :due_only, so are those whose next look-up is
-- not due.
--
-- `pace.next_free_at` is when the provider may next be called, and each reserved call advances it by :interval_ms. For
-- example, 2 mails with up to 3 calls each (:calls_max) at 500 ms advance it by 3 seconds.
INSERT INTO pace (name, next_free_at)
SELECT needed.provider, max(:now, coalesce(p.next_free_at, 0)) + needed.calls * :interval_ms
FROM (
  -- {look_up_provider} is the name of the provider to query about the mail `o`. Only Resend offers look-ups, so min()
  -- merely reduces the rows to one name.
  SELECT min({look_up_provider}) AS provider, count(*) * :calls_max AS calls
  -- {mails_to_look_up} joins :ids (`listed`) to their mails `o`, and keeps those that still need a look-up.
  FROM {mails_to_look_up}
) AS needed
LEFT JOIN pace p ON p.name = needed.provider
WHERE needed.calls > 0
  AND needed.provider IS NOT NULL
  -- Nothing is reserved if there is no rate limit, or if the first call would have to wait too long.
  AND :interval_ms > 0
  AND coalesce(p.next_free_at, 0) <= :now + :wait_ms_max
ON CONFLICT (name) DO UPDATE
SET next_free_at = excluded.next_free_at
