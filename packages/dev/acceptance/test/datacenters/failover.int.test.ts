import { type AgentProcess, eventually, freshResolver, type HttpClient } from '@tribune/testkit';
import { Federation } from '../../src/federation';
import { SteadyRequests } from '../../src/workload/steady-requests';
import { speedGoal } from '../../src/speed-goal';

interface Execution {
  readonly Datacenter: string;
  readonly Nodes: readonly unknown[];
}

const QUERIES_PER_SECOND = 50;
/** A datacenter that does not answer is passed over after 1.5 s; the way to the next one takes up to 0.2 s. */
const PASSED_OVER_MS = 2_500;

class Executions extends SteadyRequests {
  protected async request(http: HttpClient): Promise<void> {
    const { status, text } = await http.send('GET', '/v1/query/web/execute');
    if (status !== 200 || (JSON.parse(text) as Execution).Nodes.length === 0) this.failures.push(`${status} ${text}`);
  }
}

/** `dc2` is farther away than `dc3`. The service runs in both, and not in `dc1`. */
describe('a service that runs in other datacenters only', () => {
  let federation: Federation;
  let near: AgentProcess;

  const resolve = (name: string) => freshResolver(`${near.host}:${near.ports.dns}`).resolve4(name);
  const execute = (): Promise<Execution> => near.http.json('/v1/query/web/execute');
  const answeredBy = (datacenter: string): Promise<true> =>
    eventually(`an answer of ${datacenter}`, async () => (await execute()).Datacenter === datacenter || undefined);

  beforeAll(async () => {
    federation = await Federation.start({ servers: [1, 1, 3], extraMs: [0, 100, 0] });
    near = federation.first('dc1');
    for (const Datacenter of ['dc2', 'dc3']) {
      const Address = Datacenter === 'dc2' ? '10.0.2.1' : '10.0.3.1';
      await near.http.put('/v1/catalog/register', { Datacenter, Node: 'w', Address, Service: { Service: 'web' } });
    }
    const query = { Name: 'web', Service: { Service: 'web', Failover: { NearestN: 2 } } };
    expect((await near.http.send('POST', '/v1/query', JSON.stringify(query))).status).toBe(200);
  });
  afterAll(() => federation.dispose());

  it('is found in the nearest of them', async () => {
    await eventually('the distances', async () => {
      return (await near.http.json<readonly string[]>('/v1/catalog/datacenters')).join() === 'dc1,dc3,dc2';
    });
    expect((await execute()).Datacenter).toBe('dc3');
    expect(await resolve('web.query.consul')).toEqual(['10.0.3.1']);
    expect(await resolve('web.service.dc2.consul')).toEqual(['10.0.2.1']);
  });

  it('is always found during a rolling restart there', async () => {
    const executions = new Executions([near]).start(QUERIES_PER_SECOND);
    for (const server of federation.datacenters[2]!.servers) {
      await server.process.stop('SIGTERM');
      await server.start().ready();
    }
    await executions.stop();
    expect(executions.failures).toEqual([]);
    await answeredBy('dc3');
  });

  it('is found in the next one while the way to the nearest is cut, and there again by itself', async () => {
    federation.links.cut(2);
    const beganMs = performance.now();
    expect(await execute()).toMatchObject({ Datacenter: 'dc2', Nodes: [{}] });
    speedGoal('the failover in ms', performance.now() - beganMs, PASSED_OVER_MS);
    await eventually('SERVFAIL', () =>
      resolve('web.service.dc3.consul').then(
        () => false,
        ({ code }: NodeJS.ErrnoException) => code === 'ESERVFAIL',
      ),
    );
    expect(await resolve('web.service.dc2.consul')).toEqual(['10.0.2.1']);
    federation.links.heal(2);
    await answeredBy('dc3');
    await eventually('DNS', async () => (await resolve('web.service.dc3.consul'))[0] === '10.0.3.1');
  });
});
