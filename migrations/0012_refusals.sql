-- is_refusal: 1 for a bounce by which the receiving server refused the mail, so that it is no out-of-office reply.
ALTER TABLE receipts ADD COLUMN is_refusal INTEGER NOT NULL DEFAULT 0;
