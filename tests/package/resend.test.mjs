// Tests that an app can move from Resend to Sealpost without changing its SDK. It runs the cases of resend/calls.mjs
// with each official SDK, and the examples of examples/recipes/, against one project under `sealpost dev`.
import { after, before, suite, test } from 'node:test';
import { Unavailable } from '../clients/sqld-server.mjs';
import { reachAndResetLimit } from '../e2e/local-limit.ts';
import { sendWaitingMails } from '../e2e/local-waiting.ts';
import { CALLS } from './resend/calls.mjs';
import { startProject } from './resend/project.mjs';
import { RECIPES } from './resend/recipes.mjs';
import { connectNewest, connectVersion66, pythonConnector, startApp } from './resend/sdks.mjs';

suite("Resend's SDKs", () => {
  let project;
  let app;

  before(async () => {
    project = await startProject();
    app = await startApp(project.home);
  });

  after(async () => {
    await app?.stop();
    await project?.stop();
  });

  /** Runs all cases with three clients: one for the mock of Resend, one for Sealpost, and one with a wrong key. */
  async function makeCalls(context, connect, baseUrl = project.workerUrl) {
    const direct = await connect(project.providerUrl, project.providerKey);
    const viaSealpost = await connect(baseUrl, project.producerToken);
    const withWrongKey = await connect(baseUrl, project.providerKey);
    for (const [title, calls] of Object.entries(CALLS))
      await context.test(title, () => calls({ project, direct, viaSealpost, withWrongKey }));
  }

  test('Node, the newest', (context) => makeCalls(context, connectNewest));
  test('Node, 6.6', (context) => makeCalls(context, connectVersion66));
  test('in a Worker, by URL', (context) => makeCalls(context, app.connect));
  // An empty base URL selects the service binding.
  test('in a Worker, by a service binding', (context) => makeCalls(context, app.connect, ''));

  test("Resend's SDK for Python", async (context) => {
    try {
      await makeCalls(context, await pythonConnector(context));
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error;
      context.skip(error.message);
    }
  });

  for (const [title, runRecipe] of Object.entries(RECIPES)) test(title, () => runRecipe(project));

  // These scenarios are here only to reuse the running stack.
  test('`dev` with Turso lists the emails that wait, and sends one at once', () => sendWaitingMails(project));
  test('`dev` with Turso reports a code over the recipient limit, and its inbox resets the count', () =>
    reachAndResetLimit(project, project.readOutput));
});
