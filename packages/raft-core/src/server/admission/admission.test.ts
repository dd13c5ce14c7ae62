import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { policyEntry, tokenEntry } from '@tribune/acl';
import { fairnessOf } from '@tribune/client-limits';
import { KIND_NAMES } from '@tribune/config-entry';
import { CONFIG_ENTRY_KINDS, KEY_PROPOSAL, KEY_RULES, LEVEL } from '@tribune/model';
import { Metrics, silentLogger } from '@tribune/platform';
import { decodeCommand, encodeCommand, outcomeOf, stampLength, StateMachine, type Command } from '@tribune/state-store';
import { SimClock } from '@tribune/testkit';
import type { NodeEvent, ProposeOutcome } from '../../node/outcomes';
import { nodeCommand } from '../../testing/duty-world';
import { testAdmission, type TestAdmissionParts } from '../../testing/test-admission';
import { setKey } from '../../testing/test-server';
import { FairShare } from './fair-share';

const settle = () => new Promise(setImmediate);
const entry = (kind: string, name: string, value: object): Command => ({
  type: 'entry-set',
  kind,
  name,
  value: JSON.stringify(value),
});
const token = (name: string) =>
  tokenEntry({
    AccessorID: name,
    SecretID: name,
    Description: '',
    Local: false,
    CreateTime: '',
    Policies: [{ ID: 'p' }],
  });
const rule = (more: object) => entry(KEY_RULES, 'r', { Kind: KEY_RULES, Name: 'r', Keys: 'k', ...more });

/** A leader whose log is applied when the test says so. */
function leader(parts: Partial<TestAdmissionParts> = {}) {
  const machine = new StateMachine();
  const log: { bytes: Uint8Array; answer: (outcome: ProposeOutcome, waitedMs: number) => void }[] = [];
  const listeners: ((event: NodeEvent) => void)[] = [];
  const comparisons: ((problem?: string) => void)[] = [];
  const node = {
    isLeader: true,
    isEstablished: true,
    hasQuorum: true,
    proposeWithCallback: (bytes: Uint8Array, answer: (typeof log)[0]['answer']) => void log.push({ bytes, answer }),
    readIndex: () => (node.hasQuorum ? ({ kind: 'confirmed', index: 1 } as const) : ({ kind: 'notLeader' } as const)),
    on: (listener: (event: NodeEvent) => void) => (listeners.push(listener), () => undefined),
  };
  const schemas = {
    problemOf: () => new Promise<string | undefined>((resolve) => comparisons.push(resolve)),
    stop: async () => undefined,
  };
  const apply = (command: Command) => machine.apply(machine.revision + 1, encodeCommand(command));
  const Rules = 'key_prefix "" { policy = "write" } operator = "write"';
  apply({ type: 'entry-set', ...policyEntry({ ID: 'p', Name: 'p', Description: '', Rules }) });
  for (const name of ['ann', 'bob']) apply({ type: 'entry-set', ...token(name) });
  return {
    node,
    log,
    apply,
    comparisons,
    admit: testAdmission({ node, view: machine.view, clock: new SimClock(), schemas, ...parts }),
    row: () => machine.view.tables.kv.get('k'),
    revoke: (name: string) => apply({ type: 'entry-delete', kind: token(name).kind, name: token(name).name }),
    become(role: Partial<typeof node>) {
      Object.assign(node, role);
      for (const listener of listeners) listener({ kind: 'leadershipEstablished', term: 2 });
    },
    async commit() {
      for (await settle(); log.length > 0; await settle()) {
        const { bytes, answer } = log.shift()!;
        const { outcome } = machine.apply(machine.revision + 1, bytes);
        answer({ kind: 'applied', index: machine.revision, result: outcome }, 0);
      }
    },
  };
}

test('admission is the only caller of the log', () => {
  const sources = join(__dirname, '../..');
  const callers = (readdirSync(sources, { recursive: true }) as string[])
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.ts') && !/\.test\.ts$|^(core|node|testing)\//.test(path))
    .flatMap((path) => {
      const calls = readFileSync(join(sources, path), 'utf8').match(/\.proposeWithCallback\b|node[!?]?\.propose\b/gi);
      return (calls ?? []).map(() => path);
    });
  expect(callers).toEqual(['server/admission/admission.ts']);
});

describe('a kind of entry', () => {
  test('of the configuration has a row in the table', () => {
    expect([...KIND_NAMES].sort()).toEqual([...CONFIG_ENTRY_KINDS].sort());
  });

  test('without a row is refused, also for the leader', async () => {
    expect(await leader().admit(entry('new-kind', 'n', {}))).toMatchObject({
      reason: 'invalid command: unknown kind of entry "new-kind"',
    });
  });
});

