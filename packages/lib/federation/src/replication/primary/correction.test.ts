import { ACL_KINDS, tokenEntry } from '@tribune/acl';
import { readEntry, textOf, type ReadEntry } from '@tribune/config-entry';
import { seededRandom } from '@tribune/platform';
import { ANY_CASE, CLUSTER_CA, NAMESPACE, TENANCY } from '@tribune/model';
import { encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { tenant } from '@tribune/tenancy';
import { ChangedEntries } from './changed-entries';
import { correctionOf, replicatedKinds, type ReplicationRules } from './correction';

class Datacenter {
  readonly machine = new StateMachine();
  readonly apply = (command: Command) => this.machine.apply(this.machine.revision + 1, encodeCommand(command));

  get tables() {
    return this.machine.view.tables;
  }

  put(kind: string, name: string, value: object): void {
    this.apply({ type: 'entry-set', kind, name, value: JSON.stringify(value) });
  }

  token(name: string, Local: boolean, Description = ''): void {
    this.apply({
      type: 'entry-set',
      ...tokenEntry({ AccessorID: name, SecretID: name, Description, Local, CreateTime: '' }),
    });
  }

  /** Values by kind and name, without local tokens. */
  shared(): readonly string[] {
    return KINDS.flatMap((kind) => this.tables.entries.ofKind(kind))
      .filter(({ value }) => !value.includes('"Local":true'))
      .map(({ kind, name, value }) => `${kind}/${name} ${value}`);
  }
}

const KINDS = replicatedKinds(true);
const ALL: ReplicationRules = { tokens: 'all' };

function correct(primary: Datacenter, secondary: Datacenter, changed: ChangedEntries, rules = ALL): number {
  const corrections = changed.drain().map((entry) => correctionOf(entry, primary.tables, secondary.tables, rules));
  const writes = corrections.flatMap((correction) => (correction.kind === 'write' ? [correction.command] : []));
  writes.forEach(secondary.apply);
  return writes.length;
}

const following = (...datacenters: readonly Datacenter[]): ChangedEntries =>
  new ChangedEntries(
    new Set(KINDS),
    datacenters.map(({ machine }) => machine.view),
  );

const defaults = (Protocol: string) => ({ Kind: 'service-defaults', Name: 'web', Protocol });

test('a secondary datacenter ends with the entries of the primary, and keeps its local tokens', () => {
  const [primary, secondary] = [new Datacenter(), new Datacenter()];
  primary.put('service-defaults', 'web', defaults('http'));
  primary.token('global', false);
  primary.token('local there', true);
  secondary.put('service-defaults', 'old', { ...defaults('tcp'), Name: 'old' });
  secondary.put('exported-services', 'default', { Kind: 'exported-services', Name: 'default', Services: [] });
  secondary.token('local here', true);
  correct(primary, secondary, following(primary, secondary));
  expect(secondary.shared()).toEqual(primary.shared());
  const tokens = secondary.tables.entries.ofKind(ACL_KINDS.token).map(({ value }) => JSON.parse(value).AccessorID);
  expect(tokens.sort()).toEqual(['global', 'local here']);
  expect(secondary.tables.entries.ofKind('exported-services')).toHaveLength(1);
});

test('without token replication, only known tokens are changed', () => {
  const [primary, secondary] = [new Datacenter(), new Datacenter()];
  for (const name of ['known', 'unknown']) primary.token(name, false, 'new');
  for (const name of ['known', 'deleted']) secondary.token(name, false, 'old');
  correct(primary, secondary, following(primary, secondary), { tokens: 'known' });
  const tokens = secondary.tables.entries.ofKind(ACL_KINDS.token).map(({ value }) => JSON.parse(value));
  expect(tokens).toEqual([expect.objectContaining({ AccessorID: 'known', Description: 'new' })]);
});

test('a root certificate of its own stays trusted, but no longer signs, and one that the primary has dropped goes', () => {
  const [primary, secondary] = [new Datacenter(), new Datacenter()];
  primary.put('connect-ca-root', 'new', { id: 'new', isActive: true, clusterId: 'a' });
  secondary.put('connect-ca-root', 'old', { id: 'old', isActive: true, clusterId: 'b' });
  secondary.put('connect-ca-root', 'leaked', { id: 'leaked', isActive: true, clusterId: 'a' });
  const changed = following(primary, secondary);
  expect(correct(primary, secondary, changed)).toBe(3);
  expect(correct(primary, secondary, changed)).toBe(0);
  const roots = secondary.tables.entries.ofKind('connect-ca-root').map(({ value }) => JSON.parse(value));
  expect(roots).toEqual([
    { id: 'new', isActive: true, clusterId: 'a' },
    { id: 'old', isActive: false, clusterId: 'b' },
  ]);
});

test('what a later version has written is skipped, and the entry here stays', () => {
  const [primary, secondary] = [new Datacenter(), new Datacenter()];
  secondary.put('service-defaults', 'web', defaults('http'));
  primary.put('service-defaults', 'web', { ...defaults('http'), FieldOfTomorrow: true });
  const entry = { kind: 'service-defaults', name: 'web' };
  expect(correctionOf(entry, primary.tables, secondary.tables, ALL)).toEqual({
    kind: 'skip',
    reason: expect.stringContaining('FieldOfTomorrow'),
  });
});

test('a write is not done if the entry has changed here meanwhile, and then it is compared again', () => {
  const [primary, secondary] = [new Datacenter(), new Datacenter()];
  primary.put('service-defaults', 'web', defaults('http'));
  const entry = { kind: 'service-defaults', name: 'web' };
  const correction = correctionOf(entry, primary.tables, secondary.tables, ALL);
  const changed = following(primary, secondary);
  changed.drain();
  secondary.put('service-defaults', 'web', defaults('tcp'));
  if (correction.kind === 'write')
    expect(secondary.apply(correction.command).outcome).toEqual({ kind: 'done', ok: false });
  expect(correct(primary, secondary, changed)).toBe(1);
  expect(secondary.shared()).toEqual(primary.shared());
});

/** Both sides change at random; some comparisons are interrupted after a few entries. */
test.each(Array.from({ length: 40 }, (_, seed) => seed))('random history %d ends with equal entries', (seed) => {
  const random = seededRandom(seed);
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random.next() * list.length)]!;
  const [primary, secondary] = [new Datacenter(), new Datacenter()];
  const change = (where: Datacenter): void => {
    const name = pick(['a', 'b', 'c', 'd']);
    const kind = pick(['service-defaults', ACL_KINDS.token, ACL_KINDS.policy]);
    if (random.next() < 0.3)
      where.apply({ type: 'entry-delete', kind, name: pick(where.tables.entries.ofKind(kind))?.name ?? name });
    else if (kind === ACL_KINDS.token)
      where.token(name + (where === primary ? '' : '2'), random.next() < 0.3, pick(['x', 'y']));
    else if (kind === ACL_KINDS.policy) where.put(kind, name, { ID: name, Name: name, Rules: pick(['x', 'y']) });
    else where.put(kind, name, { ...defaults(pick(['http', 'tcp', 'grpc'])), Name: name });
  };
  let changed = following(primary, secondary);
  for (let step = 0; step < 60; step++) {
    change(random.next() < 0.8 ? primary : secondary);
    if (random.next() < 0.3) correct(primary, secondary, changed);
    // Another server leads, or the connection was lost: everything is compared again.
    if (random.next() < 0.1) changed = following(primary, secondary);
  }
  correct(primary, secondary, changed);
  expect(secondary.shared()).toEqual(primary.shared());
  // Its own writes are changes, too, and need no others.
  expect(correct(primary, secondary, changed)).toBe(0);
});

