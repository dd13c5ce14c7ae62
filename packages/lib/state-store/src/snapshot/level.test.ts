import { CHANGE_TIMES, LEVEL, LEVEL_SETTING } from '@tribune/model';
import { inDefaultTenant } from '@tribune/tenancy';
import type { Command } from '../commands/command';
import { encodeCommand } from '../encoding/command-codec';
import { decodeDeltas } from '../encoding/delta-codec';
import { encodeLevelMark } from '../encoding/level-codec';
import { stampCommand } from '../encoding/stamp';
import { StateMachine } from '../state-machine';

const KEY = inDefaultTenant('a');
const SET: Command = { type: 'kv', operation: { verb: 'set', key: KEY, value: Buffer.of(1), flags: 0n } };
const RAISE: Command = { type: 'cluster-level', level: LEVEL };
const SAVED_AT = 5_000_000_000;

function applied(commands: readonly Command[], machine = new StateMachine()): StateMachine {
  for (const command of commands) machine.apply(machine.revisionOf(machine.logIndex + 1), encodeCommand(command));
  return machine;
}

function restoreCommands(index = SAVED_AT): readonly Command[] {
  const saved = new StateMachine();
  saved.apply(SAVED_AT, encodeCommand(SET));
  const [rows] = saved.snapshot().chunks();
  return [
    { type: 'restore-begin', id: 'r', index },
    { type: 'restore-chunk', id: 'r', sequence: 0, rows: rows! },
    { type: 'restore-commit', id: 'r', chunks: 1 },
  ];
}

function copyOf(machine: StateMachine): StateMachine {
  const copy = new StateMachine();
  const builder = copy.restore(machine.logIndex);
  for (const chunk of machine.snapshot().chunks()) builder.push(chunk);
  builder.finish();
  return copy;
}

const indexOfKey = ({ view }: StateMachine): number | undefined => view.tables.kv.get(KEY)?.modifyIndex;

it('a snapshot is readable as rows, as older releases read it, only until the level is enforced', () => {
  const machine = applied([SET]);
  const readAsRows = () => [...machine.snapshot().chunks()].flatMap(decodeDeltas);
  expect(readAsRows).not.toThrow();
  applied([RAISE], machine);
  expect(readAsRows).toThrow('written by a newer version');
  expect(machine.view.tables.settings.get(LEVEL_SETTING)?.value).toBe(String(LEVEL));
  expect(copyOf(machine).enforcedLevel).toBe(LEVEL);
});

it.each([
  [8, undefined],
  [LEVEL, 7],
])('at level %i, a restored key and a later one have the time %s', (level, changedMs) => {
  const author = { accessor: '', description: '', node: '', address: '' };
  const write = (machine: StateMachine, command: Command) =>
    machine.apply(machine.revision + 1, stampCommand(encodeCommand(command), { timeMs: 7, author, message: '' }));
  const saved = applied([RAISE, { type: 'entry-set', ...CHANGE_TIMES, value: '1' }]);
  write(saved, SET);
  const chunks = [...saved.snapshot().chunks()].slice(1);
  const machine = applied([
    { type: 'cluster-level', level },
    { type: 'restore-begin', id: 'r' },
    ...chunks.map((rows, sequence) => ({ type: 'restore-chunk', id: 'r', sequence, rows }) as const),
    { type: 'restore-commit', id: 'r', chunks: chunks.length },
  ]);
  write(machine, { ...SET, operation: { ...SET.operation, key: 'b' } });
  expect([...machine.view.tables.kv.rows()].map((row) => row.changedMs)).toEqual([changedMs, changedMs]);
});

it('a later level is refused in the log and in a snapshot', () => {
  const refusal = `the cluster has level ${LEVEL + 1}`;
  expect(() => applied([{ type: 'cluster-level', level: LEVEL + 1 }])).toThrow(refusal);
  expect(() => new StateMachine().restore(1).push(encodeLevelMark({ level: LEVEL + 1, offset: 0 }))).toThrow(refusal);
});

it('a restore keeps higher indexes and the level, and revisions continue above them', () => {
  const machine = applied([RAISE, ...restoreCommands()]);
  expect([indexOfKey(machine), machine.logIndex, machine.enforcedLevel]).toEqual([SAVED_AT, 4, LEVEL]);
  expect([1, 2, 4].map((index) => machine.revisionOf(index))).toEqual([1, SAVED_AT, SAVED_AT + 2]);
});

it.each([1, 2, 3])('a server that starts from a snapshot after step %i of a restore has the same state', (steps) => {
  const [before, after] = [restoreCommands().slice(0, steps), restoreCommands().slice(steps)];
  const machine = applied([RAISE, ...before]);
  const copy = applied(after, copyOf(machine));
  applied(after, machine);
  expect([copy.revision, copy.hash()]).toEqual([machine.revision, machine.hash()]);
});

it('indexes are lowered while older servers may be members, and if they are implausible', () => {
  expect(indexOfKey(applied(restoreCommands()))).toBe(1);
  expect(indexOfKey(applied([RAISE, ...restoreCommands(Number.MAX_SAFE_INTEGER)]))).toBe(2);
});
