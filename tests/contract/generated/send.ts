// What an app writes that has only docs/openapi.json. The test generates `sealpost-api` and compiles this file against it.
import createClient from 'openapi-fetch';
import type { paths } from 'sealpost-api';

/** Sends one mail as an intent and one through Resend's API, and has a third one refused. */
export async function send(
  baseUrl: string,
  token: string,
  to: string,
): Promise<{ ids: (string | undefined)[]; refused: string | undefined }> {
  const client = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });
  const content = { subject: 'From a generated client', text: 'Good news.' };
  const intent = await client.POST('/v1/intents', {
    body: { intents: [{ family: 'notice', idempotencyKey: to, to, content }] },
  });
  const email = await client.POST('/emails', { body: { to, ...content } });
  // @ts-expect-error: an intent has a recipient.
  const { error } = await client.POST('/v1/intents', {
    body: { intents: [{ family: 'notice', idempotencyKey: to, content }] },
  });
  return { ids: [intent.data?.intents[0]?.id, email.data?.id], refused: error?.errors?.[0]?.code };
}
