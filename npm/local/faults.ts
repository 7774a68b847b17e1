// Faults of the database on request: which pipelines they hit, and the place where held ones wait.
import { ProtocolError, beginsTransaction } from './hrana.ts';

/** How many rules may stand at once. */
const RULES_MAX = 100;

export const KINDS = ['refuse', 'drop_after_commit', 'bad_gateway', 'bad_gateway_after_commit', 'busy', 'stall', 'stall_after_headers', 'hold_before', 'hold_after'] as const;

export interface Rule {
  kind: (typeof KINDS)[number];
  /** How many pipelines it hits; -1 for all. */
  count: number;
  /** How many fitting ones pass before. */
  skip: number;
  /** Only pipelines with this in one of their texts. */
  match?: string;
  /** How long a stall or hold lasts; without it, until a release. */
  ms?: number;
  passed: number;
  hits: number;
  remaining: number;
}

/** The rules, and the requests that wait. */
export class Faults {
  #rules: Rule[] = [];
  readonly #held = new Set<(goesOn: boolean) => void>();

  state(): { rules: Rule[]; held: number } {
    return { rules: this.#rules, held: this.#held.size };
  }

  /** Adds one rule or a list of them. */
  add(order: unknown): void {
    const rules = [order].flat().map(toRule);
    if (this.#rules.length + rules.length > RULES_MAX) throw new ProtocolError('fault_rules_too_many');
    this.#rules.push(...rules);
  }

  /** Forgets the rules. What is held stays held. */
  clear(): void {
    this.#rules = [];
  }

  /** The rule that hits a pipeline with these texts: the first that is due. */
  pick(texts: string[]): Rule | undefined {
    return this.#rules.find((rule) => {
      const fits = texts.some((text) => text.includes(rule.match ?? '')) && (rule.kind !== 'busy' || texts.some(beginsTransaction));
      if (rule.remaining === 0 || !fits) return false;
      if (rule.passed < rule.skip) {
        rule.passed += 1;
        return false;
      }
      rule.hits += 1;
      if (rule.remaining > 0) rule.remaining -= 1;
      return true;
    });
  }

  /** Waits for a release, or for `ms`. Whether the request is to go on. */
  hold(ms?: number): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = ms === undefined ? undefined : setTimeout(() => go(true), ms);
      const go = (goesOn: boolean): void => {
        clearTimeout(timer);
        this.#held.delete(go);
        resolve(goesOn);
      };
      this.#held.add(go);
    });
  }

  /** Lets every request go that waits, or drops them; how many there were. */
  release(goOn: boolean): number {
    const held = [...this.#held];
    for (const go of held) go(goOn);
    return held.length;
  }
}

function toRule(order: unknown): Rule {
  const { kind, count = 1, skip = 0, match, ms, ...unknown } = (order ?? {}) as Partial<Rule>;
  const numbers = [count, skip, ms ?? 0].every(Number.isInteger) && count >= -1 && skip >= 0 && (ms ?? 0) >= 0;
  if (!kind || !KINDS.includes(kind) || !numbers || !['string', 'undefined'].includes(typeof match) || Object.keys(unknown).length > 0) {
    throw new ProtocolError('expected one fault rule or an array of them: {kind, count, skip, match, ms}');
  }
  return { kind, count, skip, match, ms, passed: 0, hits: 0, remaining: count };
}
