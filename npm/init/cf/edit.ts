// Adds the binding SEALPOST to an app's cloudflare.config.ts, and takes production's away from Previews and other modes.
//
// The file may have one definition of its Worker for all modes, or one for each. So every *site*, an object that looks
// like a Worker, first gets a marker, and running that text shows which modes use which site. The final text is run
// too, and is accepted only if each mode has the wanted binding, and has lost no other.
//
// A Preview runs the same file with `isPreview`, and must not get its mode's binding.
import { isDeepStrictEqual } from 'node:util';
import type { Node, ObjectExpression, Program } from '@babel/types';
import type { Service } from '../../deploy/environment.ts';
import { bindingIn } from '../config.ts';
import { importsOf, inStyleOf, insertItemBefore, nameOf, parentsIn, programOf, property } from '../syntax.ts';
import { type Insertion, insert } from '../text.ts';
import type { Outcome, Worker } from './evaluate.ts';
import { type CfFile, evaluate } from './modes.ts';
import { previewFlagAt } from './preview-flag.ts';

/** The bindings to add, by mode. The top level's modes come first. */
export type Wanted = Map<string, Service>;

/** Writes a condition that is true in one mode or, with `!==`, in all others. */
type Compare = (operator: '===' | '!==', mode: string) => string;

const MARKER = 'SEALPOST_SITE_';

const quoted = (text: unknown): string => `'${String(text).replace(/['\\]/g, '\\$&')}'`;

/** The binding as a member of `env`. `helper` is the file's name for the import `bindings`. */
export function bindingCode({ service, entrypoint, props }: Service, helper = 'bindings', worker = quoted(service)) {
  const options = `worker: ${worker}, exportName: ${quoted(entrypoint)}, props: { app: ${quoted(props?.app)} }`;
  return `SEALPOST: ${helper ? `${helper}.worker({ ${options} })` : `{ type: 'worker' as const, ${options} }`}`;
}

/** Gives Previews one member of `env`, and all other deployments another. Either may be missing. */
export function splitByPreview(flag: string, previewCode: string | undefined, code: string | undefined): string {
  const [preview, other] = [previewCode, code].map((each) => (each ? `{ ${each} }` : '{}'));
  return `...(${flag} ? ${preview} : ${other})`;
}

/** Returns the new text, or undefined if the edit cannot be made safely. Unbound Previews get `forPreviews`. */
export function withBindings(
  { path, environments, failed }: CfFile,
  text: string,
  wanted: Wanted,
  forPreviews?: Service,
): string | undefined {
  const program = programOf(text);
  if (!program) return undefined;
  const parents = parentsIn(program);
  const sites = [...parents.keys()].filter(isSite);
  const modes = environments.flatMap((each) => each.modes);
  const run = (source: string) => evaluate({ path, text: source, modes }).filter(({ mode }) => modes.includes(mode));

  const markers = sites.flatMap((site, n) => addToEnv(site, `${MARKER}${n}: { type: 'worker', worker: '' }`, text));
  const marked = run(insert(text, markers));
  const helper = helperIn(program);
  const previews = marked.map(({ worker }) => worker?.previews);
  const insertions: Insertion[] = [];
  // By offset, since the sites in one function share its parameter.
  const declarations = new Map<number, string>();
  for (const [n, site] of sites.entries()) {
    const isUsedBy = (worker?: Worker) => bindingIn(worker, MARKER + n);
    // If one site builds on the `env` of another, the first marker is enough.
    const isFirstIn = (worker?: Worker) =>
      worker?.services.find(({ binding }) => binding.startsWith(MARKER))?.binding === MARKER + n;
    const users = marked
      .filter(({ worker }) => isFirstIn(worker))
      .concat(sites.length === 1 ? failed : [])
      .map(({ mode }) => mode);
    const code = codeFor(users, wanted, helper, comparisonAt(site, parents, text, marked));
    const hasUnboundPreview = previews.some((each) => isFirstIn(each) && !bindingIn(each, 'SEALPOST'));
    const previewCode = forPreviews && hasUnboundPreview ? bindingCode(forPreviews, helper) : undefined;
    let member = code ?? previewCode;
    if (!member) continue;
    // A Preview that throws on this machine may use any site.
    const isShared = marked.some(({ worker }) => isUsedBy(worker)) && previews.some((each) => !each || isUsedBy(each));
    if (isShared) {
      const flag = previewFlagAt(site, parents, text);
      if (!flag) return undefined;
      for (const [at, piece] of flag.insertions) declarations.set(at, piece);
      member = splitByPreview(flag.code, previewCode, code);
    }
    insertions.push(...addToEnv(site, member, text));
  }

  const changed = insert(text, [...declarations, ...insertions]);
  const summary = (worker?: Worker, added?: Service) =>
    worker && [worker.name, worker.otherBindings, bindingIn(worker, 'SEALPOST') ?? added];
  const expected = run(text).map(({ mode, worker }) => [
    summary(worker, wanted.get(mode)),
    summary(worker?.previews, forPreviews),
  ]);
  const found = run(changed).map(({ worker }) => [summary(worker), summary(worker?.previews)]);
  return found.length > 0 && isDeepStrictEqual(found, expected) ? changed : undefined;
}

