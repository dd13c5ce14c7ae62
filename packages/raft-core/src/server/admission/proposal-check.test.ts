import { crc32 } from 'node:zlib';
import { encodeCommand, encodeDeltas, stampCommand, type Command } from '@tribune/state-store';
import { autopilotDefaults, autopilotJson } from '../../leader-duties/autopilot-settings';
import { ORIGIN, setKey } from '../../testing/test-server';
import { checkedProposal } from './proposal-check';

const problemOfBytes = (bytes: Uint8Array): string | undefined => {
  const proposal = checkedProposal(bytes, ORIGIN, 'client');
  return 'problem' in proposal ? proposal.problem : undefined;
};
const problemOf = (command: object): string | undefined => problemOfBytes(encodeCommand(command as Command));
const rows = encodeDeltas([{ table: 'indexes', op: 'put', row: { name: 'kv', index: 1 } }]);
const autopilot = (value: string): object => ({ type: 'setting', name: 'autopilot', value });

describe('a command from another process', () => {
  it.each([
    setKey('a', '1'),
    { type: 'restore-begin', id: 'r' },
    { type: 'restore-chunk', id: 'r', sequence: 0, rows },
    { type: 'restore-chunk', id: 'r', sequence: 0, rows, checksum: crc32(rows) },
    autopilot(autopilotJson(autopilotDefaults)),
    autopilot('{}'),
  ])('is accepted: %j', (command) => expect(problemOf(command)).toBeUndefined());

  it.each([
    { type: 'audit' },
    { type: 'audit', report: { server: 's', format: 1, index: 1, tables: { kv: 'forged' } } },
    { type: 'tombstone-reap', throughIndex: Number.MAX_SAFE_INTEGER },
    { type: 'lock-delay-expire', keys: [{ key: 'a', createIndex: 1 }] },
  ])('is refused when only the leader may propose it: %j', (command) =>
    expect(problemOf(command)).toMatch(/^permission denied: only the leader proposes/),
  );

  it.each([
    [{ type: 'teleport' }, /unknown command teleport/],
    [
      { type: 'kv', operation: { verb: 'cas', key: 5, value: Buffer.from('x'), flags: 0n, index: 0 } },
      /key must be text/,
    ],
    [{ type: 'kv', operation: { verb: 'cas', key: 'a' } }, /a field is missing/],
    [{ type: 'register' }, /register.node must be/],
    [{ type: 'restore-chunk', id: 'r', sequence: 7, rows, checksum: 1 }, /checksum mismatch in chunk 7/],
    [{ type: 'restore-chunk', id: 'r', sequence: 0, rows: Buffer.from([1, 0xc1]) }, /not a valid encoding/],
    [{ type: 'setting', name: 'other', value: '{}' }, /unknown setting "other"/],
    [autopilot('{'), /not valid JSON/],
    [autopilot('null'), /must be a JSON object/],
    [autopilot('{"ServerStabilizationTime":"soon"}'), /ServerStabilizationTime has an invalid value: "soon"/],
  ])('is refused when servers could not apply it: %j', (command, problem) =>
    expect(problemOf(command)).toMatch(problem),
  );

  it.each([
    ['peering', undefined, undefined],
    ['peer-instances/east/web', undefined, undefined],
    ['virtual-address-chosen', undefined, undefined],
    ['connect-ca', /only servers write "connect-ca" entries/, undefined],
    ['synced-keys', /only servers write/, undefined],
    ['virtual-address', /only servers write/, /only servers write/],
  ])('may write entries of the kind %s, or not', (kind, asClient, asServer) => {
    const bytes = encodeCommand({ type: 'entry-set', kind, name: 'a', value: '{}' });
    for (const [sender, problem] of [['client', asClient] as const, ['server', asServer] as const]) {
      const expected = problem ? { problem: expect.stringMatching(problem) } : { command: expect.anything() };
      expect(checkedProposal(bytes, ORIGIN, sender)).toMatchObject(expected);
    }
  });

  it('is refused with a stamp, or an origin that nobody can have', () => {
    const command = encodeCommand(setKey('a', '1'));
    const author = { accessor: 'a1', description: 'somebody else', node: 'n', address: '' };
    expect(problemOfBytes(stampCommand(command, { timeMs: 1, author, message: '' }))).toBe(
      'invalid command: only the leader adds a stamp',
    );
    expect(checkedProposal(command, { ...ORIGIN, message: 'x'.repeat(513) }, 'server')).toEqual({
      problem: 'message has 513 bytes, at most 512 are allowed',
    });
    expect(checkedProposal(command, { ...ORIGIN, address: 'a\nb' }, 'client')).toHaveProperty('problem');
  });

  it.each([[], [255, 254, 253], [1], [1, 0x92, 1]])('is refused when it cannot be decoded: %j', (...bytes) =>
    expect(problemOfBytes(Uint8Array.from(bytes.flat()))).toMatch(/^invalid command/),
  );
});
