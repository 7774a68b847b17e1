// The parts of a local stack, for `npm start` and for the end-to-end tests alike.
import { once } from 'node:events';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { STAMP_PATH } from './binding.mjs';
import { exchange } from './http.mjs';
import { overwrite } from './overwrite.mjs';
import { Part } from './part.mjs';
import { Machine, sealpost } from './machine.mjs';
import { pinnedNode, sealpostCommand } from './paths.mjs';
import { projectStamp } from './project.mjs';
import { Failure } from './say.mjs';
import { prepareLocalConfig, registryOf, writeEnvFile, wranglerEnv, wranglerProgram } from './wrangler.mjs';

/** A server listens within a second; a loaded machine may take many. */
const SERVER_READY_MS = 20_000;

/** `wrangler dev` takes 2 to 4 s on a quiet machine of 2 cores, and several times that while something compiles. */
export const WORKER_READY_MS = 90_000;

/** A running Worker takes a change within a second or two; how long it may take, and how often it is asked. */
const RELOAD_MS = 15_000;
const RELOAD_POLL_MS = 100;

/** The longest that one question to a starting Worker may take. */
const ANSWER_MS = 5_000;

/** The path on which the local runtime, Miniflare, fires the schedule. */
const SCHEDULE_PATH = '/cdn-cgi/local/scheduled?cron=*+*+*+*+*&format=json';

/** Starts the development database on a file, and resolves with it when it listens at its `url`. Port 0 takes a free one. */
export async function startDatabase({ home, port = 0, latencyMs = 0 }) {
  return startServer('database', { home, port }, ['--file', join(home, 'outbox.db'), '--latency-ms', String(latencyMs)]);
}

/** Brings a database up to date, and says what was done. Its address may be a `libsql://` one; a local one needs no token. */
export async function migrate(databaseUrl, token, verb = 'up') {
  const machine = new Machine();
  const said = [];
  // What the environment names may be another database, and its token is no business of this one.
  machine.variable = () => undefined;
  // The caller has named the database.
  machine.write = (errors, text) => said.push(text.replace(/^sealpost: using .*\n/, ''));
  const code = await sealpost(machine, ['migrate', verb, '--url', databaseUrl, ...(token ? ['--token', token] : [])]);
  if (code !== 0) throw new Failure(said.join('').replace('sealpost: ', '').trim());
  return said.join('').trim();
}

/**
 * The same for the provider model. `ratePerSecond` undefined leaves the model's own limit. `more` has further words for its verb.
 * With an `smtpPort` it takes SMTP too, at its `smtpUrl`.
 * @param {{ home: string, port?: number, smtpPort?: number, ratePerSecond?: number, more?: string[] }} options
 */
export async function startProvider({ home, port = 0, smtpPort, ratePerSecond, more = [] }) {
  const rate = ratePerSecond === undefined ? [] : ['--rate-per-second', String(ratePerSecond)];
  const part = await startServer('provider', { home, port, env: { SEALPOST_SMTP_PORT: smtpPort } }, [...more, ...rate]);
  return Object.assign(part, { smtpUrl: /smtp:\S+/.exec(part.tail)?.[0] });
}

/** Starts one of the servers by its verb. */
async function startServer(name, { home, port, env = {} }, options) {
  const part = new Part({
    name,
    program: pinnedNode,
    // Types are stripped by Node; that it says so at each start helps nobody.
    args: ['--disable-warning=ExperimentalWarning', sealpostCommand, 'dev', name, '--listen', `127.0.0.1:${port}`, ...options],
    env,
    logPath: join(home, 'logs', `${name}.log`),
  });
  // Its own word: at its port somebody else might listen.
  const told = () => /(http:\S+).*\n/.exec(part.tail)?.[1];
  await readyOrStopped(part, told, SERVER_READY_MS);
  part.url = told();
  return part;
}

