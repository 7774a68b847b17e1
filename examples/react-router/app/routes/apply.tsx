import { redirect } from 'react-router';
import { newFormId } from 'sealpost/flows';
import type { Route } from './+types/apply';
import { refuse, take } from '../forms.server';
import { Field, MailForm, keepWords } from '../parts/form';
import { programmes } from '../programmes';
import { flows } from '../sealpost.server';

export function loader({ request }: Route.LoaderArgs) {
  // The link in an invitation leads here with its programme, which may be over by now.
  const wanted = new URL(request.url).searchParams.get('programme');
  const programme = programmes.find(({ name }) => name === wanted)?.name;
  return { id: newFormId(), programme, gone: wanted !== null && !programme };
}

export async function action({ request }: Route.ActionArgs) {
  return take(request, async (words) => {
    // A decision names it in a mail: only what there is may stand there.
    if (!programmes.some(({ name }) => name === words.programme)) {
      return refuse(422, { words, problem: 'Nothing was sent yet.', fields: { programme: 'Please choose one of these.' } });
    }
    await flows.apply(Object.entries(words));
    return redirect('/apply/thanks');
  });
}

export const clientAction = (sent: Route.ClientActionArgs) => keepWords(sent);

const labels = { programme: 'Programme', name: 'Name', email: 'Email', message: 'Why would you like to take part?' };

export default function Apply({ loaderData, actionData: refused }: Route.ComponentProps) {
  return (
    <>
      <title>{refused ? 'Please check: apply' : 'Apply'}</title>
      <h1>Apply</h1>
      {loaderData.gone && <p className="notice">That programme takes no more applications. Perhaps another one suits you.</p>}
      <p>A person reads every application. You get an email as soon as it is decided.</p>
      <MailForm labels={labels} id={loaderData.id} refused={refused} send="Apply">
        <Field name="programme" choices={programmes.map(({ name }) => name)} first={loaderData.programme} />
        <Field name="name" autoComplete="name" />
        <Field name="email" type="email" autoComplete="email" />
        <Field name="message" rows={6} optional />
      </MailForm>
    </>
  );
}
