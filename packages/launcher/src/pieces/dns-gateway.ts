import { fairnessOf } from '@tribune/client-limits';
import { createDnsGateway, validateDnsSettings, type DnsGateway } from '@tribune/dns-gateway';
import {
  DNS_SERVICE,
  dnsService,
  unavailable,
  vouchedSender,
  type CatalogApi,
  type DnsApi,
  type PublicClient,
} from '@tribune/protocol';
import type { StoredAnswers, TenancySwitch } from '@tribune/replica';
import { catalogForDns } from '../access/dns-catalog';
import { storedCatalog } from '../access/stored-catalog';
import { dnsTokenOf } from '../composition/agent-token-store';
import { failOn, type CompositionInput } from '../composition/composition';
import { dnsOptionsOf, dnsSettingsOf } from '../options/dns-options';
import { InlineComponent } from '../components/component';
import type { DnsPiece } from './piece';
import { ProbedTenancy } from '../access/probed-tenancy';

export interface DnsNeeds {
  readonly api: () => Pick<PublicClient, 'catalogFor'>;
  /** For queries without a token of their own. */
  readonly catalogFor: (token: () => string) => CatalogApi;
  readonly tenancy?: TenancySwitch | undefined;
  readonly stored?: StoredAnswers | undefined;
}

/** DNS. Needs the public API. Provides `DnsApi`, for queries that come by gRPC. */
export function dnsGatewayPiece(
  { config, ports, tokens }: CompositionInput,
  { api, catalogFor, tenancy, stored }: DnsNeeds,
): DnsPiece {
  let current = config;
  const { charge } = fairnessOf(ports);
  // Queries by gRPC reach a process of its own from the one that has the API.
  const callers = config.pieces.here.includes('catalog-api') ? 'applications' : 'agents';
  let gateway: DnsGateway | undefined;
  // A gateway that knows only the public API has no copy of the state, and one beside a restarted server gets none without a leader.
  const isBesideServer = config.mode === 'server' && !config.pieces.here.includes('catalog-api');
  const probed =
    tenancy && !isBesideServer ? undefined : new ProbedTenancy(api, ports.clock, () => dnsTokenOf(tokens), tenancy);
  const probing = probed ? [new InlineComponent('tenancy', () => probed)] : [];
  const component = new InlineComponent(
    'dns-gateway',
    () =>
      (gateway = createDnsGateway(dnsOptionsOf(current), {
        ...ports,
        tenancy: tenancy && stored ? withFormerTenants(tenancy, stored) : (probed ?? tenancy),
        countQueries: (sender, token, requests) =>
          charge({
            token,
            origin: vouchedSender(sender, config.nodeName, callers),
            verb: 'DNS',
            route: 'query',
            requests,
          }),
        catalog: catalogForDns((token) => storedCatalog(catalogFor(token), token, stored), tokens),
        catalogFor: (token) =>
          storedCatalog(
            api().catalogFor(() => token),
            () => token,
            stored,
          ),
      })),
    (one) => one.readiness(),
  );
  const dns: DnsApi = {
    answer(...query) {
      if (!gateway) throw unavailable('DNS has not started');
      return gateway.answer(...query);
    },
  };
  // Queries also come by gRPC.
  const isUsed = config.dns.length + config.grpc.length + config.grpcTls.length > 0;
  return {
    components: isUsed ? [...probing, component] : [],
    dns,
    port: () => gateway?.port ?? 0,
    hasAnswers: () => gateway?.hasAnswers ?? false,
    serve: (grpc) => void grpc.add(DNS_SERVICE, dnsService(dns)),
    reload(next) {
      const settings = dnsSettingsOf(next);
      if (isUsed) failOn(validateDnsSettings(settings));
      return () => {
        current = next;
        gateway?.reload(settings);
      };
    },
  };
}

/** Names with a namespace stay valid while a new cluster awaits the restore that turns tenants on. */
function withFormerTenants(
  tenancy: TenancySwitch,
  stored: StoredAnswers,
): Pick<TenancySwitch, 'hasTenants' | 'isUndecided' | 'follow'> {
  return {
    get hasTenants() {
      return tenancy.hasTenants || tenancy.hadTenants;
    },
    get isUndecided() {
      return tenancy.isUndecided && !tenancy.hadTenants;
    },
    follow(listener) {
      // The store learns of a restore just before the switch does.
      const ends = [tenancy.follow(listener), stored.follow(() => queueMicrotask(listener))];
      return () => ends.forEach((end) => end());
    },
  };
}
