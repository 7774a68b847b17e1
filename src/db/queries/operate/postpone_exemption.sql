-- Runs after suppress.sql when an operator blocks addresses (:ends), to tighten the suppressions that they already
-- have. From `spares_from` on, a suppression exempts mail that the person asks for, such as password resets.
--
-- Example: a complaint blocks an address for good, with that exemption. An operator blocks all mail to it until Friday
-- (`listed.value`). suppress.sql keeps the longer suppression, and this statement postpones its exemption until Friday.
UPDATE suppressions
-- A block without an end removes the exemption: max() with a NULL is NULL.
SET spares_from = max(spares_from, listed.value)
FROM json_each(:ends) listed
WHERE recipient_hash = listed.key
  AND family IN (SELECT value FROM json_each(:families))
  AND spares_from IS NOT NULL
  AND lifted_at IS NULL
  -- If the new suppression has the same exemption, there is nothing to tighten.
  AND NOT :exempts_requested
