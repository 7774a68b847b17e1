// A world for the client in which time stands still, and a Worker that answers as it is told.
import { buildClient, clientModule, flowsModule } from '../../scripts/lib/client-build.mjs';

await buildClient();

/** Everything that an app can import. */
export const client = { ...(await import(clientModule)), ...(await import(flowsModule)) };

/** When the world begins. */
const START = Date.parse('2026-12-17T09:00:00Z');

/** Time jumps to the next timer whenever nothing else is left to do: a test waits for nothing. */
export class HandWorld {
  constructor() {
    this.time = START;
    this.timers = [];
  }

  now() {
    return this.time;
  }

  /** How long it went on, in ms. */
  get passed() {
    return this.time - START;
  }

  random() {
    return 0.5;
  }

  after(ms, then) {
    const timer = { at: this.time + ms, then };
    this.timers.push(timer);
    // Answers that are there already are looked at before this.
    setImmediate(() => this.jump());
    return () => {
      this.timers = this.timers.filter((other) => other !== timer);
    };
  }

  jump() {
    const next = this.timers.sort((one, other) => one.at - other.at).shift();
    if (!next) return;
    this.time = next.at;
    next.then();
  }
}

/** An answer without end. */
export const SILENCE = Symbol('silence');

/** An answer of the Worker. */
export function answer(status, body, headers = {}) {
  return () => new Response(typeof body === 'string' ? body : JSON.stringify(body), { status, headers });
}

/** Problem details as the Worker writes them. */
export function problem(status, code, headers = {}, more = {}) {
  return answer(status, { status, code, detail: 'For people.', ...more }, headers);
}

/**
 * A client whose requests are answered from a list, the last one again and again: functions that make an answer, errors
 * that are thrown, or `SILENCE`. `seen` has every request with the time at which it came.
 */
export function against(answers, settings = {}) {
  const world = new HandWorld();
  const seen = [];
  const fetcher = {
    async fetch(url, init) {
      const next = answers[Math.min(seen.length, answers.length - 1)];
      seen.push({ url, at: world.passed, method: init.method, headers: init.headers, body: init.body });
      if (next === SILENCE) return new Promise(() => {});
      if (next instanceof Error) throw next;
      return next();
    },
  };
  const all = { url: 'https://mail.example.com/', token: 'producer', fetcher, ...settings };
  return { sealpost: client.createClient(all, world), flows: client.createFlows(all, world), seen, world };
}
