-- Cancels the mails that an app's :changes end, unless a Worker is sending them.
WITH RECURSIVE {changed_mails} {cancel}
