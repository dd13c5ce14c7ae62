import type { JsonObject } from '@tribune/model';
import { onPosix } from '@tribune/testkit';
import { check, fileService, RunnerFixture, service } from './testing/runner-fixture';

let agent: RunnerFixture;
afterEach(() => agent.stop());

describe('registration', () => {
  beforeEach(async () => {
    agent = await new RunnerFixture().start();
  });

  test('the node is registered in the catalog first', () => {
    expect(agent.state.view.tables.nodes.get('n1')).toMatchObject({
      address: '10.0.0.1',
      meta: { 'consul-network-segment': '' },
    });
  });

  test("a service and its checks are registered at once, with Consul's default names", async () => {
    await agent.register({ name: 'web', port: 80, check: { ttl: '10s' } });
    await agent.register({ id: 'w2', name: 'web', checks: [{ ttl: '1s' }, { ttl: '1s', checkid: 'own' }] });
    expect(agent.catalogServices()).toEqual(['w2', 'web']);
    expect(agent.catalogChecks()).toEqual(['own critical', 'service:w2:1 critical', 'service:web critical']);
  });

  test('an address is also the tagged address of its family', async () => {
    await agent.register({ name: 'web', port: 80, address: '10.0.0.9' });
    const [instance] = await agent.runner.services();
    const own = { address: '10.0.0.9', port: 80 };
    expect(instance!.service.taggedAddresses).toEqual({ lan_ipv4: own, wan_ipv4: own });
  });

  test('registering again keeps the status of the checks', async () => {
    await agent.register({ name: 'web', check: { ttl: '10s' } });
    await agent.runner.updateTtl('service:web', 'passing', 'ok');
    await agent.register({ name: 'web', tags: ['new'], check: { ttl: '10s' } });
    expect(agent.catalogChecks()).toEqual(['service:web passing ok']);
  });

  test('checks that are not in a new registration stay, unless replace-existing-checks is set', async () => {
    await agent.register({
      name: 'web',
      checks: [
        { ttl: '10s', checkid: 'a' },
        { ttl: '10s', checkid: 'b' },
      ],
    });
    await agent.register({ name: 'web', check: { ttl: '10s', checkid: 'a' } });
    expect(agent.catalogChecks()).toEqual(['a critical', 'b critical']);
    await agent.register({ name: 'web', check: { ttl: '10s', checkid: 'a' } }, true);
    expect(agent.catalogChecks()).toEqual(['a critical']);
  });

  test('deregistering a service removes its checks and its sidecar', async () => {
    await agent.register({ name: 'web', port: 80, check: { ttl: '10s' }, connect: { sidecar_service: {} } });
    expect(agent.catalogServices()).toEqual(['web', 'web-sidecar-proxy']);
    await agent.runner.deregisterService('web');
    await agent.clock.elapse(0);
    expect([agent.catalogServices(), agent.catalogChecks()]).toEqual([[], []]);
  });

  test('sidecars get the lowest free port and keep it', async () => {
    const sidecar = { connect: { sidecar_service: {} } };
    for (const name of ['a', 'b', 'a']) await agent.register({ name, port: 1, ...sidecar });
    const ports = (await agent.runner.services()).map(({ service: { id, port } }) => `${id} ${port}`);
    expect(ports).toEqual(['a 1', 'a-sidecar-proxy 21000', 'b 1', 'b-sidecar-proxy 21001']);
  });

  describe('checks go through the proxy of their service', () => {
    const register = (expose: JsonObject): Promise<void> =>
      agent.register({
        ...{ name: 'web', port: 80, checks: [{ http: 'http://10.0.0.1:80/health', interval: '10s' }, { ttl: '9s' }] },
        connect: { sidecar_service: { proxy: { expose } } },
      });
    const routes = (): unknown[] =>
      ['service:web:1', 'service:web:2'].map((id) => {
        const { exposedPort, definition } = agent.state.view.tables.checks.get('n1', id)!;
        return [exposedPort, definition];
      });
    const throughProxy = [
      [21_500, { HTTP: 'http://10.0.0.1:80/health' }],
      [0, {}],
    ];
    const direct = [
      [0, {}],
      [0, {}],
    ];

    test('while its registration exposes them', async () => {
      await register({ checks: true });
      expect(routes()).toEqual(throughProxy);
      await register({});
      expect(routes()).toEqual(direct);
    });

    test.each([
      ['proxy-defaults', 'global'],
      ['service-defaults', 'web'],
    ])('while %s expose them', async (kind, name) => {
      const configure = async (Checks: boolean, of = name): Promise<void> => {
        const entry = { Kind: kind, Name: of, ...(Checks && { Expose: { Checks } }) };
        agent.state.apply({ type: 'entry-set', kind, name: of, value: JSON.stringify(entry) });
        await agent.clock.elapse(0);
      };
      await register({});
      await configure(true);
      expect(routes()).toEqual(throughProxy);
      await configure(false);
      expect(routes()).toEqual(direct);
      if (name === 'web') await configure(true, 'other');
      expect(routes()).toEqual(direct);
    });
  });

  test('a check of an unknown service is refused', async () => {
    expect(await agent.runner.registerCheck(check({ name: 'c', ttlNs: 1e9, serviceId: 'zzz' }))).toEqual({
      ok: false,
      kind: 'notFound',
      reason: 'ServiceID "zzz" does not exist',
    });
  });
});

