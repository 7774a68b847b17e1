-- Condition: the intent `j` gives its fact another meaning than the recorded mail does or, if none is recorded, than an
-- earlier intent of the same request does.
coalesce((SELECT {other_fingerprint} FROM outbox before WHERE before.id = {known_mail}), j.value ->> 'contradicts')
