import { tenant, tenantNameProblem, type Local, type Tenant } from '@tribune/tenancy';
import { checkDefinitionIn, markedNameOf, recordsOf, serviceDefinitionIn } from '../catalog-tenants';
import type { CheckDefinition, ServiceDefinition } from '../service-definition';
import type { DecodedDefinition, DefinitionProblem } from './definition-problem';

/** Qualifies a service of a file by the namespace that it names, and by the partition of its agent. */
export const serviceOfFile = (
  decoded: DecodedDefinition<Local<ServiceDefinition>>,
  partition: string,
): DecodedDefinition<ServiceDefinition> =>
  placed<ServiceDefinition>(decoded, partition, recordsOf(decoded.definition), serviceDefinitionIn);

/** Does the same for a check. */
export const checkOfFile = (
  decoded: DecodedDefinition<Local<CheckDefinition>>,
  partition: string,
): DecodedDefinition<CheckDefinition> =>
  placed<CheckDefinition>(decoded, partition, [decoded.definition], checkDefinitionIn);

function placed<T>(
  { definition, problems, tenant: named = {} }: DecodedDefinition<Local<T>>,
  partition: string,
  records: readonly object[],
  qualified: (of: Tenant, definition: Local<T>) => T,
): DecodedDefinition<T> {
  const own = tenant(partition, named.namespace);
  const wrongName = tenantNameProblem(own.namespace);
  const isElsewhere = tenant(named.partition || partition).partition !== own.partition;
  const found = [
    ...(wrongName ? [invalid('namespace', `it ${wrongName}`)] : []),
    ...(isElsewhere ? [invalid('partition', `this agent is in the partition "${own.partition}"`)] : []),
    ...(markedNameOf(...records) ? [invalid('name', 'it must not begin with the control character U+001F')] : []),
  ];
  return { definition: qualified(own, definition), problems: [...problems, ...found] };
}

const invalid = (field: string, rule: string): DefinitionProblem => ({
  kind: 'invalid',
  field,
  text: `Invalid ${field}: ${rule}`,
});
