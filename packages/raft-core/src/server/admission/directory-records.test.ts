import { policyEntry, tokenEntry } from '@tribune/acl';
import { encodeRecord, NO_RECORD, STAGED_KEY } from '@tribune/model';
import { encodeCommand, StateMachine } from '@tribune/state-store';
import { SimClock } from '@tribune/testkit';
import { testAdmission } from '../../testing/test-admission';

const KEY = 'tribune/apply/shop';
const RULES = {
  application: 'key_prefix "" { policy = "write" } service_prefix "" { policy = "read" } acl = "read"',
  operator: `key_prefix "" { policy = "write" } acl = "write" query_prefix "" { policy = "write" }
    service_prefix "" { policy = "write" intentions = "write" }`,
};
const LISTED = { kind: 'service-intentions', name: 'db' };
const RECORD = { ...NO_RECORD, id: 'one', managed: [LISTED], secrets: ['kv/'] };

/** A leader that has the record of a directory, and applies each write at once. */
function leader() {
  const machine = new StateMachine();
  const apply = (bytes) => machine.apply(machine.revision + 1, bytes).outcome;
  for (const [name, Rules] of Object.entries(RULES)) {
    const token = { AccessorID: name, SecretID: name, Description: '', CreateTime: '', Policies: [{ ID: name }] };
    for (const entry of [policyEntry({ ID: name, Name: name, Description: '', Rules }), tokenEntry(token)])
      apply(encodeCommand({ type: 'entry-set', ...entry }));
  }
  apply(encodeCommand({ type: 'kv', operation: { verb: 'set', key: KEY, value: encodeRecord(RECORD), flags: 0n } }));
  const node = {
    isLeader: true,
    isEstablished: true,
    proposeWithCallback: (bytes, answer) =>
      answer({ kind: 'applied', result: apply(bytes), index: machine.revision }, 0),
    readIndex: () => ({ kind: 'confirmed', index: 1 }),
    on: () => () => undefined,
  };
  const admit = testAdmission({ node, view: machine.view, clock: new SimClock(), schemas: {} });
  const index = machine.revision;
  return { admit, index, isUntouched: () => machine.revision === index };
}

const alone = (operation) => ({ type: 'kv', operation });
const inTxn = (operation) => ({ type: 'txn', operations: [{ kind: 'kv', operation }] });
const inBatch = (operation) => ({
  ...inTxn(operation),
  type: 'batch',
  unchanged: { kinds: [], since: 0 },
  entries: [],
});

describe.each(['process', 'client', 'server'])('a write from a %s', (source) => {
  test('does not change or forge a record, whatever its token may do', async () => {
    const { admit, index, isUntouched } = leader();
    const value = { value: encodeRecord(NO_RECORD), flags: 0n };
    const conditions = { set: {}, cas: { index }, lock: { session: 's' }, unlock: { session: 's' } };
    const operations = [
      ...[KEY, `${KEY}-forged`, `${KEY}-ü`].flatMap((key) =>
        Object.entries(conditions).map(([verb, condition]) => ({ verb, key, ...value, ...condition })),
      ),
    ];
    const canary = { type: 'entry-set', kind: STAGED_KEY, name: KEY, value: '{}' };
    for (const command of [...operations.map(alone), ...operations.map(inTxn), canary])
      expect(await admit(command, 'operator', source)).toMatchObject({
        reason: expect.stringContaining('tribune apply'),
      });
    expect(isUntouched()).toBe(true);
  });

  test('deletes a record only with acl:write', async () => {
    const { admit, index, isUntouched } = leader();
    const [plain, conditional] = [
      { verb: 'delete', key: KEY },
      { verb: 'delete-cas', key: KEY, index },
    ];
    const trees = ['', 't', 'tribune/', 'tribune/apply/', 'tribune/apply/s', KEY].map((key) => ({
      verb: 'delete-tree',
      key,
    }));
    const deletions = [plain, conditional, ...trees];
    for (const command of [...deletions.map(alone), ...deletions.map(inTxn), inBatch(plain)])
      await admit(command, 'application', source);
    expect(isUntouched()).toBe(true);
    await admit(alone(plain), 'operator', source);
    expect(await admit(alone({ verb: 'delete-tree', key: '' }), 'application', source)).toMatchObject({
      kind: 'applied',
    });
  });
});

test('an operator can still delete all keys at once', async () => {
  const { admit, isUntouched } = leader();
  await admit(alone({ verb: 'delete-tree', key: '' }), 'operator');
  expect(isUntouched()).toBe(false);
});

test('other keys are written and deleted as before', async () => {
  const { admit } = leader();
  for (const operation of [
    { verb: 'set', key: `copy/${KEY}`, value: Buffer.from(KEY), flags: 0n },
    ...['tribune/other', `${KEY}s`, 'copy/'].map((key) => ({ verb: 'delete-tree', key })),
  ])
    expect(await admit(alone(operation), 'application')).toMatchObject({ kind: 'applied' });
});

describe('a batch', () => {
  const writing = (record, index, key = KEY) =>
    inBatch({ verb: 'cas', key, value: encodeRecord({ ...RECORD, serial: 1, ...record }), flags: 0n, index });

  test.each(
    [
      ...['acl-policy', 'acl-role', 'prepared-query', 'service-defaults', 'service-intentions'].map((kind) => [
        `adds a ${kind}`,
        { managed: [LISTED, { kind, name: 'other' }] },
      ]),
      ['drops an object', { managed: [] }],
      ['gives an object away', { borrowed: [LISTED] }],
      ['changes the ID', { id: 'other' }],
      ['removes a secret', { secrets: [] }],
      ['lists an object under another name', { id: '', secrets: [] }, `${KEY}-forged`],
    ].map(([what, record, key = KEY]) => ({ what, record, key })),
  )('that $what needs to write the objects', async ({ record, key }) => {
    const { admit, index, isUntouched } = leader();
    const command = writing(record, key === KEY ? index : 0, key);
    expect(await admit(command, 'application', 'client')).toMatchObject({ denied: true });
    await admit(command, 'operator', 'client');
    expect(isUntouched()).toBe(false);
  });

  test('needs no permission for the objects that stay listed', async () => {
    const { admit, index, isUntouched } = leader();
    await admit(writing({ managed: [LISTED, { kind: 'key', name: 'own' }] }, index), 'application', 'client');
    expect(isUntouched()).toBe(false);
  });

  test('stays out of the log if it expects a later record, or writes none', async () => {
    const { admit, index, isUntouched } = leader();
    await admit(writing({}, index + 1), 'application', 'client');
    await admit(inBatch({ verb: 'cas', key: KEY, value: Buffer.from('x'), flags: 0n, index }), 'application', 'client');
    expect(isUntouched()).toBe(true);
  });
});
