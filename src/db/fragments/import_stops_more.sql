-- Condition: an imported suppression would block more mail than the existing suppression `s`. An import is permanent,
-- so that is the case if `s` expires, or if `s` exempts `requested` families and the import (:spares) does not.
--
-- From `spares_from` on, a suppression lets `requested` families, such as password resets, through.
(s.until IS NOT NULL OR (s.spares_from IS NOT NULL AND NOT :spares))
