import { Metadata, type Client, type ClientDuplexStream } from '@grpc/grpc-js';
import { DISCOVERY_SERVICE, openClient } from '@tribune/protocol';

interface Answer {
  readonly nonce: string;
  readonly typeUrl: string;
  readonly resources: readonly { readonly name: string }[];
}

type Stub = Client & { deltaAggregatedResources(metadata: Metadata): ClientDuplexStream<object, Answer> };

const URL = 'type.googleapis.com/envoy.config';
const CLUSTERS = `${URL}.cluster.v3.Cluster`;
const ENDPOINTS = `${URL}.endpoint.v3.ClusterLoadAssignment`;
const LISTENERS = `${URL}.listener.v3.Listener`;

/** Asks for the configuration of a sidecar as Envoy does, and accepts everything. */
export class ProxyClient {
  /** Endpoints that were sent. */
  endpoints = 0;
  private readonly client: Stub;
  private isClosed = false;

  constructor(port: number, node: string, id: string) {
    this.client = openClient<Stub>(DISCOVERY_SERVICE, { address: `127.0.0.1:${port}`, security: 'plain' });
    const stream = this.client.deltaAggregatedResources(new Metadata());
    const known = new Set<string>();
    stream.on(
      'error',
      (error) => this.isClosed || console.error(`the stream of the proxy has ended: ${error.message}`),
    );
    stream.on('data', ({ typeUrl, nonce, resources }: Answer) => {
      stream.write({ typeUrl, responseNonce: nonce });
      if (typeUrl === ENDPOINTS) this.endpoints += resources.length;
      if (typeUrl !== CLUSTERS) return;
      // That of the own service has its endpoints inside.
      const added = resources.map(({ name }) => name).filter((name) => name !== 'local_app' && !known.has(name));
      for (const name of added) known.add(name);
      if (added.length > 0) stream.write({ typeUrl: ENDPOINTS, resourceNamesSubscribe: added });
    });
    const metadata = { fields: { node_name: { stringValue: node } } };
    stream.write({ node: { id, cluster: id, metadata, userAgentName: 'envoy' }, typeUrl: CLUSTERS });
    stream.write({ typeUrl: LISTENERS });
  }

  close(): void {
    this.isClosed = true;
    this.client.close();
  }
}
