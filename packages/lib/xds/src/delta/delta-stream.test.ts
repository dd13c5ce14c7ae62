import { ResourceEncoder, type Encoded } from '../codec/resource-encoder';
import { SECTION_TRIALS } from '../codec/sections';
import { DeltaStream } from './delta-stream';
import type { DeltaRequest, DeltaResponse, Kind, Resource, ResourceSet } from './messages';

/** Resources as `name@version`, or `name@version(part)`. The version `guess` is provisional. */
function set(given: { readonly [kind in Kind]?: string }): ResourceSet {
  const map = (text = ''): ReadonlyMap<string, Resource> =>
    new Map(
      [...text.matchAll(/(\S+)@(\w+)(?:\((\w+)\))?/g)].map(([, name, version, part]) => [
        name!,
        { version: version!, bytes: new Uint8Array(), parts: part ? [part] : [], isProvisional: version === 'guess' },
      ]),
    );
  return {
    secrets: map(given.secrets),
    clusters: map(given.clusters),
    endpoints: map(given.endpoints),
    listeners: map(given.listeners),
    routes: map(given.routes),
  };
}

const written = ({ kind, changed, removed }: DeltaResponse): string =>
  [
    kind,
    ...[...changed].map(([name, { version }]) => `+${name}@${version}`),
    ...removed.map((name) => `-${name}`),
  ].join(' ');

/** One Envoy. `all` are the responses until the stream waits for an answer. */
class Envoy {
  readonly stream = new DeltaStream();
  private readonly nonces = new Map<Kind, string>();

  ask(kind: Kind, subscribe: readonly string[] = [], more: Partial<DeltaRequest> = {}): this {
    this.stream.receive(request(kind, { subscribe, ...more }));
    return this;
  }

  has(resources: Parameters<typeof set>[0]): this {
    this.stream.replace(set(resources));
    return this;
  }

  sent(): string[] {
    const texts: string[] = [];
    for (let response = this.stream.next(); response; response = this.stream.next()) {
      this.nonces.set(response.kind, response.nonce);
      texts.push(written(response));
    }
    return texts;
  }

  accept(...kinds: readonly Kind[]): this {
    for (const kind of kinds) this.stream.receive(request(kind, { nonce: this.nonces.get(kind) }));
    return this;
  }

  reject(kind: Kind, error: string): this {
    this.stream.receive(request(kind, { nonce: this.nonces.get(kind), error }));
    return this;
  }

  get rejects(): string[] {
    return this.stream.rejections.all.map(({ kind, name, reason }) => `${kind} ${name}: ${reason}`);
  }

  /** Accepts everything until nothing more comes. */
  settled(): string[] {
    const texts: string[] = [];
    for (let sent = this.sent(); sent.length > 0; sent = this.sent()) {
      texts.push(...sent);
      this.accept(...sent.map((text) => text.split(' ')[0] as Kind));
    }
    return texts;
  }
}

const request = (kind: Kind, more: Partial<DeltaRequest>): DeltaRequest => ({
  kind,
  subscribe: [],
  unsubscribe: [],
  initialVersions: new Map(),
  nonce: '',
  ...more,
});

const START = { clusters: 'api@1(api) app@1', endpoints: 'api@1', listeners: 'out@1(r)', routes: 'r@1' };
const started = (): Envoy => {
  const envoy = new Envoy().ask('clusters').ask('listeners').has(START);
  envoy.settled();
  envoy.ask('endpoints', ['api']).ask('routes', ['r']).settled();
  return envoy;
};

test('nothing is sent before the resources are known', () => {
  const envoy = new Envoy().ask('clusters');
  expect(envoy.sent()).toEqual([]);
  expect(envoy.has({}).sent()).toEqual(['clusters']);
});

test('listeners wait until the clusters and endpoints that they need are accepted', () => {
  const envoy = new Envoy().ask('clusters').ask('listeners').has(START);
  expect(envoy.sent()).toEqual(['clusters +api@1 +app@1']);
  envoy.ask('endpoints', ['api']);
  expect(envoy.sent()).toEqual(['endpoints +api@1']);
  expect(envoy.accept('clusters').sent()).toEqual([]);
  expect(envoy.accept('endpoints').sent()).toEqual(['listeners +out@1']);
});

test('what has not changed is not sent again', () => {
  const envoy = started();
  expect(envoy.has(START).settled()).toEqual([]);
  expect(envoy.has({ ...START, endpoints: 'api@2' }).settled()).toEqual(['endpoints +api@2']);
});

test('endpoints follow their cluster, and routes their listener, even if unchanged', () => {
  const envoy = started();
  expect(envoy.has({ ...START, clusters: 'api@2(api) app@1', listeners: 'out@2(r)' }).settled()).toEqual([
    'clusters +api@2',
    'endpoints +api@1',
    'listeners +out@2',
    'routes +r@1',
  ]);
});

