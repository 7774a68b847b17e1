// JSON as the Worker reads it. `JSON.stringify` refuses whole numbers of 64 bits, and writes two that are beyond 2^53 as
// the same one: as keys they would be one fact, and one of two mails would never go out.
import { isBytes, toBase64 } from './bytes.js';

/** Writes a value as JSON; bigints as plain numbers, the bytes of a file in base64. */
export function toJson(value: unknown): string {
  switch (typeof value) {
    case 'bigint':
      return String(value);
    case 'number':
      if (Number.isInteger(value) && !Number.isSafeInteger(value)) {
        throw new TypeError('A whole number beyond 2^53 is not exact any more: send it as a bigint or as a string.');
      }
      return JSON.stringify(value);
    case 'string':
      // Half an emoji, as slice() leaves it, would make the whole request unreadable.
      return JSON.stringify(value.toWellFormed());
    case 'object':
      return value === null ? 'null' : objectToJson(value);
    default:
      return JSON.stringify(value) ?? 'null';
  }
}

function objectToJson(value: object): string {
  if ('toJSON' in value && typeof value.toJSON === 'function') return toJson(value.toJSON());
  if (Array.isArray(value)) return `[${listed(value.map(toJson))}]`;
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  // Bytes anywhere else are a mistake for the Worker to name: as `html`, their base64 would be mailed.
  const written = (name: string, member: unknown) => (name === 'content' && 'filename' in value && isBytes(member) ? `"${toBase64(member)}"` : toJson(member));
  return `{${listed(members.map(([name, member]) => `${toJson(name)}:${written(name, member)}`))}}`;
}

/** `join` would copy a file once for each level around it, and a Worker has 128 MB. */
function listed(texts: string[]): string {
  return texts.reduce((list, text) => (list ? `${list},${text}` : text), '');
}
