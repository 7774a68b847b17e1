-- Condition: the cached `search_text` of the mail `o`, against which an operator's search is matched, is still valid.
--
-- :readable lists the families whose content operators may search. If that setting changes, a cached text reveals too
-- much or finds too little. So its first character, which unicode() reads, marks how it was built:
--
-- - Code point 30: the family was not readable.
-- - Code point 31: the family was readable.
--
-- A text without such a mark counts as missing.
(unicode(o.search_text) IS iif(o.family IN (SELECT value FROM json_each(:readable)), 31, 30))
