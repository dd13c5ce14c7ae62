import { lastUse, serverTokenCommand, tokenEntry, TOKEN_USES, type TokenUse } from '@tribune/acl';
import { LocalState, SimClock } from '@tribune/testkit';
import { TokenUseReport } from './token-use-report';

const MINUTE_MS = 60_000;
const ACCESSOR = 'a0000000-0000-0000-0000-000000000001';
const place = { node: 'n1', address: '10.0.0.1' };

test('a token that is used all the time costs one write an hour, and its last use is not lost', async () => {
  const clock = new SimClock();
  const state = new LocalState(clock);
  state.apply(serverTokenCommand('the servers themselves'));
  const token = {
    AccessorID: ACCESSOR,
    SecretID: 's',
    Description: '',
    Local: false,
    CreateTime: '2026-01-01T00:00:00Z',
  };
  state.apply({ type: 'entry-set', ...tokenEntry(token) });
  let uses: readonly TokenUse[] = [{ accessor: ACCESSOR, place }];
  const report = new TokenUseReport({ access: { takeUses: () => uses }, view: state.view, state, clock, node: 'n1' });
  await report.start();
  const stored = () => state.view.tables.entries.get(TOKEN_USES, 'a');
  await clock.elapse(MINUTE_MS);
  const first = stored()!.modifyIndex;
  expect(lastUse(state.view.tables, ACCESSOR)).toEqual({ atMs: clock.wallMs(), place });
  await clock.elapse(59 * MINUTE_MS);
  expect(stored()!.modifyIndex).toBe(first);
  await clock.elapse(MINUTE_MS);
  expect(stored()!.modifyIndex).toBeGreaterThan(first);
  uses = [];
  const last = stored();
  await clock.elapse(180 * MINUTE_MS);
  expect(stored()).toBe(last);
  await report.stop();
  state.stop();
});
