// Decides which secrets `deploy` uploads with the Worker.
//
// A value comes from an environment variable (`shell`), or else from this machine's `.sealpost/deployed.json`
// (`saved`). Sealpost's own secrets are generated if neither has them. Cloudflare lists a Worker's secrets by name but
// never shows their values, and the file may be outdated. So, as a rule, the file only fills in secrets that the Worker
// lacks, and replacing one takes an environment variable.
//
// Start at the constructor of `SecretPlan`, which calls one `#add…` method for each kind of secret. The planner calls
// `addHashSecrets` later, once it knows whether there are earlier mails.
import { randomBytes } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import { withVariables } from '../lib/shell.mjs';
import { withSecrets } from '../lib/webhook.mjs';
import { isCi, isWorkersBuilds } from './ci.ts';
import { type DeployedFile, deployedFilePath } from './deployed-file.ts';
import type { Facts } from './facts.ts';
import { checkSecretsAreOwn } from './own-secrets.ts';
import { exampleValues, providersInUse, shellNameOf } from './provider-setups.ts';
import type { Settings } from './settings.ts';
import { sha256 } from './tokens/token.ts';

/** The size of a generated secret, and the minimum length of a token that the user supplies. */
const SECRET_BYTES = 32;

const APP_WEBHOOK = 'APP_WEBHOOK_SECRETS';

/** The value of ALARM_URL which says that there is none. */
export const NO_ALARM_URL = 'none';

const random = (encoding: BufferEncoding): string => randomBytes(SECRET_BYTES).toString(encoding);

