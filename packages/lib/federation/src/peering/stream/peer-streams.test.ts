import { silentLogger } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { LOST_MS, PeerStreams } from './peer-streams';

test.each([
  [undefined, true, undefined],
  [undefined, true, { heardMs: 0 }],
  [undefined, undefined, { heardMs: 1 }],
  [{ nodeName: 'a', process: 'second' }, undefined, undefined],
  [{ nodeName: 'b', process: 'second' }, undefined, undefined],
])(
  'a lost stream fails its peering unless the peer has answered another: %j, %s, %j',
  async (successor, isFailing, next) => {
    const clock = new SimClock();
    let row = { ID: 'id', State: 'ACTIVE', stream: { secret: 's' } };
    const rows = { change: async (_id, edit) => void (row = edit(row) ?? row) };
    const streamsOf = (options) => new PeerStreams(options, rows, { clock, logger: silentLogger });
    const former = streamsOf({ nodeName: 'a', process: 'first' });
    await former.opened(row);
    if (successor) await streamsOf(successor).opened(row);
    if (next) former.open.set('id', next);
    await Promise.all([former.lost('id'), clock.elapse(LOST_MS)]);
    expect(row.isFailing).toBe(isFailing);
  },
);
