import { type AgentProcess, Child, eventually, TRIBUNE } from '@tribune/testkit';
import { Federation } from '../../src/federation';
import { speedGoal } from '../../src/speed-goal';

/** Three datacenters with one server each. `dc2` is 50 ms away from `dc1`, and `dc3` 150 ms. */
describe('requests to another datacenter', () => {
  let federation: Federation;
  let near: AgentProcess;
  let far: AgentProcess;

  beforeAll(async () => {
    federation = await Federation.start({ servers: [1, 1, 1], extraMs: [0, 0, 100] });
    near = federation.first('dc1');
    far = federation.first('dc2');
  });
  afterAll(() => federation.dispose());

  const value = async (server: AgentProcess, path: string): Promise<string> => {
    const { status, text } = await server.http.send('GET', path);
    return status === 200 ? text : `${status}`;
  };

  /** The command line, with the server of the first datacenter. */
  async function tribune(...words: readonly string[]): Promise<string> {
    const address = `-http-addr=${near.host}:${near.ports.http}`;
    const [command, ...rest] = words;
    const child = new Child('tribune', [TRIBUNE, command!, ...rest.slice(0, 1), address, ...rest.slice(1)]);
    const { code } = await child.ended;
    expect([code, code === 0 ? '' : child.output]).toEqual([0, '']);
    return child.output;
  }

  it('every datacenter knows the others, the nearest first', async () => {
    await eventually('the distances', async () => {
      return (await near.http.json<readonly string[]>('/v1/catalog/datacenters')).join() === 'dc1,dc2,dc3';
    });
    await eventually('coordinates of all servers', async () => {
      const maps = await near.http.json<readonly { readonly Datacenter: string }[]>('/v1/coordinate/datacenters');
      return JSON.stringify(maps.map(({ Datacenter }) => Datacenter)) === '["dc1","dc2","dc3"]';
    });
    const rtt = await tribune('rtt', '-wan', `${near.name}.dc1`, `${far.name}.dc2`);
    expect(Number(/rtt: ([\d.]+) ms/.exec(rtt)![1])).toBeGreaterThan(10);
  });

  it('keys are written and read there', async () => {
    expect(await near.http.put('/v1/kv/color?dc=dc2', 'blue')).toBe('true');
    expect([await value(near, '/v1/kv/color?raw&dc=dc2'), await value(far, '/v1/kv/color?raw')]).toEqual([
      'blue',
      'blue',
    ]);
    expect([await value(near, '/v1/kv/color'), await value(near, '/v1/kv/color?dc=dc3')]).toEqual(['404', '404']);
    expect(await tribune('kv', 'get', '-datacenter=dc2', 'color')).toBe('blue\n');
  });

  it('a blocking query ends as soon as something changes there', async () => {
    const { headers } = await near.http.send('GET', '/v1/kv/color?dc=dc2');
    const waiting = near.http.send(
      'GET',
      `/v1/kv/color?raw&dc=dc2&wait=30s&index=${headers['x-consul-index'] as string}`,
    );
    await new Promise((resolve) => setTimeout(resolve, 200));
    const beganMs = performance.now();
    await far.http.put('/v1/kv/color', 'red');
    expect((await waiting).text).toBe('red');
    speedGoal('the wake-up in ms', performance.now() - beganMs, 1_000);
  });

  it('a lock is held there by a session that was created from here', async () => {
    const { ID } = JSON.parse(await near.http.put('/v1/session/create?dc=dc2', { Node: far.name, TTL: '10s' })) as {
      ID: string;
    };
    expect(await near.http.put(`/v1/kv/lock?dc=dc2&acquire=${ID}`, 'x')).toBe('true');
    expect(await far.http.json('/v1/kv/lock')).toMatchObject([{ Session: ID }]);
    expect(await near.http.put(`/v1/session/renew/${ID}?dc=dc2`)).toContain(ID);
    await near.http.put(`/v1/session/destroy/${ID}?dc=dc2`);
    expect((await far.http.json<readonly { Session?: string }[]>('/v1/kv/lock'))[0]!.Session).toBeUndefined();
  });

  it('a transaction is carried out there', async () => {
    const set = { KV: { Verb: 'set', Key: 'txn', Value: Buffer.from('1').toString('base64') } };
    expect(JSON.parse(await near.http.put('/v1/txn?dc=dc2', [set]))).toMatchObject({ Errors: null });
    expect(await value(far, '/v1/kv/txn?raw')).toBe('1');
  });

  it('services are registered by naming their datacenter, and found there', async () => {
    const web = { Datacenter: 'dc2', Node: 'web-1', Address: '10.2.0.1', Service: { Service: 'web', Port: 80 } };
    await near.http.put('/v1/catalog/register', web);
    expect(await near.http.json('/v1/health/service/web?dc=dc2')).toMatchObject([{ Node: { Datacenter: 'dc2' } }]);
    expect(await near.http.json('/v1/internal/ui/services?dc=dc2')).toEqual(
      expect.arrayContaining([expect.objectContaining({ Name: 'web' })]),
    );
    expect(await near.http.json('/v1/internal/ui/nodes?dc=dc3')).toMatchObject([
      { Node: federation.first('dc3').name },
    ]);
  });

  it('an event is fired there only', async () => {
    await near.http.put('/v1/event/fire/deploy?dc=dc2', 'v2');
    const events = (server: AgentProcess) => server.http.json<readonly { readonly Name: string }[]>('/v1/event/list');
    await eventually('the event', async () => (await events(far)).some(({ Name }) => Name === 'deploy'));
    expect(await events(near)).toEqual([]);
  });

  it('a snapshot is taken there and restored there', async () => {
    const file = `${near.folder}/backup.snap`;
    expect(await tribune('snapshot', 'save', '-datacenter=dc2', file)).toContain('Saved and verified snapshot');
    await far.http.put('/v1/kv/color', 'lost');
    await tribune('snapshot', 'restore', '-datacenter=dc2', file);
    await eventually('the old value', async () => (await value(far, '/v1/kv/color?raw')) === 'red');
    expect(await value(near, '/v1/kv/color')).toBe('404');
  });

  it('the other datacenters are unknown by any other name', async () => {
    expect(await near.http.send('GET', '/v1/kv/x?dc=dc9')).toMatchObject({
      status: 500,
      text: 'No path to datacenter',
    });
  });
});
