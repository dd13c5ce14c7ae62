import { eventually, freePort } from '@tribune/testkit';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

const REQUESTS = 400;

it('requests stay in their zone, and move to the next one by degrees', async () => {
  const mesh = await Mesh.start();
  const port = await freePort();
  const client = new Requests(port);
  try {
    await mesh.entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' });
    await mesh.entry({ Kind: 'service-resolver', Name: 'api', PrioritizeByLocality: { Mode: 'failover' } });
    for (const [id, zone] of [
      ['near-1', 'a'],
      ['near-2', 'a'],
      ['far', 'b'],
    ] as const)
      await mesh.add({ name: 'api', id, zone });
    await mesh.add({ name: 'web', zone: 'a', upstreams: { api: port } });
    const answers = async (): Promise<Readonly<Record<string, number>>> =>
      Object.fromEntries(await client.many(REQUESTS));
    await eventually(
      'both of the zone',
      async () =>
        Object.keys(await answers())
          .sort()
          .join() === 'near-1,near-2',
    );

    await mesh.setHealth('near-1', 'critical');
    await eventually('the other zone', async () => (await answers())['far'] !== undefined);
    await eventually('no request for the failed one', async () => (await answers())['near-1'] === undefined);
    const { far = 0, 'near-2': near = 0 } = await answers();
    expect(far + near).toBe(REQUESTS);
    expect(far / REQUESTS).toBeGreaterThan(0.2);
    expect(far / REQUESTS).toBeLessThan(0.4);

    await mesh.setHealth('near-2', 'critical');
    await eventually('all in the other zone', async () => (await answers())['far'] === REQUESTS);
  } finally {
    client.close();
    await mesh.stop();
  }
});
