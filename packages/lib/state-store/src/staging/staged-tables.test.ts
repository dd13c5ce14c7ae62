import { STAGED_KEY } from '@tribune/model';
import type { Command } from '../commands/command';
import { encodeCommand } from '../encoding/command-codec';
import { kvGet, kvList } from '../queries/kv';
import { StateMachine } from '../state-machine';
import { isFirst } from './first-clients';
import { hasStaged, StagedTables } from './staged-tables';

const machine = new StateMachine();
const { view } = machine;
const apply = (command: Command): void => void machine.apply(machine.revision + 1, encodeCommand(command));
const write = (key: string, value: string): void =>
  apply({ type: 'kv', operation: { verb: 'set', key, value: Buffer.from(value), flags: 0n } });
const stage = (key: string, value: string, First: readonly string[], more: object = {}): void => {
  const Base = view.tables.kv.get(key)!.modifyIndex;
  const Value = Buffer.from(value).toString('base64');
  const change = { Value, Flags: '0', Base, Author: '', Person: '', First, ...more };
  apply({ type: 'entry-set', kind: STAGED_KEY, name: key, value: JSON.stringify(change) });
};

const client = (node: string, address = '127.0.0.1') => ({ node, address, accessor: 'a1' });
const seenBy = (node: string, key = 'app/a'): string =>
  Buffer.from(kvGet(new StagedTables(view.tables, client(node)), key).value!.value).toString();

test('the first clients see another value, until somebody writes the key', () => {
  write('app/a', 'old');
  expect(hasStaged(view.tables, '')).toBe(false);
  stage('app/a', 'new', ['node=n1']);
  expect([seenBy('n1'), seenBy('n2'), hasStaged(view.tables, 'app/'), hasStaged(view.tables, 'b')]).toEqual([
    'new',
    'old',
    true,
    false,
  ]);
  write('app/a', 'newest');
  expect([seenBy('n1'), seenBy('n2')]).toEqual(['newest', 'newest']);
});

test('who waits for the key is woken when the value begins and when it goes back, and no index goes back', () => {
  write('app/a', 'newest');
  const indexOf = (): number => kvList(view.tables, 'app/').index;
  const indexes = [indexOf()];
  let woken = 0;
  const follow = (): void => void view.park(['kv-prefix/app/'], () => void woken++);
  follow();
  stage('app/a', 'x', ['node=n1']);
  indexes.push(indexOf());
  follow();
  stage('app/a', 'x', ['node=n1'], { Ended: 'too late' });
  indexes.push(indexOf());
  follow();
  apply({ type: 'entry-delete', kind: STAGED_KEY, name: 'app/a' });
  indexes.push(indexOf());
  expect([woken, seenBy('n1')]).toEqual([3, 'newest']);
  expect(indexes).toEqual(indexes.toSorted((a, b) => a - b));
  expect(new Set(indexes).size).toBe(4);
});

test('a share has about so many machines, always the same ones', () => {
  const machines = Array.from({ length: 2_000 }, (_, at) => client(`web-${at}`));
  const among = (share: string) => machines.filter((one) => isFirst([share], one, view.tables));
  const [some, more] = [among('10%'), among('30%')];
  expect(some.length).toBeGreaterThan(140);
  expect(some.length).toBeLessThan(260);
  expect(some.every((one) => more.includes(one))).toBe(true);
  expect(isFirst(['10%'], client('s1', '10.0.0.7'), view.tables)).toBe(
    isFirst(['10%'], client('s2', '10.0.0.7'), view.tables),
  );
});
