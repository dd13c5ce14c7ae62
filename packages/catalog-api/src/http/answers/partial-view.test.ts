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
import { Parking } from './parking';
import { RequestTokens } from '../request-tokens';
import { PUBLIC } from './read-access';
import { Reads, type ReadSpec } from './reads';
import { SharedStatus } from './shared-status';

const LIMITS = catalogApiDefaults.limits;

const TOKENS = new RequestTokens(NO_ACCESS_CONTROL, () => '');

/** Reads over a view that differs from a server's in these parts. */
function readsOver(parts: Partial<View>): Reads {
  const clock = new SimClock();
  const state = new LocalState(clock);
  const random = seededRandom(1);
  const view = Object.assign(Object.create(state.view) as View, parts);
  const fence = new Fence(state, view, new LeaderHold(clock, random, { leaderHoldMs: 0 }));
  const parking = new Parking(view, LIMITS, createQueryResources(LIMITS), clock, () => undefined);
  const options = { ...catalogApiDefaults, http: [], nodeName: 'n', nodeId: '' };
  return new Reads(
    options,
    new SharedStatus(state, view),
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
