import { silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { LOST_MS, PeerStreams } from './peer-streams';

test.each([
  [undefined, true],
  [{ nodeName: 'a', process: 'second' }, undefined],
  [{ nodeName: 'b', process: 'second' }, undefined],
])('a lost stream fails its peering unless another process has opened one: %j', async (successor, isFailing) => {
  const clock = new SimClock();
  let row = { ID: 'id', State: 'ACTIVE', stream: { secret: 's' } };
  const rows = { change: async (_id, edit) => void (row = edit(row) ?? row) };
  const streamsOf = (options) => new PeerStreams(options, rows, { clock, logger: silentLogger });
  const former = streamsOf({ nodeName: 'a', process: 'first' });
  await former.opened(row);
  if (successor) await streamsOf(successor).opened(row);
  await Promise.all([former.lost('id'), clock.elapse(LOST_MS)]);
  expect(row.isFailing).toBe(isFailing);
});
