import {
  ACL_KINDS,
  ENTRY_KINDS,
  entryKind,
  HISTORY_PURGE,
  isOfPeer,
  KEY_PROPOSAL,
  maintenanceCheck,
  NAMESPACE,
  PARTITION,
  PREPARED_QUERY,
  PROXY_REJECTION,
  TENANCY,
  WITHDRAWN_PROPOSAL,
} from '@tribune/model';
import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { seededRandom } from '@tribune/platform';
import { encodeCommand, keepQuotaVersions, keptQuota, StateMachine, usageIn } from '@tribune/state-store';
import { aCheck, aNode, aService, COMMAND_TYPES } from '@tribune/state-store/testing';
import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { SimClock } from '@tribune/testkit';
import { nodeCommand, sessionCommand } from '../../../testing/duty-world';
import { testAdmission } from '../../../testing/test-admission';
import { RequestAccess } from '../../request-access';
import { TenantAdmission } from './tenant-admission';

const [A, B, SHOP] = [tenant('', 'a'), tenant('', 'b'), tenant('shop')];
const ON = { type: 'entry-set', ...TENANCY, value: '{}' };
const OFF = { type: 'entry-delete', ...TENANCY };
const DELETED = { DeletedAt: '2030-01-01T00:00:00Z' };
const APPLIED = { kind: 'applied' };

const entry = (kind, name, value = {}) => ({ type: 'entry-set', kind, name, value: JSON.stringify(value) });
const namespace = (name, value) => entry(NAMESPACE, name, value);
const set = (key, value = '', owner = A) => ({
  verb: 'set',
  key: qualify(owner, key),
  value: Buffer.from(value),
  flags: 0n,
});
const remove = (key, verb = 'delete') => ({ verb, key: qualify(A, key) });
const kv = (operation) => ({ type: 'kv', operation });
const txn = (...operations) => ({
  type: 'txn',
  operations: operations.map((operation) => ({ kind: 'kv', operation })),
});
const instance = (id, owner = A, node = 'n') => ({
  ...nodeCommand(node),
  service: aService({ id: qualify(owner, id), service: qualify(owner, 'web') }),
});
const checkOf = (id, status) =>
  aCheck({ node: 'n', checkId: qualify(A, `check:${id}`), serviceId: qualify(A, id), status });
const refusal = (pattern) => ({ kind: 'refused', reason: expect.stringMatching(pattern) });
const settle = () => new Promise(setImmediate);

/** Makes a leader without access control, whose log is applied when the test says so. */
const leader = (...stored) => leaderWith({}, ...stored);

function leaderWith(parts, ...stored) {
  const machine = new StateMachine();
  const { view } = machine;
  const log = [];
  const rate = { refusal: undefined };
  const node = {
    isLeader: true,
    isEstablished: true,
    proposeWithCallback: (bytes, answer) => log.push({ bytes, answer }),
    readIndex: () => ({ kind: 'confirmed', index: 1 }),
    on: () => () => undefined,
  };
  for (const command of stored) machine.apply(machine.revision + 1, encodeCommand(command));
  const admit = testAdmission({
    node,
    view,
    clock: new SimClock(),
    schemas: {},
    access: new RequestAccess(NO_ACCESS_CONTROL, view),
    ...parts,
    tenants: new TenantAdmission({ view, isSecondary: false, refusalByRate: () => rate.refusal, exceeded() {} }),
  });
  const applyOne = () => {
    const { bytes, answer } = log.shift();
    const { outcome } = machine.apply(machine.revision + 1, bytes);
    answer({ kind: 'applied', index: machine.revision, result: outcome }, 0);
  };
  const commit = async () => {
    for (await settle(); log.length > 0; await settle()) applyOne();
  };
  /** Sends all commands before the first one is applied. */
  const together = async (...commands) => {
    const verdicts = Promise.all(commands.map((command) => admit(command, '')));
    await commit();
    return verdicts;
  };
  return {
    machine,
    view,
    log,
    rate,
    admit,
    applyOne,
    commit,
    together,
    write: async (one) => (await together(one))[0],
  };
}

