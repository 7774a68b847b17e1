// Puts the times in an app's requests on the test client's clock. Whatever is malformed stays as it is, so that the
// core explains what is wrong with it.
import { commitTimes } from './commit-times.ts';
import { type Fields, freshDeadlines } from './deadlines.ts';

interface TestClock {
  movedTo(testMs: number): void;
  /** Translates a hand-over or a `send`, and returns any other request as it is. */
  translate(request: Request): Promise<Request>;
  /** Translates the deadlines and stamps in a response about mails or keys back, and returns any other as it is. */
  translateBack(request: Request, response: Response): Promise<Response>;
}

const isWhole = (value: unknown): value is number => Number.isSafeInteger(value);

export function testClock(startMs: number): TestClock {
  const commits = commitTimes(startMs);
  const { keepFresh, restore } = freshDeadlines(startMs);
  let nowMs = startMs;

  function translateRow(row: Fields): Fields {
    const { committedAt } = row;
    const place = row.seq ?? 0;
    if (!isWhole(committedAt) || !isWhole(place)) return row;
    const { at, seq } = commits.ofRow({ at: committedAt, seq: place });
    return { ...row, committedAt: at, seq, intent: edited(row.intent, (intent) => keepFresh(intent, at)) };
  }

  function translateIntent(intent: Fields): Fields {
    const fresh = keepFresh(intent, nowMs);
    const { replace, requestedAt = null } = intent;
    const place = intent.seq ?? 0;
    if (replace !== true || !(requestedAt === null || isWhole(requestedAt)) || !isWhole(place)) return fresh;
    const own = requestedAt === null ? undefined : { at: requestedAt, seq: place };
    const { at, seq } = commits.ofRequest(own, JSON.stringify(intent));
    return { ...fresh, requestedAt: at, seq };
  }

  function withRealChange(answer: Fields): Fields {
    const change = answer.lastChange as { committedAt: number; seq: number } | undefined;
    if (!change) return answer;
    const { at, seq } = commits.toReal({ at: change.committedAt, seq: change.seq });
    return { ...answer, lastChange: { ...change, committedAt: at, seq } };
  }

  const editors: Record<string, (body: Fields) => Fields> = {
    '/v1/outbox': (body) => withEach(body, 'rows', translateRow),
    '/v1/intents': (body) => withEach(body, 'intents', translateIntent),
  };

  return {
    movedTo(testMs) {
      nowMs = testMs;
      commits.clockMovedTo(testMs);
    },
    async translate(request) {
      const edit = editors[new URL(request.url).pathname];
      if (!edit || !request.body) return request;
      const text = await request.clone().text();
      const body = edited(text, edit);
      return body === text ? request : new Request(request, { body });
    },
    async translateBack(request, response) {
      if (!/^\/v1\/(intents|keys)\b/.test(new URL(request.url).pathname) || !response.body) return response;
      const body = edited(restore(await response.text()), (answers) => withEach(answers, 'keys', withRealChange));
      return new Response(body, response);
    },
  };
}

/** Keeps a number that JavaScript would write differently, such as a key beyond 2^53. */
function asSpelt(_: string, value: unknown, { source }: { source?: string } = {}): unknown {
  return typeof value === 'number' && String(value) !== source ? Reflect.get(JSON, 'rawJSON')(source) : value;
}

/** Edits a JSON text. It keeps its spelling if `edit` returns its argument. */
function edited<Text>(text: Text, edit: (value: Fields) => Fields): Text | string {
  if (typeof text !== 'string') return text;
  try {
    const value = JSON.parse(text, asSpelt);
    const result = edit(value);
    return result === value ? text : JSON.stringify(result);
  } catch {
    return text;
  }
}

/** Edits each item of the list `name`, and returns `body` itself if none has changed. */
function withEach(body: Fields, name: string, edit: (item: Fields) => Fields): Fields {
  const items = body[name] as Fields[];
  const results = items.map(edit);
  return results.every((result, index) => result === items[index]) ? body : { ...body, [name]: results };
}
