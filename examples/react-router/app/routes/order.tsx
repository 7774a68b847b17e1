import { redirect } from 'react-router';
import { bareAddress } from 'sealpost';
import { NO_ANSWER } from '../forms';
import { ADDRESS, CHECK, HIDDEN_FIELD, refuse, SENT_BEFORE, take } from '../forms.server';
import { storeOrder } from '../orders.server';
import { Choice, Field, keepWords, MailForm } from '../parts/form';
import type { Route } from './+types/order';

const PRODUCTS = ['Workbook, €18', 'Workshop ticket, €90'];

const FORM_ID = /^[\w-]{8,64}$/;

export function loader() {
  return { id: crypto.randomUUID() };
}

export async function action({ request }: Route.ActionArgs) {
  return take(request, async (words) => {
    const { id = '', product = '' } = words;
    const email = bareAddress(words.email);
    const withNewId = { ...words, id: crypto.randomUUID() };
    const fields = {
      ...(!PRODUCTS.includes(product) && { product: 'Please choose a product.' }),
      // Sealpost sees the address only after the response, so the page itself has to catch a typing error.
      ...(!email && { email: ADDRESS }),
    };
    if (words.leaveEmpty) return refuse(422, { words, problem: HIDDEN_FIELD, fields: {} });
    if (!FORM_ID.test(id)) return refuse(422, { words: withNewId, problem: CHECK, fields });
    if (!email || Object.keys(fields).length > 0) return refuse(422, { words, problem: CHECK, fields });

    const stored = await storeOrder({ id, email, product }).catch(console.error);
    if (!stored) return refuse(503, { words, problem: NO_ANSWER, fields: {} });
    if (stored.email !== email || stored.product !== product) {
      return refuse(409, { words: withNewId, problem: SENT_BEFORE, fields: {} });
    }
    return redirect('/order/thanks');
  });
}

export const clientAction = (sent: Route.ClientActionArgs) => keepWords(sent);

const labels = { product: 'Product', email: 'Email' };

export default function Order({ loaderData, actionData: refused }: Route.ComponentProps) {
  return (
    <>
      <title>{refused ? 'Please check: place an order' : 'Place an order'}</title>
      <h1>Place an order</h1>
      <p>This is an example, so nothing is charged.</p>
      <MailForm labels={labels} id={loaderData.id} refused={refused} send="Place the order">
        <Choice name="product" choices={PRODUCTS.map((product) => [product, product])} />
        <Field name="email" type="email" autoComplete="email" hint="We send the receipt to this address." />
      </MailForm>
    </>
  );
}