describe('scripts', () => {
  const script = check({ name: 's', args: ['true'], intervalNs: 1e9 });
  const reasonOf = async (options: ConstructorParameters<typeof RunnerFixture>[0]): Promise<unknown> => {
    agent = await new RunnerFixture(options).start();
    return { api: await agent.runner.registerCheck(script), log: agent.logger.messages('error') };
  };

  test('are refused unless enabled', async () => {
    expect(await reasonOf({ checks: [script] })).toMatchObject({ api: { ok: false }, log: ['definition refused'] });
  });

  test('enabled for files only, are refused from the API', async () => {
    const outcome = await reasonOf({ checks: [{ ...script, name: 'f' }], enableLocalScriptChecks: true });
    expect(outcome).toMatchObject({ api: { ok: false, reason: expect.stringContaining('remote calls') }, log: [] });
  });

  test('are accepted from both when enabled', async () => {
    expect(await reasonOf({ checks: [script], enableScriptChecks: true })).toMatchObject({
      api: { ok: true },
      log: [],
    });
  });
});

describe('TTL checks', () => {
  beforeEach(async () => {
    agent = await new RunnerFixture().start();
    await agent.register({ name: 'web', check: { ttl: '10s' } });
  });

  test('expire with the last output, and recover', async () => {
    await agent.runner.updateTtl('service:web', 'passing', 'fine');
    await agent.clock.elapse(9_999);
    expect(agent.catalogChecks()).toEqual(['service:web passing fine']);
    await agent.clock.elapse(1);
    expect(agent.catalogChecks()).toEqual([
      'service:web critical TTL expired (last output before timeout follows): fine',
    ]);
    await agent.runner.updateTtl('service:web', 'warning', '');
    await agent.clock.elapse(0);
    expect(agent.catalogChecks()).toEqual(['service:web warning']);
  });

  test('a long note is truncated at the end', async () => {
    await agent.runner.updateTtl('service:web', 'passing', 'x'.repeat(5000));
    expect((await agent.runner.checks())[0]!.output).toBe(`${'x'.repeat(4096)} ... (captured 4096 of 5000 bytes)`);
  });

  test('an update of another check is refused', async () => {
    expect(await agent.runner.updateTtl('nope', 'passing', '')).toEqual({
      ok: false,
      kind: 'notFound',
      reason: 'Unknown check ID "nope". Ensure that the check ID is passed, not the check name.',
    });
  });
});

