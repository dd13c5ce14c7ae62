import { Controller, Inject } from '@nestjs/common';
import { toRead, type Grant } from '@tribune/acl';
import { nodeInfoRecord, quoteGo, serviceHealthRecord } from '@tribune/http-api';
import type { Logger } from '@tribune/platform';
import { badRequest } from '@tribune/platform/http-error';
import type { StoredName } from '@tribune/tenancy';
import { FILTERED, needs } from '../../answers/read-access';
import { Reads, type ReadSpec } from '../../answers/reads';
import { CATALOG } from '../../../core/catalog/topics';
import { GATEWAY_TOPICS } from '../../../core/catalog/gateways';
import { RowFilter } from '../../../core/queries/filter/row-filter';
import type { Call } from '../../call';
import type { Answering, Reply } from '../../reply';
import { MeshDefault } from '../../mesh-default';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { LOGGER, OPTIONS } from '../../../wiring/tokens';
import { gatewayIntentionsQuery, gatewayServicesQuery } from './gateways';
import { meshCallsQuery } from './mesh-calls';
import { MetricsProxy } from './metrics-proxy';
import { TOPOLOGY_KINDS } from './neighbours';
import { nodeInfoNamed, nodesQuery } from './nodes';
import { overviewQuery } from './overview';
import { servicesQuery } from './services';
import { topologyQuery } from './topology';
import { catalogVersion, wholeCatalog, wholeMesh, type CatalogQuery } from './whole-catalog';

/** What Consul's web UI reads. Each page polls one or more of these with blocking queries. */
@Controller()
export class UiController {
  private readonly proxy: MetricsProxy;

  constructor(
    private readonly reads: Reads,
    private readonly meshDefault: MeshDefault,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(LOGGER) logger: Logger,
  ) {
    this.proxy = new MetricsProxy(options.ui, options.limits.replyBytesMax, logger);
  }

  @Serves('GET /v1/internal/ui/services')
  services(call: Call): Answering | Promise<Answering> {
    const filter = (): RowFilter | undefined =>
      RowFilter.of(call.query.get('filter'), serviceHealthRecord, call.hasTenants);
    const hasReasons = call.query.has('health');
    return this.serve(call, (tables) => wholeMesh(tables, servicesQuery(filter(), hasReasons, call.hasTenants)));
  }

  @Serves('GET /v1/internal/ui/nodes')
  nodes(call: Call): Answering | Promise<Answering> {
    const filter = (): RowFilter | undefined => RowFilter.of(call.query.get('filter'), nodeInfoRecord, call.hasTenants);
    return this.serve(call, (tables) => wholeCatalog(tables, nodesQuery(filter(), call.hasTenants)));
  }

  /** No node belongs to a peer. */
  @Serves('GET /v1/internal/ui/node/{node}')
  node(call: Call): Answering | Promise<Answering> {
    const name = call.qualifyNode(call.requiredTail('Missing node name'));
    const isLocal = call.query.get('peer') === '';
    return this.serve(call, (tables) => {
      const value = isLocal ? nodeInfoNamed(tables, name, call.hasTenants) : undefined;
      return { ...catalogVersion(tables), content: value ? { kind: 'json', value } : { kind: 'notFound' } };
    });
  }

  @Serves('GET /v1/internal/ui/catalog-overview')
  overview(call: Call): Answering | Promise<Answering> {
    const evaluate: ReadSpec['evaluate'] = (tables) => wholeCatalog(tables, overviewQuery(call.hasTenants));
    return this.reads.serve(call, {
      topics: CATALOG,
      access: needs(toRead.operator()),
      family: 'plain',
      crossesTenants: true,
      evaluate,
    });
  }

  @Serves('GET /v1/internal/ui/service-topology/{service}')
  topology(call: Call): Answering | Promise<Answering> {
    const service = call.qualify(call.requiredTail('Missing service name'));
    if (!call.query.has('kind')) throw badRequest('Missing service kind');
    const kind = call.query.get('kind');
    if (!TOPOLOGY_KINDS.includes(kind)) throw badRequest(`Unsupported service kind ${quoteGo(kind)}`);
    const { variant, isAllowed } = this.meshDefault.for(call);
    const request = { service, kind, hasTenants: call.hasTenants, datacenter: this.options.datacenter };
    return this.serveMesh(call, service, () => topologyQuery({ ...request, isAllowedByDefault: isAllowed() }), {
      variant,
      isForServers: this.meshDefault.isUnknown,
    });
  }

  @Serves('GET /v1/internal/ui/mesh-calls')
  meshCalls(call: Call): Answering | Promise<Answering> {
    const { variant, isAllowed } = this.meshDefault.for(call);
    const { datacenter } = this.options;
    const { tenant, hasTenants } = call;
    const evaluate: ReadSpec['evaluate'] = (tables, { authorizer }) =>
      wholeMesh(
        tables,
        meshCallsQuery({ datacenter, isAllowedByDefault: isAllowed(), authorizer, tenant, hasTenants }),
      );
    return this.serve(call, evaluate, { variant, crossesTenants: true, isForServers: this.meshDefault.isUnknown });
  }

  @Serves('GET /v1/internal/ui/gateway-services-nodes/{gateway}')
  gatewayServices(call: Call): Answering | Promise<Answering> {
    const gateway = call.qualify(call.requiredTail('Missing gateway name'));
    return this.serveMesh(call, gateway, () => gatewayServicesQuery(gateway, this.options, call.hasTenants));
  }

  @Serves('GET /v1/internal/ui/gateway-intentions/{gateway}')
  gatewayIntentions(call: Call): Answering | Promise<Answering> {
    const gateway = call.qualify(call.requiredTail('Missing gateway name'));
    return this.serveMesh(call, gateway, (grant) => gatewayIntentionsQuery(gateway, call.hasTenants, grant));
  }

  @Serves('GET /v1/internal/ui/metrics-proxy/{path}')
  metricsProxy(call: Call): Promise<Reply> {
    return this.proxy.answer(call);
  }

  /** Of one service, which the token must be allowed to read. Its neighbours can be in other tenants. */
  private serveMesh(
    call: Call,
    service: StoredName,
    query: (grant: Grant) => CatalogQuery,
    more?: Partial<ReadSpec>,
  ): Answering | Promise<Answering> {
    const access = { ...needs(toRead.service(service)), isFiltered: true };
    return this.serve(call, (tables, grant) => wholeMesh(tables, query(grant)), {
      ...more,
      access,
      crossesTenants: true,
    });
  }

  private serve(call: Call, evaluate: ReadSpec['evaluate'], more?: Partial<ReadSpec>): Answering | Promise<Answering> {
    return this.reads.serve(call, { topics: GATEWAY_TOPICS, access: FILTERED, family: 'session', evaluate, ...more });
  }
}
