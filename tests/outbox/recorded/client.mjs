// The outbox of release 0.11.0, for previous-client.test.mjs. Do not edit it. It was made at 36051045 with:
// echo "export { createOutbox, createSqlOutbox, handOver, OUTBOX_SCHEMA, OUTBOX_SCHEMA_POSTGRES, outboxRow } from './client/src/index.ts'" | npx esbuild --bundle --format=esm
// client/src/advice.ts
var ABORTED = "Your signal aborted the call. Give it more time.";
var NO_ANSWER = "Check the client's url or binding, and that the Worker is running. This error's cause says more.";
var UNREADABLE = "The response is not Sealpost's. Check the client's url or binding, any proxy or login in front of the Worker, and its log.";
var NOT_RUNNING = 'In development, check that `npx sealpost dev` is running, and says "sealpost ready".';
var NO_ENTRYPOINT = 'To send without a token, the service binding needs "entrypoint": "SealpostBinding" and "props": { "app": "my-app" }.';
var NO_TOKEN = "Pass an app's token for this environment to createClient; `npx sealpost token add` makes one.";
var LOOK_UP = "Look up this code in Sealpost's docs/errors.md.";
var OVER_LIMIT = `Cloudflare ended the Worker for its CPU time or memory (error 1102). The free plan allows 10 ms: send at most 10 emails and 300 kB of files in one call, or change to Workers Paid. See "Error 1102" in Sealpost's docs/runbook.md.`;
var REPEAT = "The request may have been recorded. Repeat the same call: it is recorded only once.";
function isOverLimit(text) {
  return /error(?:code|<[^<>]*>|[\s_":])*1102\b|Worker exceeded (?:CPU time|memory|resource) limit/i.test(text);
}
function adviceFor(status, problem, mayHaveHappened, call, cause) {
  const sentences = problem ? forRefusal(problem, call) : forNoResponse(status, call, cause);
  return [...sentences, ...mayHaveHappened ? [REPEAT] : []].join(" ");
}
function adviceForRefusal(problem) {
  return forRefusal(problem, {}).join(" ");
}
function forNoResponse(status, call, cause) {
  if (call.isAborted) return [ABORTED];
  if (cause instanceof Error && isOverLimit(cause.message)) return [OVER_LIMIT];
  if (status === 0) return [NO_ANSWER, NOT_RUNNING];
  return call.hasBinding && status === 503 ? [UNREADABLE, NOT_RUNNING] : [UNREADABLE];
}
function forRefusal({ code, detail = LOOK_UP, errors }, call) {
  if (Array.isArray(errors) && errors.length > 0) return errors.map((error) => forField(error, call));
  const wantsToken = code === "token_required" || code === "origin_not_allowed" || code === "door_closed" && !detail.includes("BINDING_APPS");
  if (wantsToken && call.hasBinding && !call.hasToken) return [`${detail}
${NO_ENTRYPOINT}`];
  return [code === "token_required" ? NO_TOKEN : detail];
}
function forField({ path, code, detail = LOOK_UP }, call) {
  const names = String(path).split("/").slice(1);
  const field = names.slice(call.isOneMail && names[0] === "intents" ? 2 : 0).map((name) => /^\d+$/.test(name) ? `[${name}]` : `.${name.replaceAll("~1", "/").replaceAll("~0", "~")}`).join("").replace(/^\./, "");
  return field ? `${field} (${code}): ${detail}` : detail;
}

// client/src/error.ts
var SealpostError = class extends Error {
  name = "SealpostError";
  /** The HTTP status; 0 where there was no answer. */
  status;
  /** What a program branches on. `answer_unreadable`: it came from something between you and Sealpost. */
  code;
  /** The fields that have to change. */
  errors;
  /** Whether it may have been written all the same. The very same call finds out, and sends nothing twice. */
  mayHaveHappened;
  /** The whole answer, where it was one of Sealpost's. */
  problem;
  constructor(status, problem, mayHaveHappened, cause, call = {}) {
    const code = problem?.code ?? (status === 0 ? "no_answer" : "answer_unreadable");
    const errors = Array.isArray(problem?.errors) ? problem.errors : [];
    super(`Sealpost: ${status === 0 ? "" : `${status} `}${code}. ${adviceFor(status, problem, mayHaveHappened, call, cause)}`, { cause });
    this.status = status;
    this.code = code;
    this.errors = errors;
    this.mayHaveHappened = mayHaveHappened;
    this.problem = problem;
  }
};

// client/src/bytes.ts
var PIECE_BYTES = 3 * 4096;
function isBytes(value) {
  return ArrayBuffer.isView(value) || Object.prototype.toString.call(value).endsWith("ArrayBuffer]");
}
function toBase64(given) {
  const bytes = ArrayBuffer.isView(given) ? new Uint8Array(given.buffer, given.byteOffset, given.byteLength) : new Uint8Array(given);
  if (bytes.toBase64) return bytes.toBase64();
  let text = "";
  for (let at = 0; at < bytes.length; at += PIECE_BYTES)
    text += btoa(Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + PIECE_BYTES)));
  return text;
}

