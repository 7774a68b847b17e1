-- Expression: about how many rows `outbox` has, without reading them.
max(0, (SELECT coalesce(max(seq), 0) FROM outbox) - coalesce((SELECT deleted FROM outbox_deletion WHERE id = 1), 0))
