// Declared here, because the plugin's sources do not compile under an app's options.
export function sealpost(options?: { dir?: string }): { name: string };
