// The tokens of a deployment: secrets at Cloudflare, which only the Worker can read.
import { Failure } from '../../lib/say.mjs';
import { PLACEHOLDER, rulesByName } from '../../lib/settings.mjs';
import { Account } from '../account.ts';
import type { Environment } from '../environment.ts';
import { adminTokens, keptPath, readKept, writeKept } from '../secrets.ts';
import { ask, askAsAdmin } from '../worker.ts';
import { idOf, isList, type Kind, type Listing, type Place, sha256 } from './token.ts';

export function deployedPlace(environment: Environment): Place {
  const account = new Account(environment, { isDeploying: false });
  const kept = readKept(environment);
  const written = environment.variable('PUBLIC_URL')?.trim().replace(/\/$/, '');
  const url = kept.workerUrl ?? (written?.includes(PLACEHOLDER) ? undefined : written);
  const admins = adminTokens(kept);
  const command = (words: string): string => `npx sealpost ${words} --env ${environment.title}`;
  const tooOld = `The Worker at ${url} is of an earlier release, which knows only lists of tokens. Run \`${environment.command('deploy')}\` first.`;
  return {
    title: environment.title,
    url,
    admins,
    variable: (name) => environment.variable(name),
    command,
    async secretNames() {
      const names = await account.secretNames();
      // wrangler would make an empty Worker to hold the secret.
      if (names.length === 0) throw new Failure(`${environment.title} is not deployed yet: run \`${environment.command('deploy')}\` first.`);
      const answer = url ? await ask(`${url}/v1/tokens`) : undefined;
      if (answer?.status === 404 && answer.body.code) throw new Failure(tooOld);
      return names;
    },
    async list() {
      if (!url) return `The Worker's address is not known: set PUBLIC_URL under [${environment.table('vars')}] in wrangler.toml.`;
      const { status, body, error } = await askAsAdmin<Listing>(`${url}/v1/tokens`, admins);
      if (body.items) return { items: body.items, broken: body.broken ?? [] };
      if (status === 404 && body.code) return tooOld;
      if (status !== 401 && status !== 403) return `The Worker does not list its tokens (${body.code ?? error ?? status}): see ${url}/health.`;
      return `The Worker at ${url} lists its tokens only to an admin, and neither ${keptPath(environment)} nor SEALPOST_OPERATOR_TOKEN has an admin's token.
Set that variable. Your login at Cloudflare is enough to make such a token:
  ${command('token add NAME --role admin')}`;
    },
    put: (secret, value) => account.putSecret(secret, value),
    remove(secret, others) {
      if (!isList(secret)) return account.deleteSecret(secret);
      // An empty list stays: `deploy` would fill a missing one with the token that some machine has kept.
      return account.putSecret(secret, others.map(({ name, hash }) => (name === idOf(hash) ? hash : `${name}:${hash}`)).join(',') || ',');
    },
    forget(hash) {
      const stale = ['producerToken', 'operatorToken'].filter((name) => sha256(kept[name] ?? '') === hash);
      for (const name of stale) delete kept[name];
      if (stale.length > 0) writeKept(environment, kept);
    },
  };
}

/** Fails where wrangler.toml names a token that the running Worker says it lacks: the new one would refuse all apps, or all operators. */
export async function checkNamesHaveTokens(environment: Environment): Promise<void> {
  const ruled = (setting: string): string[] => [...rulesByName(environment.variable(setting)).keys()];
  const named: [Kind, string[], string][] = [
    ['app', [...ruled('PRODUCER_RULES'), ...environment.endpoints.flatMap(({ name }) => name || [])], '--app'],
    ['operator', ruled('OPERATOR_RULES'), '--role ROLE'],
  ];
  if (named.every(([, names]) => names.length === 0)) return;
  const place = deployedPlace(environment);
  const listing = await place.list();
  if (typeof listing === 'string') return;
  const lacks = (kind: Kind, name: string): boolean => !listing.items.some((token) => token.kind === kind && token.name === name);
  const cures = named.flatMap(([kind, names, how]) => names.filter((name) => lacks(kind, name)).map((name) => place.command(`token add ${name} ${how}`)));
  if (cures.length > 0)
    throw new Failure(`wrangler.toml names somebody who has no token, which would lock out the others. Nothing was uploaded. Correct the name, or run:
  ${[...new Set(cures)].join('\n  ')}`);
}
