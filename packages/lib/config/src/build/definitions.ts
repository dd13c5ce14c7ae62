import type { PlainObject } from '@tribune/formats/hcl';
import {
  checkDefinitionFromJson,
  checkDefinitionIn,
  checkOfFile,
  serviceDefinitionFromJson,
  serviceDefinitionIn,
  serviceOfFile,
  type CheckDefinition,
  type DecodedDefinition,
  type DefinitionProblem,
  type ServiceDefinition,
} from '@tribune/model';
import { DEFAULT_TENANT, type Local, type Tenant } from '@tribune/tenancy';
import type { DecodedAgent } from '../schema/agent-fields';
import { ENTERPRISE } from '../schema/unsupported-fields';
import type { Report } from './addresses';
import { withDefaultWeights } from './default-weights';

export interface Definitions {
  readonly services: readonly ServiceDefinition[];
  readonly checks: readonly CheckDefinition[];
}

const inDefault = <Given, Stored>(
  decoded: DecodedDefinition<Given>,
  qualified: (of: Tenant, definition: Given) => Stored,
): DecodedDefinition<Stored> => ({ ...decoded, definition: qualified(DEFAULT_TENANT, decoded.definition) });

/**
 * Reads `service`, `services`, `check` and `checks`; a problem is reported as `services[0].checks[1].interval`. With the agent's `partition`,
 * the names are the stored ones.
 */
export function readDefinitions(given: DecodedAgent, report: Report, partition?: string): Definitions {
  const service = (value: PlainObject): DecodedDefinition<ServiceDefinition> =>
    partition ? serviceOfFile(readService(value), partition) : inDefault(readService(value), serviceDefinitionIn);
  const check = (value: PlainObject): DecodedDefinition<CheckDefinition> =>
    partition ? checkOfFile(readCheck(value), partition) : inDefault(readCheck(value), checkDefinitionIn);
  const services = [
    ...readAll('service', given.service, service, report),
    ...readAll('services', given.services, service, report),
  ];
  const checks = [...readAll('check', given.check, check, report), ...readAll('checks', given.checks, check, report)];
  return { services, checks };
}

export const definitionWarnings = ({ service, services }: DecodedAgent): readonly string[] =>
  [...service, ...services].flatMap((one) => {
    const { name, Name = name } = one;
    const others = membersOf(one, 'ai').filter((key) => key.toLowerCase() !== 'role');
    return others.map((key) => `service ${JSON.stringify(Name)}: ai.${key} is ignored, ${ENTERPRISE}`);
  });

/** The names in a block, whose own name can have any letter case. */
const membersOf = (value: PlainObject, block: string): readonly string[] =>
  Object.entries(value)
    .filter(([key]) => key.toLowerCase() === block)
    .flatMap(([, given]) => [given].flat())
    .flatMap((given) => Object.keys((given as PlainObject | null) ?? {}));

function readService(value: PlainObject): DecodedDefinition<Local<ServiceDefinition>> {
  const decoded = serviceDefinitionFromJson(serviceBody(value), 'file');
  const { service, socketPath, port, address } = decoded.definition.service;
  if (!socketPath || (port === 0 && address === '')) return decoded;
  const text = `service ${service} cannot have both socket path ${socketPath} and address/port`;
  return { ...decoded, problems: [...decoded.problems, { kind: 'invalid', field: 'SocketPath', text }] };
}

const readCheck = (value: PlainObject) => checkDefinitionFromJson(unwrapped(value), 'file');

function readAll<T>(
  key: string,
  values: readonly PlainObject[],
  read: (value: PlainObject) => DecodedDefinition<T>,
  report: Report,
): T[] {
  return values.map((value, index) => {
    // `service { … }` is one thing; the plural, and the singular that several files gave, are lists.
    const place = key.endsWith('s') || values.length > 1 ? `${key}[${index}]` : key;
    const { definition, problems } = read(value);
    for (const problem of problems) report(`${place}.${pathOf(problem)}`.replace(/\.$/, ''), sentenceOf(problem));
    return definition;
  });
}

/** Returns a service of a file in the form that the HTTP API reads with the same meaning. */
export const serviceBody = (value: PlainObject): PlainObject => withDefaultWeights(unwrapped(value));

/** In HCL, `checks { … }` may have been written for `check { … }` and the other way round: both readings are a list. */
function unwrapped(value: PlainObject): PlainObject {
  return Array.isArray(value.check)
    ? { ...value, check: null, checks: [...value.check, ...((value.checks ?? []) as [])] }
    : value;
}

/** `Checks[1].DeregisterCriticalServiceAfter` → `checks[1].deregister_critical_service_after`. */
function pathOf({ field }: DefinitionProblem): string {
  return field
    .split('.')
    .map((part) => (part === 'ScriptArgs' ? 'args' : snakeCase(part)))
    .join('.');
}

function snakeCase(name: string): string {
  return name
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/([A-Z]+)([A-Z][a-z])/g, '$1_$2')
    .toLowerCase()
    .replace('h2_ping', 'h2ping');
}

/** Go's decoder messages say it in Go's terms; say it in the file's. */
function sentenceOf({ text }: DefinitionProblem): string {
  const unknown = /^json: unknown field/.test(text);
  const misfit = /^json: cannot unmarshal (.+) into Go (?:struct field \S* of type|value of type) (\S+)$/.exec(text);
  if (unknown) return 'invalid config key';
  if (misfit) return `expected ${GO_TYPES[misfit[2]!] ?? 'an object'}, got ${misfit[1]}`;
  return text.replace(/^time: /, '');
}

const GO_TYPES: Readonly<Record<string, string>> = {
  string: 'a string',
  int: 'a whole number',
  bool: 'true or false',
  '[]string': 'a list of strings',
  'map[string]string': 'an object of strings',
  'map[string][]string': 'an object of string lists',
  'structs.CheckTypes': 'a list of objects',
};

/** As in Consul, a later definition replaces an earlier one with the same id. */
export function lastOfEachId({ services, checks }: Definitions): Definitions {
  return { services: lastBy(services, (one) => one.service.id), checks: lastBy(checks, (one) => one.checkId) };
}

function lastBy<T>(items: readonly T[], idOf: (item: T) => string): readonly T[] {
  const last = new Map(items.map((item, index) => [idOf(item) || index, item]));
  return items.filter((item, index) => last.get(idOf(item) || index) === item);
}
