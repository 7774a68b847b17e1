// The tokens of the local stack. They are read from its files, so it need not run.
import { existsSync, mkdirSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stackHome } from '../../lib/paths.mjs';
import { isUp, readRecord } from '../../lib/record.mjs';
import { Failure } from '../../lib/say.mjs';
import { loadSecrets, loadTokens, tokensFolder } from '../../lib/secrets.mjs';
import { NOBODYS_HASH, rulesByName } from '../../lib/settings.mjs';
import { devVariablesPath } from '../../lib/wrangler.mjs';
import { Environment } from '../environment.ts';
import { idOf, isList, type Listing, type Place, PREFIX, roleIn, sha256 } from './token.ts';

export function localPlace(): Place {
  const environment = new Environment('');
  mkdirSync(tokensFolder(stackHome), { recursive: true, mode: 0o700 });
  const { producerToken, operatorToken } = loadSecrets(stackHome);
  const own = { PRODUCER_TOKENS: `app:${sha256(producerToken)}`, OPERATOR_TOKENS: `${idOf(sha256(operatorToken))}:${sha256(operatorToken)}` };
  const secrets: Record<string, string> = { ...own, ...loadTokens(stackHome) };
  return {
    title: 'the local stack',
    url: readRecord(stackHome)?.workerUrl,
    willListen: () => isUp(stackHome),
    admins: [operatorToken],
    variable: (name) => environment.variable(name),
    command: (words) => `npx sealpost ${words}`,
    secretNames: async () => Object.keys(secrets),
    list: async () => listing(secrets, environment),
    async put(secret, value) {
      writeWhole(join(tokensFolder(stackHome), secret), value);
      changeDevVariables((text) => `${text.replace(/[^\n]$/, '$&\n')}${secret}='${value}'\n`);
    },
    async remove(secret) {
      const path = relative(process.cwd(), join(stackHome, 'secrets.json'));
      if (isList(secret))
        throw new Failure(`The local stack needs the two tokens that it has made itself. For a new one, delete its line in ${path} and restart the stack.`);
      rmSync(join(tokensFolder(stackHome), secret));
      changeDevVariables((text) => text.replace(new RegExp(`^${secret}=.*\\r?\\n?`, 'm'), ''));
    },
  };
}

/** What the stack's Worker would answer. */
function listing(secrets: Record<string, string>, environment: Environment): Listing {
  const read = Object.entries(secrets).map(([secret, value]) => {
    const [, name = '', hash = '', rules = ''] = /^([\w-]+):([0-9a-f]{64}) ?(.*)$/.exec(value) ?? [];
    return { secret, name, hash, rules };
  });
  const items = (['app', 'operator'] as const).flatMap((kind) => {
    const setting = `${PREFIX[kind]}_RULES`;
    const set = rulesByName(environment.variable(setting));
    const standIns = [...set.keys()].map((name) => ({ secret: `${PREFIX[kind]}_TOKENS`, name, hash: NOBODYS_HASH, rules: '' }));
    const tokens = [...read.filter(({ secret, hash }) => hash && secret.startsWith(PREFIX[kind])), ...standIns];
    return tokens.map(({ name, rules, ...token }) => {
      const ofApp = set.get(name) ?? tokens.find((other) => other.name === name && other.rules)?.rules ?? '';
      return { ...token, kind, name, rules: kind === 'app' ? ofApp : `role=${roleIn(`${set.get(name)} ${rules}`)}`, namedIn: set.has(name) ? [setting] : [] };
    });
  });
  return { items, broken: read.filter(({ hash }) => !hash).map(({ secret }) => secret) };
}

/** A plain `wrangler dev` reads this file. */
function changeDevVariables(change: (text: string) => string): void {
  if (existsSync(devVariablesPath)) writeWhole(realpathSync(devVariablesPath), change(readFileSync(devVariablesPath, 'utf8')));
}

/** A running stack must never read half of a file. */
function writeWhole(path: string, text: string): void {
  const draft = `${path}.new`;
  writeFileSync(draft, text, { mode: 0o600 });
  renameSync(draft, path);
}
