import type { Agent } from '../deployment';
import { Fact, type Reader } from './model';
import { admits, clusterOf } from './readers/envoy-resources';
import { Sidecar } from './readers/sidecar';
import { keepWatching } from './readers/watches';
import type { World } from './world';

const SERVICE = 'gate';
/** A resolver redirects this upstream to one of the targets. */
const UPSTREAM = 'front';
const TARGETS = ['blue', 'green', UPSTREAM];
/** The proxy rejects the cluster of this upstream. */
const INVALID = {
  Kind: 'service-resolver',
  Name: 'spare',
  LoadBalancer: { Policy: 'least_request', LeastRequestConfig: { ChoiceCount: 1 } },
};
const CALLERS = ['cart', 'search', 'report'];

/** Changes intentions and routes, and checks whom a proxy admits and where it sends its calls. */
export class Mesh {
  /** The names of the callers that may connect. */
  private readonly admitted: Fact<string>;
  private readonly target: Fact<string>;
  private trustDomain = '';

  constructor(private readonly world: World) {
    this.admitted = new Fact(world.disturbances, this.admittedBy(new Map()));
    this.target = new Fact(world.disturbances, UPSTREAM);
  }

  async start(agent: Agent): Promise<void> {
    const { world } = this;
    const Upstreams = ['web', UPSTREAM, INVALID.Name].map((DestinationName, at) => ({
      DestinationName,
      LocalBindPort: 9100 + at,
    }));
    const body = { Name: SERVICE, Port: 80, Connect: { SidecarService: { Proxy: { Upstreams } } } };
    await world.insist({ line: 'PUT /agent/service/register', body, agent });
    await world.insist({ line: 'PUT /config', body: INVALID });
    const { text } = await world.insist({ line: 'GET /connect/ca/roots' });
    this.trustDomain = (JSON.parse(text) as { TrustDomain: string }).TrustDomain;
    const sidecar = new Sidecar(SERVICE, world.cluster.namespace);
    keepWatching(world, agent, sidecar.endpointsOf('web'));
    world.spawn(() => this.review(sidecar, { via: 'xDS listener', agent: agent.name, consistency: 'stale' }));
    world.repeat(() => world.pause(4_000, 12_000).then(() => this.changeIntentions()));
    world.repeat(() => world.pause(4_000, 16_000).then(() => this.changeRoute()));
  }

  /** An exact name wins over `*`, and without an intention the default policy decides. */
  private admittedBy(actions: ReadonlyMap<string, string>): string {
    const otherwise = actions.get('*') ?? (this.world.cluster.hasAcls ? 'deny' : 'allow');
    return CALLERS.filter((name) => (actions.get(name) ?? otherwise) === 'allow').join();
  }

  private changeIntentions(): Promise<unknown> {
    const { timeline } = this.world;
    const names = [...CALLERS, '*'].filter(() => timeline.random.next() < 0.5);
    const actions = new Map(names.map((name) => [name, timeline.pick(['allow', 'deny'])]));
    const admitted = this.admittedBy(actions);
    const Sources = [...actions].map(([Name, Action]) => ({ Name, Action }));
    return this.writeEntry(this.admitted, admitted, 'service-intentions', SERVICE, names.length > 0 && { Sources });
  }

  private changeRoute(): Promise<unknown> {
    const Service = this.world.rotate(TARGETS);
    return this.writeEntry(
      this.target,
      Service,
      'service-resolver',
      UPSTREAM,
      Service !== UPSTREAM && { Redirect: { Service } },
    );
  }

  /** Deletes the entry if it has no fields. */
  private writeEntry(
    fact: Fact<string>,
    value: string,
    Kind: string,
    Name: string,
    fields: object | false,
  ): Promise<unknown> {
    const write = fields
      ? { line: 'PUT /config', body: { Kind, Name, ...fields } }
      : { line: `DELETE /config/${Kind}/${Name}` };
    return this.world.write(fact, value, write);
  }

  private async review({ listeners }: Sidecar, reader: Reader): Promise<void> {
    const { world } = this;
    const identityOf = (name: string): string =>
      `spiffe://${this.trustDomain}/ns/${world.cluster.namespace || 'default'}/dc/dc1/svc/${name}`;
    await world.pause(2_000);
    // A disturbance may delay the first listeners, but never remove one.
    while (!listeners.has(UPSTREAM) && !world.disturbances.isCalm(world.since())) await world.pause(500);
    for (; ; await world.pause(500)) {
      const [inbound, outbound] = [listeners.get('public_listener'), listeners.get(UPSTREAM)];
      if (!inbound || !outbound) return world.report([`trueProxies: the proxy at ${reader.agent} lacks a listener`]);
      const admitted = CALLERS.filter((name) => admits(inbound, identityOf(name))).join();
      world.report(world.checker.checkValue('trueProxies', reader, world.since(), this.admitted, admitted));
      const [target = ''] = clusterOf(outbound).split('.');
      world.report(world.checker.checkValue('trueProxies', reader, world.since(), this.target, target));
    }
  }
}