test('an old cluster goes when the new listener is in use', () => {
  const envoy = started();
  const next = { clusters: 'app@1 new@1(new)', endpoints: 'new@1', listeners: 'out@2(r)', routes: 'r@2' };
  envoy.has(next).ask('endpoints', ['new']);
  expect(envoy.settled()).toEqual([
    'clusters +new@1',
    'endpoints +new@1',
    'listeners +out@2',
    'routes +r@2',
    'clusters -api',
    'endpoints -api',
  ]);
});

test('Envoy is told at once that a name does not exist, and when it appears', () => {
  const envoy = started().ask('endpoints', ['later']);
  expect(envoy.settled()).toEqual(['endpoints -later']);
  expect(envoy.has({ ...START, endpoints: 'api@1 later@1' }).settled()).toEqual(['endpoints +later@1']);
});

test('what Envoy rejects is reported, and sent again only when it has changed', () => {
  const envoy = started().has({ ...START, listeners: 'out@2(r)' });
  expect(envoy.sent()).toEqual(['listeners +out@2', 'routes +r@1']);
  expect(envoy.reject('listeners', 'no such filter').rejects).toEqual(['listeners out: no such filter']);
  expect(envoy.accept('routes').settled()).toEqual([]);
  expect(envoy.has({ ...START, listeners: 'out@3(r)' }).settled()).toEqual(['listeners +out@3', 'routes +r@1']);
  expect(envoy.rejects).toEqual([]);
});

test('a resource is rejected until it is accepted or gone, whatever happens to others', () => {
  const envoy = started().has({ ...START, listeners: 'out@1(r) bad@1 good@1' });
  envoy.sent();
  expect(envoy.reject('listeners', 'Error adding listener bad: no such filter').rejects).toHaveLength(1);
  envoy.has({ ...START, listeners: 'out@1(r) bad@1 good@2' }).settled();
  expect(envoy.rejects).toEqual(['listeners bad: Error adding listener bad: no such filter']);
  envoy.has(START).settled();
  expect(envoy.rejects).toEqual([]);
});

test.each([[[0]], [[63]], [[5, 6, 40]], [[...Array(64).keys()]]])(
  'the invalid resources %j of a response are found without their names',
  (bad) => {
    const names = Array.from({ length: 64 }, (_, at) => `c${at}@${bad.includes(at) ? 'bad' : 1}`);
    const envoy = new Envoy().ask('clusters').has({ clusters: names.join(' ') });
    const responses: string[] = [];
    for (let [sent] = envoy.sent(); sent; [sent] = envoy.sent()) {
      expect(responses.push(sent)).toBeLessThan(Math.min(20 * bad.length, 80));
      if (sent.includes('bad')) envoy.reject('clusters', 'invalid');
      else envoy.accept('clusters');
    }
    const applied = responses.filter((one) => !one.includes('bad')).flatMap((one) => one.split(' +').slice(1));
    expect(applied).toEqual(names.filter((name) => !name.includes('bad')));
    expect(envoy.rejects).toEqual(bad.map((at) => `clusters c${at}: invalid`));
  },
);

test('a listener is replaced in one response, whose removal is repeated after a rejection', () => {
  const envoy = started().has({ ...START, listeners: 'new@1' });
  expect(envoy.sent()).toEqual(['listeners +new@1 -out']);
  expect(envoy.reject('listeners', 'invalid').sent()).toEqual(['listeners -out']);
});

test('a rejected route is offered again after a new cluster, and forgotten when Envoy gives it up', () => {
  const envoy = started().has({ ...START, routes: 'r@2' });
  envoy.sent();
  envoy
    .reject('routes', 'unknown cluster')
    .has({ ...START, clusters: `${START.clusters} new@1`, routes: 'r@2' })
    .sent();
  expect(envoy.accept('clusters').sent()).toEqual(['routes +r@2']);
  expect(envoy.reject('routes', 'invalid').ask('routes', [], { unsubscribe: ['r'] }).rejects).toEqual([]);
});

test('a reconnecting Envoy gets the endpoints of a cluster that has changed on this stream or the last', () => {
  const had = (version: string) => ({ initialVersions: new Map([['api', version]]) });
  const changed = new Envoy().ask('clusters', [], had('0')).has(START);
  changed.sent();
  for (const envoy of [changed, new Envoy().has(START)])
    expect(envoy.ask('endpoints', ['api'], had('1')).sent()).toEqual(['endpoints +api@1']);
});

test('a provisional resource does not replace what Envoy has from an earlier stream', () => {
  const envoy = new Envoy().ask('clusters', [], { initialVersions: new Map([['had', '1']]) });
  expect(envoy.has({ clusters: 'had@guess new@guess' }).settled()).toEqual(['clusters +new@guess']);
  expect(envoy.has({ clusters: 'had@1 new@1' }).settled()).toEqual(['clusters +new@1']);
  expect(envoy.has({ clusters: 'had@guess new@1' }).settled()).toEqual(['clusters +had@guess']);
});

