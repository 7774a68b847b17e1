// Helpers for the pages of the local inbox and the template preview: escaped HTML, responses, URLs and numbers.

/** Trusted HTML, which is not escaped again. */
export class Markup {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** A value in an `html` template. `false`, null and undefined render as nothing. */
export type Content = Markup | string | number | false | null | undefined | readonly Content[];

/** A template tag that escapes each value, unless it is markup. Attributes must have quotes. */
export function html(texts: TemplateStringsArray, ...values: Content[]): Markup {
  return new Markup(texts.map((text, index) => text + render(values[index])).join(''));
}

function render(value: Content): string {
  if (value instanceof Markup) return value.text;
  if (Array.isArray(value)) return value.map(render).join('');
  return value === false ? '' : String(value ?? '').replace(/[&<>"']/g, (mark) => `&#${mark.charCodeAt(0)};`);
}

export interface Reply {
  status: number;
  headers: Record<string, string>;
  body: string | Uint8Array;
}

export function json(value: unknown, status = 200): Reply {
  return { status, headers: { 'content-type': 'application/json' }, body: JSON.stringify(value) };
}

export function errorReply(status: number, error: string): Reply {
  return json({ error }, status);
}

/** Returns the URL's path and query with these parameters set. A parameter without a value is removed. */
export function withQuery(url: URL, parameters: Record<string, string | undefined>, path = url.pathname): string {
  const query = new URLSearchParams(url.search);
  for (const [name, value] of Object.entries(parameters)) {
    if (value) query.set(name, value);
    else query.delete(name);
  }
  return query.size > 0 ? `${path}?${query}` : path;
}

export function pluralise(count: number, thing: string): string {
  return `${count} ${thing}${count === 1 ? '' : 's'}`;
}

export function size(bytes: number): string {
  if (bytes < 2 ** 10) return pluralise(bytes, 'byte');
  return bytes < 2 ** 20 ? `${(bytes / 2 ** 10).toFixed(1)} KiB` : `${(bytes / 2 ** 20).toFixed(1)} MiB`;
}