describe('anti-entropy', () => {
  beforeEach(async () => {
    agent = await new RunnerFixture({ checkUpdateIntervalNs: 60e9 }).start();
    await agent.register({ name: 'web', check: { ttl: '1h' } });
    await agent.runner.updateTtl('service:web', 'passing', 'one');
    await agent.clock.elapse(0);
  });

  test('delays a new output, and syncs a new status at once', async () => {
    const before = agent.revision;
    await agent.runner.updateTtl('service:web', 'passing', 'two');
    await agent.clock.elapse(29_999);
    expect(agent.revision).toBe(before);
    await agent.runner.updateTtl('service:web', 'critical', 'three');
    await agent.clock.elapse(0);
    expect(agent.catalogChecks()).toEqual(['service:web critical three']);
  });

  test('syncs a new output after its delay', async () => {
    await agent.runner.updateTtl('service:web', 'passing', 'two');
    await agent.clock.elapse(90_000);
    expect(agent.catalogChecks()).toEqual(['service:web passing two']);
  });

  test('writes nothing while nothing changes', async () => {
    const before = agent.revision;
    await agent.clock.elapse(1_000_000);
    expect(agent.revision).toBe(before);
  });

  test('restores rows that were deleted from the catalog with the next full sync', async () => {
    agent.state.apply({ type: 'deregister', node: 'n1' });
    await agent.clock.elapse(120_000);
    expect([agent.catalogServices(), agent.catalogChecks()]).toEqual([['web'], ['service:web passing one']]);
  });

  test("removes unknown rows, except the server's own", async () => {
    const node = { ...agent.state.view.tables.nodes.get('n1')! };
    const row = { node: 'n1', name: '', status: 'passing', notes: '', output: '', serviceId: '', serviceName: '' };
    agent.state.apply({
      type: 'register',
      node,
      skipNodeUpdate: true,
      service: service({ name: 'stranger' }).service,
      checks: [
        { ...row, checkId: 'serfHealth', serviceTags: null, type: '', definition: {} },
        { ...row, checkId: 'strange', serviceTags: null, type: '', definition: {} },
      ],
    });
    const consul = service({ name: 'consul' }).service;
    agent.state.apply({ type: 'register', node, skipNodeUpdate: true, service: consul, checks: [] });
    await agent.runner.syncNow();
    expect(agent.catalogServices()).toEqual(['consul', 'web']);
    expect(agent.catalogChecks()).toEqual(['serfHealth passing', 'service:web passing one']);
  });

  test('accepts tags from the catalog where the service allows it', async () => {
    await agent.register({ name: 'db', tags: ['mine'], enable_tag_override: true });
    const node = { ...agent.state.view.tables.nodes.get('n1')! };
    const db = service({ name: 'db', tags: ['theirs'], enable_tag_override: true }).service;
    agent.state.apply({ type: 'register', node, skipNodeUpdate: true, service: db, checks: [] });
    await agent.runner.syncNow();
    expect(agent.state.view.tables.services.get('n1', 'db')!.tags).toEqual(['theirs']);
    const local = (await agent.runner.services()).find(({ service: { id } }) => id === 'db');
    expect(local!.service.tags).toEqual(['theirs']);
    await agent.register({ name: 'db', tags: ['primary'], enable_tag_override: true });
    expect(agent.state.view.tables.services.get('n1', 'db')!.tags).toEqual(['primary']);
  });

  test('continues after a loss of all servers, and syncs later changes', async () => {
    agent.state.setLeading(false);
    await agent.register({ name: 'late' });
    await agent.runner.deregisterService('web');
    await agent.clock.elapse(300_000);
    expect(agent.catalogServices()).toEqual(['web']);
    agent.state.setLeading(true);
    await agent.clock.elapse(20_000);
    expect(agent.catalogServices()).toEqual(['late']);
  });
});

