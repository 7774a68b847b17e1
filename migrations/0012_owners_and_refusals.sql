-- is_refusal: 1 for a bounce by which the receiving server refused the mail, so that it is no out-of-office reply.
ALTER TABLE receipts ADD COLUMN is_refusal INTEGER NOT NULL DEFAULT 0;

-- app_tokens: for a mail of a named app, the beginnings of its tokens' hashes as a JSON list. They tell whose mail it is
-- after the app has got another name.
ALTER TABLE outbox ADD COLUMN app_tokens TEXT;
