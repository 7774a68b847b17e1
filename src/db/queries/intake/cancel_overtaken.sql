-- Cancels the new mails among :intents whose rows come after a later change of their key.
WITH mail (id) AS (SELECT requested.value ->> 'id' FROM json_each(:intents) requested WHERE {is_overtaken}) {cancel}