/** The user must set the variable `secret`, and `source` explains where to find it. On a terminal, `deploy` prompts for it. */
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
  /** The new content of `.sealpost/deployed.json`. It starts as a copy of `saved`, and is written before the upload. */
  readonly nextFile: DeployedFile;
  readonly warnings: string[] = [];
  /**
   * The secrets that belonged to a replaced key. An upload cannot delete a secret, so it makes them blank, which the
   * Worker reads as unset. So no version has the new key with the old token.
   */
  readonly obsolete: string[] = [];
  /** Whether that file has the current `APP_WEBHOOK_SECRETS`, with which the Worker signs events for apps. */
  readonly hasSigningSecrets: boolean;
  /**
   * The state before the deployment. `environment` is the target in wrangler.toml, such as staging, `running` is the
   * deployed Worker, if any, and `secretNames` lists the secrets at Cloudflare.
   */
  readonly #facts: Facts;

  constructor(facts: Facts, settings: Settings) {
    this.#facts = facts;
    this.nextFile = { ...facts.saved };
    // Without a Durable Object, the database is at Turso.
    if (!facts.environment.durableObjectBinding) this.#addTursoToken();
    this.#addProviderCredentials(settings);
    this.#addAlarmUrl();
    this.hasSigningSecrets = this.#addSigningSecrets();
    for (const kind of ['producer', 'operator']) this.#addFirstToken(kind);
  }

  /** Whether the Worker has this secret after the upload. */
  has(name: string): boolean {
    return (this.#facts.secretNames.includes(name) || name in this.upload) && !this.obsolete.includes(name);
  }

  /** Lists the uploaded secrets whose values come from `origin`, for a message. */
  namesFrom(origin: string): string {
    return Object.keys(this.origins)
      .filter((name) => this.origins[name] === origin)
      .join(', ');
  }

  /**
   * Adds `KEY_SECRETS` and `RECIPIENT_SECRET` unless the Worker has them. Stored idempotency keys and suppressions are
   * hashed with these two, so new values are refused if there are earlier mails. `earlierMails` is then the sentence
   * that explains where those are. The upload is then complete, and is refused if it has another environment's secrets.
   */
  addHashSecrets(earlierMails: string | undefined): void {
    const { environment, shell, saved } = this.#facts;
    // Each secret's name at Cloudflare, and its key in the file.
    for (const [name, fileKey] of Object.entries({ KEY_SECRETS: 'keySecrets', RECIPIENT_SECRET: 'recipientSecret' })) {
      if (this.has(name)) continue;
      if (earlierMails && !shell[name] && !saved[fileKey])
        throw new Failure(`${earlierMails}
Its emails were recorded with ${name}, which is neither at Cloudflare nor on this machine. With a new one, a repeated request would be a second email. Nothing was uploaded.
Whoever deployed it first has keySecrets and recipientSecret in ${deployedFilePath(environment)}. With those, run:
  ${withVariables({ KEY_SECRETS: '…', RECIPIENT_SECRET: '…' }, environment.deployCommand)}`);
      if (shell[name] && saved[fileKey] && shell[name] !== saved[fileKey])
        throw new Failure(`${name} of this shell is not ${fileKey} of ${deployedFilePath(environment)}, and earlier emails and backups need the right one. Nothing was uploaded.
Unset the variable, or keep a copy of that file and remove the entry.`);
      // KEY_SECRETS is a list of `id:secret`, and `k1` is the first id.
      const idPrefix = name === 'KEY_SECRETS' ? 'k1:' : '';
      const value = shell[name] ?? saved[fileKey] ?? `${idPrefix}${random('base64')}`;
      this.#set(name, value, { fileKey });
    }
    checkSecretsAreOwn(this.#facts, this, Boolean(earlierMails));
  }

  /**
   * Adds a secret to the upload and to the file. A value that neither the shell nor the file has counts as generated.
   *
   * The options are for secrets that differ between those places. An app's token, for example, comes from
   * `SEALPOST_PRODUCER_TOKEN` (`shellValue`), is saved as `producerToken` (`fileKey`), and is uploaded only as a hash
   * (`uploadedValue`).
   */
  #set(
    name: string,
    value: string,
    { fileKey = name, uploadedValue = value, shellValue = this.#passed(name) } = {},
  ): void {
    if (value === shellValue) this.origins[name] = 'shell';
    else this.origins[name] = value === this.nextFile[fileKey] ? 'file' : 'generated';
    this.upload[name] = uploadedValue;
    this.nextFile[fileKey] = value;
  }

  /** The value that the user has passed for a secret. */
  #passed(name: string): string | undefined {
    return this.#facts.shell[shellNameOf(name)];
  }

  /** Adds a credential, or fails with where to find it (`source`) and a command that sets `examples`. */
  #addRequired(name: string, source: string, examples = { [name]: '…' }): void {
    const { environment } = this.#facts;
    // wrangler.toml may set it as a plain variable, as with AWS_ACCESS_KEY_ID. A secret cannot have the same name.
    if (environment.variable(name)) return;
    this.#addIfSupplied(name, this.nextFile[name]);
    // The database is read and migrated from this machine, so its token is needed even if the Worker has one.
    const isAvailable = name === 'DATABASE_TOKEN' ? this.nextFile[name] : this.has(name);
    if (!isAvailable) throw this.missing(name, source, examples);
  }

  /** The failure for a secret. Its command also has those that were passed so far, since a failed run saves none. */
  missing(name: string, source: string, examples: Record<string, string>): MissingSecret {
    const passed = Object.keys(this.upload).flatMap((each) => (this.#passed(each) ? [[shellNameOf(each), '…']] : []));
    const command = withVariables(
      { ...Object.fromEntries(passed), ...examples },
      this.#facts.environment.deployCommand,
    );
    return new MissingSecret(shellNameOf(name), source, command);
  }

  #addOptional(name: string): void {
    const { environment, running } = this.#facts;
    if (environment.variable(name)) return;
    // The file does not bring back an optional secret that the running Worker lacks.
    const mayBeDeletedOnPurpose = running?.name === environment.workerName;
    this.#addIfSupplied(name, mayBeDeletedOnPurpose ? undefined : this.nextFile[name]);
  }

  /** A secret such as AWS's session token belongs to one key. The user has passed a key, in the secrets `keyNames`. */
  #addWithKey(name: string, keyNames: string[]): void {
    const { saved } = this.#facts;
    const isSavedKey = keyNames.every((each) => saved[each] === this.nextFile[each]);
    if (!isSavedKey) delete this.nextFile[name];
    const value = this.#passed(name) ?? this.nextFile[name];
    if (value) this.#set(name, value);
    else if (this.has(name)) {
      this.upload[name] = ' ';
      this.obsolete.push(name);
      this.warnings.push(`the Worker's ${name} is removed, since this key was passed without ${shellNameOf(name)}`);
    }
  }

  /** Uploads the shell's value in any case, but `savedValue` only if the Worker lacks the secret. */
  #addIfSupplied(name: string, savedValue: string | undefined): void {
    const value = this.#passed(name) ?? (this.has(name) ? undefined : savedValue);
    if (value) this.#set(name, value);
  }

  /** The word for no address is not uploaded. So a CI job that still passes it cannot silence a chat that came later. */
  #addAlarmUrl(): void {
    const { environment, shell } = this.#facts;
    if (environment.variable('ALARM_URL') !== undefined) return;
    if (shell.ALARM_URL !== NO_ALARM_URL) this.#addOptional('ALARM_URL');
    else if (this.has('ALARM_URL'))
      this.warnings.push(
        `the Worker keeps its ALARM_URL, although this shell says ${NO_ALARM_URL}. \`${environment.wrangler('secret delete ALARM_URL')}\` removes it`,
      );
  }

  #addTursoToken(): void {
    const { environment, running } = this.#facts;
    this.#addRequired('DATABASE_TOKEN', `\`turso db tokens create ${environment.workerName}\` prints it`);
    // After a change of database, the Worker's token belongs to the old one, so the file's value does replace it.
    if (running?.database !== environment.database) this.#set('DATABASE_TOKEN', this.nextFile.DATABASE_TOKEN ?? '');
  }

  #addProviderCredentials(settings: Settings): void {
    const { environment, shell } = this.#facts;
    for (const { secrets = {}, optionalSecrets = [], warning } of providersInUse(settings)) {
      for (const [name, { source }] of Object.entries(secrets)) this.#addRequired(name, source, exampleValues(secrets));
      const isNew = Object.keys(secrets).some((each) => this.#passed(each));
      for (const [name, { source }] of Object.entries(secrets)) {
        // Half of a new key would not fit the other half that the Worker has.
        if (isNew && !this.#passed(name) && !environment.variable(name))
          throw this.missing(name, source, exampleValues(secrets));
      }
      for (const name of optionalSecrets) {
        if (isNew) this.#addWithKey(name, Object.keys(secrets));
        else this.#addOptional(name);
      }
      const ignored = Object.keys(secrets).filter((name) => shell[name] && !this.#passed(name));
      if (ignored.length > 0)
        this.warnings.push(
          `the Worker does not get this shell's ${ignored.join(' and ')}. To replace its key, pass ${ignored.map(shellNameOf).join(' and ')}`,
        );
      const text = warning?.(this);
      if (text) this.warnings.push(text);
    }
    const accountKeySource = 'the rule resend= needs a key with full access, from https://resend.com/api-keys';
    if (settings.needsAccountKey) this.#addRequired('RESEND_ACCOUNT_KEY', accountKeySource);
    else this.#addOptional('RESEND_ACCOUNT_KEY');
    this.#addOptional('WEBHOOK_SECRETS');
    // An app that uses Resend's SDK with Sealpost has its own token in RESEND_API_KEY, which is easily passed here.
    const key = this.upload.RESEND_API_KEY;
    if (key && (key.startsWith('producer_') || key === shell.SEALPOST_PRODUCER_TOKEN))
      throw new Failure(
        "RESEND_API_KEY is an app's token for Sealpost, and the Worker needs Resend's own key (re_…). Unset or correct it. Nothing was uploaded.",
      );
  }

  /**
   * Decides whether to upload `APP_WEBHOOK_SECRETS`, the list of secrets with which the Worker signs events. It has one
   * entry for each app's webhook, and `withSecrets` generates those that are missing.
   *
   * The list can only be replaced as a whole. Suppose that a colleague has added the webhook `shop`, and this machine
   * now adds `blog`: uploading the list that this machine has saved would lose the secret of `shop`. So the cases are:
   *
   * - The user has passed a list. It is uploaded, unless that would lose the secret of a deployed webhook.
   * - The Worker has no list. Nothing can be lost, so the new list is uploaded.
   * - The Worker reports the hash of the saved list, or of this machine's last upload (the two differ if the user has
   *   edited the file). Nobody else has changed the Worker's list, so the new list is uploaded if it differs.
   * - The Worker reports another hash or none, or no list is saved. The Worker may have secrets that this machine
   *   lacks, so nothing is uploaded. The user is warned if that skips a change.
   *
   * Returns whether this machine has the Worker's list after the deployment.
   */
  #addSigningSecrets(): boolean {
    const {
      environment: { webhooks },
      running,
      shell,
      saved,
    } = this.#facts;
    const deployedWebhooks = webhooks.filter(({ name }) => running?.webhookNames.includes(name));
    // The hash is ignored if a newer version exists, as after a rollback, because an upload inherits that one's
    // secrets.
    const workerHash = running?.isNewest ? running.databaseReport?.appWebhookSha256 : undefined;

    const passedList = shell[APP_WEBHOOK];
    if (passedList) {
      const replacesOtherList = this.has(APP_WEBHOOK) && workerHash !== sha256(passedList);
      // `withSecrets` changes a list only if a webhook has no entry in it.
      if (replacesOtherList && withSecrets(deployedWebhooks, passedList) !== passedList)
        throw new Failure(
          `${APP_WEBHOOK} lacks an endpoint that the Worker has, whose secret would be overwritten. Pass the whole list, or none. Nothing was uploaded.`,
        );
      this.#set(APP_WEBHOOK, withSecrets(webhooks, passedList));
      return true;
    }
    if (webhooks.length === 0) return false;

    const { [APP_WEBHOOK]: savedList, appWebhookSha256: lastUploadHash } = saved;
    const newList = withSecrets(webhooks, savedList);
    if (!this.has(APP_WEBHOOK)) {
      this.#set(APP_WEBHOOK, newList);
      return true;
    }
    // If the Worker reports no hash, this machine's last upload is the best guess at its list.
    const changesList = savedList && sha256(newList) !== (workerHash ?? lastUploadHash);
    const isConfirmed = savedList && workerHash && [sha256(savedList), lastUploadHash].includes(workerHash);
    if (isConfirmed) {
      if (changesList) this.#set(APP_WEBHOOK, newList);
      return true;
    }
    const addsWebhook = deployedWebhooks.length < webhooks.length;
    if (addsWebhook || changesList)
      this.warnings.push(
        `the Worker keeps its ${APP_WEBHOOK}, because it does not confirm that this machine has the same list. An endpoint that is not in it gets no events until the current list is passed in ${APP_WEBHOOK}`,
      );
    return false;
  }

  /** Gives a Worker that has none its first token for an app (`producer`) or an operator. Only a hash is uploaded. */
  #addFirstToken(kind: string): void {
    const { environment, shell, saved, secretNames } = this.#facts;
    const stem = `${kind.toUpperCase()}_TOKEN`;
    const listName = `${stem}S`;
    const fileKey = `${kind}Token`;
    // A token is in a list, such as PRODUCER_TOKENS, or in a secret of its own, such as PRODUCER_TOKEN_SHOP_….
    const hasTokenSecret = secretNames.some((name) => name.startsWith(stem));
    if (hasTokenSecret || environment.variable(listName)) return;
    // Only CI may supply the token, because a developer's shell may hold that of another deployment.
    const shellValue = isCi(shell) ? shell[`SEALPOST_${stem}`] : undefined;
    const areTokensEqual = shell.SEALPOST_PRODUCER_TOKEN === shell.SEALPOST_OPERATOR_TOKEN;
    if (shellValue && (shellValue.length < SECRET_BYTES || /[^!-~]/.test(shellValue) || areTokensEqual))
      throw new Failure(
        `SEALPOST_${stem} must be ${SECRET_BYTES} or more random characters without a space, and not the other token. Nothing was uploaded.`,
      );
    let token = shellValue ?? saved[fileKey];
    // Cloudflare's CI keeps no file, so a token that it generated would be lost.
    if (!isWorkersBuilds(shell)) token ??= `${kind}_${random('base64url')}`;
    if (!token) return;
    // A producer's entry is `NAME:HASH`, and the first app is simply named `app`.
    const uploadedValue = `${kind === 'producer' ? 'app:' : ''}${sha256(token)}`;
    this.#set(listName, token, { fileKey, uploadedValue, shellValue });
  }
}
