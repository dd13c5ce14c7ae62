import { eventually, freePort } from '@tribune/testkit';
import { LastingConnection } from '../../src/mesh/lasting-connection';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

/** Services get new certificates within half a minute, each at a time of its own. */
const RENEWED_MS = 60_000;

interface Configuration {
  readonly Provider: string;
  readonly Config: Readonly<Record<string, unknown>>;
}

/** `web` calls `api` all the time, and has one connection to `db`. */
describe('the root certificate is replaced three times', () => {
  let mesh: Mesh;
  let requests: Requests;
  let connection: LastingConnection;
  let toDb: number;

  beforeAll(async () => {
    mesh = await Mesh.start();
    const toApi = await freePort();
    toDb = await freePort();
    requests = new Requests(toApi);
    await mesh.entry({ Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } });
    await mesh.entry({ Kind: 'service-defaults', Name: 'db', Protocol: 'tcp' });
    await mesh.add({ name: 'api' });
    await mesh.add({ name: 'db' });
    await mesh.add({ name: 'web', upstreams: { api: toApi, db: toDb } });
    await mesh.answers(requests, 'api');
    await mesh.answers(new Requests(toDb), 'db');
    connection = await LastingConnection.open(toDb);
  });
  afterAll(async () => {
    requests.close();
    connection.close();
    await mesh.stop();
  });

  /** Returns when all three proxies present new certificates. */
  async function replaceRoot(PrivateKeyBits: number): Promise<void> {
    const { http } = mesh.agent;
    const all = (): Promise<readonly string[]> => Promise.all(['api', 'db', 'web'].map((id) => mesh.certificateOf(id)));
    const before = await all();
    const { Provider, Config } = await http.json<Configuration>('/v1/connect/ca/configuration');
    await http.put('/v1/connect/ca/configuration', { Provider, Config: { ...Config, PrivateKeyBits } });
    await eventually(
      'new certificates',
      async () => {
        const answer = await connection.ask();
        if (answer !== 'HTTP/1.1 200 OK') throw new Error(`the connection has ended: ${answer}`);
        return (await all()).every((one, place) => one !== before[place]);
      },
      RENEWED_MS,
    );
  }

  it('without a failed request, and the connection lasts', async () => {
    const isOver = new AbortController();
    const counted = requests.until(isOver.signal);
    for (const bits of [384, 256, 384]) await replaceRoot(bits);
    expect(await connection.ask()).toBe('HTTP/1.1 200 OK');
    isOver.abort();
    expect([...(await counted).keys()]).toEqual(['api']);
    const { Roots } = await mesh.agent.http.json<{ readonly Roots: readonly object[] }>('/v1/connect/ca/roots');
    expect(Roots).toHaveLength(4);
  });

  it('and then by force, which ends the connection, unlike the next rotation', async () => {
    const { http } = mesh.agent;
    const Config = { PrivateKeyType: 'ec', PrivateKeyBits: 256 };
    await http.put('/v1/connect/ca/configuration', { Provider: 'consul', Config, ForceWithoutCrossSigning: true });
    expect((await http.json<{ readonly Roots: readonly object[] }>('/v1/connect/ca/roots')).Roots).toHaveLength(1);
    await eventually('the end of the connection', async () => (await connection.ask()) !== 'HTTP/1.1 200 OK');
    await mesh.answers(requests, 'api');
    await mesh.answers(new Requests(toDb), 'db');
    connection.close();
    connection = await LastingConnection.open(toDb);
    await replaceRoot(384);
  });
});
