// Words what `check` says about the sweeps of the apps' outboxes. A sweep that has stopped fails no check, because a
// pipeline checks Sealpost before it deploys the app that may cure it.

/** An item of `sweeps` in `/health`. */
export interface AppSweep {
  app: string;
  sweptAt: string | null;
  isOverdue: boolean;
}

type Line = [part: string, text: string];

const CURE =
  "Check that the deployed app has a cron trigger and a handler that calls outbox.sweep(), and fix any error in that job's log";

export function sweepLines(sweeps: AppSweep[]): Line[] {
  if (sweeps.length === 0)
    return [['sweep', 'no app has reported one. If yours has an outbox, check again 15 minutes after you deploy it']];
  return sweeps.map(({ app, sweptAt, isOverdue }) => {
    const fact = sweptAt ? `the app ${app} last swept at ${sweptAt}` : `the app ${app} has not swept yet`;
    if (isOverdue) return ['warning', `${fact}, so emails can stay in its outbox. ${CURE}`];
    return ['sweep', sweptAt ? fact : `${fact}. If its cron trigger is less than 15 minutes old, check again later`];
  });
}