test.each([
  ['dc2', '', 0],
  ['dc3', '', 1],
  ['dc2', '#~g2', 1],
  ['dc2', '#~500ms', 0],
  ['dc2#', '#~500ms', 1],
  ['dc2#~g1', '#~g2', 1],
  ['dc2#~g2', '#~g2', 0],
])('a failover that had the target %s gets, for dc2%s, %i provisional clusters', (target, suffix, count) => {
  const envoy = new Envoy().ask('clusters', [], { initialVersions: new Map([['second', `1@${target}`]]) });
  const guess = { version: `guess-2@dc2${suffix}`, bytes: new Uint8Array(), parts: [], isProvisional: true };
  envoy.stream.replace({ ...set({}), clusters: new Map([['second', guess]]) });
  expect(envoy.stream.next()!.changed.size).toBe(count);
});

test('the invalid hosts of a route table keep no change of the others from Envoy, also after a reconnect', () => {
  let stream: DeltaStream;
  let applied: Encoded | undefined;
  function connect(): void {
    stream = new DeltaStream(SECTION_TRIALS);
    stream.receive(
      request('routes', { subscribe: ['r'], initialVersions: new Map(applied && [['r', applied.version]]) }),
    );
  }
  /** Each word is the route of one host. Returns those that Envoy has in the end. */
  function offer(words: string): string {
    const virtualHosts = words
      .split(' ')
      .map((name, at) => ({ name: `h${at}`, domains: [`h${at}`], routes: [{ name }] }));
    stream.replace(new ResourceEncoder().encode({ routes: new Map([['r', { name: 'r', virtualHosts }]]) }).resources);
    for (let response = stream.next(); response; response = stream.next()) {
      const table = response.changed.get('r') as Encoded;
      const error = Buffer.from(table.bytes).includes('bad') ? 'invalid' : undefined;
      if (!error) applied = table;
      stream.receive(request('routes', { nonce: response.nonce, error }));
    }
    expect(stream.rejections.all).toHaveLength(Number(words.includes('bad')));
    return (applied!.message.virtualHosts as typeof virtualHosts)
      .map(({ routes }) => routes?.[0]!.name ?? '-')
      .join(' ');
  }
  connect();
  expect(['bad a bad', 'a a a'].map(offer)).toEqual(['- a -', 'a a a']);
  connect();
  expect(['a a a', 'bad bad b', 'c bad c'].map(offer)).toEqual(['a a a', 'a a b', 'c a c']);
  connect();
  expect(['c bad c', 'd bad c', 'd d d'].map(offer)).toEqual(['c a c', 'd - c', 'd d d']);
});

test('an Envoy that does not answer gets only the newest state afterwards', () => {
  const envoy = started().has({ ...START, endpoints: 'api@2' });
  expect(envoy.sent()).toEqual(['endpoints +api@2']);
  for (const version of [3, 4, 5]) expect(envoy.has({ ...START, endpoints: `api@${version}` }).sent()).toEqual([]);
  expect(envoy.accept('endpoints').sent()).toEqual(['endpoints +api@5']);
});

test('after a reconnect only the difference is sent', () => {
  const envoy = new Envoy()
    .ask('clusters', [], { initialVersions: new Map(Object.entries({ api: '1', app: '0', old: '1' })) })
    .ask('endpoints', ['api'], { initialVersions: new Map([['api', '1']]) });
  expect(envoy.has(START).settled()).toEqual(['clusters +app@1', 'clusters -old']);
});

test('Envoy keeps the endpoints of a cluster that are not known yet', () => {
  const envoy = started();
  expect(envoy.has({ ...START, endpoints: '' }).settled()).toEqual([]);
  expect(envoy.has({ ...START, endpoints: 'api@2' }).settled()).toEqual(['endpoints +api@2']);
});

test('names that Envoy gives up are neither changed nor removed', () => {
  const envoy = started().ask('endpoints', [], { unsubscribe: ['api'] });
  expect(envoy.has({ ...START, endpoints: 'api@2' }).settled()).toEqual([]);
});

test('the names that a proxy has subscribed to are bounded by their total size', () => {
  const stream = new DeltaStream();
  const [a, b, c] = ['a', 'b', 'c'].map((letter) => letter.repeat(3 << 20));
  function isTooMany(subscribe: string[], unsubscribe: string[] = []): boolean {
    stream.receive({ kind: 'routes', subscribe, unsubscribe, initialVersions: new Map(), nonce: '', error: undefined });
    return stream.wantsTooMany('routes');
  }
  expect([isTooMany([a, b]), isTooMany([a]), isTooMany([c], [b]), isTooMany([b])]).toEqual([false, false, false, true]);
});