describe('the switch', () => {
  const marked = kv({ ...set(''), key: '\x1fodd' });

  test.each([
    [marked, 'key "%1Fodd"'],
    [nodeCommand('\x1fodd'), 'node "%1Fodd"'],
    [entry('service-defaults', '\x1fodd'), 'service-defaults entry "%1Fodd"'],
  ])('is refused while a name begins with the marker, also one that is still in the log', async (command, named) => {
    expect(await leader().together(command, ON)).toMatchObject([APPLIED, refusal(named)]);
  });

  test('applies to the writes behind it', async () => {
    expect(await leader().together(ON, marked)).toMatchObject([APPLIED, refusal('U\\+001F')]);
    expect(await leader(ON).together(OFF, namespace('a'))).toMatchObject([APPLIED, refusal('not enabled')]);
  });

  test.each([
    [namespace('a'), 'namespace "a" exists'],
    [entry(PARTITION, 'shop'), 'partition "shop" exists'],
    [entry('service-intentions', 'db', { Sources: [{ Name: 'web', Namespace: 'a' }] }), 'service-intentions "db"'],
    [entry('acl-policy', 'id', { Name: 'p', Rules: 'namespace_prefix "" { acl = "read" }' }), 'acl-policy "p"'],
  ])('stays on while something needs it', async (command, named) => {
    expect(await leader(ON).together(command, OFF)).toMatchObject([APPLIED, refusal(named)]);
  });

  test('can be turned off when only the default tenant is used', async () => {
    const policy = entry('acl-policy', 'id', { Rules: 'key_prefix "namespace" { policy = "read" }' });
    expect(await leader(ON, namespace('default'), policy).write(OFF)).toMatchObject(APPLIED);
  });

  test('while it is off, an agent cannot register its services of a former namespace', async () => {
    expect(await leader().write(instance('web'))).toMatchObject(refusal('not enabled'));
  });
});

describe('names', () => {
  const { write } = leader(ON, namespace('a'), namespace('b'), entry(PARTITION, 'shop'), nodeCommand('n'));

  test.each([
    '\x1f',
    '\x1fdefault\x1f',
    '\x1fdefault\x1fdefault\x1fk',
    '\x1fdefault\x1fA\x1fk',
    '\x1fdefault\x1f*\x1fk',
    qualify(A, qualify(B, 'k')),
  ])('%j is refused in writes and deletions', async (key) => {
    for (const command of [kv({ ...set(''), key }), kv({ verb: 'delete-tree', key }), txn({ verb: 'get-tree', key })])
      expect(await write(command)).toMatchObject(refusal('U\\+001F'));
  });

  const proxy = { DestinationServiceName: qualify(B, 'db') };
  test.each([
    [{ ...instance('web'), service: aService({ id: qualify(A, 'web'), service: qualify(B, 'web') }) }, 'different'],
    [{ ...instance('web'), checks: [{ ...checkOf('web'), checkId: qualify(B, 'c') }] }, 'different'],
    [instance('web', SHOP), 'not in the partition "shop"'],
    [instance('web', A, inPartition('shop', 'n')), 'not in the partition "default"'],
    [nodeCommand(qualify(A, 'n')), 'cannot be in a namespace'],
    [sessionCommand('s', { tenant: SHOP }), 'not in the partition'],
    [{ ...nodeCommand('n'), service: aService({ kind: 'connect-proxy', proxy }) }, 'U\\+001F'],
    [entry('service-resolver', 'web', { Redirect: { Service: qualify(B, 'db') } }), 'U\\+001F'],
    [namespace('No_Label'), 'DNS label'],
    [namespace('c', { Quota: { Keys: 'many' } }), 'wrong type'],
    [namespace('default', DELETED), 'cannot be deleted'],
    [{ type: 'entry-delete', kind: NAMESPACE, name: 'a' }, 'DeletedAt'],
  ])('a command that mixes or forges tenants is refused: %#', async (command, reason) => {
    expect(await write(command)).toMatchObject(refusal(reason));
  });

  test('a transaction can span namespaces', async () => {
    expect(await write(txn(set('k'), set('k', '', B)))).toMatchObject(APPLIED);
  });
});

