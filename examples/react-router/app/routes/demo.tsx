import { redirect } from 'react-router';
import { newFormId } from 'sealpost/flows';
import type { Route } from './+types/demo';
import { take } from '../forms.server';
import { Field, MailForm, keepWords } from '../parts/form';
import { flows } from '../sealpost.server';
import { remember } from '../visitor.server';

export function loader() {
  return { id: newFormId() };
}

export async function action({ request }: Route.ActionArgs) {
  return take(request, async (words) => {
    const { mails = [] } = await flows.requestDemo(Object.entries(words));
    const own = mails.find((mail) => mail.family === 'demo_request_visitor');
    return redirect('/demo/thanks', { headers: own ? { 'set-cookie': await remember(request, own.id) } : {} });
  });
}

export const clientAction = (sent: Route.ClientActionArgs) => keepWords(sent);

const labels = { name: 'Name', email: 'Email', organisation: 'Organisation', phone: 'Phone', message: 'What would you like to see?' };

export default function Demo({ loaderData, actionData: refused }: Route.ComponentProps) {
  return (
    <>
      <title>{refused ? 'Please check: ask for a demo' : 'Ask for a demo'}</title>
      <h1>Ask for a demo</h1>
      <p>We write back within one working day.</p>
      <MailForm labels={labels} id={loaderData.id} refused={refused} send="Ask for a demo">
        <Field name="name" autoComplete="name" />
        <Field name="email" type="email" autoComplete="email" />
        <Field name="organisation" autoComplete="organization" optional />
        <Field name="phone" type="tel" autoComplete="tel" optional />
        <Field name="message" rows={4} optional />
      </MailForm>
    </>
  );
}
