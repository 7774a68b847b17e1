// wrangler.toml for a project whose mails are in a Durable Object.

const binding = (environment: string): string => `
# The database. Leave the Worker's name and this table as they are: the mails belong to both. DATABASE_URL would choose Turso instead.
[[${environment}durable_objects.bindings]]
name = "DATABASE"
class_name = "SealpostDatabase"
`;

const CLASS = `
# Has Cloudflare make the object. Sealpost migrates the schema within it by itself.
[[migrations]]
tag = "v1"
new_sqlite_classes = ["SealpostDatabase"]
`;

/** Changes a configuration that is made for Turso. */
export function withObject(text: string): string {
  const [production = '', staging = ''] = text.replace(/^(DATABASE_URL =|# {3}DATABASE_TOKEN) .*\n/gm, '').split(/^(?=# Staging:)/m);
  return `${production.trimEnd()}\n${binding('')}${CLASS}\n${staging.trimEnd()}\n${binding('env.staging.')}`;
}
