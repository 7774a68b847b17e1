-- Condition: an import stops more mail than the suppression `s` does.
(s.until IS NOT NULL OR (s.spares_from IS NOT NULL AND NOT :spares))
