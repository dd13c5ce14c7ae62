import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import type { Client, ClientDuplexStream } from '@grpc/grpc-js';
import { Metrics, silentLogger, systemClock, systemRandom, type Timer } from '@tribune/platform';
import type { LeaseRegistration } from '@tribune/model';
import { connectLeases, GrpcServer, openClient, type LeaseApi, type LeasedInstance } from '@tribune/protocol';
import { eventually, LocalState, SimClock } from '@tribune/testkit';
import { memoryJournal } from '../../test/harness/memory-journal';
import { startPublicApi, type PublicApi } from '../../test/harness/public-api';
import { servePublicGrpc } from './serve-public-grpc';

interface Held {
  readonly id: string;
  readonly lease: string;
  readonly address: string;
}
type HoldStream = ClientDuplexStream<object, Held>;

/** Leases end only when a test lets time pass. The few milliseconds for which renewals are batched pass by themselves. */
class LeaseClock extends SimClock {
  override setTimer(delayMs: number, callback: () => void): Timer {
    if (delayMs > 5) return super.setTimer(delayMs, callback);
    queueMicrotask(callback);
    return { cancel: () => undefined };
  }
}

const clock = new LeaseClock();
let state: LocalState;
let api: PublicApi;
let grpc: GrpcServer;
let client: Client & { hold(): HoldStream };
let remote: LeaseApi & { close(): void };

beforeAll(async () => {
  // A stream renews its lease by the system clock, after a third of the TTL.
  const { setTimer } = systemClock;
  jest
    .spyOn(systemClock, 'setTimer')
    .mockImplementation((ms, run) => (ms === 1_000 / 3 ? clock.setTimer(ms, run) : setTimer(ms, run)));
  state = new LocalState(clock);
  const { view } = state;
  const journal = await memoryJournal(state);
  const ports = { clock, random: systemRandom, logger: silentLogger, metrics: new Metrics() };
  api = await startPublicApi(
    { datacenter: 'dc1', nodeName: 'n1', leaderHoldMs: 100 },
    { state, view, journal, ...ports },
  );
  grpc = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
  servePublicGrpc(grpc, api, { nodeName: 'n1', callers: 'applications' });
  await grpc.start();
  const settings = { address: `127.0.0.1:${grpc.port}`, security: 'plain' } as const;
  remote = connectLeases(settings);
  client = openClient('tribune.lease.v1.Leases', settings);
});
afterAll(async () => {
  remote.close();
  client.close();
  await grpc.stop();
  api.close();
  state.stop();
  jest.restoreAllMocks();
});

const registration = (more: Partial<LeaseRegistration['service']> = {}): LeaseRegistration => ({
  service: {
    ...{ id: '', service: 'web', kind: '', tags: ['v1'], address: '10.0.0.7', port: 80, taggedAddresses: null },
    ...{ meta: { zone: 'a' }, weights: { passing: 2, warning: 1 }, enableTagOverride: false, proxy: null },
    ...{ connectNative: false, ...more },
  },
  checks: [],
  ttlMs: 1_000,
});
const isThere = (id: string): boolean => state.view.tables.services.get('leased', id) !== undefined;

describe.each<[string, () => LeaseApi]>([
  ['in the process', () => api.leasesFor(() => '')],
  ['over gRPC', () => remote],
])('leases %s', (_name, leases) => {
  it('are registered, renewed and released', async () => {
    const instance: LeasedInstance = await leases().register(registration());
    expect(instance).toMatchObject({ instance: expect.stringMatching(/^web-/), ttlMs: 1_000, address: '10.0.0.7' });
    expect(state.view.tables.services.get('leased', instance.instance)).toMatchObject({
      ...{ tags: ['v1'], meta: { zone: 'a' }, weights: { passing: 2, warning: 1 } },
    });
    expect(await leases().renew(instance)).toEqual({
      ...instance,
      revision: undefined,
      modifyIndex: instance.revision,
    });
    await leases().release(instance);
    expect(isThere(instance.instance)).toBe(false);
    await expect(leases().renew(instance)).rejects.toMatchObject({ code: 'NOT_FOUND' });
  });

  it('tell the holder that another process has taken the instance over', async () => {
    const old = await leases().register(registration({ id: 'web-1' }));
    const next = await leases().register(registration({ id: 'web-1' }));
    await expect(leases().renew(old)).rejects.toMatchObject({ code: 'FAILED_PRECONDITION' });
    await expect(leases().release(old)).rejects.toMatchObject({ code: 'FAILED_PRECONDITION' });
    await leases().release(next);
  });

  it('name the field that is wrong', async () => {
    const wrong = { ...registration(), ttlMs: 10 };
    await expect(leases().register(wrong)).rejects.toMatchObject({
      detail: { code: 'INVALID_ARGUMENT', field: 'ttl_ms' },
    });
  });
});

