// Tests that the Worker in workerd posts events to an app's webhook without waiting for the cron trigger, which these
// tests never fire. Each signature is verified by Resend's SDK, and by our client inside an app's Worker.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { suite, test } from 'node:test';
import { Resend } from 'resend';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { buildClient, clientModule } from '../../scripts/lib/client-build.mjs';
import { STEADY } from './checks.mjs';
import { startStack, until } from './harness.mjs';
import { freePort } from './ports.mjs';
import { startRuntime } from './runtime.mjs';

await buildClient();
const { createClient } = await import(clientModule);

/**
 * The two ways to reach an app's webhook. Each returns options for `startStack`, and calls its first argument with the
 * path, headers and body of every webhook request.
 */
const TRANSPORTS = {
  async 'by its address'(onRequest, context) {
    const app = await serve('127.0.0.1:0', async (request, response) => {
      onRequest(request.url, new Headers(request.headers), String(await bodyOf(request)));
      response.end();
    });
    context.after(() => app.close());
    return { webhookUrl: `${app.url}/` };
  },
  async 'by a service binding'(onRequest) {
    const APP_WEBHOOK = async (request) => {
      onRequest(new URL(request.url).pathname, request.headers, await request.text());
      return new Response();
    };
    return { services: { APP_WEBHOOK } };
  },
};

const TOKEN_APP = join(import.meta.dirname, 'token-app');

/** Starts the Worker in token-app/, which stops with the stack. Returns a function that posts to that Worker. */
async function startApp({ home, secrets, parts }) {
  const port = await freePort();
  const modules = { config: join(TOKEN_APP, 'wrangler.toml'), main: clientModule, front: join(TOKEN_APP, 'index.mjs') };
  const variables = { SEALPOST_TOKEN: secrets.producerToken, SEALPOST_WEBHOOK_SECRET: secrets.appWebhookSecret };
  // The stack stops everything in `parts`, in order.
  parts.unshift(await startRuntime({ home, name: 'app', ...modules, port, variables }));
  return async (path, body, headers) =>
    (await fetch(`http://127.0.0.1:${port}${path}`, { method: 'POST', body, headers })).json();
}

suite('an app receives events about its mails', { concurrency: 2 }, () => {
  for (const [transport, connect] of Object.entries(TRANSPORTS)) {
    test(`${transport}, and the feed has the same events`, async (context) => {
      const calls = [];
      const options = await connect((path, headers, payload) => calls.push({ path, headers, payload }), context);
      const stack = await startStack({ vars: STEADY, ...options });
      context.after(() => stack.stop());
      const sealpost = createClient({ url: stack.settings.workerUrl, token: stack.secrets.producerToken });
      const postToApp = await startApp(stack);
      const waitForEvent = async (type) => {
        const call = await until(() => calls.find(({ payload }) => JSON.parse(payload).type === type), {
          what: `the app receives ${type}`,
        });
        const headers = Object.fromEntries(
          ['id', 'timestamp', 'signature'].map((name) => [name, call.headers.get(`svix-${name}`)]),
        );
        const event = new Resend('re_unused').webhooks.verify({
          payload: call.payload,
          headers,
          webhookSecret: stack.secrets.appWebhookSecret,
        });
        assert.deepEqual([call.path, headers.id], ['/', event.id]);
        assert.match(call.headers.get('user-agent'), /^sealpost\//);
        const signature = [...call.headers].filter(([name]) => name.startsWith('svix-'));
        assert.deepEqual(await postToApp('/webhook', call.payload, signature), event);
        assert.match(await postToApp('/webhook', call.payload), /lacks svix-id/);
        return event;
      };

      // The three events below each originate in a different handler: the queue consumer (sent), the provider's webhook
      // (bounced), and an app's request (canceled).
      const notice = {
        family: 'notice',
        to: 'ada@example.org',
        tags: { plan: 'pro' },
        content: { subject: 'Grüße', text: 'Hello.' },
      };
      const intents = [
        { ...notice, idempotencyKey: 'now' },
        { ...notice, idempotencyKey: 'later', delay: 3_600_000 },
      ];
      const [mail, scheduled] = await postToApp('/send', JSON.stringify(intents));
      const sent = await waitForEvent('email.sent');
      assert.deepEqual(
        [sent.data.email_id, sent.data.to, sent.data.subject, sent.data.tags],
        [mail.id, [notice.to], 'Grüße', notice.tags],
      );

      // Connect the mock provider's webhook to the Worker, and have it report a bounce.
      await stack.webhooks();
      const bounce = { type: 'Transient', subType: 'MailboxFull', message: 'Full.' };
      await stack.deliver((await stack.accepted())[0].id, 'email.bounced', { bounce });
      const bounced = await waitForEvent('email.bounced');
      assert.deepEqual([bounced.data.email_id, bounced.data.bounce], [mail.id, bounce]);

      // The feed is `GET /v1/events`. A page size of 1 makes the client follow its cursor.
      const feed = sealpost.events({ limit: 1 });
      assert.deepEqual(await Array.fromAsync(feed), [sent, bounced]);
      await sealpost.cancel(scheduled.id);
      const canceled = await waitForEvent('sealpost.canceled');
      assert.deepEqual(await Array.fromAsync(sealpost.events({ after: feed.cursor })), [canceled]);
    });
  }
});
