import { StateMachine, encodeCommand, type Command } from '@tribune/state-store';
import { tokenEntry } from './entries';
import { lastUse, TOKEN_USES, unusedSinceMs, useCommands } from './token-uses';

const HOUR_MS = 3_600_000;
const A = 'a0000000-0000-0000-0000-000000000001';
const B = 'a0000000-0000-0000-0000-000000000002';
const PLACE = { node: 'n1', address: '10.0.0.1' };

class Scene {
  readonly machine = new StateMachine();

  constructor(...accessors: readonly string[]) {
    const common = { Description: '', Local: false, CreateTime: '2026-01-01T00:00:00Z' };
    for (const id of accessors)
      this.apply({ type: 'entry-set', ...tokenEntry({ ...common, AccessorID: id, SecretID: `secret-${id}` }) });
  }

  get tables() {
    return this.machine.view.tables;
  }

  apply(command: Command): void {
    this.machine.apply(this.machine.revision + 1, encodeCommand(command));
  }

  /** Returns the names of the entries that were written. */
  use(atMs: number, ...accessors: readonly string[]): readonly string[] {
    const uses = new Map(accessors.map((id) => [id, { atMs, place: PLACE }]));
    const commands = useCommands(this.tables, uses, atMs);
    for (const command of commands) this.apply(command);
    return commands.map(({ name }) => name);
  }
}

test('many tokens are in one entry, which is written at most once an hour for them', () => {
  const scene = new Scene(A, B);
  expect(scene.use(HOUR_MS, A)).toHaveLength(16);
  expect(scene.use(2 * HOUR_MS - 1, A)).toEqual([]);
  expect(scene.use(2 * HOUR_MS, A, B)).toEqual(['a']);
  expect([A, B].map((id) => lastUse(scene.tables, id))).toEqual([
    { atMs: 2 * HOUR_MS, place: PLACE },
    { atMs: 2 * HOUR_MS, place: PLACE },
  ]);
});

test('a token without a known use is unused since it exists, or since uses are known', () => {
  const scene = new Scene(A, B);
  expect(unusedSinceMs(scene.tables, B, 5)).toBeUndefined();
  scene.use(HOUR_MS, A);
  expect(unusedSinceMs(scene.tables, B, 5)).toBe(HOUR_MS);
  expect(unusedSinceMs(scene.tables, B, 3 * HOUR_MS)).toBe(3 * HOUR_MS);
});

test('what is known about deleted tokens goes with the next report', () => {
  const scene = new Scene(A, B);
  scene.use(HOUR_MS, A, B);
  scene.apply({ type: 'entry-delete', kind: 'acl-token', name: tokenNameOf(scene, A) });
  scene.use(3 * HOUR_MS, A, B);
  expect(scene.tables.entries.get(TOKEN_USES, 'a')!.value).not.toContain(A);
});

const tokenNameOf = ({ tables }: Scene, accessor: string): string =>
  tables.entries.ofKind('acl-token').find(({ value }) => value.includes(accessor))!.name;
