// Decides which secrets `deploy` uploads with the Worker.
//
// A value comes from an environment variable (`shell`), or else from this machine's `.sealpost/deployed.json`
// (`saved`). Sealpost's own secrets are generated if neither has them. Cloudflare lists a Worker's secrets by name but
// never shows their values, and the file may be outdated. So, as a rule, the file only fills in secrets that the Worker
// lacks, and replacing one takes an environment variable.
import { randomBytes } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import { withVariables } from '../lib/shell.mjs';
import { withSecrets } from '../lib/webhook.mjs';
import { isCi, isWorkersBuilds } from './ci.ts';
import type { Facts } from './facts.ts';
import { exampleValues, providersInUse } from './provider-setups.ts';
import { type DeployedFile, deployedFilePath } from './secrets.ts';
import type { Settings } from './settings.ts';
import { sha256 } from './tokens/token.ts';

/** The size of a generated secret, and the minimum length of a token that the user supplies. */
const SECRET_BYTES = 32;

const APP_WEBHOOK = 'APP_WEBHOOK_SECRETS';

const random = (encoding: BufferEncoding): string => randomBytes(SECRET_BYTES).toString(encoding);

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
    // Without a Durable Object, the database is at Turso.
    if (!facts.environment.object) this.#addTursoToken();
    this.#addProviderCredentials(settings);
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
  ${withVariables({ KEY_SECRETS: '…', RECIPIENT_SECRET: '…' }, environment.deployCommand)}`);
      if (shell[name] && saved[key] && shell[name] !== saved[key])
        throw new Failure(`${name} of this shell is not ${key} of ${deployedFilePath(environment)}, and earlier mails and backups need the right one. Nothing was uploaded.
