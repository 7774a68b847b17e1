-- Cancels the unsent mails for which a higher revision (a correction under the same key) exists. It runs after new
-- mails are recorded.
WITH RECURSIVE {replaced_mails} {cancel}