describe('a leader that has not applied the earlier terms', () => {
  test.each(['process', 'client', 'server'] as const)('judges a write from a %s when it has', async (source) => {
    const { admit, become, revoke, apply, log, commit } = leader();
    become({ isEstablished: false });
    const verdicts = Promise.all([admit(setKey('k', '1'), 'ann', source), admit(setKey('k', '2'), 'cem', source)]);
    await settle();
    expect(log).toEqual([]);
    revoke('ann');
    apply({ type: 'entry-set', ...token('cem') });
    become({ isEstablished: true });
    await commit();
    expect(await verdicts).toMatchObject([{ kind: 'refused', denied: true }, { kind: 'applied' }]);
  });

  test('passes the write on when it loses its leadership first', async () => {
    const { admit, become } = leader();
    become({ isEstablished: false });
    const verdict = admit(setKey('k', '1'), 'nobody');
    become({ isLeader: false });
    expect(await verdict).toBe('forward');
  });
});

test('a leader without a quorum denies nothing', async () => {
  const { admit, node } = leader();
  node.hasQuorum = false;
  expect(await admit(setKey('k', '1'), 'created-by-the-next-leader')).toBe('forward');
});

describe('rules for keys', () => {
  test('a token that is deleted during the comparison with a schema does not write', async () => {
    const { admit, apply, revoke, comparisons } = leader();
    apply(rule({ Schema: {} }));
    const verdict = admit(setKey('k', '1'), 'ann');
    revoke('ann');
    comparisons.shift()!();
    expect(await verdict).toMatchObject({ kind: 'refused', denied: true });
  });

  test('a write without approval cannot undo an approved one that is still in the log', async () => {
    const { admit, apply, row, commit } = leader();
    apply(setKey('k', 'old'));
    apply(rule({ NeedsApproval: true }));
    const Value = Buffer.from('new').toString('base64');
    apply(entry(KEY_PROPOSAL, 'k', { Value, Flags: '0', Base: row()!.modifyIndex, Author: 'ann', Person: 'ann' }));
    const verdicts = Promise.all([admit(setKey('k', 'new'), 'bob'), admit(setKey('k', 'old'), 'ann')]);
    await commit();
    expect(await verdicts).toMatchObject([{ kind: 'applied' }, { kind: 'refused', invalid: true }]);
    expect(Buffer.from(row()!.value).toString()).toBe('new');
  });

  test('a write behind a rule in the log is judged by that rule', async () => {
    const { admit, commit } = leader();
    const verdicts = Promise.all([admit(rule({ NeedsApproval: true }), 'ann'), admit(setKey('k', '1'), 'ann')]);
    await commit();
    expect(await verdicts).toMatchObject([{ kind: 'applied' }, { kind: 'refused', invalid: true }]);
  });

  test('writes of other keys do not wait for each other', () => {
    const { admit, apply, log } = leader();
    apply(rule({ NeedsApproval: true }));
    for (const value of ['1', '2']) void admit(setKey('other', value), 'ann');
    expect(log).toHaveLength(2);
  });
});

describe('a batch', () => {
  const write = { kind: 'kv', operation: { verb: 'cas', key: 'k', value: Buffer.from('1'), flags: 0n, index: 0 } };
  const batch = (...entries: Command[]) =>
    ({ type: 'batch', unchanged: { kinds: [], since: 0 }, operations: [write], entries }) as Command;

  test.each(['process', 'client', 'server'] as const)('from a %s needs the permission of each part', async (source) => {
    const { admit, log } = leader();
    for (const kind of ['service-defaults', 'acl-policy', 'acl-role', 'prepared-query'])
      expect(await admit(batch(entry(kind, 'n', { Name: 'n' })), 'ann', source)).toMatchObject({ denied: true });
    expect(await admit(batch(), '', source)).toMatchObject({ denied: true });
    expect(log).toEqual([]);
  });

  test.each([KEY_PROPOSAL, 'namespace', 'tenancy', 'acl-token', 'new-kind'])('cannot write a %s', async (kind) => {
    expect(await leader().admit(batch(entry(kind, 'n', {})))).toMatchObject({
      reason: `invalid command: a batch cannot write "${kind}" entries`,
    });
  });

  test('cannot lift the need for its own approval', async () => {
    const { admit, apply, commit, row } = leader();
    apply(rule({ NeedsApproval: true }));
    const verdict = admit(batch({ type: 'entry-delete', kind: KEY_RULES, name: 'r' }), 'ann');
    await commit();
    await verdict;
    expect(row()).toBeUndefined();
  });

  test('is judged by its own schemas', async () => {
    const { admit, comparisons, log } = leader();
    const verdict = admit(batch(rule({ Schema: {} })), 'ann');
    comparisons.shift()!();
    await settle();
    comparisons.shift()!('it is too small');
    expect(outcomeOf((await verdict) as never)).toMatchObject({
      errors: [{ what: expect.stringContaining('too small') }],
    });
    expect(log).toEqual([]);
  });

  test('with a rule is in force for the writes behind it, and waits for a rule before it', async () => {
    const first = leader();
    const verdicts = Promise.all([
      first.admit(batch(rule({ NeedsApproval: true })), 'ann'),
      first.admit(setKey('k', '2'), 'ann'),
    ]);
    await first.commit();
    expect(await verdicts).toMatchObject([{ kind: 'applied' }, { kind: 'refused', invalid: true }]);
    const second = leader();
    const both = Promise.all([second.admit(rule({ NeedsApproval: true }), 'ann'), second.admit(batch(), 'ann')]);
    await second.commit();
    await both;
    expect(second.row()).toBeUndefined();
  });
});

