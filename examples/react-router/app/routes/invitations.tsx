import { Link, data } from 'react-router';
import { bareAddress } from 'sealpost';
import { newFormId } from 'sealpost/flows';
import type { Route } from './+types/invitations';
import { fieldProblem, refuse, take } from '../forms.server';
import { invite } from '../invitations.server';
import { Field, MailForm, keepWords } from '../parts/form';
import { Missing } from '../parts/missing';
import { Progress, Standing, useStandings } from '../parts/standing';
import { programmes } from '../programmes';
import { flows, glance, orNothing } from '../sealpost.server';
import { dayAndTime } from '../time.server';

/** As many as the outbox invites at once. */
const COLLEAGUES_MAX = 100;

function programmeOf(request: Request) {
  const wanted = new URL(request.url).searchParams.get('programme');
  const found = wanted ? programmes.find(({ id }) => id === wanted) : programmes[0];
  if (!found) throw data(undefined, { status: 404 });
  return found;
}

export async function loader({ request }: Route.LoaderArgs) {
  const programme = programmeOf(request);
  const after = new URL(request.url).searchParams.get('after') ?? undefined;
  const list = await orNothing(flows.invitations(programme.id, { after, limit: COLLEAGUES_MAX }, glance(request)));
  return {
    programme,
    next: list?.next,
    invitations: list?.items.map(({ email, name, inviterName, invitedAt, mail }) => ({ email, name, inviterName, at: dayAndTime(invitedAt), mail })),
  };
}

export async function action({ request }: Route.ActionArgs) {
  const programme = programmeOf(request);
  return take(request, async (words) => {
    const lines = (words.colleagues ?? '').split('\n').map((line) => line.trim()).filter(Boolean);
    // None at all is refused by the outbox, with whatever else is wrong.
    if (lines.length > COLLEAGUES_MAX) {
      const problem = `Please invite at most ${COLLEAGUES_MAX} at once; these are ${lines.length}.`;
      return refuse(422, { words, problem: 'Nobody was invited yet.', fields: { colleagues: problem } });
    }
    const colleagues = await invite({
      programmeId: programme.id,
      programme: programme.name,
      inviterName: words.inviterName ?? '',
      acceptUrl: `${new URL(request.url).origin}/invitations/{invitation}`,
      colleagues: lines.map(colleague),
    });
    const results = colleagues.map((one, index) => ({
      line: lines[index] ?? '',
      result: one.result,
      problem: one.result === 'refused' && one.error ? fieldProblem(one.error) : undefined,
    }));
    const left = results.filter(({ result }) => result === 'refused').map(({ line }) => line);
    return {
      results,
      round: newFormId(),
      // What has to change stays in the form; the others are invited.
      words: { ...words, colleagues: left.join('\n') },
      problem: left.length > 0 ? 'Some addresses have to change. The others are invited.' : '',
      fields: (left.length > 0 ? { colleagues: 'These are not invited yet.' } : {}) as Record<string, string>,
    };
  });
}

/** A line as people write or paste it: an address, with a name before it or without. */
function colleague(line: string): string | { email: string; name?: string } {
  // The last word is the address. Cut by hand: a pattern that tries every beginning takes seconds for a long line.
  const last = line.split(/[\s,;<>"]+/).filter(Boolean).at(-1) ?? '';
  const email = bareAddress(last);
  const name = email ? line.slice(0, line.lastIndexOf(last)).replace(/[,;<"]/g, ' ').trim().replace(/\s+/g, ' ') : '';
  // Two addresses in one line are no name and an address; the outbox says so.
  if (!email || name.includes('@')) return line;
  return name ? { email, name } : { email };
}

export const clientAction = (sent: Route.ClientActionArgs) => keepWords(sent);

const labels = { inviterName: 'Your name', colleagues: 'Colleagues' };

export default function Invitations({ loaderData, actionData: answer }: Route.ComponentProps) {
  const { programme, invitations, next } = loaderData;
  const now = useStandings((invitations ?? []).map(({ mail }) => mail));
  const done = answer && 'results' in answer ? answer : undefined;
  return (
    <>
      <title>{`Invitations to ${programme.name}`}</title>
      <h1>Invitations</h1>
      <nav className="tabs" aria-label="Programmes">
        {programmes.map(({ id, name }) => (
          <Link key={id} to={`?programme=${id}`} aria-current={id === programme.id ? 'page' : undefined}>
            {name}
          </Link>
        ))}
      </nav>
      {done && <Results results={done.results} />}
      <MailForm labels={labels} key={`${programme.id} ${done?.round}`} refused={answer} send="Invite">
        <Field name="inviterName" hint="It stands in the invitation." autoComplete="name" />
        <Field
          name="colleagues"
          hint={`One address per line, up to ${COLLEAGUES_MAX}. A name may stand before it: Ada Lovelace <ada@example.com>. To repeat an invitation that has not arrived, enter its address again.`}
          rows={6}
        />
      </MailForm>
      <section aria-labelledby="invited">
        <h2 id="invited">Invited to {programme.name}</h2>
        {!invitations && <Missing />}
        {invitations?.length === 0 && <p>Nobody yet.</p>}
        {invitations && <Progress mails={invitations.map(({ mail }) => now(mail))} />}
        <ul className="rows">
          {invitations?.map(({ email, name, inviterName, at, mail }) => (
            <li key={mail.id}>
              <span className="who">
                {name && <strong><bdi>{name}</bdi> </strong>}
                {email}
              </span>
              <span className="aside">
                by <bdi>{inviterName}</bdi>, {at}
              </span>
              <Standing mail={now(mail)} />
            </li>
          ))}
        </ul>
        {next && <Link to={`?${new URLSearchParams({ programme: programme.id, after: next })}`}>Earlier ones</Link>}
      </section>
    </>
  );
}

type Result = { line: string; result: string; problem?: string | undefined };

const WORDS: Record<string, string> = { invited: 'Invited', already_invited: 'Was invited before: no second email' };

function Results({ results }: { results: Result[] }) {
  const count = (wanted: string) => results.filter(({ result }) => result === wanted).length;
  return (
    <section className="notice" aria-labelledby="results">
      <h2 id="results">Your list</h2>
      <p role="status">
        {count('invited')} invited, {count('already_invited')} invited before, {count('refused')} not invited
      </p>
      <ul className="rows">
        {results.map(({ line, result, problem }, index) => (
          <li key={index}>
            <span className="who">
              <bdi>{line}</bdi>
            </span>
            <span className={problem ? 'problem' : ''}>{problem ?? WORDS[result]}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
