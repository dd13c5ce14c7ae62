import { decode, encode, type StringAnswer } from 'dns-packet';
import type { DnsSettings } from './options';
import { exchange, MemoryCatalog, registration, startGateway } from './testing';

const QUERIES = 300;
const QUERY = encode({ id: 1, type: 'query', questions: [{ name: 'web.service.consul', type: 'A' }] });

/** Returns how often each address comes first, in tenths. The gateway's random numbers have a seed. */
async function sharesWith(settings: Partial<DnsSettings>): Promise<number[]> {
  const catalog = new MemoryCatalog();
  const instances = [
    { address: '10.0.0.1', weights: { passing: 3, warning: 1 } },
    { address: '10.0.0.1', weights: { passing: 4, warning: 1 } },
    { address: '10.0.0.2', weights: { passing: 2, warning: 1 } },
    { address: '10.0.0.3', weights: { passing: 50, warning: 1 }, checks: ['warning'] },
  ];
  for (const [at, instance] of instances.entries())
    await catalog.register(registration('web', { id: `web-${at}`, ...instance }));
  const test = await startGateway({ settings }, catalog);
  const firsts: string[] = [];
  for (let i = 0; i < QUERIES; i++) {
    const { answers } = decode(await exchange(test.gateway.port, QUERY));
    const answer = (answers as StringAnswer[]).map(({ data }) => data);
    expect(new Set(answer).size).toBe(settings.aRecordLimit ?? 3);
    firsts.push(answer[0]!);
  }
  await test.stop();
  return [1, 2, 3].map((last) => Math.round((10 * firsts.filter((one) => one.endsWith(`.${last}`)).length) / QUERIES));
}

test('by default, weights do not change the order of addresses', async () => {
  for (const share of await sharesWith({})) expect([3, 4]).toContain(share);
});

test.each([{}, { aRecordLimit: 1 }])('with %j, an address comes first by the weight of its instances', async (more) => {
  expect(await sharesWith({ orderByWeight: true, ...more })).toEqual([7, 2, 1]);
});
