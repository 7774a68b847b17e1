// Tests deployments on the free plan, with mistakes in the project, through SES and SMTP, and after an interruption.
// The real wrangler uploads to a mock of Cloudflare (`account`), and `edge` runs the uploaded Worker.
//
// - `says(line, code, ...patterns)` runs a shell line, and asserts its exit code and output.
// - `printed(output, text)` extracts the suggested command that contains `text`.
// - `project.set` and `project.edit` change wrangler.toml, and `project.kept` reads the secrets that `deploy` saved.
// - `addReports` adds a kind of mail that allows attachments, which `sendFile` needs.
// - `BROUGHT` sets the secrets of a first deployment, and `FOLLOWED` matches the output of a successful `check`.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite, test } from 'node:test';
import { SMTPServer } from 'smtp-server';
import { Webhook } from 'svix';
import { newSigningSecret } from '../../npm/lib/secrets.mjs';
import { startProvider } from '../../npm/lib/stack.mjs';
import { startDatabase as startGuardedDatabase } from '../../npm/local/database.ts';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { until } from '../e2e/harness.mjs';
import {
  addReports,
  BROUGHT,
  batchSizes,
  FILE,
  FOLLOWED,
  MAIL_FROM,
  retentions,
  STAGING,
  sendFile,
} from './deployed.mjs';
import { startNewEngine } from './new-engine.mjs';
import { newProject, printed } from './project.mjs';

const bucketOf = ({ metadata }) => metadata.bindings.find(({ name }) => name === 'FILES')?.bucket_name;

