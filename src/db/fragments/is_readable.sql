-- Condition: operators may read the content of the mail `o`, apart from its secrets. :readable lists the families that
-- allow that today. `Policy::hidden_from` has the same rule.
--
-- {hidden_from} is NULL unless the content was hidden when the mail was stored.
(o.family IN (SELECT value FROM json_each(:readable)) AND {hidden_from} IS NULL)
