// @ts-check
// The folders that only a clone of the repository uses. npm/lib/paths.mjs has those that the package uses too.
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { root } from '../../npm/lib/paths.mjs';

/** Tools that the project installs for itself, one folder per tool and version, shared by all clones. */
export const toolsCache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'sealpost', 'tools');

/** The Wasm build may use another compiler than the native one. In one folder, each would redo the other's work. */
export const wasmTargetDir = join(root, 'target-wasm');

/** Where the native build goes. */
export const nativeTargetDir = process.env.CARGO_TARGET_DIR
  ? resolve(root, process.env.CARGO_TARGET_DIR)
  : join(root, 'target');

/** The example app. It has packages of its own. */
export const exampleApp = join(root, 'examples', 'react-router');
