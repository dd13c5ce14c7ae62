import { seededRandom } from '@tribune/platform';
import { ownChange } from '@tribune/protocol';
import { LeaderHold, Writes } from '@tribune/replica';
import { LocalState, SimClock } from '@tribune/testkit';
import { keyRule } from '../../testing/replication-rule';
import type { KeyStore } from '../../datacenters/remote-state';
import { KeyCopier } from './key-copier';

/** A datacenter with these keys. */
function storeWith(datacenter: string, ...keys: readonly string[]): KeyStore {
  const clock = new SimClock();
  const state = new LocalState(clock);
  const writes = new Writes(state, new LeaderHold(clock, seededRandom(1), { leaderHoldMs: 0 }));
  for (const key of keys)
    state.apply({ type: 'kv', operation: { verb: 'set', key, value: Buffer.from('x'), flags: 0n } });
  return {
    datacenter,
    view: state.view,
    write: (command) => writes.ask(command, { token: '', origin: ownChange('n1') }),
  };
}

test.each([
  ['all keys', true, ['a', 'b'], ['all below app/']],
  ['some keys', false, ['a'], ['all below app/', 'app/a', 'app/b']],
])(
  'with a token that may read %s, those that the source hides are not deleted',
  async (_case, all, gone, questions) => {
    const asked: string[] = [];
    const readable = {
      areAll: async (prefix: string) => asked.push(`all below ${prefix}`) > 0 && all,
      include: async (key: string) => asked.push(key) > 0 && key === 'app/a',
    };
    const destination = storeWith('dc2', 'app/a', 'app/b');
    const synced = { get: () => undefined, set: () => undefined };
    const copier = new KeyCopier(keyRule({ prefix: 'app/' }), {
      stores: { source: storeWith('dc1'), destination },
      synced,
      readable,
    });
    const changes = await Promise.all(['a', 'b'].map((name) => copier.copy(name)));
    expect(changes.flatMap((change) => change?.key ?? [])).toEqual(gone.map((name) => `app/${name}`));
    expect(['a', 'b'].filter((name) => !destination.view.tables.kv.get(`app/${name}`))).toEqual(gone);
    expect(asked).toEqual(questions);
  },
);
