import { eventually } from '@tribune/testkit';
import { EXPECTED_REJECTION, type Changes } from './changes';
import { ask, type Clusters } from './clusters';
import { differences, type Configuration } from './config-dump';
import type { EnvoyProcess } from './envoy-process';
import type { Topology } from './topology';

export interface Scene {
  readonly clusters: Clusters;
  readonly topology: Topology;
  readonly changes: Changes;
  readonly print: (line: string) => void;
  /** The servers know no proxy's token, so `connect envoy` cannot make a bootstrap. */
  readonly awaitsRestore?: boolean;
}

/** Envoy waits up to 30 s before it reconnects, and certificates are renewed within as long. */
export const RECOVERY_MS = 60_000;
export const PATIENTLY = { timeoutMs: RECOVERY_MS, pauseMs: 1_000 };

export async function callsSucceed({ topology }: Scene, timeoutMs = RECOVERY_MS): Promise<void> {
  await Promise.all(topology.routes.map((route) => route.watch(timeoutMs)));
}

export async function allSettle({ topology }: Scene): Promise<void> {
  await Promise.all(topology.proxies.map((proxy) => proxy.settled()));
}

export async function restart({ topology, changes, print, awaitsRestore }: Scene, proxy: EnvoyProcess): Promise<void> {
  const keepsBootstrap = awaitsRestore ?? changes.pick([true, false]);
  print(`  restart of ${proxy.name}${keepsBootstrap ? '' : ' with a new bootstrap'}`);
  for (const route of topology.routes) if (route.proxies.includes(proxy.name)) route.excuse();
  await proxy.restart(keepsBootstrap);
}

/** Replaces a proxy with a new one, which must get the same configuration. */
export async function equalsFresh(scene: Scene, proxy: EnvoyProcess, running?: Configuration): Promise<void> {
  const before = running ?? (await proxy.settled());
  await restart(scene, proxy);
  let found: readonly string[] = [];
  const isEqual = async (): Promise<boolean> => (found = differences(before, await proxy.configuration())).length === 0;
  const details = (): string => found.slice(0, 6).join('\n');
  await eventually(`a new ${proxy.name} gets what the running one had`, isEqual, { ...PATIENTLY, details });
}

export async function intentionsArrive({ topology }: Scene): Promise<void> {
  for (const Action of ['deny', 'allow']) {
    await topology.entry('service-intentions', 'db', { Sources: [{ Name: 'web', Action }] });
    await topology.toDb.becomes(Action === 'deny' ? 'closed' : 'open', RECOVERY_MS);
  }
}

export async function rejectionsAre({ clusters }: Scene, state: 'listed' | 'gone'): Promise<void> {
  let listed: readonly object[] = [];
  const probe = async (): Promise<boolean> => {
    listed = await ask(clusters.primary, 'GET /connect/rejections');
    return listed.length > 0 === (state === 'listed');
  };
  await eventually(`rejections are ${state}`, probe, {
    ...PATIENTLY,
    details: () => JSON.stringify(listed).slice(0, 600),
  });
}

/** Returns the failed calls, unexpected rejections and fetch timeouts since the last call. */
export function incidents({ topology }: Scene): readonly string[] {
  const failures = topology.routes.flatMap(({ failure }) => failure ?? []);
  for (const route of topology.routes) route.failure = undefined;
  const complaints = topology.proxies.flatMap((proxy) => {
    const unexpected = proxy.complaints().find((message) => !EXPECTED_REJECTION.test(message));
    return unexpected ? `${proxy.name}: ${unexpected.slice(0, 600).trim()}` : [];
  });
  return [...failures, ...complaints];
}
