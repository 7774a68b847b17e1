// The recipes of examples/recipes, each followed from the app to the inbox and back.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { Resend } from 'resend';
import { nativeTargetDir, nodeModule, pinnedNode, root } from '../../../npm/lib/paths.mjs';
import { run } from '../../../npm/lib/run.mjs';
import { until } from '../../e2e/harness.mjs';
import { withId } from './project.mjs';

const FOLDER = join(root, 'examples', 'recipes');

/** Nothing listens here: requests go straight to better-auth's handler. */
const APP_URL = 'http://127.0.0.1:1';

/** Resolves with a client and an address whose owner has complained about an ordinary mail, and gets no more of those. */
async function afterComplaint(project) {
  const resend = new Resend(project.producerToken, { baseUrl: project.workerUrl });
  const email = `${randomUUID()}@example.org`;
  const news = async () => (await resend.emails.send({ from: 'news@acme.test', to: email, subject: 'News', text: 'News.' })).data.id;
  const ends = (id, event) => until(async () => (await resend.emails.get(id)).data.last_event === event, { what: `the mail is ${event}` });
  const first = await news();
  await project.provider.deliver({ id: (await project.arrived(withId(first))).id, type: 'email.complained' });
  await ends(first, 'complained');
  await ends(await news(), 'suppressed');
  return { resend, email };
}

export const RECIPES = {
  async 'React Email: HTML and text arrive once, after a complaint about other mail too'(project) {
    const { resend, email } = await afterComplaint(project);
    // Node reads no JSX. Inside the checkout, so that it finds its packages.
    const outfile = join(nativeTargetDir, 'recipes', 'react-email.mjs');
    await build({ entryPoints: [join(FOLDER, 'react-email.tsx')], outfile });
    const { sendDownloadReady } = await import(pathToFileURL(outfile));
    const download = { id: 'd1', email, name: 'Zoë <3', url: 'https://acme.test/d1?a=1&b=2' };
    const id = await sendDownloadReady(resend, download);
    assert.equal(await sendDownloadReady(resend, download), id);
    const { html, text } = await project.arrived(withId(id));
    assert.match(html, /^<!DOCTYPE html.*Zoë &lt;3.*href="https:\/\/acme\.test\/d1\?a=1&amp;b=2"/s);
    assert.match(text, /^Hello Zoë <3, .*https:\/\/acme\.test\/d1\?a=1&b=2$/s);
  },

  async 'better-auth: the links and the code in the inbox work, after a complaint about other mail too'(project) {
    const { resend, email } = await afterComplaint(project);
    const { betterAuth } = await import('better-auth');
    const { memoryAdapter } = await import('better-auth/adapters/memory');
    const { authMails } = await import('../../../examples/recipes/better-auth.ts');
    // The variable would outweigh the option.
    process.env.BETTER_AUTH_TELEMETRY = '0';
    const database = memoryAdapter({ user: [], session: [], account: [], verification: [] });
    const auth = betterAuth({
      baseURL: APP_URL,
      secret: randomUUID(),
      database,
      telemetry: { enabled: false },
      logger: { disabled: true },
      ...authMails(resend),
    });
    const post = (path, body) =>
      auth.handler(new Request(`${APP_URL}/api/auth${path}`, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }));
    const inInbox = async (subject) => (await project.arrived((mail) => mail.to[0] === email && mail.subject === subject)).text.split('\n')[1];
    const follow = async (subject) => auth.handler(new Request(await inInbox(subject)));
    const signedIn = async ({ headers }) => {
      const cookie = headers.getSetCookie().map((each) => each.split(';')[0]);
      return (await auth.api.getSession({ headers: new Headers({ cookie: cookie.join('; ') }) }))?.user.email;
    };
    const signIn = async (password) => signedIn(await post('/sign-in/email', { email, password }));

    // The answer to the first call is lost.
    const fetchRequest = resend.fetchRequest;
    let calls = 0;
    resend.fetchRequest = async (...args) => {
      const answer = await fetchRequest.apply(resend, args);
      calls += 1;
      return calls === 1 ? { data: null, error: { name: 'application_error', statusCode: null } } : answer;
    };
    await post('/sign-up/email', { email, name: 'Ada', password: 'first password' });
    assert.deepEqual([calls, await signIn('first password')], [2, undefined]);
    await follow('Confirm your address');
    assert.equal(await signIn('first password'), email);

    await post('/request-password-reset', { email, redirectTo: '/reset' });
    const token = new URL((await follow('Reset your password')).headers.get('location'), APP_URL).searchParams.get('token');
    await post('/reset-password', { token, newPassword: 'second password' });
    assert.deepEqual([await signIn('first password'), await signIn('second password')], [undefined, email]);

    await post('/sign-in/magic-link', { email });
    assert.equal(await signedIn(await follow('Your sign-in link')), email);

    await post('/email-otp/send-verification-otp', { email, type: 'sign-in' });
    assert.equal(await signedIn(await post('/sign-in/email-otp', { email, otp: await inInbox('Your code') })), email);

    const subjects = (await resend.emails.list({ limit: 5 })).data.data.map(({ subject }) => subject);
    assert.deepEqual(subjects, ['Your code', 'Your sign-in link', 'Reset your password', 'Confirm your address', 'News']);
  },

  async 'the recipes have the right types, and the docs quote the one for a service binding'() {
    const { code, stdout } = await run(pinnedNode, [nodeModule('typescript', 'bin', 'tsc'), '--project', FOLDER]);
    assert.equal(code, 0, stdout);
    assert.ok(readFileSync(join(root, 'docs', 'from-resend.md'), 'utf8').includes(readFileSync(join(FOLDER, 'service-binding.ts'), 'utf8')));
  },
};
