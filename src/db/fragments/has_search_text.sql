-- Condition: the cached `search_text` of the mail `o`, against which an operator's search is matched, is still valid.
--
-- {is_readable} is true if operators may search its content. If that changes, a cached text reveals too much or finds
-- too little. So its first character, which unicode() reads, marks how it was built:
--
-- - Code point 29 or 30: it has only the recipients.
-- - Code point 31: it has the subject too.
--
-- A text without such a mark counts as missing.
coalesce(iif({is_readable}, unicode(o.search_text) = 31, unicode(o.search_text) IN (29, 30)), 0)
