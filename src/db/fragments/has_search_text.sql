-- Condition: the mail `o` has an up-to-date `search_text`, the normalised text that an operator's search is matched
-- against. The result never depends on the search words.
--
-- :readable lists the families (kinds of mail) whose content operators may search. A text starts with a marker, which
-- unicode() reads: code point 31 if it was built for such a family, and 30 otherwise. If the setting has changed since,
-- the text is out of date.
--
-- {has_secret} is true if the content has a one-time code or link.
CASE
  WHEN o.search_text IS NULL THEN 0
  WHEN o.family NOT IN (SELECT value FROM json_each(:readable)) THEN unicode(o.search_text) = 30
  WHEN unicode(o.search_text) < 32 THEN unicode(o.search_text) = 31
  -- Release 0.4.0 wrote no marker. Its text is out of date if it is not ASCII (more bytes than characters) and has
  -- letters or dashes that this release normalises differently. The two patterns match those.
  WHEN length(o.search_text) < length(CAST(o.search_text AS BLOB))
    AND (o.search_text GLOB :unfolded_letters OR o.search_text GLOB :unfolded_marks)
    THEN 0
  -- Its text for a mail with a template is also unusable if it may reveal a secret.
  WHEN o.template IS NULL THEN 1
  ELSE NOT {has_secret}
END
