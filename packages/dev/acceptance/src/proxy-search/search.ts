import { messageOf, seededRandom } from '@tribune/platform';
import { Changes } from './changes';
import {
  allSettle,
  callsSucceed,
  equalsFresh,
  incidents,
  RECOVERY_MS,
  rejectionsAre,
  restart,
  type Scene,
} from './checks';
import { Clusters } from './clusters';
import { STEPS } from './steps';
import { Topology } from './topology';

export const STEP_NAMES: readonly string[] = Object.keys(STEPS);

export interface SearchOptions {
  readonly seed: number;
  /** Each step runs once in any case. After that, none begins later than this. */
  readonly durationMs: number;
  readonly steps: readonly string[];
  /** The words before a command of the binary under test. */
  readonly program: readonly string[];
  readonly workers: number;
  readonly envoy: string;
  /** The directory for data and logs. */
  readonly directory: string;
  readonly print: (line: string) => void;
}

/** Disturbs a mesh of real Envoys at random, and returns what broke a rule. */
export async function searchProxies(options: SearchOptions): Promise<readonly string[]> {
  const { print } = options;
  const clusters = new Clusters(options.program, options.directory);
  const topology = new Topology(clusters, options.envoy);
  const scene = {
    clusters,
    topology,
    print,
    changes: new Changes(clusters, topology, seededRandom(options.seed), print),
  };
  try {
    await clusters.start(options.workers);
    await topology.start();
    await callsSucceed(scene, 3 * RECOVERY_MS);
    const results: (readonly string[])[] = [];
    for (const name of schedule(options, scene.changes)) results.push(await findingsOf(scene, name, STEPS[name]!));
    results.push(await findingsOf(scene, 'final comparison', compareAll));
    print(`${results.length} steps, ${topology.routes.reduce((sum, { calls }) => sum + calls, 0)} calls`);
    return results.flat();
  } finally {
    await topology.stop();
    await clusters.stop();
  }
}

/** Yields rounds of all steps, each in another order. */
function* schedule({ steps, durationMs }: SearchOptions, changes: Changes): Generator<string> {
  const endMs = performance.now() + durationMs;
  let left: readonly string[] = [];
  for (let count = 0; count < steps.length || performance.now() < endMs; count++) {
    if (left.length === 0) left = steps;
    const name = changes.pick(left);
    left = left.filter((one) => one !== name);
    yield name;
  }
}

async function findingsOf(
  scene: Scene,
  name: string,
  step: (scene: Scene) => Promise<void>,
): Promise<readonly string[]> {
  scene.print(name);
  const errors = await step(scene)
    .then(() => recover(scene))
    .then(
      () => [],
      (error: unknown) => [messageOf(error)],
    );
  const findings = [...errors, ...incidents(scene)];
  for (const finding of findings) scene.print(`FAILED ${name}: ${finding}`);
  if (errors.length > 0) await reset(scene);
  return findings.map((finding) => `${name}: ${finding}`);
}

async function recover(scene: Scene): Promise<void> {
  await scene.clusters.revive();
  await allSettle(scene);
  await callsSucceed(scene);
}

/** Removes the effects of a failure, so that the search can go on. */
async function reset(scene: Scene): Promise<void> {
  await scene.clusters.revive();
  await scene.changes.repair();
  for (const proxy of scene.topology.proxies) await restart({ ...scene, print: () => undefined }, proxy);
  await recover(scene);
  incidents(scene);
}

async function compareAll(scene: Scene): Promise<void> {
  const { proxies } = scene.topology;
  await rejectionsAre(scene, 'gone');
  const running = await Promise.all(proxies.map((proxy) => proxy.settled()));
  for (const [at, proxy] of proxies.entries()) await equalsFresh(scene, proxy, running[at]);
}
