-- Condition: an operator's text search may use the stored `search_text` of the mail `o`. The result never depends on
-- the search words.
--
-- :readable lists the families whose content may be searched. A text begins with the character 31 if it was built for
-- such a family, and with 30 otherwise. That marker must match the current setting.
CASE
  WHEN o.search_text IS NULL THEN 0
  WHEN o.family NOT IN (SELECT value FROM json_each(:readable)) THEN unicode(o.search_text) = 30
  WHEN unicode(o.search_text) < 32 THEN unicode(o.search_text) = 31
  -- Release 0.4.0 wrote no marker. Its text is unusable if it has non-ASCII letters or dashes that this release
  -- normalises differently, or if it may contain a secret.
  WHEN length(o.search_text) < length(CAST(o.search_text AS BLOB))
    AND (o.search_text GLOB :unfolded_letters OR o.search_text GLOB :unfolded_marks)
    THEN 0
  WHEN o.template IS NULL THEN 1
  ELSE NOT {has_secret}
END