describe('the history of the catalog', () => {
  const user = { node: 'n1', address: '10.0.0.9', message: 'für Änderung 7' };
  const own = { node: 'n1', address: '', message: '' };
  let proposed: jest.SpyInstance<unknown, unknown[]>;
  const origins = async (): Promise<unknown[]> => {
    await agent.clock.elapse(0);
    return proposed.mock.calls.splice(0).map(([, , origin]) => origin);
  };

  beforeEach(async () => {
    agent = await new RunnerFixture().start();
    await agent.register({ name: 'web' });
    proposed = jest.spyOn(agent.state, 'propose') as unknown as typeof proposed;
  });

  test('names those who ask for a change, and the agent for what it does by itself', async () => {
    const { runner } = agent;
    await runner.registerService(service({ name: 'api' }), { replaceExistingChecks: false, origin: user });
    expect(await origins()).toEqual([user]);
    await runner.registerCheck(check({ name: 'c', ttlNs: 3600e9 }), user);
    expect(await origins()).toEqual([user]);
    await runner.updateTtl('c', 'passing', '');
    expect(await origins()).toEqual([own]);
    await runner.serviceMaintenance('web', true, '', { origin: user });
    await runner.nodeMaintenance(true, '', { origin: user });
    expect(await origins()).toEqual([user, user]);
    await runner.deregisterService('api', user);
    await runner.deregisterCheck('c', user);
    expect(await origins()).toEqual([user, user]);
  });

  test('names them also when the servers were away, but not for what was refused', async () => {
    const { runner } = agent;
    agent.state.setLeading(false);
    await runner.registerService(service({ name: 'api' }), { replaceExistingChecks: false, origin: user });
    await runner.deregisterService('nope', user);
    await agent.clock.elapse(60_000);
    await origins();
    agent.state.setLeading(true);
    await agent.clock.elapse(20_000);
    expect(new Set(await origins())).toEqual(new Set([user]));
    // What was registered again without a change.
    await runner.registerService(service({ name: 'api' }), { replaceExistingChecks: false, origin: user });
    await agent.clock.elapse(0);
    await runner.registerService(service({ name: 'api', port: 1 }), { replaceExistingChecks: false });
    expect(await origins()).toEqual([own]);
  });
});

describe('maintenance', () => {
  beforeEach(async () => {
    agent = await new RunnerFixture().start();
    await agent.register({ name: 'web' });
  });

  test('is a critical check until it is disabled', async () => {
    await agent.runner.serviceMaintenance('web', true, 'why');
    await agent.runner.nodeMaintenance(true, '');
    await agent.clock.elapse(0);
    expect(agent.catalogChecks()).toEqual(['_node_maintenance critical', '_service_maintenance:web critical']);
    expect((await agent.runner.checks()).map(({ notes }) => notes)).toEqual([
      'why',
      'Maintenance mode is enabled for this node, but no reason was provided. This is a default message.',
    ]);
    await agent.runner.serviceMaintenance('web', false, '');
    await agent.runner.nodeMaintenance(false, '');
    await agent.clock.elapse(0);
    expect(agent.catalogChecks()).toEqual([]);
  });

  test('of an unknown service is refused', async () => {
    expect(await agent.runner.serviceMaintenance('nope', true, '')).toEqual({
      ok: false,
      kind: 'notFound',
      reason: 'Unknown service ID "nope". Ensure that the service ID is passed, not the service name.',
    });
  });
});

