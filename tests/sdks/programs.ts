// Installs, builds and runs the small programs in programs/, through which sdks.test.mjs calls Resend's SDKs in other
// languages. Each reads a line of JSON such as `{"call": "get", "id": "…"}`, and responds with `{"data": …}` or
// `{"error": "kind: message"}`. They are built in a cache outside the repository.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { TestContext } from 'node:test';
import { overlay } from '../../npm/lib/run.mjs';
import { toolsCache } from '../../scripts/lib/folders.mjs';
import { mustRun, run, which } from '../../scripts/lib/programs.mjs';
import { Unavailable } from '../clients/sqld-server.mjs';

/**
 * How to set up one program. Commands run in its folder, split at spaces. `manifest` or `install` pins the versions.
 */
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

const splitCommand = (command: string) => command.split(' ') as [string, ...string[]];
const readProgramFile = (file: string) => readFileSync(join(import.meta.dirname, 'programs', file), 'utf8');

/** Returns the program's cache folder, whose name changes with the pinned versions. */
export function folderOf({ source, manifest, install }: Language): string {
  const hash = createHash('sha256').update(JSON.stringify([install, manifest && readProgramFile(manifest)]));
  return join(dirname(toolsCache), 'sdks', `${source.split('.')[1]}-${hash.digest('hex').slice(0, 12)}`);
}

/** Installs the packages if needed, and builds the program. Throws `Unavailable` if a tool or package is missing. */
export async function prepare(language: Language): Promise<void> {
  const { source, manifest, install, build, start, env } = language;
  const cwd = folderOf(language);
  // This marker is written only after a successful installation, so a failed one is repeated.
  const stamp = join(cwd, 'installed');
  const pendingInstalls = existsSync(stamp) ? [] : install;
  for (const [tool] of [...pendingInstalls, build ?? start].map(splitCommand)) {
    // A tool with a path is created by an earlier command, so it need not exist yet.
    if (!tool.includes('/') && !which(tool)) throw new Unavailable(`${tool} is not installed`);
  }
  mkdirSync(cwd, { recursive: true });
  // Do not rewrite an unchanged source file, because a new modification time would cause a recompilation.
  const copy = join(cwd, source);
  if (!existsSync(copy) || readFileSync(copy, 'utf8') !== readProgramFile(source))
    writeFileSync(copy, readProgramFile(source));
  if (manifest && pendingInstalls.length > 0) writeFileSync(join(cwd, manifest), readProgramFile(manifest));
  for (const [tool, ...args] of pendingInstalls.map(splitCommand)) {
    const { code, stdout, stderr } = await run(tool, args, { cwd, env });
    if (code !== 0)
      throw new Unavailable(`${tool} ${args[0]} failed: ${(stderr || stdout).replace(/\s+/g, ' ').trim().slice(-300)}`);
  }
  writeFileSync(stamp, '');
  if (!build) return;
  const [tool, ...args] = splitCommand(build);
  await mustRun(build, tool, args, { cwd, env });
}

/**
 * Starts a prepared program for the duration of a test. Returns a function that is called like `sdk('get', { id })`,
 * and rejects if the SDK reports an error.
 */
export function connect(context: TestContext, language: Language, settings: Record<string, string>) {
  const [tool, ...args] = splitCommand(language.start);
  const env = overlay({ ...language.env, ...settings, no_proxy: '127.0.0.1', NO_PROXY: '127.0.0.1' });
  const child = spawn(tool, args, { cwd: folderOf(language), env, stdio: ['pipe', 'pipe', 'inherit'] });
  // Ignore write errors. If the program has exited, the missing response is reported below.
  child.stdin.on('error', () => {});
  context.after(() => child.stdin.end());
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  return async (call: string, fields: object = {}) => {
    child.stdin.write(`${JSON.stringify({ call, ...fields })}\n`);
    const { done, value } = await lines.next();
    if (done) throw new Error(`${language.start} has ended`);
    const { data, error } = JSON.parse(value);
    if (error) throw new Error(error);
    return data;
  };
}
