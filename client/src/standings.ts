import type { Standing } from './answers.js';

/** As many ids as the Worker takes in one request. */
const IDS_MAX = 100;

/** Asks for any number of ids, with as many calls of `some` as that takes. */
export async function standings(
  ids: string[],
  some: (ids: string[]) => Promise<{ intents: Standing[] }>,
): Promise<Standing[]> {
  const found: Standing[] = [];
  for (let at = 0; at < ids.length; at += IDS_MAX) found.push(...(await some(ids.slice(at, at + IDS_MAX))).intents);
  return found;
}
