-- Query: the mails that search_text.sql returns. It ends in a WHERE clause, to which that adds where to look.
SELECT
  -- {stored_mail} is the columns needed to display the mail `o`, such as its id and template.
  {stored_mail}, o.seq,
  -- {has_search_text} is true if the mail has a stored `search_text` that is valid under the current settings.
  -- {listed_content} is the content `l` without HTML, text and oversized template data.
  iif({has_search_text}, NULL, (SELECT {listed_content} FROM letters l WHERE l.outbox_id = o.id)) AS content,
  {has_search_text} AS is_match
FROM outbox o
-- Skip mails whose content (in `letters`) has been deleted.
WHERE o.pruned_at IS NULL
  -- {passes_filter} applies the operator's filters (kind of mail, app, state and time) and the page cursor :before.
  AND {passes_filter}
  AND CASE
    WHEN NOT {has_search_text} THEN 1
    -- :longest and :respelled are the two spellings of the longest word. Testing them first saves the subquery for most
    -- rows.
    WHEN instr(o.search_text, :longest) OR (:respelled <> :longest AND instr(o.search_text, :respelled))
      THEN NOT EXISTS (
        -- The mail matches unless some word is missing in both spellings.
        SELECT 1
        FROM json_each(:words) word
        WHERE instr(o.search_text, word.key) = 0 AND instr(o.search_text, word.value) = 0
      )
    ELSE 0
  END
  AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)
