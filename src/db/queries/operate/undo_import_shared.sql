-- Undoes the import of a suppression list (blocked addresses) where a suppression `s` has other sources too. For
-- example, an address that was blocked until Friday, and then for good by the import, is blocked until Friday again.
--
-- {other_suppression_sources} has a row for each entry (`key`, `value`) of the JSON column `grounds`, except this
-- import's. A source blocks mail until `ends_at`, but mail that the person asks for, such as a password reset, only
-- until `spares_at`. The largest integer stands for "no end".
UPDATE suppressions AS s
SET
  -- The longest-lasting source supplies the reason.
  reason = (SELECT reason FROM {other_suppression_sources} ORDER BY ends_at DESC, id LIMIT 1),
  (until, spares_from, complained_about, grounds) = (
    SELECT
      nullif(max(ends_at), 9223372036854775807),
      -- When mail that the person asks for becomes exempt, or NULL for never.
      nullif(max(spares_at), max(ends_at)),
      -- An exemption needs a list of the kinds of mail that stay blocked anyway, even if it is empty.
      iif(max(spares_at) < max(ends_at), coalesce(s.complained_about, ''), s.complained_about),
      -- If only the state from 'before' the imports remains, there is nothing left to undo.
      iif(max(key <> 'before'), json_group_object(key, json(value)), NULL)
    FROM {other_suppression_sources}
  )
-- {is_based_on_import} is true if the import being undone is a source of the suppression `s`, and `s` is not lifted.
WHERE {is_based_on_import}
