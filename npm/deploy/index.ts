// The commands that work on a deployment at Cloudflare: `deploy`, `check` and `token`.
export { check } from './check.ts';
export { deploy } from './deploy.ts';
export { addToken, listTokens, removeToken } from './tokens/commands.ts';
