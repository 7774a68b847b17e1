// The store behind `sealpost token` without `--env`. It edits the files of the local development stack (in
// `stackHome`), so the stack need not be running.
//
// A deployment keeps each added token's hash in a Worker secret. Locally, a file of the same name replaces the secret.
import { existsSync, mkdirSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stackHome } from '../../lib/paths.mjs';
import { isUp, readRecord } from '../../lib/record.mjs';
import { Failure } from '../../lib/say.mjs';
import { loadSecrets, loadTokens, tokensFolder } from '../../lib/secrets.mjs';
import { devVariablesPath } from '../../lib/wrangler.mjs';
import { Environment } from '../environment.ts';
import type { TokenStore } from './store.ts';
import { isList, listingFrom, sha256 } from './token.ts';

export function localStore(): TokenStore {
  // The empty name selects the top level of wrangler.toml.
  const { vars } = new Environment('').config;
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
    command: (words) => `npx sealpost ${words}`,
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
