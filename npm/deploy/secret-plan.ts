// Plans which secrets go with an upload. One that the Worker has is replaced only if this command was given it.
import { createHmac, randomBytes } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import { withVariables } from '../lib/shell.mjs';
import { withSecrets } from '../lib/webhook.mjs';
import type { Turso } from './database.ts';
import type { Facts } from './facts.ts';
import { needsOf } from './needs.ts';
import { type DeployedFile, deployedFilePath } from './secrets.ts';
import type { Settings } from './settings.ts';
import { sha256 } from './tokens/token.ts';

/** Bytes of every secret that is generated, and the fewest characters of a token that is brought. */
const SECRET_BYTES = 32;

const APP_WEBHOOK = 'APP_WEBHOOK_SECRETS';

const random = (encoding: BufferEncoding): string => randomBytes(SECRET_BYTES).toString(encoding);

/** As `recipient_hash` in src/mail/proof/keys/, which stored hashes keep from ever changing. */
function recipientHash(secret: string, address: string): string {
  const mac = createHmac('sha256', Buffer.from(secret, 'base64'));
  for (const text of ['sealpost/recipient/1', address])
    mac.update('t').update(Buffer.byteLength(text).toString(16).padStart(8, '0'), 'hex').update(text);
  return mac.digest('hex');
}

/** Workers Builds keeps no file of a build. */
export const isWorkersBuilds = (shell: Facts['shell']): boolean =>
  Boolean(shell.WORKERS_CI ?? shell.WRANGLER_CI_OVERRIDE_NAME);

export const isCi = (shell: Facts['shell']): boolean =>
  isWorkersBuilds(shell) ||
  ['CI', 'GITHUB_ACTIONS', 'TF_BUILD', 'BUILD_NUMBER', 'CODEBUILD_BUILD_ID'].some(
    (name) => !/^(0|false|)$/i.test(shell[name] ?? ''),
  );

/** A person has to bring a secret. On a terminal they are asked for it. */
export class MissingSecret extends Failure {
  secret = '';
  source = '';
}

export class SecretPlan {
  readonly upload: Record<string, string> = {};
  /** Where each of those comes from. */
  readonly origins: Record<string, 'shell' | 'file' | 'generated'> = {};
  /** This machine's file as it is written before the upload. */
  readonly kept: DeployedFile;
  readonly warnings: string[] = [];
  /** Whether that file has the endpoints' secrets that the Worker signs with. */
  hasSigningSecrets = false;
  readonly #facts: Facts;

  constructor(facts: Facts, settings: Settings) {
    [this.#facts, this.kept] = [facts, { ...facts.kept }];
    this.#addCredentials(settings);
    this.#addSigningSecrets();
    for (const kind of ['producer', 'operator']) this.#addFirstToken(kind);
  }

  /** Whether the Worker has this secret after the upload. */
  has(name: string): boolean {
    return this.#facts.secretNames.includes(name) || name in this.upload;
  }

  /** Adds the two that recorded mails depend on, unless the Worker has them. `hasMails` says why new ones will not do. */
  addHashSecrets(hasMails: string | undefined): void {
    const { environment, shell, kept } = this.#facts;
    const both = Object.entries({ KEY_SECRETS: 'keySecrets', RECIPIENT_SECRET: 'recipientSecret' });
    for (const [name, key] of both.filter(([each]) => !this.has(each))) {
      if (hasMails && !shell[name] && !kept[key])
        throw new Failure(`${hasMails}
Its mails were recorded with ${name}, which is neither at Cloudflare nor on this machine. With a new one, a repeated request would be a second mail. Nothing was uploaded.
Whoever deployed it first has keySecrets and recipientSecret in ${deployedFilePath(environment)}. With those, run:
  ${withVariables({ KEY_SECRETS: '…', RECIPIENT_SECRET: '…' }, environment.command('deploy'))}`);
      if (shell[name] && kept[key] && shell[name] !== kept[key])
        throw new Failure(`${name} of this shell is not ${key} of ${deployedFilePath(environment)}, and earlier mails and backups need the right one. Nothing was uploaded.
Unset the variable, or keep a copy of that file and remove the entry.`);
      this.#set(name, shell[name] ?? kept[key] ?? `${name === 'KEY_SECRETS' ? 'k1:' : ''}${random('base64')}`, key);
    }
  }

  /** Compares those two with the newest mail at Turso. No restore follows that would. */
  checkHashSecrets({ keyIds = [], recipient }: Turso): void {
    const [{ environment, running, flag }, { KEY_SECRETS: keys, RECIPIENT_SECRET: secret }] = [
      this.#facts,
      this.upload,
    ];
    const lacking = keyIds.filter((id) => keys?.split(',').every((entry) => !entry.trim().startsWith(`${id}:`)));
    const isOther = secret && recipient && recipientHash(secret, recipient.address) !== recipient.hash;
    const faults = [
      lacking.length > 0 && `${lacking.join(' and ')}, which this KEY_SECRETS lacks`,
      isOther && 'another RECIPIENT_SECRET',
    ].filter(Boolean);
    const fault =
      faults.length > 0 && `newest mail in ${environment.database} was recorded with ${faults.join(', and with ')}`;
    const harm =
      'With other secrets than the last Worker had, repeated requests are second mails, or suppressions do not hold';
    if (fault && flag !== 'leave-mails')
      throw new Failure(`The ${fault}. ${harm}. Nothing was uploaded.
Pass that Worker's values: this copy may be from before a rotation, or another environment's.
If they are lost, or you have retired that secret since, \`${environment.command('deploy')} --leave-mails\` gives up the keys and suppressions that depend on them. No mail is deleted.`);
    const unproved = [(keys || !running) && 'KEY_SECRETS', (secret ? !recipient : !running) && 'RECIPIENT_SECRET']
      .filter(Boolean)
      .join(' and ');
    if (fault || unproved)
      this.warnings.push(
        `the ${fault || `mails in ${environment.database} cannot confirm the value of ${unproved}`}. ${harm}`,
      );
  }

  #set(name: string, value: string, key = name, given = this.#facts.shell[name]): void {
    this.origins[name] = value === given ? 'shell' : value === this.kept[key] ? 'file' : 'generated';
    this.upload[name] = value;
    this.kept[key] = value;
  }

