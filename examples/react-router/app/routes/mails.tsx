import type { Route } from './+types/mails';
import type { Mail } from '../mails';
import { Missing } from '../parts/missing';
import { Progress, Standing, useStandings } from '../parts/standing';
import { programmes } from '../programmes';
import { flows, glance, orNothing, standings } from '../sealpost.server';
import { dayAndTime } from '../time.server';
import { mailsOf } from '../visitor.server';

/** The latest of each kind. */
const LATEST = 50;

type Row = { what: string; who: string; moment: string; mail: Mail };

async function own(request: Request): Promise<Row[]> {
  const mails = await standings(await mailsOf(request), glance(request));
  return mails.map((mail) => ({ what: 'Your demo request', who: 'you', moment: mail.updatedAt, mail }));
}

async function decided(request: Request): Promise<Row[]> {
  const { items } = await flows.applications({ state: 'all', limit: LATEST }, glance(request));
  return items.flatMap(({ programme, email, decidedAt, mail }) =>
    mail && decidedAt ? [{ what: `Decision: ${programme}`, who: email, moment: decidedAt, mail }] : [],
  );
}

async function invited(request: Request, { id, name }: { id: string; name: string }): Promise<Row[]> {
  const { items } = await flows.invitations(id, { limit: LATEST }, glance(request));
  return items.map(({ email, invitedAt, mail }) => ({ what: `Invitation: ${name}`, who: email, moment: invitedAt, mail }));
}

export async function loader({ request }: Route.LoaderArgs) {
  const found = await Promise.all([own(request), decided(request), ...programmes.map((programme) => invited(request, programme))].map(orNothing));
  const rows = found.flatMap((some) => some ?? []).sort((a, b) => b.moment.localeCompare(a.moment));
  return {
    whole: found.every(Boolean),
    rows: rows.map(({ moment, ...row }) => ({ ...row, at: dayAndTime(moment) })),
  };
}

export default function Mails({ loaderData: { whole, rows } }: Route.ComponentProps) {
  const now = useStandings(rows.map(({ mail }) => mail));
  return (
    <>
      <title>Emails</title>
      <h1>Emails</h1>
      <p>Your own demo requests, invitations and decisions: what went out lately, and whether it arrived.</p>
      {!whole && <Missing />}
      {whole && rows.length === 0 && <p>None yet.</p>}
      <Progress mails={rows.map(({ mail }) => now(mail))} />
      <ul className="rows">
        {rows.map(({ what, who, at, mail }) => (
          <li key={mail.id}>
            <span className="who">
              <strong>{what}</strong> to {who}
            </span>
            <span className="aside">{at}</span>
            <Standing mail={now(mail)} />
          </li>
        ))}
      </ul>
    </>
  );
}
