-- Condition: the loaded mail `o` has the same outcome as its copy `kept`, which a restore has set aside.
(
  (o.status, o.cause, o.resolved_at, o.delivery, o.called_off_at)
    IS (kept.status, kept.cause, kept.resolved_at, kept.delivery, kept.called_off_at)
)
