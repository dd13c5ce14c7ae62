import { KEY_RULES } from '@tribune/model';
import { Approvals } from '../server/key-rules/approvals';
import { StoredRules } from '../server/key-rules/stored-rules';
import { DutyWorld, nodeCommand, sessionCommand } from '../testing/duty-world';
import { ReleaseRuledLocks } from './release-ruled-locks';

it.each(['before', 'after'])(
  'the end of a session deletes no key whose rule was written %s the election',
  async (when) => {
    const world = new DutyWorld();
    const { view } = world.machine;
    const duty = new ReleaseRuledLocks(
      new Approvals(view, new StoredRules(view), { isEnabled: true }),
      world.collaborators,
    );
    world.apply(nodeCommand('n'));
    world.apply(sessionCommand('deletes', { behavior: 'delete' }));
    world.apply(sessionCommand('releases'));
    for (const [key, session] of Object.entries({ 'shop/a': 'deletes', 'shop/b': 'releases', other: 'deletes' }))
      world.apply({ type: 'kv', operation: { verb: 'lock', key, value: Buffer.from('5'), flags: 7n, session } });
    if (when === 'after') duty.begin();
    const value = JSON.stringify({ Name: 'shop', Keys: 'shop/', NeedsApproval: true });
    world.apply({ type: 'entry-set', kind: KEY_RULES, name: 'shop', value });
    if (when === 'before') duty.begin();
    await world.settle();
    world.apply({ type: 'session-destroy', id: 'deletes' });
    const left = view.tables.kv
      .withPrefix('')
      .map((one) => [one.key, Buffer.from(one.value).toString(), one.flags, one.session]);
    expect(left).toEqual([
      ['shop/a', '5', 7n, ''],
      ['shop/b', '5', 7n, 'releases'],
    ]);
  },
);
