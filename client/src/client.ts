import type { Canceled, Forecast, Receipt, Replayed, Resubscribed, Story } from './answers.js';
import { byKey } from './by-key.js';
import { connect, ONE_RECEIPT, type Settings } from './connection.js';
import { feed, type Feed } from './events.js';
import type { Holds, Limits, Options } from './exchange.js';
import type { FamilyName, Intent, Replay } from './intent.js';
import { toJson } from './json.js';
import { outcomeOf, type SendResult, withStoredEnd } from './outcome.js';
import { stamped } from './replace.js';
import { standings } from './standings.js';
import { platform, type World } from './world.js';

/** For a question whose response `send` can do without. */
const ONE_LOOK: Partial<Limits> = { tries: 1, tryMs: 2_000 };

/** Which part of a list: `limit` is 1 to 100, `after` the `next` of the part before. */
export interface Part {
  after?: string | null | undefined;
  limit?: number;
}

export type Client = ReturnType<typeof createClient>;

/**
 * Every call may be given again: it repeats itself where that helps, and throws a `SealpostError` where nothing did. Each takes
 * `Options` as its last argument.
 */
export function createClient(settings: Settings, world: World = platform) {
  const connection = connect(settings, world, 'createClient');
  const { ask, post } = connection;

  async function order<Answer>(path: string, holds: Holds, body: unknown, options?: Options): Promise<Answer> {
    return post(path, holds, toJson(body), options);
  }

  const status = (ids: string[], options?: Options) => standings(ids, (some) => ask('/v1/intents', { list: 'intents' }, { ids: some.join(',') }, options));

  return {
    ...byKey(connection),

    /** Sends one mail, once for its key, or with `replace` in place of the key's earlier ones. `outcome` says whether it is on its way, waits, or will not go out. */
    async send(mail: Intent, options?: Options): Promise<SendResult> {
      const { intents } = await post<{ intents: [Receipt] }>('/v1/intents', ONE_RECEIPT, `{"intents":[${toJson(stamped(mail, world))}]}`, options);
      const look = () => status([intents[0].id], { ...options, limits: ONE_LOOK });
      const receipt = await withStoredEnd(intents[0], look, world);
      return { ...receipt, ...outcomeOf(receipt) };
    },

    /** Records 1 to 100 intents, all or none; a receipt for each, in order. */
    async recordIntents(intents: Intent[], options?: Options): Promise<Receipt[]> {
      // Anything but a list is left for the Worker to refuse.
      const body = { intents: Array.isArray(intents) ? intents.map((mail) => stamped(mail, world)) : intents };
      return (await order<{ intents: Receipt[] }>('/v1/intents', { list: 'intents' }, body, options)).intents;
    },

    /** Records what is new of a backlog, and says of each intent whether it was. */
    replay: (replay: Replay, options?: Options) => order<Replayed>('/v1/replays', { list: 'intents' }, replay, options),

    /** Counts what `replay` would do, and records nothing. */
    async forecast(replay: Replay, options?: Options): Promise<Forecast> {
      return (await order<{ forecast: Forecast }>('/v1/replays', { value: 'forecast' }, { ...replay, dryRun: true }, options)).forecast;
    },

    /** Where intents or letters stand, in the order of the ids. What is not known is left out. */
    status,

    /** Everything that happened to one intent. */
    intent: (id: string, options?: Options) => ask<Story>(`/v1/intents/${encodeURIComponent(id)}`, { value: 'id' }, {}, options),

    /** The feed, for `for await`. Where events after the cursor are gone, the loop throws a `SealpostError` with `cursor_expired`. */
    events: (part: Part = {}, options?: Options): Feed => feed(part.after ?? undefined, (after) => ask('/v1/events', { list: 'items' }, { ...part, after }, options)),

    /** Calls a mail off, unless it is too late. */
    cancel: (id: string, options?: Options) => order<Canceled>(`/v1/intents/${encodeURIComponent(id)}/cancel`, { value: 'canceled' }, {}, options),

    /** Somebody who had unsubscribed wants these mails again. */
    resubscribe: (subscriber: { to: string; family: FamilyName }, options?: Options) =>
      order<Resubscribed>('/v1/resubscribe', { value: 'subscribed' }, subscriber, options),
  };
}
