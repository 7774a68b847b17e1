-- A pledge with its receipt, once for each form.
INSERT INTO pledges (id, email, name, recorded_at, amount, currency, beneficiary, outbox_id)
SELECT :id, :email, :name, :now, :amount, :currency, :beneficiary, known.outbox_id
FROM intent_keys known
WHERE known.key = :key
ON CONFLICT (id) DO NOTHING
