// Tests that an upload places the Worker in the region of its Turso database, with the real wrangler and a mock of
// Cloudflare's API. Only the upload runs, because a whole `deploy` would connect to that Turso address.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite, test } from 'node:test';
import { addedPlacement } from '../../npm/deploy/placement.ts';
import { pinnedNode, programDir, root } from '../../npm/lib/paths.mjs';
import { wranglerEnv } from '../../npm/lib/wrangler.mjs';
import { mustRun } from '../../scripts/lib/programs.mjs';
import { API_TOKEN, startAccount } from './cloudflare-api.mjs';
import { pooled } from './quick/pool.ts';

const wranglerToml = (placement) => `name = "mail"
main = "worker.js"
compatibility_date = "2026-11-01"
${placement}
[vars]
DATABASE_URL = "libsql://mail-acme.aws-eu-west-1.turso.io"
[env.staging.vars]
DATABASE_URL = "https://staging-acme.aws-ap-northeast-1.turso.io/"
`;

/** Uploads one environment of a project with this wrangler.toml, and returns the placement that the API got. */
async function uploadedPlacement(context, text, environment) {
  const home = mkdtempSync(join(tmpdir(), 'sealpost-placement-'));
  const account = await startAccount();
  context.after(() => {
    account.stop();
    rmSync(home, { recursive: true, force: true });
  });
  // Copy the command's code out of the checkout. Only then does it treat the current folder as the project.
  cpSync(join(root, 'npm'), join(home, 'npm'), { recursive: true, filter: (path) => path !== programDir });
  cpSync(join(root, 'package.json'), join(home, 'package.json'));
  symlinkSync(join(root, 'node_modules'), join(home, 'node_modules'));
  cpSync(programDir, join(home, 'dist', 'wasm'), { recursive: true });
  mkdirSync(join(home, '.sealpost'));
  writeFileSync(join(home, 'wrangler.toml'), text);
  writeFileSync(join(home, 'worker.js'), 'export default { fetch: () => new Response() };');
  const script = `import { Account } from './npm/deploy/account.ts';
    import { Environment } from './npm/deploy/environment.ts';
    await new Account(new Environment('${environment}')).upload({});`;
  const cloudflare = {
    XDG_CONFIG_HOME: home,
    CLOUDFLARE_API_BASE_URL: account.url,
    CLOUDFLARE_API_TOKEN: API_TOKEN,
    CLOUDFLARE_ACCOUNT_ID: '1'.repeat(32),
  };
  // `pooled` runs wrangler in a preloaded process, for speed.
  const env = pooled({ ...wranglerEnv(home), ...cloudflare, CLOUDFLARE_API_KEY: undefined, SEALPOST_HOME: undefined });
  await mustRun('the upload', pinnedNode, ['--input-type=module', '--eval', script], { cwd: home, env });
  assert.equal(readFileSync(join(home, 'wrangler.toml'), 'utf8'), text);
  return account.workers[environment ? `mail-${environment}` : 'mail'].metadata.placement;
}

suite('the placement', { concurrency: 2 }, () => {
  test("is the region of the environment's own database", async (context) => {
    assert.deepEqual(await uploadedPlacement(context, wranglerToml(''), ''), {
      mode: 'targeted',
      region: 'aws:eu-west-1',
    });
    assert.deepEqual(await uploadedPlacement(context, wranglerToml(''), 'staging'), {
      mode: 'targeted',
      region: 'aws:ap-northeast-1',
    });
  });

  test('is not overridden if wrangler.toml sets it, even to an inherited "off"', async (context) => {
    assert.equal(await uploadedPlacement(context, wranglerToml('[placement]\nmode = "off"'), 'staging'), undefined);
  });

  test('is not guessed from an address that names no region', () => {
    for (const url of [
      'libsql://mail-acme.turso.io',
      'libsql://aws-eu-west-1.turso.io',
      'https://db.aws-eu-west-1.turso.io.example',
      'nonsense',
      undefined,
    ]) {
      assert.equal(addedPlacement({ config: {}, variable: () => url }), undefined, url);
    }
  });
});
