import type { JsonObject, JsonValue } from '../json/json-value';

/**
 * The JSON of records whose tables are in other packages, in answers: the members that clients read. Records that are not here are
 * `unknown` for the compiler.
 */
export interface Records {
  readonly ConfigEntry: ConfigEntry;
  readonly DiscoveryChain: DiscoveryChain;
  readonly GatewayService: GatewayService;
  readonly Intention: Intention;
  readonly Proxy: Proxy;
}

/** The other members depend on the kind. */
export interface ConfigEntry {
  readonly Kind: string;
  readonly Name: string;
  readonly CreateIndex: number;
  readonly ModifyIndex: number;
  readonly [member: string]: JsonValue;
}

export interface GatewayService {
  readonly Gateway: { readonly Name: string };
  readonly Service: { readonly Name: string };
  readonly GatewayKind: string;
  readonly Port?: number;
  readonly Protocol?: string;
  readonly Hosts?: readonly string[] | null;
}

/** Whether one service may connect to another. */
export interface Intention {
  readonly ID?: string;
  /** Of Consul Enterprise. */
  readonly SourceNS?: string;
  readonly SourceName: string;
  readonly SourcePeer?: string;
  readonly DestinationNS?: string;
  readonly DestinationName: string;
  readonly Description?: string;
  /** Empty if {@link Permissions} decide. */
  readonly Action: 'allow' | 'deny' | '';
  /** They decide by path, method and headers. */
  readonly Permissions?: readonly JsonValue[] | null;
  readonly Meta?: Readonly<Record<string, string>> | null;
  readonly Precedence: number;
  readonly CreatedAt?: string;
  readonly CreateIndex: number;
  readonly ModifyIndex: number;
}

/** What a proxy is told. */
export interface Proxy {
  readonly DestinationServiceName?: string;
  /** Of the instance in front of which it stands. */
  readonly DestinationServiceID?: string;
  readonly LocalServiceAddress?: string;
  readonly LocalServicePort?: number;
  readonly LocalServiceSocketPath?: string;
  readonly Mode?: string;
  readonly Config?: JsonObject | null;
  readonly Upstreams?:
    | readonly {
        readonly DestinationType?: string;
        readonly DestinationName: string;
        readonly DestinationPeer?: string;
        readonly DestinationNamespace?: string;
        readonly DestinationPartition?: string;
        readonly Datacenter?: string;
        readonly LocalBindAddress?: string;
        readonly LocalBindPort?: number;
        readonly LocalBindSocketPath?: string;
        readonly Config?: JsonObject | null;
      }[]
    | null;
  readonly TransparentProxy?: { readonly OutboundListenerPort?: number };
  /** Reachable without the mesh. */
  readonly Expose?: {
    readonly Checks?: boolean;
    readonly Paths?: readonly { readonly Path: string; readonly ListenerPort?: number }[] | null;
  };
}

/** How requests for a service find its instances: from `StartNode` on through `Nodes` to `Targets`. */
export interface DiscoveryChain {
  readonly ServiceName: string;
  readonly Datacenter: string;
  readonly Protocol: string;
  readonly StartNode: string;
  readonly Nodes: Readonly<Record<string, ChainNode>>;
  readonly Targets: Readonly<Record<string, ChainTarget>>;
  readonly AutoVirtualIPs?: readonly string[] | null;
}

export interface ChainNode {
  readonly Type: 'router' | 'splitter' | 'resolver';
  readonly Routes?: readonly { readonly Definition?: RouteDefinition; readonly NextNode: string }[];
  readonly Splits?: readonly { readonly Weight?: number; readonly NextNode: string }[];
  readonly Resolver?: { readonly Target: string; readonly Failover?: { readonly Targets: readonly string[] } };
}

export interface ChainTarget {
  readonly Service: string;
  readonly ServiceSubset?: string;
  readonly Datacenter?: string;
  readonly Peer?: string;
  readonly Subset: { readonly Filter?: string; readonly OnlyPassing?: boolean };
}

export interface RouteDefinition {
  readonly Match?: {
    readonly HTTP?: {
      readonly PathExact?: string;
      readonly PathPrefix?: string;
      readonly PathRegex?: string;
      readonly Methods?: readonly string[] | null;
      readonly Header?: readonly RouteCondition[] | null;
      readonly QueryParam?: readonly RouteCondition[] | null;
    };
  };
}

export interface RouteCondition {
  readonly Name: string;
  readonly [test: string]: string | boolean | undefined;
}
