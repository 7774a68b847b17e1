-- Stores a pledge (a promise to donate) from a submitted form. This transaction has already stored the confirmation
-- mail, and `intent_keys` finds it by its hashed deduplication key, :key. A repeated submission changes nothing.
INSERT INTO pledges (id, email, name, recorded_at, amount, currency, beneficiary, outbox_id)
SELECT :id, :email, :name, :now, :amount, :currency, :beneficiary, known.outbox_id
FROM intent_keys known
WHERE known.key = :key
ON CONFLICT (id) DO NOTHING