/**
 * Takes the bindings SEALPOST for which `isLive` holds away from Previews. Returns the new text, or undefined unless
 * that is the only difference in every mode.
 */
export function withoutLiveInPreviews(
  { path, environments }: CfFile,
  text: string,
  isLive: (binding: Service) => boolean,
): string | undefined {
  const program = programOf(text);
  if (!program) return undefined;
  const parents = parentsIn(program);
  const declarations = new Map<number, string>();
  const insertions: Insertion[] = [];
  for (const node of parents.keys()) {
    if (node.type !== 'ObjectProperty' || nameOf(node.key) !== 'SEALPOST') continue;
    const options = node.value.type === 'CallExpression' ? node.value.arguments[0] : node.value;
    const service = nameOf(property(options, 'worker'));
    if (!service || !isLive({ binding: 'SEALPOST', service })) continue;
    // The member is in `env`, which is a property of the site.
    let site: Node | undefined = node;
    while (site && !isSite(site)) site = parents.get(site);
    const flag = site && previewFlagAt(site, parents, text);
    if (!flag) return undefined;
    for (const [at, piece] of flag.insertions) declarations.set(at, piece);
    insertions.push([node.start ?? 0, `...(${flag.code} ? {} : { `], [node.end ?? 0, ' })']);
  }
  const changed = insert(text, [...declarations, ...insertions]);
  const modes = environments.flatMap((each) => each.modes);
  const run = (source: string) => evaluate({ path, text: source, modes }).map(({ worker }) => worker);
  const expected = run(text);
  for (const previews of expected.flatMap((worker) => worker?.previews ?? []))
    previews.services = previews.services.filter((each) => each.binding !== 'SEALPOST' || !isLive(each));
  return expected.length > 0 && isDeepStrictEqual(run(changed), expected) ? changed : undefined;
}

/**
 * Gives `mode` the Sealpost `own` in place of the one that it has inherited. Returns the new text, or undefined unless
 * that is the only difference in every mode.
 */
export function withOwnSealpost(
  { path, environments }: CfFile,
  text: string,
  mode: string,
  own: string,
): string | undefined {
  const program = programOf(text);
  if (!program) return undefined;
  const parents = parentsIn(program);
  const modes = environments.flatMap((each) => each.modes);
  const run = (source: string) => evaluate({ path, text: source, modes }).filter((each) => modes.includes(each.mode));
  const outcomes = run(text);
  const inherited = bindingIn(outcomes.find((each) => each.mode === mode)?.worker, 'SEALPOST')?.service;
  // The Previews of that mode may share its binding.
  const comparable = (all: Outcome[]) =>
    all.map((each) => (each.mode === mode ? { ...each.worker, previews: undefined } : each.worker));
  const expected = structuredClone(comparable(outcomes));
  const binding = bindingIn(expected[outcomes.findIndex((each) => each.mode === mode)], 'SEALPOST');
  if (!binding) return undefined;
  binding.service = own;
  // The name may stand in several branches, of which the mode uses one.
  for (const node of parents.keys()) {
    if (node.type !== 'StringLiteral' || node.value !== inherited) continue;
    let site: Node | undefined = node;
    while (site && !isSite(site)) site = parents.get(site);
    if (!site) continue;
    const code = `${comparisonAt(site, parents, text, outcomes)('===', mode)} ? ${quoted(own)} : `;
    const changed = insert(text, [[node.start ?? 0, inStyleOf(text, code)]]);
    if (isDeepStrictEqual(comparable(run(changed)), expected)) return changed;
  }
  return undefined;
}