test('of entries that differ only in letter case one is copied, so that they do not replace each other for ever', () => {
  const [primary, secondary] = [new Datacenter(), new Datacenter()];
  secondary.put(ANY_CASE.kind, ANY_CASE.name, {});
  for (const name of ['Web', 'web']) primary.put('service-defaults', name, { ...defaults('http'), Name: name });
  const changed = following(primary, secondary);
  expect(correct(primary, secondary, changed)).toBe(1);
  expect(correct(primary, secondary, changed)).toBe(0);
  expect(secondary.tables.entries.ofKind('service-defaults').map(({ name }) => name)).toEqual(['web']);
});

test('entries that name namespaces are copied, and those of other partitions are not', () => {
  const [primary, secondary] = [new Datacenter(), new Datacenter()];
  for (const one of [primary, secondary]) {
    one.put(TENANCY.kind, TENANCY.name, {});
    one.put(NAMESPACE, 'a', {});
  }
  const Sources = [{ Name: 'web', Namespace: 'a', Action: 'allow' }];
  const names = [tenant(), tenant('', 'a'), tenant('eu')].map((of) => {
    const given = { Kind: 'service-intentions', Name: 'db', Sources };
    const { entry } = readEntry(given, () => undefined, of) as Extract<ReadEntry, { entry: unknown }>;
    primary.put(entry.Kind, entry.Name, JSON.parse(textOf(entry)));
    return entry.Name;
  });
  correct(primary, secondary, following(primary, secondary));
  expect(secondary.tables.entries.ofKind('service-intentions').map(({ name }) => name)).toEqual([names[1], names[0]]);
});

test.each([
  [{ id: 'a', version: 2 }, { id: 'a', version: 1 }, 'write'],
  [{ id: 'a', version: 1 }, { id: 'a', version: 2 }, 'none'],
  [{ id: 'b', version: 2 }, { id: 'a', version: 1 }, 'none'],
  [{ id: 'a', version: 2 }, undefined, 'none'],
  [undefined, { id: 'a', version: 1 }, 'none'],
])("with the cluster's CA %j in the primary and %j here, the correction is %s", (source, present, kind) => {
  const [primary, secondary] = [new Datacenter(), new Datacenter()];
  if (source) primary.put(CLUSTER_CA.kind, CLUSTER_CA.name, source);
  if (present) secondary.put(CLUSTER_CA.kind, CLUSTER_CA.name, present);
  expect(correctionOf(CLUSTER_CA, primary.tables, secondary.tables, ALL).kind).toBe(kind);
});