Unset the variable, or keep a copy of that file and remove the entry.`);
      // KEY_SECRETS is a list of `id:secret`, and `k1` is the first id.
      this.#set(name, shell[name] ?? saved[key] ?? `${name === 'KEY_SECRETS' ? 'k1:' : ''}${random('base64')}`, key);
    }
  }

  /** Adds a secret to the upload, and to the file under `key`. Its origin is inferred by comparing the values. */
  #set(name: string, value: string, key = name, shellValue = this.#facts.shell[name]): void {
    if (value === shellValue) this.origins[name] = 'shell';
    else this.origins[name] = value === this.saved[key] ? 'file' : 'generated';
    this.upload[name] = value;
    this.saved[key] = value;
  }

  /**
   * Adds a secret that only the user can supply. It is optional unless `source` says where to find it. `examples` are
   * the variables in the command that is suggested if it is missing.
   */
  #addCredential(name: string, source?: string, examples = { [name]: '…' }): void {
    const { environment, shell, running } = this.#facts;
    // A name cannot be both a variable and a secret, and AWS_ACCESS_KEY_ID may be either.
    if (environment.variable(name)) return;
    // The file does not bring back an optional secret that the running Worker lacks.
    const mayBeDeletedOnPurpose = !source && running?.name === environment.workerName;
    const savedValue = this.has(name) || mayBeDeletedOnPurpose ? undefined : this.saved[name];
    const value = shell[name] ?? savedValue;
    if (value) this.#set(name, value);
    // The database is read and migrated from this machine, so its token is needed even if the Worker has one.
    const isAvailable = name === 'DATABASE_TOKEN' ? this.saved[name] : this.has(name);
    if (source && !isAvailable)
      throw new MissingSecret(name, source, withVariables(examples, environment.deployCommand));
  }

  #addTursoToken(): void {
    const { environment, running } = this.#facts;
    this.#addCredential('DATABASE_TOKEN', `\`turso db tokens create ${environment.workerName}\` prints it`);
    // After a change of database, the Worker's token belongs to the old one, so the file's value does replace it.
    if (running?.database !== environment.database) this.#set('DATABASE_TOKEN', this.saved.DATABASE_TOKEN ?? '');
  }

  #addProviderCredentials(settings: Settings): void {
    const { environment, shell } = this.#facts;
    for (const { secrets = {}, optionalSecrets = [], warning } of providersInUse(settings)) {
      for (const [name, { source }] of Object.entries(secrets))
        this.#addCredential(name, source, exampleValues(secrets));
      for (const name of optionalSecrets) {
        // A saved session token does not fit newly supplied credentials.
        if (Object.keys(secrets).some((each) => shell[each])) delete this.saved[name];
        this.#addCredential(name);
      }
      const text = warning?.(this, environment);
      if (text) this.warnings.push(text);
    }
    const accountKeySource = 'the rule resend= needs a key with full access, from https://resend.com/api-keys';
    this.#addCredential('RESEND_ACCOUNT_KEY', settings.needsAccountKey ? accountKeySource : undefined);
    this.#addCredential('WEBHOOK_SECRETS');
    // An app that uses Resend's SDK with Sealpost has its own token in RESEND_API_KEY, which is easily passed here.
    const key = this.upload.RESEND_API_KEY;
    if (key && (key.startsWith('producer_') || key === shell.SEALPOST_PRODUCER_TOKEN))
      throw new Failure(
        "RESEND_API_KEY is an app's token for Sealpost, and the Worker needs Resend's own key (re_…). Unset or correct it. Nothing was uploaded.",
      );
  }

  /**
   * Adds `APP_WEBHOOK_SECRETS`, the list of secrets with which the Worker signs events, one for each app's webhook.
   *
   * The list can only be replaced as a whole. Suppose that a colleague has added the webhook `shop`, and this machine
   * now adds `blog`: uploading the list from its outdated file would lose the secret of `shop`. So a list is uploaded
   * only if the user has passed it, the Worker has none, or the Worker confirms it by reporting the same hash.
   */
  #addSigningSecrets(): void {
    const { environment, shell, saved, running } = this.#facts;
    const { endpoints } = environment;
    const passedList = shell[APP_WEBHOOK];
    if (!passedList && endpoints.length === 0) return;
    // An upload inherits the newest version's secrets, so the hash of an older version proves nothing.
    const deployedHash = running?.isNewest ? running.state?.appWebhookSha256 : undefined;
    const localList = passedList ?? saved[APP_WEBHOOK];
    const matchesWorker = localList && deployedHash === sha256(localList);
    // The user may have edited the list in the file. That is safe if the Worker still has this machine's last upload.
    const isEditOfLastUpload = localList && !passedList && deployedHash && deployedHash === saved.appWebhookSha256;
    const isSafeToReplace = !this.has(APP_WEBHOOK) || Boolean(matchesWorker || isEditOfLastUpload);

    // `withSecrets` generates an entry for each endpoint that has none.
    const completeList = withSecrets(endpoints, localList);
    const deployedEndpoints = endpoints.filter(({ name }) => running?.endpoints.includes(name));
    // If it had to generate one for a deployed endpoint, the passed list is incomplete.
    if (passedList && !isSafeToReplace && withSecrets(deployedEndpoints, passedList) !== passedList)
      throw new Failure(
        `${APP_WEBHOOK} lacks an endpoint that the Worker has, whose secret would be lost. Pass the whole list, or none. Nothing was uploaded.`,
      );

    this.hasSigningSecrets = Boolean(passedList) || isSafeToReplace;
    if (this.hasSigningSecrets) {
      const differsFromWorker = !this.has(APP_WEBHOOK) || sha256(completeList) !== deployedHash;
      if (completeList && (passedList || differsFromWorker)) this.#set(APP_WEBHOOK, completeList);
      return;
    }
    // The file's list may be outdated, so it is not uploaded. Warn if that skips a change.
    const addsEndpoint = deployedEndpoints.length < endpoints.length;
    const listDiffers = localList && sha256(completeList) !== (deployedHash ?? saved.appWebhookSha256);
    if (addsEndpoint || listDiffers)
      this.warnings.push(
        `the Worker keeps its ${APP_WEBHOOK}, because it does not confirm that this machine has the same list. An endpoint that is not in it gets no events until the current list is passed in ${APP_WEBHOOK}`,
      );
  }

  /** Gives a Worker that has none its first token for an app (`producer`) or an operator. Only a hash is uploaded. */
  #addFirstToken(kind: string): void {
    const { environment, shell, saved, secretNames } = this.#facts;
    const stem = `${kind.toUpperCase()}_TOKEN`;
    const listName = `${stem}S`;
    const key = `${kind}Token`;
    if (secretNames.some((name) => name.startsWith(stem)) || environment.variable(listName)) return;
    // Only CI may supply the token, because a developer's shell may hold that of another deployment.
    const shellValue = isCi(shell) ? shell[`SEALPOST_${stem}`] : undefined;
    const areTokensEqual = shell.SEALPOST_PRODUCER_TOKEN === shell.SEALPOST_OPERATOR_TOKEN;
    if (shellValue && (shellValue.length < SECRET_BYTES || /[^!-~]/.test(shellValue) || areTokensEqual))
      throw new Failure(
        `SEALPOST_${stem} must be ${SECRET_BYTES} or more random characters without a space, and not the other token. Nothing was uploaded.`,
      );
    let token = shellValue ?? saved[key];
    // Cloudflare's CI keeps no file, so a token that it generated would be lost.
    if (!isWorkersBuilds(shell)) token ??= `${kind}_${random('base64url')}`;
    if (!token) return;
    // The file gets the token itself. The upload's value is then replaced by its hash, under the name `app` for an app.
    this.#set(listName, token, key, shellValue);
    this.upload[listName] = `${kind === 'producer' ? 'app:' : ''}${sha256(token)}`;
  }
}