suite('a deployment', { concurrency: 2 }, () => {
  test("through Cloudflare's own binding on the free plan, and without R2: production, then staging", async (context) => {
    const project = await newProject(context, { init: '--env staging --provider cloudflare', isFree: true });
    const { account, says } = project;
    addReports(project);
    // Add a BOM and CRLF line ends, as an editor on Windows does.
    writeFileSync(join(project.home, 'wrangler.toml'), `\ufeff${project.config().replaceAll('\n', '\r\n')}`);
    // Columns: the environment, its table in wrangler.toml, its Worker, its secrets file, why R2 is unavailable, and
    // the expected message about that.
    for (const [name, table, worker, file, r2, lack] of [
      [
        '',
        'vars',
        'sealpost',
        'deployed',
        { mayUseR2: false },
        /^bucket +none, since your Cloudflare token .* 2 MiB .*"Workers R2 Storage: Edit"/m,
      ],
      [
        'staging',
        STAGING,
        'sealpost-staging',
        'deployed-staging',
        { mayUseR2: true, hasR2: false },
        /^bucket +none, since .* no R2.* turn it on/m,
      ],
    ]) {
      Object.assign(account, r2);
      const [edge, domain] = [await project.edge(worker), `${name || 'mail'}.acme.example`];
      project.set(
        { DATABASE_URL: (await project.database()).url, PUBLIC_URL: edge.url, MAIL_FROM: `mail@${domain}` },
        table,
      );
      const said = await says(
        `DATABASE_TOKEN=database-token npx sealpost deploy ${name}`,
        0,
        /^plan +free/m,
        new RegExp(`email sending enable ${domain} --config wrangler.toml --env=`),
        /DMARC policy p=reject/,
        lack,
      );
      // On the free plan, queues keep messages for one day and deliver batches of five.
      assert.deepEqual([new Set(retentions(account)), new Set(batchSizes(account))], [new Set([86_400]), new Set([5])]);
      assert.equal('RESEND_API_KEY' in account.workers[worker].secrets, false);
      assert.deepEqual(
        [bucketOf(account.workers[worker]), readdirSync(project.home).filter((each) => each.startsWith('.wrangler-'))],
        [undefined, []],
      );
      // Remove any subscription to provider events, and check that the suggested command for creating one works.
      account.subscriptions.length = 0;
      await says(printed(said, 'subscription create').replace('ZONE_ID', '0'.repeat(32)), 0);

      if (name === 'staging') {
        assert.match(said, /^recipients staging mails nobody yet\. .*ALLOWED_RECIPIENTS under \[env\.staging\.vars\]/m);
        await says(
          printed(said, 'sealpost check'),
          1,
          /mails nobody yet/,
          /stopped at "sent".*does not name its recipient.*REDIRECT_TO/,
        );
        project.set({ ALLOWED_RECIPIENTS: 'ada@example.org, @staging.acme.example' }, STAGING);
        account.hasR2 = true;
        const later = await says(
          'npx sealpost deploy staging',
          0,
          /staging mails only ada@example\.org, @staging\.acme\.example; everybody else is left out/,
        );
        assert.doesNotMatch(later, /Left to do|^queue .*was made/m);
        assert.deepEqual(
          [account.buckets, bucketOf(account.workers[worker])],
          [['sealpost-staging-files'], 'sealpost-staging-files'],
        );
      }

      await sendFile(edge.url, project.kept(file));
      const sentFile = () =>
        join(
          edge.sentFolder,
          readdirSync(edge.sentFolder, { recursive: true }).find((each) => each.endsWith('.pdf')),
        );
      // Miniflare writes the file after it has responded.
      await until(() => readFileSync(sentFile()).equals(FILE), { what: 'the file has its own bytes' });

      // `check` waits for a delivery event. Send one as soon as it prints the provider's message id.
      let told;
      const checked = await project.sh(printed(said, 'sealpost check'), (soFar) => {
        const [, messageId] = /took it as (.*)\n/.exec(soFar) ?? [];
        if (messageId) told ??= edge.tellDelivered(messageId, `mail@${domain}`);
      });
      await told;
      assert.match(checked.said, FOLLOWED);
      assert.equal(checked.code, 0);
    }
    // Each environment has three queues: for mails, dead letters and provider events.
    assert.equal(Object.keys(account.queues).length, 6);
    assert.deepEqual(new Set(batchSizes(account)), new Set([5]), 'a later deployment still fits');
  });

  test('names each mistake, and uploads nothing', async (context) => {
    const project = await newProject(context, { init: '--env staging' });
    const { account, says } = project;
    const refuses = (line, ...patterns) => says(line, 1, ...patterns);
    await refuses('npx sealpost deploy', /DATABASE_URL: .*init --database cloudflare/, /MAIL_FROM: /);
    await refuses('npx sealpost deploy stagign', /no environment "stagign".*production, staging/);
    await refuses('npx sealpost check', /npx sealpost deploy` first/);

    // Start a database that accepts only the token "right". `project.ending` stops a server when the test ends.
    const database = await project.ending(
      startGuardedDatabase({
        listen: '127.0.0.1:0',
        file: join(project.home, 'guarded.db'),
        latencyMs: 0,
        token: 'right',
      }).then((server) => ({
        ...server,
        stop: server.close,
      })),
    );
    // Two environments may share a bucket if their ENVIRONMENT differs, because it prefixes their files' names.
    project.edit('sealpost-staging-files', 'sealpost-files');
    const right = {
      ENVIRONMENT: 'production',
      DATABASE_URL: database.url,
      PUBLIC_URL: (await project.edge('sealpost')).url,
      MAIL_FROM,
      QUEUE_NAME: 'sealpost-outbox',
    };
    for (const [wrong, pattern] of [
      [{ MAIL_FROM: 'Acme Ltd' }, /MAIL_FROM must be one mailbox/],
      [{ ENVIRONMENT: 'staging' }, /staging has the same bucket and the same ENVIRONMENT/],
      [{ QUEUE_NAME: 'outbox' }, /QUEUE_NAME names a queue that no \[\[queues\.consumers\]\] reads/],
      [{ PUBLIC_URL: 'https://mail.acme.workers.dev' }, /PUBLIC_URL is the address of another Worker/],
    ]) {
      project.set({ ...right, ...wrong });
      await refuses('CLOUDFLARE_API_TOKEN= npx sealpost deploy', pattern);
    }
    project.set({ ...right, PUBLIC_URL: 'https://change-me.invalid' });
    account.subdomain = undefined;
    await refuses('npx sealpost deploy', /no workers\.dev subdomain yet.*Otherwise set PUBLIC_URL/);
    account.subdomain = 'acme';
    const withTable = project.config();
    // `deploy` cannot rewrite a multi-line TOML string.
    project.edit(/^PUBLIC_URL = .*$/m, 'PUBLIC_URL = """\nhttps://change-me.invalid"""');
    await refuses(
      `${BROUGHT} DATABASE_TOKEN=right npx sealpost deploy`,
      /could not be written.*\n {2}PUBLIC_URL = "https:\/\/sealpost\.acme\.workers\.dev"/,
    );
    writeFileSync(join(project.home, 'wrangler.toml'), withTable);
    project.set(right);

    await refuses('unset CLOUDFLARE_API_TOKEN; npx sealpost deploy', /Nobody is logged in/);
    await refuses(
      'CLOUDFLARE_API_TOKEN=expired npx sealpost deploy',
      /Cloudflare refuses your token.*\nCloudflare said: .*\[code: \d+\]/,
    );
    // Imitate a Worker that exists but has no uploaded version: listing its secrets fails with code 10222.
    account.withoutVersion = 'sealpost/secrets';
    await refuses('npx sealpost deploy', /delete that empty Worker.*code: 10222/s);
    account.withoutVersion = undefined;
    account.accounts = 2;
    // Clear wrangler's cache, which still selects the first account.
    rmSync(join(project.home, 'wrangler-cache'), { recursive: true });
    await refuses('npx sealpost deploy', /several Cloudflare accounts.*account_id/);
    await refuses(`CF_ACCOUNT_ID=${'2'.repeat(32)} npx sealpost deploy`, /DATABASE_TOKEN is missing/);
    account.accounts = 1;
    await refuses('npx sealpost deploy', /DATABASE_TOKEN is missing: `turso db tokens create sealpost`/);
    project.edit('\n[vars]', '\n[vars]\nPRODUCER_RULES = "blog: mails=own"');
    await says(`${BROUGHT} DATABASE_TOKEN=right npx sealpost deploy --dry-run`, 0, /^warning .*token add blog --app/m);
    project.set({ PRODUCER_RULES: 'app: resend=contacts' });
    await refuses(`${BROUGHT} npx sealpost deploy`, /RESEND_ACCOUNT_KEY is missing: the rule resend=/);
    project.set({ PRODUCER_RULES: 'app: mails=own' });
    project.edit('\n[vars]', '\n[vars]\nAPP_WEBHOOK_URL = "app.invalid/hook"');
    await refuses('npx sealpost deploy', /APP_WEBHOOK_URL must be/);
    project.set({ APP_WEBHOOK_URL: 'http://127.0.0.1:9/hook' });
    await refuses(
      `${BROUGHT} DATABASE_TOKEN=right APP_WEBHOOK_SECRETS=secret npx sealpost deploy`,
      /APP_WEBHOOK_SECRETS must have/,
    );
    await refuses(`${BROUGHT} RESEND_API_KEY=producer_a npx sealpost deploy`, /RESEND_API_KEY is an app's token/);
    await refuses(
      `${BROUGHT} DATABASE_TOKEN=right WEBHOOK_SECRETS=secret npx sealpost deploy`,
      /WEBHOOK_SECRETS must be/,
    );
    await refuses(
      `${BROUGHT} npx sealpost deploy`,
      /the database refuses the token/,
      /DATABASE_TOKEN=… npx sealpost deploy/,
    );
    project.set({ DATABASE_URL: (await project.ending(startNewEngine())).url });
    await refuses(`${BROUGHT} npx sealpost deploy`, /Turso's new engine/);
    project.edit(/^/, 'routes = [{ pattern = "mail.acme.example", custom_domain = true }]\n');
    for (const PUBLIC_URL of ['https://change-me.invalid', 'https://sealpost-staging.acme.workers.dev']) {
      project.set({ DATABASE_URL: database.url, PUBLIC_URL, MAIL_FROM }, STAGING);
      await refuses('npx sealpost deploy staging', /staging would take the domain mail\.acme\.example/);
      assert.doesNotMatch(project.config(), /https:\/\/mail\.acme\.example/);
    }
    assert.deepEqual(account.writes, []);
  });

  test('through SES with SMTP as its fallback', async (context) => {
    const project = await newProject(context, { init: `--database cloudflare --provider ses --from '${MAIL_FROM}'` });
    const { account, says } = project;
    let isKeyRefused = false;
    const ses = await serve('127.0.0.1:0', async (_call, response) =>
      response.writeHead(isKeyRefused ? 403 : 200).end('{"MessageId":"ses-1"}'),
    );
    context.after(ses.close);
    const passwords = [];
    const smtp = new SMTPServer({
      allowInsecureAuth: true,
      disableReverseLookup: true,
      closeTimeout: 1,
      onAuth: ({ password }, _session, done) => done(null, { user: passwords.push(password) }),
      onData: (stream, _session, done) => stream.resume().on('end', done),
    });
    await once(smtp.listen(0, '127.0.0.1'), 'listening');
    context.after(() => smtp.close());
    const smtpUrl = `smtp://acme:hush-smtp@127.0.0.1:${smtp.server.address().port}`;
    const keys = 'AWS_ACCESS_KEY_ID=AKIAEXAMPLE AWS_SECRET_ACCESS_KEY=hush-aws';
    const deploy = async (brought, code, ...patterns) => {
      const said = await says(`${brought} npx sealpost deploy`, code, ...patterns);
      // Both secrets contain "hush", and must never be printed.
      assert.doesNotMatch(said, /hush/);
      return said;
    };
    // `isDirect` lets the Worker open sockets, which SMTP needs.
    const edge = await project.edge('sealpost', undefined, { isDirect: true });
    await deploy('', 1, /SES_REGION: the AWS region/);
    project.set({ SES_REGION: 'eu-west-1', PUBLIC_URL: edge.url });
    project.edit('\n[vars]', `\n[vars]\nSES_URL = "${ses.url}"\nFALLBACK_PROVIDER = "smtp"\nSMTP_URL = "${smtpUrl}"`);
    await deploy(keys, 1, /SMTP_URL is a secret: remove it/);
    project.edit(/^SMTP_URL = .*\n/m, '');
    await deploy(
      `SMTP_URL=${smtpUrl}`,
      1,
      /AWS_ACCESS_KEY_ID is missing.*\n {2}AWS_ACCESS_KEY_ID=… AWS_SECRET_ACCESS_KEY=… npx sealpost deploy/,
    );
    await deploy(`${keys} SMTP_URL=${smtpUrl.replace('smtp:', 'http:')}`, 1, /SMTP_URL must .*Nothing was uploaded/);
    assert.deepEqual(account.writes, []);

    const first = await deploy(
      `${keys} SMTP_URL=${smtpUrl}`,
      0,
      /^warning +SMTP_URL names this machine/m,
      /create-configuration-set .*create-topic .*event-destination .*subscribe /s,
    );
    assert.deepEqual(JSON.parse(printed(first, 'Statement')).Statement[0].Condition, {
      StringLike: { 'ses:FromAddress': ['*@acme.example'] },
    });
    const { SMTP_URL, AWS_SECRET_ACCESS_KEY, RESEND_API_KEY } = account.workers.sealpost.secrets;
    assert.deepEqual([SMTP_URL, AWS_SECRET_ACCESS_KEY, RESEND_API_KEY], [smtpUrl, 'hush-aws', undefined]);
    await says(
      'npx sealpost check',
      1,
      /to success@simulator\.amazonses\.com through ses/,
      /stopped at "delivered".*create-topic/s,
    );

    const topic = 'arn:aws:sns:eu-west-1:123456789012:sealpost-events';
    project.edit('# SES_TOPIC_ARN = ""', `SES_TOPIC_ARN = "${topic}"`);
    const second = await deploy('', 0, /SES_CONFIGURATION_SET is not set/);
    assert.ok(
      printed(second, 'aws ').includes(
        `subscribe --region eu-west-1 --topic-arn ${topic} --protocol https --notification-endpoint ${edge.url}/v1/receipts/ses`,
      ),
    );
    // `uploaded` holds the secrets that the last upload set. This one changed none.
    assert.deepEqual(account.workers.sealpost.uploaded, {});

    isKeyRefused = true;
    const moved = await says(
      'npx sealpost check',
      0,
      /^fallback +the mail went through smtp.*\n {2}AWS_ACCESS_KEY_ID=…/m,
      /^delivered +is not known: smtp has no delivery events/m,
    );
    assert.deepEqual(passwords, ['hush-smtp']);
    assert.equal(printed(moved, 'lift-pause'), "npx sealpost lift-pause 'provider:ses' --env production");
  });

  test('through SMTP needs SMTP_URL, and `check` asks to upgrade a Worker of an earlier release', async (context) => {
    const project = await newProject(context, { init: `--database cloudflare --provider smtp --from '${MAIL_FROM}'` });
    // One response that fits every request of the check.
    const mail = {
      status: 'sent',
      claimCount: 1,
      intents: [{ id: 'a' }],
      timeline: [{ step: 'app_event', text: 'It is on its way.' }],
    };
    const earlier = await serve('127.0.0.1:0', async ({ url, method }, response) =>
      response
        .writeHead(method === 'POST' ? 202 : 200)
        .end(JSON.stringify(url === '/health' ? { status: 'ok', schemaVersion: 11 } : mail)),
    );
    context.after(earlier.close);
    project.edit(/^PUBLIC_URL = .*$/m, `PUBLIC_URL = "${earlier.url}"\nAPP_WEBHOOK_URL = "${earlier.url}/hook"`);
    await project.says('npx sealpost deploy', 1, /SMTP_URL is missing: smtps:\/\/user:password@host:465/);
    const line = 'SEALPOST_PRODUCER_TOKEN=a SEALPOST_OPERATOR_TOKEN=b npx sealpost check';
    await project.says(
      line,
      1,
      /<mail@acme\.example> through smtp/,
      /stopped at "app".*earlier release.*sealpost deploy` first/,
    );
  });

  test('resumes after a failure, and never cuts stored mails off from their files or secrets', async (context) => {
    // Start from the project that release 0.3.0 generated.
    const project = await newProject(context, { released: 'released-1770e08', failsUploads: true });
    const { account, says } = project;
    const resend = await project.ending(startProvider({ home: project.home }));
    // No Worker "nobody" is ever uploaded, so `nothing.url` responds with 404.
    const [edge, nothing] = [await project.edge('sealpost', resend.url), await project.edge('nobody')];
    addReports(project);
    project.set({ DATABASE_URL: (await project.database()).url, PUBLIC_URL: nothing.url, MAIL_FROM });
    const calls = [];
    const app = await serve('127.0.0.1:0', async (call, response) => {
      calls.push({ body: await bodyOf(call), headers: call.headers });
      response.end();
    });
    context.after(() => app.close());
    project.edit('\n[vars]', `\n[vars]\nAPP_WEBHOOK_URL = "${app.url}/hook"`);
    await says(
      `${BROUGHT} WEBHOOK_SECRETS=${newSigningSecret()} npx sealpost deploy`,
      1,
      /The upload failed/,
      /goes on from here/,
    );
    const { keySecrets, recipientSecret, APP_WEBHOOK_SECRETS: appSecret } = project.kept();

    account.failsUploads = false;
    assert.doesNotMatch(
      await says('npx sealpost deploy --wait 0', 1, /was uploaded, but .*responds with 404.*PUBLIC_URL/),
      /was made|create the queues|closed/,
    );
    await says('npx sealpost check', 1, /stopped at "worker".*responds with 404/);
    assert.equal(account.workers.sealpost.secrets.KEY_SECRETS, keySecrets);
    const large = randomBytes(3 * 2 ** 20);
    await sendFile(edge.url, project.kept(), large);
    assert.ok(Buffer.from(edge.toResend[0].attachments[0].content, 'base64').equals(large));

    const call = await until(() => calls[0], { what: 'the app receives an event' });
    new Webhook(appSecret).verify(call.body, call.headers);

    // A further endpoint gets a secret of its own, and the first keeps its secret.
    project.set({ PUBLIC_URL: edge.url, APP_WEBHOOK_URL: `${app.url}/hook, app:${app.url}/own` });
    const said = await says(
      'npx sealpost deploy',
      0,
      /Events go to .*\/own\. .*deployed\.json: in APP_WEBHOOK_SECRETS, the whsec_… after "app:"/,
    );
    assert.ok(
      said.includes(
        `its webhook to ${nothing.url}/v1/receipts/resend must now lead to\n  ${edge.url}/v1/receipts/resend`,
      ),
      said,
    );
    const [common, own] = account.workers.sealpost.uploaded.APP_WEBHOOK_SECRETS.split(',app:');
    assert.deepEqual(
      [common, own === common, said.includes(own), project.kept().APP_WEBHOOK_SECRETS],
      [appSecret, false, false, `${common},app:${own}`],
    );

    const withFiles = account.workers.sealpost;
    for (const [right, wrong, pattern] of [
      ['"FILES"', '"OTHER"', /have files in R2, and wrangler\.toml has no \[\[r2_buckets\]\]/],
      [
        '"sealpost-files"',
        '"other-files"',
        /have files in sealpost-files\/production\/, and the Worker would look for them in other-files/,
      ],
    ]) {
      project.edit(right, wrong);
      await says('npx sealpost deploy', 1, pattern);
      project.edit(wrong, right);
    }
    account.hasR2 = false;
    await says(
      'npx sealpost deploy',
      1,
      /have files in the bucket sealpost-files, but your Cloudflare account has no R2/,
    );
    assert.equal(account.workers.sealpost, withFiles, 'nothing was uploaded');

    // Somebody else deployed it: this machine knows no secrets, and its token may not use R2.
    Object.assign(account, { hasR2: true, mayUseR2: false });
    const keptPath = join(project.home, '.sealpost', 'deployed.json');
    rmSync(keptPath);
    await says(
      'DATABASE_TOKEN=database-token npx sealpost deploy',
      0,
      /operators are with whoever deployed it first/,
      /verifies them is with whoever/,
    );
    assert.deepEqual(account.workers.sealpost.uploaded, { DATABASE_TOKEN: 'database-token' });
    assert.equal(bucketOf(account.workers.sealpost), 'sealpost-files');

    // The Worker was deleted, and its mails are still in the database.
    account.workers = {};
    await says(`${BROUGHT} npx sealpost deploy`, 1, /has mails already.*keySecrets and recipientSecret/s);
    assert.deepEqual(account.workers, {});
    writeFileSync(keptPath, JSON.stringify({ keySecrets, recipientSecret }));
    await says(`${BROUGHT} npx sealpost deploy`, 0);
    const { KEY_SECRETS, RECIPIENT_SECRET } = account.workers.sealpost.secrets;
    assert.deepEqual([KEY_SECRETS, RECIPIENT_SECRET], [keySecrets, recipientSecret]);
  });
});
