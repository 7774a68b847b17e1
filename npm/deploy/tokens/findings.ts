// Apps and operators authenticate with tokens, and the Worker's settings restrict each token by its name. Removing or
// mistyping a name can therefore give a token more rights. So before an upload, `deploy` compares the deployed settings
// with the new ones. A finding is either a refusal, which stops the upload, or a warning.
import { type Parsed, parseSettings } from '../../lib/parser.mjs';
import type { Environment } from '../environment.ts';
import { checkAppRules, checkNewBoundApps } from './app-rights.ts';
import { checkNamesHaveTokens } from './mistyped-names.ts';
import { checkOperatorRoles } from './operator-rights.ts';
import type { Listing } from './token.ts';

interface TokenFacts {
  /** The running Worker's variables; undefined on a first deployment. */
  runningVars: Record<string, string> | undefined;
  /** The names of the Worker's secrets after the upload. */
  secretNames: string[];
  /** The running Worker's tokens; undefined if they cannot be read. */
  listing: Listing | undefined;
}

/** The input of every check, and the two lists to which it adds its findings. */
export interface Review extends TokenFacts {
  /** The environment's name for `--env`. */
  title: string;
  isFirstDeployment: boolean;
  /** The deployed settings, and the new ones. */
  before: Parsed;
  after: Parsed;
  refusals: string[];
  warnings: string[];
}

export function tokenFindings({ config, title }: Environment, facts: TokenFacts) {
  const before = parseSettings(facts.runningVars ?? {});
  const review: Review = {
    ...facts,
    title,
    isFirstDeployment: !facts.runningVars,
    before,
    after: parseSettings(config.vars),
    refusals: [],
    warnings: [],
  };
  checkOperatorRoles(review);
  checkAppRules(review);
  checkNewBoundApps(review);
  checkNamesHaveTokens(review);
  return { refusals: review.refusals, warnings: review.warnings };
}
