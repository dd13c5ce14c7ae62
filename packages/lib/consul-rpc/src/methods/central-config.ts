import { enforce, toRead } from '@tribune/acl';
import {
  entriesIn,
  KIND_NAMES,
  mutualTlsMode,
  serviceDefaults,
  withCentralConfig,
  type Proxy,
} from '@tribune/config-entry';
import { type Read, sealed } from '@tribune/consul-data/forms';
import { upstreamService, type JsonObject } from '@tribune/model';
import { latestEntryIndex, type Indexed, type ReadTables } from '@tribune/state-store';
import { inDefaultTenant, isQualified, NO_NAME } from '@tribune/tenancy';
import { serviceConfigRequest, serviceConfigResponse } from '../structures/mesh';
import { method, type Methods } from './method';

type Request = Read<typeof serviceConfigRequest>;
type Json = Readonly<Record<string, unknown>>;

const WATCHES = KIND_NAMES.map((kind) => `entries/${kind}`);

const isInDefault = (upstream: NonNullable<Proxy['Upstreams']>[number]): boolean =>
  !isQualified(upstreamService(NO_NAME, upstream as JsonObject));

/** What configuration entries say about a service and its upstreams, which the agent merges into the registration itself. */
function centralConfig(tables: ReadTables, request: Request): Indexed<object> {
  const { Name, Mode, MeshGateway, UpstreamServiceNames } = request;
  const asked = (UpstreamServiceNames ?? []).map(({ ServiceName, Peer }) => ({
    DestinationName: ServiceName.Name,
    DestinationPeer: Peer,
  }));
  const registration: Proxy = { Mode, MeshGateway, Upstreams: asked };
  const entries = entriesIn(tables.entries);
  const { Config, Upstreams, ...proxy } = withCentralConfig(inDefaultTenant(Name), registration, entries);
  const row = tables.entries.named(serviceDefaults.kind, inDefaultTenant(Name));
  const { Destination, RateLimits, Meta } = (row ? JSON.parse(row.value) : {}) as Json;
  const upstreams = (Upstreams ?? [])
    .filter(isInDefault)
    .map(({ DestinationName, DestinationPeer, MeshGateway: gateway, Config: own }) => ({
      Upstream: { ServiceName: { Name: DestinationName }, Peer: DestinationPeer },
      Config: { ...own, ...(gateway?.Mode && { mesh_gateway: gateway }) },
    }));
  return {
    index: Math.max(1, latestEntryIndex(tables, KIND_NAMES)),
    watch: WATCHES,
    value: {
      ...{ ...proxy, Destination, RateLimits, Meta, ProxyConfig: Config },
      MutualTLSMode: mutualTlsMode(inDefaultTenant(Name), entries),
      UpstreamConfigs: upstreams.filter((one) => Object.keys(one.Config).length > 0),
    },
  };
}

export const centralConfigMethods: Methods = {
  'ConfigEntry.ResolveServiceConfig': method(
    serviceConfigRequest,
    sealed(serviceConfigResponse),
    async (request, { state, signal }) => {
      const { value, ...meta } = await state.read(request, signal, (tables, grant) => {
        enforce(grant, toRead.service(inDefaultTenant(request.Name)));
        return centralConfig(tables, request);
      });
      return [{ ...value, ...meta }];
    },
  ),
};
