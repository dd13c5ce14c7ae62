import type { Local } from '@tribune/tenancy';
import type { ServiceDefinition } from '../service-definition';
import { checkTypeProblems, isCheckStatus } from './check-rules';
import type { DefinitionProblem } from './definition-problem';
import { instanceProblems, isAnyAddress, multiError, weightsProblem } from './instance-rules';
import { serviceMetadataProblem } from './metadata-rules';

const BAD_STATUS = "Status for checks must 'passing', 'warning', 'critical'";

/** The rules of Consul's registration handler, in its order, so that the first problem is the same. */
export function serviceProblems(definition: Local<ServiceDefinition>, hasTenants: boolean): DefinitionProblem[] {
  const { service, sidecar } = definition;
  const problems: DefinitionProblem[] = [];
  const refuse = (field: string, text: string | undefined): void => {
    if (text !== undefined) problems.push({ kind: 'invalid', field, text });
  };
  refuse('Name', service.service === '' ? 'Missing service name' : undefined);
  refuse('Address', isAnyAddress(service.address) ? 'Invalid service address' : undefined);
  refuse('Weights', prefixed('Invalid Weights: ', weightsProblem(service.weights)));
  refuse('Meta', prefixed('Invalid Service Meta: ', serviceMetadataProblem(service)));
  refuse('Kind', prefixed('Validation failed: ', multiError(nodeServiceProblems(definition, hasTenants))));
  problems.push(...checksProblems(definition, '', 'Invalid check: '));
  if (!sidecar) return problems;
  return [...problems, ...checksProblems(sidecar, 'Connect.SidecarService.', 'Invalid check in sidecar_service: ')];
}

function nodeServiceProblems({ service, sidecar }: Local<ServiceDefinition>, hasTenants: boolean): string[] {
  const found = instanceProblems(service, hasTenants);
  if (sidecar && service.kind.endsWith('-gateway'))
    found.push(`A ${service.kind} cannot have a sidecar service defined`);
  if (sidecar?.service.id) found.push('A SidecarService cannot specify an ID as this is managed by the agent');
  if (sidecar?.sidecar) found.push('A SidecarService cannot have a nested SidecarService');
  return found;
}

function checksProblems(definition: Local<ServiceDefinition>, path: string, prefix: string): DefinitionProblem[] {
  const types = definition.checks.flatMap((check, i) => checkTypeProblems(check, `${path}Checks[${i}].`, prefix));
  const badStatus = definition.checks.some((check) => !isCheckStatus(check.status));
  return badStatus ? [...types, { kind: 'invalid', field: `${path}Checks`, text: BAD_STATUS }] : types;
}

const prefixed = (prefix: string, problem: string | undefined): string | undefined =>
  problem === undefined ? undefined : prefix + problem;
