import { UNLIMITED_GRANT } from '@tribune/acl';
import { encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import { directorySteps } from './directory-steps';
import { Draft, type Surroundings } from './draft';
import { finished, planOf } from './plan';

function cluster() {
  const machine = new StateMachine();
  const write = (command: object) => machine.apply(machine.revision + 1, encodeCommand(command as Command)).outcome;
  function plan(directory: unknown, more: Partial<Surroundings> = {}) {
    const draft = new Draft({
      ...{ tables: machine.snapshot().tables, grant: UNLIMITED_GRANT, name: 'd', tenant: DEFAULT_TENANT },
      ...{ datacenter: 'dc1', primaryDatacenter: 'dc1', hasAcls: true, byDefault: 'deny', limitsChanges: true },
      ...{ keyLimits: { kvMaxValueSize: 100, allowsAnyKey: false }, tenantExists: () => true },
      newId: () => crypto.randomUUID(),
      ...more,
    });
    return finished(planOf(draft, directorySteps(draft, directory, true), []));
  }
  return { write, plan };
}

const Keys = [{ Key: 'same', Value: '' }];
const ConfigEntries = [{ Kind: 'service-defaults', Name: 'web' }];
const setKey = (key: string) => ({ type: 'kv', operation: { verb: 'set', key, value: Buffer.from('x'), flags: 0n } });
const setEntry = (kind: string) => ({ type: 'entry-set', kind, name: 'other', value: '{"Name":"other"}' });

test.each([
  ['a key that it leaves as it is', setKey('same'), false],
  ['a key that it creates', setKey('new'), false],
  ['a key that it prunes', setKey('pruned'), false],
  ['its record', setKey('tribune/apply/d'), false],
  ['another configuration entry', setEntry('service-router'), false],
  ['another policy', setEntry('acl-policy'), false],
  ['another key', setKey('other'), true],
  ['a query', setEntry('prepared-query'), true],
])('the log decides about a plan after a write of %s', (_, between, ok) => {
  const { write, plan } = cluster();
  write(plan({ Keys: [...Keys, { Key: 'pruned' }] }).batch!);
  const { batch } = plan({ Keys: [...Keys, { Key: 'new' }], ConfigEntries, Roles: [{ Name: 'r' }] });
  write(between);
  expect(write(batch!)).toEqual({ kind: 'done', ok });
});

test.each<[string, unknown, Partial<Surroundings>?]>([
  ['only the primary datacenter "dc1" can write it', { Keys, ConfigEntries }, { datacenter: 'dc2' }],
  ['ACL support disabled', { Policies: [{ Name: 'p' }] }, { hasAcls: false }],
  ['unknown field "Tokens"', { Tokens: [] }],
  ['Keys must be a list of objects', { Keys: [null] }],
  ['Value is not in base64', { Keys: [{ Key: 'k', Value: 'plain text' }] }],
  ['at most 5000 objects', { Keys: Array(5_001).fill({}) }],
])('a plan has the problem: %s', (...[message, directory, more]) => {
  const { draft, batch } = cluster().plan(directory, more);
  expect([draft.problems, batch]).toMatchObject([[{ message: expect.stringContaining(message) }], undefined]);
});

test('a key that is no record stops the plan, so that nothing is pruned by a guess', () => {
  const { write, plan } = cluster();
  write(setKey('tribune/apply/d'));
  expect(plan({ Keys }).draft.problems).toMatchObject([{ message: expect.stringContaining('is not the record') }]);
});
