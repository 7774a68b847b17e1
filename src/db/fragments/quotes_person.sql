-- Condition: a provider's text, `quoting.text`, has the address or name of somebody who is being taken out of the mail
-- `quoting.outbox_id`. Those are read from the content, which also has a mistyped address.
EXISTS (
  SELECT 1
  FROM letters l
  WHERE l.outbox_id = quoting.outbox_id AND iif(
    json_valid(l.body),
    EXISTS (
      SELECT 1
      FROM {cc_and_bcc_entries}
      WHERE goes AND (
        instr(lower(quoting.text), lower(nullif(entry ->> 'email', '')))
        OR instr(quoting.text, nullif(entry ->> 'name', ''))
      )
    ),
    0
  )
)
