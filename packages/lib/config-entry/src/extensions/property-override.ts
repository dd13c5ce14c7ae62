import { anything, bool, list, MapReading, quoteGo, record, text, type ValueOf } from '@tribune/http-api';
import { listOf } from '../kind';
import type { ArgumentsCheck } from './arguments';
import { patchProblem } from './envoy-patch';
import { serviceName } from './target';

const filter = record('ResourceFilter', { ResourceType: text, TrafficDirection: text, Services: list(serviceName) });

const patch = record('Patch', { ResourceFilter: filter, Op: text, Path: text, Value: anything });
export type Patch = ValueOf<typeof patch>;

/** Changes single fields of what Envoy receives. */
export const propertyOverride = record('propertyOverride', { Patches: list(patch), Debug: bool, ProxyType: text });

/** Messages of Envoy that can be changed. */
export const PATCHED_MESSAGES: Readonly<Record<string, string>> = {
  cluster: 'envoy.config.cluster.v3.Cluster',
  'cluster-load-assignment': 'envoy.config.endpoint.v3.ClusterLoadAssignment',
  listener: 'envoy.config.listener.v3.Listener',
  route: 'envoy.config.route.v3.RouteConfiguration',
};

/** Unlike with the other extensions, values are converted. */
export const propertyOverrideProblem: ArgumentsCheck = (given) => {
  const reading = new MapReading();
  const { Patches, Debug, ProxyType } = propertyOverride.read(given, reading);
  if (reading.summary !== undefined) return `error decoding extension arguments: ${reading.summary}`;
  if (!Patches?.length) return 'at least one patch is required';
  const problems = Patches.flatMap((one, index) => {
    const problem = problemOf(one, Debug);
    return problem === undefined ? [] : [`invalid Patches[${index}]: ${problem}`];
  });
  const proxyProblem = choiceProblem('ProxyType', ProxyType || 'connect-proxy', ['connect-proxy']);
  return listOf(proxyProblem === undefined ? problems : [...problems, proxyProblem]);
};

const problemOf = (one: Patch, isVerbose: boolean): string | undefined =>
  filterProblem(one.ResourceFilter) ??
  choiceProblem('Op', one.Op, ['add', 'remove']) ??
  (one.Value !== null && one.Op !== 'add' ? `field Value is not supported for ${one.Op} operation` : undefined) ??
  patchProblem(PATCHED_MESSAGES[one.ResourceFilter.ResourceType]!, one, isVerbose);

function filterProblem({ ResourceType, TrafficDirection, Services }: Patch['ResourceFilter']): string | undefined {
  const services = Services ?? [];
  if (ResourceType === '' && TrafficDirection === '' && services.length === 0)
    return 'field ResourceFilter is required';
  const problem =
    choiceProblem('ResourceType', ResourceType, Object.keys(PATCHED_MESSAGES)) ??
    choiceProblem('TrafficDirection', TrafficDirection, ['inbound', 'outbound']);
  if (problem !== undefined) return problem;
  if (services.length > 0 && TrafficDirection !== 'outbound')
    return 'patch contains non-empty ResourceFilter.Services but ResourceFilter.TrafficDirection is not "outbound"';
  return services.some(({ Name }) => Name === '') ? 'service name is required' : undefined;
}

function choiceProblem(title: string, value: string, choices: readonly string[]): string | undefined {
  if (choices.includes(value)) return undefined;
  if (value === '') return `field ${title} is required`;
  return `invalid ${title} '${quoteGo(value)}'; supported values: ${choices.join(', ')}`;
}