describe('an instance that a stream holds', () => {
  const open = async (more: object = {}, by = client): Promise<{ stream: HoldStream; held: Held }> => {
    const stream = by.hold();
    stream.on('error', () => undefined);
    stream.write({ registration: { service: 'web', port: 80, address: '10.0.0.7', ttlMs: 1_000, ...more } });
    const held = await new Promise<Held>((resolve, reject) => stream.once('data', resolve).once('error', reject));
    return { stream, held };
  };
  const sleep = (ms: number): Promise<void> => new Promise((resolve) => void setTimeout(resolve, ms));
  const inTime = (what: string, isSo: () => boolean): Promise<unknown> =>
    eventually(what, () => clock.elapse(200).then(isSo));
  /** Each renewal follows a ping, which takes real time. */
  const afterRenewals = async (count: number): Promise<void> => {
    const renewals = jest.spyOn(state, 'renewLeases');
    for (let done = 0; done < count; done++) {
      renewals.mockClear();
      await clock.elapse(334);
      await eventually('a renewal', () => renewals.mock.calls.length > 0);
    }
  };

  it('lives longer than its TTL, and is gone when the client closes the stream', async () => {
    const { stream, held } = await open();
    await afterRenewals(5);
    expect(isThere(held.id)).toBe(true);
    const ended = new Promise((resolve) => stream.on('end', resolve));
    stream.end();
    await ended;
    expect(isThere(held.id)).toBe(false);
  });

  it('is removed after the TTL when the stream breaks, unless another stream takes it', async () => {
    const [lost, moved] = [await open(), await open()];
    lost.stream.cancel();
    moved.stream.cancel();
    const { held, stream } = await open({ ...moved.held });
    expect(held).toEqual({ ...moved.held, modifyIndex: expect.any(String) });
    expect(isThere(lost.held.id)).toBe(true);
    await afterRenewals(4);
    expect([isThere(lost.held.id), isThere(held.id)]).toEqual([false, true]);
    stream.end();
  });

  it.each([
    { silenceMs: 700, renewals: 1, isReleased: true },
    { silenceMs: 900, renewals: 0, isReleased: true },
    { silenceMs: 5_000, renewals: 0, isReleased: false },
  ])('depends on the silence of a client that ends its stream and exits: %j', async ({ silenceMs, ...expected }) => {
    const startMs = systemClock.monotonicMs();
    const now = jest.spyOn(systemClock, 'monotonicMs').mockReturnValue(startMs);
    const relay = createServer().listen(0, '127.0.0.1');
    await once(relay, 'listening');
    const address = `127.0.0.1:${(relay.address() as AddressInfo).port}`;
    const own: typeof client = openClient('tribune.lease.v1.Leases', { address, security: 'plain' });
    const opening = open({}, own);
    const [near] = await once(relay, 'connection');
    const far = connect(grpc.port, '127.0.0.1');
    near.pipe(far).pipe(near);
    const { stream, held } = await opening;
    far.unpipe(near);
    now.mockReturnValue(startMs + silenceMs);
    const renew = jest.spyOn(state, 'renewLeases');
    renew.mockClear();
    await clock.elapse(334);
    const renewals = (): number => renew.mock.calls.filter((call) => JSON.stringify(call).includes(held.id)).length;
    await eventually('its renewals', () => renewals() === expected.renewals);
    stream.end();
    await sleep(500);
    expect([isThere(held.id), renewals()]).toEqual([true, expected.renewals]);
    for (const socket of [near, far]) socket.destroy();
    await (expected.isReleased ? eventually('its release', () => !isThere(held.id)) : sleep(300));
    expect(isThere(held.id)).toBe(!expected.isReleased);
    now.mockRestore();
    own.close();
    relay.close();
  });

  it('changes with each registration on the stream', async () => {
    const { stream, held } = await open();
    stream.write({ registration: { service: 'web', port: 81, address: '10.0.0.8' } });
    const next = await new Promise<Held>((resolve) => stream.once('data', resolve));
    expect(next).toMatchObject({ id: held.id, lease: held.lease, address: '10.0.0.8' });
    stream.write({ drainMs: 60_000 });
    stream.end();
    await new Promise((resolve) => stream.on('end', resolve));
    expect(state.view.tables.services.get('leased', held.id)?.lease).toMatchObject({ ttlMs: 60_000, isEnding: true });
  });

  it('changes no further while its client does not read the answers', async () => {
    // Each answer has the id, so few of them fill what is sent ahead.
    const { stream, held } = await open({ id: 'x'.repeat(4_000) });
    stream.pause();
    const last = 200;
    for (let port = 1; port <= last; port++)
      stream.write({ registration: { service: 'web', port, address: '10.0.0.7' } });
    const port = (): number => state.view.tables.services.get('leased', held.id)!.port;
    await eventually('its server waits', async () => {
      const before = port();
      await sleep(200);
      return port() === before;
    });
    expect(port()).toBeLessThan(last);
    stream.resume();
    await eventually('the last change', async () => port() === last);
    stream.end();
  });

  it('is registered again when its lease has ended without its doing, and lost when another process has it', async () => {
    const { stream, held } = await open();
    state.apply({ type: 'deregister', node: 'leased', serviceId: held.id });
    await inTime('its return', () => isThere(held.id));
    const ended = new Promise((resolve) => stream.once('error', resolve));
    await remote.register(registration({ id: held.id }));
    await clock.elapse(500);
    expect(await ended).toMatchObject({ details: expect.stringContaining('Another process has taken over') });
  });
});
