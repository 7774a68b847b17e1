// Tests `sealpost token` on a deployment and on the local stack, and that a running stack reloads its settings. The
// real wrangler uploads to a mock of Cloudflare (`account`), and `edge` runs the uploaded Worker.
//
// - `assertCommand(line, code, ...patterns)` runs a shell line, and asserts its exit code and output.
// - `suggestedCommand(output, text)` extracts the suggested command that contains `text`.
// - `setVars` and `editConfig` change wrangler.toml, and `readSaved` reads the secrets that `deploy` saved.
// - The rule `mails=own` restricts an app to its own mails, and `families=` to certain kinds of mail.
// - `NAME.removed` is the placeholder that keeps a removed token's rules in force.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite, test } from 'node:test';
import { PACKAGE_VERSION } from '../../npm/backup/version.ts';
import { groupLives } from '../../npm/lib/part.mjs';
import { serve } from '../../npm/local/serve.ts';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { freePort } from '../e2e/ports.mjs';
import { MAIL_FROM, STAGING_VARS } from './deployed.mjs';
import { env } from './installed.mjs';
import { newProject, suggestedCommand } from './project.mjs';

const INIT = `--database cloudflare --provider cloudflare --from '${MAIL_FROM}'`;
const WITH_STAGING = `${INIT} --env staging`;

const tokenCommand = (args) => `npx sealpost token ${args} --env staging`;
const idOf = (token) => hash('sha256', token).slice(0, 8);
const get = (url, token) => request(url, { headers: { authorization: `Bearer ${token}` } });
const pidOfWorker = (project) => project.readSaved('dev').pids.worker;

/** Runs a line as on another machine, which lacks the saved secrets. */
const onOtherMachine = (line) => `export SEALPOST_HOME=elsewhere; ${line}`;

/** Runs `token add`, and returns the token from its standard output. */
async function addToken(project, line) {
  const output = await project.assertCommand(`${line} 2>said.txt`, 0, /^(producer|operator)_[\w-]{43}\n$/);
  // That phrase would mean that the command gave up waiting for the Worker to accept the token.
  assert.doesNotMatch(readFileSync(join(project.home, 'said.txt'), 'utf8'), /should follow/);
  return output.trim();
}

