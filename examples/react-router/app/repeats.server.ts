// Recognises a form that a visitor sends again under a new id. After Back, a browser may fetch the page anew, with a new
// id, and put the old entries into it. A cookie therefore holds hashes of the forms that were taken.
import { createCookie } from 'react-router';
import type { Words } from './forms';

/** Forms that are kept for a visitor: the latest. */
const FORMS_MAX = 10;

/** Begins the id of a form whose visitor has been told that it is a second one. */
const WANTED = 'again-';

const cookie = createCookie('sent', { httpOnly: true, sameSite: 'lax', path: '/', maxAge: 86_400 });

/** A form that was taken: the hash of its entries, and its id. */
type Sent = { hash: string; id: string };

async function sentBy(request: Request): Promise<Sent[]> {
  const forms: unknown = await cookie.parse(request.headers.get('cookie'));
  return Array.isArray(forms) ? forms.filter(Boolean) : [];
}

async function identify({ id = '', ...entries }: Words): Promise<Sent> {
  const bytes = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(JSON.stringify(entries)));
  return { hash: btoa(String.fromCharCode(...new Uint8Array(bytes))), id };
}

/** Whether this form would make a second request with the same entries, about which the visitor has not been asked. */
export async function isUnaskedRepeat(request: Request, words: Words): Promise<boolean> {
  const { hash, id } = await identify(words);
  const alike = (await sentBy(request)).filter((form) => form.hash === hash);
  return alike.length > 0 && !id.startsWith(WANTED) && alike.every((form) => form.id !== id);
}

/** The id under which a repeat is taken. */
export const wantedRepeatId = (): string => WANTED + crypto.randomUUID();

/** The header that remembers one more form. */
export async function rememberForm(request: Request, words: Words): Promise<string> {
  const forms = [await identify(words), ...(await sentBy(request))].slice(0, FORMS_MAX);
  return cookie.serialize(forms, { secure: new URL(request.url).protocol === 'https:' });
}
