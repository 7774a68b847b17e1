// The commands that read a file of addresses: `sealpost suppress --file` imports suppressions, `lift-suppression
// --file` undoes such an import, and `suppressions --file` exports them.
export { exportSuppressions } from './export.ts';
export { suppress } from './import.ts';
export { undoImport } from './undo.ts';
