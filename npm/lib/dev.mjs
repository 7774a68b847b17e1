// The whole of Sealpost on this machine, until Ctrl-C.
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, unwatchFile, watchFile } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { withExample } from './example.mjs';
import { exchange } from './http.mjs';
import { keepWorker } from './keeper.mjs';
import { parseSettings } from './parser.mjs';
import { ensureFreePort } from './part.mjs';
import { importBundle, installed, project, stackHome } from './paths.mjs';
import { projectFamilies, projectModule, projectStamp, QUIET_MS, watchProject } from './project.mjs';
import { clearStaleRecord, forgetStack, recordStack } from './record.mjs';
import { Failure, say, sayPart, seconds } from './say.mjs';
import { loadSecrets, loadTokens, tokensFolder } from './secrets.mjs';
import { holdersOf, localRules, projectVariables, readSettings, usesSmtp } from './settings.mjs';
import { connectWebhook, migrate, startDatabase, startProvider, startWorker, writeWorkerFiles } from './stack.mjs';
import { untilAskedToStop } from './stop.mjs';
import { startTicker } from './ticker.mjs';
import { unreadFiles, unreadSettings } from './unread.mjs';
import { handlersOf, localEndpoints, webhookVariables } from './webhook.mjs';
import { printEndpoints, printWelcome } from './welcome.mjs';
import { devVariablesPath, projectConfig, readConfig, usesObject } from './wrangler.mjs';

/**
 * When the relay sends a message again that it takes for lost. The local queues live in memory, and the Worker starts anew with
 * each change of a template: what was in a queue then should not wait for the ten minutes that suit a queue that loses nothing.
 */
const ENQUEUED_PATIENCE_MS = 5_000;

/** How long the Worker may take to say how it is. */
const HEALTH_MS = 15_000;

/** How often the files with settings, tokens and compiled templates are looked at. */
const WATCH_MS = 200;

/** Whether `sealpost/vite` has started this process. It prints the addresses itself, and no steps. */
const isInVite = Boolean(process.env.SEALPOST_IN_VITE && process.send);
const sayStep = isInVite ? () => {} : sayPart;

/** The plugin holds the app's requests unless the Worker is `ready`. The callback takes the error of a closed channel. */
const tellVite = (state) => isInVite && process.send(state, () => {});

