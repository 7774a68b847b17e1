-- Guard: refuses the verdict if the mail's letter is gone.
INSERT INTO guards (broken) SELECT 'letter' WHERE NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = :id)
