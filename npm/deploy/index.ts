// The verbs that concern a deployment.
export { check } from './check.ts';
export { deploy } from './deploy.ts';
