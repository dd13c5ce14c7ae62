import { once } from 'node:events';
import { X509Certificate } from 'node:crypto';
import { connect } from 'node:net';
import { newPrivateKey, requestFor } from '@tribune/formats/x509';
import { callUnary, openClient } from '@tribune/protocol';
import { ConsulClient, grpcBridge } from '@tribune/consul-rpc/testing';
import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../testing/composed-agent';

describe('an agent of Consul', () => {
  let server: ComposedAgent;
  let port: number;
  let agent: ConsulClient;
  const call = async (method: string, request: unknown): Promise<any> => {
    const { error, body } = await agent.call(method, request);
    if (error !== '') throw new Error(error);
    return body;
  };
  const register = (service: object, Node = 'old-1'): Promise<unknown> =>
    call('Catalog.Register', { Datacenter: 'dc1', Node, Address: '10.0.0.9', Service: service });

  beforeAll(async () => {
    server = new ComposedAgent('', '-dev', '-node=s1');
    await server.agent.start();
    const [member] = await server.read<{ Tags: Record<string, string> }[]>('/v1/agent/members');
    port = Number(member!.Tags['port']);
    agent = await ConsulClient.connect(port);
  });
  afterAll(async () => {
    agent.close();
    await server.stop();
  });

  it('finds what it has registered as it was, so that it does not register it again', async () => {
    const web = { ID: 'web', Service: 'web', Tags: null, Meta: { empty: '' }, Weights: { Passing: 1, Warning: 1 } };
    const api = { ...web, ID: 'api', Service: 'api', Tags: [], Meta: null, TaggedAddresses: {} };
    for (const one of [web, api]) await register({ ...one, LocallyRegisteredAsSidecar: false }, 'old-0');
    const { NodeServices } = await call('Catalog.NodeServiceList', { Node: 'old-0', AllowStale: true });
    expect(NodeServices.Services).toMatchObject([api, web]);
    expect((await call('Health.NodeChecks', { Node: 'old-0', AllowStale: true })).KnownLeader).toBe(true);
  });

  it('finds what configuration entries have added to the registration of a proxy', async () => {
    const entries = [
      { Kind: 'mesh', AllowEnablingPermissiveMutualTLS: true },
      { Kind: 'proxy-defaults', Name: 'global', MutualTLSMode: 'permissive' },
    ];
    for (const entry of entries) await server.put('/v1/config', JSON.stringify(entry));
    const Proxy = { DestinationServiceName: 'web', MutualTLSMode: 'permissive' };
    await register({ ID: 'web-proxy', Service: 'web-proxy', Kind: 'connect-proxy', Port: 21000, Proxy });
    const { NodeServices } = await call('Catalog.NodeServiceList', { Node: 'old-1', AllowStale: true });
    expect(NodeServices.Services.find(({ ID }: { ID: string }) => ID === 'web-proxy').Proxy).toMatchObject(Proxy);
    const central = await call('ConfigEntry.ResolveServiceConfig', { Name: 'web' });
    expect(central).toMatch(/MutualTLSMode.permissive/);
  });

  it('reads and writes keys, and hears of changes', async () => {
    const entry = { Key: 'a/b', Value: Buffer.from('1'), Flags: 2n ** 64n - 1n };
    expect(await call('KVS.Apply', { Datacenter: 'dc1', Op: 'set', DirEnt: entry })).toBe(false);
    const { Index, Entries } = await call('KVS.Get', { Key: 'a/b' });
    expect(Entries).toMatchObject([{ Key: 'a/b', Value: '1', Flags: 2n ** 64n - 1n }]);
    const waiting = call('KVS.Get', { Key: 'a/b', MinQueryIndex: Index });
    await agent.ping();
    const next = { ...entry, Value: Buffer.from('2'), ModifyIndex: Index };
    expect(await call('KVS.Apply', { Op: 'cas', DirEnt: next })).toBe(true);
    expect((await waiting).Entries).toMatchObject([{ Value: '2' }]);
    expect(await call('KVS.Apply', { Op: 'cas', DirEnt: next })).toBe(false);
  });

  it('copies what a secondary datacenter has from its primary', async () => {
    await server.put('/v1/config', JSON.stringify({ Kind: 'service-defaults', Name: 'web', Protocol: 'http' }));
    const entries = (await call('ConfigEntry.ListAll', { Kinds: ['service-defaults'] })) as string;
    expect(entries).toMatch(/service-defaults.*Protocol.http/s);
    const gateway = { Node: { Node: 'g1', Address: '10.2.0.1' }, Service: { Service: 'gw', Kind: 'mesh-gateway' } };
    const state = { Datacenter: 'dc2', MeshGateways: [gateway], UpdatedAt: Buffer.alloc(0) };
    expect(await call('FederationState.Apply', { Op: 'upsert', State: state })).toBe(true);
    // The leader writes the state of its own datacenter in the background.
    const { States } = await eventually(async () => {
      const list = await call('FederationState.List', {});
      return list.States.length === 2 && list;
    });
    expect(States[1]).toMatchObject({ Datacenter: 'dc2', MeshGateways: [gateway] });
    expect(await call('FederationState.Apply', { Op: 'delete', State: { Datacenter: 'dc2' } })).toBe(true);
    const privateKey = newPrivateKey();
    const signed = await call('ConnectCA.SignIntermediate', { CSR: await requestFor(privateKey) });
    expect(new X509Certificate(signed).ca).toBe(true);
  });

  it('sees beside a service what the web UI shows, and those behind a gateway', async () => {
    const Proxy = { DestinationServiceName: 'shop', Upstreams: [{ DestinationName: 'stock', LocalBindPort: 5000 }] };
    for (const one of ['shop', 'stock']) await register({ ID: one, Service: one, Port: 80 });
    await register({ ID: 'shop-proxy', Service: 'shop-proxy', Kind: 'connect-proxy', Port: 21000, Proxy });
    const { ServiceTopology } = await call('Internal.ServiceTopology', { ServiceName: 'shop', ServiceKind: '' });
    expect(ServiceTopology).toMatchObject({
      ...{ Upstreams: [{ Service: { Service: 'stock' } }], UpstreamSources: { stock: 'proxy-registration' } },
      UpstreamDecisions: { stock: { Allowed: true } },
    });
    const Listeners = [{ Port: 8080, Protocol: 'tcp', Services: [{ Name: 'shop' }] }];
    await server.put('/v1/config', JSON.stringify({ Kind: 'ingress-gateway', Name: 'gate', Listeners }));
    const { Dump } = await call('Internal.GatewayServiceDump', { ServiceName: 'gate' });
    expect(Dump).toMatchObject([{ Service: { Service: 'shop' }, GatewayService: { Port: 8080 } }]);
    const list = await call('Internal.ServiceDump', { Filter: 'Service.Service == "shop"' });
    expect([list.Nodes, list.Gateways]).toMatchObject([[{ Service: { Service: 'shop' } }], [{ Port: 8080 }]]);
  });

  it('is named among the costliest clients for the reads that pass no HTTP route', async () => {
    await Promise.all(
      Array.from({ length: 100 }, () => call('Health.NodeChecks', { Node: 'old-1', AllowStale: true })),
    );
    const { Clients } = await server.read<{ Clients: { Route: string }[] }>('/v1/operator/top');
    expect(Clients.map(({ Route }) => Route)).toContain('RPC read');
  });

  it('gets the words that it knows for errors', async () => {
    await expect(call('Nothing.Here', {})).rejects.toThrow("rpc: can't find method Nothing.Here");
    await expect(call('Catalog.Register', { Node: 'x' })).rejects.toThrow('Must provide address');
  });

  it('follows a service by gRPC, behind a byte that names the protocol, and administers peerings', async () => {
    const { address, close } = await grpcBridge(port);
    const client = openClient<any>('subscribe.StateChangeSubscription', { security: 'plain', address });
    const events: any[] = [];
    const stream = client.subscribe({ Topic: 'ServiceHealth', Key: 'db' });
    stream.on('data', (event: any) => events.push(event)).on('error', () => undefined);
    const seen = (count: number) =>
      eventually(async () => {
        const answer = events;
        const { length } = answer;
        return length >= count && answer;
      });
    expect(await seen(1)).toMatchObject([{ EndOfSnapshot: true }]);
    await register({ ID: 'db', Service: 'db', Port: 5432 });
    const registered = { ServiceHealth: { Op: 'Register', CheckServiceNode: { Service: { ID: 'db', Port: 5432 } } } };
    expect((await seen(2))[1]).toMatchObject(registered);
    await call('Catalog.Deregister', { Node: 'old-1', ServiceID: 'db' });
    expect((await seen(3))[2]).toMatchObject({ ServiceHealth: { Op: 'Deregister' } });
    stream.cancel();
    client.close();
    const peerings = openClient<any>('hashicorp.consul.internal.peering.PeeringService', {
      security: 'plain',
      address,
    });
    expect(await callUnary(peerings, 'peeringList', {})).toMatchObject({ Peerings: [] });
    // It has no gRPC port of its own.
    const refusal = callUnary(peerings, 'generateToken', { PeerName: 'west' }).finally(() => peerings.close());
    await expect(refusal).rejects.toThrow('a grpc bind port must be specified');
    close();
  });

  it('keeps its connection with more than 4,096 open calls', async () => {
    const busy = await ConsulClient.connect(port);
    const { Index } = await call('Health.NodeChecks', { Node: 'old-1' });
    const query = { Node: 'old-1', AllowStale: true, MinQueryIndex: Index + 1000 };
    for (let i = 0; i < 4_200; i++) void busy.call('Health.NodeChecks', query);
    expect(await busy.call('KVS.Apply', { Op: 'set', DirEnt: { Key: 'busy' } })).toMatchObject({ error: '' });
    busy.close();
  });

  it('is cut off when it sends anything else', async () => {
    for (const bytes of ['01', '0900', '04ff', '0001']) {
      const stranger = connect(port, '127.0.0.1').on('error', () => undefined);
      stranger.resume().write(Buffer.from(bytes.padEnd(40, '0'), 'hex'));
      await once(stranger, 'close');
    }
    await agent.ping();
  });
});