describe('a tenant that does not exist', () => {
  const writes = [
    kv(set('k')),
    txn(set('k')),
    instance('web'),
    sessionCommand('s', { tenant: A }),
    entry('service-defaults', qualify(A, 'web')),
    entry('acl-role', 'id', { Partition: 'default', Namespace: 'a' }),
  ];

  test.each(writes)('gets no $type', async (command) => {
    expect(await leader(ON).write(command)).toMatchObject(refusal('^Namespace "a" does not exist$'));
  });

  test.each(writes)('gets no $type behind its deletion in the log', async (command) => {
    const verdicts = await leader(ON, namespace('a')).together(namespace('a', DELETED), command);
    expect(verdicts).toMatchObject([APPLIED, refusal('^Namespace "a" is being deleted$')]);
  });

  test('allows deletions', async () => {
    const deregistration = { type: 'deregister', node: 'n', serviceId: qualify(A, 'web') };
    const verdicts = await leader(ON).together(kv(remove('k')), txn(remove('', 'delete-tree')), deregistration);
    expect(verdicts).toMatchObject([APPLIED, APPLIED, APPLIED]);
  });

  test('a partition that is being deleted gets no namespace, and a deletion is not taken back', async () => {
    const { together } = leader(ON, entry(PARTITION, 'shop'), namespace('a', DELETED));
    const verdicts = await together(
      entry(PARTITION, 'shop', DELETED),
      namespace(inPartition('shop', 'a')),
      namespace('a'),
    );
    expect(verdicts).toMatchObject([APPLIED, refusal('Partition "shop" is being'), refusal('"a" is being')]);
  });
});

