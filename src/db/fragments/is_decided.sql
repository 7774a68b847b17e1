-- Condition: the request behind the mail `o` needs no other mail, because this one has gone out or is not wanted.
(
  coalesce(o.id_status, o.status) IN ('sent', 'external', 'shadowed', 'canceled') AND o.cause <> 'purged'
  OR o.called_off_at IS NOT NULL
)
