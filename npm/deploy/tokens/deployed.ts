// The store behind `sealpost token … --env`. A deployment's tokens are hashes in Cloudflare secrets. wrangler writes
// them, but only the Worker can read them, so listing them takes a request with an admin's token.
import { Failure } from '../../lib/say.mjs';
import { PLACEHOLDER } from '../../lib/settings.mjs';
import { Account } from '../account.ts';
import type { Environment } from '../environment.ts';
import { adminTokens, deployedFilePath, readDeployedFile, writeDeployedFile } from '../secrets.ts';
import { trimUrl } from '../url.ts';
import { type Health, requestJson, requestWithTokens } from '../worker.ts';
import type { TokenStore } from './store.ts';
import { idOf, isList, type Listing, sha256 } from './token.ts';

/**
 * Chooses the Worker's address. PUBLIC_URL is preferred, since a colleague may have changed it. The address saved on
 * this machine is used while PUBLIC_URL is a placeholder, another environment's, or not live yet.
 */
async function addressOf(environment: Environment, savedUrl: string | undefined): Promise<string | undefined> {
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
  return (await requestJson<Health>(`${configuredUrl}/health`)).body.troubles ? configuredUrl : savedUrl;
}

export async function deployedStore(environment: Environment): Promise<TokenStore> {
  const account = new Account(environment, { isDeploying: false });
  const deployedFile = readDeployedFile(environment);
  const url = await addressOf(environment, deployedFile.workerUrl);
  const possibleAdminTokens = adminTokens(deployedFile);
  const command = (words: string): string => `npx sealpost ${words} --env ${environment.title}`;
  const tooOld = `The Worker at ${url} is of an earlier release, which knows only lists of tokens. Run \`${environment.deployCommand}\` first.`;
  return {
    title: environment.title,
    url,
    possibleAdminTokens,
    vars: environment.config.vars,
    command,
    async secretNames() {
      const names = await account.secretNames();
      // No secrets means no deployment. Stop here, because storing a token would make wrangler create an empty Worker.
      if (names.length === 0)
        throw new Failure(`${environment.title} is not deployed yet: run \`${environment.deployCommand}\` first.`);
      const response = url ? await requestJson(`${url}/v1/tokens`) : undefined;
      // A 404 with an error code comes from a Sealpost that lacks this endpoint.
      if (response?.status === 404 && response.body.code) throw new Failure(tooOld);
      return names;
    },
    // Returns the tokens (`items`), the apps that use a service binding (`bound`) and the unreadable secrets
    // (`broken`). On failure it returns a message.
    async list() {
      if (!url) return `The Worker's address is not known: set PUBLIC_URL ${environment.underVars}.`;
      const { status, body, error } = await requestWithTokens<Listing>(`${url}/v1/tokens`, possibleAdminTokens);
      if (body.items) return { items: body.items, bound: body.bound ?? [], broken: body.broken ?? [] };
      if (status === 404 && body.code) return tooOld;
      if (status !== 401 && status !== 403)
        return `The Worker does not list its tokens (${body.code ?? error ?? status}): see ${url}/health.`;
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
