import type { HealthCheck, JsonObject, JsonValue } from './catalog';
import { secretMasker } from './echoed-secrets';
import { isPublicHeader, MASK, maskedUrl } from './masked-request';

/** Consul and earlier releases begin the output of an HTTP check with its whole URL, and keep the response as it is. */
const URL_IN_OUTPUT = /^(HTTP \S+ |\w+ ")(https?:\/\/[^\s@?#]*[@?#].*?)(?="?: )/i;

/** Masks the URL, and what the response repeats of it and of the definition. The catalog has none for the checks of agents. */
export function maskedOutput(output: string, definition: JsonObject = {}): string {
  const [head = '', start = '', url = ''] = URL_IN_OUTPUT.exec(output) ?? [];
  const { HTTP, Header, Body } = definition;
  const header = Object.entries(Header ?? {}).map(([name, values]) => [name, [values].flat().map(textOf)] as const);
  const request = { url: url || textOf(HTTP), header: Object.fromEntries(header), body: textOf(Body) };
  return start + maskedUrl(url) + secretMasker(request)(output.slice(head.length));
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

function maskedHeaders(headers: JsonValue): JsonValue {
  const masked = ([name, values]: [string, JsonValue]) => [name, isPublicHeader(name) ? values : [MASK]] as const;
  return typeof headers === 'object' && headers ? Object.fromEntries(Object.entries(headers).map(masked)) : MASK;
}

const maskedDefinition = (definition: JsonObject): JsonObject => ({
  ...definition,
  ...(typeof definition.HTTP === 'string' && { HTTP: maskedUrl(definition.HTTP) }),
  ...(definition.Header ? { Header: maskedHeaders(definition.Header) } : {}),
  ...(definition.Body ? { Body: MASK } : {}),
});

/** Caches of encoded rows rely on getting the same object for the same row. */
const maskedRows = new WeakMap<HealthCheck, HealthCheck>();

/** Returns the row itself if it has no credentials. */
export function withoutCredentials(check: HealthCheck): HealthCheck {
  const { HTTP, Header, Body } = check.definition;
  if (!HTTP && !Header && !Body && !(check.type === 'http' && URL_IN_OUTPUT.test(check.output))) return check;
  if (!maskedRows.has(check)) maskedRows.set(check, maskedCheck(check));
  return maskedRows.get(check)!;
}

function maskedCheck(check: HealthCheck): HealthCheck {
  const [output, definition] = [maskedOutput(check.output, check.definition), maskedDefinition(check.definition)];
  const isSame = output === check.output && JSON.stringify(definition) === JSON.stringify(check.definition);
  return isSame ? check : { ...check, output, definition };
}

/** Returns an instance with the checks that any token may see. */
export const instanceWithoutCredentials = <Instance extends { readonly checks: readonly HealthCheck[] }>(
  instance: Instance,
): Instance => ({ ...instance, checks: instance.checks.map(withoutCredentials) });