// client/src/json.ts
var ATTACHMENT = /^(intents\[\d+\]\.)?attachments\[\d+\]$/;
var DATA = /^(intents\[\d+\]\.)?data$/;
var FIELD_NAME = /^[a-z_$][\w$-]*$/i;
var UNREADABLE2 = "sealpost:unreadable";
function toJson(value) {
  return write(value, { path: "", parents: [] });
}
function write(value, place) {
  if (!place.data && DATA.test(place.path)) return writeData(value, place);
  switch (typeof value) {
    case "boolean":
      return String(value);
    case "bigint":
      if (isWithinData(place) && BigInt.asIntN(64, value) !== value && BigInt.asUintN(64, value) !== value)
        return unreadable(place, "has more than 64 bits. Send it as a string.");
      return String(value);
    case "number":
      if (!Number.isFinite(value)) return missing(place, `is ${value}. Check how it is computed.`);
      if (Number.isInteger(value) && !Number.isSafeInteger(value))
        return unreadable(
          place,
          "is a whole number beyond 2^53, which is not exact. Send it as a bigint or as a string."
        );
      return JSON.stringify(value);
    case "string":
      return JSON.stringify(value.toWellFormed());
    case "object":
      if (value === null) return "null";
      if (place.parents.includes(value))
        refuse(place.path, "contains itself. Pass only the values that the email needs.");
      return writeObject(value, { ...place, parents: [...place.parents, value] });
    case "undefined":
      return missing(place, "is undefined. Give it a value, or leave it out.");
    default:
      return missing(place, `is a ${typeof value}. Pass a plain value, or leave it out.`);
  }
}
function writeData(value, place) {
  const paths = [];
  const json = write(value, { ...place, data: { steps: [], unreadable: paths } });
  return paths.length > 0 && json.endsWith("}") ? `${json.slice(0, -1)},"${UNREADABLE2}":${toJson(paths)}}` : json;
}
function writeObject(value, place) {
  const isPromise = "then" in value && typeof value.then === "function";
  if (isPromise) unreadable(place, "is a promise. Add the missing await.");
  if ("toJSON" in value && typeof value.toJSON === "function") {
    const plain = value.toJSON() ?? null;
    return plain === null ? missing(place, "is an invalid date, or has no JSON. Check how it is made.") : write(plain, place);
  }
  if (/^(String|Number|Boolean)$/.test(tagOf(value))) return write(value.valueOf(), place);
  if (Array.isArray(value))
    return `[${listed(Array.from(value, (item, index) => write(item ?? null, below(place, index))))}]`;
  if (!isPromise && hasHiddenContent(value) && !(isWithinData(place) && servesTemplates(value))) {
    unreadable(
      place,
      `is of the class ${value.constructor?.name}, whose content JSON loses. Pass a plain object, a list or a string; as an attachment's content, pass bytes, such as await file.arrayBuffer().`
    );
  }
  const isAttachment = ATTACHMENT.test(place.path);
  const members = Object.entries(isAttachment ? withTextAsBytes(value) : value);
  const written = (name, member) => name === "content" && (isAttachment || "filename" in value) && isBytes(member) ? `"${toBase64(member)}"` : write(member, below(place, name));
  const given = members.filter(([, member]) => member !== void 0);
  return `{${listed(given.map(([name, member]) => `${toJson(name)}:${written(name, member)}`))}}`;
}
function below({ path, parents, data }, step) {
  const shown = typeof step === "number" ? `[${step}]` : `${path && "."}${FIELD_NAME.test(step) ? step : "*"}`;
  return { path: path + shown, parents, data: data && { ...data, steps: [...data.steps, step] } };
}
function isWithinData({ data }) {
  return data !== void 0 && data.steps.length > 0;
}
function missing(place, why) {
  return isWithinData(place) ? "null" : refuse(place.path, why);
}
function unreadable(place, why) {
  place.data?.unreadable.push(place.data.steps.join("."));
  return missing(place, why);
}
function hasHiddenContent(value) {
  const prototype = Object.getPrototypeOf(value);
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return false;
  if (Symbol.iterator in value || Symbol.asyncIterator in value || /^(Error|Blob|File|Response)$/.test(tagOf(value)))
    return true;
  if (Object.keys(value).length > 0) return false;
  return tagOf(value) !== "Object" || Object.getOwnPropertyNames(prototype).length > 1;
}
function servesTemplates(value) {
  return Object.keys(value).length > 0 || "size" in value && value.size === 0 || isBytes(value);
}
function tagOf(value) {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}
function withTextAsBytes(file) {
  if (typeof file.text !== "string" || file.content !== void 0) return file;
  return { ...file, text: void 0, content: new TextEncoder().encode(file.text) };
}
function refuse(path, why) {
  throw new TypeError(`Sealpost: nothing was sent, because ${path || "the argument"} ${why}`);
}
function listed(texts) {
  return texts.reduce((list, text) => list ? `${list},${text}` : text, "");
}

// client/src/by-key.ts
var BY_KEY = /* @__PURE__ */ Symbol.for("sealpost.byKey");
function asKeySource(calls) {
  return { [BY_KEY]: calls };
}
function keyJson({ family, key, idempotencyKey, revision }) {
  return toJson({ family, key, idempotencyKey, revision });
}
function byKey({ post }) {
  async function stateOf(mail, options) {
    const { intents } = await post(
      "/v1/keys/status",
      { list: "intents" },
      keyJson(mail),
      options
    );
    const { id = null, status, cause = null, delivery = null } = intents[0] ?? {};
    return { id, status: status ?? "not_recorded", cause, delivery };
  }
  async function cancel(mail, options) {
    const { id, status } = await stateOf(mail, options);
    if (id === null) return { id, canceled: false, status };
    try {
      return await post(`/v1/intents/${id}/cancel`, { value: "canceled" }, "{}", options);
    } catch (error) {
      if (!(error instanceof SealpostError && error.code === "too_late")) throw error;
      return { id, canceled: false, status: (await stateOf(mail, options)).status };
    }
  }
  return { status: stateOf, cancel };
}

// client/src/pause.ts
var PAUSE_FIRST_MS = 250;
var PAUSE_MAX_MS = 4e3;
function pauseMs(tries, retryAfterMs2, random) {
  const whole = Math.min(PAUSE_MAX_MS, PAUSE_FIRST_MS * 2 ** (tries - 1));
  return retryAfterMs2 + whole * (1 + random / 2);
}
function retryAfterMs(header, now) {
  if (!header) return 0;
  const ms = /^\d+$/.test(header) ? Number(header) * 1e3 : Date.parse(header) - now;
  return ms > 0 ? ms : 0;
}

// client/src/schema.ts
var NOTHING_WRITTEN = ["check_unavailable", "database_busy", "database_full", "database_refused", "event_not_forwarded", "files_unavailable", "provider_not_reached", "schema_mismatch", "setting_invalid", "setting_missing", "setting_out_of_bounds", "settings_contradict", "upload_too_slow", "worker_busy"];

