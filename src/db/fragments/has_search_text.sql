-- Condition: the cached `search_text` of the mail `o`, against which an operator's search is matched, is still valid.
--
-- What the text may contain depends on a setting: :readable lists the families (kinds of mail) whose content operators
-- may search. So the text's first character, which unicode() reads, marks how it was built:
--
-- - Code point 30: the family was not readable.
-- - Code point 31: the family was readable.
-- - 32 or above: there is no marker, because release 0.4.0 wrote the text.
CASE
  WHEN o.search_text IS NULL THEN 0
  -- The family is not readable now, and the marker must agree.
  WHEN o.family NOT IN (SELECT value FROM json_each(:readable)) THEN unicode(o.search_text) = 30
  -- The family is readable now, and a marker must agree.
  WHEN unicode(o.search_text) < 32 THEN unicode(o.search_text) = 31
  -- Only texts from 0.4.0 remain. One is invalid if it has non-ASCII characters (more bytes than characters) that are
  -- now normalised differently. The two patterns match those letters and dashes.
  WHEN length(o.search_text) < length(CAST(o.search_text AS BLOB))
    AND (o.search_text GLOB :unfolded_letters OR o.search_text GLOB :unfolded_marks)
    THEN 0
  -- It is also invalid if the mail has both a template and a one-time code or link ({has_secret}), which the text might
  -- reveal.
  WHEN o.template IS NULL THEN 1
  ELSE NOT {has_secret}
END
