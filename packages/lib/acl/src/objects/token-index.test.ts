import { seededRandom } from '@tribune/platform';
import { encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { ACL_KINDS } from '../kinds';
import { createAuthorizer } from '../decisions/create-authorizer';
import { VisibleTables } from '../enforcement/visible-tables';
import { TokenIndex } from './token-index';
import { tokenEntry } from './entries';
import { secretName } from './hash';
import { tokensLinkedTo, tokenWithAccessor } from './lookup';

const RULES = { defaultPolicy: 'deny', enableKeyListPolicy: false } as const;
const machine = new StateMachine();
const apply = (command: Command) => machine.apply(machine.revision + 1, encodeCommand(command));
const find = (accessor: string) => tokenWithAccessor(machine.view.tables, accessor)?.name;

function create(AccessorID: string, Description = ''): void {
  const token = { AccessorID, SecretID: `secret of ${AccessorID}`, Description, Local: false, CreateTime: '' };
  apply({ type: 'entry-set', ...tokenEntry(token) });
}

test('tokens are found by accessor, also after changes', () => {
  const index = new TokenIndex(machine.view);
  machine.view.follow((_revision, deltas) => index.apply(deltas));
  // Also for tokens that may not read everything.
  const visible = new VisibleTables(machine.view.tables, createAuthorizer([], RULES));
  expect(TokenIndex.of(visible)).toBe(index);
  create('Aa', '"AccessorID":"bb"');
  expect([find('aA'), find('bb')]).toEqual([secretName('secret of Aa'), undefined]);
  create('bb');
  expect(find('BB')).toBe(secretName('secret of bb'));
  apply({ type: 'entry-delete', kind: ACL_KINDS.token, name: secretName('secret of bb') });
  expect(find('bb')).toBeUndefined();
  for (let i = 0; i <= 10_000; i++) {
    create(`${i}`);
    apply({ type: 'entry-delete', kind: ACL_KINDS.token, name: secretName(`secret of ${i}`) });
  }
  expect([find('aa'), find('7')]).toEqual([secretName('secret of Aa'), undefined]);
});

test.each([1, 2, 3])(
  'the tokens that link to something are those of a full scan, also after a restore: seed %i',
  (seed) => {
    const random = seededRandom(seed);
    const TARGETS = ['one', 'ONE', 'two', 'thr"ee', 'four', 'five'];
    const target = () => TARGETS[random.integer(TARGETS.length)];
    const links = [
      () => ({ Policies: [{ ID: target() }, { ID: target() }] }),
      () => ({ Roles: [{ ID: target() }], AuthMethod: target() }),
      () => ({ ServiceIdentities: [{ ServiceName: target() }] }),
      () => ({ TemplatedPolicies: [{ TemplateName: 'dns' }, { TemplateVariables: { name: target() } }] }),
      () => ({}),
    ];
    const own = new StateMachine();
    const index = new TokenIndex(own.view);
    own.view.follow((_revision, deltas) => index.apply(deltas));
    let saved: Uint8Array[] = [];
    for (let step = 1; step <= 300; step++) {
      const SecretID = `secret ${random.integer(30)}`;
      const entry = tokenEntry({ AccessorID: SecretID, SecretID, ...links[random.integer(links.length)]() }, 'hash');
      const type = random.integer(4) === 0 ? 'entry-delete' : 'entry-set';
      const value = random.integer(20) === 0 ? '{"Policies":' : entry.value;
      own.apply(own.revision + 1, encodeCommand({ type, ...entry, value }));
      if (step % 100 === 30) saved = [...own.snapshot().chunks()];
      if (step % 100 === 60) {
        const builder = own.restore(own.revision + 1);
        for (const chunk of saved) builder.push(chunk);
        builder.finish();
      }
      const { tables } = own.view;
      const asked = target();
      const isLinked = (row) => row.value.toLowerCase().includes(`:${JSON.stringify(asked.toLowerCase())}`);
      expect(tokensLinkedTo(tables, asked).filter(isLinked)).toEqual(
        tables.entries.ofKind(ACL_KINDS.token).filter(isLinked),
      );
      expect(tokensLinkedTo(tables, 'none')).toEqual([]);
    }
  },
);

test('many tokens are indexed over several questions, and none is missed meanwhile', () => {
  const own = new StateMachine();
  const index = new TokenIndex(own.view);
  own.view.follow((_revision, deltas) => index.apply(deltas));
  const link = (SecretID: string, ID: string) => {
    const entry = tokenEntry({ AccessorID: SecretID, SecretID, Policies: [{ ID }] }, 'hash');
    own.apply(own.revision + 1, encodeCommand({ type: 'entry-set', ...entry }));
  };
  for (let i = 0; i < 3_000; i++) link(`${i}`, `policy ${i % 100}`);
  expect(tokensLinkedTo(own.view.tables, 'policy 7')).toHaveLength(3_000);
  link('8', 'policy 7');
  expect(tokensLinkedTo(own.view.tables, 'policy 7')).toHaveLength(31);
});
