-- Notes that an operator has dismissed the losses so far under the alarm :code. It takes the form of an ended stall.
INSERT INTO outbox_stalls (scope, app, code, family, reason, since, found_at, mails, ended_at, ending)
VALUES ('dismissed:', '', :code, '', '', :now, :now, 0, :now, 'dismissed')
ON CONFLICT (scope, app, code) DO UPDATE SET ended_at = :now
