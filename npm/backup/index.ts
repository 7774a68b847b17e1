// The verbs `backup` and `restore`.
export { backup } from './backup.ts';
export { restore } from './restore.ts';
