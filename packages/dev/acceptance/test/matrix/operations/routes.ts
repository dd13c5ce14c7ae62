import type { Need, Operation, OperationName } from '@tribune/http-api';
import { httpApi, reachOf } from '@tribune/http-api/operations';
import type { Subject } from '../fixture/subject';
import type { Naming } from '../fixture/tenants';
import { withQuery, type Request } from '../transports/messages';

/** `$` stands for the name of the subject. */
export type Text = string | ((subject: Subject) => string);

/** What a request needs beyond the description of its route. */
export interface Sample {
  /** It stands for a query that is a function. */
  readonly label?: string;
  /** The values of the parts in braces, where `partOf` does not know them. */
  readonly parts?: Readonly<Record<string, Text>>;
  readonly query?: Text;
  readonly body?: (subject: Subject) => unknown;
  /** The permissions, if they depend on the request. */
  readonly needs?: readonly Need[];
  /** The status that an entitled caller gets. @default 200 */
  readonly status?: number;
  /** This status also means success. It reports something that a busy machine can cause at any time. */
  readonly whenBusy?: number;
  /** The response is a stream, which is read until it matches. */
  readonly until?: RegExp;
}

export interface Route {
  readonly name: OperationName;
  readonly method: string;
  readonly pattern: string;
  readonly description: Operation;
  readonly reach: ReturnType<typeof reachOf>;
  readonly parameters: readonly string[];
}

/** All routes of the HTTP API, from their descriptions. */
export const ROUTES: readonly Route[] = Object.entries<Operation>(httpApi).map(([name, description]) => {
  const [method, pattern] = name.split(' ') as ['GET', string];
  const parameters = (description.query ?? []).map((one) => (typeof one === 'string' ? one : one.name));
  return { name: name as OperationName, method, pattern, description, reach: reachOf(method, description), parameters };
});

export function needsOf({ name, description }: Route, sample: Sample): readonly Need[] {
  const needs = sample.needs ?? description.needs ?? [];
  if (needs === 'varies') throw new Error(`The permissions of ${name} vary, so it needs a sample with \`needs\`.`);
  return needs;
}

/** The objects that paths name by an ID. */
const IDS: readonly (readonly [RegExp, string])[] = [
  [/acl\/policy\/\{id/, 'policy'],
  [/acl\/role\/\{id/, 'role'],
  [/binding-rule/, 'bindingRule'],
  [/connect\/intentions/, 'intention'],
  [/query\/\{id/, 'query'],
  [/session\/\w+\/\{id/, 'session'],
];

function partOf(pattern: string, part: string, subject: Subject): string {
  if (part === 'accessor') return subject.accessor;
  const kind = IDS.find(([paths]) => paths.test(pattern))?.[1];
  return (kind && subject.ids[kind]) ?? subject.name;
}

export const filled = (text: Text, subject: Subject): string =>
  typeof text === 'string' ? text.replaceAll('$', subject.name) : text(subject);

export function requestOf({ method, pattern }: Route, sample: Sample, subject: Subject): Omit<Request, 'headers'> {
  const { parts = {}, query = '', body, until } = sample;
  const path = pattern.replace(/\{(\w+)\}/g, (_, part: string) =>
    filled(parts[part] ?? partOf(pattern, part, subject), subject),
  );
  const target = withQuery(path, filled(query, subject));
  return { method, target: target.replaceAll('\x1f', '%1F'), body: body?.(subject), until };
}

/** Returns the parts of a tenant that a route accepts. */
export function acceptedBy({ reach }: Route, { partition, namespace }: Naming): Naming {
  if (reach.tenancy === 'none' || partition === undefined) return {};
  return reach.tenancy === 'partition' ? { partition } : { partition, namespace: namespace! };
}
