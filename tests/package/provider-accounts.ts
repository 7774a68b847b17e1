// Mocks of what an account in use has at Resend and at SES: webhooks with a plan's limit, and a default configuration
// set. They follow Resend's OpenAPI document and public reports. The wording of Resend's refusal is a guess.
import { randomBytes, randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { TestContext } from 'node:test';
import { bodyOf, serve } from '../../npm/local/serve.ts';

type Reply = [status: number, body: object, headers?: Record<string, string>];

/** Starts a server for one test, and returns its URL. */
export async function startJsonServer(
  context: TestContext,
  respond: (request: IncomingMessage, body: object) => Reply,
): Promise<string> {
  const { url, close } = await serve('127.0.0.1:0', async (request, response) => {
    const [status, body, headers] = respond(request, JSON.parse(String(await bodyOf(request)) || '{}'));
    response.writeHead(status, headers).end(JSON.stringify(body));
  });
  context.after(close);
  return url;
}

export const FULL_KEY = 're_full';

export const newWebhook = (fields: object) => ({
  id: randomUUID(),
  status: 'enabled',
  events: ['email.bounced'],
  signing_secret: `whsec_${randomBytes(32).toString('base64')}`,
  ...fields,
});

/** Tests may change `webhooks`, the plan's `limit`, and `failsWith`, the status of every write. */
export async function startResendAccount(context: TestContext, webhooks: ReturnType<typeof newWebhook>[] = []) {
  const account = { webhooks, limit: 1, failsWith: 0 };
  const url = await startJsonServer(context, ({ method, url = '', headers }, body) => {
    if (headers.authorization !== `Bearer ${FULL_KEY}`) return [401, { name: 'restricted_api_key' }];
    if (method !== 'GET' && account.failsWith) return [account.failsWith, { message: 'Try again later.' }];
    if (method === 'POST') {
      if (account.webhooks.length >= account.limit) return [403, { message: 'Your plan allows no more webhooks.' }];
      const made = newWebhook(body);
      account.webhooks.push(made);
      return [201, made];
    }
    if (url.includes('?')) return [200, { data: account.webhooks.map(({ signing_secret: _, ...listed }) => listed) }];
    const found = account.webhooks.find(({ id }) => url === `/webhooks/${id}`);
    if (found && method === 'DELETE') account.webhooks.splice(account.webhooks.indexOf(found), 1);
    return found ? [200, Object.assign(found, body)] : [404, { name: 'not_found' }];
  });
  return Object.assign(account, { url });
}

/** SES authorises each send against the sender's identity and its default set. Tests set the policy's `resources`. */
export async function startSesAccount(context: TestContext) {
  const account = { resources: [] as string[] };
  const needed = ['identity/acme.example', 'configuration-set/my-first-configuration-set'].map(
    (resource) => `arn:aws:ses:eu-west-1:123456789012:${resource}`,
  );
  const url = await startJsonServer(context, () => {
    const patterns = account.resources.map((resource) => new RegExp(`^${resource.replaceAll('*', '.*')}$`));
    const denied = needed.find((resource) => !patterns.some((pattern) => pattern.test(resource)));
    if (!denied) return [200, { MessageId: randomUUID() }];
    const message = `User \`sealpost' is not authorized to perform \`ses:SendRawEmail' on resource \`${denied}'`;
    return [403, { message }, { 'x-amzn-errortype': 'AccessDeniedException' }];
  });
  return Object.assign(account, { url });
}
