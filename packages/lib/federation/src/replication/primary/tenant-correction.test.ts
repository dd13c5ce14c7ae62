import { NAMESPACE, TENANCY } from '@tribune/model';
import { encodeCommand, namespaceOf, StateMachine } from '@tribune/state-store';
import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { correctionOf } from './correction';
import { namespaceCorrection } from './tenant-correction';

const ON = [TENANCY.kind, TENANCY.name, {}];
const DELETED_AT = '1970-01-01T00:00:00Z';
const namespace = (value) => [NAMESPACE, 'a', value];

function tablesWith(...entries) {
  const machine = new StateMachine();
  for (const [kind, name, value] of entries)
    machine.apply(machine.revision + 1, encodeCommand({ type: 'entry-set', kind, name, value: JSON.stringify(value) }));
  return machine.view.tables;
}

const written = (correction) => (correction.kind === 'write' ? JSON.parse(correction.command.value) : correction.kind);

test.each([
  ['is copied without its revision', [namespace({ ID: '1', HistoryAfter: 9 })], [ON], { ID: '1' }],
  ['waits for the switch', [namespace({ ID: '1' })], [], 'later'],
  ['stays when it is equal', [namespace({ ID: '1', HistoryAfter: 9 })], [ON, namespace({ ID: '1' })], 'none'],
  ['is only marked when it is gone', [], [ON, namespace({ ID: '1' })], { ID: '1', DeletedAt: DELETED_AT }],
  [
    'is deleted before its successor',
    [namespace({ ID: '2' })],
    [ON, namespace({ ID: '1' })],
    { ID: '1', DeletedAt: DELETED_AT },
  ],
  [
    'is not revived during its deletion',
    [namespace({ ID: '1' })],
    [ON, namespace({ ID: '1', DeletedAt: 'x' })],
    'none',
  ],
  ['is not created to be deleted', [namespace({ ID: '1', DeletedAt: 'x' })], [ON], 'none'],
])('a namespace %s', (_, primary, own, expected) => {
  expect(written(namespaceCorrection('a', tablesWith(ON, ...primary), tablesWith(...own), 0))).toEqual(expected);
});

test('an entry waits for its namespace, and nothing of other partitions is copied', () => {
  const policy = (id, Partition) => ['acl-policy', id, { Partition, Namespace: 'a' }];
  const entry = ['service-defaults', qualify(tenant('shop'), 'web'), { Kind: 'service-defaults', Name: 'web' }];
  const foreign = [NAMESPACE, inPartition('shop', 'a'), {}];
  const primary = tablesWith(
    ON,
    namespace({ ID: '2' }),
    policy('own', 'default'),
    policy('other', 'shop'),
    entry,
    foreign,
  );
  const kindOf = ([kind, name], ...own) =>
    correctionOf({ kind, name }, primary, tablesWith(...own), { tokens: 'all' }).kind;
  const own = [[], [ON], [ON, namespace({ ID: '1' })], [ON, namespace({ ID: '2' })]];
  expect(own.map((entries) => kindOf(policy('own'), ...entries))).toEqual(['later', 'later', 'later', 'write']);
  expect([kindOf(policy('other'), ON), kindOf(entry, ON)]).toEqual(['none', 'none']);
  expect(namespaceOf(primary, tenant('shop', 'a'))).toBeDefined();
  expect(namespaceCorrection(foreign[1], primary, tablesWith(ON), 0).kind).toBe('none');
});
