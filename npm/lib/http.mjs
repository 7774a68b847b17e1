// One HTTP request with a time limit that holds. `fetch` has none that does: where its signal aborts between the headers of a
// compressed answer and the end of its body, Node 22 may never end the reading of the body, and whoever awaits it waits for
// ever, past every deadline of their own. `wrangler dev` compresses what it answers to `fetch`.
import { request as http } from 'node:http';
import { request as https } from 'node:https';
import { BOT_CHALLENGE, codedError, withAgent } from './network.mjs';

/**
 * Sends one request on a connection of its own, and returns `{ status, headers, bytes, text }` when the whole answer is there;
 * `headers` is a `Headers`. `body` is text or bytes; an answer of more than `bytesMax` fails. Fails with a `code`: the system's, or `TIMED_OUT` once `timeoutMs`
 * have passed, whatever has come until then. network.mjs has the codes for a proxy and a bot challenge.
 */
export function exchange(url, { method = 'GET', headers = {}, body, timeoutMs, bytesMax = Infinity }) {
  const request = url.startsWith('https:') ? https : http;
  return withAgent(url, (agent) => new Promise((resolve, reject) => {
    const sent = request(url, { method, headers, agent }, (answer) => {
      if (answer.headers['cf-mitigated'] === 'challenge') return fail(codedError(BOT_CHALLENGE));
      const parts = [];
      let length = 0;
      answer.on('data', (part) => {
        parts.push(part);
        length += part.length;
        if (length > bytesMax) fail(codedError('TOO_LONG', `an answer of more than ${bytesMax} bytes`));
      });
      answer.on('error', fail);
      answer.on('end', () => {
        clearTimeout(timer);
        const told = Object.entries(answer.headersDistinct).flatMap(([name, values]) => values.map((value) => [name, value]));
        const bytes = Buffer.concat(parts);
        resolve({ status: answer.statusCode, headers: new Headers(told), bytes, text: bytes.toString('utf8') });
      });
    });
    const timer = setTimeout(() => fail(codedError('TIMED_OUT', `no whole answer within ${timeoutMs / 1000} s`)), timeoutMs);
    function fail(error) {
      clearTimeout(timer);
      sent.destroy();
      reject(error);
    }
    sent.on('error', fail);
    sent.end(body);
  }));
}
