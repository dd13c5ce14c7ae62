import { eventually } from '@tribune/testkit';
import { ServerCluster } from '../src/server-cluster';

const NOTES = 'x'.repeat(500_000);
/** The default heap of the other server would hold all of these. */
const CHECKS_MAX = 400;

test('a cluster refuses writes before its smallest heap is used up, restarts, and takes writes after deletions', async () => {
  const cluster = await ServerCluster.start(2, {
    prepare: ([small]) => void small!.surround({ NODE_OPTIONS: '--max-old-space-size=160' }),
  });
  try {
    const [small, large] = cluster.servers;
    const send = (action: string, body: object) =>
      large!.http.send('PUT', `/v1/catalog/${action}`, JSON.stringify({ Node: 'n', Address: '192.0.2.1', ...body }));
    const register = (CheckID: string) => send('register', { Check: { CheckID, Name: 'c', Notes: NOTES } });
    const stored: string[] = [];
    let [tried, isFull] = [0, false];
    const fill = async (): Promise<void> => {
      while (!isFull && tried < CHECKS_MAX) {
        const id = `c${tried++}`;
        const { status, text } = await register(id);
        if (status === 200) stored.push(id);
        isFull ||= text.startsWith('the memory of the server is nearly full');
      }
    };
    await Promise.all(Array.from({ length: 16 }, fill));
    expect([isFull, stored.length > 20]).toEqual([true, true]);
    expect((await small!.http.send('GET', '/v1/internal/ui/nodes')).status).toBe(503);
    expect((await large!.http.send('GET', '/v1/internal/ui/nodes')).status).toBe(200);
    expect((await small!.http.send('GET', '/v1/catalog/nodes')).status).toBe(200);

    await small!.kill();
    small!.start();
    await cluster.ready();
    for (const CheckID of stored) expect((await send('deregister', { CheckID })).status).toBe(200);
    // The servers measure their memory only for a write, so further checks arrive until one is accepted.
    await eventually('a new check', async () => (await register(`c${tried++}`)).status === 200);
    expect(small!.isRunning).toBe(true);
  } finally {
    await cluster.dispose();
  }
});
