// @ts-check
// Calls the Worker's Rust parser of settings, compiled to Wasm, so that the `sealpost` command interprets settings
// exactly as the Worker does. The Rust side is `src/config/inspect.rs`.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { programDir } from './paths.mjs';

/**
 * @typedef {Record<string, unknown>} Settings Values by name; null means that only Cloudflare has the value.
 * @typedef {{ setting: string, code: string, rule: string | null, message: string }} Fault
 * @typedef {object} Parsed
 * @property {{ name: string, rules: string, families: string[] | null, resend: string[] }[]} apps
 *   From `PRODUCER_RULES`: the kinds of mail that each app may send, and the areas of Resend's API that it may use.
 * @property {{ name: string, role: string, rank: number, isToken: boolean }[]} operators
 *   From `OPERATOR_RULES`. A higher `rank` has more rights. `isToken` is false if the name contains an `@`.
 * @property {{ name: string, url?: string, types: string[] }[]} endpoints Where apps receive events, and which types.
 * @property {{ name: string, binding: string }[]} handlers The endpoints that `APP_EVENTS` and similar bindings serve.
 * @property {string[]} boundApps From `BINDING_APPS`: the apps that send through a service binding, without a token.
 * @property {string[]} signed The names of the endpoints that have a signing secret.
 * @property {unknown} tokens The response of `GET /v1/tokens`, if there are no `faults`.
 * @property {{ addresses: string[], domains: string[], redirectTo: string | null } | null} allowed
 *   The only recipients that may be mailed (`ALLOWED_RECIPIENTS`), and the mailbox that gets all other mail.
 * @property {string[]} providers The providers in use.
 * @property {Fault[]} faults The invalid settings.
 */

/** Loads the package's Wasm program. */
export const program = () => createRequire(import.meta.url)(join(programDir, 'index.js'));

/**
 * Serialises the settings with every value as a string, which is how the Worker reads them.
 * @param {Settings} settings
 */
const asTexts = (settings) =>
  JSON.stringify(settings, (_, value) =>
    value === settings || value === null || value === undefined ? value : String(value),
  );

/**
 * Parses the structured settings. An invalid one counts as empty, and is listed in `faults`.
 * @type {(settings: Settings) => Parsed}
 */
export const parseSettings = (settings) => JSON.parse(program().parseSettings(asTexts(settings)));

/**
 * Validates all settings as the Worker would, and returns them or the first error.
 * @type {(settings: Settings, families: unknown[]) => { settings?: unknown, fault?: Fault }}
 */
export const checkSettings = (settings, families) =>
  JSON.parse(program().checkSettings(asTexts(settings), JSON.stringify(families)));

/**
 * Looks up whether a name is that of a setting or a secret, which known name is most similar, and whether that one
 * must have been meant.
 * @type {(name: string) => { isKnown: boolean, isSecret: boolean, nearest: string | null, meansNearest: boolean }}
 */
export const settingName = (name) => JSON.parse(program().settingName(name));

/**
 * Returns the restrictions in an app's rules `before` that the rules `after` remove or loosen.
 * @type {(before: string, after: string) => string[]}
 */
export const droppedRules = (before, after) => JSON.parse(program().droppedRules(before, after));

/**
 * Returns each of a token's `rules` that its app's `entry` in `PRODUCER_RULES` does not mention, and the word that lifts
 * it. For unknown rules (null), it returns every word that may be needed.
 * @type {(rules: string | null, entry: string) => { rule: string | null, lift: string }[]}
 */
export const omittedRules = (rules, entry) => JSON.parse(program().omittedRules(JSON.stringify(rules), entry));

/**
 * Returns the entry of `names` that `name` probably misspells.
 * @type {(name: string, names: string[]) => string | undefined}
 */
export const nearestName = (name, names) => program().nearestName(name, JSON.stringify(names));

/** The parser only checks that a binding exists, so its name serves as its value. @param {string[]} names */
export const bindingsAsSettings = (names) => Object.fromEntries(names.map((name) => [name, name]));
