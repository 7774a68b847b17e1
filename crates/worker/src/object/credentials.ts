// Keeps requests without credentials away from the Durable Object, without running Wasm.
//
// This only chooses where a request is handled. The core authenticates it in either place, so a mistake here can
// neither admit nor refuse anybody.

type Settings = Record<string, unknown>;

/** As `TOLERANCE_S` in src/provider/resend/signature. */
const SIGNATURE_AGE_S_MAX = 300;
/** As `LABEL` in src/mail/message/unsubscribe.rs, and `PROOF_BYTES` in src/mail/proof/parts.rs. */
const LINK_LABEL = 'sealpost/unsubscribe/1';
const LINK_PROOF_BYTES = 16;

const encode = (text: string) => new TextEncoder().encode(text);
const sha256 = async (text: string) => new Uint8Array(await crypto.subtle.digest('SHA-256', encode(text))).toHex();
const entriesOf = (setting: unknown): string[] => String(setting ?? '').match(/[^\s,]+/g) ?? [];

/** Whether the request comes through the binding of a listed `app`, or else has an app's token. */
export async function isFromApp(env: Settings, headers: Headers, app: string | undefined): Promise<boolean> {
  if (app !== undefined) return entriesOf(env.BINDING_APPS).includes(app);
  return hasToken(env, headers, 'PRODUCER_TOKEN');
}

export function isFromOperator(env: Settings, headers: Headers): Promise<boolean> {
  return hasToken(env, headers, 'OPERATOR_TOKEN');
}

async function hasToken(env: Settings, headers: Headers, settingPrefix: string): Promise<boolean> {
  const token = /^bearer (.+)/i.exec(headers.get('authorization') ?? '')?.[1];
  if (!token) return false;
  const hash = await sha256(token.trim());
  return Object.keys(env).some(
    (name) => name.startsWith(settingPrefix) && String(env[name]).toLowerCase().includes(hash),
  );
}

/** Whether we have signed this token of an unsubscribe link. Rejects if the secret is malformed. */
export async function isOurLink(env: Settings, token: string): Promise<boolean> {
  const [, id, proof] = /^([\w-]{1,127})\.(.+)$/.exec(token) ?? [];
  if (!id || !proof) return false;
  const parts = [LINK_LABEL, id].map((text) => `t\0\0\0${String.fromCharCode(text.length)}${text}`);
  const signature = await hmac(String(env.RECIPIENT_SECRET), parts.join(''));
  return isSame(proof, signature.subarray(0, LINK_PROOF_BYTES).toBase64({ alphabet: 'base64url', omitPadding: true }));
}

/** Whether Resend has signed this body just now. Rejects if a secret is malformed. */
export async function isFromResend(env: Settings, headers: Headers, body: string): Promise<boolean> {
  const [id, timestamp, signatures] = ['id', 'timestamp', 'signature'].map(
    (name) => headers.get(`svix-${name}`) ?? headers.get(`webhook-${name}`),
  );
  const isRecent = Math.abs(Date.now() / 1_000 - Number(timestamp)) <= SIGNATURE_AGE_S_MAX;
  if (!signatures || !isRecent) return false;
  for (const secret of entriesOf(env.WEBHOOK_SECRETS)) {
    const signature = await hmac(secret.replace(/^whsec_/, ''), `${id}.${timestamp}.${body}`);
    if (signatures.split(' ').some((given) => isSame(given, `v1,${signature.toBase64()}`))) return true;
  }
  return false;
}

async function hmac(base64Secret: string, text: string): Promise<Uint8Array> {
  const bytes = Uint8Array.fromBase64(base64Secret);
  const key = await crypto.subtle.importKey('raw', bytes, { name: 'HMAC', hash: 'SHA-256' }, false, ['sign']);
  return new Uint8Array(await crypto.subtle.sign('HMAC', key, encode(text)));
}

function isSame(given: string, expected: string): boolean {
  const [one, other] = [encode(given), encode(expected)];
  return one.length === other.length && crypto.subtle.timingSafeEqual(one, other);
}
