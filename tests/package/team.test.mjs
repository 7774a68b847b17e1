// Tests deployments from CI and from a colleague's machine, and after a deletion or rollback. Mails go through SES,
// which has no idempotency keys, so that a duplicate would show in `sent`. The real wrangler uploads to a mock of
// Cloudflare (`account`), and `edge` runs the uploaded Worker.
//
// `says(line, code, ...patterns)` runs a shell line and asserts its exit code and output. `printed(output, text)` finds
// the suggested command that contains `text`. `project.kept()` reads the tokens and secrets that `deploy` has saved in
// .sealpost/deployed.json.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cpSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite, test } from 'node:test';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { MAIL_FROM, STAGING } from './deployed.mjs';
import { newProject, printed } from './project.mjs';

const AWS = 'AWS_ACCESS_KEY_ID=AKIAEXAMPLE AWS_SECRET_ACCESS_KEY=secret';
const random = () => randomBytes(32).toString('base64');

/** Wraps a shell line so that it runs as in a fresh clone, without the files that earlier commands have saved. */
const inClone = (line) => `export SEALPOST_HOME="$PWD/clone"; ${line}; ended=$?; rm -rf clone; exit $ended`;

async function teamProject(context) {
  const project = await newProject(context, {
    init: `--env staging --database cloudflare --provider ses --from '${MAIL_FROM}'`,
  });
  const sent = [];
  const ses = await serve('127.0.0.1:0', async (call, response) => {
    const [, name] = /(\w+)@example\.org/.exec(await bodyOf(call));
    response.end(JSON.stringify({ MessageId: `ses-${sent.push(name)}` }));
  });
  context.after(ses.close);
  const edge = await project.edge('sealpost');
  project.set({ SES_REGION: 'eu-west-1', PUBLIC_URL: 'https://sealpost.acme.workers.dev' });
  project.set({ SES_REGION: 'eu-west-1' }, STAGING);
  /** Adds a variable to wrangler.toml. */
  const add = (line) => project.edit('\n[vars]', `\n[vars]\n${line}`);
  add(`SES_URL = "${ses.url}"`);
  /** Submits the mail to `name`; a repetition is a duplicate. Returns the mail's state, or the HTTP error status. */
  async function post(name, token = project.kept().producerToken) {
    const intents = [
      {
        family: 'notice',
        idempotencyKey: name,
        to: `${name}@example.org`,
        content: { subject: 'Hello', text: 'Hello' },
      },
    ];
    const { status, body } = await request(`${edge.url}/v1/intents`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}` },
      body: { intents },
    });
    return body.intents?.[0] ?? status;
  }
  const sends = (name, token) =>
    until(async () => (await post(name, token)).status === 'sent', { what: `the mail to ${name} is sent` });
  return { project, ...project, edge, sent, add, post, sends };
}

suite('a team', { concurrency: 2 }, () => {
  test('deploys from CI alone, and gets its mails back after the Worker was deleted', async (context) => {
    const { project, account, says, edge, sent, add, post, sends } = await teamProject(context);
    const [app, admin, key] = [random(), random(), `k1:${random()}`];
    // The environment variables in which CI supplies all secrets and tokens.
    const brought = `${AWS} KEY_SECRETS=${key} RECIPIENT_SECRET=${random()} SEALPOST_PRODUCER_TOKEN=${app} SEALPOST_OPERATOR_TOKEN=${admin}`;
    /** Runs a line as in Workers Builds, Cloudflare's CI, in a build that belongs to `worker`. */
    const build = (worker, line) => inClone(`CI=true WORKERS_CI=1 WRANGLER_CI_OVERRIDE_NAME=${worker} ${line}`);
    const asAdmin = (words) => inClone(`SEALPOST_OPERATOR_TOKEN=${admin} npx sealpost ${words} --env production`);
    await says('CLOUDFLARE_ENV=staging npx sealpost deploy', 1, /this would deploy production/);
    await says(build('shop', `${brought} npx sealpost deploy`), 1, /belongs to the Worker shop/);
    await says(build('sealpost', `${brought} npx sealpost deploy staging`), 1, /replace that with sealpost-staging/);
    await says(build('sealpost', `${AWS} npx sealpost deploy`), 1, /nobody would have .*KEY_SECRETS, RECIPIENT_SECRET/);
    await says(
      `${AWS} npx sealpost deploy --await-backup`,
      1,
      /RECIPIENT_SECRET=… npx sealpost deploy --await-backup$/m,
    );
    await says(
      `CI=true ${AWS} npx sealpost deploy --dry-run`,
      0,
      /^warning +this looks like CI/m,
      /^2\. reserve the name.*\n3\. create the queues/m,
      /Nothing was changed/,
    );
    assert.deepEqual([account.writes, existsSync(join(project.home, '.sealpost', 'deployed.json'))], [[], false]);

    account.failsUploads = true;
    await says(build('sealpost', `${brought} npx sealpost deploy`), 1, /^queue .* was made/m, /The upload failed/);
    account.failsUploads = false;
    // The typo causes a warning from wrangler, which `deploy` must show.
    project.edit(/^/, 'workers_dve = true\n');
    await says(build('sealpost', `${brought} npx sealpost deploy`), 0, /^wrangler +warns: .*workers_dve/ms);
    assert.equal(account.workers.sealpost.secrets.KEY_SECRETS, key);
    add('PRODUCER_RULES = "blog: mails=own"');
    await says(inClone('CI=true npx sealpost deploy'), 0, /^warning .*blog/m);
    // A later deployment uploads no secrets.
    assert.deepEqual(account.workers.sealpost.uploaded, {});
    await sends('ada', app);
    project.edit(/^PRODUCER_RULES.*\n/m, '');
    await says(asAdmin('backup --file mail.db'), 0);

    await edge.delete();
    await says(
      inClone(`CI=true ${AWS} npx sealpost deploy`),
      1,
      /no Worker sealpost, although its queues are there.*KEY_SECRETS=…/s,
    );
    await says(
      inClone(`CI=true ${brought} npx sealpost deploy`),
      1,
      /lacks its earlier mails.*restore --file mail\.db --env production/s,
    );
    assert.equal(await post('ada', app), 503);
    await says(asAdmin('restore --file mail.db'), 0);
    assert.deepEqual([(await post('ada', app)).duplicate, sent], [true, ['ada']]);
    assert.doesNotMatch(await says(inClone('CI=true npx sealpost deploy'), 0), /restore|closed/);
  });

  test("compares CI's secrets with the mails at Turso after the Worker was deleted", async (context) => {
    const { project, says, edge, sent, add, post, sends } = await teamProject(context);
    add(`DATABASE_URL = "${(await project.database()).url}"`);
    const [key, secret] = [`k2:${random()}`, random()];
    const deploy = (keys, recipient) =>
      `CI=true ${AWS} DATABASE_TOKEN=token SEALPOST_PRODUCER_TOKEN=${'a'.repeat(32)} KEY_SECRETS=${keys} RECIPIENT_SECRET=${recipient} npx sealpost deploy`;
    await says(deploy(key, secret), 0);
    await sends('Ada');
    await edge.delete();
    await says(inClone(deploy(`k1:${random()}`, secret)), 1, /recorded with k2, which this KEY_SECRETS lacks\./);
    await says(inClone(deploy(key, random())), 1, /recorded with another RECIPIENT_SECRET/);
    await says(inClone(`${deploy(key, secret)} --dry-run`), 0, /^warning .*cannot confirm the value of KEY_SECRETS\./m);
    await says(inClone(`${deploy(key, secret)} --leave-mails`), 0);
    assert.deepEqual([(await post('Ada')).duplicate, sent], [true, ['Ada']]);
  });

  test('follows its database to another address, but not to a copy', async (context) => {
    const { project, account, says, sent, add, post, sends } = await teamProject(context);
    const { url } = await project.database();
    add(`DATABASE_URL = "${url}"`);
    await says(`${AWS} DATABASE_TOKEN=token npx sealpost deploy`, 0);
    await sends('ada');
    const deployed = account.workers.sealpost;

    // Fake a copy by giving a new database the same time of its first migration, by which `deploy` recognises copies.
    const copy = await project.database();
    await says(`npx sealpost migrate --url ${copy.url}`, 0);
    const sql = `UPDATE schema_migrations SET applied_at = ${project.kept().databaseCreatedAt}`;
    await request(`${copy.url}/v2/pipeline`, {
      method: 'POST',
      body: { requests: [{ type: 'execute', stmt: { sql } }] },
    });
    project.set({ DATABASE_URL: copy.url });
    await says('npx sealpost deploy', 1, /may be a copy.*backup_replaced/);
    assert.equal(account.workers.sealpost, deployed);

    // The proxy is a second address for the original database.
    const proxy = await serve('127.0.0.1:0', async (call, response) => {
      const forwarded = await fetch(url + call.url, { method: call.method, body: await bodyOf(call) });
      response.writeHead(forwarded.status).end(await forwarded.text());
    });
    context.after(proxy.close);
    project.set({ DATABASE_URL: proxy.url });
    await says('npx sealpost deploy', 0, /^1\. verify that/m);
    assert.deepEqual([(await post('ada')).duplicate, sent], [true, ['ada']]);
  });

  test('keeps the secrets that an older file lacks, and moves once despite a late version and a rollback', async (context) => {
    const { project, account, says, edge, sent, add, post, sends } = await teamProject(context);
    add('APP_WEBHOOK_URL = "https://app.example/hook"');
    await says(`${AWS} npx sealpost deploy`, 0);
    // The colleague's copy of the secrets lacks that of the webhook added next.
    cpSync(join(project.home, '.sealpost'), join(project.home, 'colleague'), { recursive: true });
    project.set({ APP_WEBHOOK_URL: 'https://app.example/hook, app:https://app.example/own' });
    await says('npx sealpost deploy', 0);
    await says('SEALPOST_HOME="$PWD/colleague" npx sealpost deploy', 0, /keeps its APP_WEBHOOK_SECRETS/);
    const before = account.workers.sealpost;
    assert.deepEqual([before.uploaded, before.secrets.APP_WEBHOOK_SECRETS], [{}, project.kept().APP_WEBHOOK_SECRETS]);

    // Keep a mail waiting, then move to another Durable Object by changing the jurisdiction.
    await says("npx sealpost pause --scope '*' --until 2h --reason wrong_content --env production --yes", 0);
    await post('ada');
    const former = project.config();
    add('DATABASE_JURISDICTION = "eu"');
    const steps = await says(
      'npx sealpost deploy',
      1,
      /to the Durable Object of sealpost in eu, and the first has mails/,
    );
    const [restore, reopen, moved] = [
      printed(steps, 'restore'),
      'npx sealpost restore --reopen --env production',
      project.config(),
    ];
    await says(printed(steps, 'backup'), 0);
    // The old version still responds after the deployment. It must refuse the restore (exit code 3).
    edge.lateVersion = before;
    await says('npx sealpost deploy --wait 0', 1, /another Sealpost responds .*the version before/);
    await says(restore, 3, /moved/);
    edge.lateVersion = undefined;
    await says(restore, 0, /waiting mails go on/);
    await says("npx sealpost lift-pause '*' --env production --yes", 0);
    await sends('ada');

    // After a rollback, the old database must stay closed, or it would send Ada's mail again.
    account.workers.sealpost.rolledBackTo = before;
    assert.doesNotMatch(await says('npx sealpost check', 1, /sealpost deploy/), /sealpost restore/);
    for (const line of [restore, reopen]) await says(line, 3, /moved/);
    writeFileSync(join(project.home, 'wrangler.toml'), former);
    await says('npx sealpost deploy', 1, /it was rolled back/);
    writeFileSync(join(project.home, 'wrangler.toml'), moved);
    assert.doesNotMatch(await says(inClone('npx sealpost deploy'), 0), /sealpost restore/);
    await sends('bob');
    assert.deepEqual([(await post('ada')).duplicate, sent], [true, ['ada', 'bob']]);
  });

  test('gives production the events of its domain, although staging came first', async (context) => {
    const project = await newProject(context, {
      init: '--env staging --database cloudflare --provider cloudflare --jurisdiction eu',
      zones: ['acme.example'],
    });
    const { account, says } = project;
    // Cloudflare allows one event subscription for a domain, so only one environment's queue can get its events.
    const queues = () => account.subscriptions.map(({ destination }) => destination.queue_id);
    for (const name of ['sealpost', 'sealpost-staging']) await project.edge(name);
    project.set({ MAIL_FROM }, STAGING);
    await says('npx sealpost deploy staging', 0);
    const [ofStaging] = queues();
    const restricted = Object.values(account.queues).filter(({ jurisdiction }) => jurisdiction === 'eu');
    assert.equal(restricted.map(({ queue_id: id }) => id).join(), ofStaging);
    project.set({ MAIL_FROM });
    project.edit('preview_urls = false', 'preview_urls = true');
    await says('npx sealpost deploy', 0, /Durable Object of sealpost in eu/, /no longer go to staging/);
    await says('npx sealpost deploy staging', 0, /are production's, so staging gets none/);
    assert.deepEqual(queues(), [ofStaging.replace('-staging', '')]);
    const { hasPreviews, metadata } = account.workers.sealpost;
    assert.deepEqual([hasPreviews, metadata.bindings.find(({ name }) => name === 'FILES').jurisdiction], [true, 'eu']);

    // Rename staging to `env.production`, which then takes precedence over the top level.
    project.edit(/env\.staging/g, 'env.production');
    project.edit(/^\[+env\.production/m, '[env.production]\nname = "sealpost-staging"\n$&');
    delete restricted[0].jurisdiction;
    await says('npx sealpost deploy production', 0, /^warning +the queue .* is not in the jurisdiction eu/m);
    await says('npx sealpost deploy', 0, /so the top level gets none/);
    assert.deepEqual(queues(), [ofStaging]);
  });
});
