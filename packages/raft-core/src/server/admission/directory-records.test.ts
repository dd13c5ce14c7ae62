import { policyEntry, tokenEntry } from '@tribune/acl';
import { encodeRecord, NO_RECORD, RECORD_SEAL } from '@tribune/model';
import { encodeCommand, isConfirmed, StateMachine } from '@tribune/state-store';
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

/** A leader that has a record without a seal, as earlier versions wrote it, and applies each write at once. */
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
  const { tables } = machine.view;
  const trusts = (key) => isConfirmed(tables, tables.kv.get(key));
  return { admit, index, tables, trusts, isUntouched: () => machine.revision === index };
}

const alone = (operation) => ({ type: 'kv', operation });
const inTxn = (operation) => ({ type: 'txn', operations: [{ kind: 'kv', operation }] });
const inBatch = (operation) => ({
  ...inTxn(operation),
  type: 'batch',
  unchanged: { kinds: [], since: 0 },
  entries: [],
});

const storing = (key, record) => ({ verb: 'set', key, value: encodeRecord({ ...RECORD, ...record }), flags: 0n });

describe.each(['process', 'client', 'server'])('an ordinary write from a %s', (source) => {
  describe.each([alone, inTxn])('%p', (form) => {
    test.each([KEY, `${KEY}-forged`, `${KEY}-ü`])('stores %s without authority, whatever its token', async (key) => {
      for (const verb of ['set', 'cas']) {
        const { admit, index, tables, trusts } = leader();
        const operation = { ...storing(key, { serial: 7 }), verb, index: key === KEY ? index : 0 };
        await admit(form(operation), 'operator', source);
        expect(Buffer.from(tables.kv.get(key).value)).toEqual(operation.value);
        expect([trusts(key), trusts(KEY)]).toEqual([false, key !== KEY]);
      }
    });

    test('leaves a record confirmed if it changes nothing', async () => {
      const { admit, trusts } = leader();
      await admit(form(storing(KEY)), 'application', source);
      expect(trusts(KEY)).toBe(true);
    });

    test.each([
      ['delete', KEY],
      ['delete-tree', ''],
      ['delete-tree', 'tribune/apply/s'],
    ])('needs only key:write for %s of %j', async (verb, key) => {
      const { admit, tables } = leader();
      await admit(form({ verb, key }), 'application', source);
      expect(tables.kv.get(KEY)).toBeUndefined();
    });
  });

  test('cannot make a seal', async () => {
    const { admit, isUntouched } = leader();
    const seal = { type: 'entry-set', kind: RECORD_SEAL, name: 'any', value: '{}' };
    for (const command of [seal, { ...inBatch({ verb: 'delete', key: 'k' }), entries: [seal] }])
      await admit(command, 'operator', source);
    expect(isUntouched()).toBe(true);
  });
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

  test('confirms a record only with permission for all objects', async () => {
    const { admit, tables, trusts } = leader();
    await admit(alone(storing(KEY, { serial: 7 })), 'application');
    const { modifyIndex } = tables.kv.get(KEY);
    const command = { ...writing({}, modifyIndex), unchanged: { kinds: [RECORD_SEAL], since: modifyIndex } };
    expect(await admit(command, 'application')).toMatchObject({ denied: true });
    await admit(command, 'operator');
    expect(trusts(KEY)).toBe(true);
  });

  test('drops the oldest seals of deleted records', async () => {
    const { admit, tables } = leader();
    for (let at = 0; at < 1_010; at++) {
      await admit(writing({}, 0, `${KEY}-${at}`), 'operator');
      await admit(alone({ verb: 'delete', key: `${KEY}-${at}` }), 'operator');
    }
    expect(tables.entries.ofKind(RECORD_SEAL)).toHaveLength(1_002);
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