describe('aliases', () => {
  beforeEach(async () => {
    agent = await new RunnerFixture().start();
    await agent.register({ name: 'web', check: { ttl: '1h' } });
  });

  test('have the status of their service', async () => {
    await agent.runner.registerCheck(check({ name: 'alias', aliasService: 'web' }));
    await agent.clock.elapse(0);
    expect(await agent.localChecks()).toContain(`alias critical Aliased check "Service 'web' check" failing:`);
    await agent.runner.updateTtl('service:web', 'passing', '');
    await agent.clock.elapse(0);
    expect(agent.catalogChecks()).toContain('alias passing All checks passing.');
  });

  test('in a circle do not keep each other critical', async () => {
    await agent.register({ name: 'db' });
    await agent.runner.registerCheck(check({ name: 'of-db', serviceId: 'web', aliasService: 'db' }));
    await agent.runner.registerCheck(check({ name: 'of-web', serviceId: 'db', aliasService: 'web' }));
    await agent.clock.elapse(0);
    expect(await agent.localChecks()).toContain(`of-web critical Aliased check "Service 'web' check" failing:`);
    await agent.runner.updateTtl('service:web', 'passing', '');
    await agent.clock.elapse(0);
    expect(await agent.localChecks()).toEqual(
      expect.arrayContaining([expect.stringMatching(/^of-db passing/), expect.stringMatching(/^of-web passing/)]),
    );
  });

  test('have the status of a service on another node', async () => {
    const node = { id: '', node: 'n2', address: '10.0.0.2', datacenter: 'dc1', taggedAddresses: null, meta: null };
    const db = service({ name: 'db' }).service;
    const row = { node: 'n2', checkId: 'c', name: 'c', notes: '', output: 'bad', serviceId: 'db', serviceName: 'db' };
    const put = (status: string): unknown =>
      agent.state.apply({
        type: 'register',
        node,
        skipNodeUpdate: false,
        service: db,
        checks: [{ ...row, status, serviceTags: null, type: '', definition: {} }],
      });
    put('warning');
    await agent.runner.registerCheck(check({ name: 'alias', aliasNode: 'n2', aliasService: 'db' }));
    await agent.clock.elapse(0);
    expect(await agent.localChecks()).toContain('alias warning Aliased check "c" failing: bad');
    put('passing');
    await agent.clock.elapse(0);
    expect(await agent.localChecks()).toContain('alias passing All checks passing.');

    // Such as an alias of our alias, on an agent that hears of changes late.
    const changes = new Set<string>();
    for (let second = 0; second < 600; second++) {
      put(second % 2 === 0 ? 'critical' : 'passing');
      await agent.clock.elapse(1_000);
      changes.add(String(agent.state.view.tables.checks.get('n1', 'alias')?.modifyIndex));
    }
    expect(changes.size).toBeLessThan(30);
    put('warning');
    await agent.clock.elapse(60_000);
    expect(await agent.localChecks()).toContain('alias warning Aliased check "c" failing: bad');
  });
});

describe('the reaper', () => {
  test('deregisters a service that was critical for too long', async () => {
    agent = await new RunnerFixture().start();
    await agent.register({ name: 'web', check: { ttl: '1h', deregister_critical_service_after: '1ms' } });
    await agent.clock.elapse(59_999);
    expect(agent.catalogServices()).toEqual(['web']);
    await agent.clock.elapse(30_001);
    expect(agent.catalogServices()).toEqual([]);
  });

  test('keeps a service that recovers', async () => {
    agent = await new RunnerFixture().start();
    await agent.register({ name: 'web', check: { ttl: '1h', deregister_critical_service_after: '1m' } });
    await agent.clock.elapse(50_000);
    await agent.runner.updateTtl('service:web', 'passing', '');
    await agent.clock.elapse(600_000);
    expect(agent.catalogServices()).toEqual(['web']);
  });
});

describe('reload', () => {
  test('replaces definitions of files and keeps others', async () => {
    agent = await new RunnerFixture({
      services: [service({ name: 'a' }), service({ name: 'b', check: { ttl: '1h' } })],
      checks: [check({ name: 'disk', ttlNs: 3600e9 })],
    }).start();
    await agent.register({ name: 'api' });
    await agent.runner.updateTtl('service:b', 'passing', 'ok');
    await agent.runner.reload([service({ name: 'b', check: { ttl: '1h' } }), service({ name: 'c' })], [], {
      rack: 'r1',
    });
    await agent.clock.elapse(0);
    expect(agent.catalogServices()).toEqual(['api', 'b', 'c']);
    expect(agent.catalogChecks()).toEqual(['service:b passing ok']);
    expect(agent.state.view.tables.nodes.get('n1')!.meta).toMatchObject({ rack: 'r1' });
  });
});

