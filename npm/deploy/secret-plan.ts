// Decides which secrets `deploy` uploads with the Worker.
//
// A value comes from an environment variable (`shell`), or else from this machine's `.sealpost/deployed.json` (`saved`).
// Sealpost's own secrets are generated if neither has them. Cloudflare lists a Worker's secrets by name but never shows
// their values, and the file may be outdated. So, as a rule, the file only fills in secrets that the Worker lacks, and
// replacing one takes an environment variable.
import { createHmac, randomBytes } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import { withVariables } from '../lib/shell.mjs';
import { withSecrets } from '../lib/webhook.mjs';
import type { Turso } from './database.ts';
import type { Facts } from './facts.ts';
import { providersInUse } from './provider-setups.ts';
import { type DeployedFile, deployedFilePath } from './secrets.ts';
import type { Settings } from './settings.ts';
import { sha256 } from './tokens/token.ts';

/** The size of a generated secret, and the minimum length of a token that the user supplies. */
const SECRET_BYTES = 32;

const APP_WEBHOOK = 'APP_WEBHOOK_SECRETS';

const random = (encoding: BufferEncoding): string => randomBytes(SECRET_BYTES).toString(encoding);

/** Computes the same hash as `recipient_hash` in src/mail/proof/keys/. It is stored, so it can never change. */
function recipientHash(secret: string, address: string): string {
  const mac = createHmac('sha256', Buffer.from(secret, 'base64'));
  // Each text is encoded as the tag `t`, its length in four bytes, and its bytes.
  for (const text of ['sealpost/recipient/1', address])
    mac.update('t').update(Buffer.byteLength(text).toString(16).padStart(8, '0'), 'hex').update(text);
  return mac.digest('hex');
}

/** Whether this is Cloudflare's own CI. It keeps no file after a build, so generated secrets would be lost. */
export const isWorkersBuilds = (shell: Facts['shell']): boolean =>
  Boolean(shell.WORKERS_CI ?? shell.WRANGLER_CI_OVERRIDE_NAME);

export const isCi = (shell: Facts['shell']): boolean =>
  isWorkersBuilds(shell) ||
  ['CI', 'GITHUB_ACTIONS', 'TF_BUILD', 'BUILD_NUMBER', 'CODEBUILD_BUILD_ID'].some(
    (name) => !/^(0|false|)$/i.test(shell[name] ?? ''),
  );

/** The user must supply `secret`, and `source` explains where to find it. On a terminal, `deploy` prompts for it. */
export class MissingSecret extends Failure {
  readonly secret: string;
  readonly source: string;

  constructor(secret: string, source: string, command: string) {
    super(`${secret} is missing: ${source}. Then run:\n  ${command}`);
    this.secret = secret;
    this.source = source;
  }
}

export class SecretPlan {
  readonly upload: Record<string, string> = {};
  /** Where each value in `upload` comes from. */
  readonly origins: Record<string, 'shell' | 'file' | 'generated'> = {};
  /** The new content of `.sealpost/deployed.json`, which is written before the upload. */
  readonly saved: DeployedFile;
  readonly warnings: string[] = [];
  /** Whether that file has the current `APP_WEBHOOK_SECRETS`. */
  hasSigningSecrets = false;
  /**
   * The state before the deployment. `environment` is the target in wrangler.toml, such as staging, `running` is the
   * deployed Worker, if any, and `secretNames` lists the secrets at Cloudflare.
   */
  readonly #facts: Facts;

  constructor(facts: Facts, settings: Settings) {
    this.#facts = facts;
    this.saved = { ...facts.saved };
    this.#addCredentials(settings);
    this.#addSigningSecrets();
    for (const kind of ['producer', 'operator']) this.#addFirstToken(kind);
  }

  /** Whether the Worker has this secret after the upload. */
  has(name: string): boolean {
    return this.#facts.secretNames.includes(name) || name in this.upload;
  }

  /**
   * Adds `KEY_SECRETS` and `RECIPIENT_SECRET` unless the Worker has them. Stored idempotency keys and suppressions are
   * hashed with these two, so new values are refused if there are earlier mails. `earlierMails` is then the sentence
   * that explains where those are.
   */
  addHashSecrets(earlierMails: string | undefined): void {
    const { environment, shell, saved } = this.#facts;
    // Each secret's name at Cloudflare, and its key in the file.
    const hashSecrets = Object.entries({ KEY_SECRETS: 'keySecrets', RECIPIENT_SECRET: 'recipientSecret' });
    for (const [name, key] of hashSecrets.filter(([each]) => !this.has(each))) {
      if (earlierMails && !shell[name] && !saved[key])
        throw new Failure(`${earlierMails}
Its mails were recorded with ${name}, which is neither at Cloudflare nor on this machine. With a new one, a repeated request would be a second mail. Nothing was uploaded.
Whoever deployed it first has keySecrets and recipientSecret in ${deployedFilePath(environment)}. With those, run:
  ${withVariables({ KEY_SECRETS: '…', RECIPIENT_SECRET: '…' }, environment.command('deploy'))}`);
      if (shell[name] && saved[key] && shell[name] !== saved[key])
        throw new Failure(`${name} of this shell is not ${key} of ${deployedFilePath(environment)}, and earlier mails and backups need the right one. Nothing was uploaded.
Unset the variable, or keep a copy of that file and remove the entry.`);
      // KEY_SECRETS is a list of `id:secret`, and `k1` is the first id.
      this.#set(name, shell[name] ?? saved[key] ?? `${name === 'KEY_SECRETS' ? 'k1:' : ''}${random('base64')}`, key);
    }
  }

