// @ts-check
// The Worker's own parser of settings; `src/config/inspect.rs` says what each function does.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { programDir } from './paths.mjs';

/**
 * @typedef {Record<string, unknown>} Given Settings by name; null is one whose value only Cloudflare knows.
 * @typedef {{ setting: string, code: string, rule: string | null, message: string }} Fault
 * @typedef {object} Parsed
 * @property {{ name: string, rules: string, families: string[] | null, resend: string[] }[]} apps Those of `PRODUCER_RULES`.
 * @property {{ name: string, role: string, rank: number, isToken: boolean }[]} operators Those of `OPERATOR_RULES`.
 * @property {{ name: string, url?: string, types: string[] }[]} endpoints
 * @property {{ name: string, binding: string }[]} handlers The endpoints that `APP_EVENTS` and its like serve.
 * @property {string[]} boundApps Those of `BINDING_APPS`.
 * @property {string[]} signed The names of the endpoints that have a secret.
 * @property {unknown} tokens The answer of `GET /v1/tokens`, if there are no `faults`.
 * @property {{ addresses: string[], domains: string[], redirectTo: string | null } | null} allowed
 * @property {string[]} providers Those in use.
 * @property {Fault[]} faults
 */

const program = () => createRequire(import.meta.url)(join(programDir, 'index.js'));

/** The Worker takes any value as its text. @param {Given} given */
const asTexts = (given) =>
  JSON.stringify(given, (_, value) =>
    value === given || value === null || value === undefined ? value : String(value),
  );

/** @type {(given: Given) => Parsed} */
export const parseSettings = (given) => JSON.parse(program().parseSettings(asTexts(given)));

/** @type {(given: Given, families: unknown[]) => { settings?: unknown, fault?: Fault }} */
export const checkSettings = (given, families) =>
  JSON.parse(program().checkSettings(asTexts(given), JSON.stringify(families)));

/** @type {(name: string) => { isKnown: boolean, isSecret: boolean, nearest: string | null }} */
export const settingName = (name) => JSON.parse(program().settingName(name));

/** @type {(before: string, after: string) => string[]} */
export const droppedRules = (before, after) => JSON.parse(program().droppedRules(before, after));

/** @type {(name: string, names: string[]) => string | undefined} */
export const nearestName = (name, names) => program().nearestName(name, JSON.stringify(names));
