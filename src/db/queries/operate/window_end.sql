-- Returns the cursor for the next page of an operator's mail search. A page scans :window sequence numbers below the
-- cursor :before, or from the newest mail on the first page.
--
-- Example: with :before = 900 and :window = 100, the page covers 800 to 899, and the result is 800. If mails 500 to 799
-- have been deleted, it is 500, which skips the gap. It is 1 if no older mail exists.
SELECT coalesce(max(seq), 0) + 1 AS seq
FROM outbox
WHERE seq < min(:before, (SELECT max(seq) + 1 FROM outbox)) - :window
