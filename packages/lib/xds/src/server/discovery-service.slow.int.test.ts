import { Metadata, status, type Client, type ClientDuplexStream, type ServiceError } from '@grpc/grpc-js';
import { createAuthorizer, parseRules, unknownToken, type Grant, type LocalAccessControl } from '@tribune/acl';
import { TestMesh } from '@tribune/mesh/testing';
import { PROXY_REJECTION } from '@tribune/model';
import { DISCOVERY_SERVICE, openClient, type DiscoveryProto, type GrpcServer, type Received } from '@tribune/protocol';
import { eventually } from '@tribune/testkit';
import { serveDiscovery } from './testing/test-discovery';

/** Tokens: what they may do, by Consul's rules. */
const TOKENS: Readonly<Record<string, string>> = {
  web: 'service "web" { policy = "write" } service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }',
  other: 'service "other" { policy = "write" } service_prefix "" { policy = "read" }',
};

const access: LocalAccessControl = {
  isEnabled: true,
  defaultPolicy: 'deny',
  resolve(secret): Grant {
    const rules = TOKENS[secret];
    if (rules === undefined) throw unknownToken();
    const policy = { id: secret, name: secret, rules: parseRules(rules) };
    const authorizer = createAuthorizer([policy], { defaultPolicy: 'deny', enableKeyListPolicy: false });
    return { accessor: secret, authorizer, isCurrent: true };
  },
};

const URL = 'type.googleapis.com/envoy.config';
const CLUSTERS = `${URL}.cluster.v3.Cluster`;

type Response = Received<DiscoveryProto['DeltaDiscoveryResponse']>;
type Stub = Client & { deltaAggregatedResources(metadata: Metadata): ClientDuplexStream<object, Response> };

describe('the discovery service', () => {
  const mesh = new TestMesh().sidecar('web', { Upstreams: [{ DestinationName: 'api', LocalBindPort: 9191 }] });
  let server: GrpcServer;
  let client: Stub;

  beforeAll(async () => {
    server = await serveDiscovery(mesh, access);
    client = openClient<Stub>(DISCOVERY_SERVICE, { address: `127.0.0.1:${server.port}`, security: 'plain' });
  });
  afterAll(async () => {
    client.close();
    await server.stop();
  });

  /** Asks for the clusters of the sidecar of `web`. */
  const connect = (token: string) => {
    const metadata = new Metadata();
    metadata.set('x-consul-token', token);
    const stream = client.deltaAggregatedResources(metadata);
    const send = (request: object): boolean => stream.write({ typeUrl: CLUSTERS, ...request });
    send({
      node: {
        id: 'web-sidecar-proxy',
        cluster: 'web',
        metadata: { fields: { node_name: { stringValue: 'n1' } } },
        locality: null,
        userAgentBuildVersion: null,
      },
    });
    return { stream, send };
  };

  it.each([
    ['unknown', status.UNAUTHENTICATED, 'ACL not found'],
    ['other', status.PERMISSION_DENIED, /lacks permission 'service:write' on "web"/],
  ])('refuses a proxy with the token %s and says why', async (token, code, details) => {
    const { stream } = connect(token);
    const error = await new Promise<ServiceError>((resolve) => stream.once('error', resolve));
    expect(error.code).toBe(code);
    expect(error.details).toMatch(details);
  });

  it('stores what Envoy rejects, until it accepts it', async () => {
    const { stream, send } = connect('web');
    const next = (): Promise<Response> => new Promise((resolve) => stream.once('data', resolve));
    const reports = (): unknown[] =>
      mesh.store.tables.entries.ofKind(PROXY_REJECTION).map(({ value }) => JSON.parse(value) as unknown);
    const first = await next();
    expect(first.resources.map(({ name }) => name)).toContain('local_app');
    const message = 'Error adding cluster local_app: wrong';
    send({ responseNonce: first.nonce, errorDetail: { message } });
    const others = await next();
    expect(others.resources).toEqual(first.resources.filter(({ name }) => name !== 'local_app'));
    send({ responseNonce: others.nonce });
    await eventually('the report', async () => reports().length === 1);
    const resources = [{ kind: 'clusters', name: 'local_app', reason: message }];
    expect(reports()).toEqual([{ node: 'n1', proxy: 'web-sidecar-proxy', resources }]);
    mesh.sidecar('web', { Config: { local_connect_timeout_ms: 1_234 } });
    send({ responseNonce: (await next()).nonce });
    await eventually('its end', async () => reports().length === 0);
    stream.cancel();
    stream.on('error', () => undefined);
  });
});
