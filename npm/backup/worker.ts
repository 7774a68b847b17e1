// The HTTP client with which `backup`, `restore` and the import of suppressions call the Worker. Each of their steps is
// safe to repeat, so failed requests are retried, with fewer rows if they keep failing.
import { setTimeout as sleep } from 'node:timers/promises';
import { parseBody, requestJson } from '../deploy/worker.ts';
import { exchange } from '../lib/http.mjs';
import { Failure, Refusal, sayPart } from '../lib/say.mjs';
import { type Commands, commandsFor } from './advice.ts';
import { BatchSize } from './batch-size.ts';
import { versionMismatch } from './version.ts';

/** How long one step may take. */
const TIMEOUT_MS = 120_000;
/** The attempts at one step, and the delay before the second, which doubles each time. */
const ATTEMPTS_MAX = 8;
const PAUSE_MS = 250;
/** How often progress is printed. */
const PROGRESS_MS = 2_000;

/** Returns the message for an error that a retry cannot fix, and otherwise undefined. */
function permanentFailure(code: string, detail: string, { deploy }: Commands): string | undefined {
  if (code === 'schema_mismatch')
    return detail.includes('is closed')
      ? detail
      : `The schema of the database does not fit the Worker. After a rollback, install the newer release again. Run ${deploy()} first, with the database in wrangler.toml that had the emails last.`;
  return code === 'token_required' ? 'The Worker refuses the operator token.' : undefined;
}

export type Cell = string | number | null;

/** The names of the columns, and then the rows. */
export type Rows<Row = Cell[]> = [string[], ...Row[]];

interface RawResponse {
  status: number;
  bytes?: Buffer;
  text: string;
}

export class Worker {
  /** The id of the backup that is being taken or restored. */
  backup = '';
  readonly batchSize = new BatchSize();
  readonly url: string;
  readonly commands: Commands;
  readonly #token: string;
  readonly #report: typeof sayPart;
  #hasResponded = false;
  #reportedAt = Date.now();

  constructor(options: Record<string, string>, report: (part: string, text: string) => void = sayPart) {
    this.#report = report;
    this.url = options.url ?? '';
    this.commands = commandsFor(options);
    this.#token = options.token ?? '';
  }

  /** Refuses a Worker of another release than this package's. With `deployCommand`, it advises to upgrade an older one. */
  async requireOwnRelease(deployCommand?: string): Promise<void> {
    const { body } = await requestJson<{ version: string }>(`${this.url}/health`);
    const mismatch = versionMismatch(body.version, deployCommand);
    if (mismatch) throw new Refusal(`Nothing was changed. ${mismatch}`);
  }

  /** Posts to `/v1/backup/NAME`. */
  async step<Result>(name: string, parameters?: object): Promise<Result> {
    return this.post(`backup/${name}`, () => ({ backup: this.backup, limit: this.batchSize.rows, ...parameters }));
  }

  /** Reads up to `rowsMax` rows of a table that follow the key `after`. */
  async page(table: string, after: Cell[], rowsMax: number): Promise<Rows> {
    const limit = () => Math.min(this.batchSize.rows, rowsMax);
    return this.post('backup/page', () => ({ backup: this.backup, limit: limit(), table, after }));
  }

  /** Inserts the first rows, as many as one request may hold. Returns their number. */
  async insert(
    table: string,
    columns: string[],
    rows: Cell[][],
    positionAfter: (count: number) => string,
  ): Promise<number> {
    let limit = 0;
    await this.post('backup/insert', () => {
      limit = Math.min(this.batchSize.rows, rows.length);
      return { backup: this.backup, table, columns, rows: rows.slice(0, limit), position: positionAfter(limit) };
    });
    return limit;
  }

  /**
   * Posts to any path below /v1. `body` is called for each attempt, since `batchSize` may change. The `cause` of a
   * failure is the Worker's error code.
   */
  async post<Result>(path: string, body: () => object): Promise<Result> {
    return JSON.parse((await this.#request('POST', path, () => JSON.stringify(body()), [200])).text);
  }

  /** Reads, tests for or writes an attachment in R2. Returns undefined if it does not exist, or has been erased. */
  async file(method: 'GET' | 'HEAD' | 'PUT', key: string, bytes?: Buffer): Promise<Buffer | undefined> {
    const response = await this.#request(
      method,
      `backup/file?${new URLSearchParams({ backup: this.backup, key })}`,
      () => bytes,
      [200, 404],
    );
    return response.status === 200 ? response.bytes : undefined;
  }

  /** Prints a line of progress, labelled with the stage of the work (`part`), unless one was printed recently. */
  progress(part: string, text: string): void {
    if (Date.now() - this.#reportedAt < PROGRESS_MS) return;
    this.#reportedAt = Date.now();
    this.#report(part, text);
  }

  async #request(
    method: string,
    path: string,
    body: () => string | Buffer | undefined,
    acceptedStatuses: number[],
  ): Promise<RawResponse> {
    for (let attempts = 1; ; attempts += 1) {
      const request = {
        method,
        headers: { authorization: `Bearer ${this.#token}`, 'content-type': 'application/json' },
        body: body(),
        timeoutMs: TIMEOUT_MS,
      };
      // A network error becomes a response with the status 0.
      const response: RawResponse = await exchange(`${this.url}/v1/${path}`, request).catch(({ code }) => ({
        status: 0,
        text: JSON.stringify({ code }),
      }));
      const { status } = response;
      if (acceptedStatuses.includes(status)) {
        this.#hasResponded = true;
        this.batchSize.recordSuccess();
        return response;
      }
      const { code = String(status), detail = '' } = parseBody(response.text);
      const isTransient = status === 0 || status === 429 || status >= 500;
      const reason = permanentFailure(code, detail, this.commands);
      // A network error before the first success more likely means a wrong URL than a busy Worker.
      const isUnreachable = status === 0 && !this.#hasResponded;
      if (reason || !isTransient || isUnreachable || attempts === ATTEMPTS_MAX) {
        // The class sets the exit code. A `Refusal` means that the Worker rejected the request and changed nothing.
        const ErrorClass = isTransient || status < 400 ? Failure : Refusal;
        const message = `The Worker at ${this.url} ${isTransient ? 'fails' : 'refuses'} (${code}). ${detail}`;
        throw new ErrorClass(reason ?? message.trimEnd(), { cause: code });
      }
      this.batchSize.recordFailure(attempts);
      this.progress('worker', `fails (${code}); trying again`);
      await sleep(PAUSE_MS * 2 ** (attempts - 1));
    }
  }
}