  #addCredentials(settings: Settings): void {
    const { environment, shell, running } = this.#facts;
    const addSecret = (name: string, source?: string, forms = { [name]: '…' }): void => {
      // A name cannot be a variable and a secret at once, and a key's id may be either.
      if (environment.variable(name)) return;
      // An optional secret that a running Worker lacks may have been deleted on purpose.
      const value =
        shell[name] ?? (!this.has(name) && (source || running?.name !== environment.config.name) && this.kept[name]);
      if (value) this.#set(name, value);
      // The database is read and migrated from here, so its token is needed even where the Worker has one.
      if (source && !(name === 'DATABASE_TOKEN' ? this.kept[name] : this.has(name)))
        throw Object.assign(
          new MissingSecret(
            `${name} is missing: ${source}. Then run:\n  ${withVariables(forms, environment.command('deploy'))}`,
          ),
          {
            secret: name,
            source,
          },
        );
    };
    if (!environment.object) {
      addSecret('DATABASE_TOKEN', `\`turso db tokens create ${environment.config.name}\` prints it`);
      if (running?.database !== environment.database) this.#set('DATABASE_TOKEN', this.kept.DATABASE_TOKEN ?? '');
    }
    for (const { secrets = {}, optionalSecrets = [], warning } of needsOf(settings)) {
      const forms = Object.fromEntries(Object.entries(secrets).map(([name, { form }]) => [name, form]));
      for (const [name, { source }] of Object.entries(secrets)) addSecret(name, source, forms);
      for (const name of optionalSecrets) {
        if (Object.keys(secrets).some((each) => shell[each])) delete this.kept[name];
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
    // An app that sends through Sealpost has a variable of the same name.
    const key = this.upload.RESEND_API_KEY;
    if (key && (key.startsWith('producer_') || key === shell.SEALPOST_PRODUCER_TOKEN))
      throw new Failure(
        "RESEND_API_KEY is an app's token for Sealpost, and the Worker needs Resend's own key (re_…). Unset or correct it. Nothing was uploaded.",
      );
  }

  /** Cloudflare shows no secret, so a list grows only from a copy that was passed, or that the Worker confirms by its hash. */
  #addSigningSecrets(): void {
    const { environment, shell, kept, running } = this.#facts;
    const [given, hash, { endpoints }] = [
      shell[APP_WEBHOOK],
      running?.isNewest ? running.state?.appWebhookSha256 : undefined,
      environment,
    ];
    if (!given && endpoints.length === 0) return;
    const known = given ?? kept[APP_WEBHOOK];
    const isCurrent =
      !this.has(APP_WEBHOOK) ||
      Boolean(known && hash && (hash === sha256(known) || (!given && hash === kept.appWebhookSha256)));
    const [list, served] = [
      withSecrets(endpoints, known),
      endpoints.filter(({ name }) => running?.endpoints.includes(name)),
    ];
    if (given && !isCurrent && withSecrets(served, given) !== given)
      throw new Failure(
        `${APP_WEBHOOK} lacks an endpoint that the Worker has, whose secret would be lost. Pass the whole list, or none. Nothing was uploaded.`,
      );
    this.hasSigningSecrets = Boolean(given) || isCurrent;
    if (this.hasSigningSecrets && list && (given || !this.has(APP_WEBHOOK) || sha256(list) !== hash))
      this.#set(APP_WEBHOOK, list);
    if (
      !this.hasSigningSecrets &&
      (served.length < endpoints.length || (known && sha256(list) !== (hash ?? kept.appWebhookSha256)))
    )
      this.warnings.push(
        `the Worker keeps its ${APP_WEBHOOK}, because it does not confirm that this machine has the same list. An endpoint that is not in it gets no events until the current list is passed in ${APP_WEBHOOK}`,
      );
  }

  #addFirstToken(kind: string): void {
    const { environment, shell, kept, secretNames } = this.#facts;
    const [stem, key] = [`${kind.toUpperCase()}_TOKEN`, `${kind}Token`];
    if (secretNames.some((name) => name.startsWith(stem)) || environment.variable(`${stem}S`)) return;
    // A person's shell may have the token of another deployment.
    const given = isCi(shell) ? shell[`SEALPOST_${stem}`] : undefined;
    if (
      given &&
      (given.length < SECRET_BYTES ||
        /[^!-~]/.test(given) ||
        shell.SEALPOST_PRODUCER_TOKEN === shell.SEALPOST_OPERATOR_TOKEN)
    )
      throw new Failure(
        `SEALPOST_${stem} must be ${SECRET_BYTES} or more random characters without a space, and not the other token. Nothing was uploaded.`,
      );
    const token = given ?? kept[key] ?? (!isWorkersBuilds(shell) && `${kind}_${random('base64url')}`);
    if (!token) return;
    this.#set(`${stem}S`, token, key, given);
    this.upload[`${stem}S`] = `${kind === 'producer' ? 'app:' : ''}${sha256(token)}`;
  }
}
