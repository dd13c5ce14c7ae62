import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { headersOf, management } from '../fixture/callers';
import { registration } from '../fixture/objects';
import type { Subject } from '../fixture/subject';
import { DEFAULT } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { HTTP_READS } from '../operations/http-reads';
import { OTHER_READS } from '../operations/other-reads';
import { requestOf } from '../operations/routes';
import type { Framing, HttpConnections } from '../transports/http';
import { withQuery, type Agent, type Request } from '../transports/messages';

const LARGE_BYTES = 2 << 20;
/** A slow reader begins after this time, when all buffers and windows on its path are full. */
const LATE_MS = 300;
/** An agent ends a stream that nobody has read for a minute, and a busy machine can take that long for the writes. */
const UNREAD_MS_MAX = 15_000;

/** The values of the keys and the tags of the instances. Each list exceeds every window several times, and cannot be compressed. */
const VALUES = Array.from({ length: 48 }, () => randomBytes(48 << 10).toString('base64'));
const TAGS = Array.from({ length: 48 }, () => randomBytes(36 << 10).toString('base64'));
const LAST = 'large-last';

interface Path {
  readonly agent: Agent;
  readonly isAbroad: boolean;
  readonly framing: Framing;
  readonly isSlow: boolean;
}

const WAYS = (['HTTP/1.1', 'HTTP/2'] as const).flatMap((framing) =>
  [false, true].map((isSlow) => ({ framing, isSlow })),
);

const pathsOf = ({ cluster }: World): readonly Path[] =>
  [...cluster.agents, ...cluster.abroad].flatMap((agent) =>
    WAYS.map((way) => ({ ...way, agent, isAbroad: cluster.abroad.includes(agent) })),
  );

const nameOf = ({ agent, framing, isSlow }: Path, operation: string): string =>
  `${operation} at ${agent.name} over ${framing} to a ${isSlow ? 'slow' : 'fast'} reader`;

/** Returns how many of the large values and tags a response contains unchanged. */
function countIn(body: string): number {
  const texts = body.split('"').filter(({ length }) => length >= TAGS[0]!.length);
  return [...VALUES, ...TAGS].filter((text) => texts.includes(text)).length;
}

/** Reads a response to its end, and a stream to the last of the large objects. */
async function read(body: Readable, isSlow: boolean, isStream = false): Promise<Buffer> {
  const chunks: Buffer[] = [];
  if (isSlow) await sleep(LATE_MS);
  body.on('data', (chunk: Buffer) => {
    chunks.push(chunk);
    if (isStream && Buffer.concat(chunks.slice(-2)).includes(LAST)) body.destroy();
    else if (isSlow) setTimeout(body.pause().resume.bind(body), 1);
  });
  await once(body, 'close');
  return Buffer.concat(chunks);
}

async function open(http: HttpConnections, path: Path, request: Request): Promise<Readable> {
  const target = withQuery(request.target, path.isAbroad ? 'dc=dc1' : '');
  const [{ status }, body] = await http.begin(path.agent, { ...request, target }, path.framing);
  expect([nameOf(path, target), status]).toEqual([nameOf(path, target), 200]);
  return body;
}

async function enlarge(web: Subject): Promise<void> {
  const register = (ID: string, Tags: readonly string[]): Promise<unknown> =>
    web.manage('PUT /v1/catalog/register', registration('web', { ID, Service: 'web', Tags }));
  for (const [at, value] of VALUES.entries())
    await web.manage(`PUT /v1/kv/web/large-${at}`, Buffer.from(value, 'base64'));
  for (const [at, tag] of TAGS.entries()) await register(`large-${at}`, [tag]);
  await web.manage(`PUT /v1/kv/web/${LAST}`, '');
  await register(LAST, []);
}

/** Over gRPC, only the catalog can be read in another datacenter. */
const grpcWatchesOn = ({ isAbroad }: Path): Readonly<Record<string, object>> => ({
  'tribune.catalog.v1.Catalog/Watch': { service: 'web', datacenter: isAbroad ? 'dc1' : '' },
  ...(!isAbroad && { 'tribune.kv.v1.KV/Watch': { prefix: 'web' } }),
});