describe('a quota', () => {
  const limited = (Quota, ...stored) =>
    leader(ON, namespace('a', { Quota: { Version: 2, ...Quota } }), namespace('b'), nodeCommand('n'), ...stored);
  const kinds = (verdicts) => verdicts.map(({ kind }) => kind);

  test.each([
    [{ Keys: 2 }, (at) => kv(set(`k${at}`)), '2 of 2 keys'],
    [{ Bytes: 10 }, (at) => kv(set(`k${at}`, 'abc')), '10 of 10 bytes'],
    [{ Instances: 2 }, (at) => instance(`web${at}`), '2 of 2 instances'],
    [{ Sessions: 2 }, (at) => sessionCommand(`s${at}`, { tenant: A }), '2 of 2 sessions'],
  ])('%j admits exactly what fits, of writes that arrive together', async (quota, command, text) => {
    const verdicts = await limited(quota).together(...[0, 1, 2, 3].map(command), kv(set('k', 'x'.repeat(99), B)));
    const exceeded = refusal(`^quota exceeded: namespace "a" uses ${text}`);
    expect(verdicts).toMatchObject([APPLIED, APPLIED, exceeded, exceeded, APPLIED]);
  });

  test('leaves a full namespace room for a bounded number of sessions and locks', async () => {
    const { together } = limited({ Keys: 1, Bytes: 1 }, kv(set('k', 'v')));
    const admitted = async (command) =>
      kinds(await together(...Array.from({ length: 200 }, (_, at) => command(at)))).filter((kind) => kind === 'applied')
        .length;
    const lock = (at, value) => kv({ ...set(`lock${at}`, value), verb: 'lock', session: 's0' });
    expect(await together(sessionCommand('s0', { tenant: A }))).toMatchObject([APPLIED]);
    expect(await admitted((at) => kv(set(`k${at}`)))).toBe(0);
    expect(await admitted((at) => lock(at, 'x'.repeat(2_000)))).toBe(0);
    expect(await admitted((at) => lock(at, 'holder'))).toBe(64);
    const sessions = await admitted((at) => sessionCommand(`t${at}`, { tenant: A, name: 'x'.repeat(800) }));
    expect(sessions).toBeGreaterThan(64);
    expect(sessions).toBeLessThan(170);
  });

  describe.each([
    ['0.2.0', ['quota'], 'applied'],
    ['0.2.0, in a cluster that has run 0.3.0 since', ['quota', 6], 'applied'],
    ['0.3.0', [6, 'quota'], 'refused'],
  ])('that was set under %s', (_, steps, verdict) => {
    test('keeps its meaning when the level rises, and when its namespace changes', async () => {
      const commandOf = (step) =>
        step === 'quota' ? namespace('a', { Quota: { Bytes: 10 } }) : { type: 'cluster-level', level: step };
      const { together, machine, view } = leader(ON, nodeCommand('n'), ...steps.map(commandOf));
      const changes = [
        () => [],
        () => [...keepQuotaVersions(view.tables), commandOf(7)],
        () => [namespace('a', { Description: 'changed', Quota: keptQuota(view.tables, A) })],
      ];
      for (const [at, change] of changes.entries()) {
        for (const command of change()) machine.apply(machine.revision + 1, encodeCommand(command));
        expect(kinds(await together(instance(`web${at}`), kv(set('k', 'x'.repeat(10)))))).toEqual([verdict, 'refused']);
      }
    });
  });

  test('does not count a write that fails', async () => {
    const failing = kv({ ...set('x'), verb: 'cas', index: 99 });
    expect(kinds(await limited({ Keys: 1 }).together(failing, kv(set('y'))))).toEqual(['applied', 'applied']);
  });

  test('lets a namespace above it shrink, swap keys and update its health', async () => {
    const stored = [kv(set('x', 'long')), kv(set('y', 'long')), instance('w1'), instance('w2')];
    const { together } = limited({ Keys: 1, Bytes: 1, Instances: 1 }, ...stored);
    const health = { ...instance('w1'), checks: [checkOf('w1', 'critical')] };
    const verdicts = await together(kv(set('x', 'l')), txn(remove('y'), set('z', 'lon')), health, kv(remove('x')));
    expect(kinds(verdicts)).toEqual(['applied', 'applied', 'applied', 'applied']);
  });

  describe('on bytes, in a namespace that is above it', () => {
    const tags = ['a'];
    const registered = { ...instance('w'), checks: [checkOf('w', 'passing')] };
    const withChecks = (...checks) => ({ ...nodeCommand('n'), checks });
    const health = (status, output) => withChecks({ ...checkOf('w', status), output });
    const policy = (Description) => entry('acl-policy', 'id', { Namespace: 'a', Description });
    const override = (more) => ({ type: 'override', node: 'n', serviceId: qualify(A, 'w'), ...more });
    const above = () => {
      const tagged = { ...registered, service: { ...registered.service, tags }, checks: [] };
      return limited({ Bytes: 1 }, registered, tagged, policy('long'), entry(KEY_PROPOSAL, qualify(A, 'k')));
    };

    test.each([
      ['a health update', health('critical', 'x'.repeat(4_096))],
      ['the same registration', { ...registered, service: { ...registered.service, tags } }],
      ['fewer tags', registered],
      ['a policy of the same size', policy('same')],
      ['a drain', override({ drain: true, reason: 'deployment' })],
      ['maintenance', withChecks({ ...checkOf('w', 'critical'), ...maintenanceCheck(qualify(A, 'w')) })],
      ['the note about a withdrawn proposal', entry(WITHDRAWN_PROPOSAL, qualify(A, 'k'), 7)],
      ['a purge of the history', entry(HISTORY_PURGE, qualify(A, 'k'))],
    ])('admits %s', async (_, command) => expect(await above().write(command)).toMatchObject(APPLIED));

    test.each([
      ['a longer policy', policy('longer')],
      ['a huge output without a change of the status', health('passing', 'x'.repeat(99_999))],
      ['output that is traded for notes', withChecks({ ...checkOf('w', 'passing'), notes: 'n' })],
      [
        'a check that only looks like maintenance',
        withChecks({ ...checkOf('w'), checkId: qualify(A, '_service_maintenance:x') }),
      ],
      ['a note about a proposal that does not exist', entry(WITHDRAWN_PROPOSAL, qualify(A, 'other'), 7)],
    ])('refuses %s', async (_, command) => {
      const { write } = above();
      await write(health('passing', 'output'));
      expect(await write(command)).toMatchObject(refusal('^quota exceeded'));
    });

    test('takes a new status with the end of a huge output', async () => {
      const { write, view } = above();
      expect(await write(health('critical', `${'x'.repeat(99_999)}end`))).toMatchObject(APPLIED);
      const { status, output } = view.tables.checks.get('n', qualify(A, 'check:w'));
      expect([status, output.length, output.slice(-3)]).toEqual(['critical', 2_048, 'end']);
    });
  });

  test('counts the copies that checks make of tags which are still in the log', async () => {
    const tagged = { ...instance('w'), service: { ...instance('w').service, tags: ['x'.repeat(9_000)] } };
    const checks = { ...nodeCommand('n'), checks: [checkOf('w', 'passing')] };
    const verdicts = await limited({ Bytes: 10_000 }, instance('w')).together(tagged, checks);
    expect(verdicts).toMatchObject([APPLIED, refusal('^quota exceeded')]);
  });

  test('counts the long names of deleted keys until they are forgotten', async () => {
    const [first, second] = ['x', 'y'].map((letter) => letter.repeat(6_000));
    const { write, view } = limited({ Bytes: 10_000 }, kv(set(first)), kv(remove(first)));
    expect(await write(kv(set(second)))).toMatchObject(refusal('^quota exceeded'));
    await write({ type: 'tombstone-reap', throughIndex: view.revision });
    expect(await write(kv(set(second)))).toMatchObject(APPLIED);
  });

  test('counts short names of deleted keys, too, so that churn has a limit', async () => {
    const { write } = limited({ Bytes: 5 }, ...['ab', 'cd'].flatMap((key) => [kv(set(key, '')), kv(remove(key))]));
    expect(await write(kv(set('ef', '')))).toMatchObject(refusal('uses 4 of 5 bytes'));
  });

  test('on the request rate counts changed registrations, and spares repeated ones', async () => {
    const tagged = (tag) => ({ ...instance('w'), service: { ...instance('w').service, tags: [tag] } });
    const checked = (notes) => ({ ...tagged('a'), checks: [{ ...checkOf('w', 'passing'), notes }] });
    const { together, rate } = limited({ RequestsPerSecond: 1 }, checked('a'));
    rate.refusal = 'too fast';
    const verdicts = await together(tagged('b'), checked('b'), tagged('a'), checked('a'));
    expect(kinds(verdicts)).toEqual(['refused', 'refused', 'applied', 'applied']);
  });

  test('does not delay writes far below it, nor those of other namespaces', () => {
    const { admit, log } = limited({ Keys: 3 });
    for (const key of 'abcde') void admit(kv(set(key)), '');
    void admit(kv(set('k', '', B)), '');
    expect(log).toHaveLength(4);
  });

  test('on the request rate spares deletions, smaller values, health updates and unlocking', async () => {
    const { together, rate } = limited({ RequestsPerSecond: 1 }, kv(set('x', 'long')), kv(set('y')), instance('w'));
    rate.refusal = 'too fast';
    const counted = [kv(set('new')), kv(set('y')), instance('w2'), entry('service-defaults', qualify(A, 'web'))];
    expect(await together(...counted)).toMatchObject(counted.map(() => refusal('too fast')));
    const health = { ...instance('w'), checks: [checkOf('w', 'critical')] };
    const spared = [kv(set('x')), kv({ ...set('y'), verb: 'unlock', session: 's' }), health, kv(remove('y'))];
    expect(await together(...spared)).toMatchObject(spared.map(() => APPLIED));
  });

  test.each([1, 2, 3, 4, 5])('holds at each revision under random concurrent writes (seed %i)', async (seed) => {
    const random = seededRandom(seed);
    const below = (count) => Math.floor(random.next() * count);
    const operation = () => {
      const key = `${'pq'[below(2)]}${below(4)}`;
      return below(3) > 0
        ? set(key, 'x'.repeat(below(12)))
        : below(5) > 0
          ? remove(key)
          : remove(key[0], 'delete-tree');
    };
    const { admit, applyOne, commit, log, view } = limited({ Keys: 4, Bytes: 30 });
    const excesses = [];
    view.follow(() => {
      const rows = view.tables.kv.withPrefix(qualify(A, ''));
      const bytes = rows.reduce((sum, { value }) => sum + 2 + value.length, 0);
      if (rows.length > 4 || bytes > 30) excesses.push([rows.length, bytes]);
    });
    const verdicts = [];
    for (let step = 0; step < 400; step++) {
      verdicts.push(admit(below(2) ? kv(operation()) : txn(operation(), operation(), operation()), ''));
      for (let count = below(4); count > 0 && log.length > 0; count--) applyOne();
      if (below(2)) await settle();
    }
    await commit();
    expect(new Set(kinds(await Promise.all(verdicts)))).toEqual(new Set(['applied', 'refused']));
    expect(excesses).toEqual([]);
    expect(usageIn(view, A).Keys).toBe(view.tables.kv.size);
  });
});

