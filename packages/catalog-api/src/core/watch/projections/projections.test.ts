import { isDeepStrictEqual } from 'node:util';
import { createAuthorizer, parseRules, UNLIMITED, type Authorizer } from '@tribune/acl';
import { encodeCommand, frozenTables, StateMachine, type ReadTables } from '@tribune/state-store';
import { randomCommands } from '@tribune/state-store/testing';
import { recentDefaults, RecentChanges } from '../recent-changes';
import { instanceProjection, kindProjection } from './instances';
import { keyProjection, oneKeyProjection } from './keys';
import { nodeProjection } from './nodes';
import { keyOf, onNodeProjection } from './on-node';
import type { Projection } from './projection';
import { serviceNameProjection } from './service-names';

/** A past state that a client has seen. */
interface Moment {
  readonly revision: number;
  readonly tables: ReadTables;
}

const COMMANDS = 300;
const machine = new StateMachine();
const recent = new RecentChanges(machine.view, { ...recentDefaults, idleRevisionsMax: COMMANDS });
const moments: Moment[] = [{ revision: 0, tables: frozenTables(machine.view.tables) }];
beforeAll(async () => {
  for (const command of await randomCommands(7, COMMANDS)) {
    machine.apply(machine.revision + 1, encodeCommand(command));
    moments.push({ revision: machine.revision, tables: frozenTables(machine.view.tables) });
  }
});

const rules = `node_prefix "" { policy = "read" } node "n2" { policy = "deny" }
  service_prefix "" { policy = "read" } service "db" { policy = "deny" }
  key_prefix "a" { policy = "read" } key "a/b" { policy = "deny" }`;
const some = createAuthorizer([{ id: 'p', name: 'p', rules: parseRules(rules) }], {
  defaultPolicy: 'deny',
  enableKeyListPolicy: false,
});

interface Case<Item, Key> {
  readonly project: (rules: Authorizer) => Projection<Item, Key>;
  readonly idOf: (item: Item) => string;
  readonly idOfKey: (key: Key) => string;
}
const same = (text: string): string => text;
const caseOf = <Item, Key>(one: Case<Item, Key>): Case<unknown, unknown> => one as unknown as Case<unknown, unknown>;
const instancesOf = (service: string, connect: boolean): Case<unknown, unknown> =>
  caseOf({
    project: (own) => instanceProjection(service, connect, own),
    idOf: ({ node, service: { id } }) => `${node.node}/${id}`,
    idOfKey: ({ node, serviceId }) => `${node}/${serviceId}`,
  });

const CASES: readonly [string, Case<unknown, unknown>][] = [
  ['all keys', caseOf({ project: (own) => keyProjection('', own), idOf: ({ key }) => key, idOfKey: same })],
  [
    'keys below a prefix',
    caseOf({ project: (own) => keyProjection('a/', own), idOf: ({ key }) => key, idOfKey: same }),
  ],
  ['one key', caseOf({ project: (own) => oneKeyProjection('a/', own), idOf: ({ key }) => key, idOfKey: same })],
  ['the instances of a service', instancesOf('web', false)],
  ['the proxies of a service', instancesOf('api', true)],
  [
    'the instances of a kind',
    caseOf({
      project: (own) => kindProjection('connect-proxy', own),
      idOf: ({ node, service: { id } }) => `${node.node}/${id}`,
      idOfKey: ({ node, serviceId }) => `${node}/${serviceId}`,
    }),
  ],
  ['names of services', caseOf({ project: serviceNameProjection, idOf: same, idOfKey: same })],
  ['all nodes', caseOf({ project: nodeProjection, idOf: ({ node }) => node, idOfKey: same })],
  ['one node', caseOf({ project: (own) => nodeProjection(own, 'n1'), idOf: ({ node }) => node, idOfKey: same })],
  ['what is on a node', caseOf({ project: (own) => onNodeProjection('N1', own), idOf: keyOf, idOfKey: same })],
];

describe.each(CASES)('%s', (_name, { project, idOf, idOfKey }) => {
  const itemsAt = (projection: Projection<unknown, unknown>, { tables }: Moment): Map<string, unknown> =>
    new Map(projection.items(tables).map((item) => [idOf(item), item]));

  it.each([
    ['everything', UNLIMITED],
    ['some of it', some],
  ])('whoever may read %s and resumes at any revision sees the state of each later one', (_rights, own) => {
    const projection = project(own);
    let changesCount = 0;
    for (const from of [0, 1, 100, 200, COMMANDS - 3, COMMANDS]) {
      const seen = itemsAt(projection, moments[from]!);
      const changes = [...projection.changes(machine.view.tables, recent.after(from))];
      for (const moment of moments.slice(from + 1)) {
        const change = changes[0]?.revision === moment.revision ? changes.shift()! : undefined;
        if (change) changesCount++;
        const removed = (change?.removals ?? []).map((key) => seen.delete(idOfKey(key)));
        for (const item of change?.upserts ?? []) seen.set(idOf(item), item);
        const [is, shouldBe] = [sorted(seen), sorted(itemsAt(projection, moment))];
        // `expect` costs more than all the rest.
        if (removed.every(Boolean) && isDeepStrictEqual(is, shouldBe)) continue;
        expect([moment.revision, removed, is]).toEqual([moment.revision, removed.map(() => true), shouldBe]);
      }
      expect(changes).toEqual([]);
    }
    expect(changesCount).toBeGreaterThanOrEqual(10);
  });
});

test('one key comes without those that begin like it, and only to a token that may read it', () => {
  const keysSeen = (key: string, own: Authorizer): string[] => {
    const projection = oneKeyProjection(key, own);
    const changed = [...projection.changes(machine.view.tables, recent.after(0))].flatMap(({ upserts }) => upserts);
    return [
      ...new Set([...moments.flatMap(({ tables }) => projection.items(tables)), ...changed].map(({ key }) => key)),
    ];
  };
  expect([keysSeen('a/', UNLIMITED), keysSeen('a/b', UNLIMITED), keysSeen('a/b', some)]).toEqual([['a/'], ['a/b'], []]);
});

const sorted = (items: ReadonlyMap<string, unknown>): readonly (readonly [string, unknown])[] =>
  [...items].sort(([a], [b]) => (a < b ? -1 : 1));
