import { eventually } from '@tribune/testkit';
import { rotateKeysUnderLoad } from '../src/testing/key-rotation';
import { RelayedPool } from '../src/testing/relayed-pool';

/** Short versions of the runs `packet-loss` and `key-rotation` in `packages/dev/bench`. */
describe('a pool over real sockets with faults', () => {
  it.concurrent.each([
    ['30 % of all packets are lost', 0.3],
    ['UDP is blocked and TCP works', 1],
  ])('reports no false failures while %s', async (_, loss) => {
    const pool = await RelayedPool.open({ agents: 5, profile: 'brisk' });
    try {
      pool.loss = loss;
      await eventually('150 lost packets', async () => pool.lost >= 150);
      expect(pool.changes).toEqual([]);
    } finally {
      await pool.close();
    }
  });

  it.concurrent('rotates its key three times under a load of events without false failures', async () => {
    // With this many retransmissions each operation reaches all members, and it waits three minutes for their responses.
    const reliable = { overrides: { retransmitMult: 12 }, serf: { queryTimeoutMult: 900 } };
    const { flaps, fired } = await rotateKeysUnderLoad({ agents: 5, changes: 3, profile: 'brisk', ...reliable }, 10);
    expect(flaps).toEqual([]);
    expect(fired).toBeGreaterThan(50);
  });
});
