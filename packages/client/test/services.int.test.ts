import timers from 'node:timers/promises';
import { eventually } from '@tribune/testkit';
import { type Instance, Tribune, TribuneError, UnsupportedError } from '../src';
import { start } from './http-instance';
import { SERVERS, firstOf, useServer } from './servers';

const DRAIN_MS = 3_600_000;
const { setTimeout: realSleep } = timers;

/** Replaces the client's pauses of this length until the end of the test. */
function replacePause(pauseMs: number, pause: () => Promise<void>): void {
  jest
    .spyOn(timers, 'setTimeout')
    .mockImplementation((ms, ...rest) => (ms === pauseMs ? pause() : realSleep(ms, ...rest)));
}
/** An instance is renewed after a third of its TTL. */
const renewSooner = (ttlMs: number): void => replacePause(ttlMs / 3, () => realSleep(200));
afterEach(() => jest.restoreAllMocks());

const ids = (instances: readonly Instance[]): string[] => instances.map(({ id }) => id);

describe.each(SERVERS)('services of %s', (name, chosen) => {
  const server = useServer(chosen);

  test('an instance is found as it was registered, changes, and is gone when it is released', async () => {
    const { services } = server.tribune;
    const web = await services.register({ name: 'web', port: 8080, tags: ['v1'], meta: { zone: 'a' }, weight: 5 });
    expect(web.id).toMatch(/^web-[0-9a-f]{8}$/);
    const [instance] = await firstOf(services.watch('web'), (all) => all.length > 0);
    const expected = { id: web.id, address: '127.0.0.1', port: 8080, tags: ['v1'], meta: { zone: 'a' }, weight: 5 };
    expect(instance).toMatchObject({ ...expected, status: 'passing' });
    await web.update({ tags: ['v2'] });
    const [changed] = await firstOf(services.watch('web', { tags: ['v2'] }), (all) => all.length > 0);
    expect(changed).toMatchObject({ ...expected, tags: ['v2'] });
    await web.release();
    expect(await firstOf(services.watch('web'), (all) => all.length === 0)).toEqual([]);
  });

  test('a suspended instance gets no requests', async () => {
    const { services } = server.tribune;
    const api = await services.register({ name: 'api', port: 80 });
    await firstOf(services.watch('api'), (all) => all.length === 1);
    await api.suspend('no database');
    await firstOf(services.watch('api'), (all) => all.length === 0);
    expect(await services.instances('api', { passing: false })).toMatchObject([{ id: api.id, status: 'critical' }]);
    await api.resume();
    await firstOf(services.watch('api'), (all) => all.length === 1);
    await api.release();
  });

  test('the health of an instance is checked', async () => {
    const { services } = server.tribune;
    let status = 200;
    const { port } = await start('', (_request, response) => response.writeHead(status).end());
    const checks = [
      { http: '/health', intervalMs: 1_000 },
      { tcp: true, intervalMs: 1_000 },
    ] as const;
    const checked = await services.register({ name: 'checked', port, checks });
    await firstOf(services.watch('checked'), (all) => all.length === 1);
    status = 500;
    await firstOf(services.watch('checked'), (all) => all.length === 0);
    await checked.release();
  });

  test('an instance that its agent has lost is registered again, and stays suspended', async () => {
    const { services } = new Tribune({ address: server.address });
    const all = (condition: (instances: readonly Instance[]) => boolean): Promise<Instance[]> =>
      firstOf(services.watch('lost', { passing: false }), condition);
    renewSooner(15_000);
    const lost = await services.register({ name: 'lost', port: 80, lease: false });
    await lost.suspend('no database');
    await fetch(`${server.address}/v1/agent/service/deregister/${lost.id}`, { method: 'PUT' });
    // The catalog may never show the gap, but the agent responds with 404 until the instance is back.
    await eventually(
      async () => (await fetch(`${server.address}/v1/agent/health/service/id/${lost.id}`)).status === 503,
    );
    expect(ids(await all(([instance]) => instance?.status === 'critical'))).toEqual([lost.id]);
    await lost.resume();
    await all(([instance]) => instance?.status === 'passing');
    await lost.release();
  });

  /** Returns a client that can be cut off, and a wait for its next renewals. */
  function interruptible() {
    const link = { isDown: false, renewals: 0 };
    const failing =
      (send: (...args: any[]) => Promise<any>, isRenewal = false) =>
      async (...args: unknown[]) => {
        if (isRenewal) link.renewals++;
        if (link.isDown) throw new TribuneError('INTERRUPTED', 'no response');
        return send(...args);
      };
    const { services } = server.clientWith((own: any) => {
      const cut = (calls: any) => {
        for (const method of ['renew', 'suspend', 'update', 'register'])
          if (calls[method]) calls[method] = failing(calls[method].bind(calls), method === 'renew');
        return calls;
      };
      const { atAgent } = own;
      own.settings.timeoutMs = 3_000;
      own.atAgent = (...args: unknown[]) => cut(atAgent(...args));
      cut(own.leases);
    });
    const renewed = async (count = link.renewals + 3) => eventually(() => link.renewals >= count);
    return { services, link, renewed };
  }
  const put = (path: string, body?: object) =>
    fetch(`${server.address}/v1/${path}`, { method: 'PUT', body: JSON.stringify(body) });
  const checksOf = async (service: string) => {
    const checks = (await (await fetch(`${server.address}/v1/health/checks/${service}`)).json()) as any[];
    return checks.map(({ CheckID }): string => CheckID).sort();
  };
  const OWNERS = [...(chosen.transport ? [] : ['agent']), ...(name === 'Consul' ? [] : ['lease'])];
  const leaseOf = (owner: string) => (owner === 'lease' ? {} : false);

  test.each(OWNERS)("with its %s, an operator's maintenance and checks outlast changes and outages", async (owner) => {
    const { services, link, renewed } = interruptible();
    const id = `operated-${owner}`;
    renewSooner(15_000);
    const checks = [{ tcp: true }, { tcp: true }] as const;
    const operated = await services.register({ name: id, id, port: 80, lease: leaseOf(owner), checks });
    await operated.suspend('warming up');
    await operated.resume();
    await renewed();
    if (owner === 'lease') await put(`catalog/instance/leased/${id}`, { Maintenance: true, Reason: 'broken disk' });
    else {
      await put(`agent/service/maintenance/${id}?enable=true&reason=broken+disk`);
      await put('agent/check/register', { ID: 'disk', Name: 'disk', ServiceID: id, TTL: '1h' });
    }
    await operated.update({ checks: checks.slice(1) });
    link.isDown = true;
    await renewed();
    link.isDown = false;
    await renewed();
    const own = owner === 'lease' ? [expect.any(String)] : ['disk', `process:${id}`, `service:${id}:2`];
    await eventually(async () => (await checksOf(id)).length === own.length + 1);
    expect(await checksOf(id)).toEqual([`_service_maintenance:${id}`, ...own]);
    await operated.release();
  });

  test.each(OWNERS)('with its %s, a resume and an update that fail are repeated', async (owner) => {
    const { services, link } = interruptible();
    const watch = () => server.tribune.services.watch(`resumed-${owner}`, { passing: false });
    renewSooner(15_000);
    const resumed = await services.register({ name: `resumed-${owner}`, port: 80, lease: leaseOf(owner) });
    await resumed.suspend('warming up');
    await firstOf(watch(), ([one]) => one?.status === 'critical');
    link.isDown = true;
    await expect(resumed.resume()).rejects.toThrow('no response');
    await expect(resumed.update({ port: 81 })).rejects.toThrow('no response');
    link.isDown = false;
    await firstOf(watch(), ([one]) => one?.status === 'passing' && one.port === 81);
    await resumed.release();
  });

  if (name !== 'Consul')
    test('a suspension that a backup brings back is ended again', async () => {
      const { services } = server.tribune;
      renewSooner(15_000);
      const warm = await services.register({ name: 'warm', port: 80 });
      await warm.suspend('warming up');
      const backup = await (await fetch(`${server.address}/v1/snapshot`)).arrayBuffer();
      await warm.resume();
      expect((await fetch(`${server.address}/v1/snapshot`, { method: 'PUT', body: backup })).status).toBe(200);
      await eventually(async () => (await services.instances('warm')).length === 1);
      await warm.release();
    });

  test('an instance gets no new requests while it is drained', async () => {
    const { services } = server.tribune;
    const drained = await services.register({ name: 'drained', port: 80 });
    await firstOf(services.watch('drained'), (all) => all.length === 1);
    // The pause of the drain lasts until the test ends it.
    let endDrain = (): void => undefined;
    const drain = new Promise<void>((resolve) => (endDrain = resolve));
    replacePause(DRAIN_MS, () => drain);
    let isReleased = false;
    const released = drained.release({ drainMs: DRAIN_MS }).then(() => (isReleased = true));
    await firstOf(services.watch('drained'), (all) => all.length === 0);
    expect(isReleased).toBe(false);
    endDrain();
    await released;
  });

  test('an instance is gone after its drain', async () => {
    const { services } = server.tribune;
    const brief = await services.register({ name: 'brief', port: 80 });
    await firstOf(services.watch('brief'), (all) => all.length === 1);
    await brief.release({ drainMs: 100 });
    await firstOf(services.watch('brief', { passing: false }), (all) => all.length === 0);
  });

  test.each([
    [{ port: Number('eighty') }, 'port: NaN is not between 0 and 65535'],
    [{ port: 80, id: '..' }, '".." has a part'],
  ])('%j is refused', async (fields, message) => {
    await expect(server.tribune.services.register({ name: 'web', ...fields })).rejects.toThrow(message);
  });

  test('an attempt to register ends with its signal', async () => {
    const silent = new Tribune({ ...server.options, address: 'http://127.0.0.1:1' });
    const registering = silent.services.register({ name: 'web', port: 80, signal: AbortSignal.timeout(50) });
    await expect(registering).rejects.toThrow('timeout');
  });

  test.each(name.includes('gRPC') ? [undefined] : [undefined, false])(
    'an aborted attempt leaves no instance (lease: %s)',
    async (lease) => {
      const { services } = server.tribune;
      const ending = new AbortController();
      const options = { name: 'aborted', port: 80, lease };
      await (await services.register(options)).release();
      const registering = services.register({ ...options, signal: ending.signal });
      setImmediate(() => ending.abort(new Error('enough')));
      await expect(registering).rejects.toThrow('enough');
      // An agent has synchronized its earlier changes when the catalog has this one.
      const later = await services.register(options);
      const isOnly = async () => ids(await services.instances('aborted', { passing: false })).join() === later.id;
      await eventually('only the later instance', isOnly);
      await later.release();
    },
  );

  if (name !== 'Consul')
    test('another process can take over a leased instance', async () => {
      const { services } = server.tribune;
      const options = { name: 'leased', id: 'leased-1', lease: { ttlMs: 600_000 } };
      const first = await services.register({ ...options, port: 1 });
      const second = await services.register({ ...options, port: 2 });
      await expect(first.update({ port: 3 })).rejects.toMatchObject({ code: 'CONFLICT' });
      await expect(first.suspend('late')).rejects.toMatchObject({ code: 'CONFLICT' });
      await first.release();
      expect(await services.instances('leased')).toMatchObject([{ id: 'leased-1', port: 2, node: 'leased' }]);
      await second.release();
      expect(await services.instances('leased')).toEqual([]);
    });

  if (name !== 'Consul')
    test('a late registration of the same process does not end its lease', async () => {
      const { services } = server.tribune;
      renewSooner(600_000);
      const late = await services.register({ name: 'late', port: 80, lease: { ttlMs: 600_000 } });
      const body = JSON.stringify({ ID: late.id, Name: 'late', Port: 80, TTL: '1h' });
      const replaced = await fetch(`${server.address}/v1/lease/register`, { method: 'PUT', body });
      const renewal = `${server.address}/v1/lease/renew/${late.id}?lease=${((await replaced.json()) as { Lease: string }).Lease}`;
      const ending = new AbortController();
      const gone = firstOf(services.watch('late', { signal: ending.signal }), (all) => all.length === 0);
      // At its next renewal the process takes the instance back, which ends the late lease.
      await eventually(async () => !(await fetch(renewal, { method: 'PUT' })).ok);
      ending.abort();
      await expect(gone).rejects.toThrow('the values have ended');
      await late.release();
      expect(await services.instances('late')).toEqual([]);
    });

  if (name !== 'Consul')
    test('an instance returns, still suspended, when the process that took it over is gone', async () => {
      const { services } = server.tribune;
      renewSooner(600_000);
      const options = { name: 'back', id: 'back-1', lease: { ttlMs: 600_000 } };
      const first = await services.register({ ...options, port: 1 });
      await first.suspend('no database');
      await (await services.register({ ...options, port: 2 })).release();
      await firstOf(
        services.watch('back', { passing: false }),
        ([one]) => one?.port === 1 && one.status === 'critical',
      );
      await first.release();
    });

  if (name !== 'Consul')
    test('a suspended instance stays so when a backup brings back the lease of its predecessor', async () => {
      const { services } = server.tribune;
      const [snapshot, options] = [`${server.address}/v1/snapshot`, { name: 'restored', id: 'restored-1', port: 1 }];
      const first = await services.register({ ...options, lease: { ttlMs: 900_000 } });
      const backup = await (await fetch(snapshot)).arrayBuffer();
      await first.release();
      renewSooner(600_000);
      const second = await services.register({ ...options, lease: { ttlMs: 600_000 } });
      await second.suspend('no database');
      await fetch(snapshot, { method: 'PUT', body: backup });
      await firstOf(services.watch('restored', { passing: false }), ([one]) => one?.status === 'critical');
      await second.release();
    });

  if (name !== 'Consul')
    test.each([
      ['a suspension', (one) => one.suspend('no database'), ({ status }) => status === 'critical'],
      ['an update', (one) => one.update({ port: 2 }), ({ port }) => port === 2],
    ])('%s that a restore in place has undone is repeated', async (_, change, isChanged) => {
      const { services } = server.tribune;
      const snapshot = `${server.address}/v1/snapshot`;
      renewSooner(600_000);
      const undone = await services.register({ name: 'undone', port: 1, lease: { ttlMs: 600_000 } });
      const backup = await (await fetch(snapshot)).arrayBuffer();
      await change(undone);
      await fetch(snapshot, { method: 'PUT', body: backup });
      const instances = await firstOf(services.watch('undone', { passing: false }), (all) => all.some(isChanged));
      expect(instances).toHaveLength(1);
      await undone.release();
    });

  if (name !== 'Consul')
    test('a suspension is not repeated after renewals that do not describe the instance', async () => {
      const calls = { renew: 0, suspend: 0 };
      const { services } = server.clientWith(({ leases }) => {
        const { renew, suspend } = leases;
        leases.suspend = (...given) => (calls.suspend++, suspend(...given));
        leases.renew = async (...given) => {
          const { id, lease, address } = await renew(...given);
          calls.renew++;
          return { id, lease, address };
        };
      });
      renewSooner(600_000);
      const quiet = await services.register({ name: 'quiet', port: 1, lease: { ttlMs: 600_000 } });
      await quiet.suspend('no database');
      for (const before = calls.renew; calls.renew < before + 3;) await realSleep(50);
      expect(calls.suspend).toBe(1);
      await quiet.release();
    });

  if (name !== 'Consul')
    test('late copies of its own requests undo neither a change nor the registration of a successor', async () => {
      const late: (() => Promise<unknown>)[] = [];
      const delaying = server.clientWith(({ leases }) => {
        const { register } = leases;
        // Every other request gets no response, and arrives when the test says so.
        let count = 0;
        leases.register = (registration) => {
          if (count++ % 2 === 1) return register(registration);
          late.push(() => register(registration).catch(() => undefined));
          return Promise.reject(new TribuneError('TIMEOUT', 'no response'));
        };
      });
      const ports = async () => (await server.tribune.services.instances('copied')).map(({ port }) => port);
      const options = { name: 'copied', id: 'copied-1', lease: { ttlMs: 600_000 } };
      const first = await delaying.services.register({ ...options, port: 1 });
      await first.update({ port: 2 });
      await late[0]!();
      expect(await ports()).toEqual([2]);
      await first.release();
      const second = await server.tribune.services.register({ ...options, port: 3 });
      for (const arrive of late.slice(0, 2)) await arrive();
      expect(await ports()).toEqual([3]);
      await second.release();
    });

  if (chosen.transport)
    test('what only HTTP has is refused', async () => {
      const { services } = server.tribune;
      const elsewhere = new Tribune({ ...server.options, datacenter: 'dc2' });
      for (const call of [
        () => services.register({ name: 'web', port: 80, lease: false }),
        () => services.instances('web', { near: '_agent' }),
        () => firstOf(services.watch('web', { near: '_agent' }), () => true),
        () => elsewhere.kv.set('a', 'b'),
        () => elsewhere.lock('a'),
      ])
        await expect(call()).rejects.toMatchObject({ code: 'UNSUPPORTED' });
      expect(await new Tribune({ ...server.options, datacenter: 'dc1' }).kv.set('a', 'b')).toBe(true);
    });

  if (name === 'Consul')
    test('a lease cannot be had', async () => {
      const registering = server.tribune.services.register({ name: 'leased', port: 80, lease: { ttlMs: 5_000 } });
      await expect(registering).rejects.toThrow(new UnsupportedError('leases'));
    });
});
