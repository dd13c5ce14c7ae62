import type { CallResult, Clients, Stream } from '../../clients';
import type { Agent } from '../../deployment';
import { hasTooFewChoices, needsEndpoints } from './envoy-resources';

const TYPES = {
  clusters: 'type.googleapis.com/envoy.config.cluster.v3.Cluster',
  endpoints: 'type.googleapis.com/envoy.config.endpoint.v3.ClusterLoadAssignment',
  listeners: 'type.googleapis.com/envoy.config.listener.v3.Listener',
} as const;

type Kind = keyof typeof TYPES;
const KINDS = Object.keys(TYPES) as Kind[];

interface Resource {
  readonly name: string;
  readonly version: string;
  readonly resource: { readonly value: Buffer };
}

interface Response {
  readonly typeUrl: string;
  readonly nonce: string;
  readonly resources: readonly Resource[];
  readonly removedResources: readonly string[];
}

export interface EnvoyOptions {
  readonly id: string;
  readonly namespace: string;
  readonly token: string;
  readonly applied?: (kind: Kind, name: string, value: Buffer) => void;
}

/**
 * One run of a proxy. Like Envoy, it drops a whole response for one invalid resource, acknowledges clusters only when they have their
 * endpoints, and reports its versions when it reconnects.
 */
export class Envoy {
  readonly has: Record<Kind, Map<string, Resource>> = {
    clusters: new Map(),
    endpoints: new Map(),
    listeners: new Map(),
  };
  private readonly subscribed = new Set<string>();
  private readonly warming = new Set<string>();
  /** The request for clusters that waits until none is warming. */
  private paused: object | undefined;

  constructor(private readonly options: EnvoyOptions) {}

  /** It lists the names and versions of all resources. */
  get configuration(): string {
    const lines = KINDS.flatMap((kind) =>
      [...this.has[kind]].map(([name, { version }]) => `${kind} ${name} ${version}`),
    );
    return [...lines, ...[...this.warming].map((name) => `warming ${name}`)].sort().join('\n');
  }

  /** Resolves when the stream has ended. */
  connect(clients: Clients, agent: Agent, signal: AbortSignal): Promise<CallResult<unknown>> {
    const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
    const call = { service, method: 'DeltaAggregatedResources', token: this.options.token } as const;
    return clients.stream<Response>(agent, call, signal, (stream) => {
      this.paused = this.firstRequest('clusters');
      this.resume(stream);
      if (this.subscribed.size > 0)
        stream.write({ ...this.firstRequest('endpoints'), resourceNamesSubscribe: [...this.subscribed] });
      stream.write(this.firstRequest('listeners'));
      stream.on('data', (response: Response) => this.receive(response, stream));
    });
  }

  private firstRequest(kind: Kind): object {
    const { id, namespace } = this.options;
    return {
      node: { id, metadata: { fields: { namespace: { stringValue: namespace } } } },
      typeUrl: TYPES[kind],
      initialResourceVersions: Object.fromEntries([...this.has[kind]].map(([name, { version }]) => [name, version])),
    };
  }

  private receive(response: Response, stream: Stream<Response>): void {
    const kind = KINDS.find((one) => TYPES[one] === response.typeUrl)!;
    const reply = { typeUrl: response.typeUrl, responseNonce: response.nonce };
    if (kind === 'clusters' && response.resources.some(({ resource }) => hasTooFewChoices(resource.value)))
      return void stream.write({ ...reply, errorDetail: { message: 'ChoiceCount: value must be at least 2' } });
    for (const name of response.removedResources) this.remove(kind, name, stream);
    for (const resource of response.resources) this.apply(kind, resource, stream);
    if (kind === 'clusters') this.paused = reply;
    else stream.write(reply);
    this.resume(stream);
  }

  private apply(kind: Kind, one: Resource, stream: Stream<Response>): void {
    const { name, version, resource } = one;
    if (kind === 'endpoints' && !this.subscribed.has(name)) return;
    const isChanged = this.has[kind].get(name)?.version !== version;
    this.has[kind].set(name, one);
    this.options.applied?.(kind, name, resource.value);
    if (kind === 'endpoints') this.warming.delete(name);
    if (kind !== 'clusters' || !isChanged || !needsEndpoints(resource.value)) return;
    this.warming.add(name);
    if (!this.subscribed.has(name)) stream.write({ typeUrl: TYPES.endpoints, resourceNamesSubscribe: [name] });
    this.subscribed.add(name);
  }

  private remove(kind: Kind, name: string, stream: Stream<Response>): void {
    this.has[kind].delete(name);
    this.warming.delete(name);
    if (kind !== 'clusters' || !this.subscribed.delete(name)) return;
    this.has.endpoints.delete(name);
    stream.write({ typeUrl: TYPES.endpoints, resourceNamesUnsubscribe: [name] });
  }

  private resume(stream: Stream<Response>): void {
    if (!this.paused || this.warming.size > 0) return;
    stream.write(this.paused);
    this.paused = undefined;
  }
}
