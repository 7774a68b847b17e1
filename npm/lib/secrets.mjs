// The secrets of a local stack: random on its first start, kept beside its database, never in the tree.
import { hash, randomBytes } from 'node:crypto';
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from './say.mjs';

/** Bytes of every random secret: as many as the hash functions that use them give out. */
const SECRET_BYTES = 32;

/** Reads the secrets of a stack's home, and makes them where there are none. */
export function loadSecrets(home) {
  const path = join(home, 'secrets.json');
  let known = {};
  try {
    if (existsSync(path)) known = JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    throw new Failure(`${path} is not JSON: repair it, or delete it together with outbox.db in the same folder.`);
  }
  const secrets = { ...newSecrets(), ...known };
  if (Object.keys(secrets).every((name) => name in known)) return secrets;
  writeFileSync(path, `${JSON.stringify(secrets, null, 2)}\n`, { mode: 0o600 });
  chmodSync(path, 0o600);
  return secrets;
}

/** Where `sealpost token add` keeps the local tokens: a file for each, with the name and the value of its secret. */
export function tokensFolder(home) {
  return join(home, 'tokens');
}

/** Those secrets. They hold hashes, and no token. @returns {Record<string, string>} */
export function loadTokens(home) {
  const folder = tokensFolder(home);
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => /^(PRODUCER|OPERATOR)_TOKEN_\w+$/.test(name)) : [];
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8').trim()]));
}

/** A secret that signs the requests of a webhook. */
export function newSigningSecret() {
  return `whsec_${random('base64')}`;
}

/** All secrets of a stack, made anew. */
export function newSecrets() {
  return {
    producerToken: `producer_${random('base64url')}`,
    operatorToken: `operator_${random('base64url')}`,
    webhookSecret: newSigningSecret(),
    appWebhookSecret: newSigningSecret(),
    keySecret: random('base64'),
    recipientSecret: random('base64'),
    databaseToken: `database_${random('base64url')}`,
    providerKey: `re_${random('hex')}`,
  };
}

/** The Worker's secret bindings, as `wrangler secret put` would set them. */
export function secretBindings(secrets) {
  return {
    DATABASE_TOKEN: secrets.databaseToken,
    RESEND_API_KEY: secrets.providerKey,
    // The provider model lets the same key read.
    RESEND_READ_KEY: secrets.providerKey,
    PRODUCER_TOKENS: hash('sha256', secrets.producerToken),
    OPERATOR_TOKENS: hash('sha256', secrets.operatorToken),
    KEY_SECRETS: `k1:${secrets.keySecret}`,
    RECIPIENT_SECRET: secrets.recipientSecret,
    WEBHOOK_SECRETS: secrets.webhookSecret,
  };
}

function random(encoding) {
  return randomBytes(SECRET_BYTES).toString(encoding);
}
