import { isHttpLike, type ExtensionNamed } from '@tribune/config-entry';
import type { ProxyState } from '@tribune/mesh';
import { extension, type Message } from '../message';
import type { ResourceLists } from '../resource-lists';
import { BEFORE_ROUTER, BEFORE_TCP_PROXY, inserted, withFilters, withHttpFilter } from './filters';
import { httpAuthorizer, seenHeaders } from './http-authorizer';
import { grpcService, localClusters, targetCluster } from './target';

type Authorization = ExtensionNamed<'builtin/ext-authz'>;
type Config = Authorization['given']['Config'];

const OWN_CLUSTER = 'local_ext_authz';

/** Another process decides which requests or connections may pass. */
export function withAuthorization(
  resources: ResourceLists,
  { given, isRequired }: Authorization,
  state: ProxyState,
): ResourceLists {
  const { Config, InsertOptions, ListenerType } = given;
  const direction = ListenerType || 'inbound';
  const target = (Config.GrpcService ?? Config.HttpService)!.Target!;
  const clusters = localClusters(OWN_CLUSTER, target, { isGrpc: Config.GrpcService !== null });
  const extended = { ...resources, clusters: [...resources.clusters, ...clusters] };
  const common = { ...server(Config, state), ...behaviour(Config), failureModeAllow: !isRequired };
  const chosen = InsertOptions.Location === '' ? undefined : InsertOptions;
  return isHttpLike(state.protocol)
    ? withHttpFilter(extended, direction, httpFilter(common, Config), chosen ?? BEFORE_ROUTER)
    : withFilters(extended, direction, (all) => inserted(all, networkFilter(common), chosen ?? BEFORE_TCP_PROXY));
}

function server({ GrpcService, HttpService }: Config, state: ProxyState): Message {
  const { Target } = (GrpcService ?? HttpService)!;
  const cluster = targetCluster(OWN_CLUSTER, Target!, state);
  return GrpcService
    ? { grpcService: grpcService(cluster, GrpcService) }
    : { httpService: httpAuthorizer(cluster, HttpService!) };
}

const behaviour = ({ StatPrefix, IncludePeerCertificate }: Config): Message => ({
  statPrefix: StatPrefix || 'response',
  transportApiVersion: 'V3',
  includePeerCertificate: IncludePeerCertificate ?? undefined,
});

const networkFilter = (common: Message): Message =>
  extension('envoy.filters.network.ext_authz', 'envoy.extensions.filters.network.ext_authz.v3.ExtAuthz', common);

const httpFilter = (common: Message, config: Config): Message =>
  extension('envoy.filters.http.ext_authz', 'envoy.extensions.filters.http.ext_authz.v3.ExtAuthz', {
    ...common,
    metadataContextNamespaces: [...(config.MetadataContextNamespaces ?? []), 'consul'],
    allowedHeaders: seenHeaders(config.HttpService),
    bootstrapMetadataLabelsKey: config.BootstrapMetadataLabelsKey || undefined,
    clearRouteCache: config.ClearRouteCache ?? undefined,
    statusOnError: config.StatusOnError === null ? undefined : { code: config.StatusOnError },
    withRequestBody: config.WithRequestBody ? buffer(config.WithRequestBody) : undefined,
  });

const buffer = ({
  MaxRequestBytes,
  AllowPartialMessage,
  PackAsBytes,
}: NonNullable<Config['WithRequestBody']>): Message => ({
  maxRequestBytes: MaxRequestBytes ?? undefined,
  allowPartialMessage: AllowPartialMessage ?? undefined,
  packAsBytes: PackAsBytes ?? undefined,
});