  /**
   * Tests the two hash secrets against the newest mail at Turso, as when a deleted Worker is deployed again. A mismatch
   * is refused, and a value that cannot be tested gets a warning.
   */
  checkHashSecrets({ keyIds = [], recipient }: Turso): void {
    const { environment, running, flag } = this.#facts;
    const { KEY_SECRETS: keys, RECIPIENT_SECRET: secret } = this.upload;
    // `keyIds` names the entries of KEY_SECRETS with which that mail was recorded.
    const missingKeyIds = keyIds.filter((id) => keys?.split(',').every((entry) => !entry.trim().startsWith(`${id}:`)));
    const recipientHashDiffers = secret && recipient && recipientHash(secret, recipient.address) !== recipient.hash;
    const faults = [
      missingKeyIds.length > 0 && `${missingKeyIds.join(' and ')}, which this KEY_SECRETS lacks`,
      recipientHashDiffers && 'another RECIPIENT_SECRET',
    ].filter(Boolean);
    const fault =
      faults.length > 0 && `newest mail in ${environment.database} was recorded with ${faults.join(', and with ')}`;
    const harm =
      'With other secrets than the last Worker had, repeated requests are second mails, or suppressions do not hold';
    if (fault && flag !== 'leave-mails')
      throw new Failure(`The ${fault}. ${harm}. Nothing was uploaded.
Pass that Worker's values: this copy may be from before a rotation, or another environment's.
If they are lost, or you have retired that secret since, \`${environment.command('deploy')} --leave-mails\` gives up the keys and suppressions that depend on them. No mail is deleted.`);
    // An uploaded KEY_SECRETS is untested, because only its ids were compared. An uploaded RECIPIENT_SECRET is untested
    // if there is no recipient to hash. A secret that is not uploaded cannot be read from Cloudflare, so it counts as
    // untested unless a running Worker already uses it.
    const untestedNames = [(keys || !running) && 'KEY_SECRETS', (secret ? !recipient : !running) && 'RECIPIENT_SECRET']
      .filter(Boolean)
      .join(' and ');
    if (fault || untestedNames)
      this.warnings.push(
        `the ${fault || `mails in ${environment.database} cannot confirm the value of ${untestedNames}`}. ${harm}`,
      );
  }