/** Runs it. `build` brings the Worker up to date; `example` is an app that runs beside it, as `app.mjs` has it. */
export async function runStack({ build, example }) {
  const started = Date.now();
  const stop = untilAskedToStop();
  const settings = readSettings();
  mkdirSync(stackHome, { recursive: true, mode: 0o700 });
  await clearStaleRecord(stackHome);
  await ensureFreePort(settings.providerPort, 'provider', 'SEALPOST_PROVIDER_PORT');
  await ensureFreePort(settings.workerPort, 'Worker', 'SEALPOST_PORT');

  const parts = [];
  const up = async (start) => {
    if (stop.asked) throw stop.interruption;
    const part = await start();
    parts.push(part);
    return part;
  };
  let ticker;
  let unwatch;
  let unfollow;
  try {
    await build();
    const withoutApp = await example?.prepareApp(settings.appPort);
    const secrets = loadSecrets(stackHome);
    const files = readFiles();
    const exampleGetsEvents = (example ? !withoutApp : isInVite) && !settings.webhookUrl;
    const configNow = () => (installed ? readConfig('') : withExample(readConfig(''), exampleGetsEvents));
    const config = configNow();
    for (const warning of [...unreadFiles(''), ...unreadSettings('')]) sayPart('warning', warning);
    if (usesObject(config)) settings.databaseUrl = undefined;
    const appsOf = (config, tokens) => [...holdersOf(tokens).app, ...parseSettings(config.vars).boundApps];
    const endpointsOf = (config, tokens) => localEndpoints(config, settings.appPort, settings.webhookUrl, appsOf(config, tokens));
    const variablesOf = (config, tokens) => ({
      ...config.added?.vars,
      ...projectVariables(settings, secrets, config.vars),
      ...webhookVariables(endpointsOf(config, tokens), secrets.appWebhookSecret, config.vars.APP_WEBHOOK_EVENTS, handlersOf(config)),
      ...localRules(config.vars, holdersOf({ ...projectVariables(settings, secrets, {}), ...tokens }), projectFamilies()),
      ...tokens,
      ENQUEUED_PATIENCE_MS,
      SETTINGS_STAMP: randomUUID(),
    });
    let endpoints = endpointsOf(config, files.tokens);
    const tellEndpoints = (config, tokens) => {
      const before = endpoints;
      endpoints = endpointsOf(config, tokens);
      if (!isDeepStrictEqual(endpoints, before)) printEndpoints(endpoints, secrets);
    };
    const home = stackHome;
    if (settings.databaseUrl) {
      await ensureFreePort(settings.databasePort, 'database', 'SEALPOST_DB_PORT');
      await up(() => startDatabase({ home, port: settings.databasePort, latencyMs: settings.databaseLatencyMs }));
      sayStep('database', `${settings.databaseUrl} (${home}/outbox.db)`);
      sayStep('database', await migrate(settings.databaseUrl));
    } else sayStep('database', `a Durable Object (${home}/wrangler-state)`);
    const more = ['--file', join(home, 'inbox.db'), '--project', project];
    const provider = await up(() => startProvider({ home, port: settings.providerPort, smtpPort: usesSmtp(config.vars) ? settings.smtpPort : undefined, more }));
    // Its inbox tells of the mails that were refused, or that max_per_recipient has stopped.
    createInterface({ input: provider.child.stdout }).on('line', say);
    // Without a mail server of its own, the stack sends to none: an empty value counts as not set.
    settings.smtpUrl = provider.smtpUrl ?? '';
    sayStep('provider', `${settings.providerUrl}${provider.smtpUrl ? ` and ${provider.smtpUrl}` : ''} (inbox: ${settings.inboxUrl})`);
    const variables = variablesOf(config, files.tokens);
    const worker = await up(() => startWorker({ home, port: settings.workerPort, variables, tables: config.added?.tables }));
    await refuseWrongSetting(settings.workerUrl);
    sayStep('worker', `${settings.workerUrl} (log: ${home}/logs/worker.log)`);
    await connectWebhook(settings.providerUrl, { url: settings.receiptsUrl, secret: secrets.webhookSecret, auto: true });
    sayStep('provider', `tells the Worker what became of every email${provider.smtpUrl ? ', except those sent by SMTP' : ''}`);
    ticker = startTicker(settings.workerUrl, settings.tickMs);
    sayStep('ticker', `fires the schedule every ${seconds(settings.tickMs)}`);

    unwatch = await watchProject();

    // The app is an example beside the stack. Nobody waits for it, and the others outlive it.
    const app = !example || withoutApp ? undefined : example.startApp({ home, port: settings.appPort });
    const servers = parts.filter((part) => part !== worker);
    if (app) parts.push(app);
    else if (example) sayPart('app', `not started. ${withoutApp}`);

    const appUrl = app && settings.appUrl;
    const record = () => recordStack(home, { ...settings, appUrl }, secrets, parts);
    record();
    const reloaded = keepWorker({ worker, home, stop, record, tellVite });
    unfollow = followChanges(settings, { files, stamp: variables.SETTINGS_STAMP, configNow, variablesOf, tellEndpoints, reloaded, stop });
    if (!isInVite) printWelcome({ ...settings, appUrl }, secrets);
    printEndpoints(endpoints, secrets);
    tellVite('ready');
    if (!isInVite) {
      const readiness = installed ? await linkOwnApp() : 'sealpost ready';
      say(`up in ${seconds(Date.now() - started)}; Ctrl-C ends it`);
      say(readiness);
    }
    if (app) tellOf(app, example, settings, stop);

    const died = await Promise.race([stop.promise, ...servers.map((part) => part.ended.then(() => part))]);
    if (died) throw new Failure(`${died.obituary()} Everything else was ended too.`);
  } catch (error) {
    // A part that Ctrl-C reached while it started is no failure.
    if (!stop.asked) throw error;
  } finally {
    // Whatever ends from here on was asked to.
    stop.asked = true;
    ticker?.stop();
    unfollow?.();
    await unwatch?.();
    // The Worker and the app first: they must not see the database go.
    for (const part of parts.reverse()) await part.stop();
    forgetStack(stackHome);
  }
  if (!isInVite) say('\nended; nothing is left running');
}

