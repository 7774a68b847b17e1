// Breaks the part behind each line of `sealpost check`. The real Worker shows where a mail stops, and a scripted one
// gives the responses that are slow to provoke.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkStages } from '../../npm/deploy/check.ts';
import { Environment } from '../../npm/deploy/environment.ts';
import { untilItWorks } from '../../npm/deploy/upload.ts';
import { Failure } from '../../npm/lib/say.mjs';
import { serve } from '../../npm/local/serve.ts';
import { startDns } from '../scripts/dns-server.mjs';
import { startStack } from './harness.mjs';

const WAIT_S = 60;

/** A closed port. Staging's sender is at a reserved domain, which the check does not look up. */
const NO_DNS = '127.0.0.1:1';

function staging(url, vars) {
  const environment = new Environment('staging');
  const { config } = environment;
  environment.config = { ...config, vars: { ...config.vars, PUBLIC_URL: url, ...vars } };
  return environment;
}

/** Returns what the check prints, and then its failure. Its time runs out once it has printed the line `lastLine`. */
async function outputOf({ mock }, environment, tokens, { lastLine, wait = WAIT_S, dnsServer = NO_DNS } = {}) {
  let output = '';
  const [now, write] = [Date.now, process.stdout.write.bind(process.stdout)];
  const runOut = () => mock.method(Date, 'now', () => now() + WAIT_S * 1_000);
  mock.method(process.stdout, 'write', (text, ...rest) => {
    // The test runner writes to the same stream.
    if (!/^[a-z][a-z ]{9} \S/.test(text)) return write(text, ...rest);
    output += text;
    if (text.startsWith(`${lastLine} `)) runOut();
    return true;
  });
  try {
    await checkStages(environment, tokens, { wait: String(wait) }, dnsServer);
    return output;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return output + error.message;
  } finally {
    mock.reset();
  }
}

for (const [database, options] of Object.entries({
  Turso: {},
  "the free plan's Durable Object": {
    isObject: true,
    isGated: false,
    vars: { CLOUDFLARE_PLAN: 'free', SUBREQUEST_BUDGET: 50 },
  },
}))
  test(`check passes only with a queue that works, on ${database}`, async (context) => {
    const stack = await startStack(options);
    context.after(() => stack.stop());
    const check = (how) => outputOf(context, staging(stack.settings.workerUrl), stack.secrets, how);
    await stack.webhooks({ auto: true });

    await stack.knock('drop-messages', { until: Number.MAX_SAFE_INTEGER });
    assert.match(await check({ lastLine: 'queued' }), /\nqueued .*\n.*stopped at "consumed". No consumer/);
    await stack.tick();
    assert.deepEqual(await stack.accepted(), [], 'nothing but the consumer sends this mail');

    await stack.knock('drop-messages', { until: 0 });
    assert.match(await check(), /\nconsumed .*\nsent +resend took it as .*\ndelivered .*\nrelay +last ran at \d.*\n$/);

    await stack.knock('queue', { refuse: true });
    assert.match(await check({ wait: 0 }), /\nrecorded .*\n.*stopped at "queued". The queue .* has not confirmed/);
  });

/** The responses of a Worker that works, by the end of their paths. `http` is a status other than 200. */
const WORKING = {
  health: { status: 'ok', troubles: [], schemaVersion: 1, hasAlarmUrl: true, lastTickAt: '2026-01-01T00:00:00Z' },
  state: { lastBackupAt: 0 },
  intents: { http: 202, intents: [{ id: 'mail' }] },
  mail: { id: 'mail', status: 'sent', claimCount: 1, provider: 'resend', delivery: 'delivered' },
  timeline: { timeline: [{ outcome: 'accepted', text: 'It was accepted.' }] },
};

const sweep = (sweptAt, isOverdue) => ({ health: { sweeps: [{ app: 'shop', sweptAt, isOverdue }] } });
const troubled = (trouble, more) => ({ health: { http: 503, status: 'troubled', troubles: [trouble], ...more } });
const unread = (trouble) => troubled(trouble, { schemaVersion: undefined });
const unsent = (status, cause, claimCount) => ({ mail: { status, cause, claimCount, delivery: null } });
const appEvent = (outcome) => ({ timeline: { timeline: [{ outcome, text: 'http_500' }] } });
const LOW_ROWS = { written: 9, read: 0, writtenLimit: 10, readLimit: 10, isLow: true };

