-- Condition: the letter of the mail `o` has a member called secret, at any depth. False once the letter is gone.
EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id AND instr(body, '"secret":'))
