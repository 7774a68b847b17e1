-- Follows a FROM, and finds the mails `o` among :ids that need a look-up, which queries the provider about a mail
-- whose outcome is unknown. Mails that an operator has sent again (`resolved_at`) are skipped. With :due_only, so are
-- those whose next look-up is not due.
json_each(:ids) listed
JOIN outbox o ON o.id = listed.value
WHERE o.status = 'unknown' AND o.resolved_at IS NULL AND (:due_only = 0 OR coalesce(o.look_up_at, 0) <= :now)
