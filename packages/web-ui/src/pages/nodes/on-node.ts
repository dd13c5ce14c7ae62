import type { AnswerTo } from '../../api/request';
import type { NodeRow } from '../../live/rows';
import { stateOf, withSidecars, type Instance } from '../service/instance';

export type OnNode = AnswerTo<'GET /v1/internal/ui/node/{node}'> & Pick<NodeRow, 'Locality'>;

/** The instances on a node, each with its own checks and those of the node and of its sidecar. */
export function instancesOn({ Services, Checks, ...Node }: OnNode): readonly Instance[] {
  const instances = (Services ?? []).map((Service) => ({
    ...{ Node, Service },
    Checks: (Checks ?? []).filter(
      ({ ServiceID, Namespace }) => ServiceID === '' || (ServiceID === Service.ID && Namespace === Service.Namespace),
    ),
  }));
  return withSidecars(instances, instances);
}

/** A service with instances on some nodes, and what is left of it without them. */
export interface Rest {
  readonly service: string;
  /** Passing instances elsewhere. */
  readonly passing: number;
  /** Whether it had any before. */
  readonly isLost: boolean;
}

/** @param passingOf how many instances of a service are passing in the whole datacenter */
export function restWithout(nodes: readonly OnNode[], passingOf: (service: string) => number): readonly Rest[] {
  const here = new Map<string, number>();
  for (const instance of nodes.flatMap(instancesOn)) {
    const { Service } = instance.Service;
    here.set(Service, (here.get(Service) ?? 0) + (stateOf(instance) === 'passing' ? 1 : 0));
  }
  return [...here]
    .map(([service, passingHere]) => {
      const passing = Math.max(0, passingOf(service) - passingHere);
      return { service, passing, isLost: passing === 0 && passingHere > 0 };
    })
    .sort((a, b) => a.passing - b.passing || (a.service < b.service ? -1 : 1));
}