function isSite(node: Node): node is ObjectExpression {
  if (node.type !== 'ObjectExpression') return false;
  if (property(node, 'env')) return true;
  const hasSpread = node.properties.some(({ type }) => type === 'SpreadElement');
  return Boolean(property(node, 'compatibilityDate') || (hasSpread && property(node, 'name')));
}

/** The code that gives each of a site's modes its binding, and the others none. */
function codeFor(modes: string[], wanted: Wanted, helper: string, compare: Compare): string | undefined {
  const bound = [...wanted].filter(([mode]) => modes.includes(mode));
  const first = bound[0]?.[1];
  if (!first) return undefined;
  const exceptions = bound
    .filter(([, { service }]) => service !== first.service)
    .map(([mode, { service }]) => `${compare('===', mode)} ? ${quoted(service)} : `);
  const code = bindingCode(first, helper, exceptions.join('') + quoted(first.service));
  const unbound = modes.filter((mode) => !wanted.has(mode));
  if (unbound.length === 0) return code;
  // Modes that the file does not name go with the site's first mode, as they do in the file itself.
  const condition = wanted.has(modes[0] ?? '')
    ? unbound.map((mode) => compare('!==', mode)).join(' && ')
    : bound.map(([mode]) => compare('===', mode)).join(' || ');
  return `...(${condition} ? { ${code} } : {})`;
}

/** Adds a member to a site's `env`, whether that is an object literal, another expression, or missing. */
function addToEnv(site: ObjectExpression, code: string, text: string): Insertion[] {
  const env = property(site, 'env');
  if (!env) {
    // Before any spread, so that an `env` which that brings is not replaced.
    const next = site.properties.find(({ type }) => type === 'SpreadElement') ?? site.properties.at(-1);
    return next ? [insertItemBefore(next, `env: { ${code} }`, text)] : [];
  }
  const start = env.start ?? 0;
  if (env.type === 'ObjectExpression') {
    const [first] = env.properties;
    return [first ? insertItemBefore(first, code, text) : [start + 1, ` ${inStyleOf(text, code)} `]];
  }
  const isShorthand = site.properties.some((each) => each.start === start);
  return [
    [start, `${isShorthand ? 'env: ' : ''}{ ${inStyleOf(text, code)}, ...`],
    [env.end ?? 0, ' }'],
  ];
}

/** The file's name for the import `bindings`, or '' if it has none. */
function helperIn(program: Program): string {
  const specifiers = importsOf(program).flatMap(({ source, specifiers }) =>
    source.value[0] === '.' ? [] : specifiers,
  );
  return specifiers.find((each) => 'imported' in each && nameOf(each.imported) === 'bindings')?.local.name ?? '';
}

/** Compares the mode if the site can see it. In a helper function that cannot, the Worker's name stands in for it. */
function comparisonAt(site: Node, parents: Map<Node, Node>, text: string, outcomes: Outcome[]): Compare {
  const sourceOf = (node: Node) => text.slice(node.start ?? 0, node.end ?? 0);
  const modeCode = modeAt(site, parents);
  const name = property(site, 'name');
  if (modeCode || !name)
    return (operator, mode) => `${modeCode ?? 'mode'} ${operator} ${mode ? quoted(mode) : 'undefined'}`;
  const nameCode = /^(Identifier|MemberExpression)$/.test(name.type) ? sourceOf(name) : `(${sourceOf(name)})`;
  return (operator, mode) =>
    `${nameCode} ${operator} ${quoted(outcomes.find((each) => each.mode === mode)?.worker?.name)}`;
}

/** How the function around a site refers to the mode: as `context.mode`, or by a variable. */
function modeAt(site: Node, parents: Map<Node, Node>): string | undefined {
  let scope = parents.get(site);
  while (scope && !('params' in scope)) scope = parents.get(scope);
  for (const [node, parent] of scope ? parentsIn(scope) : []) {
    if (node.type !== 'Identifier' || node.name !== 'mode') continue;
    if (parent.type === 'MemberExpression' && parent.property === node) return `${nameOf(parent.object)}.mode`;
    if (parent.type !== 'ObjectProperty') return 'mode';
    // A key counts only in a pattern such as `{ mode: stage }`, since settings have that name too.
    if (parents.get(parent)?.type === 'ObjectPattern') return nameOf(parent.value) ?? 'mode';
  }
  return undefined;
}