// client/src/exchange.ts
async function exchange(fetcher, request, holds, limits, world, signal) {
  const end = world.now() + limits.callMs;
  let doubtful = false;
  for (let tries = 1; ; tries += 1) {
    if (signal?.aborted) throw new SealpostError(0, void 0, doubtful, signal.reason);
    const outcome = await once(fetcher, request, Math.min(limits.tryMs, end - world.now()), world, signal);
    if (outcome.status >= 200 && outcome.status < 300 && isAnswer(outcome.body, holds)) return outcome.body;
    const problem = problemOf(outcome.body);
    doubtful ||= request.method === "POST" && leavesDoubt(outcome.status, problem);
    const pause = pauseMs(tries, outcome.retryAfterMs, world.random());
    if (signal?.aborted || !passes(outcome.status) || tries >= limits.tries || world.now() + pause >= end) {
      throw new SealpostError(outcome.status, problem, doubtful && !(problem && judgesBytes(outcome.status)), outcome.cause);
    }
    await new Promise((resolve) => atTheLatest(pause, world, signal, resolve));
  }
}
function atTheLatest(ms, world, signal, then) {
  const givenUp = () => end(signal?.reason);
  const callOff = world.after(ms, () => end());
  const stop = () => {
    callOff();
    signal?.removeEventListener("abort", givenUp);
  };
  const end = (reason) => {
    stop();
    then(reason);
  };
  signal?.addEventListener("abort", givenUp);
  return stop;
}
async function once(fetcher, { url, ...init }, ms, world, signal) {
  const controller = new AbortController();
  let settled = () => {
  };
  const late = new Promise((_, reject) => {
    settled = atTheLatest(ms, world, signal, (reason) => {
      reject(reason ?? new Error(`no answer within ${ms} ms`));
      controller.abort();
    });
  });
  const answered = async () => {
    const answer = await fetcher.fetch(url, { ...init, redirect: "manual", signal: controller.signal });
    const wait = retryAfterMs(answer.headers.get("retry-after"), world.now());
    const text = await answer.text();
    const cause = answer.status >= 500 && isOverLimit(text) ? new Error("Cloudflare responded with error 1102") : void 0;
    return { status: answer.status, body: parsed(text), retryAfterMs: wait, cause };
  };
  try {
    return await Promise.race([answered(), late]);
  } catch (cause) {
    return { status: 0, retryAfterMs: 0, cause };
  } finally {
    settled();
  }
}
function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return void 0;
  }
}
function isAnswer(body, holds) {
  if (typeof body !== "object" || body === null) return false;
  const members = body;
  if ("value" in holds) return members[holds.value] !== void 0;
  const list = members[holds.list];
  return Array.isArray(list) && list.length === (holds.length ?? list.length);
}
function problemOf(body) {
  const isProblem = typeof body === "object" && body !== null && "code" in body && typeof body.code === "string";
  return isProblem ? body : void 0;
}
function passes(status) {
  return status < 300 || status === 429 || status >= 500;
}
function leavesDoubt(status, problem) {
  return status < 300 || status >= 500 && !NOTHING_WRITTEN.includes(problem?.code ?? "");
}
function judgesBytes(status) {
  return [400, 413, 415, 422].includes(status);
}

// client/src/connection.ts
var TRY_MS = 1e4;
var CALL_MS = 3e4;
var TRY_MS_PER_MEGABYTE = 2e3;
var TRIES = 6;
var ONE_RECEIPT = { list: "intents", length: 1 };
function baseOf(url, caller) {
  try {
    const { host, href } = new URL(url);
    if (host) return href.replace(/\/+$/, "");
  } catch {
  }
  throw new TypeError(`${caller} needs the Worker's whole address as url, beginning with https:// or http://.`);
}
function limitsFor({ body = "" }) {
  const tryMs = TRY_MS + Math.floor(body.length / 1e6) * TRY_MS_PER_MEGABYTE;
  return { tryMs, callMs: tryMs / TRY_MS * CALL_MS, tries: TRIES };
}
function connect(settings, world, caller) {
  const { token, fetcher = globalThis } = settings;
  const url = settings.url ?? (settings.fetcher && "https://sealpost");
  if (!url)
    throw new TypeError(
      `${caller} needs a url or a fetcher. If env.SEALPOST is undefined, the app lacks that binding in this environment.`
    );
  const base = baseOf(url, caller);
  const authorization = token ? { authorization: `Bearer ${token}` } : {};
  async function call(request, holds, options = {}) {
    const limits = { ...limitsFor(request), ...settings.limits, ...options.limits };
    try {
      return await exchange(fetcher, request, holds, limits, world, options.signal);
    } catch (error) {
      if (!(error instanceof SealpostError)) throw error;
      throw new SealpostError(error.status, error.problem, error.mayHaveHappened, error.cause, {
        isOneMail: holds === ONE_RECEIPT,
        isAborted: Boolean(options.signal?.aborted),
        hasBinding: Boolean(settings.fetcher),
        hasToken: Boolean(token)
      });
    }
  }
  function ask(path, holds, parameters, options) {
    const given = Object.entries(parameters).filter(([, value]) => value !== void 0 && value !== null);
    const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
    return call(
      { method: "GET", url: `${base}${path}${query && `?${query}`}`, headers: authorization },
      holds,
      options
    );
  }
  function post(path, holds, body, options, more) {
    const headers = { ...more, ...authorization, "content-type": "application/json" };
    return call({ method: "POST", url: base + path, headers, body }, holds, options);
  }
  return { ask, post };
}

// client/src/world.ts
var platform = {
  now: () => Date.now(),
  after(ms, then) {
    const timer = setTimeout(then, ms);
    return () => clearTimeout(timer);
  },
  random: () => Math.random()
};