/** Writes the large objects while streams on all paths follow them. The slow readers begin only afterwards. */
export async function checkLargeStreams(world: World, http: HttpConnections): Promise<void> {
  const { web, team } = world.of(DEFAULT);
  const headers = headersOf(team);
  const overHttp = pathsOf(world).map(async (path) => {
    const body = await open(http, path, { method: 'GET', target: '/v1/watch?topic=kv:web', headers });
    return { path, operation: 'GET /v1/watch', rest: async () => String(await read(body, path.isSlow, true)) };
  });
  const overGrpc = pathsOf(world)
    .filter(({ framing }) => framing === 'HTTP/2')
    .flatMap((path) =>
      Object.entries(grpcWatchesOn(path)).map(async ([operation, request]) => {
        const call = world.grpc.open(path.agent, operation, headers).write(request);
        let message = await call.next();
        const rest = async (): Promise<string> => {
          while (message && !JSON.stringify(message).includes(LAST)) message = await call.next();
          const { status, body } = call.finish();
          if (status !== 200) throw new Error(`${nameOf(path, operation)}: ${body}`);
          return body;
        };
        return { path, operation, rest };
      }),
    );
  const streams = await Promise.all([...overHttp, ...overGrpc]);
  const written = enlarge(web);
  const checks = streams.map(async ({ path, operation, rest }) => {
    if (path.isSlow) await Promise.race([written, sleep(UNREAD_MS_MAX, undefined, { ref: false })]);
    expect([nameOf(path, operation), countIn(await rest())]).toEqual([nameOf(path, operation), VALUES.length]);
  });
  await Promise.all([written, ...checks]);
}

/** Sends each read that the large objects have made large to every agent. The framings and readers take turns. */
export async function checkLargeReads(world: World, http: HttpConnections): Promise<readonly string[]> {
  const { web } = world.of(DEFAULT);
  const large: string[] = [];
  for (const { name, route, sample } of HTTP_READS.filter((one) => !one.route.description.isStream)) {
    const request = { ...requestOf(route, sample, web), headers: headersOf(management) };
    const { body } = await (await http.open(world.cluster.leader, request))();
    const count = countIn(body);
    if (count < TAGS.length) continue;
    const turn = large.push(name) % WAYS.length;
    const paths = pathsOf(world).filter(
      ({ isAbroad }, at) => at % WAYS.length === turn && (route.reach.dc || !isAbroad),
    );
    const checks = paths.map(async (path) => {
      const bytes = await read(await open(http, path, request), path.isSlow);
      expect([nameOf(path, name), countIn(String(bytes))]).toEqual([nameOf(path, name), count]);
    });
    await Promise.all(checks);
  }
  return large;
}

/** Does the same over gRPC and Consul's RPC. */
export async function checkOtherLargeReads(world: World): Promise<readonly string[]> {
  const sending = { world, caller: management, subject: world.of(DEFAULT).web, naming: {} };
  const [leader, ...others] = world.cluster.agents;
  const large: string[] = [];
  for (const { name, isConsulRpc, send } of OTHER_READS) {
    const { body } = await send({ ...sending, agent: leader! });
    if (body.length < LARGE_BYTES) continue;
    large.push(name);
    for (const agent of others.filter(({ isServer }) => isServer || !isConsulRpc)) {
      const other = await send({ ...sending, agent });
      expect([name, agent.role, other.status, countIn(other.body)]).toEqual([name, agent.role, 200, countIn(body)]);
    }
  }
  return large;
}

/** The checksum of gzip shows that a snapshot is complete. Each costs much CPU time, so each reader has one framing. */
export async function checkLargeSnapshots(world: World, http: HttpConnections): Promise<void> {
  for (const path of pathsOf(world).filter(({ framing, isSlow }) => isSlow === (framing === 'HTTP/2'))) {
    const body = await open(http, path, { method: 'GET', target: '/v1/snapshot', headers: headersOf(management) });
    expect(gunzipSync(await read(body, path.isSlow)).length).toBeGreaterThan(LARGE_BYTES);
  }
}
