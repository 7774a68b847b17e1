// What the commands `sealpost token add`, `list` and `remove` share: the place where tokens are stored, and the wait
// for the Worker to apply a change.
//
// Start at the interface `TokenStore`, and `storeOf`, which chooses between its two implementations: `deployedStore`
// and `localStore`, in the second half of the file.
import { existsSync, mkdirSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stackHome } from '../../lib/paths.mjs';
import { isUp, readRecord } from '../../lib/record.mjs';
import { Failure } from '../../lib/say.mjs';
import { loadSecrets, loadTokens, tokensFolder } from '../../lib/secrets.mjs';
import { PLACEHOLDER } from '../../lib/settings.mjs';
import { devVariablesPath } from '../../lib/wrangler.mjs';
import { Account } from '../account.ts';
import { deployedFilePath, readDeployedFile, writeDeployedFile } from '../deployed-file.ts';
import { Environment, findEnvironment, loadEnvFiles, type Service } from '../environment.ts';
import { trimUrl } from '../url.ts';
import { adminTokens, type JsonResponse, readHealth, reasonOf, releaseMismatch, requestWithTokens } from '../worker.ts';
import { type ErrorMessage, idOf, isList, type Listing, listingFrom, sha256, type Token } from './token.ts';

/** The place where tokens are stored: a deployment, or the local stack's folder. */
export interface TokenStore {
  title: string;
  /** The Worker's address, if it is known. */
  url: string | undefined;
  /** Whether a Worker that refuses connections is only restarting. */
  willListen?(): Promise<boolean>;
  /** The tokens to try for a request that only an admin may make. */
  possibleAdminTokens: string[];
  /** The variables of wrangler.toml. */
  vars: Record<string, unknown>;
  /** Its bindings to other Workers. */
  services: Service[];
  /** Formats a `sealpost` command for this store. */
  command(words: string): string;
  /** The names of its secrets. Fails where they cannot be changed. */
  secretNames(): Promise<string[]>;
  /** Its tokens, or why they are not known. */
  list(): Promise<Listing | ErrorMessage>;
  put(secretName: string, value: string): Promise<void>;
  /** A Worker secret can hold several tokens. This removes one of them, by keeping only the `others`. */
  remove(secretName: string, others: Token[]): Promise<void>;
  /** Drops this machine's copy of a token that was removed. */
  forget?(hash: string): void;
}

/** The command's arguments. `env` names a deployment, or is absent for the local one. `wait` is in seconds. */
export type Options = Record<string, string>;

/** Time between two requests to a Worker that has not applied a change yet. */
const POLL_MS = 250;

export async function storeOf(env: string | undefined): Promise<TokenStore> {
  if (!env) return localStore();
  for (const warning of loadEnvFiles(env)) report(`warning    ${warning}`);
  return deployedStore(findEnvironment(env));
}

export async function listingOf(store: TokenStore): Promise<Listing> {
  const listing = await store.list();
  if (typeof listing === 'string') throw new Failure(listing);
  return listing;
}

/**
 * A stored change takes a moment to reach the Worker. This polls `path`, authenticating with `tokens`, until a response
 * satisfies `isApplied`. It gives up after `wait` seconds, or at once if no Worker is running or restarting. That is
 * reported but is no failure, because the change is stored.
 */
export async function untilApplied(
  store: TokenStore,
  wait: string,
  path: string,
  tokens: string[],
  isApplied: (response: JsonResponse<Listing>) => boolean,
): Promise<void> {
  if (!store.url) return;
  const deadline = Date.now() + Number(wait) * 1_000;
  while (true) {
    const response = await requestWithTokens<Listing>(store.url + path, tokens);
    // Only a success or the Worker's own refusal shows which tokens it knows. A refusal without a `code` comes from a
    // proxy in front of it.
    const isConclusive = response.status === 200 || (response.status < 500 && response.body.code !== undefined);
    if (isConclusive && isApplied(response)) return;
    const hasTimeLeft = Date.now() < deadline;
    const refusesConnections = response.error === 'ECONNREFUSED';
    const mayStillApply = hasTimeLeft && (!refusesConnections || (await store.willListen?.()));
    if (!mayStillApply) {
      const why = isConclusive ? `it has not after ${wait} s` : `it does not tell (${reasonOf(response)})`;
      return report(`The change is stored, and the Worker at ${store.url} should follow it; ${why}.`);
    }
    await sleep(POLL_MS);
  }
}

