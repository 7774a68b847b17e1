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
  /** Makes the deployed app send a mail. Its static files are not served. `sent` collects the provider's requests. */
  send(url: string, sent: unknown[]): Promise<void>;
  /** Matches the line that the app's event handler logs for a bounce. */
  heard: RegExp;
}

/** Fails the app's build if it can see one of Sealpost's secrets. */
const SEES_NO_SECRET =
  "for (const name of ['RESEND_API_KEY', 'WEBHOOK_SECRETS', 'SEALPOST_OPERATOR_TOKEN']) if (process.env[name]) throw new Error(name);";

export async function deployBoth(
  context: TestContext,
  { folder, env, command, send, heard: bounceLog }: App,
): Promise<void> {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const edit = (file: string, pattern: RegExp, text: string): void =>
    writeFileSync(join(folder, file), read(file).replace(pattern, text));
  edit('mail/wrangler.toml', /^MAIL_FROM = .*/m, `MAIL_FROM = "${MAIL_FROM}"`);
  edit('vite.config.ts', /$/, `\n${SEES_NO_SECRET}\n`);
  // The names of Sealpost's Worker and of the app's Worker.
  const [name, app] = [/^name = "(.*)"/m, /^service = "(.*)"/m].map(
    (pattern) => pattern.exec(read('mail/wrangler.toml'))?.[1] ?? '',
  );

  const home = mkdtempSync(join(tmpdir(), 'sealpost-both-'));
  const account = await startAccount();
  const resend = await startProvider({ home, ratePerSecond: 0 });
  const edge = await startEdge({ account, name, app, home, resendUrl: resend.url, hosts: {} });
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
    ...accountEnv(account, home, { [`${name}.acme.workers.dev`]: edge.url }),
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

  // The uploads are Sealpost, the app, and Sealpost again with its binding to the app. Send a mail just before the
  // third upload, when its events cannot be delivered yet. They are retried below.
  const uploads: string[] = [];
  let earlyCheck = Promise.resolve('');
  account.beforeUpload = async (worker: string) => {
    if (uploads.push(worker) === 3)
      earlyCheck = assertCommand('npx sealpost check', 1, /stopped at "app".*handler_missing.*has not bound it yet/);
    // A failure must not break the upload. It is thrown below, where `earlyCheck` is awaited again.
    await earlyCheck.catch(() => {});
  };
  const output = await assertCommand(command, 0, /No token is needed for .*\nEvents go to MailEvents/);
  assert.deepEqual(uploads, [name, app, name]);
  assert.doesNotMatch(output, /producerToken|RESEND_BASE_URL|Left to do|^warning/m);
  const { operatorToken, producerToken, keySecrets, recipientSecret } = JSON.parse(
    read('mail/.sealpost/deployed.json'),
  );
  const { metadata, modules } = account.workers[app];
  const uploaded =
    JSON.stringify(metadata) + (await Promise.all(modules.map(([, file]: [string, File]) => file.text())));
  for (const value of [operatorToken, producerToken, keySecrets, recipientSecret, secret])
    assert.ok(!(uploaded + output).includes(value), 'a secret is out');

  const getAsOperator = async (path: string) =>
    (await request(edge.url + path, { headers: { authorization: `Bearer ${operatorToken}` } })).body;
  // The failed check printed its mail's id and a command that retries the events.
  const [, id, retry] = /^recorded +(\w+).*`(npx sealpost retry-events.*?)`/ms.exec(await earlyCheck) ?? [];
  await assertCommand(`unset SEALPOST_OPERATOR_TOKEN; ${retry} --yes`, 0, /\d/);
  await assertCommand('npx sealpost check', 0, /^app +The app's endpoint accepted/m);
  // The app must accept both events of that mail: sent and delivered.
  await until(async () => {
    const { timeline } = await getAsOperator(`/v1/intents/${id}/timeline`);
    return timeline.flatMap(({ outcome }: { outcome?: string }) => outcome ?? []).join() === 'accepted,accepted';
  });

  // Reconnect without `auto`, so that the mock provider does not report the next mail as delivered.
  await connectWebhook(resend.url, { url: `${edge.url}/v1/receipts/resend`, secret });
  await send(await edge.appUrl(), edge.toResend);
  // The app's mail is the third, because each of the two runs of `check` sent one.
  const provider = providerControl(resend.url);
  const mail = await until(async () => (await provider.accepted())[2]);
  await provider.deliver({
    id: mail.id,
    type: 'email.bounced',
    data: { bounce: { type: 'Permanent', subType: 'General', message: 'No such mailbox.' } },
  });
  // `until` retries while the assertion throws, and needs a truthy result to stop.
  await until(() => assert.match(edge.logs.join('\n'), bounceLog) ?? true);
}
