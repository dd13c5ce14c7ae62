import { X509Certificate } from 'node:crypto';
import { seededRandom } from '@tribune/platform';
import { CERTIFICATE_ROOT, NAMESPACE } from '@tribune/model';
import { ApiError } from '@tribune/protocol';
import { qualify, tenant } from '@tribune/tenancy';
import { LocalAuthority, LocalState, SimClock } from '@tribune/testkit';
import type { Leaf } from './leaf';
import { LeafCertificates } from './leaf-certificates';

const HOUR_MS = 3_600_000;
const web = { service: 'web' };

describe('certificates of the services on an agent', () => {
  let clock: SimClock;
  let state: LocalState;
  let authority: LocalAuthority;
  let leaves: LeafCertificates;
  beforeEach(async () => {
    clock = new SimClock();
    state = new LocalState(clock);
    authority = new LocalAuthority(state, () => clock.wallMs());
    await authority.rotate();
    leaves = new LeafCertificates({ authority, view: state.view, clock, random: seededRandom(1) });
  });
  afterEach(() => state.stop());

  const after = (index: number, signal = new AbortController().signal) => ({ token: 't', index, signal });
  /** Lets time pass until the promise is settled. */
  async function within<T>(ms: number, promise: Promise<T>): Promise<T | 'late'> {
    let result: T | 'late' = 'late';
    void promise.then((value) => (result = value));
    for (let passed = 0; passed < ms && result === 'late'; passed += ms / 20) {
      clock.advance(ms / 20);
      for (let turn = 0; (turn < 20 && result === 'late') || authority.issuing > 0; turn++)
        await new Promise(setImmediate);
    }
    return result;
  }

  test('a tenant does not get the key of an earlier one with its name', async () => {
    const owner = { service: qualify(tenant('', 'shop'), 'web') };
    const keyFor = async (token: string): Promise<string> => (await leaves.current(owner, token)).privateKey;
    const create = (ID: string) =>
      state.apply({ type: 'entry-set', kind: NAMESPACE, name: 'shop', value: JSON.stringify({ ID }) });
    // An agent that may not read the namespace does not see it either.
    const unseen = [await keyFor('t'), await keyFor('u')];
    expect([await keyFor('t'), await keyFor('u')]).toEqual(unseen);
    create('first');
    const first = await keyFor('t');
    expect(await keyFor('u')).toBe(first);
    create('second');
    expect(new Set([...unseen, first, await keyFor('t')]).size).toBe(4);
  });

  test('all who ask for a service get the same one, with its key', async () => {
    const [one, other] = await Promise.all([leaves.current(web, 't'), leaves.current(web, 'u')]);
    expect(other).toBe(one);
    expect(authority.requests).toEqual([expect.objectContaining({ service: 'web', token: 't' })]);
    expect(one).toMatchObject({
      service: 'web',
      uri: expect.stringMatching(/^spiffe:.*\/svc\/web$/),
      serialNumber: '01',
    });
    const { createPrivateKey } = await import('node:crypto');
    expect(new X509Certificate(one.certificate).checkPrivateKey(createPrivateKey(one.privateKey))).toBe(true);
    expect(await leaves.next(web, after(one.index - 1))).toBe(one);
  });

  test('a new one follows after 60 to 90 per cent of the time', async () => {
    const first = await leaves.current(web, 't');
    const next = leaves.next(web, after(first.index));
    expect(await within(0.59 * 72 * HOUR_MS, next)).toBe('late');
    const second = await within(0.32 * 72 * HOUR_MS, next);
    expect(second).toMatchObject({ service: 'web' });
    expect((second as typeof first).index).toBeGreaterThan(first.index);
  });

  test.each(['signer', 'agent too'])(
    'one that is not yet valid is replaced after the clock of the %s was fast',
    async (whose) => {
      let skewMs = HOUR_MS;
      const [wallMs, fastMs] = [clock.wallMs.bind(clock), () => wallMs() + skewMs];
      if (whose !== 'signer') clock.wallMs = fastMs;
      authority = new LocalAuthority(state, fastMs);
      await authority.rotate();
      leaves = new LeafCertificates({ authority, view: state.view, clock, random: seededRandom(1) });
      const next = leaves.next(web, after((await leaves.current(web, 't')).index));
      await within(2_000, next);
      skewMs = 0;
      const second = await within(20_000, next);
      expect(Date.parse(second.validAfter)).toBeLessThanOrEqual(clock.wallMs());
      expect(await within(HOUR_MS, leaves.next(web, after(second.index)))).toBe('late');
    },
  );

  describe("while the signer's clock is an hour ahead", () => {
    let [skewMs, first] = [0, undefined as unknown as Leaf];
    beforeEach(async () => {
      skewMs = HOUR_MS;
      authority = new LocalAuthority(state, () => clock.wallMs() + skewMs);
      await authority.rotate();
      leaves = new LeafCertificates({ authority, view: state.view, clock, random: seededRandom(1) });
      first = await leaves.current(web, 't');
    });

    test('the agent asks less and less often, and keeps the certificate that becomes valid first', async () => {
      const next = leaves.next(web, after(first.index));
      for (let passedMs = 0; passedMs < 2 * HOUR_MS; passedMs += 10_000) {
        expect(await leaves.current(web, 't')).toBe(first);
        clock.advance(10_000);
      }
      expect(await within(1_000, next)).toBe('late');
      expect(authority.requests).toHaveLength(9);
    });

    test('the first read after its correction gets a valid certificate', async () => {
      skewMs = 0;
      clock.advance(10_000);
      expect(Date.parse((await leaves.current(web, 't')).validAfter)).toBeLessThanOrEqual(clock.wallMs());
    });

    test.each([
      ['are silent', () => new Promise<never>(() => undefined)],
      ['refuse', () => Promise.reject(new ApiError({ code: 'PERMISSION_DENIED' }, 'no'))],
    ])('reads get the present certificate if the servers %s', async (_, signLeaf) => {
      authority.signLeaf = signLeaf;
      clock.advance(10_000);
      expect(await within(2_000, leaves.current(web, 't'))).toBe(first);
      expect(await leaves.current(web, 't')).toBe(first);
    });
  });

  test('after a new root they are replaced within half a minute, and at once for who does not wait', async () => {
    const first = await leaves.current(web, 't');
    const next = leaves.next(web, after(first.index));
    await authority.rotate();
    expect(await within(30_000, next)).toMatchObject({ rootId: 'root-2' });
    await authority.rotate();
    expect(await leaves.current(web, 't')).toMatchObject({ rootId: 'root-3' });
  });

  test('they are replaced when a snapshot from before their root was restored', async () => {
    await authority.rotate();
    const first = await leaves.current(web, 't');
    expect(first.rootId).toBe('root-2');
    state.apply({ type: 'entry-delete', kind: CERTIFICATE_ROOT, name: 'root-2' });
    expect(await leaves.current(web, 't')).toBe(first);
    clock.advance(120_000);
    expect(await leaves.current(web, 't')).not.toBe(first);
  });

  test.each([
    ['had', 100],
    ['never had', 15_000],
  ])('a waiting proxy gets a new one after a restore without a root that the view %s', async (view, limitMs) => {
    await authority.rotate();
    const first = await leaves.current(web, 't');
    if (view === 'had') await leaves.current(web, 't');
    state.apply({ type: 'entry-delete', kind: CERTIFICATE_ROOT, name: 'root-2' });
    expect(await within(limitMs, leaves.next(web, after(first.index)))).toMatchObject({ service: 'web' });
  });

  test('while the servers are busy, the last one stays and is renewed later', async () => {
    const first = await leaves.current(web, 't');
    authority.refusal = new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'busy');
    await authority.rotate();
    expect(await leaves.current(web, 't')).toBe(first);
    const next = leaves.next(web, after(first.index));
    expect(await within(60_000, next)).toBe('late');
    authority.refusal = undefined;
    expect(await within(60_000, next)).toMatchObject({ rootId: 'root-2' });
  });

  test('who waits learns that the token is no longer valid', async () => {
    const first = await leaves.current(web, 't');
    authority.refusal = new ApiError({ code: 'PERMISSION_DENIED' }, 'ACL not found');
    const next = leaves.next(web, after(first.index)).catch((error: Error) => error.message);
    await authority.rotate();
    expect(await within(30_000, next)).toBe('ACL not found');
  });

  test('the refusal of one token fails no other that has joined its request', async () => {
    const signLeaf = authority.signLeaf.bind(authority);
    const refusal = new ApiError({ code: 'PERMISSION_DENIED' }, 'ACL not found');
    authority.signLeaf = (request, token) => (token === 't' ? signLeaf(request, token) : Promise.reject(refusal));
    const outcomes = await Promise.allSettled(['deleted', 'expired', 't'].map((token) => leaves.current(web, token)));
    expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'fulfilled']);
  });

  test('a wait ends with its signal', async () => {
    const first = await leaves.current(web, 't');
    const abort = new AbortController();
    const next = leaves.next(web, after(first.index, abort.signal));
    abort.abort();
    expect(await next).toBe(first);
  });
});
