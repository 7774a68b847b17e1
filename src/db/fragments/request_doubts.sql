-- The ambiguous attempts of the mail `o` with its present request. `doubts` also counts those of a first copy.
iif(o.first_copy_provider IS NULL, o.doubts, (SELECT count(*) FROM possible_attempts own
  WHERE own.outbox_id = o.id AND own.request_id = o.request_id AND own.outcome IS NOT 'accepted'))
