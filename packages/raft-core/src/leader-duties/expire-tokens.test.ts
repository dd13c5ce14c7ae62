import { ACL_KINDS, tokenEntry } from '@tribune/acl';
import { formatTime } from '@tribune/http-api';
import { DutyWorld } from '../testing/duty-world';
import { ExpireTokens } from './expire-tokens';

const MINUTE_MS = 60_000;

function addToken(world: DutyWorld, accessor: string, lifeMs?: number): void {
  const time = (ms: number): string => formatTime(world.clock.wallMs() + ms);
  const entry = tokenEntry({
    AccessorID: accessor,
    SecretID: `secret of ${accessor}`,
    Description: '',
    Local: false,
    CreateTime: time(0),
    ...(lifeMs !== undefined && { ExpirationTime: time(lifeMs) }),
  });
  world.apply({ type: 'entry-set', ...entry });
}

it('a token is deleted when it has expired, also by a later leader', async () => {
  const world = new DutyWorld();
  const tokens = (): number => world.machine.view.tables.entries.ofKind(ACL_KINDS.token).length;
  const duty = new ExpireTokens(world.collaborators);
  addToken(world, 'before', MINUTE_MS);
  addToken(world, 'forever');
  world.apply({ type: 'entry-set', kind: ACL_KINDS.token, name: 'damaged', value: '{"ExpirationTime"' });
  duty.begin();
  addToken(world, 'after', 2 * MINUTE_MS);
  await world.settle(MINUTE_MS - 1_000);
  expect(tokens()).toBe(4);
  await world.settle(3_000);
  expect(tokens()).toBe(3);
  duty.end();
  await world.settle(2 * MINUTE_MS);
  expect(tokens()).toBe(3);
  world.failing = 'no quorum';
  duty.begin();
  await world.settle(2_000);
  world.failing = '';
  await world.settle(2_000);
  expect(tokens()).toBe(2);
  expect(world.proposals('entry-delete')).toHaveLength(4);
  duty.end();
});
