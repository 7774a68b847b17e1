-- Keeps operators from retrying failed or purged mails that a backfill (:intents) reports as sent by another system.
WITH RECURSIVE {known_mails} {mark_canceled}
