// Decides from its name whether an environment serves real users, for `init` and `deploy`.
import { program } from '../lib/parser.mjs';

/** `prod` does, but no name with a suffix. The Worker has the rule, in src/config/allowed.rs. */
export const isProductionName = (name: string): boolean => program().isProductionName(name);

/** The top level ('') may be live beside any other environment. */
export const mayBeProduction = (env: string): boolean => !env || isProductionName(env);

/** The environment for real users, or '' if no name says so, which leaves the top level. */
export const productionAmong = (names: string[]): string =>
  names.includes('production') ? 'production' : (names.find(isProductionName) ?? '');
