-- Expression: the `seq` of the mail whose state is reported for the id of the mail `o`. That is `o` itself, unless
-- operators sent other mails in its place. The view `outbox_weights` then ranks them: accepted first, then possibly
-- accepted, then unfinished, then the last that ended.
--
-- `first_id` links an original mail and the mails that operators sent in its place.
iif(
  o.first_id IS NULL, o.seq,
  (SELECT again.seq FROM outbox_weights again WHERE {belongs_to_id} ORDER BY again.weight DESC LIMIT 1)
)