/** Starts the Worker in `wrangler dev` with these variables laid over wrangler.toml's, and waits for an answer. */
export async function startWorker({ home, port, variables, tables }) {
  const { configPath, envPath } = writeWorkerFiles(home, variables, tables);
  forgetWorker(home);
  const part = new Part({
    name: 'worker',
    program: pinnedNode,
    args: [
      wranglerProgram,
      'dev',
      // Whichever binding says `remote = true`.
      '--local',
      ...['--config', configPath],
      ...['--env-file', envPath],
      ...['--persist-to', join(home, 'wrangler-state')],
      ...['--ip', '127.0.0.1'],
      ...['--port', String(port)],
      ...['--inspector-port', '0'],
      ...['--show-interactive-dev-session', 'false'],
      ...['--env', ''],
    ],
    // With its explorer, that of the app's dev server would show this Worker's database. With other values of the last two,
    // wrangler would let the shell's variables win, or ignore the env file.
    env: { ...wranglerEnv(home), X_LOCAL_EXPLORER: 'false', CLOUDFLARE_INCLUDE_PROCESS_ENV: 'false', CLOUDFLARE_LOAD_DEV_VARS_FROM_DOT_ENV: 'true' },
    logPath: join(home, 'logs', 'worker.log'),
  });
  part.url = `http://127.0.0.1:${port}`;
  return workerReady(part);
}

/** A Worker that was killed would keep its name in the registry for 90 s, and the app's binding would lead to it. */
export function forgetWorker(home) {
  const registry = registryOf(home);
  if (!existsSync(registry)) return;
  // Removing the folder itself would fail whenever Vite copies the app's entry into it at that moment.
  for (const name of readdirSync(registry)) rmSync(join(registry, name), { recursive: true, force: true, maxRetries: 1 });
}

/** Waits until a Worker that is starting answers. */
export function workerReady(part) {
  return readyOrStopped(part, () => succeeds(exchange(`${part.url}/health`, { timeoutMs: ANSWER_MS })), WORKER_READY_MS);
}

/** Resolves with whether the running Worker comes to have the settings of this stamp, and the project as it was last compiled. */
export async function hasReloaded(worker, settingsStamp) {
  let [wanted, deadline] = [undefined, Infinity];
  while (!worker.how && Date.now() < deadline) {
    const answer = await exchange(worker.url + STAMP_PATH, { timeoutMs: ANSWER_MS }).catch(() => undefined);
    const stamps = `${settingsStamp} ${projectStamp()}`;
    if (answer?.text === stamps) return true;
    // Each save gives it the whole time again.
    if (stamps !== wanted) [wanted, deadline] = [stamps, Date.now() + RELOAD_MS];
    // The wait keeps no stack alive that was asked to end.
    await sleep(RELOAD_POLL_MS, undefined, { ref: false });
  }
  return false;
}

/** Gives the Worker wrangler.toml as it is now with further `tables`, and these variables. */
export function writeWorkerFiles(home, variables, tables = '') {
  const [configPath, envPath] = [join(home, 'wrangler.toml'), join(home, 'worker.env')];
  const config = prepareLocalConfig(home);
  // In this order: wrangler watches only its configuration, and reads both when that is written.
  writeEnvFile(envPath, variables);
  overwrite(configPath, config + tables);
  return { configPath, envPath };
}

/**
 * Tells the provider model where its events go and with which secret it signs them. With `auto` they follow every mail
 * by themselves; without, each is ordered at its `/_/deliver`.
 */
export async function connectWebhook(providerUrl, { url, secret, auto = false }) {
  const body = JSON.stringify({ url, secret, auto });
  const { status, text } = await exchange(`${providerUrl}/_/webhook`, { method: 'POST', body, timeoutMs: ANSWER_MS });
  if (status >= 300) throw new Failure(`The provider model takes no webhook (HTTP ${status}): ${text.slice(0, 200)}`);
}

/** Fires the Worker's scheduled handler once, and returns `{ ok, detail }` when it has run to its end. */
export async function fireSchedule(workerUrl, timeoutMs = 60_000) {
  try {
    const { status, text } = await exchange(workerUrl + SCHEDULE_PATH, { timeoutMs });
    return { ok: status < 300, detail: `HTTP ${status} ${text.slice(0, 200)}` };
  } catch (error) {
    return { ok: false, detail: error.code ?? error.name };
  }
}

/** Waits until a part is ready; one that does not get there is ended. */
async function readyOrStopped(part, check, timeoutMs) {
  try {
    return await part.ready(check, timeoutMs);
  } catch (error) {
    await part.stop();
    throw error;
  }
}

/** Whether something takes connections at a port. */
export function listens(port) {
  const socket = connect(port, '127.0.0.1');
  return succeeds(once(socket, 'connect').then(() => socket.destroy()));
}

function succeeds(promise) {
  return promise.then(() => true, () => false);
}
