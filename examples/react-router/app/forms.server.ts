// Takes forms, and says what is wrong with one in words for people.
import { env } from 'cloudflare:workers';
import { data } from 'react-router';
import { SealpostError } from 'sealpost';
import { newFormId } from 'sealpost/flows';
import { NO_ANSWER, type Refused, type Words, wordsOf } from './forms';
import { isUnaskedRepeat, rememberForm, wantedRepeatId } from './repeats.server';

/** Bytes of a form, as the outbox takes them: the longest message and the longest names fit several times. */
const FORM_BYTES_MAX = 64 * 1024;

export const CHECK = 'Please check what you entered. Nothing was sent.';
export const SENT_BEFORE =
  'This form has already arrived, with other words. Send it again only if you want to make a second request with these.';
const REPEATED = 'You have sent exactly this before, and it has arrived. Send it again only if you want it a second time.';
export const HIDDEN_FIELD = 'Your browser filled in a field that people do not see. It is empty again: please send the form once more.';
const TOO_MANY = 'Many forms came from your connection within a minute. Please wait a minute, then send this one again.';
const TOO_MANY_FOR_ADDRESS = 'Many forms have named this email address lately, and this one was not sent. Please wait an hour, then send it again.';
const TOO_LONG = 'This is more than we can take in, and nothing was sent. Please go back, write less, and send it again.';

const decidedOtherwise = (decision: string) =>
  `This was decided otherwise since you opened the page: ${decision}. The applicant was told. That decision stands, and nothing was changed. You can still change it.`;

const GONE = 'There is no such application any more. Load the page again to see which there are.';

/** What is wrong with a field, by its code. What is not in here says so itself. */
const FIELDS: Record<string, string> = {
  required: 'Please fill in this field.',
  text_empty: 'Please fill in this field.',
  text_too_long: 'Please use at most 120 characters.',
  message_too_long: 'Please use at most 4000 characters.',
  text_with_link: 'Please write this without web or email addresses, and with a space after each dot.',
  text_with_number: 'Please write this with at most 6 digits.',
  address_empty: 'Please enter an email address.',
  colleagues_expected: 'Please enter at least one address.',
};
export const ADDRESS = 'Please enter one complete email address, such as name@example.com.';

export function fieldProblem({ code, detail }: { code: string; detail: string }): string {
  return FIELDS[code] ?? (code.startsWith('address_') ? ADDRESS : detail);
}

export function refuse(status: number, refused: Refused) {
  return data(refused, { status });
}

/**
 * Takes a form to the outbox with `send`, and what `send` returns back to the page. Where the outbox refuses it or does
 * not answer, the page gets everything that it needs to show the form again, under the same id.
 */
export async function take<Answer>(request: Request, send: (words: Words) => Promise<Answer>) {
  // Counted first: what is sent too often costs no more than this.
  const waits = await tooMany(request);
  const form = await formWithin(request, FORM_BYTES_MAX);
  if (!form) return refuse(413, { words: {}, problem: TOO_LONG, fields: {} });
  const words = wordsOf(form);
  if (waits) return refuse(429, { words, problem: TOO_MANY, fields: {} });
  if (await isUnaskedRepeat(request, words)) return refuse(409, { words: { ...words, id: wantedRepeatId() }, problem: REPEATED, fields: {} });
  try {
    const answer = await send(words);
    // A form with an id is answered with a redirect once it is taken.
    if (words.id && answer instanceof Response) answer.headers.append('set-cookie', await rememberForm(request, words));
    return answer;
  } catch (error) {
    if (!(error instanceof SealpostError)) throw error;
    return explain(error, words);
  }
}

/** The form of a request, or nothing where it is longer: then the rest of it is never read. */
async function formWithin(request: Request, bytesMax: number): Promise<FormData | undefined> {
  const parts: Uint8Array<ArrayBuffer>[] = [];
  const reader = request.body?.getReader();
  for (let bytes = 0; ; ) {
    const part = await reader?.read();
    if (!part || part.done) break;
    bytes += part.value.byteLength;
    if (bytes > bytesMax) {
      await reader?.cancel();
      return undefined;
    }
    parts.push(part.value);
  }
  return new Response(new Blob(parts), { headers: { 'content-type': request.headers.get('content-type') ?? '' } }).formData();
}

/** The outbox leaves it to the app to look at its visitors. */
async function tooMany(request: Request): Promise<boolean> {
  const visitor = request.headers.get('cf-connecting-ip');
  // On a developer's machine everybody is the machine itself.
  if (!visitor || !env.FORM_LIMITER || visitor === '::1' || visitor.startsWith('127.')) return false;
  return !(await env.FORM_LIMITER.limit({ key: countedAs(visitor) })).success;
}

/** Whom a visitor's forms are counted for: a customer has whole networks of IPv6 addresses to choose from. */
function countedAs(visitor: string): string {
  if (!visitor.includes(':')) return visitor;
  const [before = [], after = []] = visitor.split('::').map((half) => half.split(':').filter(Boolean));
  const zeros: string[] = Array(Math.max(0, 8 - before.length - after.length)).fill('0');
  return [...before, ...zeros, ...after].slice(0, 3).map((group) => Number.parseInt(group, 16)).join(':');
}

function explain(error: SealpostError, words: Words) {
  if (error.code === 'hidden_field_filled') return refuse(422, { words, problem: HIDDEN_FIELD, fields: {} });
  if (error.code === 'form_known_with_other_words') {
    return refuse(409, { words: { ...words, id: newFormId() }, problem: SENT_BEFORE, fields: {} });
  }
  if (error.code === 'decided_otherwise') {
    // Whoever sends it again has read this, and takes that decision back.
    const { problem } = error;
    return refuse(409, { words: { ...words, replaces: String(problem?.mailId ?? '') }, problem: decidedOtherwise(String(problem?.decision)), fields: {} });
  }
  if (error.code === 'too_many_for_address') return refuse(429, { words, problem: TOO_MANY_FOR_ADDRESS, fields: {} });
  if (error.status === 413) return refuse(413, { words, problem: TOO_LONG, fields: {} });
  if (error.code === 'no_such_application') return refuse(404, { words, problem: GONE, fields: {} });
  if (error.code === 'form_invalid') {
    const fields = Object.fromEntries(error.errors.map((one) => [one.path.slice(1), fieldProblem(one)]));
    // The id is no field that a visitor could mend.
    const { id, ...rest } = fields;
    return refuse(422, { words: id ? { ...words, id: newFormId() } : words, problem: CHECK, fields: rest });
  }
  console.error(`a form was not taken: ${error.code}`);
  return refuse(503, { words, problem: NO_ANSWER, fields: {} });
}