test('while the state has a lower level, only the commands that raise it enter the log', async () => {
  let raise;
  let raising = new Promise<void>((resolve) => (raise = resolve));
  const { admit, log } = leader({ level: { raising: () => raising } });
  void admit(setKey('k', '1'), 'ann');
  void admit(nodeCommand('n'));
  void admit({ type: 'cluster-level', level: LEVEL });
  await settle();
  expect(log.map(({ bytes }) => decodeCommand(bytes.subarray(stampLength(bytes))).type)).toEqual(['cluster-level']);
  raising = undefined;
  raise();
  await settle();
  expect(log).toHaveLength(3);
});

test('only values may make a command large', async () => {
  const large = 'x'.repeat(2 << 20);
  const { admit, log } = leader();
  expect(await admit(setKey(large, 'v'))).toMatchObject({ reason: expect.stringContaining('too large') });
  void admit(setKey('k', large));
  expect(log).toHaveLength(1);
});

describe("a client's share", () => {
  const large = setKey('large', 'x'.repeat(400_000));
  const sharing = (roomFor: (bytes: number) => Promise<void> | undefined = () => undefined) => {
    const fairness = fairnessOf({ clock: new SimClock(), logger: silentLogger, metrics: new Metrics() });
    return leader({ shares: new FairShare(fairness, { roomFor }) });
  };

  test('keeps most of a flood out of the log, so that the write of another client is near its front', async () => {
    const { admit, log, commit } = sharing();
    const flood = Array.from({ length: 12 }, () => admit(large, 'ann', 'client'));
    void admit(setKey('k', 'v'), 'bob', 'server');
    expect(log.map(({ bytes }) => bytes.length > 1_000)).toEqual([true, true, true, true, false]);
    for (let round = 0; round < flood.length; round++) await commit();
    for (const verdict of await Promise.all(flood)) expect(verdict).toMatchObject({ kind: 'applied' });
  });

  test('a write that waits for room in the log is overtaken, and checked afterwards', async () => {
    let makeRoom = (): void => undefined;
    const room = new Promise<void>((resolve) => (makeRoom = resolve));
    const { admit, log, revoke } = sharing((bytes) => (bytes > 1_000 ? room : undefined));
    const waiting = admit(large, 'ann');
    void admit(setKey('k', 'v'), 'bob');
    expect(log).toHaveLength(1);
    revoke('ann');
    makeRoom();
    expect(await waiting).toMatchObject({ kind: 'refused', denied: true });
  });
});

test('a backup that cannot fit stays out of the log, and only a permitted one makes the leader measure its memory', async () => {
  const hasRoomForBackup = jest.fn(({ bufferBytes }) => bufferBytes < 1_000);
  const { admit, log } = leader({ memory: { hasRoomForBackup, enter: () => true, leave: () => undefined } });
  const begin = (bufferBytes: number): Command => ({
    type: 'restore-begin',
    id: 'r',
    needs: { heapBytes: 0, bufferBytes },
  });
  expect(await admit(begin(1_000), 'ann', 'client')).toMatchObject({ kind: 'refused', denied: true });
  expect(hasRoomForBackup).not.toHaveBeenCalled();
  expect(await admit(begin(1_000))).toMatchObject({
    retryable: false,
    reason: expect.stringContaining('does not fit'),
  });
  expect(log).toHaveLength(0);
  void admit(begin(999));
  void admit({ type: 'restore-begin', id: 'of an earlier release' });
  expect(log).toHaveLength(2);
});

test('the leader refuses the end of a restore that would bring back former locks and tokens', async () => {
  const { admit, log } = leader({ level: { raising: () => undefined, isTooLowForRestore: true } });
  const refusal = { retryable: false, reason: expect.stringContaining('below cluster level 9') };
  expect(await admit({ type: 'restore-commit', id: 'r', chunks: 1 })).toMatchObject(refusal);
  expect(log).toHaveLength(0);
});
