import type { ServiceResolver } from '@tribune/config-entry';
import type { CheckServiceNode } from '@tribune/model';
import type { Surroundings } from '../surroundings';
import { endpointOf, type Endpoint } from './endpoint';

/** Some instances of a service. */
export interface InstanceSubset {
  /** Empty for the service as a whole. */
  readonly name: string;
  readonly endpoints: readonly Endpoint[];
}

/** All subsets that a resolver defines, after the service itself, which can stand for one of them. */
export function instanceSubsets(
  instances: readonly CheckServiceNode[],
  { Subsets, DefaultSubset }: ServiceResolver,
  { sources }: Pick<Surroundings, 'sources'>,
): readonly InstanceSubset[] {
  const subsets = Object.entries(Subsets ?? {}).map(([name, { Filter, OnlyPassing }]) => {
    const members = Filter === '' ? instances : instances.filter(sources.compileFilter(Filter));
    return { name, endpoints: members.map((member) => endpointOf(member, { onlyPassing: OnlyPassing })) };
  });
  const whole = subsets.find(({ name }) => name === DefaultSubset)?.endpoints;
  return [{ name: '', endpoints: whole ?? instances.map((instance) => endpointOf(instance)) }, ...subsets];
}
