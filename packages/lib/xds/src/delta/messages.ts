/** Kinds of resources, in the order in which Envoy needs them. */
export const KINDS = ['secrets', 'clusters', 'endpoints', 'listeners', 'routes'] as const;
export type Kind = (typeof KINDS)[number];

export const TYPE_NAMES: { readonly [kind in Kind]: string } = {
  secrets: 'envoy.extensions.transport_sockets.tls.v3.Secret',
  clusters: 'envoy.config.cluster.v3.Cluster',
  endpoints: 'envoy.config.endpoint.v3.ClusterLoadAssignment',
  listeners: 'envoy.config.listener.v3.Listener',
  routes: 'envoy.config.route.v3.RouteConfiguration',
};

/** An encoded resource. */
export interface Resource {
  /** Changes with the content. */
  readonly version: string;
  readonly bytes: Uint8Array;
  /** Names of endpoints or routes that Envoy forgets when it gets this cluster or listener again. */
  readonly parts: readonly string[];
  /** Its input has not answered, so it does not replace what a proxy has from an earlier stream. @default false */
  readonly isProvisional?: boolean;
}

/** Everything that one Envoy can ask for, by name. */
export type ResourceSet = { readonly [kind in Kind]: ReadonlyMap<string, Resource> };

/** `DeltaDiscoveryRequest`: a subscription, an answer to a response, or both. */
export interface DeltaRequest {
  readonly kind: Kind;
  readonly subscribe: readonly string[];
  readonly unsubscribe: readonly string[];
  /** What Envoy has from an earlier stream: name → version. */
  readonly initialVersions: ReadonlyMap<string, string>;
  /** Of the response that it answers, or ''. */
  readonly nonce: string;
  /** Why Envoy has rejected the response. */
  readonly error?: string;
}

/** `DeltaDiscoveryResponse`. */
export interface DeltaResponse {
  readonly kind: Kind;
  readonly nonce: string;
  readonly changed: ReadonlyMap<string, Resource>;
  readonly removed: readonly string[];
}
