import { type AgentProcess, eventually, type HttpClient } from '@tribune/testkit';
import { Federation } from '../../src/federation';
import { SteadyRequests } from '../../src/workload/steady-requests';
import { speedGoal } from '../../src/speed-goal';

const READS_PER_SECOND = 200;
/** Until a request notices that the way is cut: three seconds for its connection, then two for each server. */
const NOTICED_MS = 12_000;
/** Long enough for a connection to be given up, and for a new leader. */
const PAUSED_MS = 5_000;
/** A member's status in the HTTP API. */
const FAILED = 4;
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Reads a key of another datacenter at a constant rate. */
class RemoteReads extends SteadyRequests {
  protected async request(http: HttpClient): Promise<void> {
    const answer = await http.send('GET', '/v1/kv/color?raw&dc=dc2').catch((error: Error) => error);
    if (!('status' in answer)) this.failures.push(answer.message);
    else if (answer.text !== 'blue') this.failures.push(`${answer.status} ${answer.text}`);
  }
}

describe('between datacenters', () => {
  let federation: Federation;
  let near: AgentProcess;
  const timed = async (server: AgentProcess, path: string): Promise<{ ms: number; status: number; text: string }> => {
    const beganMs = performance.now();
    const { status, text } = await server.http.send('GET', path);
    return { ms: performance.now() - beganMs, status, text };
  };

  beforeAll(async () => {
    // One client sends all requests, also those that wait for a new leader.
    const limits = { http_max_conns_per_client: 2_000 };
    // Gossip notices a cut within seconds instead of a minute.
    const gossip_wan = { probe_interval: '500ms', probe_timeout: '300ms', suspicion_mult: 2 };
    const settings = { limits, gossip_wan };
    federation = await Federation.start({ servers: [3, 3, 3], settings });
    near = federation.first('dc1');
    await near.http.put('/v1/kv/color?dc=dc2', 'blue');
  });
  afterAll(() => federation.dispose());

  it('a rolling restart of the servers there is not noticed', async () => {
    const reads = new RemoteReads([near]).start(READS_PER_SECOND);
    for (const server of federation.datacenters[1]!.servers) {
      await server.process.stop('SIGTERM');
      await server.start().ready();
      await eventually('all servers are healthy', async () => {
        return (await server.http.send('GET', '/v1/operator/autopilot/health')).status === 200;
      });
    }
    await reads.stop();
    expect(reads.failures).toEqual([]);
    expect(reads.total).toBeGreaterThan(READS_PER_SECOND);
  });

  it('servers there that hang delay reads, and fail none', async () => {
    const reads = new RemoteReads([near]).start(READS_PER_SECOND);
    for (const server of federation.datacenters[1]!.servers) {
      server.process.signal('SIGSTOP');
      await sleep(PAUSED_MS);
      server.process.signal('SIGCONT');
      await server.ready();
    }
    await reads.stop();
    expect(reads.failures).toEqual([]);
  });

  it('with the way cut, each side works, requests to the other end soon, and pass again by themselves', async () => {
    const { headers } = await near.http.send('GET', '/v1/kv/color?dc=dc2');
    const blocking = timed(near, `/v1/kv/color?dc=dc2&wait=5m&index=${headers['x-consul-index'] as string}`);
    await sleep(500);
    federation.links.cut(1);
    const first = await timed(near, '/v1/kv/color?raw&dc=dc2');
    expect([first.status, first.text]).toEqual([500, expect.stringMatching(/^rpc error .*(i\/o timeout|EOF)$/)]);
    speedGoal('the first error in ms', first.ms, NOTICED_MS);
    expect(await blocking).toMatchObject({ status: 500 });
    const later = await timed(near, '/v1/kv/color?raw&dc=dc2');
    expect(later.text).toMatch(/^rpc error getting client: failed to get conn: dial tcp [\d.:]+: i\/o timeout$/);
    speedGoal('a later error in ms', later.ms, 100);
    for (const server of federation.all) await server.http.put(`/v1/kv/own/${server.name}`, 'x');
    await eventually('gossip has noticed it', async () => {
      const members = await near.http.json<readonly { readonly Status: number }[]>('/v1/agent/members?wan=1');
      return members.filter(({ Status }) => Status === FAILED).length === 3;
    });
    speedGoal('an error for failed servers in ms', (await timed(near, '/v1/kv/color?raw&dc=dc2')).ms, 100);
    federation.links.heal(1);
    const healedMs = performance.now();
    await eventually('an answer', async () => (await timed(near, '/v1/kv/color?raw&dc=dc2')).text === 'blue');
    speedGoal('the recovery in ms', performance.now() - healedMs, 5_000);
    await federation.ready();
    process.stdout.write(`all members are back after ${Math.round(performance.now() - healedMs)} ms\n`);
  });
});
