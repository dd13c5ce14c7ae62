import { silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { StreamBalance } from './stream-balance';

function server(streams: number, share: { streams: number; healthyServers: number }, { comeBack = false } = {}) {
  const clock = new SimClock();
  const balance = new StreamBalance(share, { clock, logger: silentLogger });
  const moved: string[] = [];
  const connect = (proxy: string): void =>
    void balance.add({
      proxy,
      move() {
        moved.push(proxy);
        if (comeBack) connect(proxy);
      },
    });
  for (let i = 0; i < streams; i++) connect(`proxy-${i}`);
  return { clock, moved };
}

test('when a server returns, the surplus of the others moves a little at a time', () => {
  const share = { streams: 1_500, healthyServers: 2 };
  const { clock, moved } = server(1_500, share);
  clock.advance(60_000);
  expect(moved).toEqual([]);
  Object.assign(share, { streams: 1_000, healthyServers: 3 });
  clock.advance(1_000);
  expect(moved).toHaveLength(22);
  clock.advance(600_000);
  expect(moved).toHaveLength(400);
});

test('a proxy that cannot use another server is asked only once', () => {
  const { clock, moved } = server(300, { streams: 100, healthyServers: 3 }, { comeBack: true });
  clock.advance(1_800_000);
  expect([moved.length, new Set(moved).size]).toEqual([300, 300]);
});

test.each([
  ['a few streams', 100, 3],
  ['the streams of the only healthy server', 5_000, 1],
])('%s stay', (_, streams, healthyServers) => {
  const { clock, moved } = server(streams, { streams: 10, healthyServers });
  clock.advance(60_000);
  expect(moved).toEqual([]);
});
