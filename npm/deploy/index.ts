// The commands that work on a deployment at Cloudflare: `deploy`, `check` and `token`.
export { check } from './check.ts';
export { deploy } from './deploy.ts';
export { addToken } from './tokens/add.ts';
export { listTokens } from './tokens/list.ts';
export { removeToken } from './tokens/remove.ts';
