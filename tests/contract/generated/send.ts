// Example code of an app that uses a client generated from docs/openapi.json. openapi.test.mjs generates the types
// (`sealpost-api`), compiles this file against them, and runs it.
import createClient from 'openapi-fetch';
import type { paths } from 'sealpost-api';

/** Sends one mail through `/v1/intents` and one through `/emails`, then makes an invalid request for its error code. */
export async function send(
  baseUrl: string,
  token: string,
  to: string,
): Promise<{ ids: (string | undefined)[]; errorCode: string | undefined }> {
  const client = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });
  const content = { subject: 'From a generated client', text: 'Good news.' };
  const intent = await client.POST('/v1/intents', {
    body: { intents: [{ family: 'notice', idempotencyKey: to, to, content }] },
  });
  const email = await client.POST('/emails', { body: { to, ...content } });
  const { error } = await client.POST('/v1/intents', {
    // @ts-expect-error: the required field `to` is missing on purpose.
    body: { intents: [{ family: 'notice', idempotencyKey: to, content }] },
  });
  return { ids: [intent.data?.intents[0]?.id, email.data?.id], errorCode: error?.errors?.[0]?.code };
}
