-- Condition: the app of the intent `j` recorded the mail `before`. A mail that names no app counts only if it says the
-- same to the same person.
(before.app = j.value ->> 'app'
  OR (before.app IS NULL AND before.recipient_hash = j.value ->> 'recipient_hash' AND NOT {other_fingerprint}))
