import type { PieceName } from '@tribune/config';
import { joinHostPort, splitHostPort, type Metrics } from '@tribune/platform';
import { unreported, type ComponentStatus } from '@tribune/protocol';

type Addresses = ComponentStatus['addresses'];

/** What is known about one program, which runs one or more components. */
export interface ProgramStatus extends Partial<Pick<ComponentStatus, 'isOwner' | 'isReplica'>> {
  readonly kinds: readonly string[];
  readonly version: string;
  readonly level: number;
  readonly problem: string;
  readonly addresses: Addresses;
}

const PORTS: Readonly<Record<string, readonly string[]>> = {
  gossip: ['serf_lan', 'serf_wan'],
  'raft-core': ['server'],
  'catalog-api': ['http', 'https', 'grpc', 'grpc_tls'],
  'dns-gateway': ['dns'],
};

export const statusesOf = ({ kinds, problem, addresses, ...program }: ProgramStatus): readonly ComponentStatus[] =>
  kinds.map((kind) => ({
    ...unreported(kind, problem === '' ? 'ready' : 'not-ready', problem),
    ...program,
    addresses: Object.fromEntries(
      Object.entries(addresses).filter(([name]) => name === kind || PORTS[kind]?.includes(name)),
    ),
  }));

/** Replaces the wildcard hosts. */
export function reachedAt(host: string, addresses: Addresses): Addresses {
  const reached = (address: string): string => {
    const given = splitHostPort(address);
    return given && host !== '' && ['0.0.0.0', '::'].includes(given.host) ? joinHostPort(host, given.port) : address;
  };
  return Object.fromEntries(Object.entries(addresses).map(([name, address]) => [name, reached(address)]));
}

/** Returns where to call a component: at the node's ready instances, else at other servers, else at those that are not ready. */
export function routesTo(
  name: PieceName,
  components: readonly ComponentStatus[],
  fallbackApis: readonly string[],
): readonly string[] {
  const those = (wanted: string): readonly string[] =>
    components.flatMap((one) => (one.state === wanted && !one.isReplica && one.addresses[name]) || []);
  return [...new Set([...those('ready'), ...(name === 'catalog-api' ? fallbackApis : []), ...those('not-ready')])];
}

export function componentMetric(metrics: Metrics, components: () => readonly ComponentStatus[]): void {
  const counts = (): (readonly [Record<'component' | 'state' | 'version', string>, number])[] =>
    components().map(({ kind, state, version }, _, all) => [
      { component: kind, state, version },
      all.filter((one) => one.kind === kind && one.state === state && one.version === version).length,
    ]);
  metrics.computed('tribune_launcher_components', 'Components of this node, if they run apart', counts, [
    'component',
    'state',
    'version',
  ]);
}
