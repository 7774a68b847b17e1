// The development database: the embedded libSQL engine behind Turso's protocol, with faults and counts for tests.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { Faults } from './faults.ts';
import { Hrana, ProtocolError, beginsTransaction, textsOf, type Cursor, type Pipeline } from './hrana.ts';
import { bodyOf, serve, type Running } from './serve.ts';

/** How many of the last pipelines are remembered. */
const RECENT_MAX = 1_000;

/** How much of a statement's text is remembered, in characters. */
const SQL_CHARS_MAX = 500;

const BAD_GATEWAY = '<html><head><title>502 Bad Gateway</title></head><body><h1>502 Bad Gateway</h1></body></html>';

export interface Options {
  listen: string;
  /** Made where it does not exist. */
  file: string;
  /** How long every request waits first. */
  latencyMs: number;
  /** The bearer token that clients must send; without it, anybody may ask. */
  token?: string | undefined;
  /** What answers in the place of the file. Tests put another database behind the faults and counts in this way. */
  engine?: Pick<Hrana, 'pipeline' | 'cursor' | 'close'>;
}

interface Counters {
  /** Pipelines: one for each round trip. */
  requests: number;
  cursorRequests: number;
  statements: number;
  recent: { n: number; statements: number; firstSql: string | null }[];
}

const newCounters = (): Counters => ({ requests: 0, cursorRequests: 0, statements: 0, recent: [] });

/** Starts it. */
export async function startDatabase({ listen, file, latencyMs, token, engine }: Options): Promise<Running> {
  const faults = new Faults();
  let hrana = engine ?? new Hrana(file);
  let latency = latencyMs;
  let counters = newCounters();

  const count = (texts: string[]): void => {
    counters.requests += 1;
    counters.statements += texts.length;
    const first = texts.find((sql) => !beginsTransaction(sql)) ?? texts[0];
    counters.recent.push({ n: counters.requests, statements: texts.length, firstSql: first?.trim().slice(0, SQL_CHARS_MAX) ?? null });
    if (counters.recent.length > RECENT_MAX) counters.recent.shift();
  };

  const pipeline = async (order: Pipeline, response: ServerResponse): Promise<unknown> => {
    const texts = textsOf(order);
    count(texts);
    const rule = faults.pick(texts);
    if (latency > 0) await delay(latency);
    const badGateway = (): void => send(response, 502, 'text/html', BAD_GATEWAY);
    switch (rule?.kind) {
      case 'refuse':
        return response.destroy();
      case 'bad_gateway':
        return badGateway();
      case 'stall':
        await faults.hold(rule.ms);
        return response.destroy();
      case 'hold_before':
        if (!(await faults.hold(rule.ms))) return response.destroy();
    }
    const answer = JSON.stringify(await hrana.pipeline(order, rule?.kind === 'busy'));
    switch (rule?.kind) {
      case 'drop_after_commit':
        return response.destroy();
      case 'bad_gateway_after_commit':
        return badGateway();
      case 'stall_after_headers':
        response.writeHead(200, { 'content-type': 'application/json' }).flushHeaders();
        return (await faults.hold(rule.ms)) ? response.end(answer) : response.destroy();
      case 'hold_after':
        if (!(await faults.hold(rule.ms))) return response.destroy();
    }
    return send(response, 200, 'application/json', answer);
  };

  /** What tests ask for and order; never counted, delayed or subject to faults. */
  const endpoints: Record<string, (order: any) => unknown> = {
    'GET /_/faults': () => faults.state(),
    'POST /_/faults': (order) => {
      faults.add(order);
      return faults.state();
    },
    'DELETE /_/faults': () => {
      faults.clear();
      return faults.state();
    },
    'POST /_/release': (order) => ({ released: faults.release(!order?.discard) }),
    'GET /_/counters': () => counters,
    'POST /_/counters/reset': () => (counters = newCounters()),
    'POST /_/latency': (order) => {
      if (!Number.isInteger(order?.ms) || order.ms < 0) throw new ProtocolError('expected {ms}');
      latency = order.ms;
      return { ms: latency };
    },
    'POST /_/reset': (order) => {
      faults.clear();
      faults.release(false);
      counters = newCounters();
      if (order?.data) {
        hrana.close({ empty: true });
        hrana = new Hrana(file);
      }
      return { reset: true, data: Boolean(order?.data) };
    },
  };

  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<unknown> => {
    const route = `${request.method} ${request.url}`;
    // Any site in a developer's browser could otherwise write into this database. Programs name no origin.
    if (request.headers.origin) return send(response, 403, 'text/plain', 'a page may not use this database');
    const body = (await bodyOf(request)).toString();
    const isProtocol = /^POST \/v[23]\/(pipeline|cursor)$/.test(route);
    if (isProtocol && token && request.headers.authorization?.replace(/^bearer /i, '') !== token) {
      return send(response, 401, 'application/json', '{"error":"Unauthorized: `The JWT is invalid`"}');
    }
    try {
      if (isProtocol && route.endsWith('pipeline')) return await pipeline(JSON.parse(body) as Pipeline, response);
      if (route === 'POST /v3/cursor') {
        counters.cursorRequests += 1;
        const lines = await hrana.cursor(JSON.parse(body) as Cursor);
        return send(response, 200, 'text/plain', lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
      }
      const endpoint = endpoints[route];
      if (endpoint) return send(response, 200, 'application/json', JSON.stringify(endpoint(body ? JSON.parse(body) : undefined)));
      const known = /^GET \/(v2|v3|health|version)$/.test(route);
      return send(response, known ? 200 : 404, 'text/plain', known ? 'Sealpost development database' : 'not found');
    } catch (error) {
      if (!(error instanceof ProtocolError || error instanceof SyntaxError)) throw error;
      return send(response, 400, 'text/plain', error.message);
    }
  };

  const server = await serve(listen, answer);
  return {
    url: server.url,
    close: async () => {
      await server.close();
      hrana.close();
    },
  };
}

function send(response: ServerResponse, status: number, type: string, text: string): void {
  response.writeHead(status, { 'content-type': type }).end(text);
}
