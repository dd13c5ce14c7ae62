import { Metrics, silentLogger, systemClock } from '@tribune/platform';
import { COST_METRICS, fairnessOf } from './fairness';

const ORIGIN = { node: 'web-1', address: '' };

test('work without a turn is reported with its recent cost, however long ago the last report was', async () => {
  let nowMs = 0;
  const [clock, metrics] = [{ ...systemClock, monotonicMs: () => nowMs }, new Metrics()];
  const fairness = fairnessOf({ clock, metrics, logger: silentLogger });
  const costs = async () => (await metrics.read([COST_METRICS.cost]))[0]!.values;
  await costs();
  nowMs += 600_000;
  fairness.charge({ token: 'secret', accessor: 'proxy', origin: ORIGIN, verb: 'xDS', route: 'update', ms: 1_000 });
  expect((await costs())[0]).toMatchObject({
    labels: { token: 'proxy', client: 'agent web-1', route: 'xDS update' },
    value: expect.closeTo(0.1, 2) as number,
  });
  expect(fairness.tryStart(fairness.accountOf('secret', ORIGIN, 'GET', '/v1/kv/'), 0)).toBeDefined();
});

describe('identity', () => {
  const HERE = { node: 'web-1', address: '10.0.0.1' };
  const LARGE = { bytes: 400_000, heldBytes: 0, isAbandoned: () => false };
  const nextTurn = () => new Promise(setImmediate);

  /** Returns the queue of a client agent, which knows a valid token once it has asked about it. */
  function clientAgent() {
    const clock = { ...systemClock, monotonicMs: () => 0, setTimer: () => ({ cancel: jest.fn() }) };
    const fairness = fairnessOf({ clock, metrics: new Metrics(), logger: silentLogger });
    const [known, asked, begun] = [new Set<string>(), [] as string[], [] as string[]];
    fairness.verifyTokensWith({
      knows: (token) => known.has(token),
      async accessorOf(token) {
        asked.push(token);
        await nextTurn();
        if (token.startsWith('valid')) known.add(token);
        return known.has(token) ? 'accessor' : '';
      },
    });
    const send = (token: string, origin = HERE): void => {
      const account = fairness.accountOf(token, origin, 'PUT', '/v1/kv/');
      if (fairness.tryStart(account, LARGE.bytes)) begun.push(token);
      else void fairness.wait(account, token, LARGE).then(() => begun.push(token));
    };
    return { send, asked, begun };
  }

  test('invented tokens share the turn of their address, and cause few lookups', async () => {
    const { send, asked, begun } = clientAgent();
    for (let at = 0; at < 1_000; at++) send(`invented-${at}`);
    expect(asked).toHaveLength(16);
    send('', { ...HERE, address: '10.0.0.2' });
    for (let turn = 0; turn < 3; turn++) await nextTurn();
    expect(begun).toEqual(['invented-0', 'invented-1', 'invented-2', 'invented-3', '']);
  });

  test('a valid token leaves the line of its address once a server has confirmed it', async () => {
    const { send, asked, begun } = clientAgent();
    for (let at = 0; at < 100; at++) send('invented');
    send('valid');
    for (let turn = 0; turn < 4; turn++) await nextTurn();
    expect(begun.slice(4)).toEqual(['valid']);
    expect(asked).toEqual(['invented', 'valid']);
  });
});
