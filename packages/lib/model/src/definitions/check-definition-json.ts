import { checkDefinitionRecord, JsonReading } from '@tribune/http-api';
import type { Local } from '@tribune/tenancy';
import type { CheckDefinition } from '../service-definition';
import type { JsonValue } from '../catalog';
import { checkTypeProblems, isCheckStatus } from './check-rules';
import {
  decodeProblems,
  namedTenant,
  type DecodedDefinition,
  type DefinitionProblem,
  type DefinitionSource,
} from './definition-problem';

/** Reads one check definition from Consul's JSON and reports everything that is wrong with it. */
export function checkDefinitionFromJson(
  value: JsonValue,
  source: DefinitionSource = 'http',
  hasTenants = false,
): DecodedDefinition<Local<CheckDefinition>> {
  const reading = new JsonReading(true, source === 'file', hasTenants);
  const { partition, namespace, ...given } = checkDefinitionRecord[source].read(value, reading);
  const definition = withKnownStatus(given, source);
  const problems = [...decodeProblems(reading), ...standaloneProblems(definition, source)];
  return { definition, problems, tenant: namedTenant(partition, namespace) };
}

/** In files, an id is enough for Consul. */
function standaloneProblems(check: Local<CheckDefinition>, source: DefinitionSource): DefinitionProblem[] {
  const problems: DefinitionProblem[] = [];
  const isNamed = check.name !== '' || (source === 'file' && check.checkId !== '');
  if (!isNamed) problems.push({ kind: 'invalid', field: 'Name', text: 'Missing check name' });
  if (!isCheckStatus(check.status)) problems.push({ kind: 'invalid', field: 'Status', text: 'Bad check status' });
  return [...problems, ...checkTypeProblems(check, '', 'Invalid check: ')];
}

/** Consul starts with any status in a file. An unknown one counts as none: the check is critical until its first result. */
export const withKnownStatus = (check: Local<CheckDefinition>, source: DefinitionSource): Local<CheckDefinition> =>
  source === 'file' && !isCheckStatus(check.status) ? { ...check, status: '' } : check;
