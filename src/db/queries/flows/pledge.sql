-- Stores the pledge from a submitted form, linked to the confirmation mail recorded under :key. A repeated submission
-- changes nothing.
INSERT INTO pledges (id, email, name, recorded_at, amount, currency, beneficiary, outbox_id)
SELECT :id, :email, :name, :now, :amount, :currency, :beneficiary, known.outbox_id
FROM intent_keys known
WHERE known.key = :key
ON CONFLICT (id) DO NOTHING
