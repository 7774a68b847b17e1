// A test scenario for the first deployment of an app together with its Sealpost. The real wrangler uploads both Workers
// to a mock of Cloudflare's API. The uploaded code then runs in workerd, sends a mail and handles a bounce.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import type { TestContext } from 'node:test';
import { run } from '../../npm/lib/run.mjs';
import { connectWebhook, startProvider } from '../../npm/lib/stack.mjs';
import { providerControl, request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { accountEnv, startAccount } from './cloudflare-api.mjs';
import { MAIL_FROM } from './deployed.mjs';
import { startEdge } from './edge.mjs';
import { pooled } from './quick/pool.ts';

export interface App {
  /** The app's folder after `init --in-app`, configured for Resend and the Durable Object. */
  folder: string;
  env: Record<string, string | undefined>;
  /** The shell command that deploys both Workers. */
  command: string;
  /** The environment that it deploys, unless that is the top level. */
  environment?: string;
  /** Makes the deployed app send a mail. Its static files are not served. `sent` collects the provider's requests. */
  send(url: string, sent: unknown[]): Promise<void>;
  /** Matches the line that the app's event handler logs for a bounce. */
  bounceLog: RegExp;
  /** The cron triggers that the deployed app must have. */
  crons?: string[];
}

/** Fails the app's build if it can see one of Sealpost's secrets. */
const SEES_NO_SECRET =
  "for (const name of ['RESEND_API_KEY', 'WEBHOOK_SECRETS', 'SEALPOST_OPERATOR_TOKEN']) if (process.env[name]) throw new Error(name);";

type Scenario = Awaited<ReturnType<typeof startScenario>>;

export async function deployBoth(context: TestContext, app: App): Promise<void> {
  const scenario = await startScenario(context, app);
  const { output, earlyCheckOutput } = await deployWithEarlyCheck(scenario, app.command);
  const { schedules = [] } = scenario.account.workers[scenario.appWorker];
  assert.deepEqual(
    schedules.map(({ cron }: { cron: string }) => cron),
    app.crons ?? [],
  );
  await assertNoSecretLeaked(scenario, output);
  await retryEarlyEvents(scenario, earlyCheckOutput);
  await assertAppHandlesBounce(scenario, app);
}

/** Prepares the app's folder, and starts the mocks of Cloudflare and Resend. `edge` runs the uploaded Workers. */
async function startScenario(context: TestContext, { folder, env, command, environment = '' }: App) {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const edit = (file: string, pattern: RegExp, text: string): void =>
    writeFileSync(join(folder, file), read(file).replace(pattern, text));
  edit('mail/wrangler.toml', /^MAIL_FROM = .*/gm, `MAIL_FROM = "${MAIL_FROM}"`);
  edit('vite.config.ts', /$/, `\n${SEES_NO_SECRET}\n`);
  const suffix = environment && `-${environment}`;
  const sealpostWorker = /^name = "(.*)"/m.exec(read('mail/wrangler.toml'))?.[1] + suffix;
  const appWorker = /^service = "(.*)"/m.exec(read('mail/wrangler.toml'))?.[1] + suffix;

  const home = mkdtempSync(join(tmpdir(), 'sealpost-both-'));
  const account = await startAccount();
  const resend = await startProvider({ home, ratePerSecond: 0 });
  const edge = await startEdge({
    account,
    name: sealpostWorker,
    app: appWorker,
    home,
    resendUrl: resend.url,
    hosts: {},
  });
  context.after(async () => {
    for (const part of [edge, resend, account]) await part.stop();
    rmSync(home, { recursive: true, force: true });
  });
  const secret = `whsec_${randomBytes(32).toString('base64')}`;
  await connectWebhook(resend.url, { url: `${edge.url}/v1/receipts/resend`, secret, auto: true });
  const shellSecrets = {
    RESEND_API_KEY: 're_key',
    WEBHOOK_SECRETS: secret,
    SEALPOST_OPERATOR_TOKEN: 'of_another_deployment',
  };
  const variables = pooled({
    ...env,
    ...accountEnv(account, home, { [`${sealpostWorker}.acme.workers.dev`]: edge.url }),
    ...shellSecrets,
  });
  const PATH = [join(import.meta.dirname, 'quick'), join(folder, 'node_modules', '.bin'), env.PATH].join(delimiter);
  const assertCommand = async (line: string, expectedCode: number, pattern: RegExp): Promise<string> => {
    // The deploy command uses the real npx and its own process, because it shares its terminal with the app's build.
    // The other commands use the faster process pool.
    const processVariables = line === command ? { SEALPOST_TEST_OWN_PROCESS: 'true' } : { PATH };
    const { code, stdout } = await run('sh', ['-c', `exec 2>&1; ${line}`], {
      cwd: folder,
      env: { ...variables, ...processVariables },
    });
    assert.equal(code, expectedCode, stdout);
    assert.match(stdout, pattern);
    return stdout;
  };
  const readSaved = () => JSON.parse(read(`mail/.sealpost/deployed${suffix}.json`));
  const check = `npx sealpost check ${environment}`;
  return { check, account, resend, edge, sealpostWorker, appWorker, secret, assertCommand, readSaved };
}

/**
 * The uploads are Sealpost, the app, and Sealpost again with its binding to the app. `sealpost check` sends a mail just
 * before the third upload, when its events cannot be delivered yet.
 */
async function deployWithEarlyCheck(scenario: Scenario, command: string) {
  const { account, sealpostWorker, appWorker, assertCommand, check } = scenario;
  const uploads: string[] = [];
  let earlyCheck = Promise.resolve('');
  account.beforeUpload = async (worker: string) => {
    uploads.push(worker);
    if (uploads.length === 3)
      earlyCheck = assertCommand(check, 1, /stopped at "app".*handler_missing.*has not bound it yet/);
    // A failure must not break the upload. It is thrown below, where `earlyCheck` is awaited again.
    await earlyCheck.catch(() => {});
  };
  const output = await assertCommand(command, 0, /^events +go to MailEvents/m);
  assert.deepEqual(uploads, [sealpostWorker, appWorker, sealpostWorker]);
  assert.doesNotMatch(output, /producerToken|RESEND_BASE_URL|^\d\. (The app|Once|At https)|^warning/m);
  return { output, earlyCheckOutput: await earlyCheck };
}

async function assertNoSecretLeaked({ account, appWorker, secret, readSaved }: Scenario, output: string) {
  const { operatorToken, producerToken, keySecrets, recipientSecret } = readSaved();
  const { metadata, modules } = account.workers[appWorker];
  const uploaded =
    JSON.stringify(metadata) + (await Promise.all(modules.map(([, file]: [string, File]) => file.text())));
  for (const value of [operatorToken, producerToken, keySecrets, recipientSecret, secret])
    assert.ok(!(uploaded + output).includes(value), 'a secret is out');
}

async function retryEarlyEvents({ edge, assertCommand, readSaved, check }: Scenario, earlyCheckOutput: string) {
  const { operatorToken } = readSaved();
  const getAsOperator = async (path: string) =>
    (await request(edge.url + path, { headers: { authorization: `Bearer ${operatorToken}` } })).body;
  // The failed check printed its mail's id and a command that retries the events.
  const [, id, retry] = /^recorded +(\w+).*`(npx sealpost events retry.*?)`/ms.exec(earlyCheckOutput) ?? [];
  await assertCommand(`unset SEALPOST_OPERATOR_TOKEN; ${retry} --yes`, 0, /\d/);
  await assertCommand(check, 0, /^app +The app's endpoint accepted/m);
  // The app must accept both events of that mail: sent and delivered.
  await until(async () => {
    const { timeline } = await getAsOperator(`/v1/intents/${id}/timeline`);
    return timeline.flatMap(({ outcome }: { outcome?: string }) => outcome ?? []).join() === 'accepted,accepted';
  });
}

async function assertAppHandlesBounce({ resend, edge, secret }: Scenario, { send, bounceLog }: App) {
  // Reconnect without `auto`, so that the mock provider does not report the next mail as delivered.
  await connectWebhook(resend.url, { url: `${edge.url}/v1/receipts/resend`, secret });
  await send(await edge.appUrl(), edge.toResend);
  // The app's mail is the third, because each of the two runs of `check` sent one.
  const provider = providerControl(resend.url);
  const mail = await until(async () => (await provider.accepted())[2]);
  await provider.deliver({
    id: mail.id,
    type: 'email.bounced',
    data: { bounce: { type: 'Permanent', subType: 'General', message: '550 5.1.1 No such user' } },
  });
  await until(() => {
    assert.match(edge.logs.join('\n'), bounceLog);
    return true;
  });
}
