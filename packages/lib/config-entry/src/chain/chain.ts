import type { StoredName } from '@tribune/tenancy';
import type { EnvoyExtension } from '../kinds/proxy-settings';
import type { FailoverPolicy, LoadBalancer } from '../kinds/service-resolver';
import type { Route } from '../kinds/service-router';
import type { JwtRequirement } from '../settings/permission';
import type { Split } from '../kinds/service-splitter';
import type { Target } from './target';

/** A step on the way from a service's name to its instances. `next` and `start` are keys of nodes: `<type>:<name>`. */
export type ChainNode = RouterNode | SplitterNode | ResolverNode;

/** Routes of API gateways can ask for tokens. */
export interface ChainRoute extends Route {
  readonly requires?: JwtRequirement;
}

export interface RouterNode {
  readonly type: 'router';
  readonly name: string;
  readonly routes: readonly { readonly definition: ChainRoute; readonly next: string }[];
}

export interface WeightedSplit {
  readonly definition: Split;
  /** Per cent. */
  readonly weight: number;
  readonly next: string;
}

export interface SplitterNode {
  readonly type: 'splitter';
  readonly name: string;
  splits: readonly WeightedSplit[];
  loadBalancer: LoadBalancer | null;
}

export interface ResolverNode {
  readonly type: 'resolver';
  readonly name: string;
  readonly target: string;
  /** No entry changes how this service is resolved. */
  readonly isDefault: boolean;
  readonly connectTimeoutNs: number;
  readonly requestTimeoutNs: number;
  readonly loadBalancer: LoadBalancer | null;
  /** Targets to use when no instance is healthy, in this order unless the policy says something else. */
  failover: readonly string[];
  failoverPolicy?: FailoverPolicy | null;
  /** The service is redirected to a sameness group, whose members in `failover` get all requests. */
  skipsTarget?: boolean;
}

export const keyOf = ({ type, name }: ChainNode): string => `${type}:${name}`;

/** How requests for a service find its instances. */
export interface DiscoveryChain {
  readonly service: StoredName;
  readonly datacenter: string;
  readonly protocol: string;
  readonly isDefault: boolean;
  /** Differs from chains that were compiled without overrides, or with others. Empty without overrides. */
  readonly customizationHash: string;
  readonly serviceMeta: Readonly<Record<string, string>> | null;
  readonly extensions: readonly EnvoyExtension[];
  readonly start: string;
  readonly nodes: ReadonlyMap<string, ChainNode>;
  readonly targets: ReadonlyMap<string, Target>;
}

/** The entries do not fit together. */
export class ChainError extends Error {
  override readonly name = 'ChainError';
}