/** Prints to standard error, because standard output has only the token or the list. */
export function report(text: string): void {
  process.stderr.write(`${text}\n`);
}

/**
 * Chooses the Worker's address. PUBLIC_URL is preferred, since a colleague may have changed it. The address saved on
 * this machine is used while PUBLIC_URL is a placeholder, another environment's, or not live yet.
 */
async function chooseUrl(environment: Environment, savedUrl: string | undefined): Promise<string | undefined> {
  const publicUrlOf = (each: Environment): string | undefined => trimUrl(each.variable('PUBLIC_URL'));
  const configuredUrl = publicUrlOf(environment);
  if (
    !configuredUrl ||
    configuredUrl.includes(PLACEHOLDER) ||
    environment.others().some((other) => publicUrlOf(other) === configuredUrl)
  )
    return savedUrl;
  if (!savedUrl || savedUrl === configuredUrl) return configuredUrl;
  // The two URLs differ. Tokens go to the configured one only if a Sealpost already responds there, which is recognised
  // by a list of `troubles`, even an empty one, in `/health`.
  return (await readHealth(configuredUrl)).body.troubles ? configuredUrl : savedUrl;
}

/**
 * The store behind `--env`. A deployment's tokens are hashes in Cloudflare secrets. wrangler writes them, but only the
 * Worker can read them, so listing them takes a request with an admin's token.
 */
async function deployedStore(environment: Environment): Promise<TokenStore> {
  const account = new Account(environment, { isDeploying: false });
  const deployedFile = readDeployedFile(environment);
  const url = await chooseUrl(environment, deployedFile.workerUrl);
  const possibleAdminTokens = adminTokens(deployedFile);
  const command = (words: string): string => `npx sealpost ${words} --env ${environment.title}`;
  // A Worker that does not respond stops nothing, since a new token may be what it needs.
  const checkRelease = async (): Promise<void> => {
    const mismatch = url && releaseMismatch(environment, await readHealth(url));
    if (mismatch) throw new Failure(mismatch);
  };
  return {
    title: environment.title,
    url,
    possibleAdminTokens,
    vars: environment.config.vars,
    services: environment.config.services ?? [],
    command,
    async secretNames() {
      const names = await account.secretNames();
      // No secrets means no deployment. Stop here, because storing a token would make wrangler create an empty Worker.
      if (names.length === 0)
        throw new Failure(`${environment.title} is not deployed yet: run \`${environment.deployCommand}\` first.`);
      await checkRelease();
      return names;
    },
    // Returns the tokens (`items`), the apps that use a service binding (`bound`) and the unreadable secrets
    // (`broken`). On failure it returns a message.
    async list() {
      if (!url) return `The Worker's address is not known: set PUBLIC_URL ${environment.underVars}.`;
      await checkRelease();
      const response = await requestWithTokens<Listing>(`${url}/v1/tokens`, possibleAdminTokens);
      const { status, body } = response;
      if (body.items) return body as Listing;
      if (status !== 401 && status !== 403)
        return `The Worker does not list its tokens (${reasonOf(response)}): see ${url}/health.`;
      return `The Worker at ${url} lists its tokens only to an admin, and neither ${deployedFilePath(environment)} nor SEALPOST_OPERATOR_TOKEN has an admin's token.
Set that variable. Your login at Cloudflare is enough to make such a token:
  ${command('token add NAME --role admin')}`;
    },
    put: (secretName, value) => account.putSecret(secretName, value),
    remove(secretName, remainingTokens) {
      // A secret holds either one token, or a list that is rewritten with its remaining tokens.
      if (!isList(secretName)) return account.deleteSecret(secretName);
      // An empty list is stored as ",". If the secret were deleted, the next `deploy` would recreate it from a token
      // saved on that machine, which could be the removed one.
      // A list item is `name:hash`, or only the hash. The Worker reports such a nameless token under its short id.
      return account.putSecret(
        secretName,
        remainingTokens.map(({ name, hash }) => (name === idOf(hash) ? hash : `${name}:${hash}`)).join(',') || ',',
      );
    },
    // Deletes this machine's saved copy of a removed token.
    forget(hash) {
      const stale = ['producerToken', 'operatorToken'].filter((name) => sha256(deployedFile[name] ?? '') === hash);
      for (const name of stale) delete deployedFile[name];
      if (stale.length > 0) writeDeployedFile(environment, deployedFile);
    },
  };
}

