import { JsonSyntaxError, parseGoBool, parseJson } from '@tribune/http-api';
import { badRequest, notFound, serverError, type HttpError } from '@tribune/platform/http-error';
import {
  checkDefinitionFromJson,
  checkDefinitionIn,
  recordsOf,
  serviceDefinitionFromJson,
  serviceDefinitionIn,
  type CheckDefinition,
  type DecodedDefinition,
  type DefinitionProblem,
  type JsonValue,
  type ServiceDefinition,
} from '@tribune/model';
import type { AgentOutcome } from '@tribune/protocol';
import type { Call } from '../../call';
import { empty, type Reply } from '../../reply';
import type { CatalogApiOptions } from '../../../wiring/options';
import { refuseMarkedNames } from '../catalog/registration-tenant';
import { localTenant } from '../../local-tenant';

const PREFIX = 'Request decode failed: ';

/** The definition has stored names. */
export async function readServiceDefinition(call: Call, agent: CatalogApiOptions): Promise<ServiceDefinition> {
  const { definition, tenant } = await readDefinition(call, agent.limits.bodyBytesMax, (value) =>
    serviceDefinitionFromJson(value, 'http', call.hasTenants),
  );
  refuseMarkedNames(call, ...recordsOf(definition));
  return serviceDefinitionIn(localTenant(call, agent, tenant), definition);
}

/** The definition has stored names. */
export async function readCheckDefinition(call: Call, agent: CatalogApiOptions): Promise<CheckDefinition> {
  const { definition, tenant } = await readDefinition(call, agent.limits.bodyBytesMax, (value) =>
    checkDefinitionFromJson(value, 'http', call.hasTenants),
  );
  refuseMarkedNames(call, definition);
  return checkDefinitionIn(localTenant(call, agent, tenant), definition);
}

export async function readDefinition<T>(
  call: Call,
  bytesMax: number,
  decode: (value: JsonValue) => DecodedDefinition<T>,
): Promise<DecodedDefinition<T>> {
  const decoded = decode(parse((await call.body(bytesMax)).toString('utf8')));
  if (decoded.problems.length > 0) throw refusal(decoded.problems[0]!);
  return decoded;
}

function parse(body: string): JsonValue {
  try {
    return parseJson(body);
  } catch (error) {
    throw error instanceof JsonSyntaxError ? badRequest(PREFIX + error.message) : error;
  }
}

/** Consul reports the first problem only. */
const refusal = ({ kind, text }: DefinitionProblem): HttpError => badRequest(kind === 'decode' ? PREFIX + text : text);

/** `?enable=`, required by the maintenance endpoints. */
export function enableFlag({ query }: Call): boolean {
  if (!query.has('enable')) throw badRequest('Missing value for enable');
  const text = query.get('enable');
  const value = parseGoBool(text);
  if (value === undefined) throw badRequest(`Invalid value for enable: ${JSON.stringify(text)}`);
  return value;
}

const ERRORS = { invalid: badRequest, notFound, failed: serverError } as const;

/** An empty 200, or the agent's error text with Consul's status code. */
export function outcomeReply(outcome: AgentOutcome): Reply {
  if (!outcome.ok) throw ERRORS[outcome.kind](outcome.reason);
  return empty(200);
}
