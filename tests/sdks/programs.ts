// The programs in programs/, each of which calls one of Resend's SDKs: a line of JSON in, such as `{"call": "get", "id": "…"}`, and a
// line out, `{"data": …}` or `{"error": "kind: message"}`. They are installed and built in the cache, outside the repository.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { TestContext } from 'node:test';
import { toolsCache } from '../../npm/lib/paths.mjs';
import { mustRun, overlay, run, which } from '../../npm/lib/run.mjs';
import { Unavailable } from '../clients/sqld-server.mjs';

/** Its commands run in its folder, and are split at spaces. The versions are pinned in `manifest` or in `install`. */
interface Language {
  source: string;
  manifest?: string;
  install: string[];
  build?: string;
  start: string;
  env?: Record<string, string>;
}

export const LANGUAGES = {
  ruby: {
    source: 'call.rb',
    install: ['gem install --no-document --install-dir gems resend:1.10.0'],
    start: 'ruby call.rb',
    env: { GEM_HOME: 'gems' },
  },
  php: {
    source: 'call.php',
    manifest: 'composer.json',
    install: ['composer update --no-interaction --no-plugins --no-scripts'],
    start: 'php call.php',
  },
  go: {
    source: 'call.go',
    manifest: 'go.mod',
    install: ['go mod tidy', 'go mod vendor'],
    build: 'go build -buildvcs=false -o call',
    start: './call',
  },
  rust: {
    source: 'call.rs',
    manifest: 'Cargo.toml',
    install: ['cargo fetch'],
    build: 'cargo build --offline --target-dir out',
    start: 'out/debug/call',
  },
  dotnet: {
    source: 'call.cs',
    manifest: 'call.csproj',
    install: ['dotnet restore --disable-build-servers --packages .packages'],
    build: 'dotnet build --disable-build-servers --no-restore --output bin',
    start: 'dotnet bin/call.dll',
    env: { DOTNET_CLI_TELEMETRY_OPTOUT: '1', DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE: '1' },
  },
  python: {
    source: 'call.py',
    install: [
      'python3 -m venv --clear venv',
      'venv/bin/pip install --disable-pip-version-check django-anymail==15.3 django==5.2.20 svix==2.9.1',
    ],
    start: 'venv/bin/python call.py',
  },
} satisfies Record<string, Language>;

const words = (command: string) => command.split(' ') as [string, ...string[]];
const textOf = (file: string) => readFileSync(join(import.meta.dirname, 'programs', file), 'utf8');

/** Other versions get another folder. */
export function folderOf({ source, manifest, install }: Language): string {
  const hash = createHash('sha256').update(JSON.stringify([install, manifest && textOf(manifest)]));
  return join(dirname(toolsCache), 'sdks', `${source.split('.')[1]}-${hash.digest('hex').slice(0, 12)}`);
}

/** Installs the packages where the cache lacks them, and builds the program. It is `Unavailable` without its tools or packages. */
export async function prepare(language: Language): Promise<void> {
  const { source, manifest, install, build, start, env } = language;
  const cwd = folderOf(language);
  // Written last: a broken installation is made again.
  const stamp = join(cwd, 'installed');
  const missing = existsSync(stamp) ? [] : install;
  for (const [tool] of [...missing, build ?? start].map(words)) {
    if (!tool.includes('/') && !which(tool)) throw new Unavailable(`${tool} is not installed`);
  }
  mkdirSync(cwd, { recursive: true });
  // An unchanged source keeps its time, and is not compiled again.
  const copy = join(cwd, source);
  if (!existsSync(copy) || readFileSync(copy, 'utf8') !== textOf(source)) writeFileSync(copy, textOf(source));
  if (manifest && missing.length > 0) writeFileSync(join(cwd, manifest), textOf(manifest));
  for (const [tool, ...args] of missing.map(words)) {
    const { code, stdout, stderr } = await run(tool, args, { cwd, env });
    if (code !== 0)
      throw new Unavailable(`${tool} ${args[0]} failed: ${(stderr || stdout).replace(/\s+/g, ' ').trim().slice(-300)}`);
  }
  writeFileSync(stamp, '');
  if (!build) return;
  const [tool, ...args] = words(build);
  await mustRun(build, tool, args, { cwd, env });
}

/** Starts a prepared program, which ends with the test. Returns a function such as `sdk('get', { id })`, which rejects with its error. */
export function connect(context: TestContext, language: Language, settings: Record<string, string>) {
  const [tool, ...args] = words(language.start);
  const env = overlay({ ...language.env, ...settings, no_proxy: '127.0.0.1', NO_PROXY: '127.0.0.1' });
  const child = spawn(tool, args, { cwd: folderOf(language), env, stdio: ['pipe', 'pipe', 'inherit'] });
  // A program that has ended shows in the missing answer.
  child.stdin.on('error', () => {});
  context.after(() => child.stdin.end());
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  return async (call: string, members: object = {}) => {
    child.stdin.write(`${JSON.stringify({ call, ...members })}\n`);
    const { done, value } = await lines.next();
    if (done) throw new Error(`${language.start} has ended`);
    const { data, error } = JSON.parse(value);
    if (error) throw new Error(error);
    return data;
  };
}
