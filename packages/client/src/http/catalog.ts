import type { ApiPath, ServiceHealth } from '../api/types';
import { instanceOf, type Instance } from '../services/instance';
import type { InstanceQuery } from '../services/services';
import type { CatalogCalls, Listing } from '../transport/transport';
import type { Answer } from './answer';
import { blockingQueries } from './blocking-queries';
import { pathOf, type Request } from './request';
import type { Requests } from './requests';

export const catalogCalls = (requests: Requests): CatalogCalls => ({
  instances: async (name, query) => instancesFrom(await requests.send(...instancesRequest(name, query))),
  watch: (name, query) => blockingQueries(requests, ...instancesRequest(name, query), instancesFrom),
});

function instancesRequest(name: string, query: InstanceQuery): [path: ApiPath, request: Request] {
  const { passing = true, tags: tag, near, datacenter: dc, namespace: ns, partition, signal } = query;
  const place = { ...(dc && { dc }), ...(ns && { ns }), ...(partition && { partition }) };
  return [
    `/v1/health/service/${pathOf(name)}`,
    { query: { passing, tag, near, 'missing-permission': true, ...place }, signal },
  ];
}

const instancesFrom = (answer: Answer): Listing<Instance> =>
  answer.listing(answer.json<ServiceHealth[]>().map(instanceFrom));

export const instanceFrom = ({ Node, Service, Checks }: ServiceHealth): Instance =>
  instanceOf({
    node: { node: Node.Node, address: Node.Address },
    service: {
      ...{ id: Service.ID, address: Service.Address, port: Service.Port ?? 0, tags: Service.Tags },
      ...{ meta: Service.Meta ?? {}, protected: Service.Protected === true },
      weights: { passing: Service.Weights.Passing, warning: Service.Weights.Warning },
    },
    checks: Checks.map(({ Status }) => ({ status: Status })),
  });
