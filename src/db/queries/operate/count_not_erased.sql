-- Counts the mails whose data `sealpost forget` could not erase for a person, for its report.
SELECT
  -- Unfinished mails to the person.
  count(*) FILTER (WHERE NOT is_finished AND is_to_person) AS unfinished,
  -- Unfinished mails to others that mention the person.
  count(*) FILTER (WHERE NOT is_finished AND NOT is_to_person) AS mentions,
  -- Finished mails in a batch request that may still be sent for other mails.
  count(*) FILTER (WHERE is_finished AND is_stored) AS shared
FROM (
  SELECT
    -- The mail has a final state, or its outcome is unknown and forget_requests.sql has marked it, or the person is
    -- taken out of it.
    o.settled_at IS NOT NULL OR o.letter_gone = 1 OR is_out AS is_finished,
    -- {is_in_stored_request} is true if a stored provider request still contains the mail's recipients and text.
    is_to_person, {is_in_stored_request} AS is_stored
  FROM (
    SELECT id, max(is_to_person) AS is_to_person, min(is_erased) AS is_out
    FROM (
      -- {places_of_person} lists the mails that have the person as a recipient, also under a mistyped address.
      SELECT id, NOT is_erased AS is_to_person, is_erased FROM {places_of_person}
      UNION ALL
      -- These lose their content. Among them are the copies of the person's mails for other people.
      SELECT id, id NOT IN (SELECT value FROM json_each(:mentioning_ids)), 0 FROM {mails_about_person}
    )
    GROUP BY id
  ) AS named
  CROSS JOIN outbox o ON o.id = named.id
  -- A mail that is retried after they were taken out gets a request without them.
  WHERE NOT is_out OR o.settled_at IS NOT NULL OR o.status = 'unknown'
) AS mail
