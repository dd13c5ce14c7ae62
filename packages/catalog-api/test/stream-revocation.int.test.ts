import { setImmediate as nextTurn } from 'node:timers/promises';
import { ACL_KINDS, initialEntries, serverTokenCommand, TokenResolver } from '@tribune/acl';
import { Metrics, silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { startPublicApi } from './harness/public-api';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf } from './harness/ask';
import { EventReader } from './harness/event-reader';

let harness: Harness;
let access: TokenResolver;
let skippedMs: number;
let secret: string;
let aborter: AbortController;

const MANAGER = '11111111-2222-3333-4444-555555555555';
const TOKENS_MAX = 4;
const manage = (line: string, body: object) => asking(harness)(line, body, { 'X-Consul-Token': MANAGER });

async function newToken(): Promise<string> {
  const body = { Policies: [{ Name: 'reader' }], ExpirationTTL: '1h' };
  return jsonOf<{ SecretID: string }>(await manage('PUT /v1/acl/token', body)).SecretID;
}

beforeEach(async () => {
  skippedMs = 0;
  aborter = new AbortController();
  harness = await startHarness({}, undefined, (state) => {
    state.apply(serverTokenCommand('the servers themselves'));
    const config = { managementSecret: MANAGER, managementAccessor: systemRandom.uuid(), nowMs: Date.now() };
    for (const command of initialEntries(config, state.view.tables)) state.apply(command);
    const options = {
      defaultPolicy: 'deny',
      enableKeyListPolicy: false,
      datacenter: 'dc1',
      tokensMax: TOKENS_MAX,
    } as const;
    return (access = new TokenResolver(state.view, options, () => Date.now() + skippedMs));
  });
  await manage('PUT /v1/acl/policy', { Name: 'reader', Rules: 'key_prefix "app/" { policy = "read" }' });
  secret = await newToken();
});
afterEach(() => {
  aborter.abort();
  return harness.stop();
});

function write(name: string): void {
  const operation = { verb: 'set', key: `app/${name}`, value: Buffer.from(name), flags: 0n } as const;
  harness.state.apply({ type: 'kv', operation });
}

function deleteEntry(kind: string, text: string): void {
  const { name } = harness.state.view.tables.entries.ofKind(kind).find(({ value }) => value.includes(text))!;
  harness.state.apply({ type: 'entry-delete', kind, name });
}

async function openEventStream(query: string, token = secret) {
  // A stream of the web UI does not count as a watcher, which would check its token once more at the start.
  const headers = { 'X-Consul-Token': token, 'X-Tribune-UI': '1' };
  const reader = await EventReader.open(`${harness.base}/v1/watch?heartbeat=60s&${query}`, headers);
  aborter.signal.addEventListener('abort', () => reader.close());
  return () => reader.next();
}

async function openGrpcWatch() {
  const { state } = harness;
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: new Metrics() };
  const api = await startPublicApi({}, { state, view: state.view, access, ...ports } as never);
  aborter.signal.addEventListener('abort', () => api.close());
  const events = api
    .kvFor(() => secret)
    .watch('app/', {}, aborter.signal)
    [Symbol.asyncIterator]();
  return async () => (await events.next()).value;
}

const REVOCATIONS = {
  'is deleted': () => deleteEntry(ACL_KINDS.token, secret),
  'loses its policy': () => deleteEntry(ACL_KINDS.policy, 'app/'),
  expires: () => void (skippedMs = 2 * 3_600_000),
};

const keysIn = (event: unknown): readonly string[] =>
  JSON.stringify(event, (_, value) => (typeof value === 'bigint' ? 0 : value)).match(/app\/\w+/g) ?? [];

/** Reads until the stream ends, has an event without keys, or has sent `last`. */
async function keysUntil(next: () => Promise<unknown>, last: string): Promise<readonly string[]> {
  const keys = keysIn((await next()) ?? {});
  return keys.length === 0 || keys.includes(last) ? keys : [...keys, ...(await keysUntil(next, last))];
}

describe.each(Object.entries(REVOCATIONS))('when its token %s', (_, revoke) => {
  describe.each([
    ['an event stream', () => openEventStream('topic=kv:app/')],
    ['a gRPC watch', openGrpcWatch],
  ])('%s sends no later write', (_name, open) => {
    test.each([0, 1, 2, 3])('%d turns after a change has woken it', async (turns) => {
      write('first');
      const next = await open();
      expect(keysIn(await next())).toEqual(['app/first']);
      const keys = keysUntil(next, 'app/later');
      write('earlier');
      for (let turn = 0; turn < turns; turn++) await nextTurn();
      revoke();
      write('later');
      expect(await keys).not.toContain('app/later');
    });
  });

  test('an event stream that waits for its first revision sends no later write', async () => {
    const { view } = harness.state;
    const atLeast = view.atLeast.bind(view);
    const since = view.revision + 1;
    jest.spyOn(view, 'atLeast').mockImplementation((revision) => {
      if (revision === since) {
        write('earlier');
        revoke();
        write('later');
      }
      return atLeast(revision);
    });
    const next = await openEventStream(`topic=kv:app/&since=${since}`);
    expect(await keysUntil(next, 'app/later')).toEqual([]);
  });
});

test('event streams continue when they have more tokens than the server caches', async () => {
  const streams = [];
  for (let count = 0; count < 3 * TOKENS_MAX; count++)
    streams.push(await openEventStream('topic=kv:app/', await newToken()));
  for (const next of streams) await next();
  write('later');
  for (const next of streams) expect(keysIn(await next())).toEqual(['app/later']);
});
