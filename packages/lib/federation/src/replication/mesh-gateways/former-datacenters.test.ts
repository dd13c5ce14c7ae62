import { seededRandom, silentLogger } from '@tribune/platform';
import { FEDERATION_STATE } from '@tribune/model';
import { LeaderHold, Writes } from '@tribune/replica';
import { LocalState, SimClock } from '@tribune/testkit';
import { ServerWrites } from '../server-writes';
import { FormerDatacenters } from './former-datacenters';

test('the gateways of a datacenter without servers are forgotten after some time', async () => {
  const clock = new SimClock();
  const state = new LocalState(clock);
  const writes = new ServerWrites(
    new Writes(state, new LeaderHold(clock, seededRandom(1), { leaderHoldMs: 0 })),
    state.view,
    { nodeName: 'n1' },
  );
  let names = ['dc1'];
  const datacenters = { names: async () => names };
  const known = (): readonly string[] => state.view.tables.entries.ofKind(FEDERATION_STATE).map(({ name }) => name);
  for (const name of ['dc1', 'dc2', 'dc3'])
    await writes.ask({ type: 'entry-set', kind: FEDERATION_STATE, name, value: '{}' });

  const end = new AbortController();
  const run = new FormerDatacenters({ view: state.view, writes, datacenters, clock, logger: silentLogger }).run(
    end.signal,
  );
  // This server has just started.
  await clock.elapse(60_000);
  names = ['dc1', 'dc3'];
  expect(known()).toEqual(['dc1', 'dc2', 'dc3']);
  await clock.elapse(3_600_000);
  expect(known()).toEqual(['dc1', 'dc3']);
  end.abort();
  await run;
});
