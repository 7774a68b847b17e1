-- Writes the erasure of a person's data into the operator log. :selection has its options, with which a restore repeats
-- it.
INSERT INTO operator_log (at, operator, action, subject, result, note, selection)
VALUES (:now, :operator, 'person_forgotten', :recipient_hash, 'forgotten', :note, :selection)