  /**
   * Adds a secret to the upload, and to the file under `key`. `shellValue` is its environment variable's value, if any.
   */
  #set(name: string, value: string, key = name, shellValue = this.#facts.shell[name]): void {
    this.origins[name] = value === shellValue ? 'shell' : value === this.saved[key] ? 'file' : 'generated';
    this.upload[name] = value;
    this.saved[key] = value;
  }

  /** Adds the credentials for Turso and the mail providers. */
  #addCredentials(settings: Settings): void {
    const { environment, shell, running } = this.#facts;
    // A secret with a `source` is required. `forms` has the example values for the message if it is missing.
    const addSecret = (name: string, source?: string, forms = { [name]: '…' }): void => {
      // A name cannot be both a variable and a secret, and AWS_ACCESS_KEY_ID may be either.
      if (environment.variable(name)) return;
      // The file fills in a missing secret if it is required, or if no Worker of this name runs yet. An optional secret
      // that a running Worker lacks may have been deleted on purpose.
      const mayUseFile = !this.has(name) && (source || running?.name !== environment.config.name);
      const value = shell[name] ?? (mayUseFile && this.saved[name]);
      if (value) this.#set(name, value);
      // The database is read and migrated from here, so its token is needed even where the Worker has one.
      if (source && !(name === 'DATABASE_TOKEN' ? this.saved[name] : this.has(name)))
        throw new MissingSecret(name, source, withVariables(forms, environment.command('deploy')));
    };
    // Without a Durable Object, the database is at Turso, which needs a token.
    if (!environment.object) {
      addSecret('DATABASE_TOKEN', `\`turso db tokens create ${environment.config.name}\` prints it`);
      // The Worker's token belongs to the old database, so here the file's value does replace it.
      if (running?.database !== environment.database) this.#set('DATABASE_TOKEN', this.saved.DATABASE_TOKEN ?? '');
    }
    // `providersInUse` describes the secrets of each provider in use.
    for (const { secrets = {}, optionalSecrets = [], warning } of providersInUse(settings)) {
      const forms = Object.fromEntries(Object.entries(secrets).map(([name, { form }]) => [name, form]));
      for (const [name, { source }] of Object.entries(secrets)) addSecret(name, source, forms);
      for (const name of optionalSecrets) {
        // A saved session token does not fit newly supplied credentials.
        if (Object.keys(secrets).some((each) => shell[each])) delete this.saved[name];
        addSecret(name);
      }
      this.warnings.push(...[warning?.(this, environment) ?? []].flat());
    }
    addSecret(
      'RESEND_ACCOUNT_KEY',
      settings.needsAccountKey
        ? 'the rule resend= needs a key with full access, from https://resend.com/api-keys'
        : undefined,
    );
    addSecret('WEBHOOK_SECRETS');
    // An app that uses Resend's SDK with Sealpost has its own token in RESEND_API_KEY, which is easily passed here.
    const key = this.upload.RESEND_API_KEY;
    if (key && (key.startsWith('producer_') || key === shell.SEALPOST_PRODUCER_TOKEN))
      throw new Failure(
        "RESEND_API_KEY is an app's token for Sealpost, and the Worker needs Resend's own key (re_…). Unset or correct it. Nothing was uploaded.",
      );
  }

  /**
   * Adds `APP_WEBHOOK_SECRETS`, the list of secrets with which the Worker signs events for each app's webhook. A new
   * webhook needs a new entry, but the list can only be replaced as a whole. So it is extended only from a copy that
   * the user has passed, or whose hash equals the one that the running Worker reports.
   */
  #addSigningSecrets(): void {
    const { environment, shell, saved, running } = this.#facts;
    const { endpoints } = environment;
    const passedList = shell[APP_WEBHOOK];
    if (!passedList && endpoints.length === 0) return;
    // An upload inherits the newest version's secrets, so the hash of an older version proves nothing.
    const deployedHash = running?.isNewest ? running.state?.appWebhookSha256 : undefined;
    const localList = passedList ?? saved[APP_WEBHOOK];
    // The file's list may have changed since its last upload, whose hash the file also has.
    const isConfirmed =
      localList &&
      deployedHash &&
      (deployedHash === sha256(localList) || (!passedList && deployedHash === saved.appWebhookSha256));
    const isCurrent = !this.has(APP_WEBHOOK) || Boolean(isConfirmed);
    // `withSecrets` generates an entry for each endpoint that has none.
    const completeList = withSecrets(endpoints, localList);
    const deployedEndpoints = endpoints.filter(({ name }) => running?.endpoints.includes(name));
    // A passed list that would need new entries for webhooks which are already deployed is incomplete.
    if (passedList && !isCurrent && withSecrets(deployedEndpoints, passedList) !== passedList)
      throw new Failure(
        `${APP_WEBHOOK} lacks an endpoint that the Worker has, whose secret would be lost. Pass the whole list, or none. Nothing was uploaded.`,
      );
    this.hasSigningSecrets = Boolean(passedList) || isCurrent;
    // Upload a trusted list if it was passed, is the first, or has changed. Otherwise warn of a skipped change.
    if (
      this.hasSigningSecrets &&
      completeList &&
      (passedList || !this.has(APP_WEBHOOK) || sha256(completeList) !== deployedHash)
    )
      this.#set(APP_WEBHOOK, completeList);
    const addsEndpoint = deployedEndpoints.length < endpoints.length;
    if (
      !this.hasSigningSecrets &&
      (addsEndpoint || (localList && sha256(completeList) !== (deployedHash ?? saved.appWebhookSha256)))
    )
      this.warnings.push(
        `the Worker keeps its ${APP_WEBHOOK}, because it does not confirm that this machine has the same list. An endpoint that is not in it gets no events until the current list is passed in ${APP_WEBHOOK}`,
      );
  }

  /** Gives a Worker that has none its first token for an app (`producer`) or an operator. Only a hash is uploaded. */
  #addFirstToken(kind: string): void {
    const { environment, shell, saved, secretNames } = this.#facts;
    const stem = `${kind.toUpperCase()}_TOKEN`;
    const key = `${kind}Token`;
    if (secretNames.some((name) => name.startsWith(stem)) || environment.variable(`${stem}S`)) return;
    // Only CI may supply the token, because a developer's shell may hold that of another deployment.
    const shellValue = isCi(shell) ? shell[`SEALPOST_${stem}`] : undefined;
    if (
      shellValue &&
      (shellValue.length < SECRET_BYTES ||
        /[^!-~]/.test(shellValue) ||
        shell.SEALPOST_PRODUCER_TOKEN === shell.SEALPOST_OPERATOR_TOKEN)
    )
      throw new Failure(
        `SEALPOST_${stem} must be ${SECRET_BYTES} or more random characters without a space, and not the other token. Nothing was uploaded.`,
      );
    const token = shellValue ?? saved[key] ?? (!isWorkersBuilds(shell) && `${kind}_${random('base64url')}`);
    if (!token) return;
    // The file gets the token itself. The upload's value is then replaced by its hash, under the name `app` for an app.
    this.#set(`${stem}S`, token, key, shellValue);
    this.upload[`${stem}S`] = `${kind === 'producer' ? 'app:' : ''}${sha256(token)}`;
  }
}
