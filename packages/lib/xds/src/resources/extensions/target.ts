import type { ExtensionNamed } from '@tribune/config-entry';
import type { ProxyState, Upstream } from '@tribune/mesh';
import { parseGoDuration } from '@tribune/http-api';
import { referredName } from '@tribune/model';
import { resolverClusters } from '../cluster/chain-clusters';
import { ONLY_HTTP2 } from '../cluster/http-options';
import { seconds, socketAddress, type Message } from '../message';

export type GrpcService = NonNullable<ExtensionNamed<'builtin/ext-authz'>['given']['Config']['GrpcService']>;
/** A service of the mesh, or a process beside the proxy. */
export type Target = NonNullable<GrpcService['Target']>;

const LOCALHOST = 'localhost';

/** The upstreams of a proxy. Others have none that extensions can use. */
export const upstreamsOf = (state: ProxyState): readonly Upstream[] =>
  state.kind === 'connect-proxy' ? [...state.upstreams, ...(state.transparent?.upstreams ?? [])] : [];

/** The cluster of an upstream. If a service is none, Envoy refuses its name or does without it, as the filter says. */
export function upstreamCluster(named: Target['Service'], state: ProxyState): string {
  const upstream = upstreamsOf(state).find(({ chain }) => chain.service === serviceNamed(named, state));
  return (upstream && resolverClusters(upstream)[0]?.name) ?? named.Name;
}

/** Returns the stored name of a service that an extension names. Its tenant defaults to that of the proxy. */
export const serviceNamed = (named: Target['Service'], { identity, hasTenants }: ProxyState): string =>
  hasTenants ? referredName(identity, named.Name, named) : named.Name;

/** `own` is the name of the cluster for a process beside the proxy. */
export const targetCluster = (own: string, { URI, Service }: Target, state: ProxyState): string =>
  URI === '' ? upstreamCluster(Service, state) : own;

export const timeoutOf = ({ Timeout }: Pick<Target, 'Timeout'>): string | undefined =>
  Timeout === '' ? undefined : seconds(parseGoDuration(Timeout)!);

export const grpcService = (cluster: string, { Target, Authority, InitialMetadata }: GrpcService): Message => ({
  envoyGrpc: { clusterName: cluster, authority: Authority || undefined },
  timeout: timeoutOf(Target!),
  initialMetadata: InitialMetadata ? headers(InitialMetadata) : undefined,
});

export const headers = (given: NonNullable<GrpcService['InitialMetadata']>): readonly Message[] =>
  given.map(({ Key, Value }) => ({ key: Key, value: Value }));

/** Empty for a service of the mesh: it has clusters already. */
export function localClusters(name: string, target: Target, { isGrpc }: { isGrpc: boolean }): readonly Message[] {
  if (target.URI === '') return [];
  const [, host = '', port] = /^(?:.*?:\/\/)?(.*):\+?(\d+)$/.exec(target.URI) ?? [];
  const address = socketAddress(host || LOCALHOST, Number(port));
  const cluster = {
    name,
    type: ['', LOCALHOST].includes(host) ? 'STRICT_DNS' : 'STATIC',
    connectTimeout: timeoutOf(target),
    loadAssignment: { clusterName: name, endpoints: [{ lbEndpoints: [{ endpoint: { address } }] }] },
    typedExtensionProtocolOptions: isGrpc ? ONLY_HTTP2 : undefined,
  };
  return [cluster];
}
