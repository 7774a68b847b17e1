// A version's start condition says what must happen before it accepts mail. `deploy` uploads it as the variable
// `AWAITED_BACKUP`, which has one of three forms:
//
//   bkp_…   The backup with this id must be restored.
//   any_…   The database was lost, and any backup must be restored.
//   none_…  Nothing: the version starts without the earlier mails.
//
// src/api/backup/phase.rs explains how the Worker uses it.
import { randomBytes } from 'node:crypto';
import { ANY_BACKUP } from '../backup/state.ts';

export const NO_BACKUP = 'none_';

/** The suffix is random, because a database never waits for one value twice. */
export const newStartCondition = (prefix: string): string => prefix + randomBytes(12).toString('hex');

export const startsEmpty = (condition = ''): boolean => condition.startsWith(NO_BACKUP);

export const awaitsBackup = (condition?: string): boolean => condition !== undefined && !startsEmpty(condition);

export const awaitsAnyBackup = (condition = ''): boolean => condition.startsWith(ANY_BACKUP);