// client/src/outbox-ids.ts
var KEY_HASH_DIGITS = 8;
var ROW_ID = /^[\da-f]{8}:[\da-f]{8}-/;
var FNV_OFFSET = 2166136261;
var FNV_PRIME = 16777619;
function newRowId(mail) {
  return `${hashOf(normalisedKey(mail))}:0${crypto.randomUUID().slice(1)}`;
}
function rangeOfRow({ id }) {
  return ROW_ID.test(id) ? rangeOf(id.slice(0, KEY_HASH_DIGITS)) : [id, id];
}
function rangesOfKey(mail) {
  return [normalisedKey(mail), mail.key ?? mail.idempotencyKey ?? ""].map(hashOf).map(rangeOf);
}
function keyedOf({ intent }) {
  try {
    return JSON.parse(intent) ?? {};
  } catch {
    return {};
  }
}
function lacksKey({ key, idempotencyKey }) {
  const values = typeof key === "object" && key !== null ? Object.values(key) : [key ?? idempotencyKey];
  return values.length === 0 || values.some((value) => String(value ?? "").trim() === "");
}
function haveSameKey(one, other) {
  const text = (mail) => JSON.stringify([mail.family, normalisedKey(mail), mail.revision ?? 0]);
  return text(one) === text(other);
}
function normalisedKey({ key, idempotencyKey }) {
  if (typeof key !== "object" || key === null) return key ?? idempotencyKey ?? "";
  const fields = Object.entries(key).sort(([one], [other]) => one < other ? -1 : 1);
  return Object.fromEntries(
    fields.map(([name, value]) => [name, typeof value === "string" ? value.trim().normalize() : value])
  );
}
function hashOf(key) {
  const parts = toJson(key).replace(/["{}]/g, "").split(",");
  let hash = FNV_OFFSET;
  for (const byte of new TextEncoder().encode(parts.sort().join(""))) hash = Math.imul(hash ^ byte, FNV_PRIME);
  return (hash >>> 0).toString(16).padStart(KEY_HASH_DIGITS, "0");
}
function rangeOf(hash) {
  return [`${hash}:`, `${hash}:g`];
}

// client/src/outbox-poster.ts
var SMALL_PAGE_ROWS = 10;
var SWEEP_MS = 25e3;
var FAILURES_MAX = 15;
var NO_ROOM = ["database_full", "database_refused"];
var Poster = class {
  result = { handedOver: 0, refused: 0 };
  /** The hash of Sealpost's settings, once it has responded. */
  settings;
  table;
  post;
  world;
  beganAt;
  failuresInARow = 0;
  /** The keys of rows that have failed. All their rows wait for the next sweep. */
  failedKeys = /* @__PURE__ */ new Set();
  constructor(table, post, world) {
    this.table = table;
    this.post = post;
    this.world = world;
    this.beganAt = world.now();
  }
  get elapsedMs() {
    return this.world.now() - this.beganAt;
  }
  get isOver() {
    return this.failuresInARow >= FAILURES_MAX || this.elapsedMs >= SWEEP_MS;
  }
  /** Asks for `settings` unless they are known, and returns whether they are. */
  async learnSettings() {
    return this.settings !== void 0 || this.request([]);
  }
  /** Splits a request that fails, because its size or a single row may be the cause, as at a limit of CPU time. */
  async offer(page) {
    const rows = this.withoutFailed(page);
    if (rows.length === 0 || await this.request(rows)) return;
    if (rows.length === 1) return this.giveUp(rows);
    const parts = rows.length > SMALL_PAGE_ROWS ? chunks(rows, SMALL_PAGE_ROWS) : chunks(grouped(rows, keyOf).flat(), 1);
    for (const part of parts) if (!this.isOver) await this.offer(part);
  }
  /** Returns whether Sealpost has lacked room. The failures then say nothing about urgent mail, and are forgotten. */
  startAgainIfShortOfRoom() {
    const { error } = this.result;
    if (!(error instanceof SealpostError && NO_ROOM.includes(error.code))) return false;
    this.failuresInARow = 0;
    return true;
  }
  /** Offers each family until it fails. When room is short, the least urgent family of a request decides for all. */
  async offerByFamily(page) {
    for (const family of grouped(this.withoutFailed(page), (row) => keyedOf(row).family)) {
      for (const part of chunks(family, SMALL_PAGE_ROWS)) {
        if (!this.isOver && await this.request(part)) continue;
        this.giveUp(family);
        break;
      }
    }
  }
  giveUp(rows) {
    for (const row of rows) this.failedKeys.add(keyOf(row));
  }
  /** It parses no mail unless one has failed. */
  withoutFailed(rows) {
    return rows.filter((row) => this.failedKeys.size === 0 || !this.failedKeys.has(keyOf(row)));
  }
  /** The first request is retried like that of `send`. Later ones are made once, to leave time for other rows. */
  async request(rows) {
    const isFirst = this.settings === void 0 && !this.result.error;
    let verdicts;
    try {
      verdicts = await this.post(rows, isFirst ? {} : { limits: { tries: 1 } });
    } catch (error) {
      this.result.error = error;
      this.failuresInARow += 1;
      return false;
    }
    this.settings = verdicts.settings;
    this.failuresInARow = 0;
    await this.close(rows, verdicts);
    return true;
  }
  async close(rows, verdicts) {
    this.result.handedOver += await this.table.delete(rows.filter((_, index) => verdicts.rows[index]?.id));
    const refusals = await this.table.refuse(newRefusals(rows, verdicts));
    this.result.refused += refusals.length;
    for (const { id, refusal } of refusals) {
      const family = familyForLog(rows.find((row) => row.id === id));
      console.error(`Sealpost refused the row ${id} of sealpost_outbox. ${refusal}${family}`);
    }
  }
};
function chunks(items, size) {
  const parts = [];
  for (let at = 0; at < items.length; at += size) parts.push(items.slice(at, at + size));
  return parts;
}
function keyOf(row) {
  return JSON.stringify([rangeOfRow(row), keyedOf(row).family]);
}
function grouped(rows, groupOf) {
  const groups = rows.map(groupOf);
  return [...new Set([...groups].reverse())].map((group) => rows.filter((_, index) => groups[index] === group));
}
function familyForLog(row) {
  const family = row && keyedOf(row).family;
  return typeof family === "string" && /^[a-z][\w-]{0,63}$/.test(family) ? ` Its family is ${family}.` : "";
}
function newRefusals(rows, verdicts) {
  return rows.flatMap(({ id, refusedBy: readAs }, index) => {
    const { refusal, dependsOnSettings } = verdicts.rows[index] ?? {};
    const refusedBy = dependsOnSettings ? verdicts.settings : "";
    if (!refusal || refusedBy === readAs) return [];
    return [{ id, readAs, refusedBy, refusal: `${refusal.code}. ${adviceForRefusal(refusal)}`.replaceAll("\0", "") }];
  });
}

// client/src/outbox-by-key.ts
var KEY_REFUSED = ["intents_invalid", "not_allowed"];
function outboxByKey(table, post, sealpost) {
  async function* rowsOf2(mail, options) {
    if (lacksKey(mail)) await sealpost.status(mail, options);
    const asStored = keyedOf({ intent: keyJson(mail) });
    for await (const page of table.pages(rangesOfKey(mail), () => ({ rowsMax: SMALL_PAGE_ROWS, except: [] }))) {
      table.assertNoneHidden();
      const rows = page.filter((row) => haveSameKey(keyedOf(row), asStored));
      if (rows.length > 0) yield rows;
    }
  }
  return {
    async status(mail, options) {
      let status = "absent";
      for await (const rows of rowsOf2(mail, options)) {
        status = rows.some(({ refusedBy }) => refusedBy === null) ? "in_outbox" : "refused";
        if (status === "in_outbox") break;
      }
      const state = await ifRecorded(sealpost.status(mail, options), status !== "absent");
      return state ?? { id: null, status, cause: null, delivery: null };
    },
    async cancel(mail, options) {
      for await (const rows of rowsOf2(mail, options)) {
        const canceled = rows.map((row) => ({ ...row, canceled: true }));
        await post(canceled, options);
        await table.delete(rows);
      }
      const result = await sealpost.cancel(mail, options);
      return result.id === null ? { ...result, status: "absent" } : result;
    }
  };
}
async function ifRecorded(call, hasRow) {
  try {
    const result = await call;
    return result.id === null ? void 0 : result;
  } catch (error) {
    if (hasRow && error instanceof SealpostError && KEY_REFUSED.includes(error.code)) return void 0;
    throw error;
  }
}

// client/src/outbox-table.ts
var PAGE_BYTES_PER_ROW = 1e4;
function rowsOf(result) {
  const found = result?.rows ?? result;
  const rows = Symbol.iterator in Object(found) ? [...found] : void 0;
  if (rows?.every((row) => "id" in Object(row))) return rows;
  throw new TypeError("Sealpost: the outbox's function for SQL must return the rows, as a list of objects.");
}
var OutboxTable = class {
  engine;
  constructor(engine) {
    this.engine = engine;
  }
  /** Lists the newest waiting rows, the newest first. */
  async newest(rowsMax) {
    return (await this.list("DESC", null, 0, rowsMax)).reverse();
  }
  /** Lists the oldest rows of a state after a `seq`. */
  oldest(refusedBy, after, rowsMax) {
    return this.list("ASC", refusedBy, after, rowsMax);
  }
  /** Reads the rows of these keys page by page, the oldest first. */
  async *pages(keys, choose) {
    const ranges = JSON.stringify([...new Map(keys)]);
    let after = 0;
    for (let hasMore = keys.length > 0; hasMore; ) {
      const choice = choose();
      const found = await this.read(this.pageQuery(choice), ranges, String(after), ...choice.except);
      hasMore = Number(found[0]?.matches) > found.length;
      after = Number(found.at(-1)?.seq);
      yield found.map((row) => ({ ...stored(row), seq: Number(row.seq), refusedBy: row.state ?? null }));
    }
  }
  /** Throws if a row that the last read did not find may be there all the same. */
  assertNoneHidden() {
    if (this.engine.mayHideRows) throw this.engine.warning;
  }
  /** Returns how many of the rows were still there. */
  async delete(rows) {
    if (rows.length === 0) return 0;
    const sql = `DELETE FROM sealpost_outbox WHERE id IN (${this.listedIds}) RETURNING id`;
    return (await this.engine.write(sql, [idList(rows)])).length;
  }
  /** Marks those rows as refused that still have the state in which they were read, and returns them. */
  async refuse(refusals) {
    if (refusals.length === 0) return [];
    const sql = `UPDATE sealpost_outbox SET refused_by = value ->> 'refusedBy', refusal = value ->> 'refusal'
      FROM ${this.engine.items}
      WHERE sealpost_outbox.id = value ->> 'id' AND sealpost_outbox.id || '' IN (${this.listedIds})
        AND coalesce(refused_by, 'waits') = coalesce(value ->> 'readAs', 'waits')
      RETURNING id`;
    const marked = await this.engine.write(sql, [JSON.stringify(refusals), idList(refusals)]);
    return refusals.filter(({ id }) => marked.some((row) => row.id === id));
  }
  /** The next hash of settings that have refused a row. It reads one row, however many are refused. */
  async nextSettings(after) {
    const sql = "SELECT id, refused_by AS state FROM sealpost_outbox WHERE refused_by > ? ORDER BY refused_by LIMIT 1";
    return (await this.read(sql, after))[0]?.state;
  }
  async refused(limit) {
    const { seq, committedMs } = this.engine;
    const sql = `SELECT id, ${seq} AS seq, ${committedMs} AS committed, refusal, intent FROM sealpost_outbox o WHERE id IN (
      SELECT id FROM sealpost_outbox o WHERE refused_by IS NOT NULL ORDER BY ${seq} DESC LIMIT CAST(? AS bigint)
    )`;
    const found = await this.read(sql, String(limit));
    return found.reverse().map((row) => ({ ...stored(row), refusal: row.refusal }));
  }
  get listedIds() {
    return this.engine.lock(`SELECT value ->> 'id' FROM ${this.engine.items}`);
  }
  async list(order, state, after, rowsMax) {
    const { seq, committedMs, nowMs } = this.engine;
    const sql = `SELECT id, ${seq} AS seq, octet_length(intent) AS bytes, ${nowMs} - ${committedMs} AS age
      FROM sealpost_outbox o WHERE ${seq} > CAST(? AS bigint) AND refused_by ${state === null ? "IS NULL" : "= ?"}
      ORDER BY refused_by ${order}, ${seq} ${order} LIMIT ${rowsMax}`;
    const found = await this.read(sql, String(after), ...state === null ? [] : [state]);
    return found.map((row) => ({
      id: row.id,
      seq: Number(row.seq),
      bytes: Number(row.bytes),
      ageMs: Number(row.age)
    }));
  }
  /**
   * `octet_length` does not load a text, so only the mails that fit the page are read. The `+ 0` and the `coalesce`
   * leave the ids as the only way to find the rows.
   */
  pageQuery({ rowsMax, except }) {
    const { seq, committedMs, items, rowsById } = this.engine;
    return `SELECT id, seq, state, committed, matches, (SELECT intent FROM sealpost_outbox WHERE id = page.id) AS intent
    FROM (
      SELECT *, count(*) OVER () AS matches,
        sum(bytes) OVER (ORDER BY seq) AS total
      FROM (
        SELECT o.id, ${seq} + 0 AS seq, refused_by AS state, ${committedMs} AS committed, octet_length(intent) AS bytes
        FROM ${items} CROSS JOIN ${rowsById("BETWEEN (value ->> 0) AND (value ->> 1)")}
        WHERE ${seq} + 0 > CAST(? AS bigint)
          ${except.map(() => "AND coalesce(refused_by <> ?, true)").join(" ")}
        ORDER BY 2 LIMIT ${rowsMax + 1}
      ) matching
    ) page
    WHERE total <= ${rowsMax * PAGE_BYTES_PER_ROW} OR total = bytes
    ORDER BY seq LIMIT ${rowsMax}`;
  }
  async read(sql, ...values) {
    return (await this.engine.read(sql, values)).sort((one, other) => Number(one.seq) - Number(other.seq));
  }
};
function stored({ id, committed, intent }) {
  return { id, committedAt: Number(committed), intent };
}
function idList(rows) {
  return JSON.stringify(rows.map(({ id }) => ({ id })));
}

// client/src/outbox-postgres.ts
var OUTBOX_SCHEMA_POSTGRES = [
  `CREATE TABLE IF NOT EXISTS sealpost_outbox (
  id text PRIMARY KEY,
  seq bigint GENERATED BY DEFAULT AS IDENTITY,
  committed_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  refused_by text,
  refusal text,
  intent text NOT NULL
)`,
  "CREATE INDEX IF NOT EXISTS sealpost_outbox_sweep ON sealpost_outbox (refused_by, seq)",
  "ALTER TABLE sealpost_outbox ENABLE ROW LEVEL SECURITY"
];
var FAULTS = {
  transaction: "Sealpost: the outbox got a connection with an open transaction, whose emails may still be rolled back. Use it after the commit, and give it the pool.",
  undeletable: "Sealpost: row-level security hides rows of sealpost_outbox from this role's UPDATE or DELETE, so no row is handed over. Connect as the table's owner, or add the policy in Sealpost's docs/postgres.md and drop any restrictive one.",
  hidden: "Sealpost: the policies do not open all of sealpost_outbox to this role, and a row that row-level security hides is never sent. Connect as the table's owner, or add the policy in Sealpost's docs/postgres.md and drop any restrictive one.",
  exposed: "Sealpost: a role of your database's public API can reach sealpost_outbox, so strangers may read codes and send email. Run `ALTER TABLE sealpost_outbox ENABLE ROW LEVEL SECURITY`, and let each of its policies name only your app's role after TO."
};
var policies = (role, condition) => `SELECT polcmd FROM pg_policy, unnest(polroles) grantee
  WHERE polrelid = t.oid AND ${condition} AND (grantee = 0 OR pg_has_role(${role}, grantee, 'USAGE'))`;
var OPENS_ROWS = "polpermissive AND polqual IS NOT NULL";
var OPENS_ALL_ROWS = "polpermissive AND pg_get_expr(polqual, polrelid) = 'true'";
var OPENS_OR_TAKES_ALL_ROWS = "polpermissive AND 'true' IN (pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid))";
var RESTRICTS_ROWS = "NOT polpermissive AND pg_get_expr(polqual, polrelid) <> 'true'";
var lacksPolicy = (commands, condition) => `EXISTS (
  SELECT 1 FROM unnest('{${commands}}'::text[]) command
  WHERE NOT EXISTS (${policies("current_user", condition)} AND polcmd::text IN ('*', command))
)`;
var CHECKS = `SELECT now() AS uncached, CASE
  WHEN pg_current_xact_id_if_assigned() IS NOT NULL THEN 'transaction'
  WHEN row_security_active(t.oid) AND (
    ${lacksPolicy("w,d", OPENS_ROWS)}
    OR (${lacksPolicy("w,d", OPENS_ALL_ROWS)} AND NOT ${lacksPolicy("r", OPENS_ALL_ROWS)})
    OR EXISTS (${policies("current_user", RESTRICTS_ROWS)} AND polcmd IN ('w', 'd'))
  ) THEN 'undeletable'
  WHEN row_security_active(t.oid) AND (
    ${lacksPolicy("r,w,d", OPENS_ALL_ROWS)} OR EXISTS (${policies("current_user", RESTRICTS_ROWS)})
  ) THEN 'hidden'
  WHEN EXISTS (
    SELECT 1 FROM pg_roles r
    WHERE rolname IN ('anon', 'anonymous', 'authenticated') AND has_table_privilege(r.oid, t.oid, 'SELECT, INSERT, UPDATE')
      AND (NOT t.relrowsecurity OR EXISTS (${policies("r.oid", OPENS_OR_TAKES_ALL_ROWS)}))
  ) THEN 'exposed'
END AS fault
FROM pg_class t WHERE t.oid = 'sealpost_outbox'::regclass`;
function postgresEngine(run) {
  const engine = {
    seq: "o.seq",
    // The cast is for a column that an ORM has created without a time zone.
    committedMs: "floor(extract(epoch FROM committed_at::timestamptz) * 1000)::float8",
    nowMs: "(extract(epoch FROM now()) * 1000)::float8",
    items: "json_array_elements(?::json)",
    // In a plain join, Postgres would read the whole table for each item. The OFFSET keeps it from making one of this.
    rowsById: (condition) => `LATERAL (SELECT * FROM sealpost_outbox WHERE id ${condition} OFFSET 0) o`,
    lock: (ids) => `SELECT id FROM sealpost_outbox WHERE id IN (${ids}) ORDER BY id FOR UPDATE`,
    async read(sql, values) {
      const checked = `SELECT fault, found.* FROM (${CHECKS} LIMIT 1) checks LEFT JOIN (${sql}) found ON true`;
      const rows = await engine.write(checked, values);
      const fault = rows[0]?.fault;
      if (fault === "transaction" || fault === "undeletable") throw new Error(FAULTS[fault]);
      engine.warning = fault ? new Error(FAULTS[String(fault)]) : void 0;
      engine.mayHideRows = fault === "hidden";
      return rows.filter(({ id }) => typeof id === "string");
    },
    async write(sql, values) {
      let count = 0;
      const numbered = sql.replaceAll("?", () => `$${++count}::text`);
      return rowsOf(await run(numbered, values));
    }
  };
  return engine;
}

// client/src/outbox-sqlite.ts
var OUTBOX_SCHEMA = [
  `CREATE TABLE IF NOT EXISTS sealpost_outbox (
  id TEXT PRIMARY KEY NOT NULL,
  committed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
  refused_by TEXT,
  refusal TEXT,
  intent TEXT NOT NULL
)`,
  "CREATE INDEX IF NOT EXISTS sealpost_outbox_sweep ON sealpost_outbox (refused_by)"
];
function sqliteEngine(run) {
  const query = async (sql, values) => {
    await void 0;
    return rowsOf(await run(sql, values));
  };
  return {
    seq: "o.rowid",
    // An app's own insert may have written the time as text.
    committedMs: "coalesce(CAST(iif(typeof(committed_at) = 'text', unixepoch(committed_at) * 1000, committed_at) AS INTEGER), 0)",
    nowMs: "unixepoch('subsec') * 1000",
    items: "json_each(?)",
    rowsById: (condition) => `sealpost_outbox o ON o.id ${condition}`,
    lock: (ids) => ids,
    read: query,
    write: query
  };
}

// client/src/outbox-sweep.ts
var PAGE_ROWS_MAX = 100;
var LEFT_BEHIND_MS = 15e3;
var Sweep = class {
  table;
  poster;
  constructor(table, poster) {
    this.table = table;
    this.poster = poster;
  }
  /** Takes a request's own rows, and then a few that others have left behind, for an app that seldom sweeps all. */
  async own(rows) {
    const missing2 = new Set(rows.map(({ id }) => id));
    for (const part of chunks(rows, PAGE_ROWS_MAX)) {
      for await (const page of this.pages(part)) {
        for (const { id } of page) missing2.delete(id);
        await this.poster.offer(page);
      }
    }
    if (this.poster.result.error || this.poster.isOver) return;
    if (missing2.size > 0)
      console.warn(
        `Sealpost: handOver did not find ${missing2.size} of its ${rows.length} rows waiting in sealpost_outbox. Call it after the commit, and not inside the transaction, or the email waits for a later sweep. Nothing is wrong if another sweep took the row, or your app did not store it.`
      );
    await this.handOver(this.leftBehind(await this.table.oldest(null, 0, SMALL_PAGE_ROWS)));
    const { value: former } = await this.formerSettings().next();
    if (former) await this.handOver(await this.table.oldest(former, 0, SMALL_PAGE_ROWS));
  }
  /** Takes all rows. The newest few go ahead, so that a code does not wait behind a backlog. */
  async all() {
    const newest = firstPage(await this.table.newest(SMALL_PAGE_ROWS), SMALL_PAGE_ROWS);
    const isOvertaken = !await this.handOver(newest.entries);
    if (newest.mayHaveMore) await this.backlog(null, isOvertaken);
    for await (const settings of this.formerSettings()) await this.backlog(settings);
    if (this.poster.startAgainIfShortOfRoom()) {
      const { entries } = firstPage(await this.table.newest(PAGE_ROWS_MAX), PAGE_ROWS_MAX);
      for await (const page of this.pages(entries, PAGE_ROWS_MAX)) await this.poster.offerByFamily(page);
    }
  }
  /**
   * An app may sweep all in each request, and must not post its backlog once for each. So a sweep that others have
   * overtaken leaves the young rows to them, and stops if one has taken more old rows than `own` does.
   */
  async backlog(refusedBy, isOvertaken = false) {
    for (let after = 0; !this.poster.isOver; ) {
      const rowsMax = this.pageRows;
      const listed2 = await this.table.oldest(refusedBy, after, rowsMax);
      const entries = isOvertaken ? this.leftBehind(listed2) : listed2;
      const hasAnotherSweep = !await this.handOver(entries) && entries.length > SMALL_PAGE_ROWS;
      if (hasAnotherSweep || entries.length < rowsMax) return;
      after = entries.at(-1)?.seq ?? after;
    }
  }
  /** While Sealpost is slow, the other requests need as much longer as this one has. */
  leftBehind(entries) {
    return entries.filter(({ ageMs }) => ageMs >= LEFT_BEHIND_MS + this.poster.elapsedMs);
  }
  /** Returns false if other sweeps have closed all these rows. */
  async handOver(rows) {
    const { result } = this.poster;
    const closedBefore = result.handedOver + result.refused;
    for await (const page of this.pages(rows)) await this.poster.offer(page);
    return result.handedOver + result.refused > closedBefore || Boolean(result.error);
  }
  /** Reads the rows with the same keys as these, except those that Sealpost is known to refuse. */
  async *pages(rows, rowsMax) {
    if (this.poster.isOver) return;
    const choose = () => ({ rowsMax: rowsMax ?? this.pageRows, except: ["", this.poster.settings ?? ""] });
    for await (const page of this.table.pages(rows.map(rangeOfRow), choose)) {
      yield page;
      if (this.poster.isOver) return;
    }
  }
  /** Pages are large only while Sealpost is known to work. */
  get pageRows() {
    return this.poster.settings === void 0 || this.poster.result.error ? SMALL_PAGE_ROWS : PAGE_ROWS_MAX;
  }
  /** The settings that have refused rows, and that a deployment has replaced since. */
  async *formerSettings() {
    let refusedBy = await this.table.nextSettings("");
    while (refusedBy !== void 0 && !this.poster.isOver && await this.poster.learnSettings()) {
      if (refusedBy !== this.poster.settings) yield refusedBy;
      refusedBy = await this.table.nextSettings(refusedBy);
    }
  }
};
function firstPage(listed2, rowsMax) {
  let total = 0;
  const entries = listed2.filter(({ bytes }, index) => {
    total += bytes;
    return index === 0 || total <= rowsMax * PAGE_BYTES_PER_ROW;
  });
  return { entries, mayHaveMore: entries.length < listed2.length || listed2.length === rowsMax };
}

// client/src/outbox-watch.ts
var HEADER = "sealpost-sweep";
var BETWEEN_REPORTS_MS_MIN = 5e4;
var REPORT_LIMITS = { tries: 1, tryMs: 5e3, callMs: 5e3 };
var triedAt = /* @__PURE__ */ new WeakMap();
var NO_WATCH = { headers: {}, report: async () => {
} };
function watchOf({ fetcher, url, token }, connection, world) {
  const [owner, key] = [fetcher ?? globalThis, JSON.stringify([url, token])];
  return {
    headers: { [HEADER]: "expected" },
    async report() {
      const times = triedAt.get(owner) ?? /* @__PURE__ */ new Map();
      if (Math.abs(world.now() - (times.get(key) ?? -Infinity)) < BETWEEN_REPORTS_MS_MIN) return;
      triedAt.set(owner, times.set(key, world.now()));
      try {
        const holds = { list: "rows", length: 0 };
        await connection.post("/v1/outbox", holds, '{"rows":[]}', { limits: REPORT_LIMITS }, { [HEADER]: "done" });
      } catch (error) {
        console.warn("Sealpost: a sweep has run, but could not report that. If this lasts, it is an alarm.", error);
      }
    }
  };
}

// client/src/outbox.ts
var INTENT_BYTES_MAX = 195e4;
var REFUSED_ROWS_DEFAULT = 20;
var INSERT = "INSERT INTO sealpost_outbox (id, intent) VALUES (?, ?) ON CONFLICT (id) DO NOTHING";
var insertedIds = /* @__PURE__ */ new WeakMap();
var HAND_OVER = /* @__PURE__ */ Symbol.for("sealpost.handOver");
var outboxRow = (mail) => {
  const keyed = withKey(mail);
  const intent = toJson(keyed);
  const bytes = new TextEncoder().encode(intent).length;
  if (bytes > INTENT_BYTES_MAX) {
    throw new RangeError(
      `Sealpost: this email has ${bytes} bytes as JSON, and a row of the outbox takes ${INTENT_BYTES_MAX}. Link to its files instead of attaching them, or use send.`
    );
  }
  return { id: newRowId(keyed), intent };
};
function withKey(mail) {
  const needsKey = Object.hasOwn(mail, "family") && !("key" in mail || "idempotencyKey" in mail);
  return needsKey ? { ...mail, idempotencyKey: crypto.randomUUID() } : mail;
}
function createOutbox(settings, world = platform) {
  const { db } = settings;
  if (typeof db?.prepare !== "function") {
    throw new TypeError(
      "createOutbox needs the D1 binding itself as db, such as env.DB, and not an ORM's client. For another database, use createSqlOutbox: see Sealpost's docs/outbox.md."
    );
  }
  const bound = (sql, values) => db.prepare(sql).bind(...values);
  const engine = sqliteEngine(async (sql, values) => (await bound(sql, values).all()).results);
  function statement(mail) {
    const { id, intent } = outboxRow(mail);
    const insert = bound(INSERT, [id, intent]);
    insertedIds.set(Object(insert), id);
    return insert;
  }
  return { ...outboxIn(engine, settings, world, "createOutbox"), statement };
}
function createSqlOutbox(settings, world = platform) {
  const run = settings.postgres ?? settings.sqlite;
  if (typeof run !== "function") {
    throw new TypeError(
      "createSqlOutbox needs a function that runs SQL, as postgres or sqlite: see Sealpost's docs/outbox.md."
    );
  }
  const engine = settings.postgres ? postgresEngine(run) : sqliteEngine(run);
  return outboxIn(engine, settings, world, "createSqlOutbox");
}
function handOver(outbox, rows) {
  return Object(outbox)[HAND_OVER]?.(rows) ?? outbox.sweep();
}
function outboxIn(engine, settings, world, caller) {
  const connection = connect(settings, world, caller);
  const watch = settings.watchSweep === false ? NO_WATCH : watchOf(settings, connection, world);
  const table = new OutboxTable(engine);
  const post = (rows, options) => {
    const body = { rows: rows.map(({ committedAt, intent, canceled }) => ({ committedAt, intent, canceled })) };
    const holds = { list: "rows", length: rows.length };
    return connection.post("/v1/outbox", holds, JSON.stringify(body), options, watch.headers);
  };
  async function run(work) {
    const poster = new Poster(table, post, world);
    const { result } = poster;
    await work(new Sweep(table, poster)).catch((error) => Object.assign(result, { error }));
    if (engine.warning) result.error ??= engine.warning;
    if (result.error) console.error(adviceForSweep(result.error), result.error);
    return result;
  }
  const outbox = {
    async sweep() {
      const result = await run((sweep) => sweep.all());
      if (!result.error) await watch.report();
      return result;
    },
    refused: ({ limit = REFUSED_ROWS_DEFAULT } = {}) => table.refused(limit)
  };
  return Object.assign(outbox, asKeySource(outboxByKey(table, post, byKey(connection))), {
    [HAND_OVER](own) {
      const rows = ownRows(own);
      return rows ? run((sweep) => sweep.own(rows)) : outbox.sweep();
    }
  });
}
function ownRows(own) {
  const items = [own].flat().map(Object);
  const ids = items.map((item) => insertedIds.get(item) ?? (item.intent?.[0] === "{" ? item.id : void 0));
  return ids.every((id) => typeof id === "string") ? ids.map((id) => ({ id })) : void 0;
}
function adviceForSweep(error) {
  const left = "Sealpost: a sweep met an error. Any rows that are left in sealpost_outbox wait for the next one.";
  if (error instanceof SealpostError && error.code === "no_such_door")
    return `${left} The outbox needs Sealpost 0.8.0 or later: run \`npx sealpost deploy\`.`;
  const migrate = "apply the migration in Sealpost's docs/outbox.md.";
  if (/"sealpost_outbox" does not exist/.test(String(error)))
    return `${left} If the table is in a schema of your own, create no second one. Add that schema to those that \`SHOW search_path\` lists for the app's role, as in \`ALTER ROLE my_role SET search_path = "$user", public, my_schema\`, and reconnect. If no schema has the table, ${migrate}`;
  return /no such table/.test(String(error)) ? `${left} To create the table, ${migrate}` : left;
}
export {
  OUTBOX_SCHEMA,
  OUTBOX_SCHEMA_POSTGRES,
  createOutbox,
  createSqlOutbox,
  handOver,
  outboxRow
};
