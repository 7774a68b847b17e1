// Recognises a CI system by its environment variables.

/** Whether this is Cloudflare's own CI. It keeps no file after a build, so generated secrets would be lost. */
export const isWorkersBuilds = (shell: NodeJS.ProcessEnv): boolean =>
  Boolean(shell.WORKERS_CI ?? shell.WRANGLER_CI_OVERRIDE_NAME);

export const isCi = (shell: NodeJS.ProcessEnv): boolean =>
  isWorkersBuilds(shell) ||
  ['CI', 'GITHUB_ACTIONS', 'TF_BUILD', 'BUILD_NUMBER', 'CODEBUILD_BUILD_ID'].some(
    (name) => !/^(0|false|)$/i.test(shell[name] ?? ''),
  );
