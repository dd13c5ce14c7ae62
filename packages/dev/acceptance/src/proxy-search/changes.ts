import type { Random } from '@tribune/platform';
import { ask, type Clusters } from './clusters';
import type { Topology } from './topology';

const balancer = (LoadBalancer: object): readonly [string, object] => ['service-resolver', { LoadBalancer }];
const router = (Destination: object): readonly [string, object] => [
  'service-router',
  { Routes: [{ Match: { HTTP: { PathPrefix: '/other' } }, Destination }] },
];

/** Tribune stores these entries, and Envoy rejects a cluster, a route table or a listener for them. */
const INVALID = [
  balancer({ Policy: 'least_request', LeastRequestConfig: { ChoiceCount: 1 } }),
  balancer({ Policy: 'ring_hash', RingHashConfig: { MinimumRingSize: 9_000_000 } }),
  router({ RequestHeaders: { Set: { 'x-search': '%NO_SUCH_FIELD%' } } }),
  ['service-defaults', { Protocol: 'http', MaxRequestHeadersKB: 9_000 }] as const,
];

/** What Envoy says about those entries. */
export const EXPECTED_REJECTION = /choice_?count|minimum_?ring_?size|NO_SUCH_FIELD|max_?request_?headers/i;

const UPSTREAMS = [
  { DestinationName: 'api' },
  { DestinationName: 'legacy' },
  { DestinationName: 'far', Datacenter: 'dc2' },
  { DestinationName: 'far', Datacenter: 'dc2', MeshGateway: { Mode: 'remote' } },
  { DestinationName: 'far', Datacenter: 'misspelled' },
  { DestinationName: 'partner', DestinationPeer: 'east' },
];

/** Random changes that concern only the services `spare` and `db`. */
export class Changes {
  constructor(
    private readonly clusters: Clusters,
    private readonly topology: Topology,
    private readonly random: Random,
    private readonly print: (line: string) => void,
  ) {}

  pick<T>(choices: readonly T[]): T {
    return choices[this.random.integer(choices.length)]!;
  }

  /** Makes a change that needs only the servers. */
  valid(): Promise<void> {
    return this.pick([
      () => this.resolver(),
      () => this.write(router({ Service: this.pick(['api', 'spare']), NumRetries: this.random.integer(4) })),
      () => this.write(['service-intentions', { Sources: [{ Name: 'web', Action: this.pick(['allow', 'deny']) }] }]),
      () => this.instance(),
    ])();
  }

  /** Changes a cluster of each kind of proxy. */
  resolver(): Promise<void> {
    const fields = this.pick([
      {},
      { LoadBalancer: { Policy: this.pick(['random', 'least_request']) } },
      { Failover: { '*': { Datacenters: [this.pick(['dc2', 'misspelled'])] } } },
      { Failover: { '*': { Service: 'api' } } },
      { DefaultSubset: 'one', Subsets: { one: { Filter: 'Service.Port != 1' } } },
    ]);
    return this.write(['service-resolver', { ...fields, ConnectTimeout: `${5_000 + this.random.integer(5_000)}ms` }]);
  }

  upstream(): Promise<void> {
    const upstream = this.pick(UPSTREAMS);
    this.print(`  upstream ${JSON.stringify(upstream)}`);
    return this.topology.setUpstreamOfDb(upstream);
  }

  async invalid(): Promise<void> {
    for (const entry of new Set([this.pick(INVALID), this.pick(INVALID)])) await this.write(entry);
  }

  async repair(): Promise<void> {
    await this.topology.entry('service-defaults', 'spare', { Protocol: 'http' });
    for (const kind of ['service-router', 'service-resolver'])
      await ask(this.clusters.primary, `DELETE /config/${kind}/spare`);
  }

  private instance(): Promise<void> {
    const Node = `outside-${this.random.integer(3)}`;
    const instance = { Address: '127.0.0.1', Service: { Service: 'spare', Port: this.pick([1, 2, 3]) } };
    const [verb, fields] = this.pick([
      ['register', instance],
      ['deregister', {}],
    ] as const);
    this.print(`  ${verb} ${Node}`);
    return ask(this.clusters.primary, `PUT /catalog/${verb}`, { Node, ...fields });
  }

  private write([kind, fields]: readonly [string, object]): Promise<void> {
    this.print(`  ${kind} ${JSON.stringify(fields)}`);
    return this.topology.entry(kind, 'spare', fields);
  }
}
