-- Condition, used when an operator imports a list of addresses to block: the import would block more mail than the
-- address's existing suppression `s`. `listed.value` is when the imported block ends. It must outlast one of these:
--
-- - The end of `s` (`until`).
-- - The time from which `s` exempts mail that recipients request themselves, such as password resets (`spares_from`),
--   unless the import exempts that too (:exempts_requested).
--
-- 9223372036854775807, the largest integer, stands for "no end".
(
  coalesce(listed.value, 9223372036854775807)
    > coalesce(iif(:exempts_requested, NULL, s.spares_from), s.until, 9223372036854775807)
)
