// Loads docs/openapi.json and validates requests and responses against it. The contract tests use this to check that
// the document describes what the Worker really does.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import Ajv from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';
import { root } from '../../npm/lib/paths.mjs';

export const DOCUMENT = join(root, 'docs', 'openapi.json');
export const { paths, components } = JSON.parse(readFileSync(DOCUMENT, 'utf8'));

export const routes = Object.entries(paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, described]) => ({ name: `${method.toUpperCase()} ${path}`, path, described })),
);

/** Finds the route of a request such as `GET /v1/queues`. If several match, the one with fewest parameters wins. */
export function routeOf(request) {
  const [method, path] = request.split(/[ ?]/);
  const matches = (route) =>
    route.name.startsWith(`${method} `) && new RegExp(`^${route.path.replace(/\{\w+\}/g, '[^/]+')}$`).test(path);
  const parameterCount = (route) => route.path.split('{').length - 1;
  return routes.filter(matches).sort((one, other) => parameterCount(one) - parameterCount(other))[0];
}

/** The schema that a reference names, or the schema itself. */
export const resolved = (schema) => (schema.$ref ? components.schemas[schema.$ref.split('/').at(-1)] : schema);

/**
 * Makes a schema reject undescribed fields. The document itself allows extra fields in responses, so that generated
 * clients survive additions, but the tests require every field to be documented.
 */
const strict = (schema) => (schema === true ? schema : { ...strictInside(schema), unevaluatedProperties: false });

/** Leaves a schema as permissive as published, and adds the components that its references need. */
const permissive = (schema) => ({ ...schema, components });

/** Applies `strict` to the properties and items nested in a schema, but not to the schema's own level. */
function strictInside(schema) {
  const copy = {
    ...schema,
    // Point references at the strict copies of the components, which are registered below as "strict".
    ...(schema.$ref && { $ref: schema.$ref.replace('#/components/schemas/', 'strict#/$defs/') }),
  };
  if (schema.properties) copy.properties = mapValues(schema.properties, strict);
  if (schema.items) copy.items = strict(schema.items);
  for (const keyword of ['allOf', 'anyOf', 'oneOf'])
    if (schema[keyword]) copy[keyword] = schema[keyword].map(strictInside);
  return copy;
}

const mapValues = (object, change) =>
  Object.fromEntries(Object.entries(object).map(([name, value]) => [name, change(value)]));

// Each validator runs only a few times, so these options favour fast compilation over fast validation.
const ajv = addFormats(
  new Ajv({ strictTypes: false, keywords: ['components'], inlineRefs: false, code: { optimize: false } }),
);
ajv.addSchema({ $defs: mapValues(components.schemas, strictInside) }, 'strict');

const validators = new Map();

/** Returns the validation errors of `value`, if any. `prepare` is `strict` or `permissive`. */
function errorsOf(schema, value, prepare) {
  const key = prepare.name + JSON.stringify(schema);
  if (!validators.has(key)) validators.set(key, ajv.compile(prepare(schema)));
  const validate = validators.get(key);
  if (validate(value)) return [];
  return validate.errors.map(
    ({ instancePath, message, params }) => `${instancePath} ${message} ${JSON.stringify(params)}`,
  );
}

/** Lists the ways in which a response violates the document. Also checks the JSON body of an accepted request. */
export function misfits(request, body, response) {
  const route = routeOf(request);
  if (!route) return [];
  const { responses, requestBody } = route.described;
  const errors = responseErrors(responses, response);
  if (response.status < 300) errors.push(...requestErrors(requestBody, body));
  return errors.map((error) => `${route.name}, ${response.status}: ${error}`);
}

function responseErrors(documentedResponses, { status, headers, body }) {
  const type = headers.get('content-type')?.split(';')[0];
  const documented = documentedResponses[status] ?? (status >= 400 ? documentedResponses.default : undefined);
  const schema = documented?.content?.[type]?.schema;
  if (schema) return errorsOf(schema, body, strict);
  const isDocumentedWithoutBody = documented && !documented.content;
  return isDocumentedWithoutBody ? [] : [`${type} is not described`];
}

function requestErrors(documentedBody, body) {
  const schema = documentedBody?.content['application/json']?.schema;
  const isJson = typeof body === 'object' && !(body instanceof Uint8Array);
  if (!schema || !isJson) return [];
  const sent = JSON.parse(JSON.stringify(body));
  return errorsOf(schema, sent, permissive).map((error) => `the request: ${error}`);
}