describe('a check in a file whose service has gone', () => {
  const disk = check({ name: 'disk', serviceId: 'web', ttlNs: 3600e9 });
  const web = service({ name: 'web' });
  const ways: Record<string, () => Promise<unknown>> = {
    'with its file': async () => {
      await agent.runner.reload([web], [disk], {});
      expect(await agent.runner.reload([], [disk], {})).toEqual({ ok: true });
    },
    'through the API': async () => {
      await agent.register({ name: 'web' });
      await agent.runner.reload([], [disk], {});
      await agent.runner.deregisterService('web');
    },
    'between the two phases of a reload': async () => {
      await agent.register({ name: 'web' });
      expect(agent.runner.mistakesIn({ services: [], checks: [disk] })).toEqual([]);
      await agent.runner.deregisterService('web');
      expect(await agent.runner.commitReload({ services: [], checks: [disk] }, {})).toMatchObject({ ok: false });
    },
  };
  beforeEach(async () => {
    agent = await new RunnerFixture().start();
  });

  test.each(Object.keys(ways))('%s refuses no reload until it is edited', async (way) => {
    await ways[way]();
    expect(await agent.runner.reload([service({ name: 'new' })], [{ ...disk }], {})).toEqual({ ok: true });
    expect(agent.logger.messages('error')).toContain('definition refused');
    expect(await agent.runner.reload([], [{ ...disk, notes: 'edited' }], {})).toMatchObject({ ok: false });
    await agent.clock.elapse(0);
    expect([agent.catalogServices(), agent.catalogChecks()]).toEqual([['new'], []]);
  });

  test('is a mistake if it is new, also in the reload that removes the service', async () => {
    await agent.runner.reload([web], [], {});
    expect(await agent.runner.reload([], [disk], {})).toMatchObject({ reason: 'ServiceID "web" does not exist' });
    await agent.clock.elapse(0);
    expect(agent.catalogServices()).toEqual(['web']);
  });
});

test('a reload keeps the status of unchanged checks, and removes deleted checks and sidecars', async () => {
  const web = {
    name: 'web',
    checks: [
      { ttl: '1h', id: 'a' },
      { ttl: '1h', id: 'b' },
    ],
    connect: { sidecar_service: {} },
  };
  const extra = check({ name: 'extra', serviceId: 'web', ttlNs: 3600e9 });
  agent = await new RunnerFixture({ services: [fileService(web)], checks: [extra] }).start();
  await agent.runner.registerCheck(check({ name: 'api', serviceId: 'web', ttlNs: 3600e9 }));
  for (const id of ['a', 'extra', 'api']) await agent.runner.updateTtl(id, 'passing', 'ok');
  await agent.runner.reload([fileService(web)], [extra], {});
  expect(await agent.localChecks()).toEqual(
    expect.arrayContaining(['a passing ok', 'b critical', 'extra passing ok', 'api passing ok']),
  );
  await agent.runner.reload([fileService({ name: 'web', checks: [{ ttl: '1h', id: 'a' }] })], [], {});
  await agent.clock.elapse(0);
  expect(agent.catalogServices()).toEqual(['web']);
  expect(agent.catalogChecks()).toEqual(['a passing ok', 'api passing ok']);
});

test('the version increases with each change and ends waiting requests', async () => {
  agent = await new RunnerFixture().start();
  const signal = new AbortController().signal;
  const version = await agent.runner.changed(0, signal);
  const next = agent.runner.changed(version, signal);
  await agent.register({ name: 'web' });
  expect(await next).toBeGreaterThan(version);
});

onPosix('no service checks').test('an unsupported kind of check is refused with its name', async () => {
  agent = await new RunnerFixture().start();
  expect(await agent.runner.registerCheck(check({ name: 'c', osService: 'sshd', intervalNs: 1e9 }))).toEqual({
    ok: false,
    kind: 'invalid',
    reason: 'Invalid check: OSService is not supported by this agent',
  });
});

test('discard_check_output syncs no outputs', async () => {
  agent = await new RunnerFixture({ discardCheckOutput: true }).start();
  await agent.register({ name: 'web', check: { ttl: '1h' } });
  await agent.runner.updateTtl('service:web', 'passing', 'fine');
  await agent.clock.elapse(0);
  expect(agent.catalogChecks()).toEqual(['service:web passing']);
});

test('a stop does not wait for a server that does not answer', async () => {
  agent = new RunnerFixture();
  agent.state.propose = () => new Promise(() => undefined);
  await agent.start();
  await agent.stop();
  expect(agent.clock.pending).toBe(0);
});

test('a stopped runner has no timers', async () => {
  agent = await new RunnerFixture().start();
  await agent.register({ name: 'web', checks: [{ ttl: '1h' }, { tcp: '127.0.0.1:1', interval: '1h' }] });
  await agent.stop();
  expect(agent.clock.pending).toBe(0);
});