suite('sealpost token', { concurrency: 2 }, () => {
  test('changes the tokens of one environment, from any machine, and never locks its admins out', async (context) => {
    const project = await newProject(context, { init: WITH_STAGING });
    const { account, assertCommand } = project;
    const { url } = await project.startEdge('sealpost-staging');
    const secrets = () => account.workers['sealpost-staging'].secrets;
    project.editConfig(
      `\n[${STAGING_VARS}]`,
      `\n[${STAGING_VARS}]\nOPERATOR_RULES = "lead: role=admin; ada@acme.example: role=admin"\nPRODUCER_RULES = "app: mails=own"`,
    );
    await assertCommand('npx sealpost deploy staging', 0, /deployed for staging, and reaches its database/);
    const { operatorToken: firstAdmin, producerToken } = project.readSaved('deployed-staging');
    await assertCommand(
      'npx sealpost token add ada --role admin --env production',
      1,
      /production is not deployed yet/,
    );
    await assertCommand(tokenCommand(`remove ${idOf(firstAdmin)}`), 1, /last admin token of staging/);

    // Another machine can add an app's first token. A second must have the same rules, and reading those needs an
    // operator's token, so the refusal suggests a command that creates one.
    const shop = await addToken(
      project,
      onOtherMachine(tokenCommand("add shop --app --rules 'mails=own families=receipt, notice'")),
    );
    const refused = await assertCommand(
      onOtherMachine(tokenCommand('add shop --app')),
      1,
      /needs the same rules.*SEALPOST_OPERATOR_TOKEN/s,
    );
    // Run this one command outside the process pool, so that wrangler reads the secret from a real pipe.
    project.usesPool = false;
    const admin = await addToken(
      project,
      onOtherMachine(suggestedCommand(refused, '--role admin').replace('NAME', 'night-shift')),
    );
    project.usesPool = true;
    assert.equal(
      secrets()[`OPERATOR_TOKEN_NIGHT_SHIFT_${idOf(admin).toUpperCase()}`],
      `night-shift:${hash('sha256', admin)} role=admin`,
    );
    const asAdmin = (line) => `export SEALPOST_OPERATOR_TOKEN=${admin}; ${line}`;
    await assertCommand(
      tokenCommand('add shop --app --rules mails=own'),
      1,
      /has the rules .* all its tokens share that/,
    );
    const secondShop = await addToken(project, onOtherMachine(asAdmin(tokenCommand('add shop --app'))));
    await assertCommand(
      tokenCommand('remove shop'),
      1,
      /name one by its id/,
      new RegExp(idOf(shop)),
      new RegExp(idOf(secondShop)),
    );
    await assertCommand(tokenCommand(`remove ${idOf(shop)}`), 0, /Removed from staging: the app token "shop"/);

    // With a second admin, the first can be removed. Commands that relied on its saved token then ask for another.
    await assertCommand(asAdmin(tokenCommand(`remove ${idOf(firstAdmin)}`)), 0);
    assert.equal(project.readSaved('deployed-staging').operatorToken, undefined);
    await assertCommand('npx sealpost check staging', 1, /token add check --role admin --env staging/);
    await assertCommand('npx sealpost stats --env staging', 1, /set SEALPOST_OPERATOR_TOKEN/);
    // The name is misspelt on purpose: `deploy` must notice that the rule would miss its operator.
    project.setVars({ OPERATOR_RULES: 'nigt-shift: role=viewer' }, STAGING_VARS);
    await assertCommand(
      asAdmin('npx sealpost deploy staging'),
      1,
      /names nigt-shift, which has no token, and night-shift would have no entry.*token add nigt-shift/,
    );

    // `token list` must find the Worker even if the address that this machine saved is out of date.
    await outdateSavedUrl(project);
    const listed = await assertCommand(
      asAdmin(tokenCommand('list')),
      0,
      /tokens of staging/,
      /app +shop +families=notice,receipt mails=own$/m,
    );
    assert.deepEqual(listed.match(/^[0-9a-f]{8}/gm).sort(), [producerToken, secondShop, admin].map(idOf).sort());
    const statuses = await Promise.all([
      get(`${url}/v1/events`, shop),
      get(`${url}/v1/events`, secondShop),
      get(`${url}/v1/tokens`, firstAdmin),
    ]);
    assert.deepEqual(
      [statuses.map(({ status }) => status), Object.keys(account.workers)],
      [[401, 200, 401], ['sealpost-staging']],
    );
  });

  test('removes a token at once, and changes the rights of nobody else', async (context) => {
    const project = await newProject(context, { init: WITH_STAGING });
    const { account, assertCommand } = project;
    const { url } = await project.startEdge('sealpost-staging');
    project.editConfig(`\n[${STAGING_VARS}]`, `\n[${STAGING_VARS}]\nOPERATOR_RULES = "vic: role=viewer"`);
    await assertCommand('npx sealpost deploy staging', 0);
    // Add two tokens by hand, each equal to its name. Ada has no rule, which makes her an admin.
    account.workers['sealpost-staging'].secrets.OPERATOR_TOKENS +=
      `,vic:${hash('sha256', 'vic')},ada:${hash('sha256', 'ada')}`;
    const shop = await addToken(project, tokenCommand('add shop --app --rules mails=own'));
    const statuses = () =>
      Promise.all(['vic', 'ada'].map(async (name) => (await get(`${url}/v1/tokens`, name)).status));
    assert.deepEqual(await statuses(), [403, 200]);

    // Dropping Vic's rule would make Vic an admin, so the token must go first, then the rule, then the placeholder.
    project.setVars({ OPERATOR_RULES: '' }, STAGING_VARS);
    await assertCommand('npx sealpost deploy staging', 1, /would become admin.*token remove vic --env staging/);
    await assertCommand(tokenCommand('remove vic'), 0);
    assert.deepEqual(await statuses(), [401, 200]);
    await assertCommand(tokenCommand('remove vic.removed'), 1, /still named in OPERATOR_RULES/);
    assert.doesNotMatch(await assertCommand('npx sealpost deploy staging', 0), /\bvic\b/);
    await assertCommand(tokenCommand('remove vic.removed'), 0);
    await assertCommand(tokenCommand('remove shop'), 0, /removing it too opens the events/);
    assert.equal((await get(`${url}/v1/events`, shop)).status, 401);
    assert.doesNotMatch(
      await assertCommand(tokenCommand('list'), 0, /shop\.removed admits nobody.* mails=own/),
      /\bvic\b/,
    );
    await assertCommand(
      tokenCommand('remove shop.removed'),
      0,
      /from other apps.*token add shop --app --rules 'mails=own' --env staging.*Removed from/s,
    );

    // An app with a service binding keeps its access and its rules when its token is removed.
    await addToken(project, tokenCommand("add blog --app --rules 'families=notice mails=shared'"));
    project.editConfig(`\n[${STAGING_VARS}]`, `\n[${STAGING_VARS}]\nBINDING_APPS = "blog"`);
    await assertCommand('npx sealpost deploy staging', 0);
    await assertCommand(tokenCommand('remove blog'), 0, /can still send through its service binding/);
    await assertCommand(tokenCommand('list'), 0, /binding +blog +families=notice mails=shared$/m);

    // Adding a support token lists the families whose mails it can read, which excludes sensitive ones.
    const families = join(project.home, 'families.toml');
    writeFileSync(families, readFileSync(families, 'utf8').replace('[family.welcome]', '$&\nsensitive = true'));
    await assertCommand(
      'npx sealpost token add desk --role support --env local',
      0,
      /can read and redirect: .*receipt.*\. Closed to it: account, welcome, emails\./,
    );
  });

  test('reports the waiting mails of a removed token, keeps their limit, and prints how to cancel them', async (context) => {
    const project = await newProject(context, { init: WITH_STAGING });
    const { assertCommand } = project;
    const { url } = await project.startEdge('sealpost-staging');
    await assertCommand('npx sealpost deploy staging', 0);
    // A daily limit of 0 keeps all of this app's mails waiting.
    const shop = await addToken(project, tokenCommand("add shop --app --rules 'mails=shared per_day=0'"));
    const headers = { authorization: `Bearer ${shop}`, 'content-type': 'application/json' };
    for (const time of [undefined, 'in 2 days']) {
      const body = JSON.stringify({
        from: MAIL_FROM,
        to: 'delivered@resend.dev',
        subject: 'Hello',
        text: 'Hello',
        scheduled_at: time,
      });
      const response = await fetch(`${url}/emails`, { method: 'POST', headers, body });
      assert.equal(response.status, 200, await response.text());
    }
    const output = await assertCommand(
      tokenCommand('remove shop'),
      0,
      /stay as shop\.removed/,
      /scheduled ones included: 2\. Its per_day holds them back/,
    );
    await assertCommand(`${suggestedCommand(output, 'purge')} --yes --json`, 0, /"purged": ?2/, /"remaining": ?0/);
    // A new token of the same name inherits the placeholder's rules.
    await addToken(project, tokenCommand('add shop --app'));
    await assertCommand(tokenCommand('list'), 0, /app +shop +mails=shared per_day=0$/m);
    await assertCommand(tokenCommand('remove shop.removed'), 0, /No email of shop waits/);
    // The local stack is not running, and so cannot count waiting mails.
    const refusal = await assertCommand(
      'npx sealpost token add blog --app --env local',
      1,
      /blog has no token.*If blog has sent before, choose what it had/s,
    );
    await addToken(project, suggestedCommand(refusal, 'mails=shared'));
    assert.match(readFileSync(join(project.home, 'said.txt'), 'utf8'), /^Its events go only to the feed/m);
    await assertCommand(
      'npx sealpost token remove blog --env local',
      0,
      /may still wait: the Worker did not say how many.*purge --app=blog/s,
    );
  });

  test('removes one token from a list without affecting the others, and keeps an emptied list', async (context) => {
    const project = await newProject(context, { init: INIT });
    // A list has entries of the form `name:hash`, or a bare hash. `OPERATOR_TOKEN_X` is an unreadable secret.
    const [a, b, c] = [...'abc'].map((digit) => digit.repeat(64));
    const worker = {
      secrets: {
        PRODUCER_TOKENS: `app:${a}`,
        OPERATOR_TOKENS: `ada:${b},${c},bob:${'d'.repeat(64)}`,
        OPERATOR_TOKEN_X: 'x',
      },
    };
    project.account.workers.sealpost = { ...worker, metadata: { bindings: [] } };
    const secrets = () => project.account.workers.sealpost.secrets;
    const itemsOf = (kind, secret) =>
      (secrets()[secret].match(/[^,]+/g) ?? []).map((entry) => {
        const name = entry.includes(':') ? entry.split(':')[0] : entry.slice(0, 8);
        return { kind, name, hash: entry.slice(-64), rules: '', ownRules: '', secret, namedIn: [] };
      });
    let version = '0.0.1';
    // This server stands in for the Worker, which would take a second to start after each change.
    const { url, close } = await serve('127.0.0.1:0', async (_, response) => {
      const items = [...itemsOf('app', 'PRODUCER_TOKENS'), ...itemsOf('operator', 'OPERATOR_TOKENS')];
      response.end(JSON.stringify({ version, items, broken: ['OPERATOR_TOKEN_X'] }));
    });
    context.after(close);
    project.setVars({ PUBLIC_URL: url });
    for (const words of ['add ada --role viewer', 'list'])
      await project.assertCommand(`npx sealpost token ${words} --env production`, 1, /0\.0\.1.*sealpost deploy` first/);
    version = PACKAGE_VERSION;
    for (const name of ['bob', 'app', 'OPERATOR_TOKEN_X'])
      await project.assertCommand(`npx sealpost token remove ${name} --env production`, 0);
    // A lone comma represents an empty list.
    assert.deepEqual(secrets(), { PRODUCER_TOKENS: ',', OPERATOR_TOKENS: `ada:${b},${c}` });
  });

  test('changes the tokens of the local stack, which also reloads a changed wrangler.toml', async (context) => {
    const project = await newProject(context, { init: INIT });
    const { home, assertCommand } = project;
    const devVariables = () => readFileSync(join(home, '.dev.vars'), 'utf8');
    const initialVariables = devVariables();
    // `lead` and `far` have rules but no local token, which must be tolerated. `OPERATOR_ROLES` is a deliberate typo.
    project.editConfig(
      '\n[vars]',
      '\n[vars]\nOPERATOR_RULES = "lead: role=viewer"\nPRODUCER_RULES = "far: mails=own"\nOPERATOR_ROLES = ""',
    );
    // With `[secrets]`, wrangler passes on only the secrets named there. Added tokens must reach the Worker anyway.
    appendFileSync(join(home, 'wrangler.toml'), '\n[secrets]\nrequired = ["KEY_SECRETS"]\n');
    await assertInvalidArgumentsAreRefused(project);
    const ada = await addToken(project, 'npx sealpost token add ada --role admin');

    const ports = { SEALPOST_PORT: await freePort(), SEALPOST_PROVIDER_PORT: await freePort() };
    const child = spawn('sealpost', ['dev'], {
      cwd: home,
      env: { ...process.env, ...env, ...ports },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const ended = once(child, 'exit');
    let output = '';
    child.stdout.on('data', (text) => (output += text));
    const waitForOutput = (pattern) =>
      until(() => pattern.test(output), { what: `sealpost dev says ${pattern}`, timeoutMs: 90_000 });
    const url = `http://127.0.0.1:${ports.SEALPOST_PORT}`;
    const status = async (path, token) => (await get(`${url}${path}`, token)).status;
    try {
      await waitForOutput(/sealpost ready/);
      assert.match(output, /^warning +OPERATOR_ROLES under \[vars\].*Did you mean OPERATOR_RULES/m);
      assert.doesNotMatch(await (await fetch(`${url}/health`)).text(), /without_token/);
      assert.equal(await status('/v1/tokens', ada), 200);
      const shop = await addToken(project, 'npx sealpost token add shop --app --rules mails=own');
      assert.equal(await status('/v1/events', shop), 200);
      assert.match(
        devVariables(),
        new RegExp(`^PRODUCER_TOKEN_SHOP_\\w{8}='shop:${hash('sha256', shop)} mails=own'$`, 'm'),
      );

      // A name of 33 characters is one too long, so this change is reported as invalid.
      project.setVars({ OPERATOR_RULES: `${'a'.repeat(33)}: role=viewer` });
      await waitForOutput(/^settings +wrangler\.toml: OPERATOR_RULES /m);
      project.setVars({ OPERATOR_RULES: 'ada: role=viewer' });
      await waitForOutput(/^settings +the Worker has the changed wrangler\.toml/m);
      assert.equal(await status('/v1/tokens', ada), 403);
      await assertCommand(
        'npx sealpost token list',
        0,
        /the local stack/,
        /operator +ada +role=viewer$/m,
        /app +shop +mails=own$/m,
      );
      // `app` is one of the local stack's built-in tokens.
      await assertCommand('npx sealpost token remove app', 1, /needs the two tokens that it has made itself/);
      await assertCommand('npx sealpost token remove ada', 0);
      assert.deepEqual(
        [await status('/v1/tokens', ada), devVariables().replace(/^PRODUCER_TOKEN_.*\n/m, '')],
        [401, initialVariables],
      );

      await assertFrozenWranglerIsReplaced(project, { url, status, waitForOutput });
      await assertExitedWranglerIsReplaced(project, { status: () => status('/v1/events', shop), waitForOutput });

      // Two edits cannot be applied by a reload, and the stack says so. Its own writes to .dev.vars caused no notice.
      assert.doesNotMatch(output, /\.dev\.vars/);
      appendFileSync(join(home, '.dev.vars'), 'COMPANY_NAME=Acme\n');
      project.editConfig('\n[vars]', '\n[vars]\nFALLBACK_PROVIDER = "smtp"');
      await waitForOutput(/\.dev\.vars is only for a plain/);
      await waitForOutput(/SMTP needs a restart/);
    } finally {
      child.kill('SIGINT');
      await ended;
    }
    // Rules in wrangler.toml replace all those of the token, so the list must warn that `mails=own` is lost.
    project.setVars({ PRODUCER_RULES: 'shop: resend=contacts' });
    await assertCommand(
      'npx sealpost token list',
      0,
      /app +shop +resend=contacts$/m,
      /the app shop loses mails=own of its token/,
    );
  });
});

/** Makes it look as if a colleague had since deployed staging at another address. */
async function outdateSavedUrl(project) {
  const savedFile = join(project.home, '.sealpost', 'deployed-staging.json');
  writeFileSync(
    savedFile,
    JSON.stringify({ ...project.readSaved('deployed-staging'), workerUrl: `http://127.0.0.1:${await freePort()}` }),
  );
}

async function assertInvalidArgumentsAreRefused({ assertCommand }) {
  await assertCommand('npx sealpost token add a:b --app', 1, /1 to 32 letters/);
  await assertCommand('npx sealpost token add shop --app --rules families=none', 1, /--rules names a family/);
  await assertCommand(
    "npx sealpost token add shop --app --rules 'mails=own; app: mails=own'",
    1,
    /--rules must be like/,
  );
}

/** Freezes wrangler, and triggers a reload. The stack must replace it, and `token add` must wait for the new one. */
async function assertFrozenWranglerIsReplaced(project, { url, status, waitForOutput }) {
  const { home } = project;
  const frozenPid = pidOfWorker(project);
  process.kill(-frozenPid, 'SIGSTOP');
  writeFileSync(join(home, 'templates', 'welcome', 'subject.txt'), 'Changed\n');
  await waitForOutput(/is started again/);
  assert.equal(
    await status('/v1/events', await addToken(project, 'npx sealpost token add blog --app --rules mails=own')),
    200,
  );
  await waitForOutput(/^templates +the Worker has them/m);
  assert.deepEqual([groupLives(frozenPid), groupLives(pidOfWorker(project))], [false, true]);
  // A stamp identifies a build. The response's second word is that of the loaded templates, and must be the newest.
  const stamps = await (await fetch(`${url}/_/settings`)).text();
  assert.ok(readFileSync(join(home, 'build', 'project.js'), 'utf8').includes(`"stamp":"${stamps.split(' ')[1]}"`));
}

/** The stack must replace a wrangler that exits. If the new one cannot start, the stack must wait for a fix. */
async function assertExitedWranglerIsReplaced(project, { status, waitForOutput }) {
  process.kill(pidOfWorker(project), 'SIGKILL');
  await waitForOutput(/was ended by SIGKILL.*runs again/s);
  assert.equal(await status(), 200);

  // Only the runtime checks the flags, so wrangler exits in the reload, and again at its next start.
  project.editConfig('compatibility_flags = [', '$&"misspelt", ');
  await waitForOutput(/misspelt.*stays down/s);
  assert.equal(groupLives(pidOfWorker(project)), false);
  project.editConfig('"misspelt", ', '');
  await waitForOutput(/stays down.*the Worker has the changed wrangler\.toml/s);
  assert.equal(await status(), 200);
}
