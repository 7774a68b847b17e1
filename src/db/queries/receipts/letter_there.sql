-- Refuses the verdict where there is no letter to send any more.
INSERT INTO guards (broken) SELECT 'letter' WHERE NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = :id)
