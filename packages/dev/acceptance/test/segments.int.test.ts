import { AgentProcess, eventually, freePorts } from '@tribune/testkit';

const KEY = Buffer.alloc(32, 7).toString('base64');

/** Where agents of a segment reach the servers. Other systems have only one loopback address. */
const AWAY = process.platform === 'linux' ? '127.0.0.2' : '127.0.0.1';

interface Member {
  readonly Name: string;
  readonly Tags: Readonly<Record<string, string>>;
}

/** Two network segments, each with a client agent. */
describe('network segments', () => {
  let server: AgentProcess;
  let inAlpha: AgentProcess;
  let inBeta: AgentProcess;
  let ports: readonly number[];

  beforeAll(async () => {
    ports = await freePorts(2);
    const [alpha, beta] = ports;
    const segments = [
      { name: 'alpha', bind: AWAY, advertise: AWAY, port: alpha, rpc_listener: AWAY !== '127.0.0.1' },
      { name: 'beta', port: beta },
    ];
    const common = { encrypt: KEY, retry_interval: '1s' };
    server = await AgentProcess.create('server', { ...common, server: true, bootstrap: true, segments });
    inAlpha = await AgentProcess.create('a', { ...common, segment: 'alpha', retry_join: [`${AWAY}:${alpha}`] });
    inBeta = await AgentProcess.create('b', { ...common, segment: 'beta', retry_join: [`127.0.0.1:${beta}`] });
  });
  beforeEach(() => Promise.all([server, inAlpha, inBeta].map((agent) => agent.revive())));
  afterAll(() => Promise.all([server, inAlpha, inBeta].map((agent) => agent.dispose())));

  const namesOf = async (agent: AgentProcess, query = ''): Promise<readonly string[]> =>
    (await agent.http.json<readonly Member[]>(`/v1/agent/members${query}`)).map(({ Name }) => Name).sort();

  it('the server sees both agents, and they do not see each other', async () => {
    expect(await server.http.json('/v1/operator/segment')).toEqual(['', 'alpha', 'beta']);
    expect(await namesOf(server, '?segment=_all')).toEqual(['a', 'b', 'server']);
    expect(await namesOf(server)).toEqual(['server']);
    expect(await namesOf(server, '?segment=alpha')).toEqual(['a', 'server']);
    expect(await namesOf(inAlpha)).toEqual(['a', 'server']);
    expect(await namesOf(inBeta, '?segment=_all')).toEqual(['b', 'server']);
    const other = await inAlpha.http.send('GET', '/v1/agent/members?segment=beta');
    expect([other.status, other.text]).toEqual([500, 'segment "beta" not found']);
  });

  it('their nodes are in the catalog with their segment, and healthy', async () => {
    await inBeta.http.until<readonly { Node: string }[]>(
      '/v1/health/state/passing',
      (checks) => new Set(checks.map(({ Node }) => Node)).size === 3,
    );
    await server.http.until<readonly { Node: string; Meta: Member['Tags'] | null }[]>(
      '/v1/catalog/nodes',
      (nodes) => nodes.find(({ Node }) => Node === 'a')?.Meta?.['consul-network-segment'] === 'alpha',
    );
  });

  it('a query looks for services in the segment of the agent that was asked', async () => {
    const query = {
      Name: '',
      Template: { Type: 'name_prefix_match' },
      Service: { Service: '${name.full}', NodeMeta: { 'consul-network-segment': '${agent.segment}' } },
    };
    await server.http.send('POST', '/v1/query', JSON.stringify(query));
    for (const agent of [inAlpha, inBeta]) await agent.http.put('/v1/agent/service/register', { Name: 'web' });
    for (const agent of [inAlpha, inBeta])
      await eventually(`the instance near ${agent.name}`, async () => {
        const { status, text } = await agent.http.send('GET', '/v1/query/web/execute');
        if (status !== 200) return false;
        const { Nodes } = JSON.parse(text) as {
          readonly Nodes: readonly { readonly Node: { readonly Node: string } }[];
        };
        return Nodes.length === 1 && Nodes[0]!.Node.Node === agent.name;
      });
  });

  it('an event reaches all agents, and every segment has the keys', async () => {
    await inAlpha.http.send('PUT', '/v1/event/fire/deploy', '1');
    for (const agent of [server, inAlpha, inBeta])
      await eventually(`${agent.name} knows the event`, async () => {
        const events = await agent.http.json<readonly { Name: string }[]>('/v1/event/list');
        return events.length === 1 && events[0]!.Name === 'deploy';
      });
    const rings = await server.http.json<readonly object[]>('/v1/operator/keyring?local-only=true');
    expect(rings).toMatchObject([
      { Segment: '', NumNodes: 1 },
      { Segment: 'alpha', NumNodes: 2 },
      { Segment: 'beta', NumNodes: 2 },
    ]);
  });

  it('an agent that joins the wrong segment is refused, and both sides log the reason', async () => {
    const stranger = await AgentProcess.create('c', {
      ...{ encrypt: KEY, segment: 'gamma' },
      ...{ retry_join: [`127.0.0.1:${ports[1]}`], retry_interval: '1s' },
    });
    try {
      stranger.start();
      await stranger.process.prints(/Member 'server' part of wrong segment 'beta', this one is 'gamma'/);
      await server.process.prints(/Member 'c' part of wrong segment 'gamma', this one is 'beta'/);
      expect(await namesOf(server, '?segment=_all')).toEqual(['a', 'b', 'server']);
    } finally {
      await stranger.dispose();
    }
  });

  it('an agent that leaves is removed from the catalog', async () => {
    for (const agent of [server, inAlpha, inBeta]) await agent.registered();
    await inBeta.http.send('PUT', '/v1/agent/leave');
    await server.http.until<object[]>('/v1/catalog/nodes', ({ length }) => length === 2);
    await inBeta.process.exited;
  });
});