describe('every stored byte counts for a tenant', () => {
  const LONG = 'x'.repeat(20_000);
  const [TEAM, NODE, SESSION] = [tenant('shop', 'a'), inPartition('shop', 'n'), '11111111-1111-1111-1111-111111111111'];
  const own = (name) => qualify(TEAM, name);
  const text = { text: 't' };
  const node = aNode({ node: NODE, meta: text, taggedAddresses: text, locality: { region: 'r', zone: 'z' } });
  const service = aService({
    ...{ node: NODE, id: own('w'), service: own('w'), tags: ['t'], meta: text, proxy: { Config: text } },
    taggedAddresses: { lan: { address: 'a', port: 1 } },
    ports: [{ name: 'p', port: 1, isDefault: true }],
  });
  const check = aCheck({ node: NODE, checkId: own('c'), serviceId: own('w'), definition: text });
  const registration = { type: 'register', node, skipNodeUpdate: false, service, checks: [check] };
  const leased = { ...node, node: inPartition('shop', 'leased') };
  const session = sessionCommand(SESSION, { node: NODE, tenant: TEAM, nodeChecks: null });
  const catalog = (kind, more) => ({ kind, verb: 'set', index: 0, ...more });

  /** A command of each type that stores what its sender chooses. */
  const WRITES = [
    kv(set('k', 'v', TEAM)),
    txn(set('k', 'v', TEAM)),
    {
      type: 'txn',
      operations: [catalog('node', { node }), catalog('service', { node: NODE, service }), catalog('check', { check })],
    },
    registration,
    { ...registration, node: leased, service: { ...service, lease: { id: 'l', ttlMs: 1 } }, checks: [] },
    { type: 'override', node: NODE, serviceId: own('w'), maintenance: true, reason: 'r' },
    { ...session, session: { ...session.session, id: SESSION.replaceAll('1', '2') } },
    { ...entry(PREPARED_QUERY, 'id'), session: SESSION },
    {
      type: 'batch',
      unchanged: { kinds: [], since: 0 },
      operations: [{ kind: 'kv', operation: { ...set('k', 'v', TEAM), verb: 'cas', index: 0 } }],
      entries: [entry('service-defaults', own('e'))],
    },
  ];
  const REMOVALS = [
    'deregister',
    'lease-end',
    'session-destroy',
    'lock-delay-expire',
    'tombstone-reap',
    'entry-delete',
  ];
  const OF_CLUSTER = [
    'coordinate-update',
    'setting',
    'audit',
    'cluster-level',
    ...COMMAND_TYPES.filter((type) => type.startsWith('restore-')),
  ];

  const scene = (Quota) =>
    leaderWith(
      // The rules for keys would refuse the made-up values of their kinds.
      { keyRules: { approvals: {}, refusalOfRule() {}, refusalOf() {} } },
      ...[ON, entry(PARTITION, 'shop'), registration, session],
      ...['default', 'a'].map((name) =>
        namespace(inPartition('shop', name), { Quota: Quota && { ...Quota, Version: 2 } }),
      ),
    );

  /** Yields the value with one of its texts made long, for each of them. */
  function* inflated(value, path = '') {
    if (typeof value === 'string') yield [path, value + LONG];
    else if (value instanceof Uint8Array) yield [path, Buffer.from(LONG)];
    else if (typeof value === 'object' && value !== null)
      for (const [name, part] of Object.entries(value)) {
        if (['type', 'kind', 'verb'].includes(name)) continue;
        for (const [inner, long] of inflated(part, `${path}.${name}`))
          yield [inner, Object.assign(Array.isArray(value) ? [...value] : { ...value }, { [name]: long })];
      }
  }

  /** Returns for whom the long text counts, or undefined if it is not stored. */
  async function payerOf(command) {
    const { write, view, machine } = scene(undefined);
    const measure = () => [TEAM, SHOP].map((one) => usageIn(view, one).Bytes);
    const before = measure();
    await write(command);
    if (![...machine.snapshot().chunks()].some((chunk) => Buffer.from(chunk).includes(LONG))) return undefined;
    const payer = ['namespace', 'partition'][measure().findIndex((bytes, at) => bytes - before[at] >= LONG.length / 2)];
    return payer ?? 'nobody';
  }
  const verdictOn = async (command) => (await scene({ Bytes: 10_000 }).write(command)).reason?.slice(0, 14);

  test('each type of command is tested, or stores nothing for a tenant', () => {
    expect(new Set([...WRITES.map(({ type }) => type), ...REMOVALS, ...OF_CLUSTER])).toEqual(new Set(COMMAND_TYPES));
  });

  test.each(WRITES)('in each field of $type (%#)', async (sample) => {
    const stored = [];
    for (const [path, command] of inflated(sample)) {
      const payer = await payerOf(command);
      if (payer) stored.push([path, payer, await verdictOn(command)]);
    }
    const expected = (path) => [path, /\.node\.|^\.node$/.test(path) ? 'partition' : 'namespace', 'quota exceeded'];
    expect(stored).toEqual(stored.map(([path]) => expected(path)));
    expect(stored).not.toEqual([]);
  });

  test.each(ENTRY_KINDS.filter((kind) => ![TENANCY.kind, NAMESPACE, PARTITION].includes(kind)))(
    'in an entry of the kind %s',
    async (kind) => {
      const isNamedById = Object.values(ACL_KINDS).includes(kind) || kind === PROXY_REJECTION;
      const value = { Partition: 'shop', Namespace: 'a', proxy: kind === PROXY_REJECTION ? own('w') : undefined, LONG };
      const command = entry(kind, isNamedById ? 'id' : own('e'), value);
      const isOfOperator = entryKind(kind).write === 'operator';
      expect(await payerOf(command)).toBe(isOfOperator || isOfPeer(kind) ? 'partition' : 'namespace');
      expect(await verdictOn(command)).toBe(isOfOperator ? undefined : 'quota exceeded');
    },
  );
});

describe('a server whose memory is full', () => {
  const full = () =>
    leaderWith(
      { memory: { isFull: true, enter: () => true, leave() {} } },
      ON,
      namespace('a'),
      entry('acl-role', 'id', { a: 1 }),
    );

  test.each([entry('acl-policy', 'id'), entry('acl-role', 'id', { a: 10 }), namespace('b')])(
    'refuses a $kind',
    async (command) => {
      expect(await full().write(command)).toMatchObject(refusal('nearly full'));
    },
  );

  test.each([entry('acl-role', 'id'), namespace('a', DELETED), namespace('a', { Quota: { Keys: 1 } })])(
    'admits $value for a $kind',
    async (command) => {
      expect(await full().write(command)).toMatchObject(APPLIED);
    },
  );
});