/**
 * The store behind `--env local`. It edits the files of the local stack (in `stackHome`), so the stack need not
 * be running. Where a deployment has a secret for an added token, the stack has a file of the same name.
 */
function localStore(): TokenStore {
  // The empty name selects the top level of wrangler.toml.
  const { vars, services = [] } = new Environment('').config;
  mkdirSync(tokensFolder(stackHome), { recursive: true, mode: 0o700 });
  const { producerToken, operatorToken } = loadSecrets(stackHome);
  // The two tokens that the stack generates for itself: one for an app (`producer`), and one for an operator.
  const builtInTokens = { PRODUCER_TOKENS: `app:${sha256(producerToken)}`, OPERATOR_TOKENS: sha256(operatorToken) };
  const secrets: Record<string, string> = { ...builtInTokens, ...loadTokens(stackHome) };
  return {
    title: 'the local stack',
    url: readRecord(stackHome)?.workerUrl,
    // While the stack is up, a Worker that refuses connections is only restarting.
    willListen: () => isUp(stackHome),
    // The tokens to try for requests that need the admin role.
    possibleAdminTokens: [operatorToken],
    vars,
    services,
    command: (words) => `npx sealpost ${words} --env local`,
    secretNames: async () => Object.keys(secrets),
    list: async () => listingFrom(vars, secrets),
    async put(secretName, value) {
      writeAtomically(join(tokensFolder(stackHome), secretName), value);
      // Drop any old line, end the text with a line break, and append the new line.
      changeDevVariables(
        (text) => `${removeLine(secretName, text).replace(/[^\n]$/, '$&\n')}${secretName}='${value}'\n`,
      );
    },
    async remove(secretName) {
      const path = relative(process.cwd(), join(stackHome, 'secrets.json'));
      // `isList` matches PRODUCER_TOKENS and OPERATOR_TOKENS, which hold the two built-in tokens.
      if (isList(secretName))
        throw new Failure(
          `The local stack needs the two tokens that it has made itself. For a new one, delete its line in ${path} and restart the stack.`,
        );
      rmSync(join(tokensFolder(stackHome), secretName));
      changeDevVariables((text) => removeLine(secretName, text));
    },
  };
}

const removeLine = (secretName: string, text: string): string =>
  text.replace(new RegExp(`^${secretName}=.*\\r?\\n?`, 'm'), '');

/** Applies the change to `.dev.vars` too, because a plain `wrangler dev` reads that file. */
function changeDevVariables(change: (text: string) => string): void {
  if (existsSync(devVariablesPath))
    writeAtomically(realpathSync(devVariablesPath), change(readFileSync(devVariablesPath, 'utf8')));
}

/** Writes through a temporary file, so that a running stack never reads half of it. */
function writeAtomically(path: string, text: string): void {
  const draft = `${path}.new`;
  writeFileSync(draft, text, { mode: 0o600 });
  renameSync(draft, path);
}
