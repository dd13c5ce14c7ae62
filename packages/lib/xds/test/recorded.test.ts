import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Message, Resources } from '../src';
import { testResources } from '../src/resources/testing/test-resources';
import { corrected } from './corrections';
import { withSecrets } from './secrets';
import { Replay, type RecordedCall } from './replay';

type Answer = { readonly [kind in keyof Resources]?: Readonly<Record<string, Message>> };

/** What Consul 1.22 sent to Envoy after some requests. Certificates are replaced by words. */
interface Recording {
  /** Configuration of the agent, in HCL. */
  readonly config?: string;
  readonly calls: readonly RecordedCall[];
  readonly answers: Readonly<Record<string, Answer>>;
}

const FOLDER = join(__dirname, 'recorded');
const NAMES = readdirSync(FOLDER).map((file) => file.replace(/\.json$/, ''));
const KINDS = ['secrets', 'clusters', 'endpoints', 'listeners', 'routes'] as const;

const readRecording = (name: string): Recording =>
  JSON.parse(readFileSync(join(FOLDER, `${name}.json`), 'utf8')) as Recording;

/** Without members that are undefined or empty, which protobuf does not tell apart, and without line ends after certificates. */
const comparable = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value, (_, one: unknown) => {
      if (Array.isArray(one) && one.length === 0) return undefined;
      return typeof one === 'string' ? one.replace(/^(<\w+>)\n$/, '$1') : one;
    }),
  );

/** Envoy asks for the endpoints of clusters of this type only. */
const askedFor = ({ clusters, endpoints }: Resources): ReadonlyMap<string, Message> =>
  new Map([...endpoints].filter(([name]) => clusters.get(name)?.type === 'EDS'));

test.each(NAMES)('Envoy gets what Consul sends: %s', (name) => {
  const { config = '', calls, answers } = readRecording(name);
  const replay = new Replay(!config.includes('default_intention_policy = "deny"'));
  for (const call of calls) replay.send(call);
  replay.mesh.bindRoutes();
  for (const [id, answer] of Object.entries(answers)) {
    const all = testResources(replay.mesh, id);
    const expected = corrected(name, answer);
    const own = withSecrets({ ...all, endpoints: askedFor(all) }, Object.keys(expected.secrets ?? {}));
    for (const kind of KINDS) expect(comparable(Object.fromEntries(own[kind]))).toEqual(expected[kind] ?? {});
  }
});
