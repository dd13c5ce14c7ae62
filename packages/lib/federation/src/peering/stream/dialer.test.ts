import { seededRandom, silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { PeerDialer } from './dialer';

const noLeader = new Error('No cluster leader');

test.each([
  ['before its view is current', () => Promise.reject(noLeader), noLeader],
  ['with the secret of an earlier peering', () => Promise.resolve(), undefined],
])('a server exports nothing %s', async (_, current, outcome) => {
  const entry = { value: JSON.stringify({ ID: 'id', stream: { secret: 'new' } }) };
  const streams = { rows: { view: { tables: { entries: { ofKind: () => [entry] } } }, current }, hold: jest.fn() };
  const ports = { clock: new SimClock(), random: seededRandom(1), logger: silentLogger, ownGateways: () => [] };
  const dialer: any = new PeerDialer('dc1', streams as any, ports);
  expect(await dialer.dial({ ID: 'id', stream: { secret: 'old' } }, 'peer', new AbortController().signal)).toBe(
    outcome,
  );
  expect(streams.hold).not.toHaveBeenCalled();
});
