import type { SizeMode } from './sizes';

/** With `apart`, the servers' components are separate programs. With `all-apart`, so are those of the first client agent. */
export const LAYOUTS = ['combined', 'apart', 'all-apart'] as const;
export type Layout = (typeof LAYOUTS)[number];

/** What a cluster consists of, whether it runs in virtual time or as real processes. */
export interface ClusterDescription {
  readonly seed: number;
  readonly servers: number;
  readonly clientAgents: number;
  /** The default policy is `deny`, and each purpose has a restricted token. */
  readonly hasAcls: boolean;
  /** The applications have a namespace. */
  readonly hasTenants: boolean;
  /** The agents verify each other, and client agents get their certificates from the servers. */
  readonly hasTls: boolean;
  readonly layout: Layout;
  readonly sizes: SizeMode;
  /** Further configuration of all agents. */
  readonly settings: object;
}

/** A test names only what it depends on. */
export type ClusterRequest = Pick<ClusterDescription, 'seed'> & Partial<ClusterDescription>;

/** Completes a request. The shape is that of production, and the seed chooses the layout and the sizes. */
export function describeCluster({
  seed,
  servers = 3,
  clientAgents = 2,
  hasAcls = true,
  hasTenants = hasAcls,
  hasTls = true,
  layout = seed % 3 === 2 ? 'apart' : 'combined',
  sizes = seed % 2 === 0 ? 'mixed' : 'default',
  settings = {},
}: ClusterRequest): ClusterDescription {
  return { seed, servers, clientAgents, hasAcls, hasTenants, hasTls, layout, sizes, settings };
}

/** Returns the line that a failed test prints about its cluster. */
export const summaryOf = ({ settings: _settings, ...choices }: ClusterDescription): string =>
  `the cluster: ${JSON.stringify(choices)}`;