/** Connects the stack with the dev server of a project's app. Returns whether it is ready, in words. */
async function linkOwnApp() {
  const { linkStack, servedWarnings } = await importBundle('init');
  for (const warning of servedWarnings()) sayPart('warning', `${warning}\n`);
  return linkStack(project, stackHome);
}

/** What the files with settings, tokens and templates hold. `sealpost token` copies its tokens into .dev.vars, which is no news. */
function readFiles() {
  const textOf = (path) => (existsSync(path) ? readFileSync(path, 'utf8') : '');
  const devVariables = textOf(devVariablesPath).replace(/^(PRODUCER|OPERATOR)_TOKEN_.*\n/gm, '').trim();
  return { config: textOf(projectConfig), tokens: loadTokens(stackHome), devVariables, templates: projectStamp() };
}

/**
 * Gives the Worker each change of the `files` that it started with, or says why not. `stamp` is that of its first settings.
 * Returns what ends that.
 */
function followChanges(settings, { files, stamp, configNow, variablesOf, tellEndpoints, reloaded, stop }) {
  const tell = (text) => sayPart('settings', text);
  let known = files;
  let settingsStamp = stamp;
  const takeSettings = async (what) => {
    const config = configNow();
    for (const warning of unreadSettings('')) sayPart('warning', warning);
    if (usesObject(config) === Boolean(settings.databaseUrl)) return tell('another database needs a restart; until then the Worker stays as it is');
    if (usesSmtp(config.vars) && !settings.smtpUrl) return tell('sending by SMTP needs a restart; until then the Worker stays as it is');
    const variables = variablesOf(config, known.tokens);
    writeWorkerFiles(stackHome, variables, config.added?.tables);
    settingsStamp = variables.SETTINGS_STAMP;
    if (!(await reloaded(settingsStamp))) return undefined;
    await refuseWrongSetting(settings.workerUrl);
    tellEndpoints(config, known.tokens);
    return tell(`the Worker has the changed ${what}`);
  };
  const take = async () => {
    const before = known;
    // An editor empties a file before it writes it.
    let read;
    do {
      read = readFiles();
      await delay(QUIET_MS);
    } while (!isDeepStrictEqual(read, readFiles()));
    known = read;
    if (known.devVariables !== before.devVariables) tell('.dev.vars is only for a plain `wrangler dev`; this stack takes [vars] of wrangler.toml');
    if (known.templates && known.templates !== before.templates) {
      if (await reloaded(settingsStamp)) sayPart('templates', 'the Worker has them');
    }
    if (known.config !== before.config) await takeSettings('wrangler.toml');
    else if (!isDeepStrictEqual(known.tokens, before.tokens)) await takeSettings('tokens');
  };
  let taking = Promise.resolve();
  const changed = () => {
    taking = taking.then(take).catch((error) => stop.asked || tell(error.message));
  };
  // By their paths, so that it also sees a file that is replaced or not there yet.
  const paths = [projectConfig, devVariablesPath, tokensFolder(stackHome), projectModule];
  for (const path of paths) watchFile(path, { interval: WATCH_MS }, changed);
  changed();
  return () => paths.forEach((path) => unwatchFile(path));
}

/** With a wrong setting the Worker would answer 503 to everything. */
async function refuseWrongSetting(workerUrl) {
  const { code, detail } = JSON.parse((await exchange(`${workerUrl}/health`, { timeoutMs: HEALTH_MS })).text);
  if (code?.startsWith('setting')) throw new Failure(`wrangler.toml: ${detail}`);
}

/** Says when the example app is there, and when it is gone before it was asked to go. */
async function tellOf(app, { untilAppListens }, { appPort, appUrl }, stop) {
  try {
    await untilAppListens(app, appPort);
    sayPart('app', `${appUrl} is there (examples/react-router, log: ${app.logPath})`);
    await app.ended;
    if (!stop.asked) sayPart('app', `${app.obituary()} The others go on.`);
  } catch (error) {
    if (!stop.asked) sayPart('app', `${error.message} The others go on.`);
  }
}
