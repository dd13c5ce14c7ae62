import { join } from 'node:path';
import { Child, eventually, HttpClient, residentMiB } from '@tribune/testkit';
import { Federation } from '../../src/federation';
import { speedGoal } from '../../src/speed-goal';

const ECHO =
  "require('node:net').createServer((socket) => socket.setNoDelay(true).pipe(socket)).listen(7, () => console.log('ready'))";
const THROUGHPUT_MS = 5_000;
const CLIENTS = 64;
const WAITING = 1_000;

/** The limits hold on overloaded machines. */
describe('what requests to another datacenter cost', () => {
  let federation: Federation;
  const stops: (() => Promise<void>)[] = [];
  const print = (line: string): void => void process.stdout.write(`${line}\n`);

  beforeAll(async () => {
    // Clients can also go to the other datacenter directly.
    const addresses = { http: '0.0.0.0' };
    const settings = { addresses, limits: { http_max_conns_per_client: 10_000 } };
    federation = await Federation.start({ servers: [1, 1], settings });
    await federation.first('dc2').http.put('/v1/kv/color', 'blue');
    await federation.first('dc1').http.put('/v1/kv/own', 'x');
  });
  afterEach(() => Promise.all(stops.splice(0).map((stop) => stop())));
  afterAll(() => federation.dispose());

  it('a read takes little more than a round trip', async () => {
    const { links } = federation;
    const { host, ports } = federation.first('dc1');
    const echo = new Child('echo', ['-e', ECHO], {}, links.within(1));
    stops.push(() => echo.stop('SIGKILL'));
    await echo.prints(/ready/);
    const program = join(__dirname, 'programs/round-trips.cjs');
    const there = links.place(1, 0).bind;
    const other = `${there}:${federation.first('dc2').ports.http}`;
    const words = [there, `${host}:${ports.http}`, other, '200'];
    const client = new Child('client', [program, ...words], {}, links.within(0));
    expect([(await client.ended).code, client.output]).toEqual([0, expect.any(String)]);
    const medians = JSON.parse(client.output) as Record<'alone' | 'amongOthers', Record<'direct' | 'passedOn', number>>;
    print(`median ms: ${client.output.trim()}`);
    for (const { passedOn, direct } of Object.values(medians))
      speedGoal('the cost of forwarding in ms', passedOn - direct, 10);
  });

  it('many requests share one connection', async () => {
    const { host, ports } = federation.first('dc1');
    const http = new HttpClient(ports.http, undefined, host);
    const endMs = performance.now() + THROUGHPUT_MS;
    let answers = 0;
    const client = async (): Promise<void> => {
      for (; performance.now() < endMs; answers++)
        expect((await http.send('GET', '/v1/kv/color?raw&dc=dc2')).text).toBe('blue');
    };
    await Promise.all(Array.from({ length: CLIENTS }, client));
    http.close();
    print(`${CLIENTS} clients: ${Math.round((answers / THROUGHPUT_MS) * 1000)} reads/s`);
    expect(answers).toBeGreaterThan(500);
  });

  it.each([
    ['the same', () => 'same'],
    ['different ones', (i: number) => `key-${i}`],
  ])('a thousand blocking queries: %s', async (what, keyOf) => {
    const [near, far] = [federation.first('dc1'), federation.first('dc2')];
    const waitingThere = async (): Promise<number> => {
      const { text } = await far.http.send('GET', '/metrics');
      return Number(/^tribune_catalog_api_blocking_queries\S* (\d+)$/m.exec(text)?.[1]);
    };
    const http = new HttpClient(near.ports.http, undefined, near.host);
    const before = residentMiB(near.process.pid);
    const waiting = Array.from({ length: WAITING }, (_, i) =>
      http.send('GET', `/v1/kv/${keyOf(i)}?dc=dc2&index=1000000&wait=60s`).catch(() => undefined),
    );
    const expected = what === 'the same' ? 1 : WAITING;
    await eventually('the queries wait there', async () => (await waitingThere()) === expected);
    print(
      `${WAITING} blocking queries for ${what}: ${expected} there, ${(residentMiB(near.process.pid) - before).toFixed(1)} MiB here`,
    );
    http.close();
    await Promise.all(waiting);
    await eventually('nobody waits there', async () => (await waitingThere()) === 0);
  });
});