/** What differs from `WORKING`, and what the check must then print. */
const BROKEN = [
  [{ health: { http: 503, code: 'setting_invalid' } }, /^The check stopped at "worker".*503 to everything/],
  [{ health: { version: '0.0.1' } }, /^The check stopped at "worker".*0\.0\.1.*`npx sealpost deploy staging` first/],
  [{ health: { version: '999.0.0' } }, /^The check stopped at "worker".*Install sealpost 999\.0\.0/],
  [{ health: { schemaVersion: undefined } }, /^The check stopped at "worker".*refuses the operator token/],
  [troubled('producer_door_closed'), /^The check stopped.*token add NAME --app --env staging`/],
  [unread('database_refused'), /^The check stopped.*database_refused/],
  [unread('database_busy'), /^The check stopped.*\(database_busy\)\.$/],
  [unread('database_row_shape'), /^The check stopped.*database_row_shape/],
  [{ health: { database: { dayRows: LOW_ROWS } } }, /\ndatabase .*\nwarning .*rows run short/],
  [{ state: { lastBackupAt: null } }, /\nbackup +none is recorded.*--env staging`/],
  [{ state: { http: 403, lastBackupAt: undefined } }, /\ndatabase .*\nalarms /],
  [{ health: { hasAlarmUrl: false } }, /\nalarms +reach nobody: ALARM_URL is not set/],
  [troubled('alarms_unheard'), /\nalarms +reach nobody: ALARM_URL does not accept/],
  [{ health: { project: { families: {}, templates: {} } } }, /\nwarning .*not those of this folder/],
  [{ intents: { http: 422, code: 'family_unknown' } }, /stopped at "recorded".*did not take/],
  [{ intents: { http: 422, code: 'invalid', errors: [{ code: 'family_not_allowed', path: '' }] } }, /with --family/],
  [{ intents: { http: 503, code: 'database_ambiguous' } }, /stopped at "recorded".*did not confirm/],
  [{ mail: { http: 503 } }, /\nrecorded .*\n.*stopped at "worker".*cannot be read/],
  [unsent('suppressed', 'recipient_limit', 0), /stopped at "queued". The email is suppressed/],
  [unsent('pending', 'held', 0), /stopped at "queued". The email is pending \(held/],
  [unsent('enqueued', 'published', 1), /stopped at "sent". The email is enqueued/],
  [unsent('failed', 'refused', 1), /stopped at "sent". The email is failed/],
  [{ mail: { provider: 'smtp' } }, /\nsent +smtp took it\nfallback .*names resend first\.\ndelivered +is not known/],
  [{ mail: { delivery: null } }, /stopped at "delivered".*no event came/],
  [{ mail: { delivery: 'bounced' } }, /stopped at "delivered". The email is bounced/],
  [appEvent('refused'), /stopped at "app". http_500/],
  [appEvent('on_its_way'), /stopped at "app".*sealpost events --env staging`/],
  [appEvent('in_feed'), /\napp +no endpoint takes/],
  [{ timeline: { http: 503 } }, /\ndelivered .*\n.*stopped at "worker".*cannot be read/],
  [{ health: { sweeps: [] } }, /\nsweep +no app has reported one/],
  [sweep('2027-01-04T09:00:00.000Z', false), /\nsweep +the app shop last swept at 2027-01-04T09:00/],
  [sweep(null, false), /\nsweep +the app shop has not swept yet\. If its cron trigger/],
  [sweep(null, true), /\nwarning +the app shop has not swept yet, .*cron trigger.*\nrelay /s],
  [troubled('relay_stopped'), /stopped at "relay"/],
  [troubled('relay_never_ran', { lastTickAt: null }), /\nrelay +has not run yet/],
  [
    troubled('relay_never_ran', { lastTickAt: null, isFirstTickOverdue: true }),
    /stopped at "relay". It has never run.*\n {2}npx sealpost tick --yes --env staging$/,
  ],
  // No response shows whether the chat listens, or whom the Worker may mail.
  [{}, /\nalarms +ALARM_URL is set; the check posts nothing.*\nrecipients if this wrangler.toml is deployed/s],
];

test('check and deploy say no more than the responses of the Worker show', async (context) => {
  let changes;
  const { url, close } = await serve('127.0.0.1:0', async (call, response) => {
    const name = call.url.split('/').at(-1);
    const { http = 200, ...body } = { ...WORKING[name], ...changes[name] };
    response.writeHead(http).end(JSON.stringify(body));
  });
  context.after(close);
  const environment = staging(url, { APP_WEBHOOK_URL: `${url}/hook`, FALLBACK_PROVIDER: 'smtp' });
  const tokens = { operatorToken: 'a', producerToken: 'b' };
  for (const [broken, expected] of BROKEN) {
    changes = broken;
    assert.match(await outputOf(context, environment, tokens, { wait: 0 }), expected);
  }

  // Without anybody to mail, nothing shows that sending works.
  changes = {};
  const withNoReply = staging(url, { PROVIDER: 'smtp', MAIL_FROM: 'noreply@acme.example' });
  assert.match(await outputOf(context, withNoReply, tokens), /\nSending was not checked.*\n.*check staging --to /);

  // A missing DNS record is reported before the mail is sent, and does not stop the check.
  const dns = await startDns(context, { 'acme.com': [] });
  const withSender = staging(url, { MAIL_FROM: 'mail@acme.com' });
  assert.match(
    await outputOf(context, withSender, tokens, { wait: 0, dnsServer: dns.address }),
    /\nwarning +acme\.com has no DMARC record.*\nrecorded .*\nrelay +last ran [^\n]*\n$/s,
  );

  for (const [trouble, expected] of [
    ['database_busy', /too busy/],
    ['database_constraint', /cannot read its database/],
    ['database_closed', /`npx sealpost check staging`/],
  ]) {
    changes = troubled(trouble, { deployment: 'new' });
    const deploying = { environment, url, id: 'new', waitMs: 0, databasePlan: {}, shell: {} };
    await assert.rejects(untilItWorks(deploying), expected);
  }
});
