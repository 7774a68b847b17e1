// The commands `sealpost backup` and `sealpost restore`.
export { backup } from './backup.ts';
export { restore } from './restore.ts';
export { requireUnserved } from './served.ts';
