-- Expression: how many attempts with the current request of the mail `o` are in doubt, which means that the provider
-- may have accepted them. The column `doubts` also counts the attempts of an earlier copy.
--
-- `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
iif(
  o.first_copy_provider IS NULL, o.doubts,
  (
    SELECT count(*)
    FROM possible_attempts own
    WHERE own.outbox_id = o.id AND own.request_id = o.request_id AND own.outcome IS NOT 'accepted'
  )
)
