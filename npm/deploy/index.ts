// The verbs that concern a deployment.
export { check } from './check.ts';
export { deploy } from './deploy.ts';
export { addToken, listTokens, removeToken } from './tokens/verbs.ts';
