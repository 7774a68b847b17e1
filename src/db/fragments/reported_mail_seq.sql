-- Expression: the `seq` (row number) of the mail whose state is reported when somebody asks about the mail `o`.
-- Normally that is `o` itself, and `first_id` is NULL.
--
-- But if `o` failed and an operator sent a replacement successfully, the app should see "sent". So among `o` and its
-- replacements, which {is_self_or_replacement} selects, the highest `weight` wins: accepted by the provider, then
-- possibly accepted, then unfinished, then the last that ended.
iif(
  o.first_id IS NULL, o.seq,
  (SELECT related.seq FROM outbox_weights related WHERE {is_self_or_replacement} ORDER BY related.weight DESC LIMIT 1)
)
