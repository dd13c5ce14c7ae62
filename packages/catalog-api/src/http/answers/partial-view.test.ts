import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { reaches } from '@tribune/http-api';
import { seededRandom } from '@tribune/platform';
import { Query } from '@tribune/platform/http';
import { ownChange } from '@tribune/protocol';
import { Fence, LeaderHold, LeaderWatch, ReplicaError } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { LocalState, SimClock } from '@tribune/testkit';
import type { Call } from '../call';
import { catalogApiDefaults } from '../options';
import { createQueryResources } from '../queries/query-run';
import type { ParkedReply, Reply } from '../reply';
import { Parking } from './parking';
import { RequestTokens } from '../request-tokens';
import { PUBLIC } from './read-access';
import { Reads, type ReadSpec } from './reads';
import { SharedStatus } from './shared-status';

const LIMITS = catalogApiDefaults.limits;

const TOKENS = new RequestTokens(NO_ACCESS_CONTROL, () => '');

/** Reads over a view that differs from a server's in these parts. */
function readsOver(parts: Partial<View>, clock = new SimClock(), state = new LocalState(clock)): Reads {
  const random = seededRandom(1);
  const view = Object.assign(Object.create(state.view) as View, parts);
  const fence = new Fence(state, view, new LeaderHold(clock, random, { leaderHoldMs: 0 }));
  const parking = new Parking(view, LIMITS, createQueryResources(LIMITS), clock, () => undefined);
  const options = { ...catalogApiDefaults, http: [], nodeName: 'n', nodeId: '' };
  return new Reads(
    options,
    new SharedStatus(state, view, clock),
    view,
    fence,
    new LeaderWatch(state, view, fence, clock, { leaderHoldMs: 0 }),
    parking,
    random,
    TOKENS,
  );
}

const call = {
  path: '/v1/kv/a',
  url: '/v1/kv/a',
  route: '/v1/kv/',
  query: Query.EMPTY,
  reach: reaches['GET /v1/kv/{key}'],
  layout: 'compact',
  header: () => undefined,
  headers: {},
  caller: TOKENS.callerOf({}, Query.EMPTY, ownChange('n1')),
} as unknown as Call;
const spec: ReadSpec = {
  topics: [{ kind: 'kvPrefix', prefix: 'a' }],
  access: PUBLIC,
  family: 'kv',
  evaluate: () => ({ index: 1, watch: [], content: { kind: 'notFound' } }),
};

test('rows that are on their way are waited for', async () => {
  const reads = readsOver({ withTopics: (_topics, read) => Promise.resolve().then(read) });
  await expect(reads.serve(call, spec)).resolves.toMatchObject({ status: 404 });
});

test('without a server, stale reads come from memory and say how old they may be', async () => {
  const reads = readsOver({ disconnectedMs: 1500 });
  const stale = { ...call, url: '/v1/kv/a?stale', query: Query.parse('stale')! } as unknown as Call;
  const { headers } = (await reads.serve(stale, spec)) as { headers: readonly string[] };
  expect(headers[headers.indexOf('X-Consul-Knownleader') + 1]).toBe('false');
  expect(headers[headers.indexOf('X-Consul-Lastcontact') + 1]).toBe('1500');
});

test('no way to a server is what Consul calls it', async () => {
  const unreachable = new ReplicaError({ code: 'REPLICA_UNREACHABLE' }, 'no server answered in time');
  const reads = readsOver({ withTopics: () => Promise.reject(unreachable) });
  await expect(reads.serve(call, spec)).rejects.toMatchObject({
    message: 'No known Consul servers',
    detail: { status: 500 },
  });
});

describe('a blocking query whose client has the current answer', () => {
  async function blocked(query: string, hasPassed: boolean) {
    const clock = new SimClock();
    const state = new LocalState(clock);
    const set = (value: string) =>
      state.apply({ type: 'kv', operation: { verb: 'set', key: 'a', value: Buffer.from(value), flags: 0n } });
    set('first');
    const deferFence = jest.fn(() => ({ end: () => hasPassed }));
    const reads = readsOver({ deferFence }, clock, state);
    const ofKey: ReadSpec = {
      ...spec,
      evaluate: ({ kv }) => ({ index: kv.get('a')!.modifyIndex, watch: ['kv/a'], content: { kind: 'notFound' } }),
    };
    const blocking = {
      ...call,
      query: Query.parse(`index=${state.view.revision}&${query}`)!,
      closeRequestBody: () => undefined,
      onClose: () => undefined,
    } as unknown as Call;
    // The first query computes the answer, after an ordinary fence.
    await reads.serve(blocking, ofKey);
    const fences = jest.spyOn(state, 'readFence');
    const parked = (await reads.serve(blocking, ofKey)) as ParkedReply;
    const index = new Promise<Reply>((resolve) => parked.subscribe(resolve)).then(({ headers }) =>
      Number(headers[headers.indexOf('X-Consul-Index') + 1]),
    );
    return { state, set, fences, deferFence, index };
  }

  test('needs no ordinary fence if its deferred one has passed', async () => {
    const { state, set, fences, index } = await blocked('wait=1m', true);
    set('second');
    expect(await index).toBe(state.view.revision);
    expect(fences).not.toHaveBeenCalled();
  });

  test('otherwise gets what was committed before it began, not the first change that arrives', async () => {
    const { state, set, fences, index } = await blocked('wait=1m', false);
    fences.mockImplementation(async () => {
      set('third');
      return { kind: 'confirmed', revision: state.view.revision };
    });
    const before = state.view.revision;
    set('second');
    expect(await index).toBe(before + 2);
  });

  test('begins with an ordinary fence if its wait is short', async () => {
    const { fences, deferFence } = await blocked('wait=2s', true);
    expect(fences).toHaveBeenCalledTimes(1);
    expect(deferFence).not.toHaveBeenCalled();
  });
});
