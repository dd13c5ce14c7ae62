import { seededRandom, silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { PeerDialer } from './dialer';

test('a server exports nothing before its view is current', async () => {
  const noLeader = new Error('No cluster leader');
  const streams = { rows: { view: {}, current: () => Promise.reject(noLeader) }, hold: jest.fn() };
  const ports = { clock: new SimClock(), random: seededRandom(1), logger: silentLogger, ownGateways: () => [] };
  const dialer: any = new PeerDialer('dc1', streams as any, ports);
  expect(await dialer.dial({ stream: {} }, 'peer', new AbortController().signal)).toBe(noLeader);
  expect(streams.hold).not.toHaveBeenCalled();
});
