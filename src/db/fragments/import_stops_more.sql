-- Condition, used when an operator imports a list of addresses to block: the import would block more mail than the
-- address's existing suppression `s`. An import never expires, so that is true in two cases:
--
-- - `s` expires (`until`).
-- - `s` exempts mail that recipients request themselves, such as password resets (`spares_from` is set), and the import
--   does not (:exempts_requested is false).
(s.until IS NOT NULL OR (s.spares_from IS NOT NULL AND NOT :exempts_requested))
