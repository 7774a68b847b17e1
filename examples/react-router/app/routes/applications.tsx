import { Link, type ShouldRevalidateFunctionArgs, redirect } from 'react-router';
import type { Route } from './+types/applications';
import { refuse, take } from '../forms.server';
import type { Refused } from '../forms';
import { type Mail, reachedNobody } from '../mails';
import { Choice, Field, MailForm, keepWords } from '../parts/form';
import { Missing } from '../parts/missing';
import { Notice } from '../parts/notice';
import { Standing, useStandings } from '../parts/standing';
import { flows, glance, orNothing } from '../sealpost.server';
import { dayAndTime } from '../time.server';

const PAGE = 25;

const decisions = { accepted: 'Accepted', waitlisted: 'On the waiting list', declined: 'Declined' };
type Decision = keyof typeof decisions;

function decisionOf(word: string | undefined): Decision | undefined {
  return word && Object.hasOwn(decisions, word) ? (word as Decision) : undefined;
}

/** Which part of which list a page shows. */
function placeOf(request: Request): { state: 'open' | 'all'; after: string | undefined } {
  const asked = new URL(request.url).searchParams;
  return { state: asked.get('state') === 'open' ? 'open' : 'all', after: asked.get('after') ?? undefined };
}

export async function loader({ request }: Route.LoaderArgs) {
  const asked = new URL(request.url).searchParams;
  const { state, after } = placeOf(request);
  const decided = asked.get('decided');
  const [list, told] = await Promise.all([
    orNothing(flows.applications({ state, after, limit: PAGE }, glance(request))),
    // It may be no part of this list any more.
    decided ? orNothing(flows.application(decided, glance(request))) : undefined,
  ]);
  return {
    state,
    next: list?.next,
    told: told && { id: told.id, name: told.name, decision: told.decision, known: asked.has('known') },
    applications: list?.items.map(({ receivedAt, decidedAt, ...rest }) => ({
      ...rest,
      receivedAt: dayAndTime(receivedAt),
      decidedAt: decidedAt && dayAndTime(decidedAt),
    })),
  };
}

export async function action({ request }: Route.ActionArgs) {
  return take(request, async (words) => {
    const { application = '', message } = words;
    const decision = decisionOf(words.decision);
    if (!decision) return refuse(422, { words, problem: 'Nothing was decided yet.', fields: { decision: 'Please choose one.' } });
    // The mail of the decision that this person saw: another one, made meanwhile, is not taken back unseen.
    const { replaces } = words;
    const { mail } = await flows.decide(application, { decision, ...(message && { message }), ...(replaces && { replaces }) });
    // Back to where they were: there may be more to decide.
    const { state, after } = placeOf(request);
    return redirect(`/applications?${new URLSearchParams({ state, ...(after && { after }), decided: application, ...(mail.duplicate && { known: '' }) })}`);
  });
}

export const clientAction = (sent: Route.ClientActionArgs) => keepWords(sent);

/** A refused form does not load the page's data anew, except where somebody else decided: then there is news. */
export function shouldRevalidate({ actionStatus, defaultShouldRevalidate }: ShouldRevalidateFunctionArgs) {
  return defaultShouldRevalidate || actionStatus === 409;
}

const labels = { decision: 'Decision', message: 'A word of yours' };

export default function Applications({ loaderData, actionData: refused }: Route.ComponentProps) {
  const { state, next, told, applications } = loaderData;
  const now = useStandings((applications ?? []).flatMap(({ mail }) => mail ?? []));
  // Its card is gone where somebody else decided meanwhile, or where no list could be had.
  const apart = refused && !applications?.some(({ id }) => id === refused.words.application) ? refused : undefined;
  return (
    <>
      <title>Applications</title>
      <h1>Applications</h1>
      <nav className="tabs" aria-label="Which">
        <Link to="/applications" aria-current={state === 'all' ? 'page' : undefined}>
          All
        </Link>
        <Link to="/applications?state=open" aria-current={state === 'open' ? 'page' : undefined}>
          Waiting for a decision
        </Link>
      </nav>
      <div role="status">
        {told && (
          <Notice about={`${told.id} ${told.decision}`}>
            {told.known ? 'This had been decided before, and ' : 'Decided. '}
            <bdi>{told.name}</bdi>
            {told.known ? ' had been told. No second email goes out.' : ' is told by email.'}
          </Notice>
        )}
      </div>
      {apart && (
        <section aria-labelledby="apart">
          <h2 id="apart">
            <bdi>{apart.words.name}</bdi>
          </h2>
          <DecisionForm application={apart.words.application ?? ''} name={apart.words.name ?? ''} replaces={apart.words.replaces} refused={apart} />
        </section>
      )}
      {!applications && <Missing />}
      {applications?.length === 0 && <p>None.</p>}
      <ul className="cards">
        {applications?.map((application) => (
          <Application
            // A decision makes a new form for the next one.
            key={`${application.id} ${application.decision}`}
            application={application}
            mail={application.mail && now(application.mail)}
            refused={refused?.words.application === application.id ? refused : undefined}
          />
        ))}
      </ul>
      {next && <Link to={`?${new URLSearchParams({ state, after: next })}`}>Earlier ones</Link>}
    </>
  );
}

type ApplicationProps = {
  application: NonNullable<Route.ComponentProps['loaderData']['applications']>[number];
  mail: Mail | null;
  refused?: Refused | undefined;
};

function Application({ application: { id, name, email, programme, message, receivedAt, decision, decidedAt }, mail, refused }: ApplicationProps) {
  const untold = mail !== null && reachedNobody(mail);
  return (
    <li>
      <h2>
        <bdi>{name}</bdi>
      </h2>
      <p className="aside">
        <bdi>{programme}</bdi>, {receivedAt}, <a href={`mailto:${email.split('@').map(encodeURIComponent).join('@')}`}>{email}</a>
      </p>
      {message && <blockquote dir="auto">{message}</blockquote>}
      {decision && (
        <p>
          <strong>{decisions[decision]}</strong>, {decidedAt}. {mail && <Standing mail={mail} />}
        </p>
      )}
      <details open={refused !== undefined}>
        <summary>{untold ? 'Tell them again, or change the decision' : decision ? 'Change the decision' : 'Decide'}</summary>
        <DecisionForm application={id} name={name} stands={untold ? null : decision} replaces={mail?.id} refused={refused} />
      </details>
    </li>
  );
}

type DecisionFormProps = {
  application: string;
  name: string;
  /** The decision that stands, and that they were told. */
  stands?: string | null;
  /** Its mail. */
  replaces?: string | undefined;
  refused?: Refused | undefined;
};

function DecisionForm({ application, name, stands, replaces, refused }: DecisionFormProps) {
  return (
    <MailForm labels={labels} refused={refused} send={<>Decide and tell <bdi>{name}</bdi></>}>
      <input type="hidden" name="application" value={application} />
      {/* For the page that shows the form again without its application. */}
      <input type="hidden" name="name" value={name} />
      {replaces && <input type="hidden" name="replaces" value={replaces} />}
      <Choice name="decision" choices={Object.entries(decisions).filter(([word]) => word !== stands)} />
      <Field name="message" hint="It stands in the email." rows={3} optional />
    </MailForm>
  );
}
