import { PassThrough } from 'node:stream';
import { harness } from '@tribune/state-store/testing';
import { SimClock } from '@tribune/testkit';
import { IncomingMessages } from './incoming-messages';
import { PeerStream } from './peer-stream';

test.each([
  [false, 'the peer has not answered within ten seconds'],
  [true, undefined],
])('a dialer waits ten seconds for the first message (it arrives: %s)', async (answers, expected) => {
  const clock = new SimClock();
  const call = Object.assign(new PassThrough({ objectMode: true }), { write: () => true });
  const role = { kind: 'dialer', peerId: 'id', secret: 's', datacenter: 'dc1' };
  const exports = () => ({ resources: [], watch: [] });
  const ports = { view: harness().machine.view, clock, exports, servers: async () => [], opened: () => undefined };
  let problem;
  new PeerStream(call, new IncomingMessages(call), role, ports).run().catch((error) => (problem = error.message));
  if (answers) call.push({ heartbeat: {} });
  await clock.elapse(9_000);
  expect(problem).toBeUndefined();
  await clock.elapse(2_000);
  expect(problem).toBe(expected);
});
