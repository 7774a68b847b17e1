// A table of the mail providers for `deploy` and `check`: the secrets and DNS records that each needs, and how its
// delivery events are connected to the Worker.
import { cloudflareRecords, cloudflareSteps, connectCloudflare } from './cloudflare-email.ts';
import type { ProviderRecords } from './dns/provider-records.ts';
import type { Environment } from './environment.ts';
import { connectResend, moveResend, resendRecords, resendSteps } from './resend.ts';
import type { SecretPlan } from './secret-plan.ts';
import { newSesSteps, sesSteps } from './ses.ts';
import type { Settings } from './settings.ts';
import type { Deploying } from './steps.ts';
import { hostOf } from './url.ts';

interface ProviderSetup {
  /** The secrets that the user must supply, each with where to find it and an example of its form. */
  secrets?: Record<string, { source: string; form: string }>;
  /** Secrets that may accompany `secrets`, such as a session token. New credentials make the former ones obsolete. */
  optionalSecrets?: string[];
  /** The secrets that are refused as plain variables under `[vars]`. */
  neverPlain?: string[];
  /** An address for which the provider simulates a delivery. */
  testAddress?: string;
  /** A domain of the provider from which a new account may send. Its DNS is not the user's to change. */
  testDomain?: string;
  /**
   * Where it expects SPF and DKIM for a sender's domain. Absent if the names vary: any server may be behind SMTP, and
   * SES has random DKIM selectors, and a return path at its own domain or at any that the user chooses.
   */
  senderRecords?(environment: Environment, domain: string): ProviderRecords | undefined;
  /** Matches the reasons for a pause in sending that suggest wrong credentials. */
  secretsFail?: RegExp;
  /** Returns a warning about the planned secrets, if any. `secrets.nextFile` has the values that this machine knows. */
  warning?(secrets: SecretPlan): string | undefined;
  /** Instructions for connecting the events of these senders' domains by hand. Absent if the provider has no events. */
  eventSteps?(environment: Environment, url: string, domains: string[]): string;
  beforeUpload?(deploying: Deploying): Promise<void>;
  /** Connects its events as far as possible. Returns instructions for the rest, if any. */
  afterUpload?(deploying: Deploying): Promise<string[] | string | undefined>;
}

const AWS_KEY =
  'of an IAM user who may use ses:SendEmail and ses:SendRawEmail, from https://console.aws.amazon.com/iam';

export const PROVIDER_SETUPS: Record<string, ProviderSetup> = {
  resend: {
    secrets: { RESEND_API_KEY: { source: 'a key that may send, from https://resend.com/api-keys', form: 're_…' } },
    testAddress: 'delivered@resend.dev',
    testDomain: 'resend.dev',
    senderRecords: resendRecords,
    secretsFail: /api_key|unauthorized/,
    eventSteps: resendSteps,
    beforeUpload: connectResend,
    afterUpload: moveResend,
  },
  cloudflare: {
    senderRecords: cloudflareRecords,
    eventSteps: (environment, _url, domains) => domains.map((each) => cloudflareSteps(environment, each)).join('\n'),
    afterUpload: connectCloudflare,
  },
  smtp: {
    secrets: {
      SMTP_URL: {
        source: 'smtps://user:password@host:465, or smtp://…:587 for STARTTLS, with user and password percent-encoded',
        form: 'smtps://…',
      },
    },
    neverPlain: ['SMTP_URL'],
    secretsFail: /unauthorized|tls_failed|unreachable/,
    warning: ({ nextFile }) =>
      /^(127\.[\d.]+|localhost|\[::1\])$/i.test(hostOf(nextFile.SMTP_URL))
        ? 'SMTP_URL names this machine, which a Worker at Cloudflare cannot reach: its emails will wait'
        : undefined,
  },
  ses: {
    secrets: {
      AWS_ACCESS_KEY_ID: { source: `the access key ${AWS_KEY}`, form: '…' },
      AWS_SECRET_ACCESS_KEY: { source: `the secret access key ${AWS_KEY}`, form: '…' },
    },
    optionalSecrets: ['AWS_SESSION_TOKEN'],
    neverPlain: ['AWS_SECRET_ACCESS_KEY', 'AWS_SESSION_TOKEN'],
    testAddress: 'success@simulator.amazonses.com',
    secretsFail: /unauthorized/,
    warning: (secrets) =>
      secrets.has('AWS_SESSION_TOKEN')
        ? "the Worker has AWS_SESSION_TOKEN, so sending stops when that expires. Deploy with an IAM user's own key, which removes the token"
        : undefined,
    eventSteps: (environment, url, domains) => sesSteps(environment, url, domains).join('\n'),
    async afterUpload(deploying) {
      // After a crash before this, the secret stays blank, which does no harm.
      for (const name of deploying.secrets.obsolete) await deploying.account.succeeds(['secret', 'delete', name]);
      return newSesSteps(deploying);
    },
  },
};

/** Returns the entries of the providers in use: the one for each kind of mail (`providerOf`), and the fallback. */
export function providersInUse(settings: Settings): ProviderSetup[] {
  const names = providerNames(settings);
  return Object.entries(PROVIDER_SETUPS).flatMap(([name, setup]) => (names.includes(name) ? setup : []));
}

export const providerNames = ({ providerOf, fallback }: Settings): string[] =>
  Object.values(providerOf).concat(fallback ?? []);

/**
 * The environment variable in which the user passes a secret. AWS's own names are in many shells and CI jobs, where they
 * hold a key for another purpose, often one that may do everything.
 */
export const shellNameOf = (secret: string): string => (secret.startsWith('AWS_') ? `SEALPOST_${secret}` : secret);

/** Maps each secret's variable to an example of its value, for a command that the user is to complete. */
export const exampleValues = (secrets: ProviderSetup['secrets'] = {}) =>
  Object.fromEntries(Object.entries(secrets).map(([name, { form }]) => [shellNameOf(name), form]));
